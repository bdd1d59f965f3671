/** One rule as when, if and then. It shows only the conditions and actions that the rule uses. */

import { useSignal } from "@preact/signals";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { RemoveButton } from "../form/Collections.tsx";
import { EntryForm } from "../form/EntryForm.tsx";
import { useCatalog } from "../model/catalog.ts";
import { useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import { type Values, withKey } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { keyLabel } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Backtest } from "./Backtest.tsx";
import { Assignees, CommaList, LanguageList, Reply, TagList } from "./controls.tsx";
import { tRules as t } from "./i18n.ts";
import { ACTIONS, CONDITIONS, REFERENCED_SECTIONS, ruleSentence } from "./sentence.ts";

import "./rules.css";

const CONTROLS = { languages: LanguageList, words: CommaList, from: CommaList, add_tags: TagList, assign: Assignees, say: Reply };
/** The parts that only some triggers allow. */
const TRIGGERS_BY_PART: Record<string, string[]> = { words: ["message"], snooze: ["message", "entered"] };
/** What adding a part sets. The others start empty. */
const INITIAL_VALUES: Record<string, Values> = {
  verified: { verified: true },
  sender: { sender: "machine" },
  assignment: { assignment: "unassigned" },
  snooze: { snooze: "1d" },
  dismiss: { dismiss: true, when: "entered" },
};

interface RuleProps {
  stored: StoredEntry;
  values: Values;
}

export default function RuleEditor({ stored, values }: RuleProps) {
  const catalog = useCatalog(...REFERENCED_SECTIONS);
  return (
    <div class="rule-editor">
      <div class="rule-summary">
        <p dir="auto">{catalog && ruleSentence(values, catalog)}</p>
        <Backtest name={stored.name} rule={values} />
      </div>
      <EntryForm stored={stored} only={["title", "when"]} />
      {["overdue", "unattended"].includes(String(values["when"])) && (
        <p>
          <Link to={{ section: "queue" }}>{t("target")}</Link>
        </p>
      )}
      <Parts kind="if" keys={CONDITIONS} stored={stored} values={values} />
      <Parts kind="do" keys={ACTIONS} stored={stored} values={values} />
      <EntryForm stored={stored} only={isTechnical.value ? ["disabled", "order"] : ["disabled"]} />
    </div>
  );
}

function Parts({ kind, keys, stored, values }: RuleProps & { kind: "if" | "do"; keys: string[] }) {
  const draft = useDraft();
  // A part stays while it is emptied. The address names the part that has the focus.
  const kept = useSignal<string[]>([]);
  const shown = keys.filter((key) => key in values || key === urlQuery.value["field"] || kept.value.includes(key));
  // A rule on the language usually chooses a team, so that part is offered first.
  const wantsTeam = kind === "do" && shown.length === 0 && urlQuery.value["field"] === "languages";
  if (wantsTeam) shown.push("queue");
  if (shown.some((key) => !kept.value.includes(key))) kept.value = shown;
  const isOffered = (key: string) =>
    TRIGGERS_BY_PART[key]?.includes(String(values["when"])) ?? (isTechnical.value || (key !== "if" && key !== "set"));
  const add = (key: string) => {
    draft.put(stored, { ...values, ...INITIAL_VALUES[key] });
    updateQuery({ field: key });
  };
  const remove = (key: string) => {
    draft.put(stored, withKey(values, key, undefined));
    updateQuery({ field: "" });
    kept.value = shown.filter((other) => other !== key);
  };
  return (
    <section>
      <h2>{t(kind)}</h2>
      {(kind === "do" || shown.length === 0) && <p class="soft">{t(kind === "do" ? "do.help" : "if.none")}</p>}
      {shown.map((key) => (
        <div key={key} class="rule-part">
          <EntryForm stored={stored} only={[key]} controls={CONTROLS} />
          <RemoveButton label={keyLabel("rule", [key])} onRemove={() => remove(key)} />
        </div>
      ))}
      <div class="row wrap" role="group" aria-label={t(`${kind}.add`)}>
        {keys
          .filter((key) => !shown.includes(key) && isOffered(key))
          .map((key) => (
            <Button key={key} small icon={PlusIcon} onClick={() => add(key)}>
              {keyLabel("rule", [key])}
            </Button>
          ))}
      </div>
    </section>
  );
}
