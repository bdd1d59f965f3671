import { render } from "preact";
import { expect, test } from "vitest";
import type { RecordHead } from "../../api/index.ts";
import { Figures } from "./Sheet.tsx";
import { sum } from "./sum.ts";

test("the summary strip is shown only if it has content", () => {
  const box = document.createElement("div");
  const head = { contact: {} } as RecordHead;
  render(<Figures head={head} all={sum([])} />, box);
  expect(box.innerHTML).toBe("");
  render(<Figures head={head} all={{ ...sum([]), waited: 2 }} />, box);
  expect(box.querySelectorAll("dd")).toHaveLength(1);
});
