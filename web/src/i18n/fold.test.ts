import { expect, test } from "vitest";
import { fold } from "./fold.ts";

test.each([
  ["envío", "envio"],
  ["Désolé", "desole"],
  ["İade alındı", "iade alindi"],
  ["Größe", "GROSSE"],
  ["Łódź", "lodz"],
  ["ＡＢＣ", "abc"],
])("%s is found by typing %s", (text, typed) => {
  expect(fold(text)).toBe(fold(typed));
});
