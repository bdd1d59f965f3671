/** The page that an email's rating links open. Only its button stores anything, because mail scanners run scripts. */

import { type ReadonlySignal, useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import { useEffect } from "preact/hooks";
import { Problem, withRetry } from "../../client/src/index.ts";
import type { ServiceShown } from "../api/index.ts";
import { draft } from "../conversation/view.ts";
import { displayTitle } from "../i18n/names.ts";
import { Button, Field, StarIcon } from "../ui/index.tsx";
import { urlOptions } from "./asked.ts";
import { t } from "./i18n.ts";
import { client, store } from "./storage.ts";

const SCORES = [1, 2, 3, 4, 5];

interface Props {
  link: { session: string; token: string };
  service: ReadonlySignal<ServiceShown | null>;
}

export function Rating({ link: { session, token }, service: { value: service } }: Props) {
  const result = useSignal<"" | "survey.done" | "survey.used" | "emails.failed">("");
  const score = useSignal(SCORES.find((it) => it === urlOptions.score));
  const typed = draft(store, `draft.invited.${session}/comment`);
  if (result.value === "survey.done" || result.value === "survey.used") typed.value = "";
  const isSending = useSignal(false);
  const send = (rating: { score?: number; comment?: string }) =>
    withRetry(() => client.call("POST /v1/sessions/{session}/rating", { path: { session }, body: { token, ...rating } }));
  const fail = (problem: unknown) => {
    result.value ||= problem instanceof Problem && problem.code === "session_closed" ? "survey.used" : "emails.failed";
  };
  useEffect(() => void send({}).catch(fail), []);
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (!score.value) return;
    isSending.value = true;
    const comment = String(new FormData(event.currentTarget).get("comment"));
    send({ score: score.value, comment }).then(() => (result.value = "survey.done"), fail);
  };
  document.title = urlOptions.title || displayTitle(urlOptions.service, service?.title);
  return (
    <main class="chat prompt">
      <h1 dir="auto">{document.title}</h1>
      <p role="status">{t(result.value || "survey.rating")}</p>
      {!result.value && (
        <form class="comment" onSubmit={submit}>
          <div class="stars" role="group" aria-label={t("survey.rating")}>
            {SCORES.map((count) => (
              <Button
                key={count}
                bare
                icon={StarIcon}
                iconLabel={t("survey.stars", { count, all: SCORES.length })}
                aria-pressed={count === score.value}
                onClick={() => (score.value = count)}
              />
            ))}
          </div>
          <Field
            label={t("survey.comment")}
            hint={t("form.optional")}
            name="comment"
            lines={3}
            maxLength={1000}
            value={typed.value}
            onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          />
          <Button type="submit" primary disabled={!score.value || isSending.value}>
            {t("write.send")}
          </Button>
        </form>
      )}
    </main>
  );
}
