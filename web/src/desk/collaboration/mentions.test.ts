import { expect, test } from "vitest";
import { candidates, mentionedIn, typedName } from "./mentions.ts";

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

test.each([
  ["Ask @Paul As", ["pa"]],
  ["@Ann, or @paul ", ["pa", "pz"]],
  ["@Ann L", ["al"]],
  ["@Ann ", []],
  ["@Paul Ash ", []],
  ["@Ann please look", []],
])("suggestions continue after a space only within a name: %s", (text, expected) => {
  const team = Object.entries({ a: "Ann", al: "Ann Lee", pa: "Paul Ash", pz: "Paul Zim" }).map(([agent, nick]) => ({
    agent,
    nick,
  }));
  expect(candidates(typedName(text) ?? "", team).map(({ agent }) => agent)).toEqual(expected);
});
