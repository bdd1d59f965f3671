/** The agents of a queue or a unit. The configuration stores this in each agent's entry. */

import { useSignal } from "@preact/signals";
import { useId } from "preact/hooks";
import { useResource } from "../../staff/requests.ts";
import { WarningIcon } from "../../ui/index.tsx";
import { Checkbox, toggled } from "../form/Collections.tsx";
import { tAdmin as t } from "../i18n.ts";
import { type CatalogEntry, catalogOf, listStored } from "../model/catalog.ts";
import { activeVersion, entryCount } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { asList } from "../model/values.ts";
import { Loaded } from "../parts/Loaded.tsx";
import { Prose } from "../parts/Prose.tsx";
import { SearchField } from "../parts/SearchField.tsx";

const SHOWN_MAX = 30;

export function Members({ section, name }: { section: "queue" | "unit"; name: string }) {
  const draft = useDraft();
  const id = useId();
  const query = useSignal("");
  const isLong = entryCount("agent") > SHOWN_MAX;
  // In a large team, searching for the entry's own name finds its current agents.
  const read = () => listStored("agent", { q: query.peek() || (entryCount("agent") > SHOWN_MAX ? name : ""), limit: SHOWN_MAX });
  const page = useResource(read, name, `${activeVersion} ${query}`);
  const listOf = ({ values }: CatalogEntry, key = `${section}s`) => asList(values[key]).map(String);
  const takesChats = (agent: CatalogEntry) => listOf(agent, "roles").some((role) => /^(agent|bot)$/i.test(role));
  const all = catalogOf(page.data.value ?? [], draft.entries.value)("agent");
  const agents = section === "queue" ? all.filter(takesChats) : all;
  const isMember = (agent: CatalogEntry) => listOf(agent).includes(name);
  const toggle = (agent: CatalogEntry) => draft.put(agent, { ...agent.values, [`${section}s`]: toggled(listOf(agent), name) });
  // Sign-in groups can provide agents too.
  const hasNone = page.data.value && !isLong && entryCount("sign_in") === 0 && !agents.some(isMember);
  const label = t(`members.${section}`);
  return (
    <div class="admin-fields">
      <div class="admin-field" role="group" aria-labelledby={id} aria-describedby={`${id}-notes`}>
        <span class="name" id={id}>
          {label}
        </span>
        <div>
          <div class="control admin-rows">
            {isLong && <SearchField label={t("members.search")} onSearch={(text) => (query.value = text)} />}
            <Loaded resource={page}>
              {() => (
                <div class="admin-checks">
                  {agents.map((agent) => (
                    <Checkbox key={agent.name} checked={isMember(agent)} onToggle={() => toggle(agent)}>
                      {agent.title}
                      {agents.some((other) => other !== agent && other.title === agent.title) && ` (${agent.name})`}
                    </Checkbox>
                  ))}
                </div>
              )}
            </Loaded>
          </div>
          <div class="admin-notes" id={`${id}-notes`}>
            {hasNone && (
              <p class="warning">
                <WarningIcon size="small" /> {t("members.none")}
              </p>
            )}
            <p>
              <Prose text={t(`members.${section}.about`)} lang={document.documentElement.lang} />{" "}
              {isLong && t("members.more", { count: SHOWN_MAX })}
            </p>
          </div>
        </div>
      </div>
    </div>
  );
}
