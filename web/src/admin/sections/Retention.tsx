import { useResource } from "../../staff/requests.ts";
import { EntryForm } from "../form/EntryForm.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, listEntries } from "../model/center.ts";
import type { Values } from "../model/values.ts";
import { entryTitle } from "../model/words.ts";
import { Loaded } from "../parts/Loaded.tsx";
import { Pager, usePages } from "../parts/Pager.tsx";

const SERVICES_PER_PAGE = 5;

/** Each service has its own period. They are shown here too, beside those of all other data. */
export function ConversationRetention() {
  const pages = usePages();
  const read = () => listEntries("service", { limit: SERVICES_PER_PAGE, cursor: pages.cursors.peek().at(-1) });
  const page = useResource(read, "", `${activeVersion} ${pages.cursor}`);
  return (
    <>
      <Loaded resource={page}>
        {({ version, entries }) =>
          entries.map(({ name, values }) => {
            const stored = { section: "service", name, version, base: values as Values };
            return (
              <div key={name} class="admin-status admin-rows" role="group" aria-label={entryTitle(stored)}>
                <h2 dir="auto">{entryTitle(stored)}</h2>
                <EntryForm stored={stored} only={["keep"]} />
              </div>
            );
          })
        }
      </Loaded>
      <Pager pages={pages} next={page.data.value?.cursor} />
      <h2>{t("retention.other")}</h2>
    </>
  );
}
