/** All that the watch knows and does: the board, the conversations that are open beside each other, the agents who are followed. */

import { computed, effect, signal } from "@preact/signals";
import { isolate } from "../i18n/index.ts";
import { refusedStaff } from "../i18n/staff/errors.ts";
import { choices, learnChoices } from "../staff/choices.ts";
import { type Me, me, now, StaffLine } from "../staff/index.ts";
import { call, type Frame, Problem, type Refused, Store, uid, untilAnswered } from "../transport/index.ts";
import type { Board } from "./board/board.ts";
import { Trends } from "./board/trend.ts";
import { sayWatch } from "./i18n.ts";
import { Seat } from "./monitored/chat.ts";
import type { Part } from "./monitored/summary.ts";
import { Take } from "./take.ts";

interface WatchFrame extends Frame {
  board?: Board;
  followed?: { agent: string; session: string; over?: boolean };
}

/** What a supervisor is told about something that they did. */
export interface News {
  text: string;
  isBad: boolean;
}

/** What a dialog asks about one conversation. */
export interface Asks {
  what: "hand" | "close";
  session: string;
  name: string;
}

/** Milliseconds in which the first events of a conversation arrive together. */
const SETTLE = 200;

const store = new Store("sessionStorage", "holdfast.watch.");

export class Floor {
  readonly line: StaffLine;
  readonly board = signal<Board | null>(null);
  /** Conversations side by side, in the order in which they were opened. */
  readonly seats = signal<readonly Seat[]>([]);
  /** Agents all of whose conversations are followed. */
  readonly followed = signal<readonly string[]>(store.get<string[]>("followed") ?? []);
  readonly news = signal<News | null>(null);
  readonly asks = signal<Asks | null>(null);
  readonly trends = new Trends(store);
  readonly take: Take;
  readonly me: string;
  /** The server does not know the board. */
  readonly isOld = signal(false);
  private ends = () => {};
  /** The id under which the board was asked for. */
  private question = "";
  /** Which agent each question to follow one is about. */
  private readonly asked = new Map<string, string>();

  constructor(who: Me) {
    this.me = who.agent;
    this.line = new StaffLine(who, { store, onFrame: (frame) => this.hear(frame), onUp: () => this.up() });
    this.take = new Take(this);
  }

  start(): void {
    // Also when nothing changes: a minute in which nobody looked is none in which nobody waited.
    const minute = computed(() => Math.floor(now.value / 60_000));
    this.ends = effect(() => {
      if (this.board.value) this.trends.add(this.board.value.queues, minute.value * 60_000);
    });
    for (const session of store.get<string[]>("seats") ?? []) this.look(session);
    this.line.start();
  }

  stop(): void {
    this.ends();
    this.line.stop();
  }

  /** Looks into a conversation, unseen. */
  look(session: string): void {
    if (this.seats.value.some((seat) => seat.session === session)) return;
    const seat = new Seat(session, { line: this.line, store, me: this.me });
    this.keep([...this.seats.value, seat]);
    // Who is there already keeps the part that they have, so what was said has to be known first.
    const ends = effect(() => {
      if (seat.talk.events.value.length) setTimeout(() => this.enter(seat, ends), SETTLE);
    });
  }

  private enter(seat: Seat, ends: () => void, as: Part = "none"): void {
    ends();
    const { part, agent, isClosed } = seat.about.value;
    const isNeeded = part === "none" && agent !== this.me && !isClosed && this.seats.value.includes(seat);
    if (isNeeded && seat.talk.outbox.value.length === 0) seat.join(as === "none" ? "unseen" : as);
  }

  /** Takes part in another way. What was only followed is the supervisor's own business from then on, also after a loss of the connection. */
  join(seat: Seat, part: Exclude<Part, "none">): void {
    seat.followed = "";
    this.line.own(seat.session);
    this.keep(this.seats.value);
    seat.join(part);
  }

  /** Ends the look. Whoever serves the customer stays with them: that goes on at the desk. */
  leave(seat: Seat): void {
    const { own, agent } = seat.about.value;
    this.drop(seat.session);
    // biome-ignore lint/suspicious/noThenProperty: the API calls it so.
    if (own && agent !== this.me) void this.act("leave", seat.session, { then: "keep" }).catch(() => null);
  }

