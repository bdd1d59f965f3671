/** The top of the widget: who is there, how the line is, the menu, the way back to the site. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { say } from "../i18n/index.ts";
import { BellIcon, BubbleIcon, Button, CheckIcon, CloseIcon, DownIcon, DownloadIcon, Face, MoreIcon } from "../ui/index.tsx";
import { isFramed } from "./asked.ts";
import type { Chat } from "./chat.ts";
import { save } from "./copy.ts";
import { tellSite } from "./host.ts";
import { hasSound } from "./sound.ts";

export function Header({ chat, title }: { chat: Chat; title: string }) {
  const partner = chat.partner.value;
  const state = chat.line.value;
  return (
    <header>
      {partner && <Face name={partner.nick ?? ""} ours />}
      <div class="grow">
        <h1 id="title" class="cut" dir="auto">
          {partner?.nick || title}
        </h1>
        <p id="line" class="cut" role="status" data-state={state}>
          {state === "connected" && partner
            ? `${title}, ${say("line.here")}`
            : state && state !== "reconnecting"
              ? say(`line.${state}`)
              : ""}
        </p>
      </div>
      {chat.talk.value && <Menu chat={chat} title={title} />}
      {isFramed && <Button bare only={say("menu.close")} icon={DownIcon} onClick={() => tellSite("close")} />}
    </header>
  );
}

function Menu({ chat, title }: { chat: Chat; title: string }) {
  const isOpen = useSignal(false);
  const menu = useRef<HTMLDivElement>(null);
  const talk = chat.talk.value;

  useEffect(() => {
    const away = (event: Event) => {
      if (!menu.current?.contains(event.target as Node)) isOpen.value = false;
    };
    document.addEventListener("pointerdown", away);
    document.addEventListener("focusin", away);
    return () => {
      document.removeEventListener("pointerdown", away);
      document.removeEventListener("focusin", away);
    };
  }, []);
  const then = (act: () => void) => () => {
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
        only={say("menu.open")}
        icon={MoreIcon}
        aria-expanded={isOpen.value}
        onClick={() => {
          isOpen.value = !isOpen.value;
        }}
      />
      <div class="items" hidden={!isOpen.value}>
        <Button bare icon={DownloadIcon} onClick={then(() => talk && save(talk, title))}>
          {say("menu.save")}
        </Button>
        <Button
          bare
          icon={BellIcon}
          aria-pressed={hasSound.value}
          onClick={() => {
            hasSound.value = !hasSound.value;
          }}
        >
          {say("menu.sound")}
          {hasSound.value ? <CheckIcon /> : null}
        </Button>
        {chat.ended.value ? (
          <Button bare icon={BubbleIcon} onClick={then(() => chat.again())}>
            {say("menu.new")}
          </Button>
        ) : (
          <Button bare id="end" icon={CloseIcon} onClick={then(() => chat.end())}>
            {say("menu.end")}
          </Button>
        )}
      </div>
    </div>
  );
}
