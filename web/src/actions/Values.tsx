/**
 * An action's arguments or result. They may come from a customer or a model, so they are never Markdown. Only a
 * result's value that is a whole `https` URL becomes a link, which shows its host.
 */

import { safeHref } from "../conversation/text/links.ts";
import { t } from "./i18n.ts";
import { isObject, type Json, keyTitle } from "./parameters.ts";

import "./actions.css";

const DEPTH_MAX = 6;
const ROW_CHARACTERS_MAX = 38;

/** Direction overrides are spelled out, because they could make 19 look like 91. */
export function plainText(value: unknown): string {
  if (typeof value === "boolean") return t(value ? "yes" : "no");
  if (value === null || value === "" || (Array.isArray(value) && value.length === 0)) return "–";
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return text.replace(/[\u202a-\u202e\u2066-\u2069]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`);
}

interface ValuesProps {
  value: unknown;
  /** Replaces the titles that are derived from an object's keys. */
  labels?: ReadonlyMap<string, string> | undefined;
  /** Whether it is the other system's response, which may have links and tables. */
  isResult?: boolean;
  depth?: number;
}

const isNested = (value: unknown): value is object =>
  typeof value === "object" && value !== null && Object.keys(value).length > 0;

const linkOf = (value: unknown): string | null =>
  typeof value === "string" && /^https:\/\/\S+$/i.test(value) ? safeHref(value) : null;

export function Values({ value, labels, isResult = false, depth = 0 }: ValuesProps) {
  const href = isResult && linkOf(value);
  if (href) {
    return (
      <a class="action-value" href={href} title={href} target="_blank" rel="noopener noreferrer">
        {new URL(href).host}
      </a>
    );
  }
  if (depth >= DEPTH_MAX || !isNested(value)) return <bdi class="action-value">{plainText(value)}</bdi>;
  const inner = { isResult, depth: depth + 1 };
  if (Array.isArray(value)) {
    const columns = isResult && value.every(isObject) ? columnsOf(value) : [];
    if (columns.length > 0) return <Table rows={value} columns={columns} depth={depth + 1} />;
    return (
      <ul class="action-list">
        {value.map((item, index) => (
          <li key={index}>
            <Values value={item} {...inner} />
          </li>
        ))}
      </ul>
    );
  }
  const fields = new Map(Object.entries(value));
  const keys = [...new Set([...(labels?.keys() ?? []), ...fields.keys()])].filter((key) => fields.has(key));
  return (
    <dl class="action-values">
      {keys.map((key) => (
        <div key={key} class={isNested(fields.get(key)) ? "nested" : undefined}>
          <dt>{labels?.get(key) ?? plainText(keyTitle(key))}</dt>
          <dd>
            <Values value={fields.get(key)} {...inner} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** The first keys with short values, as many as fit side by side in the desk's panel. */
function columnsOf(rows: Json[]): string[] {
  const columns: string[] = [];
  let remainingWidth = ROW_CHARACTERS_MAX;
  for (const key of new Set(rows.flatMap(Object.keys))) {
    const cells = rows.map((row) => row[key] ?? null);
    if (cells.some((cell) => isNested(cell) || linkOf(cell))) continue;
    // A cell can wrap between its words, but a sentence needs the whole width.
    const texts = [keyTitle(key), ...cells.map(plainText)];
    const width = Math.max(...texts.flatMap((text) => text.split(" ")).map(({ length }) => length)) + 1;
    if (width > remainingWidth || texts.some(({ length }) => length > ROW_CHARACTERS_MAX)) continue;
    remainingWidth -= width;
    columns.push(key);
  }
  return columns;
}

/** What has no column follows below its row. */
function Table({ rows, columns, depth }: { rows: Json[]; columns: string[]; depth: number }) {
  return (
    <table class="action-table">
      <thead>
        <tr>
          {columns.map((key) => (
            <th key={key}>{plainText(keyTitle(key))}</th>
          ))}
        </tr>
      </thead>
      {rows.map((row, index) => {
        const rest = Object.entries(row).filter(([key, cell]) => !columns.includes(key) && cell !== null);
        return (
          <tbody key={index}>
            <tr>
              {columns.map((key) => (
                <td key={key}>
                  <bdi>{plainText(row[key] ?? null)}</bdi>
                </td>
              ))}
            </tr>
            {rest.length > 0 && (
              <tr>
                <td colSpan={columns.length}>
                  <Values value={Object.fromEntries(rest)} isResult depth={depth} />
                </td>
              </tr>
            )}
          </tbody>
        );
      })}
    </table>
  );
}
