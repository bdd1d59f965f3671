/** The email editor, which loads after the first view. */

export { NewMessage } from "./NewMessage.tsx";
export { ReplyRecipients } from "./Recipients.tsx";
export { sendWholeReply } from "./send.ts";
export { Tools } from "./Tools.tsx";
