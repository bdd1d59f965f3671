/** One article with its preview. What was typed survives a reload, and never overwrites an unseen change. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { ArticleContent, ArticleList } from "../../api/index.ts";
import { Text } from "../../conversation/text/Text.tsx";
import { quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { takeQuestion } from "../../staff/articleQuestion.ts";
import { callStaff, me } from "../../staff/index.ts";
import { problemText, useAction, useResource } from "../../staff/requests.ts";
import { Store } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tArticles as t } from "./i18n.ts";
import { articleErrorText, ifMatchHeader, readArticle, readList, show, timeoutMs, uniqueId } from "./model.ts";
import { Checkbox, defaultUnits, Failure, Heading, Services, Units, type ViewProps } from "./parts.tsx";

interface Draft {
  content: ArticleContent;
  /** The stored article when typing began; null for a new one. */
  from: ArticleContent | null;
}

interface EditorProps extends ViewProps {
  /** Empty for a new article. */
  id: string;
  /** What was saved last. */
  saved: Signal<{ id: string; notes: string[] } | null>;
}

export function Editor(props: EditorProps) {
  const { id, list, reload } = props;
  const stored = useResource(async () => (id ? readArticle(id) : null), id, list.version);
  const [article, problem] = [stored.data.value, stored.problem.value];
  if (id && !article) return <Failure text={problem ? problemText(problem, articleErrorText) : ""} />;
  return <Form {...props} stored={article} reload={() => reload().then(() => stored.load())} />;
}

function Form({ id, list, reload, saved, stored }: EditorProps & { stored: ArticleContent | null }) {
  const store = useMemo(() => new Store("sessionStorage", `holdfast.articles.${me.peek()?.agent}.`), []);
  const typed = useSignal(store.get<Draft | null>(id) ?? null);
  const { content, from } = typed.value ?? {
    content: stored ?? { title: "", text: "", units: defaultUnits(list) },
    from: stored,
  };
  const { busy, error, run } = useAction(articleErrorText);
  const isConfirmingDelete = useSignal(false);
  const isReadOnly = list.articles.find((entry) => entry.id === id)?.editable === false;
  const saveDraft = (draft: Draft | null) => {
    [typed.value, saved.value] = [draft, null];
    store.set(id, draft);
  };
  const change = (fields: Partial<ArticleContent>) => saveDraft({ from, content: { ...content, ...fields } });
  useEffect(() => {
    const question = takeQuestion();
    if (question && !isReadOnly) change({ questions: [...new Set([...(content.questions ?? []), question])] });
  }, []);
  /** Saves the article, or without `body` deletes it. Changes to other articles are no conflict. */
  const write = async (body: ArticleContent | null) => {
    const { version, articles } = await readList();
    const ids = articles.map((entry) => entry.id);
    const current = ids.includes(id) ? await readArticle(id, version) : null;
    if (JSON.stringify(current) !== JSON.stringify(from)) {
      saveDraft({ content, from: current });
      error.value = t("conflict");
      return reload();
    }
    const article = id || uniqueId(content.title, ids);
    const options = { path: { article }, header: ifMatchHeader(version), timeoutMs };
    const { changes, warnings = [] } = body
      ? await callStaff("PUT /v1/knowledge/articles/{article}", { ...options, body })
      : await callStaff("DELETE /v1/knowledge/articles/{article}", options);
    await reload();
    saveDraft(null);
    const notes = warnings.map(({ message }) => t("warning", { message: quoteNames(serverText(message)) }));
    if (changes.some(({ masked }) => masked)) notes.push(t("masked"));
    saved.value = { id: article, notes };
    if (!body || !id) show(body ? { article } : {});
  };
  const remove = () => {
    if (isConfirmingDelete.value) void run(() => write(null));
    isConfirmingDelete.value = !isConfirmingDelete.value;
  };
  return (
    <form
      class="article-form"
      aria-busy={busy.value}
      onSubmit={(event) => {
        event.preventDefault();
        void run(() => write(content));
      }}
    >
      <Heading title={stored?.title ?? t("new")}>{id && <span class="soft small-text cut">{t("id", { id })}</span>}</Heading>
      <fieldset disabled={isReadOnly || busy.value}>
        <Fields list={list} content={content} onChange={change} />
      </fieldset>
      <p class="soft">{t(isReadOnly ? "foreign" : "personal")}</p>
      <Failure text={error.value} />
      <div class="row wraps" hidden={isReadOnly}>
        <Button primary type="submit">
          {t("save")}
        </Button>
        {typed.value && (
          <Button bare onClick={() => saveDraft(null)}>
            {t("discard")}
          </Button>
        )}
        <span class="grow soft" role="status">
          {saved.value?.id === id && [t("saved"), ...saved.value.notes].join(" ")}
        </span>
        {id && (
          <Button bare={!isConfirmingDelete.value} onClick={remove}>
            {t(isConfirmingDelete.value ? "delete.sure" : "delete")}
          </Button>
        )}
      </div>
    </form>
  );
}

interface FieldsProps {
  list: ArticleList;
  content: ArticleContent;
  onChange: (fields: Partial<ArticleContent>) => void;
}

function Fields({ list, content, onChange }: FieldsProps) {
  const field = (name: "title" | "text" | "language" | "url") => ({
    label: t(`field.${name}`),
    value: content[name] ?? "",
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange({ [name]: currentTarget.value }),
  });
  return (
    <>
      <Field {...field("title")} required maxLength={300} />
      <div class="pair">
        <Field {...field("text")} hint="Markdown" required lines={10} />
        <section class="labelled article-preview" aria-label={t("preview")}>
          <span class="label">{t("preview")}</span>
          <Text text={content.text} markdown />
        </section>
      </div>
      <Field
        label={t("field.questions")}
        hint={t("questions.hint")}
        lines={3}
        value={content.questions?.join("\n") ?? ""}
        onInput={({ currentTarget }) => onChange({ questions: currentTarget.value.split("\n") })}
      />
      <div class="pair">
        <Field {...field("url")} hint={t("optional")} type="url" />
        <Field {...field("language")} hint={t("language.hint")} />
      </div>
      <Units list={list} units={content.units ?? []} onChange={(units) => onChange({ units })} />
      <Services list={list} services={content.services ?? []} onChange={(services) => onChange({ services })} />
      <Checkbox label={t("internal.long")} checked={content.internal === true} onChange={(internal) => onChange({ internal })} />
    </>
  );
}
