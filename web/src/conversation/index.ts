/** The conversation view, with the parts that only staff pages use. */

export { isSend } from "./composer/keys.ts";
export { introText, numberedList } from "./content/answers.ts";
export { ContentView, type Reply } from "./content/RichContent.tsx";
export { ConversationModel } from "./model.ts";
export { inMarkup, LinkedText, loadMarkdown, Text } from "./text/Text.tsx";
export { type DescribeEvent, nameOf } from "./timeline/describe.ts";
export type { Row } from "./timeline/rows.ts";
export * from "./view.ts";
