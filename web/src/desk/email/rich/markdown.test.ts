import type { Node } from "prosemirror-model";
import { expect, test } from "vitest";
import { fromMarkdown, schema, toMarkdown } from "./markdown.ts";

const FILES = [{ id: "a", name: "lid.png" }];

test.each([
  "Hello Cora,\n\nit is **in stock**: [details](https://shop.test/a_b).",
  "- one\n- *two*\n\n3. three\n4. four\n1. again",
  "Like this:\n![lid.png](file:1)\n",
  "```\na *b*\n```\nWrite to first_last@shop.test [1], or see C:\\Users\\cora",
])("the editor keeps %j as it is", (text) => {
  expect(toMarkdown(fromMarkdown(text, FILES), FILES)).toBe(text);
});

test.each(["**C:\\x", "C:\\x*", "Note:*"])("the escapes of %j are in no word that reads as a Windows path", (text) => {
  const doc = schema.node("doc", null, schema.node("paragraph", null, schema.text(text)));
  expect(toMarkdown(doc, [])).toMatch(/:\u2060\\/);
});

/** Each visible character with its marks. */
const shown = (doc: Node) =>
  doc.children.map((block) => [
    block.type.name,
    ...block.children.flatMap(({ text = "", marks }) =>
      [...text].map((sign) => (sign === " " ? sign : `${sign}${marks.map(({ type }) => type.name)}`)),
    ),
  ]);

test("a reload shows the same text with the same formatting, whatever it looks like", () => {
  const pieces = "a|Bo|12| | |.|(|)|*|**|_|`|[|]|](|!|\\|# |- |1. |注意：|C:\\x|<b>|&amp;|~~~|---".split("|");
  const marks = [schema.mark("link", { href: "https://shop.test/" }), schema.mark("strong"), schema.mark("em")];
  let state = 1;
  const below = (limit: number) => {
    state = (state * 48271) % 0x7fffffff;
    return state % limit;
  };
  const some = <T>(most: number, make: () => T) => Array.from({ length: 1 + below(most) }, make);
  const run = () =>
    schema.text(
      some(3, () => pieces[below(pieces.length)]).join(""),
      marks.filter(() => below(3) === 0),
    );
  for (let round = 0; round < 3000; round += 1) {
    const doc = schema.node(
      "doc",
      null,
      some(2, () => schema.node("paragraph", null, some(4, run))),
    );
    const text = toMarkdown(doc, []);
    expect(shown(fromMarkdown(text, [])), JSON.stringify(text).replaceAll("\u2060", "¦")).toEqual(shown(doc));
  }
});
