/** A search result: a conversation, or an interaction from another system. */

import type { FoundItem, RecordHead } from "../../../api/index.ts";
import { labelOf } from "../../../contacts/index.ts";
import { dayAndTime } from "../../../i18n/index.ts";
import { tStaff } from "../../../i18n/staff.ts";
import { linkTo, urlQuery } from "../../../staff/address.ts";
import { dispositionTitle } from "../../../staff/choices.ts";
import { ExternalIcon } from "../../../ui/index.tsx";
import { fromRecord } from "../../inbox/entries.ts";
import { EntryRow } from "../../list/EntryRow.tsx";
import type { Desk } from "../../state/desk.ts";
import { timeInZone } from "../contribution.ts";
import { reportZone } from "../search.ts";
import { Snippets } from "./Snippets.tsx";

const hasAgent = (desk: Desk, session: string): boolean =>
  desk.isActive(session) || !!desk.board.value?.open.some((row) => row.session === session && row.agent);

/** `contribution` is what the conversation adds to a report's figure. */
export function FoundRecord({ desk, head, contribution }: { desk: Desk; head: RecordHead; contribution: string | undefined }) {
  const { contact, identity, started, disposition, snippets } = head;
  const zone = reportZone(urlQuery.value);
  const numbered = contact["customer"] && tStaff("customer.numbered", { number: contact["customer"] });
  const found = {
    alias: contact["email"] || contact["phone"] || identity || numbered || Object.values(contact)[0] || "",
    time: zone ? timeInZone(started, zone) : dayAndTime(started),
    result: contribution || dispositionTitle(disposition ?? ""),
    snippets: !!snippets?.length && <Snippets snippets={snippets} />,
  };
  const entry = fromRecord(head);
  // In a record, waiting for the survey or a delivery looks the same as wrap-up.
  const isCompleted = entry.status === "wrap_up" && !hasAgent(desk, head.session);
  return <EntryRow desk={desk} entry={isCompleted ? { ...entry, status: "closed" } : entry} found={found} />;
}

export function FoundInteraction({ found: { item, at, contact_name: name, snippets } }: { found: FoundItem }) {
  const isHere = urlQuery.value["item"] === item.item_id;
  return (
    <li>
      <a
        class={`line hit ${isHere ? "here" : ""}`}
        aria-current={isHere ? "true" : undefined}
        {...linkTo({ item: item.item_id, open: "" })}
      >
        <ExternalIcon />
        <b class="cut" dir="auto">
          {item.title}
        </b>
        <span class="time">{dayAndTime(at)}</span>
        {snippets.length > 0 ? (
          <Snippets snippets={snippets} />
        ) : (
          <span class="last cut" dir="auto">
            {item.text}
          </span>
        )}
        <span class="details">
          <span class="cut grow" dir="auto">
            {name}
          </span>
          {labelOf(item.kind)}
        </span>
      </a>
    </li>
  );
}
