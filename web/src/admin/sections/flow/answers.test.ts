import { expect, test } from "vitest";
import { botStepIndex, withBot, withoutBots } from "./answers.ts";
import { exitOf, nameOf, type Step } from "./steps.ts";

const HELLO = { step: "hello", say: "Hi" };
const BYE = { close: "Bye" };
const QUEUE = { step: "agents", queue: "support" };

test.each<[Step[], string]>([
  [[QUEUE], "agents"],
  [[HELLO, { step: "email", if: "not contact.email", ask: "Email?" }, QUEUE], "agents"],
  [[HELLO, { step: "topic", ask: "Why?", choices: ["A"], on: { A: "agents" } }, QUEUE], "topic"],
  [[{ step: "close", if: "night", close: "Closed" }, QUEUE], "close"],
  [[{ step: "bot", bot: "other" }, QUEUE], "bot"],
])("the bot closes a solved chat, hands over to the rest of the flow, and leaves no trace: %j", (steps, next) => {
  const added = withBot(steps, "answers", "support", BYE);
  const after = (result: string) => added[exitOf(added, botStepIndex(added, ["answers"]), result).to];
  expect([after("solved")?.["close"], nameOf(after("agent")), nameOf(after("failed"))]).toEqual(["Bye", next, next]);
  expect(withoutBots(added, ["answers"])).toEqual(steps);
});

test("a handover always has a destination, which remains without the bot", () => {
  expect(withBot([HELLO], "answers", "support", BYE).map(nameOf)).toEqual(["hello", "bot", "close", "queue"]);
  const custom = [{ step: "bot", bot: "answers", on: { agent: "agents" } }, { step: "bye", close: "Bye" }, QUEUE] as Step[];
  expect(withoutBots(custom, ["answers"])[0]).toEqual({ step: "bot", next: "agents" });
});
