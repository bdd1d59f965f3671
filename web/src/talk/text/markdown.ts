/**
 * Parses the Markdown subset of chat messages into a tree. It uses only the lexer of `marked` and never
 * produces HTML. Syntax outside the subset stays literal text.
 *
 * This module is built separately and loaded on demand. It must import nothing from the pages, because a page
 * that stays open during an upgrade loads it from a node of the next release.
 */

import { Lexer, type MarkedToken, type Token, Tokenizer, type Tokens } from "marked";

export type Node = string | Element;
export interface Element {
  tag: "p" | "strong" | "em" | "code" | "pre" | "ul" | "ol" | "li" | "a";
  children: Node[];
  /** Unchecked target of a link. */
  href?: string;
  /** Number of an item in an ordered list, as typed. */
  value?: number;
}

/** Bounds parsing time. A message with more markup characters than this is shown as plain text. */
const MAX_MARKUP = 1000;
/** Bounds the nesting of lists and emphasis. */
const MAX_DEPTH = 16;

const none = () => undefined;

class ChatTokenizer extends Tokenizer {
  override code = none;
  override hr = none;
  override blockquote = none;
  override html = none;
  override def = none;
  override table = none;
  override lheading = none;
  override tag = none;
  override reflink = none;
  override del = none;

  /** Consumes a bare URL whole, so that its underscores are not emphasis. `linkify` makes it a link. */
  override url(source: string): Tokens.Link | undefined {
    const raw = /^(?:https?:\/\/|www\.)[!#-)+-;=?-_a-~]+/i.exec(source)?.[0];
    return raw ? { type: "link", raw, href: "", text: raw, tokens: [] } : undefined;
  }

  override emStrong(source: string, masked: string, before = ""): Tokens.Em | Tokens.Strong | undefined {
    // "2*3*4" is arithmetic, and "****1111" is a masked number.
    if (before === "*" || (/[a-z\d]/i.test(before) && /^\*[^*]/.test(source))) return undefined;
    // CommonMark does not close "**注意：**请", because no space follows the punctuation.
    const [raw, text] = /^\*\*([^\s*`][^\n*`]*\p{P})\*\*(?=\p{L})/u.exec(source) ?? [];
    const token: Tokens.Em | Tokens.Strong | undefined =
      raw && text ? { type: "strong", raw, text, tokens: this.lexer.inlineTokens(text) } : super.emStrong(source, masked, before);
    return token?.raw.includes("****") ? undefined : token;
  }
}

function convert(tokens: readonly Token[], depth: number): Node[] {
  if (depth > MAX_DEPTH) throw new RangeError("Markdown is nested too deeply");
  const nodes: Node[] = [];
  for (const node of tokens.flatMap((token) => nodesOf(token as MarkedToken, depth + 1))) {
    const last = nodes.at(-1);
    if (typeof node === "string" && typeof last === "string") nodes[nodes.length - 1] = last + node;
    else nodes.push(node);
  }
  return nodes;
}

function nodesOf(token: MarkedToken, depth: number): Node[] {
  switch (token.type) {
    case "space":
      return [];
    case "paragraph":
      return [{ tag: "p", children: convert(token.tokens, depth) }];
    case "heading":
      return [{ tag: "p", children: token.text ? [{ tag: "strong", children: convert(token.tokens, depth) }] : [token.raw] }];
    case "strong":
    case "em":
      return [{ tag: token.type, children: convert(token.tokens, depth) }];
    case "codespan":
      return [{ tag: "code", children: [token.text] }];
    case "code":
      return [{ tag: "pre", children: [token.text] }];
    case "list":
      return [list(token, depth)];
    case "link":
      return token.href && token.text ? [{ tag: "a", href: token.href, children: convert(token.tokens, depth) }] : [token.raw];
    case "image":
      return [{ tag: "a", href: token.href, children: [token.text || token.href] }];
    case "text":
      return token.tokens ? convert(token.tokens, depth) : [token.raw];
    case "escape":
      // Other backslashes are more likely part of a Windows path.
      return ["*_`[]()#+-.!".includes(token.text) ? token.text : token.raw];
    case "br":
      return ["\n"];
    default:
      return [token.raw];
  }
}

function list({ ordered, items, raw }: Tokens.List, depth: number): Node {
  // "42." is an answer, and "+ 49 30 1234" is a phone number.
  if (items.length === 1 && (!items[0]?.text || raw.trimStart().startsWith("+"))) return { tag: "p", children: [raw] };
  const children = items.map(
    (item): Element => ({
      tag: "li",
      children: convert(item.tokens, depth),
      ...(ordered ? { value: Number.parseInt(item.raw, 10) } : {}),
    }),
  );
  // "1. 1. 1." is the usual way to ask for automatic numbering.
  const [first, second] = children;
  if (first?.value !== undefined && first.value === second?.value) for (const item of children.slice(1)) delete item.value;
  return { tag: ordered ? "ol" : "ul", children };
}

const isPlain = (node: Node): boolean =>
  typeof node === "string" || (node.tag === "p" && node.children.every((child) => typeof child === "string"));

/** The blocks of a message, or null if it has no formatting and is to be shown exactly as typed. */
export function parse(text: string): Node[] | null {
  if ((text.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length ?? 0) > MAX_MARKUP) return null;
  try {
    const nodes = convert(new Lexer({ gfm: true, tokenizer: new ChatTokenizer() }).lex(text), 0);
    return nodes.every(isPlain) && !/\\[*_`[]/.test(text) ? null : nodes;
  } catch {
    // Nested too deeply.
    return null;
  }
}
