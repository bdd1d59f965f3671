/** The opening hours and the bot of a channel, which are keys of its service. */

import { useStored } from "../../form/EntryForm.tsx";
import { useCatalog } from "../../model/catalog.ts";
import { useDraft } from "../../model/draft.ts";
import { entryName } from "../../model/words.ts";
import { Link } from "../../parts/Link.tsx";
import { Loaded } from "../../parts/Loaded.tsx";
import { lazy } from "../../shell/Lazy.tsx";
import { tChannel as t } from "./i18n.ts";

const ServicePage = lazy(() => import("../../service/ServicePage.tsx"));

const KEYS = ["queue", "hours", "greeting", "reply_target", "answer_bot", "flow"];

export function Service({ channel, name }: { channel: string; name: string }) {
  const id = { section: "service", name };
  const pending = useDraft().find(id);
  const others = useCatalog("channel")?.("channel").filter((one) => one.name !== channel && one.values["service"] === name) ?? [];
  return (
    <Loaded resource={useStored(id)}>
      {(stored) => (
        <>
          <p class="soft">
            {t("service.belongs", { name: entryName(pending ?? stored) })}{" "}
            {others.length > 0 && t("service.shared", { channels: others.map(({ title }) => title).join(", ") })}{" "}
            <Link to={id}>{t("service.open")}</Link>
          </p>
          <ServicePage stored={stored} values={pending?.values ?? stored.base ?? {}} only={KEYS} />
        </>
      )}
    </Loaded>
  );
}
