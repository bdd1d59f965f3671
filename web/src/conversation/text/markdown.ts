/**
 * Parses the Markdown subset of chat messages into a tree. It uses only the lexer of `marked` and never
 * produces HTML. Syntax outside the subset stays literal text.
 *
 * This module is built separately and loaded on demand. It must import nothing from the pages, because a page
 * that stays open during an upgrade loads it from a node of the next release.
 */

import { Lexer, type MarkedToken, type Token, Tokenizer, type Tokens } from "marked";
import { protect, restore, STAR } from "./literal.ts";

export type Node = string | Element;
export interface Element {
  tag: "p" | "strong" | "em" | "code" | "pre" | "ul" | "ol" | "li" | "a" | "hr";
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

const BARE_URL = new RegExp(`^(?:https?://|www\\.)[!#-;=?-_a-~${STAR}]+`, "i");

/** "# 4711" is a number. */
const NUMBER_SIGN = /^\s*# +\d+(?:\s|$)/;
/** Before other characters, a backslash is more likely part of a Windows path. */
const ESCAPABLE = "*_`[]()#+-.!";

const none = () => undefined;

class ChatTokenizer extends Tokenizer {
  override code = none;
  override blockquote = none;
  override html = none;
  override def = none;
  override table = none;
  override lheading = none;
  override tag = none;
  override reflink = none;
  override del = none;

  /** Only dashes make a rule: stars may be a masked value, and underscores a blank to fill in. */
  override hr(source: string): Tokens.Hr | undefined {
    return /^ {0,3}---/.test(source) ? super.hr(source) : undefined;
  }

  /** Consumes a bare URL whole, so that its underscores and stars are not emphasis. `linkify` makes it a link. */
  override url(source: string): Tokens.Link | undefined {
    const raw = BARE_URL.exec(source)?.[0];
    return raw ? { type: "link", raw, href: "", text: raw, tokens: [] } : undefined;
  }

