/** The conversation as all pages show it: one set for customer, agent and supervisor. */

export { Composer } from "./composer/Composer.tsx";
export { draft } from "./composer/draft.ts";
export { isSend } from "./composer/keys.ts";
export { lead, numbered } from "./content/answers.ts";
export { type Reply, Shown } from "./content/Rich.tsx";
export { Attach } from "./files/Attach.tsx";
export { Sendings } from "./files/Sendings.tsx";
export { said } from "./files/said.ts";
export { Pending } from "./Pending.tsx";
export { Talk } from "./talk.ts";
export { Linked, Text, withoutMarkup } from "./text/Text.tsx";
export type { Row } from "./timeline/rows.ts";
export { Timeline } from "./timeline/Timeline.tsx";
export { nameOf, type Tell, tell } from "./timeline/tell.ts";
export { Writing } from "./Writing.tsx";
