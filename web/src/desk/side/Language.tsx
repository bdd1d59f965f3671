/** The customer's language, which texts, responses and articles follow. */

import { useMemo } from "preact/hooks";
import { tContact } from "../../contacts/i18n.ts";
import { Fact } from "../../contacts/index.ts";
import { CUSTOMER_LANGUAGES, language, languageName } from "../../i18n/index.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { inferredLanguage, LANGUAGE, LANGUAGE_GUESS, languageOf } from "../state/customer.ts";

const MORE_LANGUAGES = "bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi".split(" ");

const chosenIn = (data: Record<string, string> = {}) => (data[LANGUAGE] !== data[LANGUAGE_GUESS] && data[LANGUAGE]) || "";

export function Language({ conversation }: { conversation: Conversation }) {
  const { value: facts } = conversation.facts;
  const label = tDesk("language.title");
  if (facts.phase !== "open" || facts.audience !== "all") {
    return languageOf(facts) ? <Fact label={label}>{languageName(languageOf(facts))}</Fact> : null;
  }
  const inferred = chosenIn(facts.data) ? inferredLanguage(facts) : languageOf(facts);
  // The control shows a choice at once, and returns to the stored one if the server rejects it.
  const pending = conversation.model.outbox.value.findLast(({ frame, state }) => frame.op === "data" && state !== "refused");
  const data = pending ? (pending.frame["set"] as Record<string, string> | undefined) : facts.data;
  return (
    <Fact label={label}>
      <LanguageSelect
        label={label}
        emptyLabel={inferred ? tContact("language.inferred", { name: languageName(inferred) }) : tContact("language.unknown")}
        chosen={chosenIn(data)}
        onChoose={(code) =>
          conversation.request({
            op: "data",
            ...(code ? { set: { [LANGUAGE]: code }, remove: [LANGUAGE_GUESS] } : { remove: [LANGUAGE] }),
          })
        }
      />
    </Fact>
  );
}

interface LanguageSelectProps {
  label: string;
  /** The text of an option without a language. */
  emptyLabel?: string;
  chosen: string;
  onChoose: (code: string) => void;
}

export function LanguageSelect({ label, emptyLabel, chosen, onChoose }: LanguageSelectProps) {
  const options = useMemo(() => {
    const codes = [...new Set([chosen, ...CUSTOMER_LANGUAGES, ...MORE_LANGUAGES])].filter(Boolean);
    return codes.map((code) => ({ code, name: languageName(code) })).sort((a, b) => a.name.localeCompare(b.name));
  }, [chosen, language.value]);
  return (
    <select class="field" aria-label={label} value={chosen} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
      {emptyLabel && <option value="">{emptyLabel}</option>}
      {options.map(({ code, name }) => (
        <option key={code} value={code}>
          {name}
        </option>
      ))}
    </select>
  );
}