  override emStrong(source: string, masked: string, before = ""): Tokens.Em | Tokens.Strong | undefined {
    // "2*3*4" is arithmetic.
    if (before === "*" || (/[a-z\d]/i.test(before) && /^\*[^*]/.test(source))) return undefined;
    // CommonMark does not close "**注意：**请", because no space follows the punctuation.
    const [raw, text] = /^\*\*([^\s*`][^\n*`]*\p{P})\*\*(?=\p{L})/u.exec(source) ?? [];
    const token: Tokens.Em | Tokens.Strong | undefined =
      raw && text ? { type: "strong", raw, text, tokens: this.lexer.inlineTokens(text) } : super.emStrong(source, masked, before);
    return token?.raw.includes("****") ? undefined : token;
  }
}

const lex = (source: string): Token[] => new Lexer({ gfm: true, tokenizer: new ChatTokenizer() }).lex(source);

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

const titleOf = ({ title }: Tokens.Link | Tokens.Image): Node[] => (title ? [` (${title})`] : []);

function nodesOf(token: MarkedToken, depth: number): Node[] {
  switch (token.type) {
    case "space":
      return [];
    case "paragraph":
      return [{ tag: "p", children: convert(token.tokens, depth) }];
    case "hr":
      return [{ tag: "hr", children: [] }];
    case "heading":
      if (NUMBER_SIGN.test(token.raw)) return [{ tag: "p", children: [token.raw.trim()] }];
      return [{ tag: "p", children: token.text ? [{ tag: "strong", children: convert(token.tokens, depth) }] : [token.raw] }];
    case "strong":
    case "em":
      return [{ tag: token.type, children: convert(token.tokens, depth) }];
    case "codespan":
      return [{ tag: "code", children: [token.text] }];
    case "code":
      // One word after the fence names a language. More than that is content.
      return [{ tag: "pre", children: [token.lang?.includes(" ") ? `${token.lang}\n${token.text}` : token.text] }];
    case "list":
      return [list(token, depth)];
    case "link":
      return token.href && token.text
        ? [{ tag: "a", href: token.href, children: convert(token.tokens, depth) }, ...titleOf(token)]
        : [token.raw];
    case "image":
      return [{ tag: "a", href: token.href, children: [token.text || token.href] }, ...titleOf(token)];
    case "text":
      return token.tokens ? convert(token.tokens, depth) : [token.raw];
    case "escape":
      return [ESCAPABLE.includes(token.text) ? token.text : token.raw];
    case "br":
      return ["\n"];
    default:
      return [token.raw];
  }
}

const SIGNED_NUMBER = new RegExp(String.raw`^\s*(?:[-+] +[\p{Nd}\p{Sc}]|\+ +[(${STAR}])`, "u");

function list({ ordered, items, raw }: Tokens.List, depth: number): Node {
  // "42." is an answer, "+ 49 30 1234" is a phone number, and "- 5 EUR" is an amount.
  const isSigned = (item: Tokens.ListItem) =>
    SIGNED_NUMBER.test(item.raw) && (items.length === 1 || item.raw.trimStart().startsWith("+"));
  if ((items.length === 1 && !items[0]?.text) || items.every(isSigned)) return { tag: "p", children: [raw] };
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

function restoreNode(node: Node): Node {
  if (typeof node === "string") return restore(node);
  return { ...node, children: node.children.map(restoreNode), ...(node.href ? { href: restore(node.href) } : {}) };
}

/** The blocks of a message, or null if it has no formatting and is to be shown exactly as typed. */
export function parse(text: string): Node[] | null {
  if ((text.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length ?? 0) > MAX_MARKUP) return null;
  const source = protect(text);
  if (source === null || /^[\s-]*$/.test(text)) return null;
  try {
    const nodes = convert(lex(source), 0);
    return nodes.every(isPlain) && !/\\[*_`[\]]/.test(source) ? null : nodes.map(restoreNode);
  } catch {
    // Nested too deeply.
    return null;
  }
}

/** How a channel writes formatted text. */
export type Markup = "whatsapp" | "plain";

/** Replaces the formatted tokens within `source`, and keeps everything between them. */
function rewrite(source: string, tokens: readonly Token[], markup: Markup, isBold: boolean): string {
  let [result, copied, position] = ["", 0, 0];
  const visit = (token: MarkedToken): void => {
    const replacement = replacementOf(token, markup, isBold);
    const children = token.type === "list" ? token.items : "tokens" in token ? token.tokens : undefined;
    if (replacement === null && children?.length) {
      for (const child of children) visit(child as MarkedToken);
      return;
    }
    const raw = replacement === null ? token.raw : token.raw.trim();
    const at = source.indexOf(raw, position);
    if (at < 0) return;
    position = at + raw.length;
    if (replacement !== null) [result, copied] = [result + source.slice(copied, at) + replacement, position];
  };
  for (const token of tokens) visit(token as MarkedToken);
  return result + source.slice(copied);
}

function replacementOf(token: MarkedToken, markup: Markup, isBold: boolean): string | null {
  const marked = (marker: string, text: string) => (markup === "whatsapp" ? marker + text + marker : text);
  const inner = (of: { text: string; tokens: Token[] }, bold = isBold) => rewrite(of.text, of.tokens, markup, bold);
  switch (token.type) {
    case "heading":
    case "strong":
      return !token.text || NUMBER_SIGN.test(token.raw) ? null : marked(isBold ? "" : "*", inner(token, true));
    case "em":
      return marked("_", inner(token));
    case "codespan":
      return markup === "whatsapp" ? null : token.text;
    case "code":
      return token.lang?.includes(" ") ? null : marked("```", token.text);
    case "link":
    case "image": {
      if (!/^!?\[/.test(token.raw) || !token.href || (token.type === "link" && !token.text)) return null;
      const url = token.href.replace(/^mailto:/, "");
      return (token.text && token.text !== url ? `${inner(token)} (${url})` : url) + titleOf(token).join("");
    }
    case "escape":
      return ESCAPABLE.includes(token.text) ? token.text : null;
    default:
      return null;
  }
}

/** The text as a channel receives it. The server decides (`crates/channel-adapters/src/render/markdown.rs`). */
export function toMarkup(text: string, markup: Markup): string {
  const source = parse(text) && protect(text);
  return source ? restore(rewrite(source, lex(source), markup, false)) : text;
}
