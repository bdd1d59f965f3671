/**
 * `<script src="https://HOST/chat.js" data-service="support"></script>` adds a chat to any site: a button, and a frame with the
 * customer's page. It reads nothing of the site except, for a service with `track_page`, its origin and
 * path. The site cannot read the conversation.
 *
 * The frame hangs on the root of the document and not in its body: a site that puts a new body in place (Turbo, Astro) keeps the running
 * conversation, and the button comes back.
 */

import { address, ownScript, read, type Settings } from "./settings.ts";
import { icon, paintButton, placeFrame } from "./style.ts";

type Listener = (detail?: unknown) => void;
type Message = Record<string, unknown>;

/** Button and frame, and what `window.Holdfast` offers to the site. */
function widget(settings: Settings) {
  const host = document.createElement("div");
  const button = document.createElement("button");
  const words = document.createElement("span");
  const told: Message[] = [];
  const listeners: [string, Listener][] = [];
  let frame: HTMLIFrameElement | undefined;
  let isReady = false;
  let isOpen = false;
  let hasPeek = false;
  let unread = 0;
  let tries = 0;
  let tracking: ReturnType<typeof setInterval> | undefined;

  const key = (name: string) => `holdfast.${name}.${settings.service}`;
  // Where the site forbids storage, the next page begins closed.
  const remember = (name: string, value: boolean) => {
    try {
      sessionStorage.setItem(key(name), value ? "1" : "");
    } catch {}
  };
  const recall = (name: string) => {
    try {
      return !!sessionStorage.getItem(key(name));
    } catch {
      return false;
    }
  };

  const attach = () => {
    if (document.body && !host.isConnected) document.body.append(host);
    if (frame && !frame.isConnected) document.documentElement.append(frame);
  };
  const emit = (name: string, detail?: unknown) => {
    for (const [wanted, listener] of [...listeners]) if (wanted === name) listener(detail);
  };
  const post = (message: Message) => {
    if (isReady) frame?.contentWindow?.postMessage(message, settings.origin.origin);
  };
  /** What a site has told is told again to each new frame. */
  const tell = (message: Message) => {
    told.push(message);
    post(message);
  };

  const show = () => {
    const label = settings.label || "Chat with us";
    if (frame) {
      frame.title = label;
      placeFrame(frame, isOpen ? "open" : hasPeek ? "peek" : "closed", settings);
    }
    // The page has a button of its own to close it; until it is there, ours does it.
    paintButton(button, settings, !isOpen || !isReady);
    button.ariaExpanded = `${isOpen}`;
    button.ariaLabel = label + (unread ? ` (${unread})` : "");
    words.textContent = `${settings.label}${unread ? ` (${unread})` : ""}`.trim();
  };
  const load = () => {
    const own = frame ?? document.createElement("iframe");
    own.allow = "autoplay";
    own.src = address(settings);
    frame = own;
    isReady = false;
    attach();
    // During an upgrade a node may lack a file of the page: it is asked for again.
    setTimeout(() => {
      if (!isReady && frame === own && tries++ < 5) load();
    }, 8000);
  };
  const toggle = (open: boolean) => {
    if (open === isOpen) return;
    isOpen = open;
    hasPeek = false;
    if (open && !frame) load();
    remember("open", open);
    show();
    post({ holdfast: "shown", on: open });
    (open && frame ? frame : button).focus();
    emit(open ? "open" : "close");
  };
  const begin = () => {
    isOpen = recall("open");
    // Who is in a conversation is there on the next page, too: agents see nobody vanish, and the count goes on.
    if (isOpen || recall("talking")) load();
    attach();
    show();
  };

  const heard: Record<string, (data: Message) => void> = {
    ready: () => {
      isReady = true;
      post({ holdfast: "shown", on: isOpen });
      told.forEach(post);
    },
    // Single-page apps navigate without an event that every browser sends, so the address is polled.
    track: () => {
      const report = () => document.hidden || post({ holdfast: "page", page: location.origin + location.pathname });
      clearInterval(tracking);
      tracking = setInterval(report, 1000);
      report();
    },
    close: () => toggle(false),
    open: () => toggle(true),
    peek: ({ on }) => {
      hasPeek = !!on;
    },
    unread: ({ count }) => {
      unread = Number(count) || 0;
      emit("unread", unread);
    },
    talking: ({ on }) => {
      if (!!on !== recall("talking")) emit(on ? "started" : "ended");
      remember("talking", !!on);
    },
  };
  addEventListener("message", ({ origin, source, data }) => {
    if (!frame || source !== frame.contentWindow || origin !== settings.origin.origin) return;
    heard[data?.holdfast]?.(data);
    show();
  });

  // A shadow root keeps the site's styles out and ours in.
  host.attachShadow({ mode: "open" }).append(button);
  button.type = "button";
  button.append(icon(), words);
  button.onclick = () => toggle(!isOpen);
  addEventListener("resize", show);
  addEventListener("DOMContentLoaded", attach);
  // Whatever takes button or frame out of the page, both come back.
  const watch = new MutationObserver(attach);
  for (const node of [document, document.documentElement]) watch.observe(node, { childList: true });
  begin();

  return {
    open: () => toggle(true),
    close: () => toggle(false),
    /** Who the visitor is: `{token}`, a signed identity, or `{name, email, phone}` to fill in the form. */
    identify: (known: Message) => tell({ holdfast: "identify", known }),
    /** What agents should know, such as `{order: "4711"}`. */
    set: (data: Message) => tell({ holdfast: "set", data }),
    /** Calls back on `open`, `close`, `unread`, `started` and `ended`; returns a function that ends it. */
    on: (name: string, listener: Listener) => {
      const entry: [string, Listener] = [name, listener];
      listeners.push(entry);
      return () => void listeners.splice(listeners.indexOf(entry), 1);
    },
    /** A tag that runs again changes nothing, unless it names another service. */
    use: (other: Settings) => {
      if (other.service === settings.service) return;
      settings = other;
      clearInterval(tracking);
      frame?.remove();
      frame = undefined;
      unread = 0;
      begin();
    },
  };
}

type Widget = ReturnType<typeof widget>;
type Call = [name: Exclude<keyof Widget, "use">, ...given: never[]];
const page = window as unknown as { Holdfast?: Widget | Call[] };
const script = ownScript();
const known = page.Holdfast;
const early = Array.isArray(known) ? known : [];

if (script && known && !Array.isArray(known)) known.use(read(script));
else if (script) {
  const made = widget(read(script));
  page.Holdfast = made;
  // What a site asked for before the script was there: `(window.Holdfast ||= []).push(["open"])`.
  for (const [name, ...given] of early) (made[name] as (...given: never[]) => unknown)(...given);
}
