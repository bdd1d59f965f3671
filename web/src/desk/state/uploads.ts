/** Holds back the completion of a conversation until the customer has its files. */

import { effect, untracked } from "@preact/signals";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "./conversation.ts";

/** Gives up if a file or its email fails. */
export function afterUploads(one: Conversation, complete: () => void): void {
  if (one.awaitsUploads.peek()) return;
  const hasFailed = () => !!one.model.files?.uploads.value.some(({ error }) => error);
  const hasFiles = () => !!one.draft("uploads").value || !!one.model.files?.uploads.value.length;
  const isRunning = () => !hasFailed() && (one.isSending.value || hasFiles());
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
