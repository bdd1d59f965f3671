/** The customer's page begins here. */

import { effect, signal } from "@preact/signals";
import { render } from "preact";
import type { ServiceShown } from "../api/index.ts";
import { CUSTOMER_LANGUAGES, setLanguage } from "../i18n/index.ts";
import { wait } from "../transport/index.ts";
import { accentTokens } from "../ui/color.ts";
import { PREVIEW_SERVICE } from "../ui/preview.ts";
import { asked, isFramed, wantedLanguages } from "./asked.ts";
import { Chat } from "./chat.ts";
import { Prompt } from "./notify/Prompt.tsx";
import { loadPush } from "./notify/push.ts";
import { Page } from "./Page.tsx";
import { describe, followPreview } from "./service.ts";
import { tellSite } from "./site/host.ts";

import "../ui/index.tsx";
import "./chat.css";

const service = signal<ServiceShown | null>(null);
const root = document.documentElement;
root.classList.toggle("framed", isFramed);
if (["light", "dark"].includes(asked.theme)) root.classList.add(asked.theme);

/** The site's own colour, in the shade that the reader's light or dark page needs. */
function paint(): void {
  const isDark = asked.theme ? asked.theme === "dark" : dark.matches;
  const accent = asked.accent || service.value?.appearance?.accent || "";
  root.style.cssText = "";
  for (const [name, value] of Object.entries(accentTokens(accent, isDark) ?? {})) root.style.setProperty(name, value);
}
const dark = matchMedia("(prefers-color-scheme: dark)");
dark.addEventListener("change", paint);
effect(paint);

const page = document.getElementById("page");
const chat = asked.notify || asked.unsubscribe ? null : new Chat(service);
// The page is there at once, with a name and a question, which can always be asked for. It is shown a moment later, with its language and
// the service's own form if they come soon.
const spoken = setLanguage(wantedLanguages, CUSTOMER_LANGUAGES);
const show = (found: ServiceShown | null) => {
  service.value = found;
  if (found?.track_page) tellSite("track");
  void loadPush(found);
};
const described = asked.service === PREVIEW_SERVICE ? followPreview(show) : describe(asked.service).then(show);
root.classList.add("early");
void Promise.race([Promise.all([spoken, described]), wait(500)]).then(() => root.classList.remove("early"));
if (page) render(chat ? <Page chat={chat} service={service} /> : <Prompt service={service} />, page);
tellSite("ready");
// A link that differs only in its fragment does not load the page again by itself.
window.addEventListener("hashchange", () => location.reload());
// Whoever comes into the page finds the cursor where one writes; on a phone the keyboard would hide half of it.
const toWriting = () => {
  const isFree = document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches;
  const places = isFree ? [...document.querySelectorAll<HTMLElement>("#text, #first")] : [];
  places.find((place) => place.offsetParent)?.focus();
};
window.addEventListener("focus", toWriting);
toWriting();
effect(() => tellSite("talking", { on: !!chat?.model.value && !chat.ended.value }));
