/** Finds pages and settings by their labels, keys and descriptions. */

import { fold } from "../../i18n/fold.ts";
import { tAdmin as t } from "../i18n.ts";
import { schema, sectionSchema } from "../model/center.ts";
import { choicesOf } from "../model/schema.ts";
import { allSettings, schemaOf } from "../model/settings.ts";
import { choiceLabel, groupTitle, isImplied, keyLabel, pathLabel, sectionTitle } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { addressOf, localHelp } from "../parts/Prose.tsx";
import { areas, type NavItem } from "./areas.ts";
import { SYNONYMS } from "./synonyms.ts";

const RESULTS_MAX = 12;

interface Candidate extends NavItem {
  /** Its location in the console. */
  context: string;
  /** Further search terms. */
  words: (string | undefined)[];
}

function candidates(): Candidate[] {
  const root = schema.data.value ?? {};
  const pages = areas().flatMap(({ name, places }) =>
    places.map((place) => ({
      ...place,
      context: t(`area.${name}`),
      words: [place.id, localHelp(place.id, []), sectionSchema(place.id).description],
    })),
  );
  const settings = allSettings(root).filter(({ section, path }) => !isImplied(section, path));
  const fields = settings.map((setting) => {
    const { section, path } = setting;
    const own = schemaOf(root, setting);
    const id = [section, ...path].join(".");
    return {
      id,
      title: keyLabel(section, path),
      to: addressOf(setting),
      context: [sectionTitle(section), pathLabel(section, path.slice(0, -1))].filter(Boolean).join(" › "),
      words: [
        id,
        localHelp(section, path),
        own.description,
        groupTitle(own["x-group"] ?? ""),
        ...choicesOf(own).map(choiceLabel),
      ],
    };
  });
  return [...pages, ...fields];
}

/** Matches in the label come first. */
function search(query: string): Candidate[] {
  const wanted = fold(query).trim();
  const has = (...texts: (string | undefined)[]) => {
    const text = fold(texts.join(" "));
    return wanted.split(/\s+/).every((word) => text.includes(word));
  };
  const rank = ({ id, title, context }: Candidate) =>
    [fold(title) === wanted, has(title), has(title, context, SYNONYMS[id]), true].indexOf(true);
  return candidates()
    .filter(({ id, title, context, words }) => has(title, context, SYNONYMS[id], ...words))
    .sort((one, other) => rank(one) - rank(other));
}

export function SearchResults({ query }: { query: string }) {
  const found = search(query);
  return (
    <>
      <p class="soft small-text" role="status">
        {found.length > 0
          ? t("reference.found", { shown: Math.min(RESULTS_MAX, found.length), count: found.length })
          : t("search.none")}
      </p>
      <ul class="admin-results">
        {found.slice(0, RESULTS_MAX).map(({ id, title, context, to, href }) => (
          <li key={id}>
            <Link to={href ?? to}>
              <span>{title}</span> <span class="soft small-text">{context}</span>
            </Link>
          </li>
        ))}
      </ul>
    </>
  );
}
