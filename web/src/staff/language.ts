/** The user's language. The server stores it, and the browser keeps a copy for the first paint. */

import type { StaffLanguage } from "../api/index.ts";
import { STAFF_LANGUAGES } from "../i18n/staff.ts";
import { preferredLanguage, setLanguage } from "../i18n/translate.ts";
import { Problem } from "../transport/index.ts";
import { callStaff } from "./me.ts";
import { browserStore, onOtherTab, signInStore } from "./storage.ts";

async function apply(language: string | null): Promise<void> {
  if (language === preferredLanguage.peek()) return;
  preferredLanguage.value = language;
  browserStore.set("language", language);
  await setLanguage(navigator.languages, STAFF_LANGUAGES);
}

preferredLanguage.value = browserStore.get("language");
onOtherTab(browserStore, "language", () => void apply(browserStore.get("language")));

/** Reads the preference once per sign-in. After a failure, the next page tries again. */
export async function readLanguage(): Promise<void> {
  if (signInStore.get("hasLanguage")) return;
  const account = await callStaff("GET /v1/agents/me/account", {}).catch(() => null);
  if (!account) return;
  signInStore.set("hasLanguage", true);
  await apply(account.language);
}

/** Arrow keys choose several languages in quick succession, and the last one must win. */
let saving: Promise<unknown> = Promise.resolve();

/** Below storage level 4, the choice lasts until the next sign-in. */
export async function saveLanguage(language: StaffLanguage | null): Promise<void> {
  const save = () => apply(language).then(() => callStaff("PUT /v1/agents/me/language", { body: { language } }));
  saving = saving.then(save, save);
  await saving.catch((problem) => {
    if (!(problem instanceof Problem) || problem.code !== "level_too_low") throw problem;
  });
}

/** The language in which the page is shown. */
export const pageLanguage = (): StaffLanguage => (document.documentElement.lang.startsWith("de") ? "de" : "en");
