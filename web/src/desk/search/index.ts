/** The view All, and what a conversation's record adds to its thread. They load together, after the first view. */

import "./search.css";

export { Finder } from "./finder/Finder.tsx";
export { ItemSheet } from "./sheet/ItemSheet.tsx";
export { Matches } from "./sheet/Matches.tsx";
export { RecordDetails } from "./sheet/Record.tsx";
