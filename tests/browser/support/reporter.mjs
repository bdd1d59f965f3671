// Prints a test's error as soon as it fails, and saves it for the summary of `cargo xtask test`.

import { appendFileSync, mkdirSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";

export default class FailureReporter {
  onTestEnd(test, { error }) {
    if (!error) return;
    const lines = stripVTControlCharacters(error.stack ?? error.message ?? error.value).split(/\n+/);
    const isFrame = (line) => /^\s+at /.test(line);
    const excerpt = [...lines.filter((line) => !isFrame(line)).slice(0, 10), ...lines.filter(isFrame).slice(0, 4)];
    const text = `FAIL: ${test.title}\n${excerpt.map((line) => line.slice(0, 240)).join("\n")}\n`;
    console.log(text);
    // Playwright empties this folder before each run.
    const { outputDir } = test.parent.project();
    mkdirSync(outputDir, { recursive: true });
    appendFileSync(path.join(outputDir, "failures.txt"), text);
  }
}
