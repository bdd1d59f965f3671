/**
 * Deletes what the browser holds of an erased conversation: drafts and unsent messages, in every tab. The server
 * notifies only the pages that stream a conversation, so a page asks about the others for which it stores text.
 */

import type { Event } from "../api/index.ts";
import { discardDrafts } from "../conversation/composer/draft.ts";
import { Problem, Store } from "../transport/index.ts";
import { sweepFiles } from "./draftFiles.ts";
import { browserStore, callStaff, me } from "./me.ts";

/** Writing this key notifies the other tabs, because only a tab itself can clear its session storage. */
const NOTICE_KEY = "erased";
/** The minimum time between two checks that a return to the window causes. */
const CHECK_EVERY_MS = 60_000;
/** An erasure closes an open conversation first, and has usually deleted it after this time. */
export const ERASED_AFTER_MS = 5000;

/** Every key that holds a conversation's text has the form `PREFIX.session.ID.KIND`. */
const TEXT_KEY = /\.session\.([^.]+)\.(?:draft|out)\./;

const stores = [browserStore, new Store("sessionStorage", browserStore.prefix)];
const listeners = new Set<(session: string) => void>();
let checkedAt = 0;

/** Calls back before the storage is cleared, so that a page can close the conversation. Returns the function that ends it. */
export function onErased(listener: (session: string) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function clearTab(session: string): void {
  const isOfSession = (key: string) => key.includes(`.session.${session}.`);
  for (const listener of listeners) listener(session);
  discardDrafts(isOfSession);
  for (const store of stores) for (const key of store.keys("").filter(isOfSession)) store.remove(key);
  void sweepFiles();
}

export function forgetErased(session: string): void {
  clearTab(session);
  browserStore.set(NOTICE_KEY, session);
  browserStore.remove(NOTICE_KEY);
}

globalThis.addEventListener?.("storage", ({ key, newValue }) => {
  if (key === browserStore.prefix + NOTICE_KEY && newValue) clearTab(JSON.parse(newValue));
});

/** An erasure closes a conversation in this way, but so can an integration. */
export const mayBeErasure = (event: Event): boolean => event.type === "closed" && event.why === "asked" && event.by === undefined;

export const isErased = (problem: unknown): boolean => problem instanceof Problem && problem.code === "session_erased";

/** After any other error the text stays, and the next check asks again. */
export async function checkErased(session: string): Promise<void> {
  await callStaff("GET /v1/sessions/{session}", { path: { session } }).catch(
    (problem) => isErased(problem) && forgetErased(session),
  );
}

/** The conversations for which the browser stores text, except those of another user's desk. */
function sessionsWithText(): Set<string> {
  const isOthers = (key: string) => /(^|\.)desk\./.test(key) && !key.includes(`desk.${me.peek()?.agent}.session.`);
  const keys = stores.flatMap((store) => store.keys("").filter((key) => !isOthers(key) && store.get(key)));
  return new Set(keys.flatMap((key) => TEXT_KEY.exec(key)?.[1] ?? []));
}

/** Sends one request at a time, and none if the browser stores no text. */
export async function checkStoredText(): Promise<void> {
  checkedAt = Date.now();
  for (const session of sessionsWithText()) if (me.peek()) await checkErased(session);
}

globalThis.addEventListener?.("focus", () => Date.now() - checkedAt >= CHECK_EVERY_MS && checkStoredText());
