import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, expect, test, vi } from "vitest";
import { useSuggestions } from "./suggestions.ts";

type Options = Partial<Parameters<typeof useSuggestions>[0]>;

const onPick = vi.fn();

function Field({ count = 3, ...options }: Options) {
  const list = useSuggestions({ id: "list", count, onPick, ...options });
  return (
    <>
      <input aria-activedescendant={list.activeId} onKeyDown={list.onKey} />
      {Array.from({ length: count }, (_, row) => (
        <div key={row} {...list.option(row)} />
      ))}
    </>
  );
}

const show = (options: Options = {}) => act(() => render(<Field {...options} />, document.body));
const active = () => document.querySelector("input")?.getAttribute("aria-activedescendant");

/** Returns whether the default action was prevented. */
function fire(selector: string, event: Event): boolean {
  void act(() => void document.querySelector(selector)?.dispatchEvent(event));
  return event.defaultPrevented;
}

const keyDown = (key: string, more = {}) => new KeyboardEvent("keydown", { key, cancelable: true, ...more });
const press = (key: string, more = {}) => fire("input", keyDown(key, more));

afterEach(() => {
  render(null, document.body);
  vi.restoreAllMocks();
  onPick.mockClear();
});

test("the arrow keys wrap around, and scroll the active row into view", async () => {
  await show();
  const scroll = vi.spyOn(document.getElementById("list-2") as HTMLElement, "scrollIntoView");
  expect(press("ArrowUp")).toBe(true);
  expect([active(), document.querySelector('[aria-selected="true"]')?.id]).toEqual(["list-2", "list-2"]);
  expect(scroll).toHaveBeenCalledOnce();
  press("ArrowDown");
  expect(active()).toBe("list-0");
});

test("keys that arrive before the next render all count", async () => {
  await show();
  await act(() => {
    for (const key of ["ArrowDown", "ArrowDown", "Enter"]) document.querySelector("input")?.dispatchEvent(keyDown(key));
  });
  expect(onPick.mock.lastCall?.[0]).toBe(2);
});

test("an input method's Enter, Escape and other keys are left to the page", async () => {
  await show();
  expect([press("Enter", { isComposing: true }), press("Escape"), press("Tab"), press("a")]).not.toContain(true);
  expect(onPick).not.toHaveBeenCalled();
});

test("a list can pick with other keys, and be dismissed", async () => {
  const onDismiss = vi.fn();
  await show({ picks: ({ key }) => key === "Tab", onDismiss });
  expect([press("Enter"), press("Tab"), press("Escape")]).toEqual([false, true, true]);
  expect([onPick.mock.calls.length, onDismiss.mock.calls.length]).toEqual([1, 1]);
});

test("the active row stays inside a list that shrinks", async () => {
  await show();
  press("ArrowUp");
  await show({ count: 2 });
  expect(active()).toBe("list-1");
  await show({ count: 0 });
  press("ArrowDown");
  expect(active()).toBeNull();
});

test.each([
  [false, "list-0"],
  [true, "list-1"],
])("with followsPointer %s, pointing at a row leaves %s active", async (followsPointer, id) => {
  await show({ followsPointer });
  fire("#list-1", new PointerEvent("pointermove"));
  expect(active()).toBe(id);
});

test("a click picks its row, and leaves the focus in the field", async () => {
  await show();
  expect(fire("#list-2", new PointerEvent("pointerdown", { cancelable: true }))).toBe(true);
  fire("#list-2", new MouseEvent("click"));
  expect(onPick).toHaveBeenCalledExactlyOnceWith(2);
});
