/** Adds the provider's approved templates to the channel's draft. */

import { useSignal } from "@preact/signals";
import type { ApprovedChannelTemplate } from "../../../api/index.ts";
import { fold } from "../../../i18n/fold.ts";
import { displayTitle } from "../../../i18n/names.ts";
import { useResource } from "../../../staff/requests.ts";
import { Field } from "../../../ui/index.tsx";
import { Checkbox } from "../../form/Collections.tsx";
import { useDraft } from "../../model/draft.ts";
import type { StoredEntry } from "../../model/edits.ts";
import { asTable, child, isEmpty, type Value, type Values, withKey } from "../../model/values.ts";
import { Loaded } from "../../parts/Loaded.tsx";
import { Notice } from "../../parts/Notice.tsx";
import { SearchField } from "../../parts/SearchField.tsx";
import { Advice } from "./Advice.tsx";
import { checkChannel } from "./Connect.tsx";
import { tChannel as t } from "./i18n.ts";

/** An account can have thousands of templates. */
const SHOWN_MAX = 30;

interface TemplatesProps {
  stored: StoredEntry;
  values: Values;
}

export function Templates(props: TemplatesProps) {
  const checked = useResource(() => checkChannel(props.stored.name), props.stored.name);
  const query = useSignal("");
  return (
    <Loaded resource={checked}>
      {({ usable, findings, templates }) => {
        if (!usable)
          return (
            <Notice kind="error">
              <Advice text={findings[0]?.text ?? ""} />
            </Notice>
          );
        const found = templates.filter(({ name, text }) =>
          fold(`${name} ${displayTitle(name)} ${text}`).includes(fold(query.value)),
        );
        return (
          <>
            <p>{t(templates.length > 0 ? "templates.help" : "templates.none")}</p>
            {templates.length > SHOWN_MAX && (
              <div class="row wrap admin-search">
                <SearchField label={t("templates.search")} onSearch={(text) => (query.value = text)} />
                <span class="soft" role="status">
                  {t("templates.shown", { shown: Math.min(SHOWN_MAX, found.length), count: templates.length })}
                </span>
              </div>
            )}
            {found.slice(0, SHOWN_MAX).map((template) => (
              <Template key={template.key} {...props} template={template} />
            ))}
          </>
        );
      }}
    </Loaded>
  );
}

function Template({ stored, values, template }: TemplatesProps & { template: ApprovedChannelTemplate }) {
  const draft = useDraft();
  const { name, language, text, parameters, header } = template;
  // The channel may have it under another key, and another template under the proposed one.
  const findIn = (channel: Values | undefined) =>
    Object.entries(asTable(channel?.["template"])).find(
      ([key, table]) => (child(table, "name") ?? key) === name && (child(table, "language") ?? "en") === language,
    );
  const [selected, previous] = [findIn(values), findIn(stored.base)];
  const put = (key: string, table: Value | undefined) => {
    const all = withKey(values["template"], key, table);
    draft.put(stored, withKey(values, "template", isEmpty(all) ? undefined : all));
  };
  const add = () => {
    let key = previous?.[0] ?? template.key;
    for (let number = 2; child(values["template"], key); number += 1) key = `${template.key}-${number}`;
    put(key, previous?.[1] ?? { name, language, text, ...(parameters.length > 0 && { parameters }), ...(header && { header }) });
  };
  return (
    <div class="channel-template">
      <Checkbox checked={selected !== undefined} onToggle={() => (selected ? put(selected[0], undefined) : add())}>
        <b>{displayTitle(name)}</b> ({language.replace("_", "-")})
      </Checkbox>
      <p class="soft" dir="auto">
        {text.replace(/\{\{(\d+)\}\}/g, (_, number) => t("templates.value", { number }))}
      </p>
      {selected && header && (
        <Field
          label={t("templates.header")}
          type="url"
          value={String(child(selected[1], "header_url") ?? "")}
          onInput={({ currentTarget }) => put(selected[0], withKey(selected[1], "header_url", currentTarget.value || undefined))}
        />
      )}
    </div>
  );
}
