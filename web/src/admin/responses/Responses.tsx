/** The supervisors' page of standard responses: the list, with an editor beside it. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { ResponseEntry } from "../../api/index.ts";
import { fold } from "../../i18n/fold.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { loadChoices } from "../../staff/choices.ts";
import { Frame, type Me, me, SignIn, StaffSocket } from "../../staff/index.ts";
import { stepLabel, stepsOf } from "../../staff/macros/steps.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { Store } from "../../transport/index.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { Editor } from "./Editor.tsx";
import { tResponses as t } from "./i18n.ts";
import { Library, NEW_DRAFT_KEY, saveErrorText } from "./library.ts";
import { preview } from "./placeholders.ts";

import "./responses.css";

const Articles = deferred(async () => (await import("../articles/Articles.tsx")).Articles);

const showsArticles = () => urlQuery.value["tab"] === "articles";

export function Responses() {
  const user = me.value;
  return user ? <Page key={user.agent} user={user} /> : <SignIn />;
}

function Page({ user }: { user: Me }) {
  const library = useMemo(() => new Library(user.agent), []);
  const open = useSignal<string | null>([...library.drafts.peek().keys()].at(-1) ?? null);
  const saved = useSignal<string | null>(null);
  const error = useSignal("");
  const load = async () => {
    await loadChoices();
    error.value = await library.load().then(() => "", saveErrorText);
  };
  const socket = useMemo(
    () =>
      new StaffSocket(user, {
        store: new Store("sessionStorage", "holdfast.responses."),
        onFrame: () => {},
        onConnect: () => void load(),
      }),
    [],
  );
  useEffect(() => {
    socket.start();
    return () => socket.stop();
  }, []);
  if (showsArticles()) {
    return (
      <Frame page="responses" socket={socket}>
        <Articles tabs={<Tabs />} />
      </Frame>
    );
  }
  const entries = library.entries.value;
  return (
    <Frame page="responses" socket={socket} status={entries && <span>{t("version", { version: entries.version })}</span>}>
      <main class={`library ${open.value === null ? "" : "edits"}`}>
        <h1 class="unseen">{t("title")}</h1>
        {entries ? (
          <List library={library} open={open} />
        ) : (
          <p class="empty" role="alert">
            {error}
          </p>
        )}
        <div class="leaf">
          {entries &&
            (open.value === null ? (
              <p class="empty">{t("choose")}</p>
            ) : (
              <Editor key={open.value} library={library} name={open.value} open={open} saved={saved} />
            ))}
        </div>
      </main>
    </Frame>
  );
}

function Tabs() {
  const tab = (name: string, label: string) => (
    <button
      type="button"
      aria-pressed={showsArticles() === (name !== "")}
      onClick={() => updateQuery({ tab: name }, { step: true })}
    >
      {label}
    </button>
  );
  return (
    <div class="library-tabs">
      {tab("", t("title"))}
      {tab("articles", t("articles"))}
    </div>
  );
}

const searchText = ({ name, wording }: ResponseEntry) =>
  fold([name, `/${wording.shortcut ?? ""}`, wording.category, ...Object.values(wording.text)].join(" "));
const byCategory = (one: ResponseEntry, other: ResponseEntry) =>
  (one.wording.category ?? "").localeCompare(other.wording.category ?? "") || one.name.localeCompare(other.name);

function List({ library, open }: { library: Library; open: Signal<string | null> }) {
  const typed = useSignal("");
  const wanted = fold(typed.value);
  const found = (library.entries.value?.responses ?? []).filter((entry) => searchText(entry).includes(wanted)).sort(byCategory);
  return (
    <div class="entries">
      <Tabs />
      <div class="row">
        <input
          type="search"
          class="field"
          aria-label={t("find")}
          placeholder={t("find")}
          onInput={({ currentTarget }) => {
            typed.value = currentTarget.value;
          }}
        />
        <Button
          icon={PlusIcon}
          onClick={() => {
            open.value = NEW_DRAFT_KEY;
          }}
        >
          {t("new")}
        </Button>
      </div>
      {found.length === 0 && <p class="empty">{t("none")}</p>}
      <ul>
        {found.map(({ name, wording }) => (
          <li key={name}>
            <button
              type="button"
              aria-current={open.value === name || undefined}
              onClick={() => {
                open.value = name;
              }}
            >
              <span class="row">
                <b class="cut" dir="auto">
                  {name}
                </b>
                {wording.shortcut && <kbd>/{wording.shortcut}</kbd>}
                <span class="grow" />
                <span class="soft small-text cut">{library.drafts.value.has(name) ? t("unsaved") : wording.category}</span>
              </span>
              <span class="soft cut" dir="auto">
                {preview(wording.text[""] ?? wording.text["en"] ?? Object.values(wording.text)[0] ?? "")}
              </span>
              {wording.effects && <span class="soft small-text cut">{stepsOf(wording.effects).map(stepLabel).join(" · ")}</span>}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
