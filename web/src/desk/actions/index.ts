/** The desk's parts for actions, which load together. */

export { ActionCards } from "./Cards.tsx";
export { ActionPanel } from "./Panel.tsx";
