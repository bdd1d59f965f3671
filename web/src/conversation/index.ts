/** The conversation view, shared by the customer, agent and supervisor pages. */

export { Composer } from "./composer/Composer.tsx";
export { draft } from "./composer/draft.ts";
export { isSend } from "./composer/keys.ts";
export { introText, numbered } from "./content/answers.ts";
export { ContentView, type Reply } from "./content/RichContent.tsx";
export { messageText, redactText, resetsIdle, withoutRetracted } from "./events.ts";
export { Attach } from "./files/Attach.tsx";
export { Uploads } from "./files/Uploads.tsx";
export { ConversationModel, type ConversationView } from "./model.ts";
export { Pending } from "./Pending.tsx";
export { TypingIndicator } from "./TypingIndicator.tsx";
export { inMarkup, Linked, loadMarkdown, Text, withoutMarkup } from "./text/Text.tsx";
export { type DescribeEvent, describeForCustomer, nameOf } from "./timeline/describe.ts";
export type { Row } from "./timeline/rows.ts";
export { Timeline } from "./timeline/Timeline.tsx";
