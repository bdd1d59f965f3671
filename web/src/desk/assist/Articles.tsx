/** The articles for the customer's latest message, or for the agent's search. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { SuggestedArticle } from "../../api/index.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { Text } from "../../conversation/index.ts";
import { callStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../../staff/requests.ts";
import { Button, EyeOffIcon } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { languageOf } from "../state/customer.ts";
import { tAssist as t } from "./i18n.ts";
import { insertIntoReply } from "./state.ts";

const SEARCH_RESULTS = 8;

export function Articles({ conversation }: { conversation: Conversation }) {
  const searchText = useSignal("");
  const { customer, audience } = conversation.facts.value;
  const latest = viewOf(conversation.model).value.events.findLast(
    (event) => event.type === "message" && event.by === customer && event.audience === "all" && !event.answer,
  );
  const query = searchText.value || (latest?.type === "message" ? latest.text : "");
  const options = { path: { session: conversation.session }, body: { query, limit: searchText.value ? SEARCH_RESULTS : null } };
  const { data, problem } = useResource(
    async () => (query ? callStaff("POST /v1/sessions/{session}/assist/articles", options) : null),
    JSON.stringify(options),
    languageOf(conversation.facts.value),
  );
  return (
    <section class="assist-articles" aria-label={t("articles")}>
      <h2>{t("articles")}</h2>
      <input
        type="search"
        class="field"
        aria-label={t("articles.search")}
        placeholder={t("articles.search")}
        onChange={({ currentTarget }) => (searchText.value = currentTarget.value.trim())}
        onInput={({ currentTarget }) => {
          if (!currentTarget.value) searchText.value = "";
        }}
      />
      {data.value?.articles.map((article) => (
        <Article key={article.id} article={article}>
          {article.message && audience === "all" && (
            <Button small onClick={() => insertIntoReply(conversation, article.message ?? "")}>
              {t("insert")}
            </Button>
          )}
        </Article>
      ))}
      {data.value?.articles.length === 0 && <p class="soft">{t("articles.none")}</p>}
      {problem.value && <ErrorLine text={problemText(problem.value)} />}
    </section>
  );
}

export function Article({ article, children }: { article: SuggestedArticle; children?: ComponentChildren }) {
  return (
    <details class="assist-article">
      <summary>
        <bdi>{article.title}</bdi>{" "}
        {article.internal && (
          <span class="chip">
            <EyeOffIcon size="small" />
            {t("internal")}
          </span>
        )}
      </summary>
      <Text text={article.text} markdown />
      {children}
    </details>
  );
}
