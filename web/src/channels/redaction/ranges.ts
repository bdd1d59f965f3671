/** Converts what the user selects into the ranges of a redaction. Pure. */

import type { TextRange } from "../../api/index.ts";

/** A part of a string in UTF-16 code units, as browsers count. */
export interface Span {
  from: number;
  to: number;
}

/** The server counts Unicode scalar values. A character that the span only touches is included. */
export function toRanges(text: string, { from, to }: Span): TextRange[] {
  if (from >= to) return [];
  const splitsPair = (text.codePointAt(from - 1) ?? 0) > 0xffff;
  return [{ start: [...text.slice(0, from)].length - Number(splitsPair), end: [...text.slice(0, to)].length }];
}

/** Text that is selected in a rendered message, and the rendered text before it. */
export interface TextSelection {
  before: string;
  text: string;
}

/**
 * Finds a selection in the stored text, which may have Markdown that is not displayed. It is the occurrence with
 * the same number. The span is empty if the text is not found.
 */
export function locateSelection(text: string, selected: TextSelection | null): Span {
  if (!selected?.text) return { from: 0, to: 0 };
  const { before, text: wanted } = selected;
  const earlier = positions(before + wanted, wanted).length - 1;
  const from = positions(text, wanted)[earlier];
  return from === undefined ? { from: 0, to: 0 } : { from, to: from + wanted.length };
}

function positions(text: string, wanted: string): number[] {
  const found: number[] = [];
  for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) found.push(at);
  return found;
}
