/** The inbox: the conversations that the user may see, in five views, with bulk actions. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Board, InboxEntry } from "../../api/index.ts";
import { loadOpening } from "../../channels/timeline/opening.ts";
import { tStaff } from "../../i18n/staff.ts";
import { choices } from "../../staff/choices.ts";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText, useAction, useResource } from "../../staff/requests.ts";
import type { Desk } from "../state/desk.ts";
import { pollWhileActive } from "../state/polling.ts";
import { deskTab, linkedSession } from "../state/view.ts";
import { type Action, Bulk } from "./actions.ts";
import { BulkActions, Results } from "./BulkActions.tsx";
import { Entries } from "./Entries.tsx";
import { tInbox as t } from "./i18n.ts";
import { nextFilled, Pager } from "./Pager.tsx";
import { Reader } from "./Reader.tsx";

const VIEWS = ["mine", "waiting", "parked", "follow_up", "all"] as const;
type View = (typeof VIEWS)[number];

const POLL_MS = 5000;
/** A list may lag behind its conversations, so it is read again this long after an action. */
const LAG_MS = 1200;

/** The numbers that the board pushes. */
function counts(board: Board | null): Partial<Record<View, number>> {
  const mayTake = (name: string) => isSupervisor.value || choices.value?.queues.some(({ queue, pull }) => pull && queue === name);
  const waiting = (board?.queues ?? []).reduce((sum, row) => sum + (mayTake(row.queue) ? row.waiting : 0), 0);
  return { waiting, follow_up: board?.follow_ups ?? 0 };
}

export function Inbox({ desk }: { desk: Desk }) {
  const view = VIEWS.find((name) => name === deskTab.value) ?? (isSupervisor.value ? "waiting" : "mine");
  const opened = useSignal<InboxEntry | null>(null);
  const lastOpened = useRef("");
  const { value: entry } = opened;
  useLayoutEffect(() => {
    if (entry) lastOpened.current = entry.session;
    else document.getElementById(`entry-${lastOpened.current}`)?.focus();
  }, [entry]);
  useLayoutEffect(() => {
    opened.value = null;
  }, [deskTab.value]);
  const open = (chosen: InboxEntry) => {
    if (desk.isActive(chosen.session)) desk.choose(chosen.session);
    else opened.value = chosen;
  };
  const link = useAction();
  useEffect(() => {
    const { value: session } = linkedSession;
    if (!session) return;
    // The same link must work again, and Back must not return to it.
    location.replace(`#inbox/${view}`);
    void link.run(async () => {
      const found = await callStaff("GET /v1/inbox/{session}", { path: { session } });
      open({ ...found, nick: found.nick || ((await loadOpening(session, () => true))?.nick ?? "") });
    });
  }, [linkedSession.value]);
  const numbers = counts(desk.board.value);
  return (
    <>
      {entry && <Reader key={entry.session} desk={desk} entry={entry} onClose={() => (opened.value = null)} />}
      <section class="sheet wide list-sheet" aria-label={tStaff("page.inbox")} hidden={!!entry}>
        <header>
          <h2>{tStaff("page.inbox")}</h2>
          <nav aria-label={t("views")}>
            {VIEWS.map((name) => (
              <a key={name} href={`#inbox/${name}`} aria-current={name === view ? "true" : undefined}>
                {t(`view.${name}`)} {!!numbers[name] && <span class="count">{numbers[name]}</span>}
              </a>
            ))}
          </nav>
        </header>
        <ErrorLine text={link.error.value} />
        <List key={view} desk={desk} view={view} opened={opened} onOpen={open} hasAny={!!numbers[view]} />
      </section>
    </>
  );
}

interface ListProps {
  desk: Desk;
  view: View;
  opened: Signal<InboxEntry | null>;
  onOpen: (entry: InboxEntry) => void;
  /** Whether the board counts any entries. */
  hasAny: boolean;
}

function List({ desk, view, opened, onOpen, hasAny }: ListProps) {
  const agent = useSignal("");
  const cursors = useSignal<string[]>([]);
  const query = { view, agent: agent.value, cursor: cursors.value.at(-1) ?? "" };
  const read = (cursor: string) => callStaff("GET /v1/inbox", { query: { ...query, cursor } });
  const resource = useResource(
    () => nextFilled(query.cursor, read, ({ entries }) => entries.length > 0),
    JSON.stringify(query),
    `${hasAny} ${!opened.value}`,
  );
  const bulk = useMemo(() => new Bulk(), [resource]);
  const selection = () => resource.data.value?.entries.filter(({ session }) => bulk.selected.value.includes(session)) ?? [];
  // No row moves while the user is selecting.
  useEffect(() => pollWhileActive(() => selection().length || opened.value || void resource.load(), POLL_MS), [resource]);
  const run = async (action: Action) => {
    await bulk.run(selection(), action);
    desk.workbins.refresh();
    for (const delay of [0, LAG_MS]) setTimeout(() => void resource.load(), delay);
  };
  const showAgent = (name: string) => {
    agent.value = name;
    cursors.value = [];
  };
  const [page, problem, selected] = [resource.data.value, resource.problem.value, selection()];
  return (
    <>
      <div class="row list-tools">
        <BulkActions entries={selected} isBusy={bulk.isRunning} onRun={(action) => void run(action)} />
        <span class="soft grow">{selected.length ? t("selected", { count: selected.length }) : t(`order.${view}`)}</span>
        {isSupervisor.value && (view === "mine" || view === "all") && (
          <label class="row">
            {t("agent")}
            <select class="field" value={agent.value} onChange={({ currentTarget }) => showAgent(currentTarget.value)}>
              <option value="">{t(`agent.${view}`)}</option>
              {choices.value?.agents
                .filter((one) => view === "all" || one.agent !== desk.agent)
                .map((one) => (
                  <option key={one.agent} value={one.agent}>
                    {one.nick || one.agent}
                  </option>
                ))}
            </select>
          </label>
        )}
      </div>
      {page?.partial && <p class="notice">{t(view === "parked" ? "partial.parked" : "partial")}</p>}
      <ErrorLine text={problem ? problemText(problem) : ""} />
      <div class="list-rows">
        {page?.entries.length ? (
          <Entries entries={page.entries} bulk={bulk} onOpen={onOpen} />
        ) : (
          <p role="status">{page ? t(page.cursor || query.cursor ? "page.empty" : `empty.${view}`) : !problem && t("loading")}</p>
        )}
      </div>
      <Results bulk={bulk} />
      <Pager cursors={cursors} next={page?.cursor} />
    </>
  );
}
