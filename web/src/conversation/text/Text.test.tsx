import { render } from "preact";
import { beforeAll, expect, test } from "vitest";
import { loadMarkdown, Text, withoutMarkup } from "./Text.tsx";

beforeAll(loadMarkdown);

function shown(text: string, markdown = true): Element {
  const box = document.createElement("div");
  render(<Text text={text} markdown={markdown} />, box);
  return box.firstElementChild as Element;
}

const html = (text: string) => shown(text).innerHTML.replace(/ (title|dir|target|rel)="[^"]*"/g, "");

test.each([
  ["**bold**, *italic*, _italic_", "<p><strong>bold</strong>, <em>italic</em>, <em>italic</em></p>"],
  ["***both***", "<p><em><strong>both</strong></em></p>"],
  ["**注意：**请保留收据", "<p><strong>注意：</strong>请保留收据</p>"],
  ["Steps:\n- one\n  - inner\n- two", "<p>Steps:</p><ul><li>one<ul><li>inner</li></ul></li><li>two</li></ul>"],
  ["3. three\n5. five", '<ol><li value="3">three</li><li value="5">five</li></ol>'],
  ["1. one\n1. two", '<ol><li value="1">one</li><li>two</li></ol>'],
  ["### Returns\nline one\nline two", "<p><strong>Returns</strong></p><p>line one\nline two</p>"],
  ["`a < *b*` &amp;", "<p><code>a &lt; *b*</code> &amp;amp;</p>"],
  ["```sh\nls *.txt *.md\n```", "<pre>ls *.txt *.md</pre>"],
  ["[the **form**](https://example.com/a_(b))", '<p><a href="https://example.com/a_(b)">the <strong>form</strong></a></p>'],
  ["[www.example.com](https://example.com/)", '<p><a href="https://example.com/">www.example.com</a></p>'],
  [
    "**https://example.com/_a_/b**.",
    '<p><strong><a href="https://example.com/_a_/b">https://example.com/_a_/b</a></strong>.</p>',
  ],
  ["_see https://example.com/a_", '<p><em>see <a href="https://example.com/a">https://example.com/a</a></em></p>'],
  ["[www.a.example](https://b.example/)", '<p>www.a.example (<a href="https://b.example/">https://b.example/</a>)</p>'],
  ["![a map](https://example.com/map.png)", '<p><a href="https://example.com/map.png">a map</a></p>'],
  [
    "[x](javascript:alert(1)) [y](data:text/html,y) [z](/v1/records) ![w](JaVaScRiPt:1)",
    "<p>x (javascript:alert(1)) y (data:text/html,y) z (/v1/records) w (JaVaScRiPt:1)</p>",
  ],
  ["**a** <img src=x onerror=alert(1)>", "<p><strong>a</strong> &lt;img src=x onerror=alert(1)&gt;</p>"],
  ["See ![image.png](file:1)", "<p>See [image.png]</p>"],
  ["\\*not italic\\*", "<p>*not italic*</p>"],
  ["Call [us](tel:+4930123456)", "<p>Call us (tel:+4930123456)</p>"],
  ['[a](https://example.com/ "Terms")', '<p><a href="https://example.com/">a</a> (Terms)</p>'],
  ["https://example.com/a_b_c*d*e", '<a href="https://example.com/a_b_c*d*e">https://example.com/a_b_c*d*e</a>'],
  ["+ item", "<ul><li>item</li></ul>"],
  ["one\n---\ntwo", "<p>one</p><hr><p>two</p>"],
  ["**a** **b**, *c* (**1**)", "<p><strong>a</strong> <strong>b</strong>, <em>c</em> (<strong>1</strong>)</p>"],
  ["* **1 a**\n* b", "<ul><li><strong>1 a</strong></li><li>b</li></ul>"],
  ["**a\nb**.", "<p><strong>a\nb</strong>.</p>"],
  ["Card ****** **** **** 1111** is", "<p>Card <strong>**** **** **** 1111</strong> is</p>"],
  ["**************1111**", "<p><strong>************1111</strong></p>"],
  ["**Card **** **** **** 1111**", "<p><strong>Card **** **** **** 1111</strong></p>"],
  ["****** **** **** **** **** ****", "<p><strong>**** **** **** **** **** **</strong></p>"],
])("renders Markdown: %s", (text, expected) => {
  expect(html(text)).toBe(expected);
});

