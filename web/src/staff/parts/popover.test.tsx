import { render } from "preact";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { usePopover } from "./popover.ts";

type Options = Parameters<typeof usePopover>[0] & {};

const toggle = vi.fn<HTMLElement["togglePopover"]>();

function Popover({ direction, ...options }: Options & { direction?: string }) {
  const { anchor, box } = usePopover<HTMLButtonElement, HTMLDivElement>(options);
  return (
    <>
      <button ref={anchor} type="button" />
      <div ref={box} style={{ direction }} />
    </>
  );
}

/** Shows a popover of 200 by 100 pixels at an anchor of 80 by 20, in a window of 1000 by 600. */
function show(x: number, y: number, options: Parameters<typeof Popover>[0] = {}): CSSStyleDeclaration {
  vi.spyOn(HTMLButtonElement.prototype, "getBoundingClientRect").mockReturnValue(new DOMRect(x, y, 80, 20));
  render(<Popover isOpen {...options} />, document.body);
  return (document.querySelector("div") as HTMLElement).style;
}

beforeEach(() => {
  HTMLElement.prototype.togglePopover = toggle.mockReset();
  vi.spyOn(HTMLElement.prototype, "offsetWidth", "get").mockReturnValue(200);
  vi.spyOn(HTMLElement.prototype, "offsetHeight", "get").mockReturnValue(100);
  vi.stubGlobal("innerWidth", 1000);
  vi.stubGlobal("innerHeight", 600);
});

afterEach(() => {
  render(null, document.body);
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test.each<[string, number, number, Parameters<typeof Popover>[0], string]>([
  ["below its anchor", 300, 200, {}, "300px 224px"],
  ["above, if there is no room below", 300, 500, {}, "300px 396px"],
  ["above, if it prefers that", 300, 200, { side: "above", gap: 0 }, "300px 100px"],
  ["below, if there is no room above", 300, 50, { side: "above", gap: 0 }, "300px 70px"],
  ["inside the right edge", 900, 200, {}, "792px 224px"],
  ["at the anchor's right edge in right-to-left text", 300, 200, { direction: "rtl" }, "180px 224px"],
  ["inside the left edge", 20, 200, { direction: "rtl" }, "8px 224px"],
])("a popover opens %s", (_, x, y, options, expected) => {
  const { left, top } = show(x, y, options);
  expect(`${left} ${top}`).toBe(expected);
});

test("it can take the width of its anchor, and follows it on every render", () => {
  show(300, 200, { hasAnchorWidth: true });
  expect(show(300, 250, { hasAnchorWidth: true })).toMatchObject({ width: "80px", top: "274px" });
});

test("it is toggled only while it is open, and once to close it", () => {
  for (const isOpen of [false, true, false, false]) show(0, 0, { isOpen });
  expect(toggle.mock.calls).toEqual([[true], [false]]);
});
