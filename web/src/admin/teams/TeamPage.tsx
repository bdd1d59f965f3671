/** The form of a team, below its languages. */

import { useId } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import type { ControlProps } from "../form/context.ts";
import { EntryForm } from "../form/EntryForm.tsx";
import { Languages } from "../form/Languages.tsx";
import { useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import { asList, type Values } from "../model/values.ts";
import { entryName, errorText, keyLabel } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { useRules } from "../rules/stored.ts";
import { unusedEntry } from "../sections/NewEntry.tsx";
import { InlineHours } from "../service/InlineHours.tsx";
import { tTeams as t } from "./i18n.ts";
import { languageRules, languagesOf } from "./languages.ts";

const CONTROLS = { hours: (props: ControlProps) => <InlineHours {...props} noneLabel={t("inherited")} /> };

export default function TeamPage({ stored, values }: { stored: StoredEntry; values: Values }) {
  return (
    <>
      <TeamLanguages team={stored.name} title={entryName({ ...stored, values })} />
      <EntryForm stored={stored} controls={CONTROLS} />
    </>
  );
}

function TeamLanguages({ team, title }: { team: string; title: string }) {
  const draft = useDraft();
  const id = useId();
  const { stored, rules, order } = useRules();
  const { error, run } = useAction(errorText);
  const own = languageRules(rules, team);
  const [[first], label] = [own, keyLabel("queue", ["languages"])];
  const create = async (languages: string[]) => {
    const rule = await unusedEntry(draft, "rule", `${team}-languages`);
    draft.put(rule, { title: t("languages.rule", { team: title }), order, when: "message", languages, queue: team });
  };
  const change = (codes: string[]) => {
    if (!first) return void run(() => create(codes));
    const added = codes.filter((code) => !languagesOf(own).includes(code));
    for (const rule of own) {
      const kept = asList(rule.values["languages"]).filter((code) => codes.includes(String(code)));
      const languages = rule === first ? [...kept, ...added] : kept;
      draft.put(rule, languages.length > 0 ? { ...rule.values, languages } : undefined);
    }
  };
  return (
    <div class="admin-fields">
      <div class="admin-field" role="group" aria-labelledby={id} aria-describedby={`${id}-notes`}>
        <span class="name" id={id}>
          {label}
        </span>
        <div>
          <div class="control">
            <Loaded resource={stored}>
              {() => <Languages codes={languagesOf(own)} label={label} input={{}} onChange={change} />}
            </Loaded>
          </div>
          <ErrorLine text={error.value} />
          <div class="admin-notes" id={`${id}-notes`}>
            <p class="soft">
              {t("languages.about")} {first && <Link to={{ section: "rule", name: first.name }}>{t("languages.open")}</Link>}
            </p>
          </div>
        </div>
      </div>
    </div>
  );
}
