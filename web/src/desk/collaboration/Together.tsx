/** What the composer shows of colleagues: names to mention, and who else is replying. */

import { type Signal, useSignal } from "@preact/signals";
import { StaffConversationModel } from "../../conversation/staffModel.ts";
import { isolate } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { now } from "../../staff/index.ts";
import { filterChoices } from "../../staff/parts/Combobox.tsx";
import { useSuggestions } from "../../staff/parts/suggestions.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { type Colleague, candidates, handleOf, typedName } from "./mentions.ts";

const SUGGESTIONS_MAX = 5;
const TYPING_TIMEOUT_MS = 8000;

/** Suggests colleagues while a name is typed after `@`. */
export function useMentions(text: Signal<string>, team: readonly Colleague[]) {
  const dismissed = useSignal("");
  const box = team.length > 0 ? document.querySelector<HTMLTextAreaElement>("#write") : null;
  const caret = box?.value === text.value ? box.selectionStart : text.value.length;
  const typed = dismissed.value === text.value ? undefined : typedName(text.value.slice(0, caret));
  const found =
    typed === undefined
      ? []
      : filterChoices(
          candidates(typed, team).map((member) => ({ ...member, value: member.agent, label: member.nick || member.agent })),
          typed,
        ).slice(0, SUGGESTIONS_MAX);
  const insert = (colleague: Colleague | undefined) => {
    if (!box || !colleague) return;
    box.setRangeText(`${handleOf(colleague, team)} `, caret - (typed?.length ?? 0), caret, "end");
    text.value = box.value;
    list.moveTo(0);
  };
  const list = useSuggestions({
    id: "mentions",
    count: found.length,
    picks: ({ key }) => key === "Enter" || key === "Tab",
    onPick: (row) => insert(found[row]),
    onDismiss: () => (dismissed.value = text.value),
  });
  const onKey = (key: KeyboardEvent): boolean => found.length > 0 && !key.isComposing && !key.altKey && list.onKey(key);
  const suggestions = found.length > 0 && (
    <div id="mentions" class="menu choices" role="listbox" aria-label={tDesk("mention.title")}>
      {found.map((member, row) => (
        <div key={member.agent} {...list.option(row)}>
          <bdi>{member.label}</bdi> <span class="soft small-text">{member.agent}</span>
        </div>
      ))}
    </div>
  );
  return { onKey, suggestions, list: list.activeId ? { id: "mentions", row: list.activeId } : undefined };
}

export function Replying({ conversation: { model }, me }: { conversation: Conversation; me: string }) {
  const outside = model instanceof StaffConversationModel ? Object.entries(model.composing.value) : [];
  const agents = new Set([
    ...outside.filter(([, at]) => now.value - at < TYPING_TIMEOUT_MS).map(([agent]) => agent),
    ...[...model.typists.value.keys()].flatMap((party) => model.party(party)?.agent ?? []),
  ]);
  agents.delete(me);
  const names = [...agents].map((agent) => isolate(agentName(agent))).join(", ");
  return (
    <div aria-live="polite">
      {names && <p class="notice replying">{tDesk("sheet.replying", { names, count: agents.size })}</p>}
    </div>
  );
}
