import { expect, test } from "vitest";
import { quoted, titled } from "./names.ts";

test("a name stands in for a missing title, which the server reports as the name", () => {
  expect([titled("support", "support"), titled("money_back"), titled("shop", "eShop")]).toEqual([
    "Support",
    "Money back",
    "eShop",
  ]);
});

test("server messages have no backticks", () => {
  expect(quoted("The `email` claim or `sub`")).toBe("The “email” claim or “sub”");
});
