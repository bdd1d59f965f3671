/** The placeholders `{{1}}`, `{{2}}` and so on of an approved template. Pure. */

const PLACEHOLDER = /\{\{\s*(\d+)\s*\}\}/g;

export const placeholderCount = (text: string): number =>
  Math.max(0, ...Array.from(text.matchAll(PLACEHOLDER), ([, number]) => Number(number)));

/** The text as the customer gets it. A placeholder without a value stays visible. */
export const fillTemplate = (text: string, values: readonly string[]): string =>
  text.replace(PLACEHOLDER, (whole, number) => values[Number(number) - 1]?.trim().replace(/\s+/g, " ") || whole);

/** A configured default before a conversation exists. Empty if it needs more than the customer's name. */
export function defaultValue(configured: string, nick: string): string {
  const pieces = configured.split(/\{\{\s*nick\s*\}\}/);
  return pieces.some((piece) => /\{[{%]/.test(piece)) ? "" : pieces.join(nick);
}
