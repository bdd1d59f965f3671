/** `@Name` in an internal note. The text alone decides who is notified, so a draft needs no other state. */

import type { AgentChoice } from "../../api/index.ts";
import { fold } from "../../i18n/fold.ts";
import { choices } from "../../staff/choices.ts";

export type Colleague = Pick<AgentChoice, "agent" | "nick">;

export const teamOf = (unit: string): AgentChoice[] =>
  choices.value?.agents.filter(({ units, disabled }) => units.includes(unit) && !disabled) ?? [];

/** The display name, or the account name if the former could mean someone else. */
export function handleOf({ agent, nick }: Colleague, team: readonly Colleague[]): string {
  const isShared = team.some((other) => other.agent !== agent && [other.agent, other.nick].map(fold).includes(fold(nick)));
  return nick && !isShared ? nick : agent;
}

/** What follows each `@` that starts a word. */
const textsAfterAt = (text: string): string[] => text.split(/(?:^|[\s(,;])@(?=\S)/).slice(1);

/** The accounts that a note mentions. The longest name wins, so "@Ann Lee" does not notify Ann. */
export function mentionedIn(text: string, team: readonly Colleague[]): string[] {
  const found = textsAfterAt(text)
    .map(fold)
    .flatMap((rest) => {
      const fits = (name: string) =>
        name !== "" && rest.startsWith(fold(name)) && !/^[-_.@]?[\p{L}\p{N}]/u.test(rest.slice(fold(name).length));
      const names = team
        .filter(({ agent, nick }) => fits(agent) || fits(nick))
        .flatMap((colleague) =>
          [colleague.agent, handleOf(colleague, team)].filter(fits).map(({ length }) => ({ agent: colleague.agent, length })),
        );
      return names.sort((a, b) => b.length - a.length)[0]?.agent ?? [];
    });
  return [...new Set(found)];
}

const SEARCH_LIMITS = { mentions: 20, words: 5 };

/** The searches that find everyone whom a note may mention. A word is added only while too many match. */
export const mentionSearches = (text: string, hasMore: (text: string) => boolean): string[] =>
  textsAfterAt(text)
    .slice(0, SEARCH_LIMITS.mentions)
    .flatMap((rest) => {
      const words = rest.match(/[\p{L}\p{M}\p{N}]+/gu)?.slice(0, SEARCH_LIMITS.words) ?? [];
      const searches = words.map((_, at) => words.slice(0, at + 1).join(" "));
      return searches.filter((_, at) => searches.slice(0, at).every(hasMore));
    });

/** The start of a name that is being typed at the end of the text. */
export const typedName = (text: string): string | undefined => /(?:^|[\s(,;])@(\S*|\S+(?: [^\s@]*){1,4})$/.exec(text)?.[1];

/** After a space, the text must continue a name. A whole name and a space end the mention. */
export function candidates(typed: string, team: readonly Colleague[]): readonly Colleague[] {
  if (!typed.includes(" ")) return team;
  const start = fold(typed);
  if (typed.endsWith(" ") && team.some(({ agent, nick }) => agent === start || fold(nick) === start)) return [];
  return team.filter(({ nick }) => ` ${fold(nick)}`.includes(` ${start}${typed.endsWith(" ") ? " " : ""}`));
}
