/** The views of the inbox, with the amount of work in each. */

import type { WaitingRow } from "../../api/index.ts";
import { linkTo } from "../../staff/address.ts";
import { choices, hasInbox } from "../../staff/choices.ts";
import { isSupervisor } from "../../staff/index.ts";
import { BubbleIcon, ClockIcon, PersonIcon, ReplyIcon, SearchIcon, TrayIcon } from "../../ui/index.tsx";
import { SavedViews } from "../deferred.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import type { Desk } from "../state/desk.ts";
import { toView, VIEWS, type View, view } from "../state/view.ts";

const ICONS = { mine: PersonIcon, team: TrayIcon, open: BubbleIcon, snoozed: ClockIcon, follow_up: ReplyIcon, all: SearchIcon };

export const mayTake = ({ queue }: { queue: string | null }): boolean =>
  isSupervisor.value || !!choices.value?.queues.some((one) => one.pull && one.queue === queue);

/** The waiting chats that the user may take. */
export const pullable = (desk: Desk): WaitingRow[] =>
  desk.board.value?.waiting.filter((row) => mayTake(row) && !desk.isActive(row.session)) ?? [];

/** None of these costs a request: the board pushes the team's numbers. */
export function viewCounts(desk: Desk): Partial<Record<View, number>> {
  const { queues = [], unattended = 0, follow_ups = 0 } = desk.board.value ?? {};
  const { waiting, answered, filing } = desk.order.value;
  const assigned = desk.lists.assigned.value.filter(
    ({ status, unread, mentioned }) => status !== "parked" || unread || mentioned,
  );
  return {
    mine: waiting.length + answered.length + filing.length + assigned.length,
    team: queues.filter(mayTake).reduce((sum, row) => sum + row.waiting, unattended),
    follow_up: follow_ups,
  };
}

export function Views({ desk }: { desk: Desk }) {
  const numbers = viewCounts(desk);
  const hasNews = desk.lists.unread.value.length > 0 || desk.order.value.waiting.length > 0;
  const hasOpen = isSupervisor.value || !!desk.board.value?.unattended || hasInbox();
  return (
    <nav class="inbox-views" aria-label={t("views")}>
      {VIEWS.filter((name) => name !== "open" || hasOpen).map((name) => {
        const Icon = ICONS[name];
        return (
          <a key={name} {...linkTo(toView(name))} aria-current={name === view.value ? "true" : undefined}>
            <Icon />
            <span class="cut">{t(`view.${name}`)}</span>
            {!!numbers[name] && <span class={name === "mine" && hasNews ? "count" : "number"}>{numbers[name]}</span>}
          </a>
        );
      })}
      <SavedViews />
    </nav>
  );
}
