/** The entry point of the customer's page. */

import { effect, signal } from "@preact/signals";
import { render } from "preact";
import type { ServiceShown } from "../api/index.ts";
import { CUSTOMER_LANGUAGES, setLanguage } from "../i18n/index.ts";
import { accentTokens } from "../ui/color.ts";
import { PREVIEW_SERVICE } from "../ui/preview.ts";
import { isHosted, urlOptions, wantedLanguages } from "./asked.ts";
import { Chat } from "./chat.ts";
import { loadHome } from "./homeLoader.ts";
import { Prompt } from "./notify/Prompt.tsx";
import { loadPush } from "./notify/push.ts";
import { Locked, Page } from "./Page.tsx";
import { Rating } from "./Rating.tsx";
import { fetchService, followPreview } from "./service.ts";
import { followSite, isReady, resetCount } from "./site/customer.ts";
import { notifySite } from "./site/host.ts";

import "./polyfills.ts";
import "../ui/index.tsx";
import "./chat.css";

const service = signal<ServiceShown | null>(null);
const root = document.documentElement;
root.classList.toggle("framed", isHosted);
if (["light", "dark"].includes(urlOptions.theme)) root.classList.add(urlOptions.theme);

/** Applies the accent color, in a shade that is readable in the current color scheme. */
function applyAccent(): void {
  const isDark = urlOptions.theme ? urlOptions.theme === "dark" : darkScheme.matches;
  const accent = urlOptions.accent || service.value?.appearance?.accent || "";
  root.style.cssText = "";
  for (const [name, value] of Object.entries(accentTokens(accent, isDark) ?? {})) root.style.setProperty(name, value);
}
const darkScheme = matchMedia("(prefers-color-scheme: dark)");
darkScheme.addEventListener("change", applyAccent);
effect(applyAccent);

const page = document.getElementById("page");
// The page renders at once with the default form. The `early` class hides the page for up to 500 ms, while
// the translations and the service's form load.
const languageLoaded = setLanguage(wantedLanguages, CUSTOMER_LANGUAGES);
const show = (found: ServiceShown | null) => {
  service.value = found;
  if (found?.track_page) notifySite("track");
  void loadPush(found);
  return loadHome(found);
};
const serviceLoaded = urlOptions.service === PREVIEW_SERVICE ? followPreview(show) : fetchService().then(show);
root.classList.add("early");
void Promise.race([Promise.all([languageLoaded, serviceLoaded]), new Promise((done) => setTimeout(done, 500))]).then(() =>
  root.classList.remove("early"),
);
// The page reads the URL fragment only at startup. Browsers do not reload a page when its fragment changes,
// so reload explicitly.
window.addEventListener("hashchange", () => location.reload());
// Focuses the message box when the page gets the focus. Touch screens are excluded, because the on-screen
// keyboard would cover half of the page.
const focusInput = () => {
  const isFree = document.hasFocus() && document.activeElement === document.body && matchMedia("(pointer: fine)").matches;
  const inputs = isFree ? [...document.querySelectorAll<HTMLElement>("#text, #first, #search")] : [];
  inputs.find((place) => place.offsetParent)?.focus();
};
window.addEventListener("focus", focusInput);

function startChat(page: HTMLElement): void {
  const [chat, first] = [new Chat(service), resetCount.peek()];
  resetCount.subscribe((count) => {
    if (count > first) chat.reset();
    // Changing the key recreates the elements. Recreating them also discards state that exists only in the
    // DOM, such as autofilled values.
    render(<Page key={count} chat={chat} service={service} />, page);
    focusInput();
  });
  effect(() => notifySite("talking", { on: !!chat.model.value && !chat.ended.value }));
  effect(() => notifySite("kept", { on: chat.mayGetReply.value }));
}

if (page && urlOptions.rate) render(<Rating link={urlOptions.rate} service={service} />, page);
else if (page && (urlOptions.notify || urlOptions.unsubscribe)) render(<Prompt service={service} />, page);
else if (page) isReady.subscribe((isOn) => (isOn ? startChat(page) : render(<Locked />, page)));
void followSite();
