/**
 * The customer's earlier conversations. One opens in place of the timeline, and the composer stays available.
 */

import { useSignal, useSignalEffect } from "@preact/signals";
import type { RecordHead } from "../../api/index.ts";
import { day } from "../../i18n/index.ts";
import { choices, resultName, serviceTitle } from "../../staff/choices.ts";
import { Button, WebIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { findPast } from "../state/past.ts";

const SHOWN = 5;

export function Earlier({ one }: { one: Conversation }) {
  const found = useSignal<readonly RecordHead[]>([]);
  const isWhole = useSignal(false);
  const { session } = one;
  useSignalEffect(() => {
    const { contact, identity } = one.facts.value;
    // A name alone does not identify a customer.
    if (!choices.value || (!identity && Object.keys(contact).every((key) => key === "name")) || found.peek().length) return;
    findPast(session, { contact, identity })
      .then((records) => {
        found.value = records;
      })
      // The list is optional, and loads again when the conversation is next opened.
      .catch(() => {});
  });
  if (found.value.length === 0) return null;
  const list = isWhole.value ? found.value : found.value.slice(0, SHOWN);
  return (
    <section>
      <h2>
        {tDesk("earlier.title")} <span class="small-text soft">{found.value.length}</span>
      </h2>
      <ul class="past">
        {list.map((past) => (
          <li key={past.session}>
            <button
              type="button"
              aria-current={one.past.value?.session === past.session ? "true" : undefined}
              onClick={() => (one.past.value = past)}
            >
              <WebIcon size="small" />
              <span class="cut">
                {[serviceTitle(past.service), past.disposition && resultName(past.disposition)].filter(Boolean).join(", ")}
              </span>
              <time dateTime={past.started}>{day(past.started)}</time>
            </button>
          </li>
        ))}
      </ul>
      {list.length < found.value.length && (
        <Button bare small onClick={() => (isWhole.value = true)}>
          {tDesk("earlier.all", { count: found.value.length })}
        </Button>
      )}
    </section>
  );
}
