/** Holds back the completion of a conversation until the customer has its messages and files. */

import { effect, untracked } from "@preact/signals";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "./conversation.ts";

/** Gives up if one of them fails. */
export function afterUploads(conversation: Conversation, complete: () => void): void {
  if (conversation.awaitsUploads.peek()) return;
  // After the chat has ended, a rejected message can no longer be sent.
  const hasMessage = (wanted: string) =>
    conversation.facts.value.phase === "open" &&
    conversation.model.outbox.value.some(({ frame, state }) => frame.op === "send" && state === wanted);
  const hasFailed = () => hasMessage("refused") || !!conversation.model.files?.uploads.value.some(({ error }) => error);
  const hasFiles = () => !!conversation.draft("uploads").value || !!conversation.model.files?.uploads.value.length;
  const isRunning = () => !hasFailed() && (conversation.isSending.value || hasMessage("sending") || hasFiles());
  const finish = () => {
    if (hasFailed()) conversation.sendError.value = tDesk("finish.fileFailed");
    else complete();
  };
  if (!untracked(isRunning)) {
    untracked(finish);
    return;
  }
  const notice = tDesk("finish.uploading");
  conversation.sendError.value = notice;
  conversation.awaitsUploads.value = true;
  const end = effect(() => {
    if (isRunning()) return;
    queueMicrotask(() => {
      end();
      if (!conversation.awaitsUploads.value) return;
      conversation.awaitsUploads.value = false;
      // Any other text says why the email was not sent.
      if (![notice, ""].includes(conversation.sendError.value)) return;
      conversation.sendError.value = "";
      finish();
    });
  });
}
