/** What a customer without a chat sees first: the article search, their earlier chats, and the way to the form. */

import { computed, effect, signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { subjectHash } from "../../client/src/index.ts";
import type { ArticleShown, EarlierChat, ServiceShown } from "../api/index.ts";
import { loadMarkdown, Text } from "../conversation/view.ts";
import { day, language, time } from "../i18n/index.ts";
import { BubbleIcon, Button, DownIcon, RightIcon, SearchIcon } from "../ui/index.tsx";
import { urlOptions } from "./asked.ts";
import type { Chat } from "./chat.ts";
import { t } from "./i18n.ts";
import { isShown, visitor } from "./site/host.ts";
import { client } from "./storage.ts";

import "./home.css";

const QUERY_LENGTH_MAX = 200;
const SEARCH_AFTER_MS = 300;

const { service } = urlOptions;
const subject = computed(() => (visitor.value.token ? subjectHash(visitor.value.token) : ""));
const listed = signal({ subject: "", chats: [] as EarlierChat[] });
/** The list is only in memory, and only the customer who is identified now sees it. */
const earlierChats = computed(() => (listed.value.subject === subject.value ? listed.value.chats : []));

export const hasContent = (shown: ServiceShown | null): boolean => !!shown?.articles || earlierChats.value.length > 0;

/** Reads the list whenever a signed-in customer looks at the widget without a chat. Returns how to stop. */
export const followEarlier = (chat: Chat) =>
  effect(() => {
    const identity = visitor.value.token;
    if (!identity || !isShown.value || chat.view.value !== "form") return;
    let isCurrent = true;
    // A chat can start without the list.
    client.call("POST /v1/sessions/earlier", { body: { service, identity } }).then(({ chats }) => {
      if (isCurrent) listed.value = { subject: subjectHash(identity), chats };
    }, console.error);
    return () => (isCurrent = false);
  });

export function Home({ chat, hasSearch, hidden }: { chat: Chat; hasSearch: boolean; hidden: boolean }) {
  const query = useSignal("");
  const prefilled = useRef("");
  const text = query.value.trim();
  const write = () => {
    // A question that the customer has edited stays.
    if (text && ["", prefilled.current].includes(chat.question.value)) chat.question.value = prefilled.current = text;
    chat.wantsForm.value = true;
  };
  return (
    <div class="home" hidden={hidden}>
      <div class="lists">
        {hasSearch && (
          <label class="search">
            <span class="label">{t("home.search")}</span>
            <SearchIcon />
            <input
              id="search"
              class="field"
              type="search"
              dir="auto"
              autocomplete="off"
              enterkeyhint="search"
              maxLength={QUERY_LENGTH_MAX}
              value={query.value}
              onInput={({ currentTarget }) => (query.value = currentTarget.value)}
            />
          </label>
        )}
        {text ? <Articles text={text} /> : earlierChats.value.length > 0 && <EarlierChats chat={chat} />}
      </div>
      <Button primary id="write" icon={BubbleIcon} onClick={write}>
        {t("home.write")}
      </Button>
    </div>
  );
}

function Articles({ text }: { text: string }) {
  const found = useSignal<ArticleShown[] | "failed" | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void loadMarkdown();
    const search = async () => {
      const request = { path: { service }, query: { q: text, language: urlOptions.language || language.value } };
      const result = await client.call("GET /v1/services/{service}/articles", request).catch(() => null);
      if (isCurrent) found.value = result?.articles ?? "failed";
    };
    const timer = setTimeout(search, SEARCH_AFTER_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text]);
  const articles = found.value === "failed" ? [] : (found.value ?? []);
  const status = found.value === "failed" ? "home.failed" : articles.length ? "home.articles" : "home.nothing";
  return (
    <section id="articles">
      <h3 class={articles.length ? "" : "soft"} aria-live="polite">
        {found.value && t(status)}
      </h3>
      {articles.map((article) => (
        <details key={article.id}>
          <summary class="entry">
            <span class="grow" dir="auto">
              {article.title}
            </span>
            <DownIcon />
          </summary>
          <div class="article">
            <Text text={article.text} markdown />
          </div>
        </details>
      ))}
    </section>
  );
}

function EarlierChats({ chat }: { chat: Chat }) {
  const hasFailed = useSignal(false);
  const open = async (session: string) => {
    hasFailed.value = false;
    hasFailed.value = !(await chat.openEarlier(session));
  };
  return (
    <section id="chats">
      <h3>{t("home.earlier")}</h3>
      <p class="trouble" role="alert" hidden={!hasFailed.value}>
        {t("home.unopened")}
      </p>
      {earlierChats.value.map(({ session, started_at, open: isOpen, preview }) => (
        <button type="button" class="entry" key={session} onClick={() => open(session)}>
          <span class="grow">
            <span class="cut" dir="auto">
              {preview ?? t("home.chat")}
            </span>
            <span class="cut soft when">
              {day(started_at)}, {time(started_at)}
              {isOpen && ` · ${t("home.open")}`}
            </span>
          </span>
          <span class="turn">
            <RightIcon />
          </span>
        </button>
      ))}
    </section>
  );
}
