/** The user's language. The server stores it, and the browser keeps a copy for the first paint. */

import type { StaffLanguage } from "../api/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { preferredLanguage, setLanguage } from "../i18n/translate.ts";
import { callStaff, me, retryStaff } from "./me.ts";
import { browserStore, onOtherTab, sharedStore, shareSignIn, signInStore } from "./storage.ts";

/** Kept beside the sign-in, because other tabs may belong to other accounts. */
const stored = () => signInStore().get<{ language: string | null }>("preferences");
const storedLanguage = () => (stored() ?? { language: browserStore.get<string>("language") }).language;

async function show(language: string | null): Promise<void> {
  if (language === preferredLanguage.peek()) return;
  preferredLanguage.value = language;
  await setLanguage(navigator.languages, STAFF_LANGUAGES);
}

function apply(language: string | null): Promise<void> {
  signInStore().set("preferences", { language });
  browserStore.set("language", language);
  return show(language);
}

preferredLanguage.value = storedLanguage();
onOtherTab(sharedStore, "preferences", () => void show(storedLanguage()));

/** Once per sign-in, reads the language and whether other tabs get the sign-in. */
export async function readPreferences(): Promise<void> {
  if (stored()) return;
  const agent = me.peek()?.agent;
  const account = await retryStaff("GET /v1/agents/me/account", {}).catch(() => null);
  if (!account || me.peek()?.agent !== agent) return;
  if (account.share_sign_in) shareSignIn();
  await apply(account.language);
}

/** Arrow keys choose several languages in quick succession, and the last one must win. */
let saving: Promise<unknown> = Promise.resolve();

export async function saveLanguage(language: StaffLanguage | null): Promise<void> {
  const save = () => apply(language).then(() => callStaff("PUT /v1/agents/me/language", { body: { language } }));
  saving = saving.then(save, save);
  await saving;
}

/** The language in which the page is shown. */
export const pageLanguage = (): StaffLanguage => (document.documentElement.lang.startsWith("de") ? "de" : "en");
