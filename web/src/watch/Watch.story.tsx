import type { Board } from "../api/index.ts";
import { choices } from "../staff/choices.ts";
import { SupervisorState } from "./state.ts";
import { BoardView } from "./Watch.tsx";

import "./watch.css";

const ago = (seconds: number) => new Date(Date.now() - seconds * 1000).toISOString();
const QUEUES: [string, number, number, number, number][] = [
  ["returns", 4, 252, 9, 0],
  ["repairs", 2, 106, 6, 2],
  ["orders", 2, 38, 8, 4],
  ["invoices", 1, 11, 4, 2],
  ["arabic", 0, 0, 2, 1],
];
const AGENTS: [string, string, string | null, number, number][] = [
  ["Hugo", "signed_out", null, 3, 2],
  ["Ann", "ready", null, 30, 20],
  ["Ravi", "ready", null, 30, 17],
  ["Sofia", "ready", null, 12, 4],
  ["Kim", "ready", null, 30, 30],
  ["Cleo", "not_ready", "lunch", 12, 0],
  ["Omar", "not_ready", "training", 12, 0],
];
const NICKS = ["Viktor", "Zofia", "هدى", "Anke", "Signe", "Tomasz", "Noor", "Jonas", "Leyla"];

const board: Board = {
  at: ago(0),
  queues: QUEUES.map(([queue, waiting, wait, staffed, ready]) => ({
    queue,
    waiting,
    longest_since: waiting ? ago(wait) : null,
    staffed,
    ready,
    wait_s: waiting ? waiting * 40 : null,
  })),
  agents: AGENTS.map(([nick, state, reason, capacity, busy]) => ({
    agent: nick.toLowerCase(),
    nick,
    state: state as "ready",
    reason,
    since: ago(1860),
    capacity,
    busy,
    load: busy,
    skills: {},
  })),
  waiting: NICKS.slice(0, 4).map((nick, at) => ({
    session: `w${at}`,
    service: "shop",
    queue: "returns",
    nick,
    overdue: at === 0 ? ("first_reply" as const) : null,
    since: ago(252 - at * 60),
  })),
  open: NICKS.slice(4).map((nick, at) => ({
    session: `o${at}`,
    service: "shop",
    queue: "orders",
    agent: at % 2 ? "ann" : "ravi",
    nick,
    overdue: null,
    since: ago(900 - at * 100),
    state: at === 4 ? ("offline" as const) : ("online" as const),
  })),
  more: { waiting: 0, agents: 0, open: 0 },
  partial: false,
};

choices.value = {
  version: 1,
  units: [],
  queues: [],
  agents: [],
  services: [],
  reasons: [],
  channels: [],
  tags: [],
  actions: [],
  contacts: true,
  redact_fields: true,
  corrections: true,
};
const supervisor = new SupervisorState({ token: "", agent: "sue" });

export const TheBoard = () => (
  <main class="page">
    <BoardView supervisor={supervisor} board={board} backlog={null} />
  </main>
);
