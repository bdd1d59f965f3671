/** The running conversation: waiting in line, talking, the end and what can be done then. */

import { Attach, Composer, Pending, Sendings, Timeline, Writing } from "../conversation/index.ts";
import { say } from "../i18n/index.ts";
import { BubbleIcon, Button, DownloadIcon } from "../ui/index.tsx";
import type { Chat } from "./chat.ts";
import { save } from "./copy.ts";

export function Conversation({ chat, title }: { chat: Chat; title: string }) {
  const talk = chat.talk.value;
  const hasEnded = chat.ended.value !== "";
  // After the end the service may still ask something.
  const isOver = hasEnded && !chat.asks.value;
  const place = chat.place.number.value;
  return (
    <section id="chat" hidden={!talk} aria-label={title}>
      {talk && (
        <Timeline
          key={talk.session}
          talk={talk}
          id="log"
          customer={isOver ? "over" : (text, answer) => talk.say(text, { answer })}
        >
          <Writing talk={talk} />
          <Pending talk={talk} id="pending" onTakeBack={(text) => (chat.text.value = join(chat.text.value, text))} />
          <Sendings talk={talk} />
          {chat.ended.value === "token" && <p class="event">{say("refused.gone")}</p>}
        </Timeline>
      )}
      <div id="queue" class="place" role="status" hidden={place === null}>
        {place !== null && <b>{place ? say("wait.place", { count: place }) : say("wait.moment")}</b>}
        {!!place && <p class="soft">{say("wait.more")}</p>}
      </div>
      <Notices chat={chat} />
      {talk && !isOver && (
        <Composer
          id="text"
          formId="composer"
          draft={chat.text}
          focus={document.hasFocus()}
          before={<Attach talk={talk} />}
          onSend={(text) => chat.say(text)}
          onTyping={(on, text) => chat.typing(on, text)}
        />
      )}
      <div id="after" hidden={!hasEnded}>
        <Button main id="again" icon={BubbleIcon} onClick={() => chat.again()}>
          {say("menu.new")}
        </Button>
        <Button icon={DownloadIcon} onClick={() => talk && save(talk, title)}>
          {say("menu.save")}
        </Button>
      </div>
    </section>
  );
}

function Notices({ chat }: { chat: Chat }) {
  const left = chat.idle.left.value;
  return (
    <>
      <p id="idle" class="notice" role="alert" hidden={left === null}>
        {left ? say("idle.left", { count: left }) : say("idle.over")}
      </p>
      <p class="notice" role="status" hidden={chat.line.value !== "reconnecting"}>
        {say("line.reconnecting")}
      </p>
    </>
  );
}

/** What is being written stays below what comes back. */
const join = (draft: string, text: string): string => (draft.trim() ? `${text}\n${draft}` : text);
