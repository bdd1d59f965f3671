/** The search for settings, and the console's areas. The open area lists its pages. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { urlQuery } from "../../staff/address.ts";
import { Button, EditIcon, ListIcon } from "../../ui/index.tsx";
import { Checkbox } from "../form/Collections.tsx";
import { tAdmin as t } from "../i18n.ts";
import { entryCount, isSingleTable } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { isTechnical } from "../model/view.ts";
import { Link } from "../parts/Link.tsx";
import { failingCount } from "../sections/Integrations.tsx";
import { areas, isOpen, type NavItem } from "./areas.ts";
import { SearchResults } from "./Search.tsx";

const QUERY_MAX = 100;

export function Navigation() {
  const isExpanded = useSignal(false);
  const query = useSignal("");
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    isExpanded.value = false;
    query.value = "";
  }, [urlQuery.value]);
  const onKeyDown = (event: KeyboardEvent) => {
    const stops = [...(box.current?.querySelectorAll<HTMLElement>("[type=search], .admin-results a") ?? [])];
    const index = stops.indexOf(event.target as HTMLElement);
    if (index < 0 || event.isComposing) return;
    if (event.key === "ArrowDown") stops[index + 1]?.focus();
    else if (event.key === "ArrowUp") stops[index - 1]?.focus();
    else if (event.key === "Enter" && index === 0) stops[1]?.click();
    else if (event.key === "Escape") {
      query.value = "";
      stops[0]?.focus();
    } else return;
    event.preventDefault();
  };
  return (
    <nav ref={box} class={`admin-nav ${isExpanded.value ? "expanded" : ""}`} aria-label={t("title")} onKeyDown={onKeyDown}>
      <div class="row">
        <Button
          bare
          class="admin-menu"
          icon={ListIcon}
          aria-expanded={isExpanded.value}
          onClick={() => (isExpanded.value = !isExpanded.value)}
        >
          {t("nav.menu")}
        </Button>
        <input
          type="search"
          class="field"
          maxLength={QUERY_MAX}
          aria-label={t("search.label")}
          placeholder={t("search.label")}
          value={query.value}
          onInput={({ currentTarget }) => (query.value = currentTarget.value)}
        />
      </div>
      {query.value.trim() ? <SearchResults query={query.value} /> : <Areas />}
      <Checkbox checked={isTechnical.value} onToggle={() => (isTechnical.value = !isTechnical.value)}>
        {t("nav.technical")}
      </Checkbox>
    </nav>
  );
}

function Areas() {
  const failing = failingCount.value;
  return (
    <ul class="admin-areas">
      {areas().map(({ name, Icon, places }) => (
        <li key={name} class={places.some(isOpen) ? "open" : ""}>
          <Link to={places[0]?.to ?? {}} aria-current={places.length === 1 && places.some(isOpen) ? "page" : undefined}>
            <Icon />
            <span class="cut grow">{t(`area.${name}`)}</span>{" "}
            {name === "integrations" && failing > 0 && <b class="failing small-text">{t("health.count", { count: failing })}</b>}
          </Link>
          {places.length > 1 && (
            <ul>
              {places.map((place) => (
                <Item key={place.id} place={place} />
              ))}
            </ul>
          )}
        </li>
      ))}
    </ul>
  );
}

function Item({ place }: { place: NavItem }) {
  const { id, title, to, href } = place;
  const isChanged = useDraft().entries.value.some(({ section }) => section === id);
  return (
    <li>
      <Link to={href ?? to} aria-current={isOpen(place) ? "page" : undefined}>
        <span class="cut grow">{title}</span> {isChanged && <span class="unseen">{t("state.changed")}</span>}
        {isChanged ? (
          <EditIcon size="small" />
        ) : (
          <span class="soft small-text">{(!isSingleTable(id) && entryCount(id)) || ""}</span>
        )}
      </Link>
    </li>
  );
}
