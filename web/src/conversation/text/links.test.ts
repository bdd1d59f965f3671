import { expect, test } from "vitest";
import { linkify } from "./links.ts";

/** The text with each link in ‹›. */
const marked = (text: string) =>
  linkify(text)
    .map((span) => (typeof span === "string" ? span : `‹${span.text}›`))
    .join("");

test.each([
  "Your label is at ‹https://shop.example.com/returns?order=4711&lang=en›. Print it.",
  "Is it ‹http://example.com:8080/a#b›?! Or ‹HTTPS://EXAMPLE.COM/›, or ‹www.example.com›...",
  "(see ‹https://example.com/a›) and [‹https://example.com/b›], <‹https://example.com/c›>",
  "(‹https://en.wikipedia.org/wiki/Kelp_(disambiguation)›).",
  "‹https://example.com/a›(the old page) and ‹https://example.com/?ids[]=1&ids[]=2›",
  `"‹https://example.com/a›" '‹https://example.com/b›' “‹https://example.com/c›” «‹https://example.com/d›»`,
  "‹https://example.com/a›\n‹https://example.com/token_›\t‹https://example.com/@ann›👍",
  "‹https://münchen.example/straße› ‹https://пример.рф/путь›, ‹https://example.com/%E2%82%AC›",
  "Write to ‹first.last+shop@mail.example.co.uk›. Or (‹o'neill@example.com›), or ‹jörg@example.de›",
  "请访问‹https://example.com/help›。或者‹www.example.cn›，谢谢（‹https://example.com/a›）",
  "请看‹https://example.com/help›页面或‹https://example.com/faq›,谢谢，发邮件到‹help@example.com›即可",
  "詳細は‹https://example.com/›をご覧ください。「‹https://ja.wikipedia.org/wiki/東京›」",
  "‹https://example.com/help›에서 확인하세요",
  "راجع ‹https://example.com/help›، أو ‹https://ar.wikipedia.org/wiki/مصر›؟ و‹www.example.com›",
  "ראו \u200e‹https://example.com/a›\u200f. ‹https://example.com/›\u202egpj.exe",
  "javascript:alert(1) data:text/html,x file:///etc/hosts ftp://example.com //example.com",
  "https:// http://. www. www.nice awww.so.cute report.pdf 3.14 @ann ann@home",
  "‹https://example.com/a›,‹https://example.com/b›;‹www.example.com› ‹https://example.com/?to=https://example.org/a,b›",
  "https://bank.example@other.example/",
])("finds exactly the marked links: %s", (expected) => {
  expect(marked(expected.replace(/[‹›]/g, ""))).toBe(expected);
});

test("www. addresses open with https, and email addresses with mailto", () => {
  const targets = linkify("www.example.com/a help@example.com").flatMap((span) => (typeof span === "string" ? [] : [span.href]));
  expect(targets).toEqual(["https://www.example.com/a", "mailto:help@example.com"]);
});
