import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { openingOf } from "./opening.ts";

const greeted = (data: Record<string, string>) =>
  [
    { seq: 1, type: "created", data },
    { seq: 2, type: "joined", party: { party: 1, role: "customer", nick: "Kim" } },
    { seq: 3, type: "message", by: 2, text: "Your parcel is late" },
  ] as unknown as Event[];

test("the row of an imported conversation has its subject, and a preview even if the customer never wrote", () => {
  const imported = greeted({ "import.source": "old", "import.subject": "Delay" });
  expect(openingOf(imported)).toMatchObject({ subject: "Delay", text: "Your parcel is late" });
  expect(openingOf(greeted({}))).toMatchObject({ subject: "", text: "" });
});
