import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { characterName, smsLength } from "./sms.ts";

test.each([
  ["a".repeat(160), 1],
  ["a".repeat(161), 2],
  ["a".repeat(306), 2],
  ["a".repeat(307), 3],
  ["€".repeat(80), 1],
  ["€".repeat(81), 2],
  // The two septets of an extension character stay together.
  [`${"a".repeat(152)}€${"a".repeat(152)}`, 3],
  ["ж".repeat(70), 1],
  ["ж".repeat(71), 2],
  ["ж".repeat(134), 2],
  [`${"ж".repeat(66)}😀${"ж".repeat(66)}`, 3],
  [`${"ж".repeat(65)}👍🏽${"ж".repeat(65)}`, 3],
])("segments of text %#", (text, segments) => {
  expect(smsLength(text).segments).toBe(segments);
});

test("the first character outside GSM-7 is named", () => {
  expect(smsLength("Grüße @ 5€ [ok]\n").ucs2Character).toBeUndefined();
  expect(smsLength("cafe\u0301").ucs2Character).toBeUndefined();
  expect(smsLength("a `b` – c").ucs2Character).toBe("`");
  expect(smsLength("ok 😀").ucs2Character).toBe("😀");
  expect(characterName("’")).toBe("’ (U+2019)");
  expect(characterName("\u00a0")).toBe("U+00A0");
});

/** A file with one `{"text", "encoding", "segments"}` per line, from another calculator. */
const SAMPLES = process.env["HOLDFAST_SMS_SEGMENTS"] ?? "";

test.runIf(SAMPLES)("the count agrees with another calculator", () => {
  for (const line of readFileSync(SAMPLES, "utf8").trim().split("\n")) {
    const { text, encoding, segments } = JSON.parse(line);
    // The server normalizes before it sends, and the other calculator does not.
    if (text !== text.normalize("NFC")) continue;
    const counted = smsLength(text);
    expect([counted.ucs2Character ? "UCS-2" : "GSM-7", counted.segments], text).toEqual([encoding, segments]);
  }
});
