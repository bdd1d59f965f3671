/** Starting points for flows and steps. Each is valid as it is, or undefined if an entry that it needs is missing. */

import type { Catalog } from "../../model/catalog.ts";
import { tFlow as t } from "./i18n.ts";
import { type Action, CLOSED_STEP, type Step } from "./steps.ts";
import { conditions, type Flow } from "./words.ts";

/** The sections that steps refer to. */
export const SECTIONS = ["queue", "hours", "bot", "webhook", "mail", "service"];
export const TEMPLATES = ["simple", "topics", "hours", "email", "bot", "survey"] as const;
export type Template = (typeof TEMPLATES)[number];

export const endingStep = (isAfterChat: boolean): Step =>
  isAfterChat ? { say: t("sample.thanks") } : { close: t("sample.bye") };

export function newStep(action: Action, flow: Flow): Step | undefined {
  const referring = (section: string) => flow.catalog(section).map(({ name }) => ({ [action]: name }))[0];
  const all: Record<Action, Step | undefined> = {
    say: { say: t("sample.moment") },
    ask: { ask: t("sample.topic"), choices: [t("sample.order"), t("sample.invoice")] },
    queue: referring("queue"),
    pass: { if: [...conditions(flow).keys()][0] ?? "" },
    close: endingStep(false),
    bot: referring("bot"),
    set: { set: {} },
    wait: { wait: "5s" },
    call: referring("webhook"),
    mail: referring("mail") && { if: "contact.email", mail: "{{ contact.email }}" },
  };
  return all[action];
}

const TOPICS_MAX = 5;

/** A question with an answer for the service's queue and for each other queue of its unit. */
function topicMenuSteps(queue: string, catalog: Catalog): Step[] {
  const own = catalog("queue").find(({ name }) => name === queue);
  const inUnit = own ? [own, ...catalog("queue").filter(({ values }) => values["unit"] === own.values["unit"])] : [];
  const distinct = inUnit.filter(({ title }, index) => inUnit.findIndex((one) => one.title === title) === index);
  const samples = [t("sample.order"), t("sample.invoice")].map((title) => ({ title, name: queue }));
  const topics = distinct.length > 1 ? distinct.slice(0, TOPICS_MAX) : samples;
  const stepOf = (index: number) => (index === 0 ? "queue" : `queue-${index + 1}`);
  return [
    {
      step: "topic",
      ask: t("sample.topic"),
      choices: topics.map(({ title }) => title),
      save: "customer.topic",
      // A customer who ignores the menu must still reach an agent.
      within: "2m",
      on: { ...Object.fromEntries(topics.map(({ title }, index) => [title, stepOf(index)])), timeout: "queue" },
    },
    ...topics.map(({ name }, index) => ({
      step: stepOf(index),
      queue: name,
      ...(index < topics.length - 1 && { next: "sorry" }),
    })),
  ];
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
  switch (template) {
    case "simple":
      return [hello, agents, sorry];
    case "topics":
      return [...topicMenuSteps(String(queue), catalog), sorry];
    case "hours":
      return hours ? [{ step: "night", if: `not open('${hours}')`, close: t("sample.closed") }, hello, agents, sorry] : undefined;
    case "email":
      return [
        { step: "email", if: "not contact.email", ask: t("sample.email"), save: "customer.email", expect: "email", within: "2m" },
        agents,
        sorry,
      ];
    case "bot":
      return bot
        ? [{ step: "bot", bot, on: { solved: "bye" } }, agents, sorry, { step: "bye", ...endingStep(false) }]
        : undefined;
    case "survey":
      return [
        agents,
        {
          step: CLOSED_STEP,
          if: "last_agent",
          ask: t("sample.stars"),
          choices: ["1", "2", "3", "4", "5"],
          save: "customer.stars",
        },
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
