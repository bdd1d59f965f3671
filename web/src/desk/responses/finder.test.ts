import { expect, test } from "vitest";
import { beside, withChoices } from "./choices.ts";
import { typedIn, withResponse } from "./finder.ts";

test("only a slash at the start of a line begins a search", () => {
  expect(typedIn("/")).toBe("");
  expect(typedIn("/ref")).toBe("ref");
  expect(typedIn("Hello\n/steel lid")).toBe("steel lid");
  for (const text of ["", "and/or", "see /etc", "/etc/hosts", "/ref\n"]) expect(typedIn(text)).toBeNull();
  expect(withResponse("Hello\n/ref", "$& is money")).toBe("Hello\n$& is money");
});

test("each line becomes a choice, and the text lists them too", () => {
  expect(beside("", " \n")).toBeUndefined();
  const few = beside("", "Today\n\n Tomorrow ");
  expect(few).toEqual({
    type: "quick_replies",
    items: [
      { id: "1", title: "Today" },
      { id: "2", title: "Tomorrow" },
    ],
  });
  expect(beside("", "a\nb\nc\nd\ne\nf")?.type).toBe("list");
  expect(withChoices("When?", few)).toBe("When?\n1 Today\n2 Tomorrow");
  expect(withChoices("When?\n1 Today\n2 Tomorrow", few)).toBe("When?\n1 Today\n2 Tomorrow");
  expect(withChoices("When?", undefined)).toBe("When?");
});
