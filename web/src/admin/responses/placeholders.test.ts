import { expect, test } from "vitest";
import { preview, toPlaceholders, toTemplate, unknownPlaceholders } from "./placeholders.ts";

test.each([
  ["Thanks{{ ', ' ~ nick if nick }}. I am {{ agent }}.", "Thanks{, Customer name}. I am {Agent name}."],
  ["Hi {{ nick or 'there' }}", "Hi {Customer name|there}"],
  [`{{ nick or "ma'am" }}`, "{Customer name|ma'am}"],
  ["{{ nick or '' }}", "{Customer name|}"],
])("%s is edited as %s", (template, text) => {
  expect(toPlaceholders(template)).toBe(text);
  expect(toTemplate(text)).toBe(template);
});

test("other code stays as it is, and a misspelled placeholder is reported", () => {
  const text = "{% if nick %}{{ nick | upper }}{% endif %} {{ customer.order }} {Custmer name} {{ nick";
  expect([toPlaceholders(text), toTemplate(text), preview(text)]).toEqual([text, text, text]);
  expect(unknownPlaceholders(text)).toEqual(["{Custmer name}"]);
});

test("a list shows only the names", () => {
  expect(preview("Thanks{{ ', ' ~ nick if nick }}. {{agent or 'We'}}")).toBe("Thanks, [Customer name]. [Agent name]");
});
