import { expect, test } from "vitest";
import { buildContent, withChoices } from "./choices.ts";
import { slashQuery, withResponse } from "./finder.ts";

test("only a slash at the start of a line begins a search", () => {
  expect(slashQuery("/")).toBe("");
  expect(slashQuery("/ref")).toBe("ref");
  expect(slashQuery("Hello\n/steel lid")).toBe("steel lid");
  for (const text of ["", "and/or", "see /etc", "/etc/hosts", "/ref\n"]) expect(slashQuery(text)).toBeNull();
  expect(withResponse("Hello\n/ref", "$& is money")).toBe("Hello\n$& is money");
});

test("each line becomes a choice, and the text lists them too", () => {
  expect(buildContent("", " \n")).toBeUndefined();
  const few = buildContent("", "Today\n\n Tomorrow ");
  expect(few).toEqual({
    type: "quick_replies",
    items: [
      { id: "1", title: "Today" },
      { id: "2", title: "Tomorrow" },
    ],
  });
  expect(buildContent("", "a\nb\nc\nd\ne\nf")?.type).toBe("list");
  expect(withChoices("When?", few)).toBe("When?\n1 Today\n2 Tomorrow");
  expect(withChoices("When?\n1 Today\n2 Tomorrow", few)).toBe("When?\n1 Today\n2 Tomorrow");
  expect(withChoices("When?", undefined)).toBe("When?");
});
