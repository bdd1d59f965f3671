import { expect, test } from "vitest";
import { inboxQuery } from "./bookmarks.ts";

const forward = (search: string) => {
  const query = inboxQuery(Object.fromEntries(new URLSearchParams(search)));
  return query && `${new URLSearchParams(query)}`;
};

test.each([
  ["queue=later", "view=open&queue=later"],
  ["service=help&agent=ann&text=Cora+Lee", "view=open&service=help&agent=ann&text=Cora+Lee"],
  ["state=late&limit=60&unit=shop", "view=open&state=late&limit=60&unit=shop"],
  ["state=open", "view=open&state=active"],
  ["state=after&view=all", "view=open&state=wrap_up"],
])("the list at ?%s forwards to ?%s", (search, inbox) => expect(forward(search)).toBe(inbox));

test.each(["", "unit=shop&limit=60", "monitor=s&queue=later"])("?%s stays on the monitor", (search) =>
  expect(forward(search)).toBeNull(),
);
