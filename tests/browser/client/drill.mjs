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
  ["lost-ack", "changes the id", "duplicated", 3],
  ["echo", "omits after", "no `after`", 2],
  ["creation", "saves the key late", "duplicated", 6],
  ["outage", "sends in parallel", "in flight", 2],
  ["early-ack", "reads from an acknowledgement", "lost", 4],
  ["store-full", "ignores Retry-After", "attempts", 3],
  ["long-outage", "does not back off", "connections", 3],
  ["long-outage", "gives up after five tries", "lost", 3],
  ["creation", "changes the key", "duplicated", 1],
  ["lost-write", "does not resend", "lost", 2],
  ["lost-write", "changes after", "another `after`", 3],
  ["silence", "reads from the start", "duplicated", 4],
  ["outage", "reads from the start", "duplicated", 4],
  ["outage", "reorders", "reordered", 4],
  ["silence", "has no timeout", "undelivered", 5],
  ["store-full", "gives up at an error", "lost", 3],
  ["node-restart", "changes the id", "duplicated", 3],
  ["client-restart", "forgets the outbox", "lost", 6],
  ["client-restart", "forgets the session", "duplicated", 6],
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
  const output = await drillScript(IS_FULL ? [] : ["creation", "lost-ack", "early-ack", "silence"], "echo.mjs", folder);
  assert.match(output, /Not tested:\n.*PASSED\n0$/s);
  assert.equal(/did not run: .*long-outage/.test(output), !IS_FULL);
  assert.doesNotMatch(output, /no request was parsed/);
});

for (const [scenario, flaw, finding, rule] of IS_FULL ? FLAWS : FLAWS.slice(0, 4)) {
  test(`${scenario} fails a client that ${flaw}`, async ({ folder }) => {
    const output = await drillScript([scenario, "--timeout", "15"], "polling.mjs", folder, flaw);
    const failure = `failed  ${scenario}: .*${finding}.* \\(rule ${rule}\\)`;
    assert.match(output, new RegExp(`${failure}\n  Rule: .*\n  See docs/.*\nFAILED\n1$`));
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
