/** A page that is open during an upgrade receives kinds that its types do not have. */

import { expect, test } from "vitest";
import { sampleModel } from "../../stories/sample.ts";
import { describeForCustomer } from "../conversation/index.ts";
import { buildRows } from "../conversation/timeline/rows.ts";
import { describeOnDesk } from "../desk/sheet/describe.ts";
import { applyEvent, EMPTY_FACTS } from "../desk/state/facts.ts";
import { errorText } from "../i18n/index.ts";
import { authorOf } from "../staff/describe.ts";
import { EMPTY_SUMMARY, summarize } from "../watch/monitored/summary.ts";
import type { ErrorCode, Event, Frame } from "./index.ts";

const eventOf = (fields: object) => ({ seq: 9, at: "2026-12-24T12:00:00Z", audience: "all", by: 1, ...fields }) as Event;

test.each([{ type: "from_the_future" }, { type: "notice", kind: "from_the_future" }])("pages ignore %j", (fields) => {
  const event = eventOf(fields);
  const model = sampleModel("agent", [event]);
  for (const describe of [describeForCustomer, describeOnDesk]) {
    expect(buildRows([event], { model, describe: (one) => describe(one, model) })).toEqual([]);
  }
  expect(applyEvent(EMPTY_FACTS, event, "ann")).toEqual(EMPTY_FACTS);
  expect(summarize(EMPTY_SUMMARY, event, "sue")).toEqual(EMPTY_SUMMARY);
});

test("an unknown frame is left to the page, and an unknown error code has a generic text", () => {
  expect(sampleModel("agent", []).receive({ from_the_future: {} } as Frame)).toBe(false);
  expect(errorText({ code: "from_the_future" as ErrorCode })).toBe("Something went wrong. Please try again.");
});

test("the role `system` has a label", () => {
  const model = sampleModel("agent", [{ type: "joined", party: { party: 1, role: "system", nick: "" } }]);
  expect(authorOf(eventOf({ type: "message" }), model)).toBe("System");
});
