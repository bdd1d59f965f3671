/** The console's first page: the steps to a first chat, and what needs attention. */

import { useResource } from "../../staff/requests.ts";
import { CheckIcon } from "../../ui/index.tsx";
import { authorText, Overwritten, readVersion } from "../change/Versions.tsx";
import { ChangeList } from "../change/Words.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, countOf, level } from "../model/center.ts";
import { sectionTitle } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Sheet } from "../parts/Sheet.tsx";

/** Each step, with the number of entries from which it is done. The first agent is the admin. */
const STEPS = [
  ["queue", 1],
  ["hours", 1],
  ["agent", 2],
  ["service", 1],
] as const;

export function Home() {
  const version = activeVersion.value;
  const latest = useResource(async () => (version > 1 ? readVersion(version) : null), String(version)).data.value;
  return (
    <Sheet title={t("page.home")}>
      {level.value < 4 && (
        <Notice kind="warning">
          {t(level.value < 3 ? "level.low" : "level.previous")} <Link to={{ section: "storage" }}>{sectionTitle("storage")}</Link>
        </Notice>
      )}
      {latest && <Overwritten detail={latest} />}
      <h2>{t("home.steps")}</h2>
      <ol class="admin-steps">
        {STEPS.map(([section, needed], index) => (
          <li key={section}>
            <span class={`face ${countOf(section) >= needed ? "ours" : ""}`} aria-hidden="true">
              {countOf(section) >= needed ? <CheckIcon /> : index + 1}
            </span>
            <div>
              <Link to={{ section }}>{sectionTitle(section)}</Link>{" "}
              <span class="soft">{t("list.count", { count: countOf(section) })}</span>
              <p class="soft">{t(`home.${section}`)}</p>
            </div>
          </li>
        ))}
      </ol>
      {latest && (
        <>
          <h2>{t("home.latest")}</h2>
          <p>
            <Link to={{ page: "versions", version: String(version) }}>{t("versions.number", { version })}</Link>{" "}
            <span class="soft">{[authorText(latest.author), latest.note].filter(Boolean).join(" · ")}</span>
          </p>
          <ChangeList changes={latest.changes} count={latest.change_count} />
        </>
      )}
    </Sheet>
  );
}
