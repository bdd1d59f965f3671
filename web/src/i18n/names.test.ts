import { expect, test } from "vitest";
import { displayTitle, quoteNames } from "./names.ts";

test("a name stands in for a missing title, which the server reports as the name", () => {
  expect([displayTitle("support", "support"), displayTitle("money_back"), displayTitle("shop", "eShop")]).toEqual([
    "Support",
    "Money back",
    "eShop",
  ]);
});

test("server messages have no backticks", () => {
  expect(quoteNames("The `email` claim or `sub`")).toBe("The “email” claim or “sub”");
});
