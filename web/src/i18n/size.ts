/** Formats a file size, such as "3.2 MB". */

import { language } from "./translate.ts";

const UNITS = ["byte", "kilobyte", "megabyte", "gigabyte"];

export function size(bytes: number): string {
  const step = bytes < 1000 ? 0 : Math.min(3, Math.floor(Math.log2(bytes) / 10) || 1);
  const amount = bytes / 1024 ** step;
  // The short form of bytes has no plural.
  const unitDisplay = step ? "short" : "long";
  const format = { style: "unit", unit: UNITS[step] ?? "byte", unitDisplay, maximumFractionDigits: amount < 10 ? 1 : 0 };
  return new Intl.NumberFormat(language.value, format as Intl.NumberFormatOptions).format(amount);
}
