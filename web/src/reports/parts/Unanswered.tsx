/** The questions that answer bots could not answer, grouped by their nearest article. */

import type { UnansweredQuestion } from "../../api/index.ts";
import { offerQuestion } from "../../staff/articleQuestion.ts";
import { saveCsv } from "../../staff/csv.ts";
import { callStaff, inboxAddress, pageAddress } from "../../staff/index.ts";
import { problemText, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { formatInstant } from "../logic/format.ts";
import { queryString, type Selection } from "../logic/selection.ts";
import { lookupName } from "../names.ts";
import { Card } from "./Card.tsx";

import "./unanswered.css";

const FILTERS = ["unit", "service", "channel"];

export function Unanswered({ selection: { range, zone, filters } }: { selection: Selection }) {
  const known = Object.fromEntries(Object.entries(filters).filter(([name]) => FILTERS.includes(name)));
  const query = { ...known, from: range.from, to: range.to, zone };
  const { data, problem } = useResource(
    () => callStaff("GET /v1/knowledge/unanswered", { query, timeoutMs: 60_000 }),
    queryString(query),
  );
  const questions = data.value?.questions ?? [];
  const groups = [...new Set(questions.map(({ article }) => article))]
    .map((id) => questions.filter(({ article }) => article === id))
    .sort((a, b) => b.length - a.length);
  const download = () =>
    saveCsv("questions.csv", [
      ["question", "articles", "nearest"],
      ...questions.map(({ text, article }) => [text, "", article ?? ""]),
    ]);
  const controls = questions.length > 0 && (
    <Button small onClick={download}>
      {t("unanswered.download")}
    </Button>
  );
  return (
    <Card title={t("unanswered.title")} note={t("unanswered.note")} controls={controls}>
      {problem.value && <p role="alert">{problemText(problem.value)}</p>}
      {data.value && questions.length === 0 && <p>{t("unanswered.none")}</p>}
      {groups.map((group) => (
        <div key={group[0]?.article} class="unanswered">
          <h3>{group[0]?.title ? t("unanswered.near", { title: group[0].title }) : t("unanswered.far")}</h3>
          <ul>
            {group.map((question) => (
              <Question key={`${question.session} ${question.seq}`} question={question} zone={zone} />
            ))}
          </ul>
        </div>
      ))}
    </Card>
  );
}

function Question({ question: { session, text, at, outcome, article }, zone }: { question: UnansweredQuestion; zone: string }) {
  const editor = (to: Record<string, string>, label: string) => (
    <a
      href={`${pageAddress("responses")}?${queryString({ tab: "articles", ...to })}`}
      onClick={() => offerQuestion(session, text)}
    >
      {label}
    </a>
  );
  return (
    <li>
      <p dir="auto">{text}</p>
      <span class="soft">{lookupName(outcome)}</span>
      <a href={inboxAddress({ view: "all", open: session })} title={t("unanswered.open")}>
        {formatInstant(Date.parse(at), zone)}
      </a>
      {article && editor({ article }, t("unanswered.improve"))}
      {editor({ view: "new" }, t("unanswered.write"))}
    </li>
  );
}
