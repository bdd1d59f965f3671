import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import de from "./de.ts";
import { translatorOf } from "./patterns.ts";

const translate = translatorOf(de);
const source = ["../src", ...readdirSync("../crates").map((name) => `../crates/${name}/src`)]
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file}`))
  .filter((file) => file.endsWith(".rs") && !file.includes("tests"))
  .flatMap(
    (file) =>
      readFileSync(file, "utf8")
        .replace(/\\\n\s*/g, "")
        .match(/".*"/g) ?? [],
  )
  .join("\n")
  .replaceAll('\\"', '"');

test.each([
  ["must be at most 5 bytes long, not 7", "darf höchstens 5 Bytes lang sein, nicht 7"],
  ["there is no queue `dsek`; did you mean `desk`? (defined: desk)", "„dsek“ gibt es nicht; meinten Sie „desk“?"],
  ["there is no step `is missing`", "es gibt keinen Schritt „is missing“"],
  ["there is no step `$& {}`", "es gibt keinen Schritt „$& {}“"],
  ["a message of a later release", "a message of a later release"],
])("translates %s", (message, expected) => expect(translate(message)).toBe(expected));

test("the server still has every translated message", () => {
  expect(Object.keys(de).filter((english) => !english.split("{}").every((part) => source.includes(part)))).toEqual([]);
});

test("no translation takes more values than its message has", () => {
  expect(Object.entries(de).filter(([english, text]) => text.split("{").length > english.split("{}").length)).toEqual([]);
});
