/** A simulated chat with the unapplied flow. After each edit, the server plays the same actions again. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { FlowTrial, FlowTrialAction, FlowTrialEntry } from "../../../api/index.ts";
import { callStaff } from "../../../staff/index.ts";
import { useResource } from "../../../staff/requests.ts";
import { Button } from "../../../ui/index.tsx";
import { type Catalog, titleIn } from "../../model/catalog.ts";
import { activeVersion, TIMEOUT_MS } from "../../model/center.ts";
import { useDraft } from "../../model/draft.ts";
import { toEdit } from "../../model/edits.ts";
import { errorText, valueText } from "../../model/words.ts";
import { Notice } from "../../parts/Notice.tsx";
import { tFlow as t } from "./i18n.ts";
import { type Script, TrialActions, TrialSetup } from "./TrialForms.tsx";

import "./trial.css";

interface TrialProps {
  name: string;
  catalog: Catalog;
  /** Receives the step that the chat has reached. */
  reached: Signal<string | undefined>;
}

export function Trial(props: TrialProps) {
  const script = useSignal<Script | null>(null);
  const runs = useSignal(0);
  const heading = useRef<HTMLHeadingElement>(null);
  const start = (next: Script | null) => {
    script.value = next;
    runs.value += 1;
    heading.current?.focus();
  };
  return (
    <section class="flow-trial" aria-labelledby="flow-trial-title">
      <div class="row flow-head">
        <h2 id="flow-trial-title" class="grow" tabIndex={-1} ref={heading}>
          {t("trial")}
        </h2>
        {script.value && (
          <Button small bare onClick={() => start(script.value)}>
            {t("trial.restart")}
          </Button>
        )}
        {script.value && (
          <Button small bare onClick={() => start(null)}>
            {t("trial.stop")}
          </Button>
        )}
      </div>
      <div hidden={script.value !== null}>
        <TrialSetup catalog={props.catalog} onStart={start} />
      </div>
      {script.value && <Chat key={runs.value} {...props} script={script.value} />}
    </section>
  );
}

function Chat({ name, catalog, reached, script }: TrialProps & { script: Script }) {
  const draft = useDraft();
  const actions = useSignal<FlowTrialAction[]>([]);
  const log = useRef<HTMLDivElement>(null);
  const last = useRef<(FlowTrial & { sent: FlowTrialAction[] }) | null>(null);
  const hasErrors = () => Boolean(draft.lastCheck.value?.outcome?.errors.length);
  const runTrial = async () => {
    const [edits, sent] = [draft.entries.peek().map(toEdit), actions.peek()];
    if (hasErrors() || (edits.length > 0 && !draft.isChecked.peek())) return last.current;
    const body = { edits, script: { ...script, actions: sent } };
    return { ...(await callStaff("POST /v1/admin/flows/{name}/trial", { path: { name }, body, timeoutMs: TIMEOUT_MS })), sent };
  };
  const { data, problem } = useResource(
    runTrial,
    name,
    JSON.stringify([activeVersion.value, draft.isChecked.value && draft.lastCheck.value?.input, actions.value]),
  );
  const trial = data.value;
  last.current = trial;
  useLayoutEffect(() => log.current?.scrollTo(0, log.current.scrollHeight), [trial]);
  useEffect(() => {
    reached.value = trial?.entries.findLast(({ kind }) => kind === "step")?.name;
    return () => (reached.value = undefined);
  }, [trial]);
  const act = (action: FlowTrialAction) => {
    // An edit may have made the last actions impossible.
    actions.value = [...actions.value.slice(0, trial?.sent === actions.value ? trial.played : undefined), action];
    // The control may be gone after the action.
    if (!document.activeElement?.closest(".flow-composer")) log.current?.focus();
  };
  const lines = trial?.entries.filter(({ kind }) => kind !== "step") ?? [];
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it. */}
      <div class="flow-log" role="log" aria-labelledby="flow-trial-title" tabIndex={0} ref={log}>
        {lines.map((entry, index) => (
          <Line key={index} entry={entry} catalog={catalog} pause={entry.after_ms - (lines[index - 1]?.after_ms ?? 0)} />
        ))}
      </div>
      {trial?.template_errors.map((error) => (
        <Notice key={error} kind="warning">
          {t("trial.templateFailed", { error: error.replace(`flow.${name}.`, "") })}
        </Notice>
      ))}
      {hasErrors() ? (
        <Notice kind="warning">{t("trial.invalid")}</Notice>
      ) : problem.value ? (
        <Notice kind="error">{errorText(problem.value.details)}</Notice>
      ) : (
        trial && <TrialActions trial={trial} onAct={act} />
      )}
    </>
  );
}

function durationText(ms: number): string {
  const [factor, unit] =
    ms >= 172_800_000 ? [86_400_000, "d"] : ms >= 7_200_000 ? [3_600_000, "h"] : ms >= 120_000 ? [60_000, "m"] : [1000, "s"];
  return valueText({ "x-kind": "duration" }, `${Math.ceil(ms / factor)}${unit}`);
}

function Line({ entry: { kind, name, text }, catalog, pause }: { entry: FlowTrialEntry; catalog: Catalog; pause: number }) {
  if (kind === "step") return null;
  return (
    <>
      {pause > 0 && <p class="flow-event">{t("trial.later", { time: durationText(pause) })}</p>}
      {kind === "customer" || kind === "message" || kind === "note" ? (
        <p class={`flow-bubble flow-${kind}`} dir="auto">
          {kind === "note" ? <b>{t("trial.note")} </b> : <span class="unseen">{name}: </span>}
          {text}
        </p>
      ) : (
        <p class="flow-event">{t(`trial.${kind}`, { name: kind === "queued" ? titleIn(catalog, "queue", name) : name, text })}</p>
      )}
    </>
  );
}
