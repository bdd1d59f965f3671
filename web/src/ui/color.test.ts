import { expect, test } from "vitest";
import { accentTokens, contrast, parseColor } from "./color.ts";

const ratio = (one = "", other = "") => contrast(parseColor(one) ?? [0, 0, 0], parseColor(other) ?? [0, 0, 0]);

test.each(["#8a3f22", "#ffff00", "#000", "#fff", "#67c5da", "#ff0066"])("%s is readable on light and dark pages", (color) => {
  for (const [isDark, surface] of [
    [false, "#ffffff"],
    [true, "#1f292c"],
  ] as const) {
    const tokens = accentTokens(color, isDark) ?? {};
    expect(ratio(tokens["--accent"], surface)).toBeGreaterThanOrEqual(4.5);
    expect(ratio(tokens["--accent"], tokens["--on-accent"])).toBeGreaterThanOrEqual(4.5);
    expect(ratio(tokens["--call"], tokens["--on-call"])).toBeGreaterThanOrEqual(4.5);
  }
});

test("an invalid color sets no variables", () => {
  expect(accentTokens("red;background:url(x)", false)).toBeNull();
});

test("a light brand color fills buttons and bubbles unchanged", () => {
  const expected = { "--fill": "#ffcc00", "--on-fill": "#000", "--call": "#ffcc00", "--on-call": "#000" };
  expect(accentTokens("#ffcc00", false)).toMatchObject(expected);
});
