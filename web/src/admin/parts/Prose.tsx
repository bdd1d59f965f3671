/** The server's descriptions and messages. */

import { tAdmin as t, translatedHelp } from "../i18n.ts";
import type { Schema } from "../model/schema.ts";
import type { Path } from "../model/values.ts";

/** Text in which backticks mark code. The server writes English. */
export function Prose({ text, lang = "en" }: { text: string; lang?: string }) {
  const parts = text.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
  return <span lang={lang}>{parts.map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</span>;
}

/** Keys whose control differs from what the file has, so that the schema's description does not fit. */
const OWN_HELP: Record<string, Parameters<typeof t>[0]> = {
  "agent.password_hash": "help.password",
  "key.key_sha256": "help.key",
  "hours.open": "help.open",
};

/** Drops an example of TOML syntax, and names a table as the console does. */
const forForms = (description: string): string =>
  description.replace(/: `\{ [^`]*\}`\.$/, ".").replaceAll("name of the table", "name of the entry");

function localHelp(section: string, path: Path): string | undefined {
  const [key, parent = section] = path.filter((part) => !/^\d+$/.test(part)).reverse();
  const help = translatedHelp.value;
  if (key === undefined) return help[section];
  const own = OWN_HELP[`${parent}.${key}`];
  return own ? t(own) : (help[`${parent}.${key}`] ?? help[`*.${key}`]);
}

/** The description of a key, or with an empty path of a section. */
export function Help({ section, path, schema }: { section: string; path: Path; schema: Schema }) {
  const own = localHelp(section, path);
  const variant = schema["x-description"];
  return (
    <p class="soft">
      {own ? <Prose text={own} lang={document.documentElement.lang} /> : <Prose text={forForms(schema.description ?? "")} />}{" "}
      {variant && <Prose text={variant} />}
    </p>
  );
}
