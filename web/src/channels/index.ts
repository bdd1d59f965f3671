/** Messaging channels, blocking and retraction on the staff pages. The customer's page imports none of it. */

export { ChannelBadge, ChannelIcon } from "./Badge.tsx";
export { EmailHeader } from "./composer/EmailHeader.tsx";
export { fallbackOf } from "./composer/fallback.ts";
export { ChannelNotice, ChannelStatus, FallbackPreview } from "./composer/Hints.tsx";
export { filledTemplate, TemplateDialog, TemplateFields } from "./composer/Templates.tsx";
export { BlockControl } from "./contact/Block.tsx";
export { NewMessageButton } from "./contact/NewMessageButton.tsx";
export { type Recipient, startableChannels } from "./contact/recipient.ts";
export { bareAddress } from "./email.ts";
export { tChannel } from "./i18n.ts";
export { RedactDataMenu } from "./redaction/RedactDataMenu.tsx";
export { redactionCount } from "./redaction/RedactDialog.tsx";
export { readChannel, useObstacle, useSessionChannel } from "./session.ts";
export { Quote } from "./timeline/Quote.tsx";
export { describeMessageWrite, StaffTimeline } from "./timeline/StaffTimeline.tsx";
