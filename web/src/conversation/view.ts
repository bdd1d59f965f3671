/** The parts of the conversation view that the widget uses too. They need only the library's public interface. */

export { Composer } from "./composer/Composer.tsx";
export { draft } from "./composer/draft.ts";
export { messageText, resetsIdle } from "./events.ts";
export { Attach } from "./files/Attach.tsx";
export { HeldFiles } from "./files/HeldFiles.tsx";
export { Uploads } from "./files/Uploads.tsx";
export type { ConversationView } from "./model.ts";
export { Pending } from "./Pending.tsx";
export { TypingIndicator } from "./TypingIndicator.tsx";
export { loadMarkdown, Text, withoutMarkup } from "./text/Text.tsx";
export { describeForCustomer } from "./timeline/describe.ts";
export { Timeline } from "./timeline/Timeline.tsx";
