import { expect, test } from "vitest";
import { mentionedIn } from "./mentions.ts";

const TEAM = Object.entries({ ann: "Ann", lee: "Ann Lee", jm: "Jürgen", kim1: "Kim", kim2: "Kim" }).map(([agent, nick]) => ({
  agent,
  nick,
}));

test.each([
  ["@Ann, and @ann again.", ["ann"]],
  ["Ask @Ann Lee (@jurgen too)", ["lee", "jm"]],
  ["@Anna, @Ann-Marie, sales@ann and @ann.example", []],
  ["@Kim is ambiguous, but @kim2 is not", ["kim2"]],
  ["Meet @ Ann's desk", []],
])("%s notifies %j", (text, agents) => {
  expect(mentionedIn(text, TEAM)).toEqual(agents);
});
