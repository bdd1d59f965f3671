/**
 * Hides characters that look like Markdown but are content: the stars of masked values, the backslashes of
 * paths and the underscores of `__init__.py`. The lexer sees rare letters in their place.
 * Part of the separately built parser.
 */

export const STAR = "\ua66e";
const BACKSLASH = "\ua6a0";
const UNDERSCORE = "\ua6a1";

/** Runs of stars joined by the separators that masking keeps: `**** ****`, `(***) ***-****`, `***@**.**`. */
const STAR_CHAIN = /\*+(?:(?:[\p{Zs}\p{Pd}\t./_+@,()]{1,2}|%20)\*+)*/gu;
/** No emphasis marker is this long. */
const MASK_RUN_MIN = 4;
/** Text that an opening marker cannot precede, and text that a closing marker cannot follow. */
const ENDS_WORD = /^(?:[.,;:!?)\]"'”»]*(?:\s|$)|[。、，）])/;
const STARTS_WORD = /(?:^|\s)["'“«([+]?$/;
/** An IBAN in bold: `**` joins its first and its last group. */
const BOLD_IBAN = /^\*{6}(?: \*{4}){2,} \*{3,6}$/;

const hide = (text: string): string => text.replaceAll("*", STAR);

/** Hides the mask in one chain. `before` is the line so far, with its masks hidden. */
function hideMask(chain: string, before: string, after: string): string {
  if (chain === "*" && !before.trim()) return chain;
  if (BOLD_IBAN.test(chain)) return `**${hide(chain.slice(2, -2))}**`;
  const isLong = chain.includes("*".repeat(MASK_RUN_MIN));
  const isOpen = (before.replace(/^\s*\* /, "").match(/\*+/g)?.length ?? 0) % 2 === 1;
  // A short run at either end may belong to the neighboring text: `**Card:** **** 1111`, `**** ** **Note**`.
  const closes = !STARTS_WORD.test(before.slice(-2)) && (!isLong || isOpen);
  const opens = !ENDS_WORD.test(after) && !(isLong && /^\p{Nd}/u.test(after));
  const head = (closes && /^\*{1,3}(?!\*)/.exec(chain)?.[0]) || "";
  const tail = (opens && /(?:^|[^*])(\*{1,3})$/.exec(chain.slice(head.length))?.[1]) || "";
  const mask = chain.slice(head.length, chain.length - tail.length);
  if (!isLong && (head || tail) && (mask.match(/\*+/g)?.length ?? 0) < 2) return chain;
  // A card in bold or italics: the marker after its last digits has its partner in the first run.
  const marker = (!isOpen && !head && /^[ .-]?\p{Nd}[\p{Nd} ]{2,3}\p{Nd}(\*{1,3})(?![*\p{L}\p{N}])/u.exec(after)?.[1]) || "";
  const opener = mask.startsWith(marker + "*".repeat(MASK_RUN_MIN)) ? marker : "";
  return head + opener + hide(mask.slice(opener.length)) + tail;
}

function hideMasks(line: string): string {
  let result = "";
  for (const { 0: chain, index } of line.matchAll(STAR_CHAIN)) {
    result += line.slice(result.length, index);
    // `\*` is already literal.
    result += result.endsWith("\\") ? chain : hideMask(chain, result, line.slice(index + chain.length));
  }
  return result + line.slice(result.length);
}

/** The text to tokenize, or null if it already contains a placeholder. */
export function protect(text: string): string | null {
  if (restore(text) !== text) return null;
  return text
    .replace(/\b[A-Za-z]:\\[^\s\u2060]*|¯\\_/g, (path) => path.replaceAll("\\", BACKSLASH))
    .replace(/__[a-z]+__(?=\.[a-z]|\()/g, (name) => name.replaceAll("_", UNDERSCORE))
    .split("\n")
    .map(hideMasks)
    .join("\n");
}

export const restore = (text: string): string =>
  text.replaceAll(STAR, "*").replaceAll(BACKSLASH, "\\").replaceAll(UNDERSCORE, "_");
