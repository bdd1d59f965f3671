/** Presents names from the configuration and from server messages to people. */

/** The configured title, or else the name as words: `money_back` becomes "Money back". */
export function displayTitle(name: string, title = name): string {
  if (title && title !== name) return title;
  const words = name.replaceAll("_", " ").trim();
  return words.charAt(0).toLocaleUpperCase() + words.slice(1);
}

/** A server message with quotation marks in place of the backticks around names. */
export const quoteNames = (message: string): string => message.replace(/`([^`]*)`/g, "“$1”");
