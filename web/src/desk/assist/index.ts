/** Agent assist, which the desk loads after its first view. */

import "./assist.css";

export { Articles } from "./Articles.tsx";
export { AssistBar } from "./AssistBar.tsx";
export { Summary } from "./Summary.tsx";
export { Translation } from "./Translation.tsx";
