/** What a site asks for: attributes of its script tag, or the same names in the script's address where a tag manager drops attributes. */

export interface Settings {
  /** Where the node is that serves the script. */
  origin: URL;
  service: string;
  /** On the button; an icon without words if the site gives none. */
  label: string;
  title: string;
  language: string;
  accent: string;
  theme: string;
  /** `start` puts the button at the other side. */
  side: string;
}

/** The server replaces this expression with the stored style of each service, by the hash of its name. */
const STYLES = (window as { holdfastButtonStyles?: Record<number, [accent: string, side: string]> }).holdfastButtonStyles;

const fnv1a = (name: string): number =>
  [...name].reduce((hash, char) => Math.imul(hash ^ char.charCodeAt(0), 0x01000193) >>> 0, 0x811c9dc5);

export function read(script: HTMLScriptElement): Settings {
  const origin = new URL(script.src);
  const ask = (name: string) => script.dataset[name] ?? origin.searchParams.get(name) ?? "";
  const service = ask("service") || "support";
  const [accent = "", side = ""] = STYLES?.[fnv1a(service)] ?? [];
  return {
    origin,
    service,
    label: ask("label"),
    title: ask("title"),
    language: ask("language"),
    accent: ask("accent") || accent,
    theme: ask("theme"),
    side: ask("side") || side,
  };
}

/** The script that runs; a module or a tag manager's copy does not know itself. */
export function ownScript(): HTMLScriptElement | null {
  const own = document.currentScript as HTMLScriptElement | null;
  return own?.src ? own : ([...document.querySelectorAll<HTMLScriptElement>('script[src*="/chat.js"]')].pop() ?? null);
}

/** The address of the customer's page for these settings. */
export function address({ origin, ...settings }: Settings): string {
  const page = new URL("chat", origin);
  page.search = "";
  for (const name of ["service", "title", "language", "accent", "theme"] as const) {
    if (settings[name]) page.searchParams.set(name, settings[name]);
  }
  return page.href;
}
