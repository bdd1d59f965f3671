/** Downloads search results and transcripts as files. */

import { signal } from "@preact/signals";
import type { RecordHead } from "../../api/index.ts";
import type { UrlQuery } from "../../staff/address.ts";
import { me } from "../../staff/index.ts";
import { base, Problem, wait } from "../../transport/index.ts";
import { buildQuery } from "./search.ts";

const PAGE_SIZE = 500;
/** The maximum number of rows in a file. Spreadsheet programs have a similar row limit. */
const ROWS_MAX = 1_000_000;

/** The number of rows that have been downloaded so far, or null if no download is running. */
export const saving = signal<{ rows: number } | null>(null);

/** Sends a GET request, and retries it after a temporary failure. */
async function get(path: string): Promise<Response> {
  for (let attempt = 1; ; attempt += 1) {
    const headers = { Authorization: `Bearer ${me.peek()?.token ?? ""}` };
    const response = await fetch(new URL(path, base), { headers }).catch(() => null);
    if (response?.ok) return response;
    if (response && response.status < 500 && response.status !== 429) {
      throw new Problem(response.status, await response.json().catch(() => null));
    }
    if (attempt === 8) throw new Problem(response?.status ?? 0);
    await wait(250 * 2 ** attempt);
  }
}

function download(parts: string[], type: string, name: string): void {
  const address = URL.createObjectURL(new Blob(parts, { type }));
  const link = Object.assign(document.createElement("a"), { href: address, download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

/** Removes the header row. The server repeats that row on every CSV page. */
export const withoutHeader = (table: string): string => table.slice(table.indexOf("\n") + 1);

const countRows = (table: string): number => table.split("\n").length - 1;

/**
 * Downloads all search results as one file. Returns false if the download is canceled. To cancel it, set the
 * signal `saving` to null. Throws a `RangeError` if the file would be incomplete.
 */
export async function saveList(asked: UrlQuery, kind: "csv" | "json"): Promise<boolean> {
  const own = { rows: 0 };
  saving.value = own;
  const params = buildQuery(asked);
  params.set("limit", String(PAGE_SIZE));
  params.set("format", kind);
  params.set("exact_total", "false");
  const parts: string[] = [];
  try {
    for (let cursor: string | null = null, first = true; first || cursor; first = false) {
      if (cursor) params.set("cursor", cursor);
      const response = await get(`v1/records?${params}${first && kind === "csv" ? "&bom=true" : ""}`);
      if (saving.value === null) return false;
      let rows: number;
      if (kind === "csv") {
        const table = await response.text();
        // `text()` strips the byte order mark. Restore it, because spreadsheets need it to detect UTF-8.
        parts.push(first ? `\ufeff${table}` : withoutHeader(table));
        rows = countRows(table) - 1;
        cursor = response.headers.get("x-next-cursor");
      } else {
        const page = (await response.json()) as { records: RecordHead[]; cursor: string | null };
        parts.push(...page.records.map((head) => JSON.stringify(head)));
        rows = page.records.length;
        cursor = page.cursor;
      }
      saving.value = { rows: saving.value.rows + rows };
      if (cursor && saving.value.rows >= ROWS_MAX) throw new RangeError("too many rows");
    }
    if (kind === "csv") download(parts, "text/csv;charset=utf-8", "conversations.csv");
    else download(["[\n", parts.join(",\n"), "\n]\n"], "application/json", "conversations.json");
    return true;
  } finally {
    saving.value = null;
  }
}

/** Downloads one transcript in the server's format. */
export async function saveTranscript(session: string, kind: "json" | "xml"): Promise<void> {
  const response = await get(`v1/records/${session}/transcript?format=${kind}`);
  download([await response.text()], response.headers.get("Content-Type") ?? "", `conversation-${session}.${kind}`);
}
