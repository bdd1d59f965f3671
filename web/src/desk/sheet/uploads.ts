/** Uploads the files of a draft. They stay in the browser until they are stored or dismissed, and a reload resumes them. */

import type { Guard, Upload } from "../../conversation/files/files.ts";
import { type DraftFile, readFile, sweepFiles } from "../../staff/draftFiles.ts";
import type { Conversation } from "../state/conversation.ts";

/** The file's id is also the upload's, so the server recognizes one that it has already stored. */
export type Queued = DraftFile & { audience: string; guard?: Guard; response?: string };

const queued = (one: Conversation): Queued[] => JSON.parse(one.draft("uploads").value || "[]");
const store = (one: Conversation, all: Queued[]) => (one.draft("uploads").value = all.length ? JSON.stringify(all) : "");

async function uploadOf({ size, name, ...rest }: Queued): Promise<Upload> {
  const file = rest.response ? new File([], name) : await readFile({ id: rest.id, name, size });
  const lost = !file && { error: { code: "file_gone", status: 410 } as const };
  return { ...rest, kept: rest.id, file: file ?? new File([], name), sent: 0, ...lost };
}

async function start(one: Conversation, added: Queued[]): Promise<void> {
  const { files } = one.model;
  if (!files || !added.length) return;
  files.enqueue(await Promise.all(added.map(uploadOf)));
  let running = added.map(({ id }) => id);
  const unsubscribe = files.uploads.subscribe((uploads) => {
    const ended = running.filter((id) => !uploads.some(({ kept }) => kept === id));
    if (!ended.length) return;
    running = running.filter((id) => !ended.includes(id));
    store(
      one,
      queued(one).filter(({ id }) => !ended.includes(id)),
    );
    void sweepFiles();
    if (!running.length) unsubscribe();
  });
}

/** Resolves once they are among the model's uploads. */
export function upload(one: Conversation, added: Queued[]): Promise<void> {
  store(one, [...queued(one), ...added]);
  return start(one, added);
}

export const resumeUploads = (one: Conversation): Promise<void> => start(one, queued(one));
