/**
 * The one socket of a staff page: it comes back by itself, carries every conversation that the page has open, and keeps the sign-in
 * fresh. What else the server says goes to the page.
 */

import { signal } from "@preact/signals";
import { Talk, type TalkOptions } from "../conversation/model.ts";
import { call, type Frame, type LineState, Problem, type Store, Wire, wait } from "../transport/index.ts";
import { type Me, me, remember, signedOut } from "./me.ts";

interface StaffFrame extends Frame {
  token?: { token: string; expires_at: string };
}

export interface StaffLineOptions {
  /** Where conversations keep what is not answered yet. */
  store: Store;
  /** What is about no conversation that is open here: offers, the own state, the board, other people's conversations. */
  onFrame: (frame: Frame) => void;
  /** The connection is there (again), and its `watch` frames were sent. */
  onUp?: () => void;
}

/** Milliseconds before its end at which a token is renewed, and the pause after a failure. */
const RENEW = { before: 30 * 60_000, again: 60_000 };
/** A timer cannot wait for longer. */
const LONGEST = 2 ** 31 - 1;

export class StaffLine {
  readonly state = signal<LineState>("connecting");
  /** The conversations that are open on this page. */
  readonly talks = signal<ReadonlyMap<string, Talk>>(new Map());
  private readonly options: StaffLineOptions;
  private readonly wire: Wire;
  private renewal: ReturnType<typeof setTimeout> | undefined;
  /** Conversations that the server begins anew with each connection. */
  private readonly fed = new Set<string>();
  /** Conversations that the server sends by itself and this page does not show. */
  private readonly strays = new Set<string>();

  constructor(who: Me, options: StaffLineOptions) {
    this.options = options;
    this.wire = new Wire({
      path: () => `v1/agents/me/ws?watches=${this.talks.value.size - this.fed.size}`,
      token: () => me.value?.token ?? who.token,
      onFrame: (frame) => this.hear(frame),
      onUp: () => this.up(),
      onDown: () => {
        for (const talk of this.talks.value.values()) talk.thread.down();
        this.state.value = "reconnecting";
      },
      onEnd: () => this.end("token_expired"),
      onLost: (attempt) => this.isStillSignedIn(attempt),
      busy: () => [...this.talks.value.values()].some((talk) => talk.thread.busy),
    });
  }

  start(): void {
    this.wire.start();
    this.keepSignedIn();
  }

  stop(): void {
    clearTimeout(this.renewal);
    this.wire.stop();
    for (const talk of this.talks.value.values()) talk.thread.down();
    this.state.value = "ended";
  }

  /** When the server was heard last, in milliseconds of our clock. */
  get heard(): number {
    return this.wire.heard;
  }

  send(frame: { op: string; [field: string]: unknown }): boolean {
    return this.wire.send(frame);
  }

  /** Asks for a sign of life, or connects at once where the next attempt is planned for later. */
  check(): void {
    this.wire.check();
  }

  /**
   * The talk of a session, begun when it is not open yet. `isBegun`: the server sends it by itself, as what is one's own or will be
   * with the offer that is taken; asking for it would be refused, or hold up the answer. `isFed`: it does so with each connection, as
   * what is followed because of an agent, so it is never asked for.
   */
  open(
    session: string,
    { isBegun, isFed, ...more }: Pick<TalkOptions, "onEvent"> & { isBegun?: boolean; isFed?: boolean } = {},
  ): Talk {
    const known = this.talks.value.get(session);
    if (known) return known;
    const talk = new Talk({
      session,
      store: this.options.store,
      isMe: (party) => party.agent === me.value?.agent,
      token: () => me.peek()?.token ?? "",
      carry: (frame) => void this.wire.send({ ...frame, session }),
      renew: () => this.wire.renew(),
      check: () => this.wire.check(),
      ...more,
    });
    this.talks.value = new Map(this.talks.value).set(session, talk);
    if (isFed) this.fed.add(session);
    // Asked for anew, so that it comes from its first event.
    if (this.strays.delete(session) && !isBegun && !isFed) this.wire.send({ op: "unwatch", session });
    if (isBegun || isFed ? this.wire.open : this.wire.send({ op: "watch", session, from: talk.thread.resume() }))
      talk.thread.up();
    return talk;
  }

  /** From now on the page asks for what the server has begun by itself so far. */
  own(session: string): void {
    this.fed.delete(session);
  }

  /** Asks for a conversation again whose stream the server has ended. */
  again(session: string): void {
    const talk = this.talks.value.get(session);
    if (talk && this.wire.send({ op: "watch", session, from: talk.thread.resume() })) talk.thread.up();
  }

  /** Shows a conversation no longer, and forgets what the browser kept of it. */
  shut(session: string): void {
    const talk = this.talks.value.get(session);
    if (!talk) return;
    this.wire.send({ op: "unwatch", session });
    this.fed.delete(session);
    talk.erase();
    const rest = new Map(this.talks.value);
    rest.delete(session);
    this.talks.value = rest;
  }

  private up(): void {
    this.strays.clear();
    this.state.value = "connected";
    // As many as the path has announced, and nothing between them.
    for (const { session, thread } of this.talks.value.values()) {
      if (!this.fed.has(session)) this.wire.send({ op: "watch", session, from: thread.resume() });
    }
    for (const { thread } of this.talks.value.values()) thread.up();
    this.options.onUp?.();
  }

  private hear(frame: StaffFrame): void {
    if (frame.token && me.value) {
      remember({ ...me.value, ...frame.token });
      this.keepSignedIn();
    }
    const session = frame.session ?? frame.ack?.session ?? frame.refused?.session;
    const talk = session ? this.talks.value.get(session) : undefined;
    if (talk?.hear(frame)) return;
    if (session && frame.event) this.strays.add(session);
    this.options.onFrame(frame);
  }

  /** A refused token closes a WebSocket without saying why; a plain request says it. */
  private async isStillSignedIn(attempt: number): Promise<boolean> {
    this.state.value = "reconnecting";
    if (attempt % 3 !== 0) return true;
    try {
      await call("GET", "v1/agents/me", { token: me.value?.token ?? "" });
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.status !== 401) return true;
      this.end(problem.code);
      return false;
    }
    return true;
  }

  private end(why: string): void {
    this.stop();
    signedOut(why);
  }

  /** Asks for a new token in time. A server that gives none lets the old one run out. */
  private keepSignedIn(): void {
    clearTimeout(this.renewal);
    const ends = Date.parse(me.value?.expires_at ?? "");
    if (Number.isNaN(ends)) return;
    const left = ends - Date.now();
    const later = Math.min(LONGEST, Math.max(0, left - Math.min(RENEW.before, left / 2)));
    this.renewal = setTimeout(() => void this.renew(), later);
  }

  private async renew(): Promise<void> {
    const { value } = me;
    if (!value) return;
    try {
      remember({ ...value, ...(await call<Me>("POST", "v1/agents/me/token", { token: value.token, body: {} })) });
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.again) return;
      await wait(RENEW.again);
    }
    this.keepSignedIn();
  }
}
