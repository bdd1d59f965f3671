// Correct clients pass `holdfast drill-client`, and each scenario fails a client that omits its rule.
// FULL_DRILL=1 runs the whole matrix instead of a sample.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import http from "node:http";
import { listen } from "../support/cluster.mjs";
import { BINARY, test } from "../support/fixtures.mjs";

const IS_FULL = !!process.env.FULL_DRILL;
const FLAWS = [
  ["lost-ack", "changes the id", "duplicated"],
  ["creation", "changes the key", "duplicated"],
  ["lost-write", "does not resend", "lost"],
  ["outage", "reads from the start", "duplicated"],
  ["outage", "reorders", "reordered"],
  ["silence", "has no timeout", "undelivered"],
  ["store-full", "gives up at an error", "lost"],
  ["node-restart", "changes the id", "duplicated"],
  ["client-restart", "forgets the outbox", "lost"],
  ["client-restart", "forgets the session", "duplicated"],
];

/** `start` starts or restarts the client. Returns the output, followed by the exit code. */
async function drill(args, start) {
  let [url, output] = ["", ""];
  const restarter = http.createServer((_, response) => start(url).then(() => response.end()));
  const restart = `node -e 'fetch("${await listen(restarter)}")'`;
  const command = spawn(BINARY, ["drill-client", "--restart", restart, ...args]);
  const closed = once(command, "close");
  for (const stream of [command.stdout, command.stderr]) stream.on("data", (bytes) => (output += bytes));
  try {
    await Promise.race([once(command.stdout, "data"), closed]);
    url = /^URL: (\S+)/.exec(output)?.[1] ?? assert.fail(output);
    await start(url);
    const [code] = await closed;
    return `${output}${code}`;
  } finally {
    command.kill();
    restarter.close();
  }
}

function drillScript(args, script, ...more) {
  const program = script.endsWith(".py") ? "python3" : process.execPath;
  let client;
  const stop = async () => client?.kill("SIGKILL") && once(client, "exit");
  return drill(args, async (url) => {
    await stop();
    client = spawn(program, [`${import.meta.dirname}/${script}`, url, ...more], { stdio: "inherit" });
  }).finally(stop);
}

/** Runs in the widget: types each displayed message of the agent into the message box. */
function echoInWidget() {
  let count = 0;
  setInterval(() => {
    const [box, form] = [document.querySelector("#text"), document.querySelector("#composer")];
    if (box?.value) return form.requestSubmit();
    const next = document.querySelectorAll("#log .message:not(.mine) .text")[count];
    if (!box || !next) return;
    count += 1;
    box.value = next.textContent;
    box.dispatchEvent(new Event("input", { bubbles: true }));
  }, 50);
}

test("the library passes", async ({ folder }) => {
  assert.match(await drillScript(IS_FULL ? [] : ["creation", "lost-ack", "silence"], "echo.mjs", folder), /PASSED\n0$/);
});

for (const [scenario, flaw, finding] of IS_FULL ? FLAWS : FLAWS.slice(0, 1)) {
  test(`${scenario} fails a client that ${flaw}`, async ({ folder }) => {
    const output = await drillScript([scenario, "--timeout", "15"], "polling.mjs", folder, flaw);
    assert.match(output, new RegExp(`failed  ${scenario}: ${finding}: .*\n  Rule: .*\n  See docs/.*\nFAILED\n1$`));
  });
}

if (IS_FULL) {
  test("the polling client passes without a flaw", async ({ folder }) => {
    assert.match(await drillScript([], "polling.mjs", folder), /PASSED\n0$/);
  });

  test("the library passes where WebSockets are blocked", async ({ folder }) => {
    assert.match(await drillScript([], "echo.mjs", folder, "polling"), /PASSED\n0$/);
  });

  test("the manual's Python client passes", async ({ folder }) => {
    const script = "../../../docs/integration/customer.py";
    assert.match(await drillScript([], script, "drill", `${folder}/chat.json`, "--echo"), /PASSED\n0$/);
  });

  test("the widget passes", async ({ person }) => {
    const page = await person();
    await page.addInitScript(echoInWidget);
    const start = async (url) => {
      if (page.url().startsWith(url)) return page.reload();
      await page.goto(`${url}/chat?service=drill`);
      await page.getByLabel("Your question").fill("Hello");
      await page.getByLabel("Your name").fill("Cora");
      await page.getByLabel("Your name").press("Enter");
    };
    assert.match(await drill([], start), /PASSED\n0$/);
  });

  test("without a client the drill does not start", async () => {
    assert.match(await drill(["--wait", "1"], async () => {}), /no client connected.*\n3$/);
  });
}
