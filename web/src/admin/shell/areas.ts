/** The console's top-level entries, one for each task. */

import { type UrlQuery, urlQuery } from "../../staff/address.ts";
import { pageAddress } from "../../staff/index.ts";
import {
  BotIcon,
  BubbleIcon,
  DeskIcon,
  GlobeIcon,
  PersonIcon,
  PlaneIcon,
  SlidersIcon,
  TagIcon,
  TransferIcon,
  VerifiedIcon,
} from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { schema } from "../model/center.ts";
import { sectionTitle } from "../model/words.ts";
import { PAGES } from "../pages.ts";

/** Each lists sections, pages of the console (`page:`) and other staff pages (`link:`). It opens with the first. */
const AREAS = [
  { name: "home", Icon: DeskIcon, ids: ["page:"] },
  { name: "chat", Icon: BubbleIcon, ids: ["service", "hours", "push", "service_defaults"] },
  { name: "channels", Icon: PlaneIcon, ids: ["channel", "mail", "messaging"] },
  { name: "team", Icon: PersonIcon, ids: ["agent", "page:import", "accounts", "sign_in"] },
  { name: "routing", Icon: TransferIcon, ids: ["queue", "skill", "workbin", "routing"] },
  { name: "automation", Icon: BotIcon, ids: ["rule", "flow", "bot", "action", "model"] },
  { name: "content", Icon: TagIcon, ids: ["tag", "link:articles", "knowledge", "link:responses"] },
  { name: "integrations", Icon: GlobeIcon, ids: ["page:integrations", "webhook", "mcp", "key", "crm_link", "gms"] },
  { name: "privacy", Icon: VerifiedIcon, ids: ["privacy", "page:privacy", "mask", "page:audit"] },
  { name: "settings", Icon: SlidersIcon, ids: ["page:versions", "unit", "contacts", "reports", "storage"] },
] as const;

export interface NavItem {
  id: string;
  title: string;
  to: UrlQuery;
  /** The address of a page outside the console. */
  href?: string;
}

function navItems(): NavItem[] {
  const page = (name: string, title: Parameters<typeof t>[0]): NavItem => ({
    id: `page:${name}`,
    title: t(title),
    to: name ? { page: name } : {},
  });
  return [
    ...(schema.data.value?.["x-order"] ?? []).map((section) => ({ id: section, title: sectionTitle(section), to: { section } })),
    ...PAGES.map(({ name, title }) => page(name, title)),
    page("", "page.home"),
    page("versions", "page.versions"),
    page("integrations", "page.integrations"),
    { id: "link:articles", title: t("nav.articles"), to: {}, href: `${pageAddress("responses")}?tab=articles` },
    { id: "link:responses", title: t("nav.responses"), to: {}, href: pageAddress("responses") },
  ];
}

/** A place that no area lists, such as a section of a later release, is under the settings. */
export function areas() {
  const all = navItems();
  const listed: string[] = AREAS.flatMap(({ ids }) => ids);
  return AREAS.map(({ name, Icon, ids }) => {
    const others = name === "settings" ? all.filter(({ id }) => !listed.includes(id)) : [];
    return { name, Icon, places: [...ids.flatMap((id) => all.filter((place) => place.id === id)), ...others] };
  });
}

export function isOpen({ id }: NavItem): boolean {
  const { page = "", section } = urlQuery.value;
  return id === (page || !section ? `page:${page}` : section);
}
