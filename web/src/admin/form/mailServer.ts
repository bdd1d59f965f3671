/** Converts between a mail server's URL and its host, port and encryption. Pure. */

export const ENCRYPTIONS = ["tls", "starttls", "none"] as const;
export type Protocol = "imap" | "smtp";

export interface Server {
  host: string;
  /** Empty for the usual one. */
  port: string;
  encryption: (typeof ENCRYPTIONS)[number];
}

export const PORTS = {
  imap: { tls: "993", starttls: "143", none: "143" },
  smtp: { tls: "465", starttls: "587", none: "25" },
};

/** Nothing for a URL that says more, such as one with credentials. */
export function readServer(protocol: Protocol, url: string): Server | undefined {
  if (!url) return { host: "", port: "", encryption: protocol === "imap" ? "tls" : "starttls" };
  const [, scheme, host, port = "", tls] =
    /^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(url) ?? [];
  if (!host || (scheme === "smtp" && !tls)) return undefined;
  return { host, port, encryption: scheme === `${protocol}s` ? "tls" : tls === "none" ? "none" : "starttls" };
}

export function writeServer(protocol: Protocol, { host, port, encryption }: Server): string | undefined {
  const name = host.trim();
  if (!name || /^(\w+:\/\/|file:)/.test(name)) return name || undefined;
  const query = { tls: "", starttls: protocol === "smtp" ? "?tls=required" : "", none: "?tls=none" }[encryption];
  const address = port && !/:\d+$/.test(name) ? `${name}:${port}` : name;
  return `${protocol}${encryption === "tls" ? "s" : ""}://${address}${query}`;
}
