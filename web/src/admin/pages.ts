/** The console's pages that load on demand. Each is at `/admin?page=NAME` and has an entry in the navigation. */

import type { ComponentType } from "preact";
import type { tAdmin } from "./i18n.ts";

export interface LazyPage {
  name: string;
  title: Parameters<typeof tAdmin>[0];
  load: () => Promise<{ default: ComponentType }>;
}

// biome-ignore format: one line for each page
export const PAGES: LazyPage[] = [
  { name: "import", title: "page.import", load: () => import("./import/ImportPage.tsx") },

  { name: "audit", title: "page.audit", load: () => import("./audit/AuditPage.tsx") },

  { name: "privacy", title: "page.privacy", load: () => import("./privacy/PrivacyPage.tsx") },
];
