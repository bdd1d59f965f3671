/**
 * Folds the HTML of an email where the server has folded its text. The two versions are compared by their letters
 * and digits. If the place is not found, nothing is hidden.
 */

/** The text of an email: its folded start, its new part and its folded end. */
export type FoldedText = readonly [above: string, shown: string, below: string];

/** The letters before and after a place by which it is recognized. */
const CONTEXT_LETTERS = { before: 24, after: 12 };
/** What only the text has: link targets, marks for pictures, the numbers of a list, and words in a rule. */
const TEXT_ONLY_MARKS =
  /<[^ <>]+>|\(https?:[^ )]*\)|\[(image|cid|mailto|removed)[^\]]*\]|\[crossed out:|^[> ]*\d+\. |^--.*-- *$/gm;
const LETTER = /[\p{L}\p{N}]/gu;
const VISIBLE = /[\p{L}\p{N}\p{Extended_Pictographic}]/u;

const lettersOf = (text: string): string => text.match(LETTER)?.join("") ?? "";
/** With and without the marks, because a sender may also have typed them. */
const letterVariants = (text: string): string[] => [text.replace(TEXT_ONLY_MARKS, ""), text].map(lettersOf);

/** The offset in `letters` between these texts. Of several, the one nearest to the expected one. */
function findBoundary(letters: string, before: string, after: string): number | undefined {
  const found: { at: number; distance: number }[] = [];
  for (const left of letterVariants(before)) {
    for (const right of letterVariants(after).filter(Boolean)) {
      const tail = left.slice(-CONTEXT_LETTERS.before);
      const joint = tail + right.slice(0, CONTEXT_LETTERS.after);
      for (let at = letters.indexOf(joint); at >= 0 && tail; at = letters.indexOf(joint, at + 1))
        found.push({ at: at + tail.length, distance: Math.abs(at + tail.length - left.length) });
    }
  }
  return found.sort((a, b) => a.distance - b.distance)[0]?.at;
}

const isEmpty = (node: Node): boolean =>
  !VISIBLE.test(node.textContent ?? "") && node.nodeName !== "IMG" && !(node as Element).querySelector?.("img");

/** Removes the rules, line breaks and empty quotes that a cut leaves at one end. */
function trim(parent: Node, end: "firstChild" | "lastChild"): void {
  for (let node = parent[end]; node; node = parent[end]) {
    // Punctuation in a text node of its own belongs to the sentence before it.
    const isPunctuation = node.nodeName === "#text" && /[^\s_=*-]/.test(node.textContent ?? "");
    if (isPunctuation || !isEmpty(node)) return trim(node, end);
    node.remove();
  }
}

/** Removes the folded parts. Returns whether it found any. */
export function fold(content: DocumentFragment, [above, shown, below]: FoldedText): boolean {
  const walker = content.ownerDocument.createTreeWalker(content, NodeFilter.SHOW_TEXT);
  const positions: [Node, number][] = [];
  let letters = "";
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    for (const { 0: letter, index } of (node.textContent ?? "").matchAll(LETTER)) {
      letters += letter;
      while (positions.length < letters.length) positions.push([node, index]);
    }
  }
  const start = positions[findBoundary(letters, above, shown + below) ?? -1];
  const end = positions[findBoundary(letters, above + shown, below) ?? -1];
  const range = content.ownerDocument.createRange();
  if (end) {
    range.selectNodeContents(content);
    // With the dashes of a separator such as "-----Original Message-----".
    range.setStart(end[0], (end[0].textContent ?? "").slice(0, end[1]).replace(/[\s_=*[-]{1,80}$/, "").length);
    range.deleteContents();
    trim(content, "lastChild");
  }
  if (start && start[1] < (start[0].textContent ?? "").length) {
    range.selectNodeContents(content);
    range.setEnd(start[0], (start[0].textContent ?? "").slice(0, start[1]).replace(/\S{1,4}$/, "").length);
    range.deleteContents();
    trim(content, "firstChild");
  }
  return !!(start ?? end);
}
