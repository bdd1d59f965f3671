/** What a desk follows and reloads on each connection: the board, the choices and its lists. */

import { computed, type Signal, signal } from "@preact/signals";
import type { Board } from "../../api/index.ts";
import { choices, isLargeCenter, loadChoices, mayPark, workbins } from "../../staff/choices.ts";
import { callStaff, type StaffSocket } from "../../staff/index.ts";
import { wait } from "../../transport/index.ts";
import type { Desk } from "./desk.ts";
import { view } from "./view.ts";

/** Thousands of desks reconnect when a node fails, so they spread their reloads over this time. */
const RELOAD_SPREAD_MS = 5000;

export const isPaletteOpen = signal(false);
/** In a large center the board's conversations change every second, so they are followed only while shown. */
const needsRows = computed(() => !isLargeCenter.value || isPaletteOpen.value || view.value === "open" || view.value === "all");

/** Returns the function that ends it. */
export const followShownParts = (socket: StaffSocket): (() => void) => needsRows.subscribe(() => followBoard(socket));

function followBoard(socket: StaffSocket): void {
  if (socket.state.peek() !== "connected") return;
  socket.send({ op: "follow", what: "board", parts: needsRows.peek() ? ["queues", "waiting", "open"] : ["queues"] });
}

let workbinsRevision: string | undefined;

async function loadWorkbins(): Promise<void> {
  const { services, revision } = choices.peek() ?? {};
  if (!services?.some(mayPark) || (revision && revision === workbinsRevision)) return;
  const list = await callStaff("GET /v1/workbins", { query: isLargeCenter.peek() ? { agents: "none" } : {} }).catch(() => null);
  // Without them, a conversation is snoozed in the agent's own workbin.
  if (list) [workbins.value, workbinsRevision] = [list.workbins, revision];
}

/** Runs for each connection, which may lead to another node. */
export async function catchUp({ socket, lists, board }: Desk): Promise<void> {
  const isSpread = isLargeCenter.peek() && board.peek() !== null;
  if (isSpread) {
    followBoard(socket);
    await wait(Math.random() * RELOAD_SPREAD_MS);
    if (socket.state.peek() !== "connected") return;
  }
  await loadChoices();
  if (!isSpread) followBoard(socket);
  await loadWorkbins();
  lists.refresh(isSpread ? [0] : undefined);
}

/** A queue that neither the choices nor the previous board had means that the configuration has changed. */
export function showBoard(shown: Signal<Board | null>, board: Board): void {
  const known = new Set([...(choices.peek()?.queues ?? []), ...(shown.peek()?.queues ?? [])].map(({ queue }) => queue));
  if (board.queues.some(({ queue }) => !known.has(queue))) void loadChoices();
  shown.value = board;
}
