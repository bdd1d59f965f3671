import { expect, test } from "vitest";
import { readWeek, writeWeek } from "./week.ts";

const rewritten = (...lines: string[]) => writeWeek(readWeek(lines) ?? []);

test("days with the same hours share their lines", () => {
  expect(rewritten("mon 08:00-12:00", "Tue 08:00-12:00", "mon-tue 13:00-17:00", "fri 22:00-02:00")).toEqual([
    "mon-tue 08:00-12:00",
    "mon-tue 13:00-17:00",
    "fri 22:00-02:00",
  ]);
  expect(rewritten("sat-mon 10:00-24:00")).toEqual(["mon 10:00-24:00", "sat-sun 10:00-24:00"]);
  expect(rewritten("24/7")).toEqual(["mon-sun 00:00-24:00"]);
});

test("an unfinished range is kept, and other spellings are left to the text editor", () => {
  expect(rewritten("mon 17:00-")).toEqual(["mon 17:00-"]);
  expect(readWeek(["Mon-Fri 9am – 5pm"])).toBeUndefined();
});
