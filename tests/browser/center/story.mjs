// One conversation through a consult, a conference, a warm transfer, a bot, a workbin, a merge and a split.
// `desk.mjs` runs it undisturbed; `kills.mjs` kills a node during each step.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { BOT_QUESTION, WidgetUser } from "./setup.mjs";

const QUESTION = "The lid of my grinder arrived cracked.";
const CONSULT = { note: "May I refund a gift?", answer: "Refund it, she is a regular." };
const SAID = {
  ann: "Let me check that for you.",
  ben: "Hello, I handle refunds.",
  card: "March next year",
  parking: "I will write when the refund is booked.",
  waking: "Is there any news?",
  resumed: "It was booked today.",
};

/** The count of each event that one step writes, however often its request was repeated. */
const EXPECTED_EVENTS = { consult_requested: 2, consult_accepted: 2, parked: 1, unparked: 1, assigned: 4 };

/**
 * `step(name, owner, act, verify)` runs one step: `act` sends its request, and `verify` waits for the result.
 * `owner` is a session id or "contacts". `look(user, name)` may check and photograph a page.
 */
export async function story({ cluster, open, ann, ben, step, look, round = 0 }) {
  const person = {
    nick: `Leyla ${round + 1}`,
    email: `leyla${round}@example.com`,
    phone: `030 2345${String(round).padStart(4, "0")}`,
    question: QUESTION,
  };
  const duplicate = await addDuplicate(cluster, person);
  const customer = new WidgetUser(await open(), "the customer");
  await ann.setReady(true);
  await customer.arrive(cluster, person);
  await ann.offer("Why me: You are the only eligible agent. Skills: Returns 4.").waitFor();
  await look(ann, "offer");
  await ann.accept();
  await ann.setReady(false);
  await ann.say(SAID.ann);
  await customer.sees(SAID.ann);

  const session = await ann.panel().getAttribute("data-session");
  const scene = { cluster, ann, ben, customer, session, person, duplicate, step, look };
  for (const part of [consult, conference, warmTransfer, bot, parkAndResume, mergeAndSplit]) await part(scene);
  await checkJournal(scene);
  assert.deepEqual([...ann.errors, ...ben.errors, ...customer.errors], []);
  return scene;
}

/** Another contact with the same phone number, an attribute and a call. */
async function addDuplicate(cluster, { email, phone }) {
  const identifiers = [
    { kind: "email", value: `work.${email}` },
    { kind: "phone", value: phone },
  ];
  const post = (where, body) => cluster.ask("staff", where, { body: { id: randomUUID(), identifiers, ...body } });
  const { contact_id } = await post("/v1/contacts", { attributes: { name: "L. Demir", city: "Bonn" } });
  await post("/v1/contacts/items", { kind: "call", title: "Asked about delivery" });
  return contact_id;
}

async function consult({ ann, ben, customer, session, step, look }) {
  await ann.page.keyboard.press("Alt+i");
  await ann
    .dialog()
    .getByRole("radio", { name: /^Ben Payments 5, Returns 2.*Unavailable · load 0 of 6/ })
    .check();
  assert.ok(
    await ann
      .dialog()
      .getByRole("radio", { name: /^Kim.*Signed out/ })
      .isDisabled(),
  );
  await ann.dialog().getByLabel("Note for the colleague").fill(CONSULT.note);
  await look(ann, "invite");
  await step(
    "invite to a consult",
    session,
    () => ann.button("Invite", ann.dialog()).click(),
    () => ben.offer("Ann asks for a consult").filter({ hasText: CONSULT.note }).waitFor(),
  );
  await ann.participant("Ben", "Asked to consult").waitFor();
  await step("consult", session, accept(ben), () => ann.participant("Ben", "Consulting").waitFor());
  await ben.sees(QUESTION);
  await ben.panel().getByRole("radio", { name: "Internal note", checked: true }).waitFor();
  assert.equal(
    await ben
      .panel()
      .getByRole("radio", { name: /^Reply to/ })
      .count(),
    0,
  );
  await ben.say(CONSULT.answer);
  await ann.sees(CONSULT.answer);
  await look(ann, "consult");
  await look(ben, "consultant");

  // Events arrive in order, so the customer's page has everything that it will get of the consult.
  await ann.say("One more moment, please.");
  await customer.sees("One more moment, please.");
  assertHidden(customer, [/\bben\b/i]);
}

const accept = (user) => () => user.page.getByRole("button", { name: /^Accept/ }).click();

/** Tokens are random, so they could match by chance. */
function assertHidden(customer, more = []) {
  const received = customer.received.join("\n").replace(/"token":"[^"]*"/g, "");
  assert.ok(received.includes(SAID.ann), "the customer's traffic was recorded");
  for (const secret of [/consult/i, CONSULT.note, CONSULT.answer, ...more]) {
    assert.equal(received.match(secret)?.[0], undefined, "the customer received this");
  }
}

