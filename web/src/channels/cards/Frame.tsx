/**
 * Shows the HTML of an email in an empty page whose policy allows no script and no request. This is the only
 * place where the pages insert markup that they did not write.
 */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { ConversationView } from "../../conversation/index.ts";
import { base } from "../../transport/index.ts";
import { tChannel } from "../i18n.ts";
import { repairContrast } from "./contrast.ts";
import { type FoldedText, fold } from "./fold.ts";

/** What a filled frame shows. */
export interface FrameState {
  isFolded: boolean;
  hasRemotePictures: boolean;
  /** The `seq` of each file that appears as a picture. */
  files: number[];
}

/** A taller email scrolls. */
const HEIGHT_MAX = 20_000;
/** A wide email shrinks down to this, and then scrolls. */
const ZOOM_MIN = 0.6;
/** An email with colors of its own was designed for white paper. */
const COLORED_SELECTOR = '[color], [bgcolor], [style*="color"], [style*="background"], img[src]';
/** The server removes these, but not from an import. Browsers open connections for them despite the policy. */
const CONNECTING_SELECTOR = "link, meta, base, iframe, object, embed, form";
const STYLE = `
  html { color-scheme: light dark; color: light-dark(#132023, #e4eced); font: 14px/1.45 system-ui, sans-serif; }
  html.paper { color-scheme: only light; background: #fff; }
  body { display: flow-root; margin: 0; padding: 10px 14px; overflow-wrap: break-word; }
  body > :first-child { margin-top: 0; }
  body > :last-child { margin-bottom: 0; }
  p[class^="Mso"] { margin: 0; }
  pre { white-space: pre-wrap; }
  img { max-width: 100% !important; height: auto; }
  blockquote:not([style]) { margin: 4px 0; padding-inline-start: 10px; border-inline-start: 2px solid #76878a; }
  .missing { display: inline-block; padding: 1px 6px; border: 1px dashed #76878a; border-radius: 4px;
    font: 12px/1.45 system-ui, sans-serif; }`;

interface FrameProps {
  html: string;
  model: ConversationView;
  /** Absent if the whole email is shown. */
  folded: FoldedText | undefined;
  showsRemote: boolean;
  shown: Signal<FrameState | null>;
}

/** Downloads each attached picture once. Only a type that cannot run scripts becomes a URL of this origin. */
function usePictures(model: ConversationView): (seq: number) => Promise<string | undefined> {
  const urls = useMemo(() => new Map<number, Promise<string | undefined>>(), [model]);
  useEffect(
    () => () => {
      for (const url of urls.values()) void url.then((it) => it && URL.revokeObjectURL(it));
    },
    [urls],
  );
  const load = async (seq: number) => {
    const link = await model.files?.link(seq);
    const response = link?.shown ? await fetch(link.url) : undefined;
    return response?.ok ? URL.createObjectURL(await response.blob()) : undefined;
  };
  return (seq) => {
    const url = urls.get(seq) ?? load(seq).catch(() => undefined);
    urls.set(seq, url);
    return url;
  };
}

function markMissing(picture: HTMLImageElement): void {
  const isPixel = ["width", "height"].some((name) => /^[01](px)?$/.test(picture.getAttribute(name) ?? ""));
  const mark = Object.assign(picture.ownerDocument.createElement("span"), { className: "missing" });
  mark.textContent = picture.alt.trim() || tChannel("card.picture");
  picture.replaceWith(...(isPixel ? [] : [mark]));
}

function resize(frame: HTMLIFrameElement, { body, documentElement: root }: Document): void {
  body.style.zoom = "";
  body.style.zoom = `${Math.max(ZOOM_MIN, Math.min(1, root.clientWidth / root.scrollWidth || 1))}`;
  const scrollbar = root.scrollWidth > root.clientWidth ? frame.clientHeight - root.clientHeight : 0;
  const height = Math.ceil(root.getBoundingClientRect().height) + scrollbar;
  root.style.overflowY = height > HEIGHT_MAX ? "auto" : "hidden";
  frame.style.height = `${Math.min(height, HEIGHT_MAX)}px`;
}

export function Frame({ html, model, folded, showsRemote, shown }: FrameProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  const page = useSignal<Document | null>(null);
  const pictureUrl = usePictures(model);
  const { value: events } = model.events;
  const gone = new Set(events.flatMap((event) => (event.type === "file_gone" ? [event.of] : [])));
  // A file's id contains its hash. A repeated picture is only in the first email that had it.
  const files = events.flatMap((event) =>
    event.type === "notice" && event.kind === "file" && !gone.has(event.seq) ? [event] : [],
  );
  const src = new URL(showsRemote ? "email-frame-with-pictures" : "email-frame", base).href;

  useEffect(() => {
    const { current } = frame;
    const { value: inner } = page;
    if (!current || inner?.URL !== src) return;
    // The content of a template loads nothing.
    const template = Object.assign(inner.createElement("template"), { innerHTML: html });
    const { content } = template;
    for (const element of content.querySelectorAll(CONNECTING_SELECTOR)) element.remove();
    const state: FrameState = { isFolded: !!folded && fold(content, folded), hasRemotePictures: false, files: [] };
    for (const link of content.querySelectorAll("a")) Object.assign(link, { target: "_blank", title: link.href });
    for (const body of content.querySelectorAll<HTMLElement>("div[bgcolor]"))
      body.style.backgroundColor ||= body.getAttribute("bgcolor") ?? "";
    inner.documentElement.className = content.querySelector(COLORED_SELECTOR) ? "paper" : "";
    for (const picture of content.querySelectorAll("img")) {
      const [, hash, remote] = /^(?:cid:(\w{64})|https?:(.+))$/is.exec(picture.getAttribute("src")?.trim() ?? "") ?? [];
      const file = hash
        ? files.findLast(({ file, mime }) => file.includes(hash) && /^image\/(png|jpeg|gif|webp)$/.test(mime))
        : undefined;
      picture.removeAttribute("src");
      state.hasRemotePictures ||= !!remote;
      if (remote && showsRemote) Object.assign(picture, { referrerPolicy: "no-referrer", src: `https:${remote}` });
      else if (!file) markMissing(picture);
      else void pictureUrl(file.seq).then((url) => (url ? picture.setAttribute("src", url) : markMissing(picture)));
      if (file) state.files.push(file.seq);
    }
    inner.head.replaceChildren(
      // Looking up a link's host would tell its owner that the email was opened.
      Object.assign(inner.createElement("meta"), { httpEquiv: "x-dns-prefetch-control", content: "off" }),
      Object.assign(inner.createElement("style"), { textContent: STYLE }),
    );
    inner.body.dir = "auto";
    inner.body.replaceChildren(content);
    if (inner.documentElement.className) repairContrast(inner.body);
    resize(current, inner);
    shown.value = state;
    let request = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(() => resize(current, inner));
    });
    observer.observe(current);
    observer.observe(inner.documentElement);
    return () => {
      cancelAnimationFrame(request);
      observer.disconnect();
    };
  }, [page.value, html, folded?.join("\0"), files.map(({ seq }) => seq).join()]);
  useEffect(
    () => () => {
      shown.value = null;
    },
    [],
  );

  return (
    <iframe
      // A new element, because a navigation would add an entry to the browser's history.
      key={src}
      ref={frame}
      class="email-frame"
      title={tChannel("card.frame")}
      src={src}
      sandbox="allow-same-origin allow-popups allow-popups-to-escape-sandbox"
      referrerpolicy="no-referrer"
      onLoad={({ currentTarget }) => (page.value = currentTarget.contentDocument)}
    />
  );
}
