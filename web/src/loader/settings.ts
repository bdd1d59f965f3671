/**
 * Reads the widget's settings from the script tag's attributes. Some tag managers drop attributes, so the
 * settings can also be query parameters of the script's URL.
 */

export interface Settings {
  /** The URL of the script. */
  origin: URL;
  service: string;
  /** The button's text. If the text is empty, the button shows only an icon. */
  label: string;
  title: string;
  language: string;
  accent: string;
  theme: string;
  /**
   * The side of the window on which the button appears. On a left-to-right page, the value "start" means the
   * left side, and any other value means the right side.
   */
  side: string;
}

/**
 * The configured button style of each service, keyed by the `fnv1a` hash of the service's name. The server
 * replaces the expression `window.holdfastButtonStyles` with the actual styles when it serves this script.
 */
const STYLES = (window as { holdfastButtonStyles?: Record<number, [accent: string, side: string]> }).holdfastButtonStyles;

const fnv1a = (name: string): number =>
  [...name].reduce((hash, char) => Math.imul(hash ^ char.charCodeAt(0), 0x01000193) >>> 0, 0x811c9dc5);

export function readSettings(script: HTMLScriptElement): Settings {
  const origin = new URL(script.src);
  const option = (name: string) => script.dataset[name] ?? origin.searchParams.get(name) ?? "";
  const service = option("service") || "support";
  const [accent = "", side = ""] = STYLES?.[fnv1a(service)] ?? [];
  return {
    origin,
    service,
    label: option("label"),
    title: option("title"),
    language: option("language"),
    accent: option("accent") || accent,
    theme: option("theme"),
    side: option("side") || side,
  };
}

/**
 * Finds this script's element. `currentScript` alone is not enough: it is null in a module, and it has no
 * `src` when a tag manager has copied the script.
 */
export function ownScript(): HTMLScriptElement | null {
  const own = document.currentScript as HTMLScriptElement | null;
  return own?.src ? own : ([...document.querySelectorAll<HTMLScriptElement>('script[src*="/chat.js"]')].pop() ?? null);
}

/** The address of the customer's page for these settings. */
export function chatUrl({ origin, ...settings }: Settings): string {
  const page = new URL("chat", origin);
  page.search = "";
  for (const name of ["service", "title", "language", "accent", "theme"] as const) {
    if (settings[name]) page.searchParams.set(name, settings[name]);
  }
  return page.href;
}
