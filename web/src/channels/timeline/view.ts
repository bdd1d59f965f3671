/** What the staff timeline derives from a conversation's events, computed once per conversation. */

import { computed, type ReadonlySignal } from "@preact/signals";
import type { ConversationView } from "../../conversation/index.ts";
import { channelOf } from "../../staff/choices.ts";
import { channelName } from "../session.ts";
import { type AmendedEvents, amend } from "./amendments.ts";
import { type Delivery, deliveriesOf } from "./delivery.ts";

interface View extends AmendedEvents {
  channel: string;
  /** Whether that is an email channel. */
  isEmail: boolean;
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
      const channel = channelName(events);
      const isEmail =
        !!channel && (channelOf(channel)?.kind === "email" || events.some((it) => it.type === "message" && it.email));
      return { ...amend(events), channel, isEmail, service, deliveries: deliveriesOf(events) };
    });
  views.set(model, view);
  return view;
}
