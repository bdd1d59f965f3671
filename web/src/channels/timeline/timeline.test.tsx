import { render } from "preact";
import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { ConversationModel } from "../../conversation/index.ts";
import { Store } from "../../transport/index.ts";
import { hiddenReason } from "../cards/emails.ts";
import { amend } from "./amendments.ts";
import { deliveriesOf } from "./delivery.ts";
import { StaffTimeline } from "./StaffTimeline.tsx";

const [CUSTOMER, AGENT] = [1, 2];
/** Numbers the events from 1. */
const journal = (...events: object[]): Event[] =>
  events.map((event, at) => ({ seq: at + 1, at: "2026-12-24T12:00:00Z", audience: "all", ...event }) as Event);

const TARGET = { type: "delivery_target_added", target: 1, kind: "channel", party: CUSTOMER };
const say = (by: number | undefined, text = "text", more = {}) => ({ type: "message", by, text, ...more });
const record = (of: number, outcome: string, more = {}) => ({
  type: "delivery_recorded",
  target: 1,
  of,
  part: 0,
  outcome,
  ...more,
});
const receipt = (of: number, status: string, more = {}) => ({ type: "delivery_status", target: 1, of, status, ...more });
const pending = { type: "attachment_pending", by: CUSTOMER, name: "a.pdf" };
const file = (attachment: number) => ({ type: "notice", kind: "file", by: CUSTOMER, name: "a.pdf", here: true, attachment });

/** The delivery of one message, which has the `seq` 2. */
const after = (...events: object[]) => deliveriesOf(journal(TARGET, say(AGENT), ...events)).get(2);

test("only what goes to the channel has a delivery state", () => {
  const others = [say(CUSTOMER), say(AGENT, "note", { audience: "staff" }), say(undefined, "echo", { external: true }), file(2)];
  const events = journal(TARGET, ...others, say(undefined), say(AGENT, "direct", { audience: { only: CUSTOMER } }));
  expect([...deliveriesOf(events).keys()]).toEqual([6, 7]);
  expect(deliveriesOf(journal({ ...TARGET, kind: "email" }, say(AGENT))).size).toBe(0);
});

test("a message is sent once its last part is, and its status only advances", () => {
  expect(after(record(2, "sent", { more: true }), receipt(2, "delivered"))?.status).toBe("sending");
  expect(after(record(2, "sent", { more: true }), receipt(2, "delivered"), record(2, "sent"))?.status).toBe("delivered");
  expect(after(record(2, "sent"), receipt(2, "read"), receipt(2, "delivered"))?.status).toBe("read");
  expect(after(record(2, "sent", { target: 2 }))?.status).toBe("sending");
  const repeated = [record(2, "unknown"), record(2, "retrying", { reason: "timeout", possibly_duplicated: true })];
  expect(after(...repeated)?.status).toBe("retrying");
  expect(after(...repeated, record(2, "sent"))).toMatchObject({ status: "sent", duplicated: true, reason: undefined });
});

test("an email counts as masked for its recipient only if no redaction can have hidden the text", () => {
  const why = (...later: object[]) => {
    const events = journal(TARGET, say(AGENT, "****", { masked: 1 }), ...later);
    return hiddenReason(events.slice(1, 2), events);
  };
  const [sent, redaction] = [record(2, "sent"), { type: "message_redacted", of: 2, ranges: [] }];
  expect(why(sent, { ...redaction, of: 1 })).toBe("masked");
  expect(why(sent, redaction)).toBe("redacted");
  expect(why(redaction, sent)).toBe("hidden");
  expect(why(sent, { type: "stopped" })).toBe("hidden");
});

test("a failure stays until a resend, unless a receipt resolves an unknown outcome", () => {
  const failed = [record(2, "sent"), receipt(2, "failed", { reason: "unreachable" })];
  expect(after(...failed, receipt(2, "delivered"))).toMatchObject({
    status: "failed",
    reached: "delivered",
    reason: "unreachable",
  });
  expect(after(...failed, { type: "resend_requested", target: 1, of: 2 })).toEqual({ status: "sending", position: 5 });
  expect(after(record(2, "failed", { reason: "timeout" }), receipt(2, "delivered"))?.status).toBe("delivered");
});

