/** The console's first page: the steps to a first chat, and what needs attention. */

import { useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { authorText, Overwritten, readVersion } from "../change/Versions.tsx";
import { ChangeList } from "../change/Words.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, entryCount, isReadOnly } from "../model/center.ts";
import { Link } from "../parts/Link.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { setupStep } from "../setup/progress.ts";
import { areas } from "../shell/areas.ts";
import { lazy } from "../shell/Lazy.tsx";

const Checklist = lazy(() => import("../setup/Checklist.tsx"));

export function Home() {
  const version = activeVersion.value;
  const latest = useResource(async () => (version > 1 ? readVersion(version) : null), String(version)).data.value;
  const canToggle = !isReadOnly.value && entryCount("service") > 0;
  const isSettingUp = canToggle ? setupStep.value !== null : !isReadOnly.value;
  const toggle = (
    <Button small bare onClick={() => (setupStep.value = isSettingUp ? null : "team")}>
      {t(isSettingUp ? "home.hide" : "home.show")}
    </Button>
  );
  return (
    <PagePane title={t(isSettingUp ? "home.steps" : "page.home")} actions={canToggle && toggle}>
      {latest && <Overwritten detail={latest} />}
      {isSettingUp ? <Checklist /> : <Tasks />}
      {latest && !isSettingUp && (
        <>
          <h2>{t("home.latest")}</h2>
          <p>
            <Link to={{ page: "versions", version: String(version) }}>{t("versions.number", { version })}</Link>{" "}
            <span class="soft">{[authorText(latest.author), latest.note].filter(Boolean).join(" · ")}</span>
          </p>
          <ChangeList changes={latest.changes} count={latest.change_count} />
        </>
      )}
    </PagePane>
  );
}

function Tasks() {
  return (
    <ul class="admin-tasks">
      {areas().map(
        ({ name, Icon, places: [first] }) =>
          name !== "home" &&
          first && (
            <li key={name}>
              <Link to={first.to}>
                <Icon size="large" />
                <b>{t(`area.${name}`)}</b>
                <span class="soft">{t(`area.${name}.about`)}</span>
              </Link>
            </li>
          ),
      )}
    </ul>
  );
}
