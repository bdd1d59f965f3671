/**
 * The files of drafts. A draft is text that lists them, and IndexedDB has their bytes for as long as a stored draft
 * does. Whatever deletes drafts therefore only has to call `sweepFiles`.
 */

import { Store, uid } from "../transport/index.ts";

export interface DraftFile {
  id: string;
  name: string;
  size: number;
  /** A pasted picture, which is sent only while the text shows it. */
  isInline?: boolean;
}

/** Where IndexedDB is forbidden or full, a file lasts until a reload. */
const inMemory = new Map<string, File>();
let database: Promise<IDBDatabase> | undefined;

const resultOf = <T>(request: IDBRequest<T>) =>
  new Promise<T>((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = reject;
  });

async function withFileStore<T>(use: (files: IDBObjectStore) => IDBRequest<T>): Promise<T | undefined> {
  try {
    if (!database) {
      const opening = indexedDB.open("holdfast.drafts");
      opening.onupgradeneeded = () => opening.result.createObjectStore("files");
      database = resultOf(opening);
    }
    return await resultOf(use((await database).transaction("files", "readwrite").objectStore("files")));
  } catch {
    return undefined;
  }
}

export const parseFiles = (draft: string): DraftFile[] => JSON.parse(draft || "[]");
export const serializeFiles = (files: readonly DraftFile[]): string => (files.length ? JSON.stringify(files) : "");

/** The caller must list the result in a draft at once. */
export function keepFile(file: File): DraftFile {
  const id = uid();
  inMemory.set(id, file);
  void withFileStore((files) => files.put(file, id));
  return { id, name: file.name, size: file.size };
}

export const readFile = async ({ id }: DraftFile): Promise<File | undefined> =>
  inMemory.get(id) ?? withFileStore((files) => files.get(id));

/** Deletes the files that no stored draft lists. */
export async function sweepFiles(): Promise<void> {
  const ids = [...inMemory.keys(), ...((await withFileStore((files) => files.getAllKeys())) ?? [])].map(String);
  const stores = (["localStorage", "sessionStorage"] as const).map((area) => new Store(area, "holdfast."));
  const drafts = stores.flatMap((store) => store.keys("").map((key) => store.get(key))).join();
  for (const id of ids.filter((id) => !drafts.includes(id))) {
    inMemory.delete(id);
    await withFileStore((files) => files.delete(id));
  }
}
