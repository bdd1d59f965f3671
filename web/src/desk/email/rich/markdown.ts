/**
 * The email editor's document, and the Markdown that the server turns into the same email. As there, each line is a
 * block and lists do not nest.
 */

import { type Mark, type Node, Schema } from "prosemirror-model";
import { type Node as Parsed, parse } from "../../../conversation/text/markdown.ts";

/** The word joiner separates a marker from what would change its meaning. The server does not send it. */
const JOINER = "\u2060";
const LINK = /^(https?:\/\/|mailto:)/;
const STARTS_BLOCK = /^(\s{4}|\s*(\t|~~~|#+(\s|$)|([-+]|\d+[.)])(\s|$)))/;
const FENCED = /^```\w*\n(.*?)\n?```$/ms;

/** The content security policy keeps the browser from parsing a pasted `style`. */
const matchesStyle = (style: RegExp, isWanted: boolean) => (element: HTMLElement) =>
  style.test(element.getAttribute("style") ?? "") === isWanted && null;

export const schema = new Schema({
  nodes: {
    doc: { content: "block+" },
    paragraph: {
      group: "block",
      content: "text*",
      parseDOM: [{ tag: "p, div, tr, h1, h2, h3, h4" }, { tag: "br", closeParent: true }],
      toDOM: () => ["p", 0],
    },
    bullets: { group: "block", content: "item+", parseDOM: [{ tag: "ul" }], toDOM: () => ["ul", 0] },
    numbers: {
      group: "block",
      content: "item+",
      attrs: { start: { default: 1 } },
      parseDOM: [{ tag: "ol", getAttrs: (list) => ({ start: Number(list.getAttribute("start")?.match(/^\d\d?$/) ?? 1) }) }],
      toDOM: ({ attrs }) => ["ol", attrs, 0],
    },
    item: { content: "paragraph", parseDOM: [{ tag: "li" }], toDOM: () => ["li", 0] },
    preformatted: { group: "block", content: "text*", marks: "", code: true, toDOM: () => ["pre", 0] },
    picture: {
      group: "block",
      attrs: { file: {} },
      draggable: true,
      parseDOM: [{ tag: "img[data-file]", getAttrs: ({ dataset }) => ({ file: dataset["file"] }) }],
      toDOM: ({ attrs }) => ["img", { "data-file": attrs["file"] }],
    },
    text: {},
  },
  marks: {
    link: {
      attrs: { href: {} },
      inclusive: false,
      parseDOM: [
        { tag: "a[href]", getAttrs: (link) => LINK.test(link.getAttribute("href") ?? "") && { href: link.getAttribute("href") } },
      ],
      toDOM: ({ attrs }) => ["a", { ...attrs, title: attrs["href"] }],
    },
    strong: {
      parseDOM: [
        { tag: "strong, b", getAttrs: matchesStyle(/font-weight: ?normal/, false) },
        { tag: "span", consuming: false, getAttrs: matchesStyle(/font-weight: ?(bold|[6-9]00)/, true) },
      ],
      toDOM: () => ["strong"],
    },
    em: {
      parseDOM: [{ tag: "em, i" }, { tag: "span", getAttrs: matchesStyle(/font-style: ?italic/, true) }],
      toDOM: () => ["em"],
    },
    code: { parseDOM: [{ tag: "code" }], toDOM: () => ["code"] },
  },
});

/** The draft's files. `![name](file:1)` is the first. */
export type Files = readonly { id: string; name: string }[];

/** An address has no escapes, and an underscore after a letter opens nothing. */
function escapeText(text: string, mayFormLink: boolean): string {
  const escapeAll = (plain: string) =>
    plain
      .replace(/\\(?![\p{L}\p{N}\s])/gu, `$&${JOINER}`)
      .replace(mayFormLink ? /[*`[\]]/g : /[*`]/g, "\\$&")
      .replace(/(^|[^\p{L}\p{N}_])(_+)/gu, (_, before, run) => before + run.replaceAll("_", "\\_"));
  return text
    .split(/((?:https?:\/\/|www\.)[!#-;=?-Z_a-~]+)/)
    .map((part, at, parts) => (at % 2 ? part + (/^\S/.test(parts[at + 1] ?? "") ? JOINER : "") : escapeAll(part)))
    .join("");
}

const percentEncoded = (sign: string): string => (/[()*]/.test(sign) ? `%${sign.charCodeAt(0).toString(16)}` : encodeURI(sign));

/** A run of text with its marks. `before` and `after` are the rest of its line. */
function runToMarkdown(run: Node, before: string, after: string): string {
  const [, lead = "", text = "", trail = ""] = /^(\s*)(.*?)(\s*)$/s.exec(run.text ?? "") ?? [];
  const mark = (name: string) => run.marks.find(({ type }) => type.name === name);
  const href = mark("link")?.attrs["href"].replace(/[\s()<>*`\\]/g, percentEncoded);
  const body =
    mark("code") && !text.includes("`") ? `\`${text}\`` : escapeText(text, !!(before || after || href) || text.includes("]("));
  if (!text || !run.marks.length) return lead + (text && body) + trail;
  const standsAlone =
    /(^|\s)$/.test(before + lead) &&
    /^[\p{L}\p{N}](.*[\p{L}\p{N}])?[.,:;!?]?$/u.test(body) &&
    !/:\/\/|www\.|\\/.test(body) &&
    (/[\p{L}\p{N}]$/u.test(body) ? /^[.,:;!?]*(\s|$)/ : /^(\s|$)/).test(trail + after);
  const gap = standsAlone ? "" : JOINER;
  const stars = (mark("strong") ? "**" : "") + (mark("em") ? "*" : "");
  const label = stars ? stars + gap + body + gap + stars : body;
  return lead + gap + (href ? `[${label}](${href})` : label) + gap + trail;
}

function lineOf(paragraph: Node): string {
  const all = paragraph.textContent;
  let line = all.trim() && STARTS_BLOCK.test(all) ? JOINER : "";
  paragraph.forEach((run, at) => {
    line += runToMarkdown(run, all.slice(0, at), all.slice(at + run.nodeSize));
  });
  // The server takes a word with `:\` for a Windows path, and shows all of its backslashes.
  return line.replace(/\S+/g, (word) => (/[*_`[\]]/.test(word) ? word.replaceAll(":\\", `:${JOINER}\\`) : word));
}

export function toMarkdown(doc: Node, files: Files): string {
  const lines = doc.children.flatMap((block) => {
    const { name } = block.type;
    if (name === "paragraph") return lineOf(block);
    if (name === "preformatted") return `\`\`\`\n${block.textContent}\n\`\`\``;
    const index = files.findIndex(({ id }) => id === block.attrs["file"]);
    if (name === "picture") return index < 0 ? [] : `![${files[index]?.name.replace(/[[\]\\]/g, "")}](file:${index + 1})`;
    return block.children.map(
      (item, at) => `${name === "bullets" ? "-" : `${block.attrs["start"] + at}.`} ${lineOf(item.child(0))}`,
    );
  });
  return lines.join("\n");
}

function runsOf(node: Parsed, marks: readonly Mark[] = []): Node[] {
  if (typeof node === "string") {
    const text = node.replaceAll(JOINER, "");
    return text ? [schema.text(text, marks)] : [];
  }
  const { tag, href = "", children } = node;
  const mark = tag === "a" ? LINK.test(href) && schema.mark("link", { href }) : tag in schema.marks && schema.mark(tag);
  const runs = children.flatMap((child) => runsOf(child, mark ? mark.addToSet(marks) : marks));
  return tag === "a" && !mark ? [...runs, schema.text(` (${href})`, marks)] : runs;
}

function paragraphOf(line: string): Node {
  const [, lead = "", text = "", trail = ""] = /^(\s*)(.*?)(\s*)$/s.exec(line) ?? [];
  const source = /^([-+>]|\* |\d+[.)]|~~~)/.test(text) ? JOINER + text : text;
  const nodes = parse(source) ?? [text.replace(/\\([()#+.!-])/g, "$1")];
  return schema.node(
    "paragraph",
    null,
    [lead, ...nodes, trail].flatMap((node) => runsOf(node)),
  );
}

function addLine(blocks: Node[], line: string, files: Files): void {
  const [, before = "", number, after = ""] = /^(.*?)!\[[^\]]*\]\(file:(\d+)\)(.*)$/.exec(line) ?? [];
  const file = files[Number(number) - 1]?.id;
  if (file) {
    if (before) addLine(blocks, before, files);
    blocks.push(schema.node("picture", { file }));
    return void (after && addLine(blocks, after, files));
  }
  const [, start, text] = /^(?:[-*]|(\d{1,2})\.) (.*)$/.exec(line) ?? [];
  if (text === undefined) return void blocks.push(paragraphOf(line));
  const [item, last] = [schema.node("item", null, paragraphOf(text)), blocks.at(-1)];
  const continues = start ? last && Number(start) === last.attrs["start"] + last.childCount : last?.type.name === "bullets";
  if (last && continues) blocks[blocks.length - 1] = last.copy(last.content.addToEnd(item));
  else blocks.push(schema.node(start ? "numbers" : "bullets", { start: Number(start) }, item));
}

export function fromMarkdown(text: string, files: Files): Node {
  const blocks: Node[] = [];
  const parts = text.split(FENCED);
  for (const [at, part] of parts.entries()) {
    if (at % 2) blocks.push(schema.node("preformatted", null, part ? schema.text(part) : []));
    else for (const line of part.split("\n").slice(at && 1, at < parts.length - 1 ? -1 : undefined)) addLine(blocks, line, files);
  }
  // The cursor needs a line to stand in.
  if (/picture|preformatted/.test(blocks.at(-1)?.type.name ?? "")) blocks.push(schema.node("paragraph"));
  return schema.node("doc", null, blocks);
}
