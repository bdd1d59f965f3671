/** What the staff timeline derives from a conversation's events, computed once per conversation. */

import { computed, type ReadonlySignal } from "@preact/signals";
import type { ConversationView } from "../../conversation/index.ts";
import { channelName } from "../session.ts";
import { type Amended, amend } from "./amendments.ts";
import { type Delivery, deliveriesOf } from "./delivery.ts";

interface View extends Amended {
  channel: string;
  service: string;
  deliveries: ReadonlyMap<number, Delivery>;
}

const views = new WeakMap<ConversationView, ReadonlySignal<View>>();

export function viewOf(model: ConversationView): ReadonlySignal<View> {
  const view =
    views.get(model) ??
    computed(() => {
      const { value: events } = model.events;
      const service = events[0]?.type === "created" ? events[0].service : "";
      return { ...amend(events), channel: channelName(events), service, deliveries: deliveriesOf(events) };
    });
  views.set(model, view);
  return view;
}
