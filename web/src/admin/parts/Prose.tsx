/** The server's descriptions and messages, with labels in place of keys. */

import { serverLanguage, serverText } from "../../i18n/server/index.ts";
import type { UrlQuery } from "../../staff/address.ts";
import help from "../i18n/forms-en.ts";
import { tAdmin as t, translatedHelp } from "../i18n.ts";
import { hasOneUnit, schema as root } from "../model/center.ts";
import type { Schema } from "../model/schema.ts";
import { type Part, type Setting, splitMentions } from "../model/settings.ts";
import type { Path } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { choiceLabel, keyLabel, sectionTitle } from "../model/words.ts";
import { Link } from "./Link.tsx";

/** The address of a field. Without the name of an entry, the section's list asks for one. */
export const addressOf = ({ section, path }: Setting, name = ""): UrlQuery => ({
  section,
  ...(name && { name }),
  ...(path.length > 0 && { field: path.join(".") }),
});

interface ProseProps extends Partial<Setting> {
  text: string;
  /** Without it, the text is a message of the server, and is translated here. */
  lang?: string;
  /** The entry that the text is about. */
  name?: string;
  /** Names the settings that it mentions without linking to them. */
  withoutLinks?: boolean;
}

/** Text in which backticks mark keys and other code. */
export function Prose({ text, lang, section = "", path = [], name, withoutLinks: plain }: ProseProps) {
  const written = (lang ? text : serverText(text)).replace(/\[([^\]]+)\]\([^)]+\)/g, "$1");
  const parts = isTechnical.value
    ? written.split("`").map((part, index) => (index % 2 === 1 ? { code: part } : part))
    : splitMentions(root.data.value ?? {}, { section, path }, written);
  const render = (part: Part) => {
    if (typeof part === "string") return part;
    if ("code" in part) return <code>{part.code}</code>;
    if ("choice" in part) return <q>{choiceLabel(part.choice)}</q>;
    const own = part.path.length > 0 ? keyLabel(part.section, part.path) : sectionTitle(part.section);
    const isNamesake = part.section !== section && path.length > 0 && part.path.at(-1) === path.at(-1);
    const label = isNamesake ? `${sectionTitle(part.section)} › ${own}` : own;
    return plain ? <q>{label}</q> : <Link to={addressOf(part, part.section === section ? name : "")}>{label}</Link>;
  };
  return <span lang={lang ?? serverLanguage(text)}>{parts.map(render)}</span>;
}

/** The console's own description, where its control differs from the file, or else the translated one. */
export function localHelp(section: string, path: Path): string | undefined {
  const [key, parent = section === "service_defaults" ? "service" : section] = path
    .filter((part) => !/^\d+$/.test(part))
    .reverse();
  const id = key === undefined ? section : `${parent}.${key}`;
  const candidates = [hasOneUnit.value && `oneUnit:${key ?? section}`, id].map((one) => `help.${one}`);
  const own = candidates.find((one): one is keyof typeof help => Object.hasOwn(help, one));
  return own ? t(own) : (translatedHelp.value[id] ?? translatedHelp.value[`*.${key}`]);
}

/** The description of a key, or with an empty path of a section. */
export function Help({ section, path, schema }: Setting & { schema: Schema }) {
  const own = localHelp(section, path);
  const variant = schema["x-description"];
  const lang = own ? document.documentElement.lang : "en";
  return (
    <p class="soft">
      <Prose withoutLinks section={section} path={path} text={own ?? schema.description ?? ""} lang={lang} />{" "}
      {variant && <Prose withoutLinks section={section} text={variant} />}
    </p>
  );
}
