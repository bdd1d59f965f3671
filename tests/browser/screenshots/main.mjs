// Usage: node screenshots/main.mjs BINARY [FOLDER]
// Writes the manual's screenshots to docs/images. With FOLDER it writes there instead, and adds a dark and a
// phone-width version of each page for visual review.

import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import http from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { Admin } from "../admin/support.mjs";
import { ReportsPage } from "../reports/page.mjs";
import { withSampleData } from "../reports/sample.mjs";
import { withBrowser } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { Node } from "../support/node.mjs";
import { Agent } from "../support/pages.mjs";
import { Supervisor, Visitor } from "../support/people.mjs";
import { sampleReport } from "./cluster.mjs";
import { ANNS_CHATS, BENS_CHATS, center, PASSWORD, RESPONSES, SITE, Staff } from "./shop.mjs";

const [binary, review] = process.argv.slice(2);
if (!binary) throw new Error("usage: node screenshots/main.mjs BINARY [FOLDER]");
const folder = review ?? fileURLToPath(new URL("../../../docs/images", import.meta.url));
const DESKTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 760 };

async function shoot(page, name, size = DESKTOP) {
  const save = async (suffix, viewport, colorScheme) => {
    await page.mouse.move(0, 0);
    await page.setViewportSize(viewport);
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    return page.screenshot({ path: path.join(folder, `${name}${suffix}.png`) });
  };
  if (review) {
    await save("-dark", size, "dark");
    await save("-phone", PHONE, "light");
  }
  return save("", size, "light");
}

async function conversation(maria, ann) {
  await maria.begin("The glass lid in order 48213 arrived cracked.");
  await ann.accept();
  await ann.open("Maria");
  await ann.whisper("Lids are in stock. No return needed.");
  await ann.say(
    "Sorry about that, Maria. A **new lid** ships today.\n- You do not need to return the old one\n- [Track the parcel](https://shop.example.com/track/48213)",
  );
  await maria.log().locator(".text li").first().waitFor();
  await maria.say("Great, thank you! Will it arrive by Friday?");
  await ann.sees("Great, thank you! Will it arrive by Friday?");
}

async function deskAndWidget(node, maria, ann) {
  await shoot(maria.page, "widget", { width: 860, height: 800 });
  const widget = await maria.page.locator("iframe").screenshot();
  await ann.write("/");
  await ann.page.getByRole("listbox", { name: "Responses" }).getByRole("option").first().waitFor();
  await shoot(ann.page, "desk-responses");
  await ann.box().fill("Yes, it should arrive on Thursday.");
  await Caller.come(node, "Omar Haddad", "Where is my order 48302?");
  await ann.page.locator(".offer").waitFor();
  await shoot(ann.page, "desk");
  return widget;
}

/** The demo's morning, alone and beside the widget. */
async function inbox(person, node, widget) {
  const ann = new Agent(await person(), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD);
  await ann.open("Hannah");
  await ann.write("Sorry about the mix-up, Hannah. The pan ships today and arrives on Thursday.");
  await ann.page.locator(".line.here:not(.unread)").waitFor();
  const desk = await shoot(ann.page, "inbox");
  const both = await person();
  await both.setViewportSize({ width: 1838, height: 816 });
  const image = (png, radius) =>
    `<img style="border-radius: ${radius}px; outline: 1px solid #b9c6c8" src="data:image/png;base64,${png.toString("base64")}">`;
  await both.setContent(
    `<body style="display: flex; align-items: end; gap: 24px; margin: 24px">${image(desk, 8)}${image(widget, 20)}`,
  );
  await both.screenshot({ path: path.join(folder, "desk-and-widget.png") });
}

async function supervisorPages(sue, node, ann) {
  const { page } = sue;
  const waiting = {
    "Lena Fischer": "Can I pay by invoice?",
    "Jack Miller": "The handle is loose.",
    "Yuki Sato": "Do you ship to Japan?",
  };
  for (const [nick, question] of Object.entries(waiting)) await Caller.come(node, nick, question);
  await sue.signIn(node.staff, "sue", PASSWORD);
  await shoot(page, "monitor");
  await sue.person("Yuki Sato", /In the queue/);
  await sue.look("Maria");
  await sue.log().locator(".text li").first().waitFor();
  await shoot(page, "monitor-conversation");
  await page.goto(`${node.staff}/watch/wall`);
  await page.locator(".wall .tiles").waitFor();
  await shoot(page, "wallboard", { width: 1280, height: 720 });

  await ann.say("");
  await ann.conclude("Replacement sent", "New lid ordered.");
  await sue.findRecord(node.staff, "Replacement sent");
  await page.getByText("I was charged twice").waitFor();
  await page.locator(".text li").first().waitFor();
  await shoot(page, "history");
  await page.goto(`${node.staff}/responses`);
  await page.getByRole("button", { name: /^refund/ }).click();
  await shoot(page, "responses");
}

