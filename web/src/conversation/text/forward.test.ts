import { expect, test } from "vitest";
import { splitForward } from "./forward.ts";

const QUOTED = "2027-01-02 [Your bank](https://bank.example)\n> __init__\n>\n> # one\n\n📎 _a_.txt";

test.each(["", "**Please** check", "She wrote:\n> soon\n\n**Please** check"])("separates the remark %j", (remark) => {
  expect(splitForward(`${remark}\n\n${QUOTED}`.trim())).toEqual([remark, QUOTED]);
  expect(splitForward(remark)).toEqual([remark, ""]);
});
