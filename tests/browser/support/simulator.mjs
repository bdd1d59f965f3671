// The provider simulator, from the server's folder. It ends with this process.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";

/** Returns its URL, and a function that calls its control API. */
export async function startSimulator(server) {
  const simulator = spawn(path.join(path.dirname(server), "holdfast-simulator"), ["--port", "0", "--until-stdin-closes"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const url = String(await once(simulator.stdout, "data")).trim();
  const control = async (route, body) => {
    const post = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`${url}/control/${route}`, body ? post : {});
    const text = await response.text();
    assert.ok(response.ok, `${route}: ${response.status} ${text}`);
    return response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : text;
  };
  return { url, control };
}
