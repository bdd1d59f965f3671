// A slow response must not take the keyboard away from what the admin does next.

import { expect } from "@playwright/test";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Admin, account } from "./support.mjs";

test("a linked field does not take the focus again after a change is applied", async ({ startNode, person }) => {
  const node = await startNode(`${SHOP}${account("ann", "admin")}[privacy]\n`);
  const ann = await Admin.open(await person(), node.staff, "ann");
  const [field, search] = [ann.field("Keep contacts for"), ann.page.getByRole("searchbox")];
  await ann.find("Keep contacts for");
  await expect(field).toBeFocused();
  await field.fill("730");
  let release;
  const released = new Promise((done) => (release = done));
  await ann.page.route("**/v1/admin/config/privacy*", (route) => released.then(() => route.continue()));
  await ann.apply(2);
  await search.fill("Agents");
  release();
  await field.waitFor();
  // Effects run after the next frame.
  await ann.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await expect(search).toBeFocused();
});
