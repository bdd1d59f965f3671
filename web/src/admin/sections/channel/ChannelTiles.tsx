/** One tile for each kind of channel that the server has. */

import { useSignal } from "@preact/signals";
import { iconOfKind } from "../../../channels/Badge.tsx";
import { type Catalog, useCatalog } from "../../model/catalog.ts";
import { activeVersion, entrySchema, overview } from "../../model/center.ts";
import { type Draft, useDraft } from "../../model/draft.ts";
import { asFlag, type Values, withKey } from "../../model/values.ts";
import { choiceLabel } from "../../model/words.ts";
import { Tile } from "../../parts/Tile.tsx";
import { firstValues, NewEntry } from "../NewEntry.tsx";
import { tChannel as t } from "./i18n.ts";
import { PROVIDERS, providerOf } from "./providers.ts";

/** Customers on a channel do not wait online, so this adds an asynchronous service if there is none. */
async function serviceFor(draft: Draft, catalog: Catalog): Promise<string | undefined> {
  const [services, section, name] = [catalog("service"), "service", "messaging"];
  const found = services.find(({ values }) => asFlag(values["async"])) ?? services.find((service) => service.name === name);
  const { unit, queue, hours, masks, dispositions } = services[0]?.values ?? {};
  if (found || !unit || !queue) return found?.name;
  const values = { ...(await firstValues(draft, section, name, t("service"))), unit, queue, async: true };
  const copied = { ...(hours && { hours }), ...(masks && { masks }), ...(dispositions && { dispositions }) };
  draft.put({ section, name, version: activeVersion.peek() }, { ...values, ...copied });
  return name;
}

/** Adds what the channel needs to the draft, and returns its first values. */
async function prepare(draft: Draft, catalog: Catalog, kind: string): Promise<Values> {
  const values = withKey({ kind }, "service", await serviceFor(draft, catalog));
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
  const offered = (entrySchema("channel").anyOf ?? []).map(({ title = "" }) => title);
  const kinds = [...new Set([...PROVIDERS, ...offered])].filter((kind) => offered.includes(kind));
  if (!catalog) return null;
  const preset = { title: choiceLabel(chosen.value), values: () => prepare(draft, catalog, chosen.value) };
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
      {chosen.value && <NewEntry section="channel" preset={preset} onClose={() => (chosen.value = "")} />}
    </>
  );
}
