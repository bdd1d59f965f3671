/** Starts, stores and resumes one customer's conversation with one service. */

import type { Call, Entered, ServiceShown } from "../../src/api/index.ts";
import { listen } from "./base.ts";
import type { Clock } from "./clock.ts";
import { Conversation } from "./conversation.ts";
import { hedged } from "./hedge.ts";
import { cancel, Network, type NetworkOptions, Problem, withRetry } from "./http.ts";
import { type AsyncStorage, Store, type SyncStorage } from "./store.ts";
import { subjectHash } from "./subject.ts";
import type { OutboxEntry } from "./thread.ts";
import { type Created, enter, isCreated, type Start, type Visit } from "./visit.ts";

const LOOKUP_TIMEOUT_MS = 3000;
/** The subject of a visit that the server could not attribute. It matches no customer. */
const UNKNOWN_SUBJECT = "unknown";

/** Clients share their copy of asynchronous storage, so that a sign-out reaches all of them. */
const stores = new WeakMap<object, Store>();
/** The sign-out checks of this page's conversations. A `storage` event reaches only other pages. */
const resetChecks = new Set<() => void>();

type Token = string | null | undefined;

export interface ClientOptions extends NetworkOptions {
  service: string;
  /** Returns a fresh signed identity, or nothing while nobody is signed in. */
  identity?: () => Token | Promise<Token>;
  /** By default `localStorage`. */
  storage?: SyncStorage | AsyncStorage;
  /** The conversation's name in storage; by default the service. */
  name?: string;
  /** Called before each retry of `start`, `resume` or `reopen`. */
  onRetry?: (problem: Problem) => void;
}

