/** Starting points for flows and steps. Each is valid as it is, or undefined if an entry that it needs is missing. */

import type { Catalog } from "../../model/catalog.ts";
import { tFlow as t } from "./i18n.ts";
import { type Action, CLOSED, type Step } from "./steps.ts";
import { conditions, type Flow } from "./words.ts";

/** The sections that steps refer to. */
export const SECTIONS = ["queue", "hours", "bot", "webhook", "mail", "service"];
export const TEMPLATES = ["simple", "topics", "hours", "email", "bot", "survey"] as const;
export type Template = (typeof TEMPLATES)[number];

export const ending = (isAfterChat: boolean): Step => (isAfterChat ? { say: t("sample.thanks") } : { close: t("sample.bye") });

export function newStep(action: Action, flow: Flow): Step | undefined {
  const referring = (section: string) => flow.catalog(section).map(({ name }) => ({ [action]: name }))[0];
  const all: Record<Action, Step | undefined> = {
    say: { say: t("sample.moment") },
    ask: { ask: t("sample.topic"), choices: [t("sample.order"), t("sample.invoice")] },
    queue: referring("queue"),
    pass: { if: [...conditions(flow).keys()][0] ?? "" },
    close: ending(false),
    bot: referring("bot"),
    set: { set: {} },
    wait: { wait: "5s" },
    call: referring("webhook"),
    mail: referring("mail") && { if: "contact.email", mail: "{{ contact.email }}" },
  };
  return all[action];
}

export function newFlow(template: Template, catalog: Catalog): Step[] | undefined {
  const [first, hours, bot] = ["queue", "hours", "bot"].map((section) => catalog(section)[0]?.name);
  const queue = catalog("service")[0]?.values["queue"] ?? first;
  if (!queue) return undefined;
  const [hello, agents] = [
    { step: "hello", say: t("sample.hello") },
    { step: "agents", queue },
  ];
  const sorry = { step: "sorry", close: t("sample.sorry") };
  const own = catalog("queue").find(({ name }) => name === queue);
  const other = catalog("queue").find(({ title, values }) => title !== own?.title && values["unit"] === own?.values["unit"]);
  const [one, two] = own && other ? [own.title, other.title] : [t("sample.order"), t("sample.invoice")];
  switch (template) {
    case "simple":
      return [hello, agents, sorry];
    case "topics":
      return [
        {
          step: "topic",
          ask: t("sample.topic"),
          choices: [one, two],
          save: "customer.topic",
          // A customer who ignores the menu must still reach an agent.
          within: "2m",
          on: { [one]: "queue", [two]: "queue-2", timeout: "queue" },
        },
        { step: "queue", queue, next: "sorry" },
        { step: "queue-2", queue: other?.name ?? queue },
        sorry,
      ];
    case "hours":
      return hours ? [{ step: "night", if: `not open('${hours}')`, close: t("sample.closed") }, hello, agents, sorry] : undefined;
    case "email":
      return [
        { step: "email", if: "not contact.email", ask: t("sample.email"), save: "customer.email", expect: "email", within: "2m" },
        agents,
        sorry,
      ];
    case "bot":
      return bot ? [{ step: "bot", bot, on: { solved: "bye" } }, agents, sorry, { step: "bye", ...ending(false) }] : undefined;
    case "survey":
      return [
        agents,
        { step: CLOSED, if: "last_agent", ask: t("sample.stars"), choices: ["1", "2", "3", "4", "5"], save: "customer.stars" },
        {
          step: "solved",
          if: "customer.stars",
          ask: t("sample.solved"),
          choices: [t("sample.yes"), t("sample.no")],
          save: "customer.solved",
        },
      ];
  }
}
