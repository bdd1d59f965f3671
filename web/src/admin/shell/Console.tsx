/** The console's frame: sign-in, navigation, the open page and the pending change. */

import { useEffect, useMemo } from "preact/hooks";
import { urlQuery } from "../../staff/address.ts";
import { Frame, type Me, me, SignIn, StaffSocket } from "../../staff/index.ts";
import { isAdmin } from "../../staff/me.ts";
import { Store } from "../../transport/index.ts";
import { NewKeys, Panel } from "../change/Panel.tsx";
import { Version, Versions } from "../change/Versions.tsx";
import { tAdmin as t } from "../i18n.ts";
import {
  activeVersion,
  isReadOnly,
  isSingleTable,
  overview,
  pollOverview,
  schema,
  sectionSchema,
  titles,
} from "../model/center.ts";
import { Draft, DraftContext, useDraft } from "../model/draft.ts";
import { PAGES } from "../pages.ts";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Entry } from "../sections/Entry.tsx";
import { Home } from "../sections/Home.tsx";
import { Integrations, useHealth } from "../sections/Integrations.tsx";
import { List } from "../sections/List.tsx";
import { lazy } from "./Lazy.tsx";
import { Navigation } from "./Navigation.tsx";
import { RetentionBanner } from "./RetentionBanner.tsx";

import "./shell.css";
import "../parts/parts.css";

const LAZY_PAGES = new Map(PAGES.map(({ name, title, load }) => [name, lazy(load, title)]));
const Rules = lazy(() => import("../rules/Rules.tsx"));

export function Console() {
  const user = me.value;
  return user ? <SignedIn key={user.agent} user={user} /> : <SignIn />;
}

function SignedIn({ user }: { user: Me }) {
  const socket = useMemo(
    () => new StaffSocket(user, { store: new Store("sessionStorage", "holdfast.admin."), onFrame() {} }),
    [],
  );
  const draft = useMemo(() => new Draft(user.agent), []);
  useEffect(() => {
    socket.start();
    return () => socket.stop();
  }, []);
  useEffect(() => (isAdmin.value ? pollOverview() : undefined), [isAdmin.value]);
  const isAllowed = isAdmin.value && overview.problem.value?.status !== 403;
  return (
    <DraftContext.Provider value={draft}>
      <Frame page="admin" socket={socket} status={isAllowed && <Status />}>
        {isAllowed && overview.data.value && schema.data.value ? (
          <Main />
        ) : (
          <main class="admin denied">
            <PagePane title={t("title")}>
              {isAllowed ? (
                <Loaded<unknown> resource={overview.data.value ? schema : overview}>{() => null}</Loaded>
              ) : (
                <Notice kind="error">{t("notAdmin")}</Notice>
              )}
            </PagePane>
          </main>
        )}
      </Frame>
    </DraftContext.Provider>
  );
}

function Status() {
  if (!overview.data.value) return null;
  return (
    <span class="cut">
      {t("status.version", { version: activeVersion.value })}
      {isReadOnly.value && ` · ${t("status.readOnly")}`}
    </span>
  );
}

function Main() {
  const draft = useDraft();
  useEffect(() => draft.start(), []);
  useEffect(() => void titles.load(), [activeVersion.value]);
  useHealth();
  return (
    <main class="admin">
      <Navigation />
      <div class="admin-page">
        <RetentionBanner />
        <div class="admin-work">
          <Page />
        </div>
        <Panel />
      </div>
      <NewKeys />
    </main>
  );
}

function Page() {
  const { page, version, section, name = "" } = urlQuery.value;
  const generation = useDraft().generation.value;
  const Lazy = LAZY_PAGES.get(page ?? "");
  if (Lazy) return <Lazy />;
  if (page === "integrations") return <Integrations />;
  if (page === "versions") return version ? <Version key={version} version={Number(version)} /> : <Versions />;
  if (!section || !sectionSchema(section)["x-kind"]) return <Home />;
  if (!name && section === "rule") return <Rules />;
  if (!name && !isSingleTable(section)) return <List key={section} section={section} />;
  return <Entry key={`${section} ${name} ${generation}`} section={section} name={isSingleTable(section) ? "" : name} />;
}