test("messages behind a retry are blocked, and a canceled one says whether it may have arrived", () => {
  const all = deliveriesOf(journal(TARGET, say(AGENT), say(AGENT), record(2, "retrying")));
  expect([...all.values()].map(({ isBlocked }) => isBlocked)).toEqual([undefined, true]);
  const canceled = record(2, "skipped", { reason: "cancelled" });
  expect(after(record(2, "retrying"), canceled)).toMatchObject({ status: "skipped", reason: "cancelled" });
  const unknown = record(2, "unknown", { reason: "timeout" });
  expect(after(unknown, canceled)).toMatchObject({ status: "skipped", reason: "timeout" });
  expect(after(unknown, canceled, receipt(2, "sent"))?.status).toBe("sent");
});

test("a watermark covers what was sent before it, and no failed, skipped or later resent message", () => {
  const messages = [2, 3, 4, 5, 6].map(() => say(AGENT));
  const records = ["sent", "failed", "skipped", "failed", "sent"].map((outcome, at) => record(at + 2, outcome));
  const resent = [{ type: "resend_requested", target: 1, of: 5 }, record(5, "sent")];
  const all = deliveriesOf(journal(TARGET, ...messages, ...records, ...resent, receipt(6, "read", { up_to: true })));
  expect([...all.values()].map(({ status }) => status)).toEqual(["read", "failed", "skipped", "sent", "read"]);
});

test("unsent text is gone, from the feed and from a transcript alike", () => {
  const edit = { type: "message_edited", of: 1, text: "secret 2" };
  const feed = journal(
    say(CUSTOMER, "secret"),
    pending,
    file(2),
    edit,
    { type: "message_deleted", of: 1 },
    { type: "message_deleted", of: 2 },
  );
  for (const events of [feed, feed.filter(({ seq }) => ![1, 2, 4].includes(seq))]) {
    const shown = amend(events).events;
    expect(shown.map(({ seq, type }) => `${seq} ${type}`)).toEqual(["1 message_deleted", "2 message_deleted"]);
  }
});

test("edits, reactions and downloads apply to their message", () => {
  const react = (of: number, emoji?: string) => ({ type: "reaction", by: CUSTOMER, of, emoji });
  const edit = { type: "message_edited", of: 1, text: "new" };
  const { events, amendments } = amend(
    journal(say(CUSTOMER, "old"), pending, edit, file(2), react(1, "👍"), react(1, "❤"), react(2, "👍"), react(2), {
      type: "file_gone",
      of: 4,
    }),
  );
  expect(events.slice(0, 2)).toMatchObject([{ text: "new" }, { type: "attachment_pending" }]);
  expect(amendments.get(1)).toEqual({ isEdited: true, edits: [3], reactions: new Map([[CUSTOMER, "❤"]]) });
  expect(amendments.get(2)).toMatchObject({ file: { seq: 4 }, isGone: true, reactions: new Map() });
});

test("the timeline shows a pending file, a skipped message and a reason that it does not know", () => {
  const store = new Store("sessionStorage", "test.");
  const model = new ConversationModel({ session: "s", store, isMe: () => false, transmit: () => {}, reconnect: () => {} });
  const records = [record(2, "skipped", { reason: "reply_window_closed" }), record(3, "failed", { reason: "later" })];
  model.events.value = journal(TARGET, say(undefined), say(undefined), pending, ...records, say(undefined));
  const root = document.createElement("div");
  render(<StaffTimeline model={model} />, root);
  expect([...root.querySelectorAll(".delivery, .placeholder .small-text")].map(({ textContent }) => textContent?.trim())).toEqual(
    ["Not sent: The reply window was closed.", "Failed", "Receiving the file", "Sending"],
  );
  expect(root.querySelector("button")).toBeNull();
});

test("a caption that an edit adds to a file is shown until the file is unsent", () => {
  const store = new Store("sessionStorage", "test.");
  const model = new ConversationModel({ session: "s", store, isMe: () => false, transmit: () => {}, reconnect: () => {} });
  const shown = (...more: object[]) => {
    model.events.value = journal(pending, { type: "message_edited", of: 1, text: "My invoice" }, ...more);
    const root = document.createElement("div");
    render(<StaffTimeline model={model} />, root);
    return root.textContent;
  };
  expect(shown()).toContain("My invoice");
  expect(shown({ type: "message_deleted", of: 1 })).not.toContain("My invoice");
});
