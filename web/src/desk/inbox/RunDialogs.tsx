/** The dialogs of a bulk reply and a bulk snooze. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import type { InboxEntry, StandardResponse } from "../../api/index.ts";
import { loadOpening } from "../../channels/timeline/opening.ts";
import { Text } from "../../conversation/index.ts";
import { dayAndTime, isolate, languageName, language as pageLanguage } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { serviceOf, serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { callStaff } from "../../staff/index.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { isUnknown, stepLabel, stepsOf } from "../../staff/macros/steps.ts";
import { FormDialog, Option } from "../../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../../staff/requests.ts";
import { clock, type Store } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { duePresets, localInputValue, MAX_AHEAD_MS } from "../parking/presets.ts";
import { FileName } from "../responses/AttachedFile.tsx";
import { withChoices } from "../responses/choices.ts";
import { LanguageSelect } from "../side/Language.tsx";
import { LANGUAGE_GUESS } from "../state/customer.ts";
import { failureText } from "./bulk.ts";
import { tInbox as t } from "./i18n.ts";
import {
  canReply,
  canSnooze,
  languageOf,
  type Plan,
  type Recipient,
  RUN_ENTRIES_MAX,
  renderResponse,
  TYPED_KEY,
} from "./runs.ts";

import "../parking/parking.css";

export interface RunDialogProps {
  entries: readonly InboxEntry[];
  tab: Store;
  onStart: (entries: readonly InboxEntry[], plan: Plan) => void;
  onClose: () => void;
}

/** The conversations that a run takes, a note about the others, and those that its results name as skipped. */
function splitRunnable(
  selected: readonly InboxEntry[],
  isRunnable: (entry: InboxEntry) => boolean,
): [InboxEntry[], string, InboxEntry[]] {
  const runnable = selected.filter(isRunnable);
  const [others, excess] = [selected.length - runnable.length, runnable.length - RUN_ENTRIES_MAX];
  const notes = [
    others > 0 && t("run.others", { count: others }),
    excess > 0 && t("run.excess", { max: RUN_ENTRIES_MAX, count: excess }),
  ];
  const skipped = selected.filter((entry) => !isRunnable(entry));
  return [runnable.slice(0, RUN_ENTRIES_MAX), notes.filter(Boolean).join(" "), skipped.slice(0, RUN_ENTRIES_MAX)];
}

/** The customers of one language. The preview shows what `first` gets. */
interface Audience {
  language: string;
  count: number;
  first: InboxEntry;
}

/** The largest comes first. */
function audiencesOf(entries: readonly InboxEntry[]): Audience[] {
  const all = new Map<string, Audience>();
  for (const entry of entries) {
    const language = languageOf(entry);
    const { first = entry, count = 0 } = all.get(language) ?? {};
    all.set(language, { language, first, count: count + 1 });
  }
  return [...all.values()].sort((a, b) => b.count - a.count);
}

const titleOf = ({ language, count }: Audience): string =>
  t("reply.audience", { language: language ? languageName(language) : t("reply.unknown"), count });

export function ReplyDialog({ entries: selected, tab, onStart, onClose }: RunDialogProps) {
  const [replyable, note, skipped] = splitRunnable(selected, canReply);
  /** The languages that the agent has corrected, by conversation. */
  const corrected = useSignal<Record<string, string>>({});
  const entries = replyable.map((entry): Recipient => ({ ...entry, chosen: corrected.value[entry.session] ?? "" }));
  const audiences = audiencesOf(entries);
  const services = [...new Set(entries.map(({ service }) => serviceTitle(service)))].sort();
  /** The response's name, or empty for typed text. */
  const chosen = useSignal("");
  const { value: name } = chosen;
  // What was typed stays until everybody has it, so a failure can be tried again.
  const typed = useSignal(tab.get<Record<string, string>>(TYPED_KEY) ?? {});
  const preview = useResource(
    async () => (name ? Promise.all(audiences.map(({ first }) => renderResponse(first, name))).catch(failureText) : null),
    `${name} ${JSON.stringify(corrected.value)}`,
  ).data.value;
  const rendered = Array.isArray(preview) ? preview : null;
  const steps = stepsOf(rendered?.[0]?.effects);
  const impossible = steps.find((step) => entries.every(({ service }) => isUnknown(step, serviceOf(service)?.unit ?? "")));
  const texts = Object.fromEntries(audiences.map((one) => [one.language, typed.value[one.language]?.trim() ?? ""]));
  const recipients = entries.filter((entry) => name || texts[languageOf(entry)]);
  return (
    <FormDialog
      title={t("reply.title", { count: entries.length })}
      action={t("reply.send", { count: recipients.length || entries.length })}
      disabled={name ? !rendered || !!impossible : recipients.length === 0}
      error={
        typeof preview === "string" ? preview : impossible ? tMacro("macro.impossible", { step: stepLabel(impossible) }) : ""
      }
      onSubmit={() => onStart([...recipients, ...skipped], name ? { response: name } : { texts })}
      onClose={onClose}
    >
      <div class="bulk-reply">
        <ResponseOptions session={audiences[0]?.first.session ?? ""} chosen={name} onChoose={(next) => (chosen.value = next)} />
        <div class="audiences">
          {audiences.map((audience, at) =>
            name ? (
              <Preview key={audience.language} audience={audience} response={rendered?.[at]} isOnly={audiences.length === 1} />
            ) : (
              <Field
                key={audience.language}
                label={titleOf(audience)}
                lines={at === 0 ? 4 : 2}
                dir="auto"
                autofocus={at === 0}
                placeholder={audiences.length > 1 ? t("reply.empty") : ""}
                value={typed.value[audience.language] ?? ""}
                onInput={({ currentTarget }) => {
                  typed.value = { ...typed.value, [audience.language]: currentTarget.value };
                  tab.set(TYPED_KEY, typed.value);
                }}
              />
            ),
          )}
          {steps.length > 0 && <p>{`${tMacro("macro.also")} ${steps.map(stepLabel).join(" · ")}`}</p>}
        </div>
      </div>
      <LanguageGuesses
        entries={entries}
        onChoose={(session, code) => (corrected.value = { ...corrected.value, [session]: code })}
      />
      {services.length > 1 && <p>{t("reply.services", { services: services.join(", ") })}</p>}
      {note && <p class="soft">{note}</p>}
    </FormDialog>
  );
}

