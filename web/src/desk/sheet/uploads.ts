/** Uploads the files of a draft. They stay in the browser until they are stored or dismissed, and a reload resumes them. */

import type { ReplyGuard, Upload } from "../../conversation/files/files.ts";
import { type DraftFile, readFile, sweepFiles } from "../../staff/draftFiles.ts";
import type { Conversation } from "../state/conversation.ts";

/** The file's id is also the upload's, so the server recognizes one that it has already stored. */
export type QueuedFile = DraftFile & { audience: string; guard?: ReplyGuard; response?: string };

const queuedFiles = (conversation: Conversation): QueuedFile[] => JSON.parse(conversation.draft("uploads").value || "[]");
const storeQueue = (conversation: Conversation, all: QueuedFile[]) =>
  (conversation.draft("uploads").value = all.length ? JSON.stringify(all) : "");

async function uploadOf({ size, name, ...rest }: QueuedFile): Promise<Upload> {
  const file = rest.response ? new File([], name) : await readFile({ id: rest.id, name, size });
  const lost = !file && { error: { code: "file_gone", status: 410 } as const };
  return { ...rest, kept: rest.id, file: file ?? new File([], name), sentBytes: 0, ...lost };
}

async function start(conversation: Conversation, added: QueuedFile[]): Promise<void> {
  const { files } = conversation.model;
  if (!files || !added.length) return;
  files.enqueue(await Promise.all(added.map(uploadOf)));
  let running = added.map(({ id }) => id);
  const unsubscribe = files.uploads.subscribe((uploads) => {
    const ended = running.filter((id) => !uploads.some(({ kept }) => kept === id));
    if (!ended.length) return;
    running = running.filter((id) => !ended.includes(id));
    storeQueue(
      conversation,
      queuedFiles(conversation).filter(({ id }) => !ended.includes(id)),
    );
    void sweepFiles();
    if (!running.length) unsubscribe();
  });
}

/** Resolves once they are among the model's uploads. */
export function upload(conversation: Conversation, added: QueuedFile[]): Promise<void> {
  storeQueue(conversation, [...queuedFiles(conversation), ...added]);
  return start(conversation, added);
}

export const resumeUploads = (conversation: Conversation): Promise<void> => start(conversation, queuedFiles(conversation));
