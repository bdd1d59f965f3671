/** The email editor, which loads after the first view. */

export { EmailBox } from "./EmailBox.tsx";
export { NewMessage } from "./NewMessage.tsx";
export { ReplyRecipients } from "./Recipients.tsx";
