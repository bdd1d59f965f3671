/** Shows and changes the assignee of an inbox conversation. A colleague need not be signed in. */

import { useSignal } from "@preact/signals";
import type { Operation } from "../../api/index.ts";
import { agentName, choices, serviceOf } from "../../staff/choices.ts";
import { useAvailability } from "../../staff/colleagues.tsx";
import { type Choice, filterChoices } from "../../staff/parts/Combobox.tsx";
import { Menu, toggleMenu } from "../../staff/parts/Menu.tsx";
import { Button, PersonIcon } from "../../ui/index.tsx";
import { transferTargets } from "../collaboration/invitees.ts";
import { teamOf } from "../collaboration/mentions.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Facts } from "../state/facts.ts";
import { TRANSFER_MENU_ID } from "./Transfer.tsx";

/** Rows shown at once; typing finds the others. */
const ROWS_MAX = 30;

type Target = Choice & { request: Operation };

function targetsOf({ inbox, unit, service }: Facts, me: string): Target[] {
  const from = inbox?.assignee;
  const row = (value: string, label: string, status: string, request: Operation) => ({ value, label, status, request });
  const all = choices.value && {
    ...choices.value,
    agents: teamOf(unit),
    queues: choices.value.queues.filter((one) => one.unit === unit),
  };
  return [
    ...(from === me ? [] : [row(me, tDesk("assign.me"), "", { op: "pull", ...(from && { from }) })]),
    ...transferTargets(all)
      .filter(({ target }) => "queue" in target || (target.agent !== me && target.agent !== from))
      .map(({ target, label, status }) =>
        row("agent" in target ? target.agent : target.queue, label, status, { op: "transfer", ...target }),
      ),
    ...(serviceOf(service)?.steps ?? []).map(({ step, title }) =>
      row(step, title, tDesk("transfer.step"), { op: "transfer", step }),
    ),
  ];
}

export function Assign({ conversation, me }: { conversation: Conversation; me: string }) {
  const text = useSignal("");
  const isOpen = useSignal(false);
  const emptyText = useAvailability(text.value, isOpen.value, conversation.facts.value.unit);
  const assignee = conversation.facts.value.inbox?.assignee;
  const all = targetsOf(conversation.facts.value, me);
  const found = filterChoices(all, text.value).slice(0, ROWS_MAX);
  return (
    <Menu
      id={TRANSFER_MENU_ID}
      class="assign"
      label={tDesk("assign.title")}
      text={assignee ? agentName(assignee) : tDesk("assign.go")}
      icon={PersonIcon}
      showsLabel
      onToggle={(open) => {
        isOpen.value = open;
        if (!open) text.value = "";
      }}
    >
      <input
        class="field"
        aria-label={tDesk("assign.find")}
        placeholder={tDesk("assign.find")}
        value={text.value}
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
        onKeyDown={(key) => {
          const [best] = filterChoices(all, key.currentTarget.value);
          if (key.key !== "Enter" || key.isComposing || !best) return;
          key.preventDefault();
          toggleMenu(TRANSFER_MENU_ID);
          conversation.request(best.request);
        }}
      />
      {found.map(({ label, status, request }) => (
        <Button key={JSON.stringify(request)} bare onClick={() => conversation.request(request)}>
          <bdi class="cut">{label}</bdi> <span class="soft small-text">{status}</span>
        </Button>
      ))}
      {found.length === 0 && <p class="soft">{emptyText}</p>}
    </Menu>
  );
}
