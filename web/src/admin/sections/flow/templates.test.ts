import { expect, test } from "vitest";
import { catalogOf } from "../../model/catalog.ts";
import { answersOf, exitOf, nameOf } from "./steps.ts";
import { newFlow } from "./templates.ts";

/** For each answer, its queue and the step that follows if no agent takes the chat. */
function routes(units: Record<string, string>): string[] {
  const queues = Object.entries(units).map(([name, unit]) => ({ section: "queue", name, version: 1, base: { unit } }));
  const service = { section: "service", name: "web", version: 1, base: { queue: "support" } };
  const steps = newFlow("topics", catalogOf([...queues, service], [])) ?? [];
  return answersOf(steps[0] ?? {}).map((answer) => {
    const { to } = exitOf(steps, 0, answer);
    return `${steps[to]?.["queue"]} ${nameOf(steps[exitOf(steps, to).to])}`;
  });
}

test("the topic menu offers every queue of the service's unit", () => {
  const units = { payroll: "office", repairs: "shop", sales: "shop", support: "shop" };
  expect(routes(units)).toEqual(["support sorry", "repairs sorry", "sales sorry"]);
  expect(routes({ support: "shop" })).toEqual(["support sorry", "support sorry"]);
});
