// @vitest-environment happy-dom

import { expect, test } from "vitest";
import { type FoldedText, fold } from "./fold.ts";

function folded(html: string, text: FoldedText): string {
  const template = Object.assign(document.createElement("template"), { innerHTML: html });
  fold(template.content, text);
  return template.innerHTML;
}

test("the HTML is cut where the text is folded, whatever marks the text has", () => {
  const link = '<p>See <a href="https://a.example">this</a>.</p>';
  expect(folded(`${link}<hr><p>From: Shop</p>Old`, ["", "See this <https://a.example>.", "\n\n____\nFrom: Shop\nOld"])).toBe(
    link,
  );
  expect(folded("<p>[EXTERNAL]</p><p>“Yes”</p>", ["[EXTERNAL]\n\n", "“Yes”", ""])).toBe("<p>“Yes”</p>");
});

test("a repeated place or an unknown one hides no new text", () => {
  const [twice, quote] = ["<p>Ann</p><p>From: Shop</p>", "\nFrom: Shop"];
  expect(folded(twice + twice, ["", `Ann${quote}\nAnn`, quote])).toBe(`${twice}<p>Ann</p>`);
  expect(folded("<p>Ann</p><p>Also this</p><p>From: Shop</p>", ["", "Ann", quote])).toContain("Also this");
});
