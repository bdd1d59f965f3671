// An erasure deletes what staff have typed about its conversations from the browser, in every tab.

import { randomUUID } from "node:crypto";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const stored = ({ page }) => expect.poll(() => page.evaluate(() => JSON.stringify([localStorage, sessionStorage])));

async function erase(node, session) {
  const sue = await Staff.signIn(node, "sue");
  const { count } = await sue.call("POST", "admin/erasures?dry_run=true", { session });
  const body = { session, reference: "request 1", confirmed_count: count };
  const { id } = await sue.call("POST", "admin/erasures", body, { "Idempotency-Key": randomUUID() });
  await expect.poll(async () => (await sue.call("GET", `admin/erasures/${id}`)).status).toBe("complete");
}

test("an erasure deletes the drafts of the open conversation, and of one that is not open", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const draft = async (name) => {
    await ann.open(name);
    await ann.write(`Dear ${name}`);
    return ann.panel().getAttribute("data-session");
  };
  const hannah = await draft("Hannah");
  await draft("Tom");
  await ann.setReady(true);
  const cleo = await Caller.come(node, "Cleo", "Hello");
  await ann.accept();
  await draft("Cleo");
  // This tab has its own copies of the drafts, and shows a page without conversations.
  const other = new DeskUser(await ann.page.context().newPage(), "her other tab");
  await other.page.goto(`${node.staff}/?open=${cleo.session}`);
  await expect(other.box()).toHaveValue("Dear Cleo");
  await other.page.goto(`${node.staff}/reports`);

  await erase(node, cleo.session);
  await ann.page.getByText("This conversation was erased.").waitFor();
  for (const tab of [ann, other]) await stored(tab).not.toContain("Dear Cleo");

  await ann.page.goto("about:blank");
  await erase(node, hannah);
  await ann.page.goto(node.staff);
  await stored(ann).not.toContain("Dear Hannah");
  await stored(ann).toContain("Dear Tom");
});