async function reports(page, node) {
  const sue = new ReportsPage(page, "Sue");
  await sue.open(node.staff, "sue", PASSWORD, { time: "business" });
  await shoot(page, "reports", { width: 1280, height: 840 });
}

async function adminConsole(page, node) {
  const sue = await Admin.open(page, node.staff, "sue", PASSWORD);
  await sue.press("Set-up checklist");
  await sue.press("Continue");
  const brand = async () => {
    await sue.field("Logo").setInputFiles(fileURLToPath(new URL("../admin/logo.svg", import.meta.url)));
    await sue.field("Color").fill("#7a1fa2");
    await sue.field("Headline").fill("Ride on!");
    await page.frameLocator("iframe").locator("main:has(.logo)").getByText("Ride on!").waitFor();
  };
  await brand();
  await shoot(page, "checklist", { width: 1366, height: 768 });
  await sue.edit("Services", "support");
  await brand();
  await sue.checked();
  await shoot(page, "console", { width: 1366, height: 768 });
  await sue.create("Flows", "Menu", "Route by topic");
  await sue.press("Start the trial");
  await sue.press(await sue.field("Answer 2").inputValue());
  await page.getByText("Waiting for the team").waitFor();
  await shoot(page, "flow-editor", { width: 1366, height: 768 });
}

async function referencePages(page, node, token) {
  const { version } = (await (await fetch(`${node.public}/openapi.json`)).json()).info;
  await page.goto(node.staff);
  await page.getByLabel("Password").waitFor();
  await shoot(page, "sign-in", { width: 720, height: 480 });
  await page.goto(`${node.public}/docs`);
  await page.locator("summary", { hasText: /POST \/v1\/sessions / }).click();
  await page.locator("details[open]").evaluate((card) => card.closest("section").scrollIntoView());
  await shoot(page, "api-docs", { width: 1024, height: 720 });
  // A real cluster needs Cassandra, so this page is given a sample report.
  await page.route("**/cluster.json*", (route) => route.fulfill({ json: sampleReport(version) }));
  await page.goto(`${node.ops}/cluster`);
  await page.getByLabel("Admin API key or token").fill(token);
  await page.keyboard.press("Enter");
  await page.locator(".shard").first().waitFor();
  await shoot(page, "cluster", { width: 1200, height: 900 });
}

await mkdir(folder, { recursive: true });
const data = await mkdtemp(path.join(tmpdir(), "holdfast-screenshots-"));
await writeFile(path.join(data, "center.toml"), await center());
const node = await Node.start(path.resolve(binary), path.join(data, "node"), path.join(data, "center.toml"));
const site = http.createServer((_, response) =>
  response.setHeader("Content-Type", "text/html; charset=utf-8").end(SITE(node.public)),
);
try {
  await once(site.listen(0, "127.0.0.1"), "listening");
  await withBrowser("screenshots", async (person) => {
    const admin = await Staff.signIn(node, "sue");
    await admin.call("PUT", "responses", RESPONSES, { "Content-Type": "application/toml", "If-Match": "0" });
    const ben = await Staff.signIn(node, "ben");
    await ben.work(BENS_CHATS);
    await ben.call("POST", "agents/me/state", { state: "not_ready", reason: "break" });
    const ann = new Agent(await person(), "Ann");
    await ann.signIn(node.staff, "ann", PASSWORD);
    await (await Staff.signIn(node, "ann")).work(ANNS_CHATS);
    const maria = new Visitor(await person(), "Maria", `http://127.0.0.1:${site.address().port}/`);
    await conversation(maria, ann);
    const widget = await deskAndWidget(node, maria, ann);
    await supervisorPages(new Supervisor(await person(), "Sue"), node, ann);
    await adminConsole(await person(), node);
    await referencePages(await person(), node, admin.token);
    await withSampleData(binary, ["--sample-inbox"], async (sample) => {
      await inbox(person, sample, widget);
      await reports(await person(), sample);
    });
  });
  console.log(`screenshots: written to ${folder}`);
} finally {
  site.close();
  site.closeAllConnections();
  await node.kill();
  await rm(data, { recursive: true, force: true });
}
