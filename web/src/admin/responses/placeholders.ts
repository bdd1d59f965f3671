/** Converts between templates and the named placeholders that the editor shows. Other template code stays as it is. */

import { tResponses as t } from "./i18n.ts";

export const VARIABLES = ["first_name", "nick", "agent", "contact.email", "contact.phone"] as const;

export const placeholderName = (variable: (typeof VARIABLES)[number]): string => t(`placeholder.${variable}`);

const PLAIN = /^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/;
const PREFIXED = /^'([ ,:]+)' ~ ([\w.]+) if \2$/;
/** Template code, or a placeholder with its prefix, name and fallback. */
const TOKEN = /\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g;

/** `{{ nick or 'there' }}` becomes `{Customer name|there}`, and `{{ ', ' ~ nick if nick }}` `{, Customer name}`. */
export function toPlaceholders(template: string): string {
  return template.replace(/\{\{([^{}]*)\}\}/g, (code, inner: string) => {
    const [, plain, single, double] = PLAIN.exec(inner.trim()) ?? [];
    const [, prefix = "", prefixed] = PREFIXED.exec(inner.trim()) ?? [];
    const variable = VARIABLES.find((known) => known === (plain ?? prefixed));
    const fallback = single ?? double;
    return variable ? `{${prefix}${placeholderName(variable)}${fallback === undefined ? "" : `|${fallback}`}}` : code;
  });
}

/** The inverse of `toPlaceholders`. */
export function toTemplate(text: string): string {
  return text.replace(TOKEN, (token, prefix?: string, name?: string, fallback?: string) => {
    const variable = VARIABLES.find((known) => placeholderName(known) === name);
    if (!variable) return token;
    if (fallback === undefined) return prefix ? `{{ '${prefix}' ~ ${variable} if ${variable} }}` : `{{ ${variable} }}`;
    const quote = ["'", '"'].find((mark) => !fallback.includes(mark));
    return quote ? `${prefix}{{ ${variable} or ${quote}${fallback}${quote} }}` : token;
  });
}

/** Text in single braces that is no placeholder, such as a misspelled one. Customers would get it as written. */
export const unknownPlaceholders = (template: string): string[] =>
  [...template.matchAll(TOKEN)].map(([token]) => token).filter((token) => !/^\{[{%#]/.test(token));

/** For lists: `Hello, [Customer name]`. */
export const preview = (template: string): string =>
  toPlaceholders(template).replace(TOKEN, (token, prefix, name) =>
    VARIABLES.some((known) => placeholderName(known) === name) ? `${prefix}[${name}]` : token,
  );
