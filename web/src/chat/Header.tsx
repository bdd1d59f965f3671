/** The widget's header: the agent, the connection state, the menu and the close button. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import {
  Avatar,
  BellIcon,
  BubbleIcon,
  Button,
  CheckIcon,
  CloseIcon,
  DownIcon,
  DownloadIcon,
  MoreIcon,
  RightIcon,
} from "../ui/index.tsx";
import { isHosted } from "./asked.ts";
import type { Chat } from "./chat.ts";
import { saveTranscript } from "./copy.ts";
import { t } from "./i18n.ts";
import { browserPush } from "./notify/push.ts";
import { hasSound } from "./notify/sound.ts";
import { notifySite } from "./site/host.ts";

interface HeaderProps {
  chat: Chat;
  title: string;
  logo?: string | null;
  /** Returns to the home. */
  onBack: (() => void) | undefined;
}

export function Header({ chat, title, logo, onBack }: HeaderProps) {
  const partner = chat.partner.value;
  const state = chat.connectionState.value;
  return (
    <header>
      {onBack && <Button bare id="back" iconLabel={t("home.back")} icon={RightIcon} onClick={onBack} />}
      {partner ? <Avatar name={partner.nick ?? ""} highlighted /> : logo && <img class="logo" src={logo} alt="" />}
      <div class="grow">
        <h1 id="title" class="cut" dir="auto">
          {partner?.nick || title}
        </h1>
        <p id="line" class="cut" role="status" data-state={state}>
          {state === "connected" && partner && !partner.isAway
            ? `${title}, ${t("line.here")}`
            : state && state !== "reconnecting" && state !== "busy"
              ? t(`line.${state}`)
              : ""}
        </p>
      </div>
      {chat.model.value && <Menu chat={chat} title={title} />}
      {isHosted && <Button bare iconLabel={t("menu.close")} icon={DownIcon} onClick={() => notifySite("close")} />}
    </header>
  );
}

function Menu({ chat, title }: { chat: Chat; title: string }) {
  const isOpen = useSignal(false);
  const menu = useRef<HTMLDivElement>(null);
  const model = chat.model.value;
  const isNotified = !!chat.push.choice.value;

  useEffect(() => {
    const closeIfOutside = (event: Event) => {
      if (!menu.current?.contains(event.target as Node)) isOpen.value = false;
    };
    document.addEventListener("pointerdown", closeIfOutside);
    document.addEventListener("focusin", closeIfOutside);
    return () => {
      document.removeEventListener("pointerdown", closeIfOutside);
      document.removeEventListener("focusin", closeIfOutside);
    };
  }, []);
  const closeAnd = (act: () => void) => () => {
    isOpen.value = false;
    act();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape closes the menu from each of its buttons.
    <div
      class="menu"
      ref={menu}
      onKeyDown={(key) => {
        if (key.key !== "Escape" || !isOpen.value) return;
        key.stopPropagation();
        isOpen.value = false;
        menu.current?.querySelector("button")?.focus();
      }}
    >
      <Button
        bare
        iconLabel={t("menu.open")}
        icon={MoreIcon}
        aria-expanded={isOpen.value}
        onClick={() => {
          isOpen.value = !isOpen.value;
        }}
      />
      <div class="items" hidden={!isOpen.value}>
        <Button bare icon={DownloadIcon} onClick={closeAnd(() => model && saveTranscript(model, title))}>
          {t("menu.save")}
        </Button>
        <Button
          bare
          icon={BellIcon}
          aria-pressed={hasSound.value}
          onClick={() => {
            hasSound.value = !hasSound.value;
          }}
        >
          {t("menu.sound")}
          {hasSound.value ? <CheckIcon /> : null}
        </Button>
        {browserPush.value && !chat.ended.value && (
          <Button bare id="notify" icon={BubbleIcon} aria-pressed={isNotified} onClick={() => chat.push.toggle()}>
            {t("notify.button")}
            {isNotified ? <CheckIcon /> : null}
          </Button>
        )}
        {chat.ended.value ? (
          <Button bare icon={BubbleIcon} onClick={closeAnd(() => chat.startOver())}>
            {t("menu.new")}
          </Button>
        ) : (
          <Button bare id="end" icon={CloseIcon} onClick={closeAnd(() => chat.conversation.value?.close())}>
            {t("menu.end")}
          </Button>
        )}
      </div>
    </div>
  );
}
