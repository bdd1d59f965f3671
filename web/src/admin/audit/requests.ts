/** Reads the audit log for the filters in the address. */

import type { AuditPage, ProblemDetails } from "../../api/index.ts";
import { serverText } from "../../i18n/server/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import type { UrlQuery } from "../../staff/address.ts";
import { callStaff, me } from "../../staff/me.ts";
import { base, Problem } from "../../transport/index.ts";

export const FILTERS = ["from", "to", "actor", "action", "object"] as const;
export type Filters = Partial<Record<(typeof FILTERS)[number], string>>;

const PAGE_ENTRIES = 100;
/** The server scans a bounded part of the log for each page, so one search may take several requests. */
const MAX_REQUESTS = 20;

/** The start of a local day, `days` after the given one. The server rejects what is not a date. */
function startOfDay(date: string, days: number): string {
  const start = new Date(`${date}T00:00`);
  start.setDate(start.getDate() + days);
  return Number.isNaN(start.getTime()) ? date : start.toISOString();
}

export function queryOf(params: UrlQuery): Filters {
  const query: Filters = Object.fromEntries(FILTERS.flatMap((name) => (params[name] ? [[name, params[name]]] : [])));
  if (query.from) query.from = startOfDay(query.from, 0);
  if (query.to) query.to = startOfDay(query.to, 1);
  return query;
}

/** Up to a page of matches, from `cursor` on. */
export async function search(query: Filters, cursor?: string): Promise<AuditPage> {
  const found: AuditPage = { entries: [], cursor: cursor ?? null };
  for (let requests = 0; requests < MAX_REQUESTS; requests += 1) {
    const paging = { limit: PAGE_ENTRIES - found.entries.length, ...(found.cursor && { cursor: found.cursor }) };
    const page = await callStaff("GET /v1/admin/audit", { query: { ...query, ...paging } });
    found.entries.push(...page.entries);
    found.cursor = page.cursor;
    if (!page.cursor || found.entries.length >= PAGE_ENTRIES) break;
  }
  return found;
}

/** All matches, with the separator that spreadsheets of the browser's locale expect. */
export async function fetchCsv(query: Filters): Promise<Blob> {
  const separator = (1.5).toLocaleString().includes(",") ? "semicolon" : "comma";
  const url = new URL(`v1/admin/audit?${new URLSearchParams({ ...query, format: "csv", bom: "true", separator })}`, base);
  const disconnected = () => Promise.reject(new Problem(0));
  const response = await fetch(url, { headers: { Authorization: `Bearer ${me.peek()?.token ?? ""}` } }).catch(disconnected);
  if (!response.ok) throw new Problem(response.status, await response.json().catch(() => null));
  return response.blob().catch(disconnected);
}

export function auditErrorText(problem: ProblemDetails): string {
  return (problem.code === "malformed_query" && serverText(problem.detail ?? "")) || staffErrorText(problem);
}
