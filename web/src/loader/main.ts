/**
 * `<script src="https://HOST/chat.js" data-service="support"></script>` adds a chat to any site: a button,
 * and a frame with the customer's page. It reads nothing of the site except, for a service with `track_page`,
 * its origin and path. The site cannot read the conversation.
 *
 * The frame is a child of the root element, so the conversation keeps running when a site replaces its body,
 * as Turbo and Astro do. The button is then added again.
 */

import { subjectHash } from "../../client/src/index.ts";
import { chatUrl, ownScript, readSettings, type Settings } from "./settings.ts";
import { icon, paintButton, placeFrame } from "./style.ts";

type Listener = (detail?: unknown) => void;
type Message = Record<string, unknown>;

/** The time of a reset that no frame has confirmed. A site usually leaves the page right after a sign-out. */
const RESET_KEY = "holdfast.site.reset";
/** The hash of the last customer that a frame has confirmed. */
const CUSTOMER_KEY = "holdfast.site.customer";
/** How often a tab without a running chat loads the hidden frame to look for unread replies. */
const CHECK_EVERY_MS = 300_000;

/** Reads the site's storage, after writing `value` if given. It is empty where the site forbids storage. */
function stored(area: "localStorage" | "sessionStorage", key: string, value?: string): string {
  try {
    if (value) window[area].setItem(key, value);
    if (value === "") window[area].removeItem(key);
    return window[area].getItem(key) ?? "";
  } catch {
    return "";
  }
}

