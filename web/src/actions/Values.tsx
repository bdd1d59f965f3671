/** An action's arguments or result. They may come from a customer or a model, so they are never Markdown or links. */

import { t } from "./i18n.ts";
import { isObject, keyTitle } from "./parameters.ts";

import "./actions.css";

const DEPTH_MAX = 3;

/** Direction overrides are spelled out, because they could make 19 look like 91. */
export function plainText(value: unknown): string {
  if (typeof value === "boolean") return t(value ? "yes" : "no");
  if (value === null || value === "") return "–";
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return text.replace(/[\u202a-\u202e\u2066-\u2069]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`);
}

interface ValuesProps {
  value: unknown;
  /** Replaces the titles that are derived from an object's keys. */
  labels?: ReadonlyMap<string, string>;
  depth?: number;
}

export function Values({ value, labels, depth = 0 }: ValuesProps) {
  if (depth >= DEPTH_MAX || !(isObject(value) || Array.isArray(value))) return <bdi class="action-value">{plainText(value)}</bdi>;
  if (Array.isArray(value)) {
    return (
      <ul class="action-list">
        {value.map((item, index) => (
          <li key={index}>
            <Values value={item} depth={depth + 1} />
          </li>
        ))}
      </ul>
    );
  }
  const keys = [...new Set([...(labels?.keys() ?? []), ...Object.keys(value)])].filter((key) => Object.hasOwn(value, key));
  return (
    <dl class="action-values">
      {keys.map((key) => (
        <div key={key}>
          <dt>{labels?.get(key) ?? plainText(keyTitle(key))}</dt>
          <dd>
            <Values value={value[key]} depth={depth + 1} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
