/** Reads what can be sent on a conversation's channel. */

import { computed } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Event, SessionChannel } from "../api/index.ts";
import { type ConversationModel, messageText } from "../conversation/index.ts";
import { callStaff } from "../staff/me.ts";
import { Resource } from "../staff/requests.ts";
import { now } from "../staff/time.ts";
import { type Obstacle, obstacleOf } from "./composer/limits.ts";

/** The channel's name; empty for a web chat. */
export const channelName = ([first]: readonly Event[]): string => (first?.type === "created" && first.channel) || "";

export const readChannel = (session: string): Promise<SessionChannel> =>
  callStaff("GET /v1/sessions/{session}/channel", { path: { session } });

const LIMIT_CHANGING_EVENTS: readonly Event["type"][] = ["attachment_pending", "reaction", "opt_out_changed", "resend_requested"];

/** Kept with the conversation, so that returning to it needs no connection. */
const resources = new WeakMap<ConversationModel, Resource<SessionChannel>>();

/**
 * Undefined until it has loaded, and null without a channel. It reloads whenever the window, quota or opt-out may
 * have changed.
 */
export function useSessionChannel(model: ConversationModel): SessionChannel | null | undefined {
  const { session, events, outbox } = model;
  const resource = resources.get(model) ?? new Resource(() => readChannel(session));
  resources.set(model, resource);
  const name = channelName(events.value);
  const changed = events.value.findLast((event) => messageText(event) !== null || LIMIT_CHANGING_EVENTS.includes(event.type));
  const rejected = outbox.value.findLast(({ state }) => state === "refused");
  const isLoading = name !== "" && !resource.data.value && !resource.problem.value;
  // The history arrives in batches, which must not restart the first read.
  const revision = useRef("");
  if (name && !(isLoading && revision.current)) revision.current = `${changed?.seq} ${rejected?.n}`;
  useEffect(() => {
    if (name) void resource.load();
    return () => resource.cancel();
  }, [resource, name, revision.current]);
  return isLoading ? undefined : resource.data.value;
}

/** Follows the clock, but renders the component again only when the obstacle changes. */
export const useObstacle = (channel: SessionChannel | null): Obstacle | null =>
  useMemo(() => computed(() => obstacleOf(channel, now.value)), [channel]).value;
