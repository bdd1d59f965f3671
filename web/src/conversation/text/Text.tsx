/** Message text with clickable links and, for bots and staff, Markdown. It builds elements, never HTML. */

import { signal } from "@preact/signals";
import { type ComponentChildren, h } from "preact";
import { useMemo } from "preact/hooks";
import { base } from "../../transport/base.ts";
import { linkify, misleads, safeHref } from "./links.ts";
import type { Markup, Node } from "./markdown.ts";

import "./text.css";

type Parser = typeof import("./markdown.ts");

const parser = signal<Parser | null>(null);
const LOAD_ATTEMPTS = 8;
let loading: Promise<void> | undefined;

async function load(): Promise<void> {
  for (let attempt = 0; attempt < LOAD_ATTEMPTS && !parser.peek(); attempt += 1) {
    // Browsers remember a failed import, so each retry needs another URL.
    const url = new URL(`assets/markdown.js${attempt ? `?retry=${Date.now()}` : ""}`, base).href;
    try {
      parser.value = await (import.meta.env.PROD ? (import(/* @vite-ignore */ url) as Promise<Parser>) : import("./markdown.ts"));
    } catch {
      await new Promise((retry) => setTimeout(retry, 50 * 2 ** attempt));
    }
  }
  loading = undefined;
}

/** Loads the Markdown parser. Until it arrives, messages are shown as text with links. */
export function loadMarkdown(): Promise<void> {
  if (parser.peek()) return Promise.resolve();
  loading ??= load();
  return loading;
}

function Link({ href, dir, children }: { href: string; dir?: "ltr"; children: ComponentChildren }) {
  return (
    <a href={href} title={href} dir={dir} target="_blank" rel="noopener noreferrer nofollow">
      {children}
    </a>
  );
}

/** Plain text with its addresses as links. */
export function LinkedText({ text }: { text: string }) {
  const spans = useMemo(() => linkify(text), [text]);
  return (
    <>
      {spans.map((span, at) =>
        typeof span === "string" ? (
          span
        ) : (
          <Link key={at} href={span.href} dir="ltr">
            {span.text}
          </Link>
        ),
      )}
    </>
  );
}

function renderNode(node: Node, inLink = false): ComponentChildren {
  if (typeof node === "string") return inLink ? node : <LinkedText text={node} />;
  const { tag, children, value } = node;
  const href = tag === "a" && !inLink ? safeHref(node.href ?? "") : null;
  if (tag === "hr") return <hr />;
  if (href && misleads(flatten(node), href)) {
    const target = (
      <Link href={href} dir="ltr">
        {href.replace(/^mailto:/, "")}
      </Link>
    );
    return [flatten(node), " (", target, ")"];
  }
  const inner = children.map((child) => renderNode(child, inLink || href !== null));
  if (href) return <Link href={href}>{inner}</Link>;
  // A picture that was pasted into an email is one of its files.
  if (/^file:\d+$/.test(node.href ?? "")) return ["[", inner, "]"];
  // A target that cannot be a link, such as a phone number, stays readable.
  if (tag === "a") return inLink || !node.href || node.href === flatten(node) ? inner : [inner, ` (${node.href})`];
  return h(tag as "li", tag === "code" || tag === "pre" ? { dir: "ltr" } : { value }, inner);
}

export function Text({ text, markdown }: { text: string; markdown: boolean }) {
  const parse = markdown ? parser.value?.parse : undefined;
  const content = useMemo(() => parse?.(text)?.map((node) => renderNode(node)) ?? <LinkedText text={text} />, [text, parse]);
  return (
    <div class="text" dir="auto">
      {content}
    </div>
  );
}

const flatten = (node: Node): string =>
  typeof node === "string" ? node : node.children.map(flatten).join("") + (["p", "li", "pre"].includes(node.tag) ? " " : "");

/** A Markdown message without its markup, for one-line previews. */
export const withoutMarkup = (text: string): string => parser.value?.parse(text)?.map(flatten).join("").trim() ?? text;

/** A Markdown message in a channel's markup. */
export const inMarkup = (text: string, markup: Markup): string => parser.value?.toMarkup(text, markup) ?? text;
