import { expect, test } from "vitest";

/** Keys and routes have these names. The pages say snooze, outcome, folder and inbox. */
const BANNED = /workbin|\b(un)?park(s|ed|ing|en|t)?\b|geparkt|disposition|team[ -]?(inbox|posteingang)/i;

const catalogs = import.meta.glob(["../**/i18n/**/*.ts", "./**/*.ts", "../**/{i18n,en,de}.ts", "!**/*.test.ts"], {
  query: "?raw",
  import: "default",
  eager: true,
}) as Record<string, string>;

/**
 * The string literals that are not keys or paths, without their placeholders and the keys that they quote. A key
 * with a space is a message of the server.
 */
const textsOf = (source: string): string[] =>
  [...source.replace(/^\s*(\/?\*|\/\/).*/gm, "").matchAll(/("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')(:?)/g)]
    .filter(([, text = "", colon]) => text.includes(" ") || !(colon || /[./]\w/.test(text)))
    .map(([text]) => text.replace(/\{\w*\}|`[^`]*`/g, ""));

test("the scan finds texts, and ignores keys", () => {
  expect(textsOf('"park.go": "Park {workbin}", park: { other: "`disposition`" }, no_x: "refused.disposition"')).toEqual([
    '"Park "',
    '""',
  ]);
  expect(Object.keys(catalogs)).toEqual(
    expect.arrayContaining(["../admin/i18n/help-de.ts", "../staff/macros/i18n.ts", "./server/rules-de.ts"]),
  );
});

test("no page shows a banned word", () => {
  const found = Object.entries(catalogs).flatMap(([file, source]) =>
    textsOf(source).flatMap((text) => (BANNED.test(text) ? `${file}: ${text}` : [])),
  );
  expect(found).toEqual([]);
});
