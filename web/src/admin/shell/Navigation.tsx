/** The console's sections and pages. Entries with unapplied changes are listed below their section. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { type Asked, asked } from "../../staff/address.ts";
import { pageAddress } from "../../staff/index.ts";
import { Button, ListIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, countOf, isSingle, schema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { sectionTitle } from "../model/words.ts";
import { PAGES } from "../pages.ts";
import { Link } from "../parts/Link.tsx";
import { failingCount } from "../sections/Integrations.tsx";
import { draftState } from "../sections/List.tsx";

/** Every other section, including those of later releases, is under "More settings". */
const GROUPS = {
  center: ["service", "queue", "hours", "agent", "skill", "flow", "workbin", "tag", "unit"],
  connections: ["channel", "bot", "webhook", "mail", "key", "sign_in"],
  data: ["mask", "privacy", "storage"],
};

export function Navigation() {
  const isOpen = useSignal(false);
  const { section = "", page } = asked.value;
  useEffect(() => {
    isOpen.value = false;
  }, [asked.value]);
  const listed = Object.values(GROUPS).flat();
  const others = (schema.data.value?.["x-order"] ?? []).filter((name) => !listed.includes(name));
  const sections = (names: string[]) => names.map((name) => <Section key={name} section={name} />);
  const failing = failingCount.value;
  return (
    <nav class="admin-nav" aria-label={t("title")}>
      <Button
        small
        bare
        class="admin-menu"
        icon={ListIcon}
        aria-expanded={isOpen.value}
        onClick={() => (isOpen.value = !isOpen.value)}
      >
        {t("nav.menu")}
      </Button>
      <ul>
        <Item to={{}} isCurrent={!section && !page} title={t("page.home")} />
        <Item
          to={{ page: "versions" }}
          isCurrent={page === "versions"}
          title={t("page.versions")}
          note={activeVersion.value || ""}
        />
      </ul>
      <h2>{t("nav.center")}</h2>
      <ul>
        {sections(GROUPS.center)}
        <li>
          <a href={pageAddress("responses")}>{t("nav.responses")}</a>
        </li>
      </ul>
      <h2>{t("nav.connections")}</h2>
      <ul>
        <Item
          to={{ page: "integrations" }}
          isCurrent={page === "integrations"}
          title={t("page.integrations")}
          note={failing > 0 && <b class="failing">{t("health.count", { count: failing })}</b>}
        />
        {sections(GROUPS.connections)}
      </ul>
      <h2>{t("nav.data")}</h2>
      <ul>
        {PAGES.map(({ name, title }) => (
          <Item key={name} to={{ page: name }} isCurrent={page === name} title={t(title)} />
        ))}
        {sections(GROUPS.data)}
      </ul>
      <h2>{t("nav.more")}</h2>
      <ul>{sections(others)}</ul>
    </nav>
  );
}

interface ItemProps {
  to: Asked;
  isCurrent: boolean;
  title: string;
  note?: ComponentChildren;
  children?: ComponentChildren;
}

function Item({ to, isCurrent, title, note, children }: ItemProps) {
  return (
    <li>
      <Link to={to} aria-current={isCurrent ? "page" : undefined}>
        <span class="cut">{title}</span> <span class="soft">{note}</span>
      </Link>
      {children}
    </li>
  );
}

function Section({ section }: { section: string }) {
  const pending = useDraft().entries.value.filter((entry) => entry.section === section);
  const open = asked.value["section"] === section ? (asked.value["name"] ?? "") : undefined;
  const entries = pending.filter(({ name }) => name);
  const note = isSingle(section) ? pending[0] && draftState(pending[0]) : countOf(section) || "";
  const isCurrent = open !== undefined && !entries.some(({ name }) => name === open);
  return (
    <Item to={{ section }} isCurrent={isCurrent} title={sectionTitle(section)} note={note}>
      {entries.length > 0 && (
        <ul>
          {entries.map((entry) => (
            <Item
              key={entry.name}
              to={{ section, name: entry.name }}
              isCurrent={open === entry.name}
              title={entry.name}
              note={draftState(entry)}
            />
          ))}
        </ul>
      )}
    </Item>
  );
}
