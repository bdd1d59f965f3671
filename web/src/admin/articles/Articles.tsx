/** The knowledge base: the list of articles, and beside it the editor, the import or the versions. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { ArticleList } from "../../api/index.ts";
import { loadMarkdown } from "../../conversation/text/Text.tsx";
import { fold } from "../../i18n/fold.ts";
import { languageName } from "../../i18n/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { problemText, useResource } from "../../staff/requests.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { Editor } from "./Editor.tsx";
import { Import } from "./Import.tsx";
import { tArticles as t } from "./i18n.ts";
import { readList, show } from "./model.ts";
import { Versions } from "./Versions.tsx";

import "./articles.css";

const ROWS_MAX = 200;
const INDEXING_POLL_MS = 5_000;

export function Articles({ tabs }: { tabs: ComponentChildren }) {
  const resource = useResource(readList, "");
  const { article = "", view } = urlQuery.value;
  const [list, problem] = [resource.data.value, resource.problem.value];
  const saved = useSignal<{ id: string; notes: string[] } | null>(null);
  const reload = () => resource.load();
  useEffect(() => void loadMarkdown(), []);
  useEffect(() => {
    const timer = list?.search === "indexing" || list?.search === "failing" ? setTimeout(reload, INDEXING_POLL_MS) : undefined;
    return () => clearTimeout(timer);
  }, [list]);
  return (
    <main class={`library articles ${article || view ? "edits" : ""}`}>
      <h1 class="unseen">{t("title")}</h1>
      <div class="entries">
        {tabs}
        {list && <List list={list} open={article} />}
        {problem && (
          <p class="empty" role="alert">
            {problemText(problem)}
          </p>
        )}
      </div>
      <div class="leaf">
        {list && view === "import" && <Import list={list} reload={reload} />}
        {list && view === "versions" && <Versions list={list} reload={reload} />}
        {list && (article || view === "new") && <Editor key={article} id={article} list={list} reload={reload} saved={saved} />}
        {list && !article && !view && <p class="empty">{t(list.articles.length ? "choose" : "intro")}</p>}
      </div>
    </main>
  );
}

function List({ list, open }: { list: ArticleList; open: string }) {
  const typed = useSignal("");
  const wanted = fold(typed.value);
  const found = list.articles
    .filter(({ id, title }) => fold(`${title} ${id}`).includes(wanted))
    .sort((a, b) => Number(b.embedding_failed) - Number(a.embedding_failed) || a.title.localeCompare(b.title));
  return (
    <>
      <div class="row">
        <input
          type="search"
          class="field"
          aria-label={t("find")}
          placeholder={t("find")}
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
        />
        <Button icon={PlusIcon} onClick={() => show({ view: "new" })}>
          {t("new")}
        </Button>
      </div>
      <div class="row article-tools">
        <span class="grow soft small-text" role="status">
          {t("count", { count: found.length })} · {t(`search.${list.search}`, { error: list.search_error ?? "" })}
        </span>
        <Button small onClick={() => show({ view: "import" })}>
          {t("import")}
        </Button>
        <Button small onClick={() => show({ view: "versions" })}>
          {t("versions")}
        </Button>
      </div>
      <ul>
        {found.slice(0, ROWS_MAX).map(({ id, title, language, internal, embedding_failed }) => (
          <li key={id}>
            <button type="button" aria-current={open === id || undefined} onClick={() => show({ article: id })}>
              <span class="row">
                <span class="cut grow" dir="auto">
                  {title}
                </span>
                {language && <span class="soft small-text">{languageName(language)}</span>}
                {internal && <span class="small-text article-internal">{t("field.internal")}</span>}
              </span>
              {embedding_failed && <span class="soft small-text">{t("search.rejected")}</span>}
            </button>
          </li>
        ))}
        {found.length > ROWS_MAX && <li class="empty">{t("narrow")}</li>}
      </ul>
    </>
  );
}