/** The customers whose text did not decide their language. */
function LanguageGuesses({
  entries,
  onChoose,
}: {
  entries: readonly Recipient[];
  onChoose: (session: string, code: string) => void;
}) {
  const read = () => Promise.all(entries.map(({ session }) => loadOpening(session, () => true)));
  const openings = useResource(read, "").data.value;
  const rows = entries.flatMap((entry, at) => {
    const opening = openings?.[at];
    const isGuess = opening && (!entry.language || entry.language === guessIn(opening.data));
    return isGuess ? [{ entry, text: opening.text }] : [];
  });
  if (rows.length === 0) return null;
  return (
    <fieldset class="guesses">
      <legend>{t("reply.guesses")}</legend>
      {rows.map(({ entry, text }) => (
        <div key={entry.session} class="row">
          <span class="grow cut" dir="auto">
            <b>{customerName(entry.nick, entry.session)}</b> {text}
          </span>
          <LanguageSelect
            label={customerName(entry.nick, entry.session)}
            emptyLabel={entry.language ? "" : t("reply.unknown")}
            chosen={languageOf(entry)}
            onChoose={(code) => onChoose(entry.session, code)}
          />
        </div>
      ))}
    </fieldset>
  );
}

const guessIn = (data: Record<string, string>): string | undefined =>
  data["system.language"] ? undefined : (data[LANGUAGE_GUESS] ?? data["system.locale"]);

function ResponseOptions({ session, chosen, onChoose }: { session: string; chosen: string; onChoose: (name: string) => void }) {
  const q = useSignal("");
  const { data, problem } = useResource(() => callStaff("GET /v1/responses", { query: { session, q: q.peek() } }), "", q.value);
  const found = data.value?.responses;
  return (
    <fieldset class="options">
      <legend class="unseen">{t("reply.what")}</legend>
      <Option name="response" value="" checked={!chosen} onSelect={() => onChoose("")}>
        {t("reply.typed")}
      </Option>
      <input
        class="field"
        type="search"
        aria-label={t("reply.find")}
        placeholder={t("reply.find")}
        onInput={({ currentTarget }) => (q.value = currentTarget.value)}
        // Enter would send the reply.
        onKeyDown={(key) => key.key === "Enter" && key.preventDefault()}
      />
      <div class="scrolls">
        {found?.map(({ name }) => (
          <Option key={name} name="response" value={name} checked={name === chosen} onSelect={() => onChoose(name)}>
            {displayTitle(name)}
          </Option>
        ))}
        {found?.length === 0 && <p class="soft">{tDesk("responses.none")}</p>}
        {problem.value && <p class="soft">{problemText(problem.value)}</p>}
      </div>
    </fieldset>
  );
}

interface PreviewProps {
  audience: Audience;
  response: StandardResponse | undefined;
  /** A response without languages then suits everybody. */
  isOnly: boolean;
}

function Preview({ audience, response, isOnly }: PreviewProps) {
  if (!response || !(response.text || response.file)) return null;
  const { text, content, file, language } = response;
  // A text without a language may be in the customer's, and an unknown language may be the text's.
  const isUntranslated = !!audience.language && !!language && languageOf(response) !== audience.language;
  // The default text is presumably in the staff's language.
  const isStaffs = audience.language === languageOf({ language: pageLanguage.value });
  const isDefault = !isOnly && !isStaffs && !(audience.language && language);
  const warning = isUntranslated ? t("reply.untranslated") : isDefault && t("reply.default");
  return (
    <div role="group" aria-label={titleOf(audience)}>
      <p>
        <b>{titleOf(audience)}</b> {warning && <span class="chip untranslated">{warning}</span>}
      </p>
      <p class="small-text soft">
        {tDesk("responses.seen", { name: isolate(customerName(audience.first.nick, audience.first.session)) })}
      </p>
      <div class="sample" lang={language}>
        <Text text={withChoices(text, content)} markdown />
        {file && <FileName name={file} />}
      </div>
    </div>
  );
}

export function SnoozeDialog({ entries: selected, onStart, onClose }: RunDialogProps) {
  const [entries, note, skipped] = splitRunnable(selected, canSnooze);
  const opened = useMemo(() => clock.now(), []);
  const presets = duePresets(opened);
  const due = useSignal(localInputValue(presets[0] ?? opened));
  return (
    <FormDialog
      title={t("snooze.title", { count: entries.length })}
      action={tDesk("park.go")}
      onSubmit={() => onStart([...entries, ...skipped], { due: new Date(due.value).toISOString() })}
      onClose={onClose}
    >
      <Field
        label={tDesk("park.hint")}
        type="datetime-local"
        required
        min={localInputValue(opened + 60_000)}
        max={localInputValue(opened + MAX_AHEAD_MS)}
        value={due.value}
        onInput={({ currentTarget }) => (due.value = currentTarget.value)}
      />
      <div class="row presets">
        {presets.map((preset, at) => (
          <Button key={at} small onClick={() => (due.value = localInputValue(preset))}>
            {dayAndTime(preset, opened)}
          </Button>
        ))}
      </div>
      {note && <p class="soft">{note}</p>}
    </FormDialog>
  );
}
