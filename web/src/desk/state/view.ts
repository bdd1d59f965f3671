/** What the desk shows in place of a conversation. It is kept in the address: `#inbox/waiting`, `#contacts`. */

import { computed, signal } from "@preact/signals";

const hash = signal(location.hash);
addEventListener("hashchange", () => (hash.value = location.hash));

export const deskView = computed(
  () => (["inbox", "contacts"] as const).find((name) => hash.value.split("/")[0] === `#${name}`) ?? "",
);
export const deskTab = computed(() => hash.value.split("/")[1] ?? "");
/** The conversation that a link such as `#inbox/all/SESSION` opens. */
export const linkedSession = computed(() => hash.value.split("/")[2] ?? "");

export function showConversations(): void {
  if (!deskView.peek()) return;
  location.hash = "";
  hash.value = "";
}
