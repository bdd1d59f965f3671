/** Translations of the reports page. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ReportTexts = Texts<typeof en>;
export type Key = keyof typeof en;

type Named<K> = K extends `metric.${infer Name}` ? Name : never;
/** The metrics and breakdowns that the page shows. */
export type Metric = Named<Key>;

export const t = createTranslator(en, { de: () => import("./i18n/de.ts") });

export const isKey = (key: string): key is Key => key in en;

const metrics = Object.keys(en).flatMap((key) => key.match(/^metric\.(.*)/)?.[1] ?? []);

/** Empty in English, where the server's definition applies. */
export const translatedDefinition = createTranslator(
  Object.fromEntries(metrics.map((metric) => [metric, ""])) as Record<Exclude<Metric, "backlog" | "oldest_wait">, string>,
  { de: () => import("./i18n/definitions-de.ts") },
);
