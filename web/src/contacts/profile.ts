/** Combines and compares the attributes and history of contacts. Pure. */

import type { Contact, ContactIdentifier, HistoryEntry } from "../api/index.ts";

export type Attributes = Readonly<Record<string, string>>;

/** Attributes that staff set win over those of the shown conversation, and these over the newest one's. */
export const attributesOf = (contact: Contact, conversation: Attributes = {}): Attributes => ({
  ...contact.conversation_attributes,
  ...conversation,
  ...contact.attributes,
});

/** Whether an attribute only repeats an identifier, perhaps in another spelling. */
export function repeatsIdentifier(key: string, value: string, identifiers: readonly ContactIdentifier[]): boolean {
  const kind = key === "mail" ? "email" : key;
  const digits = value.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, "");
  const folded = value.trim().normalize("NFKC").toLowerCase();
  return identifiers.some(
    (known) =>
      known.kind === kind && (kind === "phone" ? digits.length > 5 && known.value.endsWith(digits) : known.value === folded),
  );
}

/** The attributes to which two contacts give different values. */
export function conflicts(first: Attributes, second: Attributes): { key: string; values: [string, string] }[] {
  return Object.entries(first).flatMap(([key, value]) => {
    const other = Object.hasOwn(second, key) ? second[key] : undefined;
    return other === undefined || other === value ? [] : [{ key, values: [value, other] as [string, string] }];
  });
}

/** The edit that turns `before` into `rows`. An empty value removes its attribute. */
export function attributeChanges(before: Attributes, rows: readonly { key: string; value: string }[]) {
  const after = new Map(rows.map(({ key, value }) => [key.trim(), value.trim()] as const).filter(([key, value]) => key && value));
  return {
    set: Object.fromEntries([...after].filter(([key, value]) => before[key] !== value)),
    remove: Object.keys(before).filter((key) => !after.has(key)),
  };
}

export const isOpen = ({ record }: HistoryEntry): boolean => record !== undefined && record.ended === null;

/** Open conversations first, otherwise in the server's order, without the one that the page shows. */
export function orderHistory(entries: readonly HistoryEntry[], shown = ""): HistoryEntry[] {
  const others = entries.filter(({ record }) => record?.session !== shown);
  return [...others.filter(isOpen), ...others.filter((entry) => !isOpen(entry))];
}
