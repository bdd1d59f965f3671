/** Changes in words. */

import { tAdmin as t } from "../i18n.ts";
import type { Change } from "../model/api.ts";
import { entrySchema } from "../model/center.ts";
import { isSecret, schemaAt } from "../model/schema.ts";
import type { Path, Value } from "../model/values.ts";
import { entryTitle, pathLabel, valueText } from "../model/words.ts";

/** An import can change thousands of entries. */
const SHOWN_MAX = 50;

interface KeyChangeProps {
  section: string;
  path: Path;
  from: Value | undefined;
  to: Value | undefined;
  /** Whether the entry is new, or the values are not to be shown. */
  only?: "new" | "fact";
}

/** "Offer timeout: 20 seconds instead of 30 seconds" */
export function keyChangeText({ section, path, from, to, only }: KeyChangeProps): string {
  const schema = schemaAt(entrySchema(section), path);
  const values = { label: pathLabel(section, path), from: valueText(schema, from), to: valueText(schema, to) };
  if (only === "fact" || (isSecret(schema) && values.from === values.to)) return t("words.replaced", values);
  if (to === undefined && schema.default === undefined) return t("words.removed", values);
  if (only === "new" || (from === undefined && schema.default === undefined)) return t("words.set", values);
  const isProse = !isSecret(schema) && ["text", "localized"].includes(schema["x-kind"] ?? "");
  return t(isProse ? "words.changedText" : "words.changed", values);
}

function changeText({ section, name, key, kind, from, to, secret }: Change): string {
  const entry = entryTitle({ section, name });
  if (!key) return t(`words.entry.${kind}`, { entry });
  const only = secret || section === "flow" ? "fact" : undefined;
  return `${entry} · ${keyChangeText({ section, path: key.split("."), from: from as Value, to: to as Value, only })}`;
}

/** The changes between two versions, as the server lists them. */
export function ChangeList({ changes, count = changes.length }: { changes: Change[]; count?: number }) {
  return (
    <ul class="admin-words">
      {changes.slice(0, SHOWN_MAX).map((change, index) => (
        <li key={index}>{changeText(change)}</li>
      ))}
      {count > SHOWN_MAX && <li>{t("words.more", { count: count - SHOWN_MAX })}</li>}
    </ul>
  );
}
