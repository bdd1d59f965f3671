/** The conversation as all pages show it: one set for customer, agent and supervisor. */

export { Composer } from "./composer/Composer.tsx";
export { draft } from "./composer/draft.ts";
export { isSend } from "./composer/keys.ts";
export { lead, numbered } from "./content/answers.ts";
export { type Reply, Shown } from "./content/RichContent.tsx";
export { said } from "./events.ts";
export { Attach } from "./files/Attach.tsx";
export { Sendings } from "./files/Uploads.tsx";
export { Talk } from "./model.ts";
export { Pending } from "./Pending.tsx";
export { Writing } from "./TypingIndicator.tsx";
export { Linked, Text, withoutMarkup } from "./text/Text.tsx";
export { nameOf, type Tell, tell } from "./timeline/describe.ts";
export type { Row } from "./timeline/rows.ts";
export { Timeline } from "./timeline/Timeline.tsx";
