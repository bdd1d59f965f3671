/** The entry point of the customer's page. */

import { effect, signal } from "@preact/signals";
import { render } from "preact";
import type { ServiceShown } from "../api/index.ts";
import { CUSTOMER_LANGUAGES, setLanguage } from "../i18n/index.ts";
import { accentTokens } from "../ui/color.ts";
import { PREVIEW_SERVICE } from "../ui/preview.ts";
import { asked, isHosted, wantedLanguages } from "./asked.ts";
import { Chat } from "./chat.ts";
import { loadHome } from "./homeLoader.ts";
import { Prompt } from "./notify/Prompt.tsx";
import { loadPush } from "./notify/push.ts";
import { Locked, Page } from "./Page.tsx";
import { Rating } from "./Rating.tsx";
import { describe, followPreview } from "./service.ts";
import { followSite, isReady, resets } from "./site/customer.ts";
import { tellSite } from "./site/host.ts";

import "./polyfills.ts";
import "../ui/index.tsx";
import "./chat.css";

const service = signal<ServiceShown | null>(null);
const root = document.documentElement;
root.classList.toggle("framed", isHosted);
if (["light", "dark"].includes(asked.theme)) root.classList.add(asked.theme);

/** Applies the accent color, in a shade that is readable in the current color scheme. */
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
// The page renders at once with the default form. The `early` class hides the page for up to 500 ms, while
// the translations and the service's form load.
const spoken = setLanguage(wantedLanguages, CUSTOMER_LANGUAGES);
const show = (found: ServiceShown | null) => {
  service.value = found;
  if (found?.track_page) tellSite("track");
  void loadPush(found);
  return loadHome(found);
};
const described = asked.service === PREVIEW_SERVICE ? followPreview(show) : describe().then(show);
root.classList.add("early");
void Promise.race([Promise.all([spoken, described]), new Promise((done) => setTimeout(done, 500))]).then(() =>
  root.classList.remove("early"),
);
// The page reads the URL fragment only at startup. Browsers do not reload a page when its fragment changes,
// so reload explicitly.
window.addEventListener("hashchange", () => location.reload());
// Focuses the message box when the page gets the focus. Touch screens are excluded, because the on-screen
// keyboard would cover half of the page.
const toWriting = () => {
  const isFree = document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches;
  const places = isFree ? [...document.querySelectorAll<HTMLElement>("#text, #first, #search")] : [];
  places.find((place) => place.offsetParent)?.focus();
};
window.addEventListener("focus", toWriting);

function startChat(page: HTMLElement): void {
  const [chat, first] = [new Chat(service), resets.peek()];
  resets.subscribe((count) => {
    if (count > first) chat.reset();
    // Changing the key recreates the elements. Recreating them also discards state that exists only in the
    // DOM, such as autofilled values.
    render(<Page key={count} chat={chat} service={service} />, page);
    toWriting();
  });
  effect(() => tellSite("talking", { on: !!chat.model.value && !chat.ended.value }));
  effect(() => tellSite("kept", { on: chat.isKept.value }));
}

if (page && asked.rate) render(<Rating link={asked.rate} service={service} />, page);
else if (page && (asked.notify || asked.unsubscribe)) render(<Prompt service={service} />, page);
else if (page) isReady.subscribe((isOn) => (isOn ? startChat(page) : render(<Locked />, page)));
void followSite();
