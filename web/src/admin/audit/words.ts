/** Audit entries as people read them. The export and the technical view have the stored form. */

import type { AuditEntry } from "../../api/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { createTranslator } from "../../i18n/translate.ts";
import { authorText } from "../change/Versions.tsx";
import { sectionSchema } from "../model/center.ts";
import { isTechnical } from "../model/view.ts";
import { entryTitle } from "../model/words.ts";
import actions from "./i18n/actions-en.ts";

const tAction = createTranslator(actions, { de: () => import("./i18n/actions-de.ts") });

export const ACTIONS = Object.keys(actions) as (keyof typeof actions)[];

export function actionText(action: string): string {
  if (isTechnical.value) return action;
  const known = ACTIONS.find((one) => one === action);
  return known ? tAction(known) : displayTitle(action);
}

const withTitles = (text: string): string =>
  text.replace(/\b([a-z_]+):([^\s,]+)/g, (entry, section, name) =>
    sectionSchema(section)["x-kind"] ? entryTitle({ section, name }) : entry,
  );

/** Names entries by their titles. Drops the prefix of an account, and all but the end of each id. */
export const nameText = (text: string): string =>
  isTechnical.value ? text : withTitles(authorText(text)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g, "…$1");

/** Leaves out the announcement of each change whose result is listed too. */
export function withoutAnnouncements(entries: AuditEntry[]): AuditEntry[] {
  if (isTechnical.value) return entries;
  const results = new Map<string, number>();
  // A result is newer than its announcement, and so comes first.
  return entries.filter(({ node, request_id, actor, action, object, outcome }) => {
    const key = JSON.stringify([node, request_id, actor, action, object]);
    const unmatched = results.get(key) ?? 0;
    results.set(key, outcome === "requested" ? Math.max(0, unmatched - 1) : unmatched + 1);
    return outcome !== "requested" || unmatched === 0;
  });
}
