import { expect, test } from "vitest";
import { contrast, parse, tokens } from "./color.ts";

const ratio = (one = "", other = "") => contrast(parse(one) ?? [0, 0, 0], parse(other) ?? [0, 0, 0]);

test.each(["#8a3f22", "#ffff00", "#000", "#fff", "#67c5da", "#ff0066"])("%s can be read on light and on dark pages", (colour) => {
  for (const [isDark, paper] of [
    [false, "#ffffff"],
    [true, "#1f292c"],
  ] as const) {
    const made = tokens(colour, isDark) ?? {};
    expect(ratio(made["--accent"], paper)).toBeGreaterThanOrEqual(4.5);
    expect(ratio(made["--accent"], made["--on-accent"])).toBeGreaterThanOrEqual(4.5);
    expect(ratio(made["--call"], made["--on-call"])).toBeGreaterThanOrEqual(4.5);
  }
});

test("what is no colour changes nothing", () => {
  expect(tokens("red;background:url(x)", false)).toBeNull();
});
