/** Who gets the draft. Nothing but the agent adds to them. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { EyeOffIcon } from "../../ui/index.tsx";
import type { Conversation, DraftAudience } from "../state/conversation.ts";

/** A consultant can get the chat at any moment. Her box stays a note, and `isPromoted` is set until she changes it. */
export function useAudience(conversation: Conversation, isCoach: boolean): { to: DraftAudience; isPromoted: boolean } {
  const wasCoach = useSignal(false);
  const to = isCoach ? "staff" : conversation.to.value;
  useLayoutEffect(() => {
    if (isCoach) conversation.to.value = "staff";
    if (isCoach || to === "all") wasCoach.value = isCoach;
  }, [isCoach, conversation.to.value]);
  return { to, isPromoted: wasCoach.value && !isCoach && to === "staff" };
}

/**
 * Someone who is typing does not read what arrives, so a reply keeps the Cc with which it began. The returned function
 * gives the last `seq` that was shown then.
 */
export function useDraftStart(conversation: Conversation, isEmail: boolean): () => number {
  const [began, draft] = [conversation.draft("began"), conversation.fullDraft("all")];
  const { isEmpty } = draft;
  useLayoutEffect(() => {
    began.value = isEmpty ? "" : began.value || String(conversation.lastShown);
    if (isEmail && draft.isEmpty === !!draft.options.firstCc)
      draft.change({ firstCc: draft.isEmpty ? undefined : draft.cc(conversation.facts.value.data) });
  });
  return () => Math.min(Number(began.value) || Infinity, conversation.lastShown);
}

export function AudienceOption({
  conversation,
  to,
  label,
  isOnly,
}: {
  conversation: Conversation;
  to: DraftAudience;
  label: string;
  isOnly?: boolean;
}) {
  return (
    <label>
      <input
        type="radio"
        name="audience"
        value={to}
        checked={isOnly || conversation.to.value === to}
        onChange={() => (conversation.to.value = to)}
      />
      {to === "staff" && <EyeOffIcon size="small" />}
      <span class="cut">{label}</span>
    </label>
  );
}