async function conference({ ann, ben, customer, session, step }) {
  await step(
    "invite to a conference",
    session,
    () => ann.button("Add to conference").click(),
    () => ben.offer("Ann invites you to a conference").waitFor(),
  );
  await step("conference", session, accept(ben), () => customer.sees(/Ben.* joined/));
  await ben
    .panel()
    .getByRole("radio", { name: /^Reply to/, checked: false })
    .check();
  await ben.say(SAID.ben);
  await customer.sees(SAID.ben);
}

async function warmTransfer({ ann, ben, customer, session, step }) {
  await step(
    "warm transfer",
    session,
    () => ann.button("Transfer", ann.participant("Ben", "In conference")).click(),
    () => Promise.all([ann.phase("done"), ben.button("Invite").waitFor(), customer.sees(/Ann.* left/)]),
  );
  await ann.button("Dismiss").click();
}

async function bot({ ben, customer, session, step }) {
  await ben.setReady(true);
  await ben.button("Transfer", ben.page.locator(".sheet > header")).click();
  await ben.page.getByRole("combobox", { name: "Team, agent or flow step" }).fill("Payment assistant");
  await ben.page.keyboard.press("Enter");
  await ben.page.getByRole("checkbox", { name: "Offer the conversation to me afterwards", checked: true }).waitFor();
  await step(
    "transfer to a bot",
    session,
    () => ben.button("Transfer", ben.page.locator("form.transfer")).click(),
    () => Promise.all([customer.sees(BOT_QUESTION), ben.phase("done")]),
  );
  await customer.say(SAID.card);
  await ben.offer("You are this customer's preferred agent.").waitFor();
  await ben.accept();
  await ben.setReady(false);
  await ben.sees(SAID.card);
}

async function parkAndResume({ ben, customer, session, person, step, look }) {
  const entry = ben.page.locator(".entries .line", { hasText: person.nick });
  await ben.write(SAID.parking);
  await step(
    "park",
    session,
    () => ben.page.keyboard.press("Control+Enter"),
    () => Promise.all([customer.sees(SAID.parking), ben.phase("done"), entry.waitFor()]),
  );
  await ben.button("Dismiss").click();
  await step(
    "wake",
    session,
    () => customer.say(SAID.waking),
    () => entry.getByText("Unread").waitFor(),
  );
  await entry.click();
  await ben.phase("reading");
  await ben.sees(SAID.waking);
  await look(ben, "workbin");
  await step(
    "resume",
    session,
    () => ben.button("Resume").click(),
    () => ben.phase("open"),
  );
  await entry.waitFor({ state: "detached" });
  await ben.say(SAID.resumed);
  await customer.sees(SAID.resumed);
}

async function mergeAndSplit({ cluster, ben, duplicate, step, look }) {
  const side = ben.side();
  const call = side.getByRole("button", { name: /^Asked about delivery/ });
  const survivorOf = async (id) => (await cluster.ask("staff", `/v1/contacts/${id}`)).contact_id;
  await ben.contactAction("Edit contact");
  await ben.button("Add attribute").click();
  await ben.dialog().getByLabel("Attribute name").fill("city");
  await ben.dialog().getByLabel("Attribute value").fill("Ulm");
  await ben.button("Save").click();
  await side.getByText("Ulm", { exact: true }).waitFor();

  await ben.button("Merge: L. Demir").click();
  await ben.dialog().getByText("Contact to keep").waitFor();
  assert.equal(await ben.dialog().getByText("Bonn").count(), 0, "an agent sees no attribute of a duplicate");
  await look(ben, "merge");
  await step(
    "merge",
    "contacts",
    () => ben.button("Merge", ben.dialog()).click(),
    () => Promise.all([call.waitFor(), side.getByText("Ulm", { exact: true }).waitFor()]),
  );
  assert.equal(await survivorOf(duplicate), await side.locator(".contact-profile").getAttribute("data-contact"));
  await step(
    "split",
    "contacts",
    () => ben.button("Split: L. Demir").click(),
    () => Promise.all([call.waitFor({ state: "detached" }), ben.button("Merge: L. Demir").waitFor()]),
  );
  assert.equal(await survivorOf(duplicate), duplicate);
}

/** No message is lost, duplicated or reordered, and no step ran twice. */
async function checkJournal({ cluster, customer, session }) {
  const { events } = await cluster.ask("staff", `/v1/sessions/${session}/transcript`);
  const count = (type) => events.filter((event) => event.type === type).length;
  assert.deepEqual(Object.fromEntries(Object.keys(EXPECTED_EVENTS).map((type) => [type, count(type)])), EXPECTED_EVENTS);
  const expected = [QUESTION, SAID.ann, SAID.ben, BOT_QUESTION, SAID.card, SAID.parking, SAID.waking, SAID.resumed];
  const shown = (await customer.messages()).map(({ text }) => text).filter((text) => expected.includes(text));
  assert.deepEqual(shown, expected);
  assertHidden(customer);
}
