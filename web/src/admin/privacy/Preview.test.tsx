import { render } from "preact";
import { expect, test, vi } from "vitest";
import { Preview, usePreview } from "./Preview.tsx";

vi.mock("../../staff/me.ts", async (original) => {
  const common = { service: "support", unit: "demo", started: "2026-12-24T12:00:00Z", verified: false };
  const conversations = [
    { ...common, session: "copy", forward: true, supplied: ["a@maker.test", "a@maker.test", "unverified:a@maker.test"] },
    { ...common, session: "source", forward: false, supplied: [] },
  ];
  return { ...(await original<object>()), callStaff: async () => ({ contacts: [], conversations }) };
});

function Page() {
  const preview = usePreview({ session: "source" });
  return (
    <div data-warns={`${preview.excludesForward}`}>
      <Preview preview={preview} />
    </div>
  );
}

test("a forward is labeled, names its recipient once, and is noticed when it is excluded", async () => {
  const box = document.body.appendChild(document.createElement("div"));
  render(<Page />, box);
  const row = (session: string) => box.querySelector(`[data-session=${session}]`);
  await expect.poll(() => row("copy")?.textContent).toContain("Forward of this customer's conversation");
  expect(row("copy")?.querySelector("[dir=auto]")?.textContent).toBe("a@maker.test");
  expect(row("source")?.textContent).toContain("Unverified");
  expect(box.querySelector("[data-warns=false]")).not.toBeNull();
  row("copy")?.querySelector("input")?.click();
  await expect.poll(() => box.querySelector("[data-warns=true]")).not.toBeNull();
});
