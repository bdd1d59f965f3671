import { render } from "preact";
import { expect, test } from "vitest";
import { Attribute } from "./Facts.tsx";

function shown(name: string, value: string): string {
  const list = document.createElement("dl");
  render(<Attribute name={name} value={value} />, list);
  return list.textContent;
}

test("the server's mark of a returned wait is no attribute of the customer", () => {
  expect(shown("customer.order_number", "7")).toBe("Order number7");
  expect(shown("system.returned_wait", "1799185793690")).toBe("");
});