test.each([
  "<script>alert(1)</script>\n\n\n<b>x</b>",
  "Cards 4111********1111 and 5500********0004, or **** **** **** 1111",
  "**** **** ****",
  "---",
  "- 5 EUR",
  "+ 49 30 1234\n+ 49 30 5678",
  "# 4711 is your number",
  "__init__.py in C:\\_temp\\*.txt ¯\\_(ツ)_/¯",
  "2*3*4 = 24, 5 * 6 * 7, order_id_2",
  "\\\\server\\share",
  "42.",
  "+ 49 30 1234",
  "#1 priority\n___\n> quoted\n\n    indented",
  "[1]: footnote",
  "| a | b |\n|---|---|\n| 1 | 2 |",
  `${"- ".repeat(500)}deep`,
  "*a ".repeat(10_000),
])("shows text that is not in the subset exactly as typed: %#", (text) => {
  const element = shown(text);
  expect([element.textContent, element.childElementCount]).toEqual([text, 0]);
});

test.each([
  "**** **** **** **** **** **",
  "**** **** **** **** **** **** *",
  "**** ****** *0005",
  "************1111",
  "****_****_****_1111",
  "****-****-****-1111",
  "+** ** *** ** **",
  "(***) ***-****",
  "*.***@*******.**",
  "* ** ** ** *** *** **",
  "**-********",
  "***",
])("the stars of a masked value are literal: %s", (mask) => {
  for (const text of [mask, `Is ${mask}. Price 5* or 4*.`, `From ${mask}, to ${mask}.`, `(${mask}) or "${mask}"`]) {
    expect(html(text)).toBe(text);
  }
  expect(html(`**Old:** ${mask} **new**`)).toBe(`<p><strong>Old:</strong> ${mask} <strong>new</strong></p>`);
  expect(html(`*a ${mask}, b* \`${mask}\``)).toBe(`<p><em>a ${mask}, b</em> <code>${mask}</code></p>`);
});

test.each([
  ["example.com", "https://other.example/", true],
  ["example.de/login", "https://other.example/example.de", true],
  ["Log in at **Example**.com", "https://example.com.other.example/", true],
  ["example\u200b．com", "https://notexample.com/", true],
  ["пример.рф", "https://other.example/", true],
  ["192.0.2.1", "https://other.example/", true],
  ["help@example.com", "mailto:x@other.example", true],
  ["help@example.com", "mailto:x@example.com", true],
  ["help@example.com", "https://other.example/", true],
  ["first.last@example.com", "mailto:first.last@example.com", false],
  ["Example.com/a.b.cd", "https://help.example.com/", false],
  ["bücher.example", "https://www.bücher.example/", false],
  ["terms.pdf, v1.2, e.g. this", "https://example.com/", false],
])("the target is shown if the label names another site: %s, %s", (label, href, isShown) => {
  expect(shown(`[${label}](${href})`).querySelector("a")?.textContent).toBe(isShown ? href.replace("mailto:", "") : label);
});

test("without Markdown, only addresses become elements", () => {
  const text = "**hi** [bank](https://example.com/a)\n- one";
  const element = shown(text, false);
  expect(element.textContent).toBe(text);
  const links = [...element.children].map((link) => [link.textContent, link.getAttribute("target"), link.getAttribute("rel")]);
  expect(links).toEqual([["https://example.com/a", "_blank", "noopener noreferrer nofollow"]]);
});

test("previews have no markup", () => {
  expect(withoutMarkup("**Done.** See:\n- [this](https://example.com)\n- `that`")).toBe("Done. See: this that");
});
