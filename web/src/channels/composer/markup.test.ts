import { expect, test } from "vitest";
import examples from "../../../../crates/channel-adapters/tests/adapters/markdown.json" with { type: "json" };
import { loadMarkdown } from "../../conversation/index.ts";
import { textOnChannel } from "./markup.ts";

test.each(examples)("the preview converts $typed as the server does", async ({ typed, whatsapp, plain }) => {
  await loadMarkdown();
  expect(["whatsapp", "twilio", "open"].map((kind) => textOnChannel(typed, kind))).toEqual([whatsapp, plain, typed]);
});
