/** Reads what can be sent on a conversation's channel. */

import { computed } from "@preact/signals";
import { useMemo } from "preact/hooks";
import type { Event, SessionChannel } from "../api/index.ts";
import { type ConversationModel, messageText } from "../conversation/index.ts";
import { callStaff } from "../staff/me.ts";
import { useResource } from "../staff/requests.ts";
import { now } from "../staff/time.ts";
import { type Obstacle, obstacleOf } from "./composer/limits.ts";

/** The channel's name; empty for a web chat. */
export const channelName = ([first]: readonly Event[]): string => (first?.type === "created" && first.channel) || "";

export const readChannel = (session: string): Promise<SessionChannel> =>
  callStaff("GET /v1/sessions/{session}/channel", { path: { session } });

const CHANGES_LIMITS: readonly Event["type"][] = ["attachment_pending", "reaction", "opt_out_changed", "resend_requested"];

/** Null for a web chat and until it has loaded. It reloads whenever the window, quota or opt-out may have changed. */
export function useSessionChannel({ session, events, outbox }: ConversationModel): SessionChannel | null {
  const name = channelName(events.value);
  const changed = events.value.findLast((event) => messageText(event) !== null || CHANGES_LIMITS.includes(event.type));
  const rejected = outbox.value.findLast(({ state }) => state === "refused");
  const revision = name && `${changed?.seq} ${rejected?.n}`;
  return useResource(async () => (name ? readChannel(session) : null), `${session} ${name}`, revision).data.value;
}

/** Follows the clock, but renders the component again only when the obstacle changes. */
export const useObstacle = (channel: SessionChannel | null): Obstacle | null =>
  useMemo(() => computed(() => obstacleOf(channel, now.value)), [channel]).value;
