/** Holds back the completion of a conversation until the customer has its messages and files. */

import { effect, untracked } from "@preact/signals";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "./conversation.ts";

/** Gives up if one of them fails. */
export function afterUploads(one: Conversation, complete: () => void): void {
  if (one.awaitsUploads.peek()) return;
  // After the chat has ended, a rejected message can no longer be sent.
  const hasMessage = (wanted: string) =>
    one.facts.value.phase === "open" &&
    one.model.outbox.value.some(({ frame, state }) => frame.op === "send" && state === wanted);
  const hasFailed = () => hasMessage("refused") || !!one.model.files?.uploads.value.some(({ error }) => error);
  const hasFiles = () => !!one.draft("uploads").value || !!one.model.files?.uploads.value.length;
  const isRunning = () => !hasFailed() && (one.isSending.value || hasMessage("sending") || hasFiles());
  const finish = () => {
    if (hasFailed()) one.trouble.value = tDesk("finish.fileFailed");
    else complete();
  };
  if (!untracked(isRunning)) {
    untracked(finish);
    return;
  }
  const notice = tDesk("finish.uploading");
  one.trouble.value = notice;
  one.awaitsUploads.value = true;
  const end = effect(() => {
    if (isRunning()) return;
    queueMicrotask(() => {
      end();
      if (!one.awaitsUploads.value) return;
      one.awaitsUploads.value = false;
      // Any other text says why the email was not sent.
      if (![notice, ""].includes(one.trouble.value)) return;
      one.trouble.value = "";
      finish();
    });
  });
}
