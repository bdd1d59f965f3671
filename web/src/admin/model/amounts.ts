/** Durations and sizes as a number and a unit. Pure. */

import type { Value } from "./values.ts";

export interface Unit {
  /** As the configuration spells it. */
  symbol: string;
  /** Milliseconds or bytes. */
  factor: number;
  /** As `Intl.NumberFormat` names it. */
  name: string;
  spellings: RegExp;
}

/** Largest first. */
const DURATIONS: Unit[] = [
  { symbol: "d", factor: 86_400_000, name: "day", spellings: /^(d|days?)$/ },
  { symbol: "h", factor: 3_600_000, name: "hour", spellings: /^(h|hrs?|hours?)$/ },
  { symbol: "m", factor: 60_000, name: "minute", spellings: /^(m|mins?|minutes?)$/ },
  { symbol: "s", factor: 1000, name: "second", spellings: /^(s|secs?|seconds?)$/ },
  { symbol: "ms", factor: 1, name: "millisecond", spellings: /^ms$/ },
];
const SIZES: Unit[] = [
  { symbol: "GiB", factor: 2 ** 30, name: "gigabyte", spellings: /^g(i?b)?$/ },
  { symbol: "MiB", factor: 2 ** 20, name: "megabyte", spellings: /^m(i?b)?$/ },
  { symbol: "KiB", factor: 2 ** 10, name: "kilobyte", spellings: /^k(i?b)?$/ },
  { symbol: "B", factor: 1, name: "byte", spellings: /^(b|bytes?)$/ },
];

export const unitsOf = (kind: string | undefined): Unit[] => (kind === "size" ? SIZES : DURATIONS);

export interface Amount {
  count: number;
  unit: Unit;
}

/** In the largest unit that divides it, but not one larger than `largest`. */
function toAmount(total: number, largest: Unit, units: Unit[]): Amount {
  const unit = units.find(({ factor }) => factor <= largest.factor && total % factor === 0) ?? largest;
  return { count: total / unit.factor, unit };
}

/** Reads `90s`, `1h30m` or `1.5 GB`. Undefined for rarer spellings, which only the server understands. */
export function readAmount(value: Value | undefined, units: Unit[]): Amount | undefined {
  const text = String(value).toLowerCase();
  const part = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
  if (!/^[\s,]*$/.test(text.replace(part, ""))) return undefined;
  let total = 0;
  let last: Unit | undefined;
  for (const [, count = "", word = ""] of text.matchAll(part)) {
    last = units.find(({ spellings }) => spellings.test(word));
    if (!last) return undefined;
    total += Number(count.replace(",", ".")) * last.factor;
  }
  return last && toAmount(Math.round(total), last, units);
}

/** Text that is not a number is sent unchanged, so that the server's error explains the format. */
export function writeAmount(typed: string, unit: Unit, units: Unit[]): string | undefined {
  const text = typed.trim();
  if (!text) return undefined;
  // In "1,000" the comma could separate thousands or decimals.
  if (!/^\d+([.,]\d{0,2})?$/.test(text)) return /[a-z]/i.test(text) ? text : `${text} (${unit.symbol})`;
  const amount = toAmount(Math.round(Number(text.replace(",", ".")) * unit.factor), unit, units);
  return `${amount.count}${amount.unit.symbol}`;
}
