/** A team's languages, which the configuration stores as a rule. Pure. */

import { asList, type Values } from "../model/values.ts";

const LANGUAGE_RULE_KEYS = ["title", "order", "when", "languages", "queue"];

/** The rules that do nothing but send customers of some languages to this team. */
export const languageRules = <Rule extends { values: Values }>(rules: Rule[], team: string): Rule[] =>
  rules.filter(
    ({ values }) =>
      values["queue"] === team &&
      values["when"] === "message" &&
      "languages" in values &&
      Object.keys(values).every((key) => LANGUAGE_RULE_KEYS.includes(key)),
  );

export const languagesOf = (rules: { values: Values }[]): string[] => [
  ...new Set(rules.flatMap(({ values }) => asList(values["languages"]).map(String))),
];
