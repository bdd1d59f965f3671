import { render } from "preact";
import { expect, test } from "vitest";

import { Figures } from "./Record.tsx";
import { summarize } from "./sum.ts";

test("the summary strip is shown only if it has content", () => {
  const box = document.createElement("div");

  render(<Figures summary={summarize([])} />, box);
  expect(box.innerHTML).toBe("");
  render(<Figures summary={{ ...summarize([]), waitSeconds: 2 }} />, box);
  expect(box.querySelectorAll("dd")).toHaveLength(1);
});