/** Creates the button and the frame, and returns the API of `window.Holdfast`. */
function createWidget(settings: Settings) {
  const host = document.createElement("div");
  const button = document.createElement("button");
  const labelSpan = document.createElement("span");
  let sentMessages: Message[] = [];
  const listeners: [string, Listener][] = [];
  let frame: HTMLIFrameElement | undefined;
  let isReady = false;
  let isOpen = false;
  let hasPeek = false;
  let unread = 0;
  let tries = 0;
  let resetAt = "";
  let tracking: ReturnType<typeof setInterval> | undefined;

  const key = (name: string) => `holdfast.${name}.${settings.service}`;
  const remember = (name: string, value: boolean) => stored("sessionStorage", key(name), value ? "1" : "");
  const recall = (name: string) => !!stored("sessionStorage", key(name));
  /** True once per tab and interval, for each reason to check. */
  const isDue = (reason: "kept" | "identified") => {
    const interval = `${Math.floor(Date.now() / CHECK_EVERY_MS)}`;
    return stored("sessionStorage", key(reason)) !== interval && !!stored("sessionStorage", key(reason), interval);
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
  /** Sends a call of the site to the frame, and keeps it for every later frame. */
  const send = (message: Message) => {
    message["at"] = Date.now();
    sentMessages.push(message);
    post(message);
  };
  const pendingReset = () => Number(resetAt || stored("localStorage", RESET_KEY));
  const postReset = () => pendingReset() && post({ holdfast: "reset", at: pendingReset() });
  /** Only a frame can delete the previous customer's chat. It is invisible until it has done so. */
  const changeCustomer = () => {
    if (!frame) load();
    else frame.style.opacity = "0";
    show();
  };

  const show = () => {
    const label = settings.label || "Chat with us";
    if (frame) {
      frame.title = label;
      placeFrame(frame, isOpen ? "open" : hasPeek ? "peek" : "closed", settings);
    }
    // The chat has its own close button. Until it has loaded, the launcher stays visible to close it.
    paintButton(button, settings, !isOpen || !isReady);
    button.setAttribute("aria-expanded", `${isOpen}`);
    button.setAttribute("aria-label", label + (unread ? ` (${unread})` : ""));
    labelSpan.textContent = `${settings.label}${unread ? ` (${unread})` : ""}`.trim();
  };
  const load = () => {
    const own = frame ?? document.createElement("iframe");
    own.name = "holdfast-loader";
    own.allow = "autoplay";
    own.src = chatUrl(settings);
    frame = own;
    isReady = false;
    attach();
    // During a rolling upgrade a node may lack one of the page's files, so loading is retried.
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
    // A running chat stays connected on the next page, and a returning customer's may have unread replies.
    const hasReturned = stored("localStorage", key("kept")) && isDue("kept");
    if (isOpen || recall("talking") || recall("unread") || hasReturned || pendingReset()) load();
    attach();
    show();
  };

  const handlers: Record<string, (data: Message) => void> = {
    ready: () => {
      isReady = true;
      postReset();
      sentMessages.forEach(post);
      // The frame shows nothing that it has stored before this message.
      post({ holdfast: "shown", on: isOpen });
    },
    reset: () => {
      resetAt = stored("localStorage", RESET_KEY, "");
    },
    customer: ({ hash }) => {
      stored("localStorage", CUSTOMER_KEY, `${hash}`);
      if (frame) frame.style.opacity = "";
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
      const before = unread;
      unread = Number(count) || 0;
      // Every frame starts at 0, so only a count that falls to 0 means that the messages were read.
      if (unread || before) remember("unread", unread > 0);
      emit("unread", unread);
    },
    kept: ({ on }) => {
      stored("localStorage", key("kept"), on ? "1" : "");
      if (!on) remember("unread", false);
    },
    talking: ({ on }) => {
      if (!!on !== recall("talking")) emit(on ? "started" : "ended");
      remember("talking", !!on);
    },
  };
  addEventListener("message", ({ origin, source, data }) => {
    if (!frame || source !== frame.contentWindow || origin !== settings.origin.origin) return;
    handlers[data?.holdfast]?.(data);
    show();
  });

  // The shadow root isolates the button's styles from the site's.
  host.attachShadow({ mode: "open" }).append(button);
  button.type = "button";
  button.append(icon(), labelSpan);
  button.onclick = () => toggle(!isOpen);
  addEventListener("resize", show);
  addEventListener("DOMContentLoaded", attach);
  // Adds the button and the frame again if the site removes them.
  const watch = new MutationObserver(attach);
  for (const node of [document, document.documentElement]) watch.observe(node, { childList: true });
  begin();

  return {
    open: () => toggle(true),
    close: () => toggle(false),
    /** Identifies the visitor by a signed `{token}`, or prefills the form with `{name, email, phone}`. */
    identify: (known: Message) => {
      const last = stored("localStorage", CUSTOMER_KEY);
      if (last && known?.["token"] && last !== subjectHash(`${known["token"]}`)) changeCustomer();
      // The customer may have a chat on another device.
      if (known?.["token"] && isDue("identified") && !frame) {
        load();
        show();
      }
      send({ holdfast: "identify", known });
    },
    /** Signs the customer out of the chat in every tab. The conversation stays open on the server. */
    reset: () => {
      sentMessages = [];
      remember("identified", false);
      resetAt = `${Date.now()}`;
      stored("localStorage", RESET_KEY, resetAt);
      changeCustomer();
      postReset();
    },
    /** Sets userdata for agents, such as `{order: "4711"}`. */
    set: (data: Message) => send({ holdfast: "set", data }),
    /**
     * Calls back on `open`, `close`, `unread`, `started` and `ended`. Returns the function that unsubscribes.
     */
    on: (name: string, listener: Listener) => {
      const entry: [string, Listener] = [name, listener];
      listeners.push(entry);
      return () => void listeners.splice(listeners.indexOf(entry), 1);
    },
    /** Running the script tag again changes nothing, unless it names another service. */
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

type Widget = ReturnType<typeof createWidget>;
type Call = [name: Exclude<keyof Widget, "use">, ...given: never[]];
const page = window as unknown as { Holdfast?: Widget | Call[] };
const script = ownScript();
const known = page.Holdfast;
const queuedCalls = Array.isArray(known) ? known : [];

if (script && known && !Array.isArray(known)) known.use(readSettings(script));
else if (script) {
  const created = createWidget(readSettings(script));
  page.Holdfast = created;
  // Runs the calls that the site queued before this script loaded: `(window.Holdfast ||= []).push(["open"])`.
  for (const [name, ...given] of queuedCalls) (created[name] as (...given: never[]) => unknown)(...given);
}
