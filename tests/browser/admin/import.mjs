// Imports agents from a file as German Excel saves it, contacts in two batches, a workbook, and each template.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Admin, account } from "./support.mjs";

const AGENTS = "Team;;;\r\n\r\nLogin;Wer;Warteschlangen;Kapazität\r\njo;Jörg <b>;desk;3\r\nann;;;2\r\nkim;Kim;dsek;1\r\n";
const CONTACTS = `email,City\n${Array.from({ length: 520 }, (_, index) => `c${index}@example.com,Ulm\n`).join("")}`;

const choose = ({ page }, buffer) =>
  page.locator("input[type=file]").setInputFiles({ name: "file.csv", mimeType: "text/csv", buffer });
const sees = ({ page }, text) => page.getByText(text).first().waitFor();

async function download(admin, button) {
  const [file] = await Promise.all([admin.page.waitForEvent("download"), admin.press(button)]);
  return readFile(await file.path());
}

async function agents(ann, cluster) {
  const { page } = ann;
  await choose(ann, Buffer.from("PK\x03\x04"));
  await page.getByRole("alert").getByText("a workbook").waitFor();
  await choose(ann, Buffer.from(AGENTS, "latin1"));
  await sees(ann, "1 column is ignored.");
  await page.getByLabel("Import column B as").selectOption("nick");
  await sees(ann, "1 new, 1 changed, 0 unchanged, 1 invalid");
  await page.getByLabel("Encoding").selectOption("windows-1251");
  await sees(ann, "Jцrg");
  await page.getByLabel("Encoding").selectOption("windows-1252");
  await sees(ann, "Jörg <b>");
  await page.getByRole("row", { name: /^6 Invalid Column C \(Teams\): unknown team “dsek”/ }).waitFor();
  await expect(page.getByRole("button", { name: "Import 2 rows" })).toBeDisabled();
  await page.getByLabel("Show").selectOption("");
  await page.getByLabel("Skip the invalid row").check();
  await look(page, "admin-import");

  // The server stores the import, but its response is lost.
  const lose = async (route) => {
    await route.fetch();
    await route.fulfill({ status: 503 });
  };
  await page.route("**/agents/apply", lose, { times: 1 });
  await ann.press("Import 2 rows");
  await sees(ann, "They are in version 2.");
  await look(page, "admin-import-done");
  const [, password] = /^jo,(.+)$/m.exec(String(await download(ann, "Download the passwords")));
  await cluster.ask("staff", "/v1/sign-in", { token: null, body: { agent: "jo", password, device: "test" } });
  await ann.press("Import another file");
}

async function contacts(ann, cluster) {
  await ann.page.getByLabel("What to import").selectOption("contacts");
  await choose(ann, Buffer.from(`\ufeff${CONTACTS}`, "utf16le"));
  await ann.page.getByLabel("Import column B as").selectOption({ label: "Attribute: City" });
  await ann.page.getByRole("columnheader", { name: "Attribute: City" }).waitFor();
  await ann.press("Next");
  await sees(ann, "51–100 of 520");
  await ann.press("Import 520 rows");
  await sees(ann, "520 rows were imported.");
  const found = await cluster.ask("staff", "/v1/contacts?email=c519@example.com");
  assert.deepEqual(found.contacts[0].attributes, { City: "Ulm" });
}

async function workbook(ann) {
  await ann.press("Import another file");
  await choose(ann, await readFile(new URL("../../../crates/spreadsheet/tests/workbooks/xlsxwriter.xlsx", import.meta.url)));
  await sees(ann, "ben@example.com, roth@example.org");
  await expect(ann.page.getByLabel("Encoding")).toHaveCount(0);
  await look(ann.page, "admin-import-workbook");
  await ann.page.getByLabel("Sheet").selectOption("Empty");
  await sees(ann, "the file is empty");
  await ann.page.getByLabel("Sheet").selectOption("Our team");
  await sees(ann, "kim.lee@example.com");
}

/** Every column of every template is recognized, also with German headers. */
async function germanTemplates(ann, cluster) {
  await ann.page.addInitScript(() => Object.defineProperty(navigator, "languages", { value: ["de"] }));
  await ann.page.goto(`${cluster.staff}/admin?page=import`);
  await choose(ann, Buffer.from("PK\x03\x04"));
  await sees(ann, "Die Datei lässt sich nicht importieren: sie ist");
  for (const kind of ["agents", "contacts", "responses"]) {
    await ann.page.getByLabel("Was wird importiert?").selectOption(kind);
    await choose(ann, await download(ann, "Vorlage herunterladen"));
    await sees(ann, "1 neu, 0 geändert, 0 unverändert, 0 ungültig");
    assert.equal(await ann.page.getByText(/Spalten? w\w+ ignoriert/).count(), 0, kind);
  }
  await ann.page.setViewportSize({ width: 420, height: 860 });
  await look(ann.page, "admin-import-narrow");
}

test("spreadsheet import", async ({ startCluster, person }) => {
  const cluster = await startCluster(`${SHOP}${account("ann", "admin")}[contacts]\nphone_region = "DE"\n`);
  const ann = await Admin.open(await person(), cluster.staff, "ann");
  await ann.go("Import");
  await agents(ann, cluster);
  await contacts(ann, cluster);
  await workbook(ann);
  await germanTemplates(ann, cluster);
  assert.deepEqual(ann.errors, []);
});
