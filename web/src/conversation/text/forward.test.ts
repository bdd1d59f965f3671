import { expect, test } from "vitest";
import { parseForwarded, splitForward } from "./forward.ts";

const QUOTED = "2027-01-02 [Your bank](https://bank.example)\n> __init__\n>\n> # one\n\n📎 _a_.txt";

test.each(["", "**Please** check", "She wrote:\n> soon\n\n**Please** check"])("separates the remark %j", (remark) => {
  expect(splitForward(`${remark}\n\n${QUOTED}`.trim())).toEqual([remark, QUOTED]);
  expect(splitForward(remark)).toEqual([remark, ""]);
});

test("only a message from our side is Markdown", () => {
  expect(parseForwarded(`${QUOTED}\n\n↩ 2027-01-03 Ann\n> **Sorry**`).map(Object.values)).toEqual([
    ["2027-01-02 [Your bank](https://bank.example)", "__init__\n\n# one", false],
    ["📎 _a_.txt", "", false],
    ["2027-01-03 Ann", "**Sorry**", true],
  ]);
});
