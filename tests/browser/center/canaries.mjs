// The conversations of a drill leave no work for staff.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { BINARY, test } from "../support/fixtures.mjs";

test("canary conversations need no follow-up", async ({ startNode, folder }) => {
  const password = "the canaries' password";
  const env = { HOLDFAST_DRILL_PASSWORD: password, HOLDFAST_LOAD_PASSWORD: password };
  const holdfast = (...args) => execFileSync(BINARY, args, { env, cwd: folder, encoding: "utf8" });
  const node = await startNode(`${holdfast("drill", "--canaries")}[service.other]\nunit = "drill"\nqueue = "drill"\n`);
  const turns = [{ side: "customer", at_ms: 0, text: "Where is my parcel?" }];
  writeFileSync(`${folder}/corpus.jsonl`, JSON.stringify({ id: "1", turns }));
  const options = "--corpus corpus.jsonl --sessions 2 --conversations 2 --agents-prefix drill- --agents-count 1".split(" ");
  // The other service shows that such conversations are listed.
  for (const service of ["drill", "other"])
    holdfast("load", ...options, "--service", service, "--url", node.public, "--staff-url", node.staff);
  const signedIn = await fetch(`${node.staff}/v1/sign-in`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ agent: "drill-1", password, device: "test" }),
  });
  assert.ok(signedIn.ok);
  const headers = { Authorization: `Bearer ${(await signedIn.json()).token}` };
  const listed = async () => {
    const { entries } = await (await fetch(`${node.staff}/v1/follow-ups`, { headers })).json();
    return entries.map(({ service }) => service);
  };
  await expect.poll(listed).toEqual(["other", "other"]);
});