  /** Follows all conversations of an agent, also those that come. */
  follow(agent: string): void {
    if (this.followed.value.includes(agent)) return;
    this.remember([...this.followed.value, agent]);
    this.ask(agent);
  }

  private ask(agent: string): void {
    const id = uid();
    this.asked.set(id, agent);
    this.line.send({ op: "follow", id, what: `agent:${agent}` });
  }

  unfollow(agent: string): void {
    this.remember(this.followed.value.filter((one) => one !== agent));
    this.line.send({ op: "unfollow", id: uid(), what: `agent:${agent}` });
    for (const seat of this.seats.value) if (seat.followed === agent) this.drop(seat.session);
  }

  /** Takes what is over from the page. */
  clear(): void {
    for (const seat of this.seats.value) if (seat.about.value.isOver) this.drop(seat.session);
  }

  /** Hands a conversation to a queue or an agent, with a word for whoever takes it. */
  async handOn(session: string, to: { agent: string } | { queue: string }, name: string, note = ""): Promise<void> {
    await this.tell(sayWatch("done.handed", { name: isolate(name) }), async () => {
      if (note) await this.act("notes", session, { text: note });
      await this.act("transfer", session, to);
    });
  }

  async close(session: string): Promise<void> {
    await this.tell(sayWatch("done.closed"), () => this.act("close", session));
  }

  /** One write about a conversation, repeated under its id until it is answered. */
  async act(what: string, session: string, body: object = {}): Promise<void> {
    const id = uid();
    await untilAnswered(() =>
      call("POST", `v1/sessions/${session}/${what}`, { token: me.value?.token ?? "", body: { id, ...body } }),
    );
  }

  /** Does something and says how it went. */
  async tell(done: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
      this.news.value = { text: done, isBad: false };
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.news.value = { text: refusedStaff(problem.refusal), isBad: true };
    }
  }

  private up(): void {
    void learnChoices(me.value?.token ?? "");
    this.question = uid();
    this.line.send({ op: "follow", id: this.question, what: "board" });
    this.asked.clear();
    for (const agent of this.followed.value) this.ask(agent);
  }

  private hear(frame: WatchFrame): void {
    const { board, followed, refused } = frame;
    if (board) {
      this.board.value = board;
      this.isKnown(board);
    }
    if (followed?.over) this.over(followed.session, followed.agent);
    else if (followed && !this.seats.value.some(({ session }) => session === followed.session)) {
      this.keep([
        ...this.seats.value,
        new Seat(followed.session, { line: this.line, store, me: this.me, followed: followed.agent }),
      ]);
    }
    if (board) this.isOld.value = false;
    else if (refused && refused.id === this.question) this.isOld.value = true;
    else if (refused) this.refused(refused);
    this.take.hear(frame);
  }

  private refused(refused: Refused): void {
    const agent = this.asked.get(refused.id ?? "");
    if (agent) this.remember(this.followed.value.filter((one) => one !== agent));
    this.news.value = { text: refusedStaff(refused), isBad: true };
  }

  /** A queue that the page has no name for was made while it was open. */
  private isKnown({ queues }: Board): void {
    const names = new Set(choices.value?.queues.map(({ queue }) => queue));
    if (choices.value && queues.some(({ queue }) => !names.has(queue))) void learnChoices(me.value?.token ?? "");
  }

  /** The agent has it no longer. What was read stays until it is put away. */
  private over(session: string, agent: string): void {
    const seat = this.seats.value.find((one) => one.session === session);
    if (!seat || seat.about.value.isClosed) return;
    if (seat.followed === agent) return this.drop(session);
    // The server has ended the stay that it began; the supervisor has made it their own since then.
    const { part } = seat.about.value;
    this.line.again(session);
    setTimeout(() => {
      if (seat.about.value.part === "none") this.enter(seat, () => {}, part);
    }, SETTLE);
  }

  private drop(session: string): void {
    this.line.shut(session);
    this.keep(this.seats.value.filter((seat) => seat.session !== session));
  }

  private keep(seats: readonly Seat[]): void {
    this.seats.value = seats;
    store.set(
      "seats",
      seats.filter(({ followed }) => !followed).map(({ session }) => session),
    );
  }

  private remember(agents: readonly string[]): void {
    this.followed.value = agents;
    store.set("followed", agents);
  }
}
