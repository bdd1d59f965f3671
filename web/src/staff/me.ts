/** Who is signed in on this page. The sign-in lives as long as the tab; only the name of the device outlives it. */

import { computed, signal } from "@preact/signals";
import { call, Store, uid } from "../link/index.ts";

export interface Me {
  token: string;
  agent: string;
  nick?: string;
  roles?: string[];
  expires_at?: string;
}

export const staffStore = new Store("sessionStorage", "holdfast.desk.");
const devices = new Store("localStorage", "holdfast.");

/** Null: nobody is signed in. */
export const me = signal<Me | null>(staffStore.get<Me>("me"));
/** Also while it is not known, as after a sign-in on a page of an earlier release: the server decides. */
export const isSupervisor = computed(() => me.value?.roles?.includes("supervisor") ?? me.value !== null);
export const isAdmin = computed(() => me.value?.roles?.includes("admin") ?? false);
/** Why somebody has to sign in again: the code of a refusal. */
export const signedOutBy = signal<string | null>(null);

function device(): string {
  const name = devices.get<string>("device") ?? `desk-${uid().slice(0, 8)}`;
  devices.set("device", name);
  return name;
}

export async function signIn(agent: string, password: string): Promise<void> {
  remember(await call<Me>("POST", "v1/sign-in", { body: { agent, password, device: device() } }));
}

export function remember(next: Me): void {
  const { token, agent, nick, roles, expires_at } = next;
  const kept = JSON.parse(JSON.stringify({ token, agent, nick, roles, expires_at })) as Me;
  staffStore.set("me", kept);
  signedOutBy.value = null;
  me.value = kept;
}

/** The token is good no more. Conversations and drafts stay for the next sign-in. */
export function signedOut(why: string | null): void {
  staffStore.remove("me");
  signedOutBy.value = why;
  me.value = null;
}

export async function signOut(): Promise<void> {
  const { value } = me;
  signedOut(null);
  if (value) await call("POST", "v1/sign-out", { token: value.token, body: {} }).catch(() => null);
}
