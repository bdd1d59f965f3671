/**
 * Highlights matching words in rendered text. The CSS Custom Highlight API leaves the elements unchanged, so
 * it also works inside Markdown and links.
 */

import { useEffect } from "preact/hooks";
import type { SnippetPart } from "../../../api/index.ts";

const HIGHLIGHT_NAME = "search-match";
const UNSPACED_SCRIPTS =
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u;
const LETTER = /[\p{L}\p{M}]/u;
const DIGIT = /\p{N}/u;

export const matchedWords = ({ parts }: { parts: SnippetPart[] }): string[] =>
  parts.filter(({ match }) => match).map(({ text }) => text);

/** Whether two adjacent characters belong to the same word. */
function isJoined(left = "", right = ""): boolean {
  const both = (kind: RegExp) => kind.test(left) && kind.test(right);
  return !UNSPACED_SCRIPTS.test(left + right) && (both(LETTER) || both(DIGIT));
}

/** The start and end of each occurrence of a word that is not part of a longer one. */
export function occurrences(text: string, word: string): [number, number][] {
  const found: [number, number][] = [];
  for (let start = word ? text.indexOf(word) : -1; start >= 0; start = text.indexOf(word, start + word.length)) {
    const end = start + word.length;
    if (!isJoined(text[start - 1], text[start]) && !isJoined(text[end - 1], text[end])) found.push([start, end]);
  }
  return found;
}

function rangesIn(element: Element, words: string[]): Range[] {
  const ranges: Range[] = [];
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement?.closest(".at, .author")) continue;
    const text = node.nodeValue ?? "";
    for (const [start, end] of [...new Set(words)].flatMap((word) => occurrences(text, word))) {
      const range = new Range();
      range.setStart(node, start);
      range.setEnd(node, end);
      ranges.push(range);
    }
  }
  return ranges;
}

/** Highlights the words in some elements of the sheet while the component is mounted. Rows and Markdown may render later. */
export function useHighlights(selector: string, words: string[]): void {
  useEffect(() => {
    const sheet = document.querySelector("main .sheet");
    if (!sheet || !("highlights" in CSS)) return;
    const update = () => {
      const highlight = new Highlight();
      for (const element of sheet.querySelectorAll(selector)) {
        for (const range of rangesIn(element, words)) highlight.add(range);
      }
      CSS.highlights.set(HIGHLIGHT_NAME, highlight);
    };
    update();
    const observer = new MutationObserver(update);
    observer.observe(sheet, { childList: true, subtree: true });
    return () => {
      observer.disconnect();
      CSS.highlights.delete(HIGHLIGHT_NAME);
    };
  }, [selector, words.join("\n")]);
}
