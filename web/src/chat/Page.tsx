/** The customer's page: a greeting with the home or the form, then the conversation. */

import { type Signal, signal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { ServiceShown } from "../api/index.ts";
import { messageText, withoutMarkup } from "../conversation/view.ts";
import { day, daysBetween, time } from "../i18n/index.ts";
import { displayTitle } from "../i18n/names.ts";
import { Avatar, Button, CloseIcon } from "../ui/index.tsx";
import { isHosted, urlOptions } from "./asked.ts";
import { Conversation } from "./Conversation.tsx";
import type { Chat } from "./chat.ts";
import { Form } from "./Form.tsx";
import { Header } from "./Header.tsx";
import { home } from "./homeLoader.ts";
import { t } from "./i18n.ts";
import { takesMessage } from "./service.ts";
import { discardStoredChat, lockedFor } from "./site/customer.ts";
import { isShown, notifySite, visitor } from "./site/host.ts";
import { replyTime } from "./waiting.ts";

export function Page({ chat, service: { value: service } }: { chat: Chat; service: Signal<ServiceShown | null> }) {
  const title = urlOptions.title || displayTitle(urlOptions.service, service?.title);
  const isForm = chat.view.value !== "talk";
  const unread = chat.unread.count.value;
  document.title = unread ? `(${unread}) ${title}` : title;
  const preview = chat.unread.preview.value;
  const peek = preview && !isShown.value && !lockedFor.value && messageText(preview);
  useEffect(() => notifySite("unread", { count: unread }), [unread]);
  useEffect(() => {
    document.documentElement.classList.toggle("peeks", !!peek);
    notifySite("peek", { on: !!peek });
  }, [!!peek]);
  const loaded = home.value;
  useEffect(() => (service?.resume_by_identity ? loaded?.followEarlier(chat) : undefined), [loaded]);
  const Home = loaded?.hasContent(service) ? loaded.Home : undefined;
  const isHome = !!Home && chat.view.value === "form" && !chat.wantsForm.value;
  useFocusAcrossHome(isHome);
  const canGoBack = chat.ended.value
    ? !!Home || !!(service?.resume_by_identity && visitor.value.token)
    : !!Home && !isHome && chat.view.value === "form";
  const back = () => {
    if (chat.ended.value) chat.startOver();
    chat.wantsForm.value = false;
  };
  if (lockedFor.value) return <Locked chat={chat} />;
  if (peek) {
    const name = chat.model.value?.party(preview.by)?.nick ?? "";
    return <Peek name={name} text={peek} onClose={() => (chat.unread.preview.value = undefined)} />;
  }
  return (
    <main
      class={isForm ? "chat greets" : "chat"}
      onKeyDown={(key) => {
        if (key.key === "Escape") notifySite("close");
      }}
    >
      <Header chat={chat} title={title} logo={service?.appearance?.logo} onBack={canGoBack ? back : undefined} />
      {isForm && <Greeting service={service} />}
      {Home && <Home key={`home ${chat.model.value?.session}`} chat={chat} hasSearch={!!service?.articles} hidden={!isHome} />}
      {/* A new element also drops autofilled values. */}
      <Form key={chat.model.value?.session} chat={chat} service={service} hidden={!isForm || isHome} />
      <Conversation chat={chat} title={title} hasPreview={!!service?.typing_preview} />
    </main>
  );
}

/** Entering or leaving the home hides the element that has the focus, so the focus moves to the new view. */
function useFocusAcrossHome(isHome: boolean): void {
  const wasHome = useRef(isHome);
  useLayoutEffect(() => {
    // On a touch screen, the keyboard would cover the home.
    const moves = wasHome.current !== isHome && document.hasFocus() && (!isHome || matchMedia("(pointer: fine)").matches);
    if (moves) document.querySelector<HTMLElement>(isHome ? "#search, #write" : "#first")?.focus();
    wasHome.current = isHome;
  }, [isHome]);
}

/** Most sites pass a token within seconds, and their customers need no explanation. It changes only the notice. */
const isLate = signal(!isHosted);
setTimeout(() => (isLate.value = true), 3000);

/** Shown instead of a stored chat until the site has identified its customer. */
export function Locked({ chat }: { chat?: Chat }) {
  const explains = chat && isLate.value;
  return (
    <main class="chat prompt">
      <p role="status">{t(!explains ? "line.connecting" : chat.ended.value === "token" ? "refused.gone" : "locked.signIn")}</p>
      {explains && <Button onClick={discardStoredChat}>{t("menu.new")}</Button>}
      {isHosted && <Button onClick={() => notifySite("close")}>{t("menu.close")}</Button>}
    </main>
  );
}

/** A preview of a new message, above the launcher. */
function Peek({ name, text, onClose }: { name: string; text: string; onClose: () => void }) {
  return (
    <div class="peek">
      <Avatar name={name} highlighted />
      <button type="button" class="said" aria-label={t("peek.open")} onClick={() => notifySite("open")}>
        <b dir="auto">{name}</b>
        <span dir="auto">{withoutMarkup(text)}</span>
      </button>
      <Button bare iconLabel={t("menu.close")} icon={CloseIcon} onClick={onClose} />
    </div>
  );
}

function Greeting({ service }: { service: ServiceShown | null }) {
  const isClosed = service?.open === false;
  const isForLater = takesMessage(service);
  return (
    <div class="hello">
      <h2 dir="auto">
        {isForLater ? t("form.leave") : isClosed ? opensText(service.opens_at) : service?.appearance?.headline || t("form.hello")}
      </h2>
      {isForLater && <p>{replyTime(service?.opens_at)}</p>}
      {service?.greeting && !isClosed && <p dir="auto">{service.greeting}</p>}
      <svg class="wave" viewBox="0 0 400 26" preserveAspectRatio="none" aria-hidden="true">
        <path d="M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z" />
      </svg>
    </div>
  );
}

function opensText(at: string | null | undefined): string {
  if (!at) return t("form.closed");
  const isToday = daysBetween(Date.now(), at) === 0;
  return isToday ? t("form.opensToday", { time: time(at) }) : t("form.opens", { day: day(at), time: time(at) });
}
