import { expect, test } from "vitest";
import type { Values } from "../model/values.ts";
import { languageRules, languagesOf } from "./languages.ts";

test("a team's languages come only from rules without other conditions or actions", () => {
  const plain = { when: "message", queue: "france", languages: ["fr"] };
  const others: Values[] = [{ queue: "spain" }, { disabled: true }, { services: ["lumo"] }, { add_tags: ["vip"] }];
  const rules = [plain, ...others.map((other) => ({ ...plain, languages: ["es"], ...other }))].map((values) => ({ values }));
  expect(languagesOf(languageRules(rules, "france"))).toEqual(["fr"]);
});
