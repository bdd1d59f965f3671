/** A card for each action that needs only the verified customer, such as their orders. It loads by itself. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { t } from "../../actions/i18n.ts";
import { outcomeText } from "../../actions/lines.ts";
import { parametersOf } from "../../actions/parameters.ts";
import { Result } from "../../actions/RunDetails.tsx";
import type { Run } from "../../actions/runs.ts";
import type { ActionChoice, ProblemDetails } from "../../api/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { retryStaff } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { isVerified } from "../state/customer.ts";
import { isWithBot } from "../state/facts.ts";
import { actionErrorText } from "./requests.ts";

const ID_LENGTH_MAX = 64;

export const loadsByItself = ({ effect, bound, parameters }: ActionChoice): boolean =>
  effect === "read" && bound.length > 0 && parametersOf(parameters).length === 0;

/** Without arguments of its own, a lookup is invalid only if the customer has not proved what it binds. */
const explainLookup = (problem: ProblemDetails): string =>
  problem.code === "invalid_arguments" ? t("lookup.unverified") : actionErrorText(problem);

interface LookupProps {
  conversation: Conversation;
  action: ActionChoice;
  /** Of all actions, oldest first. */
  runs: Run[];
}

export function Lookup({ conversation, action: { name, title }, runs }: LookupProps) {
  const { value: facts } = conversation.facts;
  const { busy, error, run } = useAction(explainLookup);
  const load = (id: string) =>
    run(() =>
      retryStaff("POST /v1/sessions/{session}/actions", { path: { session: conversation.session }, body: { id, action: name } }),
    );
  const latest = runs.findLast(({ proposed }) => proposed.action === name);
  // A conversation has one open action. Another would make a bot's next proposal fail.
  const hasBot = isWithBot(facts) || [...facts.present.values()].some(({ role }) => role === "bot");
  const isFree = !runs.some(({ stage }) => stage === "running" || stage === "customer");
  const isDue = !latest && isVerified(facts) && isFree && !hasBot;
  // A rejected lookup may succeed after another action, a new link, or the customer's first reply.
  const hasWritten = conversation.model.events.value.some(({ type, by }) => type === "message" && by === facts.customer);
  const attempt = `${runs.length} ${facts.link?.seq} ${hasWritten}`;
  const attempted = useSignal("");
  useEffect(() => {
    if (!isDue || busy.value || attempted.value === attempt) return;
    attempted.value = attempt;
    // The server runs it once, however many desks ask.
    void load(`once-${name}`.slice(0, ID_LENGTH_MAX));
  }, [isDue, attempt, busy.value]);
  // The previous result stays during a refresh.
  const ended = runs.findLast((it) => it.proposed.action === name && it.ended);
  const isLoading = busy.value || latest?.stage === "running";
  const failure = ended?.ended && ended.stage !== "ok" ? outcomeText(ended.ended) : "";
  const asOf = ended?.ended ? t("lookup.asOf", { time: dayAndTime(ended.ended.at) }) : "";
  const status = isLoading ? t("stage.running") : error.value || failure || asOf;
  const heading = displayTitle(name, title);
  return (
    <section class="action-lookup" aria-label={heading}>
      <h2>
        {heading}
        {isVerified(facts) && (
          <Button bare small aria-disabled={isLoading} onClick={() => isLoading || void load(uid())}>
            {t("lookup.refresh")}
          </Button>
        )}
      </h2>
      {ended?.stage === "ok" && (
        <div>
          <Result run={ended} />
        </div>
      )}
      <p role="status" class="soft small-text">
        {isVerified(facts) ? status : t("lookup.unverified")}
      </p>
    </section>
  );
}
