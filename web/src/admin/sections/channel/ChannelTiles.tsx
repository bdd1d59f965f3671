/** One tile for each kind of channel that the server has. */

import { useSignal } from "@preact/signals";
import { iconOfKind } from "../../../channels/Badge.tsx";
import { Field } from "../../../ui/index.tsx";
import { tAdmin } from "../../i18n.ts";
import { type Catalog, type CatalogEntry, useCatalog } from "../../model/catalog.ts";
import { activeVersion, entrySchema, overview } from "../../model/center.ts";
import { type Draft, useDraft } from "../../model/draft.ts";
import { asFlag, type Values, withKey } from "../../model/values.ts";
import { choiceLabel, keyLabel } from "../../model/words.ts";
import { Tile } from "../../parts/Tile.tsx";
import { NewEntry } from "../NewEntry.tsx";
import { tChannel as t } from "./i18n.ts";
import { PROVIDERS, providerOf } from "./providers.ts";

/** Adds what the channel needs to the draft, and returns its first values. */
async function prepare(draft: Draft, catalog: Catalog, kind: string, service: CatalogEntry | undefined): Promise<Values> {
  const values = withKey({ kind }, "service", service?.name);
  // Customers on a channel do not wait online.
  if (service && !asFlag(service.values["async"])) draft.put(service, { ...service.values, async: true });
  // Older email stays in the mailbox.
  if (kind === "email") return { ...values, since: `${new Date().toISOString().slice(0, 16)}:00Z` };
  const hasUrl = catalog("messaging").length > 0 || overview.data.peek()?.public_url?.startsWith("https:");
  if (!hasUrl) draft.put({ section: "messaging", name: "", version: activeVersion.peek() }, {});
  return values;
}

export default function ChannelTiles() {
  const draft = useDraft();
  const catalog = useCatalog("service", "messaging");
  const chosen = useSignal("");
  const picked = useSignal("");
  const offered = (entrySchema("channel").anyOf ?? []).map(({ title = "" }) => title);
  const kinds = [...new Set([...PROVIDERS, ...offered])].filter((kind) => offered.includes(kind));
  if (!catalog) return null;
  const services = catalog("service");
  const service = services.length === 1 ? services[0] : services.find(({ name }) => name === picked.value);
  const preset = { title: choiceLabel(chosen.value), values: () => prepare(draft, catalog, chosen.value, service) };
  return (
    <>
      <h2>{t("add")}</h2>
      <div class="admin-choice-tiles">
        {kinds.map((kind) => {
          const provider = providerOf(kind);
          return (
            <Tile
              key={kind}
              icon={iconOfKind(kind)}
              title={choiceLabel(kind)}
              detail={provider ? t(provider) : ""}
              onSelect={() => (chosen.value = kind)}
            />
          );
        })}
      </div>
      {chosen.value && (
        <NewEntry section="channel" preset={preset} onClose={() => (chosen.value = "")}>
          {services.length > 0 && (
            <Field
              label={keyLabel("channel", ["service"])}
              required
              choices={services.map(({ name, title }) => ({ value: name, label: title }))}
              emptyLabel={tAdmin("form.choose")}
              value={service?.name ?? ""}
              onChange={({ currentTarget }) => (picked.value = currentTarget.value)}
            />
          )}
          <p class="soft">
            {t("service.about")} {service && !asFlag(service.values["async"]) && t("service.async", { name: service.title })}
          </p>
        </NewEntry>
      )}
    </>
  );
}
