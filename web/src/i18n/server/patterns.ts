/**
 * Translates messages by their English text, in which `{}` stands for a value. A translation takes the values in
 * order: `{}` copies one, `{*}` translates it as a message of its own, and `{-}` skips it.
 */

/** Longer messages stay in English, which bounds the time for matching. */
const LENGTH_MAX = 600;

const escaped = (text: string) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

export function translatorOf(catalog: Record<string, string>): (message: string) => string {
  // The longest text is the most specific.
  const patterns = Object.entries(catalog)
    .sort(([one], [other]) => other.length - one.length)
    .map(([english, text]) => ({ pattern: new RegExp(`^${english.split("{}").map(escaped).join("(.*?)")}$`, "s"), text }));
  return function translate(message: string): string {
    if (message.length > LENGTH_MAX) return message;
    for (const { pattern, text } of patterns) {
      const values = pattern.exec(message)?.slice(1);
      if (!values) continue;
      return text.replace(/\{([*-]?)\}/g, (_, mode) => {
        const value = values.shift() ?? "";
        return mode === "*" ? translate(value) : mode ? "" : value;
      });
    }
    return message;
  };
}
