import { signal } from "@preact/signals";
import { render } from "preact";
import { expect, test } from "vitest";
import { Combobox } from "./Combobox.tsx";

const choices = [
  { value: "queue sales", label: "Sales" },
  { value: "agent ben", label: "Ben" },
];

const drawn = () => new Promise((done) => setTimeout(done, 20));

test.each([
  ["before the list is drawn anew", () => Promise.resolve()],
  ["after the list was drawn anew", drawn],
])("Enter takes the name that was typed, %s", async (_, wait) => {
  HTMLElement.prototype.togglePopover ??= () => false;
  const text = signal("");
  const Page = () => <Combobox name="to" label="To" choices={choices} text={text.value} onText={(next) => (text.value = next)} />;
  document.body.innerHTML = "<div></div>";
  render(<Page />, document.body.firstElementChild as Element);
  const field = document.querySelector("input") as HTMLInputElement;
  field.click();
  await drawn();
  field.value = "Ben";
  field.dispatchEvent(new Event("input", { bubbles: true }));
  await wait();
  field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
  expect(text.value).toBe("Ben");
});