/** Throws a `TypeError` that names an invalid option. */
export function createClient(options: ClientOptions): Client {
  const { urls, service, name = service, storage, crypto = globalThis.crypto, ...functions } = options;
  const check = (option: string, isValid: unknown, expected: string) => {
    if (!isValid) throw new TypeError(`Holdfast: ${option} must be ${expected}`);
  };
  check("urls", urls?.[0] && urls.every?.((url) => /^https?:\/\/[^?#\s]+$/.test(url)), "a list of HTTP URLs");
  check("service", service?.trim?.(), "a name");
  check("name", name?.trim?.(), "a name");
  check(
    "storage",
    !storage || (!!storage.setItem && ("key" in storage || storage.getAllKeys)),
    "like localStorage or AsyncStorage",
  );
  check("crypto", crypto?.getRandomValues, "an object with getRandomValues");
  const defaults = {
    fetch: globalThis.fetch,
    WebSocket: globalThis.WebSocket,
    identity: check,
    onRetry: check,
    isBackground: check,
  };
  for (const key of Object.keys({ ...defaults, ...functions }) as (keyof typeof defaults)[]) {
    check(key, key in defaults, "a known option");
    check(key, typeof (functions[key] ?? defaults[key]) === "function", "a function");
  }
  return new Client(options);
}

const hashOf = (token: Token): string => (token ? subjectHash(token) : "");

export class Client {
  /** Sends one request to any route of the customer API. */
  readonly call: Call<"public">;
  /** The server's time. */
  readonly clock: Pick<Clock, "now" | "secondsUntil">;
  /** @internal */
  readonly network: Network;
  /** @internal */
  readonly store: Store;
  private readonly options: ClientOptions;
  private readonly name: string;
  private readonly key: string;
  private current: Conversation | undefined;
  private creation: Promise<Conversation> | undefined;
  private stopListening: (() => void) | undefined;
  /** Grows whenever the requests in progress become obsolete. */
  private generation = 0;

  /** @internal */
  constructor(options: ClientOptions) {
    this.options = options;
    this.network = new Network(options);
    this.call = this.network.call;
    this.clock = this.network.clock;
    const { storage } = options;
    const shared = storage && stores.get(storage);
    // After a failed write, only memory has the value.
    if (!shared?.hasFailed) shared?.reload();
    this.store = shared ?? new Store(storage ?? "localStorage", "holdfast.");
    if (storage && this.store.settled) stores.set(storage, this.store);
    this.name = options.name ?? options.service;
    this.key = `visit.${this.name}`;
  }

  /** The stored conversations of all services, by name. Asynchronous storage is loaded once `owner` or `resume` returns. */
  visits(): Map<string, Visit | null> {
    return new Map(this.store.keys("visit.").map((key) => [key.slice("visit.".length), this.store.get<Visit>(key)]));
  }

  /** The `subjectHash` of the stored conversation's customer, or "". It asks the server if an earlier release stored none. */
  async owner(): Promise<string> {
    await this.store.settled;
    const visit = this.stored;
    if (!visit || (visit.subject ?? UNKNOWN_SUBJECT) !== UNKNOWN_SUBJECT) return visit?.subject ?? "";
    let subject = hashOf(visit.identity);
    if (visit.session) {
      const options = { token: visit.token, path: { session: visit.session } };
      const status = await withRetry(() => this.call("GET /v1/sessions/{session}", options)).catch(() => null);
      subject = status?.identity_hash ?? UNKNOWN_SUBJECT;
    }
    if (this.stored?.key === visit.key) this.store.set(this.key, { ...this.stored, subject });
    return subject;
  }

  /** The service's title, hours and pre-chat form. */
  service(language?: string): Promise<ServiceShown> {
    return withRetry(() =>
      this.call("GET /v1/services/{service}", { path: { service: this.options.service }, query: { language } }),
    );
  }

  /** Begins a conversation in place of the stored one. It retries until the server accepts or rejects it. */
  async start(fields: Start = {}): Promise<Conversation> {
    const identity = await this.identify();
    if (this.creation) throw new Error("Holdfast: start is in progress");
    this.forget();
    const visit = { ...fields, key: this.network.uid(), identity, subject: hashOf(identity) };
    this.store.set(this.key, visit);
    return this.create(visit);
  }

  /**
   * The stored conversation. If there is none or it has ended, a signed-in customer gets the one that is open on
   * another device. `preferStored` skips the request that checks for the end. Without an identity, only
   * `anyOwner` returns a signed-in customer's conversation, which the caller must then not display. With nothing
   * stored, `session` selects one of the customer's earlier chats.
   */
  async resume({ preferStored = false, anyOwner = false, session = "" } = {}): Promise<Conversation | null> {
    let identity = await this.identify();
    const { service } = this.options;
    const [visit, subject] = [this.stored, hashOf(identity)];
    this.unregisterDevices();
    if (visit && visit.subject !== "" && !identity && !anyOwner) {
      this.stop();
      return null;
    }
    if (visit && !isCreated(visit)) return this.create(visit);
    if (identity && (!visit || Date.parse(visit.expires_at) < Date.now())) {
      const found = await this.retry(async (isRetry) => {
        if (isRetry) identity = (await this.refreshIdentity(subject)) ?? identity;
        return this.call("POST /v1/sessions/current", {
          body: { service, identity: identity ?? "", ...(session && { session }) },
        });
      });
      if (this.stored?.key !== visit?.key) return this.resume();
      if (found) return this.open({ key: this.network.uid(), ...visit, subject }, found);
    } else if (identity && visit && !preferStored) {
      const isCurrent = this.watch();
      // The stored conversation must also open without a network.
      const found = await this.findSuccessor(visit, identity).catch(() => null);
      if (!isCurrent()) cancel();
      // Unsent text stays visible in its own conversation until the customer discards it.
      const outbox = this.store.keys(`session.${visit.session}.out.`).map((key) => this.store.get<OutboxEntry>(key));
      const losesText = found?.session !== visit.session && outbox.some((entry) => entry?.frame?.text);
      if (found && !losesText && this.stored?.token === visit.token) return this.open({ ...visit, subject }, found);
      if (JSON.stringify(this.stored) !== JSON.stringify(visit)) return this.resume({ preferStored: true });
    }
    // An anonymous conversation belongs to the first customer who signs in.
    return visit && this.open({ ...visit, subject: subject || visit.subject });
  }

  /**
   * Signs out of all conversations, or those in `names`, in every tab: disconnects, unregisters the push devices
   * and deletes what is stored. The chats stay open.
   */
  async reset(names?: readonly string[]): Promise<void> {
    const { store, current } = this;
    if (!names || names.includes(this.name)) {
      this.stop();
      current?.clear();
    }
    if (store.settled) await store.settled;
    for (const name of names ?? this.visits().keys()) {
      // Earlier releases stored the device only with the widget's push setting.
      const push = store.get<Visit>(`push.${name.startsWith("invited.") ? this.options.service : name}`);
      const { session, token, device = push?.device } = store.get<Visit>(`visit.${name}`) ?? {};
      if (session && device) store.set(`unregister.${session}`, { token, path: { session, device } });
      store.remove(`visit.${name}`);
      if (names) store.set(`reset.visit.${name}`, this.network.uid());
    }
    const kept = [...this.visits().values()].map((visit) => visit?.session);
    for (const key of store.keys("session.")) if (!kept.includes(key.split(".")[1])) store.remove(key);
    if (!names) store.set("reset.all", this.network.uid());
    for (const check of resetChecks) check();
    this.unregisterDevices();
    await store.settled;
  }

  /** Disconnects, and cancels `start` and `resume`. What is stored stays for the next `resume`. */
  stop(): void {
    this.generation += 1;
    this.current?.stop();
    this.stopListening?.();
    this.current = this.creation = undefined;
  }

  /** Tells the client whether the app is in the foreground. A browser needs no call. */
  setActive(isActive: boolean): void {
    this.network.isActive = isActive;
    if (isActive) this.wake();
  }

  /** Checks the connection now, as after a change of network. A browser needs no call. */
  wake(): void {
    this.current?.connection.probe();
  }

  /** @internal */
  get stored(): Visit | null {
    const visit = this.store.get<Visit>(this.key);
    return visit?.key ? visit : null;
  }

  /** @internal Deletes a visit with its outbox, and never one that another tab has begun since. */
  forget(visit = this.stored): void {
    this.stop();
    this.store.clear(`session.${visit?.session}.`);
    if (this.stored?.key === visit?.key) this.store.remove(this.key);
  }

  /** @internal Changes a visit, and its stored copy unless another tab has moved on. */
  update(visit: Created, change: Partial<Visit>): void {
    const { stored } = this;
    Object.assign(visit, change);
    if (stored?.session === visit.session) this.store.set(this.key, { ...stored, ...change });
  }

  /** @internal Stores a visit, with the session that it has just entered, and connects. */
  open(before: Visit, entered?: Entered): Conversation {
    const visit = (entered ? { ...before, ...entered, issued: Date.now() } : before) as Created;
    // A tab learns of another tab's sign-out a moment later, so a needless write could restore the visit.
    const isChanged = JSON.stringify(this.stored) !== JSON.stringify(visit);
    if (isChanged && (this.stored ?? visit).key === visit.key) this.store.set(this.key, visit);
    if (!entered && this.current?.session === visit.session) return this.current;
    if (this.current) this.stop();
    if (before.session !== visit.session) this.store.clear(`session.${before.session}.`);
    const [conversation, isCurrent] = [new Conversation(this, visit), this.watch()];
    const check = () => {
      if (isCurrent()) return conversation.recount();
      this.forget(visit);
      conversation.clear();
    };
    const unlisten = listen(["storage", "pageshow"], check);
    resetChecks.add(check);
    this.stopListening = () => resetChecks.delete(check) && unlisten();
    this.current = conversation;
    return conversation;
  }

  /** @internal Retries an idempotent request, and races copies against a hung node, until it is obsolete. */
  async retry<T>(send: (isRetry: boolean) => Promise<T>): Promise<T> {
    const isCurrent = this.watch();
    let attempts = 0;
    const attempt = async () => (isCurrent() ? send(attempts++ > 0) : cancel());
    const result = await withRetry(
      hedged(attempt, () => this.network.turn++),
      this.options.onRetry,
    );
    return isCurrent() ? result : cancel();
  }

  /** @internal Returns a check that nothing has stopped this client since, and that no tab has reset it. */
  watch(): () => boolean {
    const read = () => `${this.generation} ${this.store.get("reset.all")} ${this.store.get(`reset.${this.key}`)}`;
    const before = read();
    return () => read() === before;
  }

  /** Gets the identity, and deletes what another customer has stored. */
  private async identify(): Promise<string | undefined> {
    const { generation: turn } = this;
    await this.store.settled;
    const isCurrent = this.watch();
    const identity = (await this.options.identity?.()) || undefined;
    if (turn !== this.generation || !isCurrent()) cancel();
    const { stored } = this;
    if (identity && stored && stored.subject !== "" && stored.subject !== hashOf(identity))
      await this.reset([...this.visits()].flatMap(([name, visit]) => (visit?.subject === stored.subject ? name : [])));
    return identity;
  }

  /** The customer's open conversation, if this one is over for them. Only that lookup counts as a creation. */
  private async findSuccessor({ session, token, party }: Created, identity: string) {
    const timeoutMs = LOOKUP_TIMEOUT_MS;
    const isOpen = await this.call("GET /v1/sessions/{session}", { token, path: { session }, timeoutMs }).then(
      ({ state, parties }) => state === "online" && parties.some((present) => present.party === party),
      (problem: Problem) => problem.retryable,
    );
    const body = { service: this.options.service, identity };
    return isOpen ? null : this.call("POST /v1/sessions/current", { body, timeoutMs });
  }

  /** A newer identity of the same customer. The callback may fail in the outage that caused the retry. */
  private async refreshIdentity(subject: string | undefined): Promise<string | undefined> {
    try {
      const identity = subject && (await this.options.identity?.());
      return identity && hashOf(identity) === subject ? identity : undefined;
    } catch {
      throw new Problem(0);
    }
  }

  private create(visit: Visit): Promise<Conversation> {
    const { key, subject, contact, invitation, text } = visit;
    const { generation: turn } = this;
    this.creation ??= this.retry(async () => {
      await this.store.settled;
      return enter(
        this.call,
        { ...visit, identity: (await this.refreshIdentity(subject)) ?? visit.identity },
        this.options.service,
      );
    }).then(
      (entered) => {
        this.creation = undefined;
        const conversation = this.open({ key, subject, email: contact?.["email"] }, entered);
        if (invitation && text) conversation.send(text);
        return conversation;
      },
      (problem) => {
        if (turn === this.generation) this.forget(visit);
        throw problem;
      },
    );
    return this.creation;
  }

  /** A notification opens its conversation, so a later `resume` continues until the server has responded. */
  private unregisterDevices(): void {
    for (const key of this.store.keys("unregister.")) {
      const finish = () => this.store.remove(key);
      const options = { ...this.store.get<object>(key), keepalive: true };
      withRetry(() => this.network.request("DELETE /v1/sessions/{session}/push/{device}", options)).then(finish, finish);
    }
  }
}
