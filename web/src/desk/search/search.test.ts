import { expect, test } from "vitest";
import { buildQuery, contactOf, fromDay, isBackwards, toDay, withoutFilter } from "./search.ts";

test("a chosen day survives the URL, and the last day is included", () => {
  expect(toDay("from", fromDay("from", "2026-12-01"))).toBe("2026-12-01");
  expect(toDay("to", fromDay("to", "2026-12-31"))).toBe("2026-12-31");
  const length = Date.parse(fromDay("to", "2026-12-24")) - Date.parse(fromDay("from", "2026-12-24"));
  expect(length).toBe(86_400_000);
  expect(fromDay("from", "yesterday")).toBe("");
});

test("a contact search detects its attribute, and keeps plus signs", () => {
  expect(contactOf("cora+shop@example.com")).toEqual(["email", "cora+shop@example.com"]);
  expect(contactOf("+49 30 123456")).toEqual(["phone", "+49 30 123456"]);
  expect(contactOf("Cora")).toEqual(["name", "Cora"]);
  expect(contactOf("order = 48213")).toEqual(["order", "48213"]);
  expect(buildQuery({ contact: "+4930123456" }).toString()).toBe("contact.phone=%2B4930123456");
});

test("only known filters are sent to the server", () => {
  expect(buildQuery({ agent: "ann", session: "x", state: "" }).toString()).toBe("agent=ann");
  expect(buildQuery({ from: "2026-12-01" }).get("from")).toBe(fromDay("from", "2026-12-01"));
});

test("a reversed period is detected, but a single day is valid", () => {
  expect(isBackwards({ from: fromDay("from", "2026-12-02"), to: fromDay("to", "2026-12-01") })).toBe(true);
  expect(isBackwards({ from: fromDay("from", "2026-12-02"), to: fromDay("to", "2026-12-02") })).toBe(false);
  expect(isBackwards({ from: "2026-12-02", to: "2026-12-02" })).toBe(false);
});

test("tags are sent together and removed one by one", () => {
  const asked = { q: '"a&b"', tag: "vip,refund" };
  expect(buildQuery(asked).toString()).toBe("q=%22a%26b%22&tag=vip%2Crefund");
  expect(withoutFilter(asked, "tag", "vip")).toEqual({ tag: "refund" });
  expect(withoutFilter(asked, "q", asked.q)).toEqual({ q: "" });
});

test("each view sends only its own filters, and a report's days stay in its zone", () => {
  expect(buildQuery({ tab: "items", q: "lid", agent: "ann" }).toString()).toBe("q=lid");
  const figure = { metric: "answered", label: "Answered", from: "2026-03-29", zone: "UTC", q: "lid" };
  expect(buildQuery(figure).toString()).toBe("metric=answered&from=2026-03-29&zone=UTC");
});
