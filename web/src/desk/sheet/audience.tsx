/** Who gets the draft. Nothing but the agent adds to them. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { EyeOffIcon } from "../../ui/index.tsx";
import type { Conversation, To } from "../state/conversation.ts";

/** A consultant can get the chat at any moment. Her box stays a note, and `isPromoted` is set until she changes it. */
export function useAudience(one: Conversation, isCoach: boolean): { to: To; isPromoted: boolean } {
  const wasCoach = useSignal(false);
  const to = isCoach ? "staff" : one.to.value;
  useLayoutEffect(() => {
    if (isCoach) one.to.value = "staff";
    if (isCoach || to === "all") wasCoach.value = isCoach;
  }, [isCoach, one.to.value]);
  return { to, isPromoted: wasCoach.value && !isCoach && to === "staff" };
}

/**
 * Someone who is typing does not read what arrives, so a reply keeps the Cc with which it began. The returned function
 * gives the last `seq` that was shown then.
 */
export function useDraftStart(one: Conversation, isEmail: boolean): () => number {
  const [began, draft] = [one.draft("began"), one.written("all")];
  const { isEmpty } = draft;
  useLayoutEffect(() => {
    began.value = isEmpty ? "" : began.value || String(one.lastShown);
    if (isEmail && draft.isEmpty === !!draft.options.firstCc)
      draft.change({ firstCc: draft.isEmpty ? undefined : draft.cc(one.facts.value.data) });
  });
  return () => Math.min(Number(began.value) || Infinity, one.lastShown);
}

export function Way({ one, to, label, isOnly }: { one: Conversation; to: To; label: string; isOnly?: boolean }) {
  return (
    <label>
      <input
        type="radio"
        name="audience"
        value={to}
        checked={isOnly || one.to.value === to}
        onChange={() => (one.to.value = to)}
      />
      {to === "staff" && <EyeOffIcon size="small" />}
      <span class="cut">{label}</span>
    </label>
  );
}
