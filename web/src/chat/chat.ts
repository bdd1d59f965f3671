/** The state and actions of the customer's page. Typed text stays until it is stored or discarded. */

import { batch, computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { type Client, type Conversation, type Event, Problem, type ServiceShown, type Start } from "../../client/src/index.ts";
import { draft, messageText } from "../conversation/view.ts";
import { urlOptions } from "./asked.ts";
import { entryError, type FormValues, newVisit } from "./newVisit.ts";
import { Push } from "./notify/push.ts";
import { partnerOf } from "./partner.ts";
import { PageReporter } from "./site/currentPage.ts";
import { discardFields, draftScope, lockedFor, lockIfPrivate, mayLoad, noteNewChat } from "./site/customer.ts";
import { appDevice, isShown, renewIdentity, sitePage, visitor } from "./site/host.ts";
import { isUsable, newClient, store, storedVisit } from "./storage.ts";
import { SURVEY_STEPS, sendGoodbye } from "./surveySteps.ts";
import { forgetPrevious, hasLateReply, previousOf, rememberPrevious } from "./thread.ts";
import { isLooking, isRecent, isVisible, Unread } from "./unread.ts";
import { viewOf } from "./view.ts";
import { cancelsIdle, IdleCountdown } from "./waiting.ts";

/** How often an ended chat that is shown asks whether staff have replied. */
const REPLY_CHECK_MS = 60_000;

export class Chat {
  /** `starting` lasts until the server responds to the form, and `talk` until a new chat is started. */
  readonly view = signal<"form" | "starting" | "talk">("form");
  readonly model = signal<ReturnType<typeof viewOf> | null>(null);
  readonly conversation = computed(() => this.model.value?.conversation);
  readonly state = computed(() => this.model.value?.state.value);
  /** The state of a request that starts or reopens a conversation. */
  private readonly requestState = signal<"" | "connecting" | "reconnecting" | "busy">("");
  readonly connectionState = computed(() => this.requestState.value || (this.state.value?.connection ?? ""));
  readonly ended = computed(() => this.state.value?.ended ?? "");
  /** The flow step that waits for the customer's answer, or "". */
  readonly step = signal("");
  /** The open question of the built-in survey, which has its own controls. */
  readonly survey = computed(() => (this.ended.value ? SURVEY_STEPS.get(this.step.value) : undefined));
  /** Whether a custom flow waits for an answer from the message box, which it may do after the end too. */
  readonly awaitsAnswer = computed(() => this.step.value !== "" && !this.survey.value);
  /** Why the server rejected the form. */
  readonly formError = signal("");
  readonly unread = new Unread();
  readonly idle = new IdleCountdown();
  readonly push: Push;
  readonly question = draft(store, `question.${draftScope}`);
  /** Whether the customer has left the home for the form. */
  readonly wantsForm = signal(!!this.question.value);
  readonly text = draft(store, `draft.${draftScope}`);
  readonly comment = draft(store, `draft.${draftScope}/comment`);
  readonly partner = computed(() => (this.model.value ? partnerOf(this.model.value) : null));
  /** Whether the next message continues the ended conversation in a new one. */
  readonly canReopen = computed(() => {
    const state = this.state.value;
    const canContinue = !!this.service.value?.continue && !!state && (!!urlOptions.resume || hasLateReply(state));
    return this.ended.value === "over" && !this.isGone.value && (this.keepsThread || canContinue);
  });
  /** Its token has expired, or it was erased. */
  readonly isGone = computed(
    () => this.ended.value === "token" || (this.ended.value === "over" && !this.state.value?.events.length),
  );
  readonly previous = computed(() => this.model.value && previousOf(this.name, this.model.value.session));
  /** Whether the browser has a conversation that could get a reply. */
  readonly mayGetReply = computed(() => this.ended.value !== "token" && (!!this.model.value || isUsable(storedVisit())));
  private readonly unreadEvents = computed(() => this.state.value?.unread ?? []);
  private readonly service: ReadonlySignal<ServiceShown | null>;
  private readonly pages = new PageReporter(store);
  /** The email address from the form. */
  email = "";
  /** The conversation's name in storage. */
  private name = urlOptions.service;
  private client: Client | undefined;

  constructor(service: ReadonlySignal<ServiceShown | null>) {
    this.service = service;
    this.push = new Push(store, service);
    const own = storedVisit();
    // A link's conversation is stored beside the customer's own one, unless they are the same.
    const resume = isUsable(own) && own?.session === urlOptions.resume?.session ? null : urlOptions.resume;
    const linked = urlOptions.invited ?? resume;
    if (linked) this.name = `invited.${linked.session}`;
    if (resume && !isUsable(storedVisit(this.name))) void this.enter({ resume: resume.token, invited: resume.session });
    else void this.enter();
    let session = storedVisit(this.name)?.session;
    window.addEventListener("storage", () => {
      const before = session;
      session = storedVisit(this.name)?.session;
      if (session !== before) this.openStarted();
    });
    // A customer who signs in may have a conversation on another device.
    let { token } = visitor.peek();
    visitor.subscribe((next) => {
      const wasLocked = lockedFor.peek();
      if (next.token && next.token !== token) queueMicrotask(() => (wasLocked ? this.enterIdentified() : this.openStarted(true)));
      token = next.token;
    });
    computed(() => this.state.value?.step ?? "").subscribe((step) => (this.step.value = step));
    effect(() => this.updateUnread());
    effect(() => {
      const [page, current] = [sitePage.value, this.conversation.value];
      if (page && current && !lockedFor.value && this.connectionState.value === "connected") this.pages.report(current, page);
      else this.pages.stop();
    });
    effect(() => {
      if (appDevice.value && !lockedFor.value && !this.ended.value)
        this.conversation.value?.registerDevice(appDevice.value).catch(console.error);
    });
    effect(() => {
      if (this.ended.value) this.idle.stop();
      void this.findReply();
    });
    setInterval(() => isShown.value && this.findReply(), REPLY_CHECK_MS);
    document.addEventListener("visibilitychange", () => {
      this.unread.noteAppearance();
      this.updateUnread();
      void this.findReply();
    });
    window.addEventListener("focus", () => this.updateUnread());
  }

  /** Whether an invitation or a resume link opened the conversation. */
  private get isInvited(): boolean {
    return this.name !== urlOptions.service;
  }

  /** A link may have been passed on, so its holder continues in an unverified conversation instead. */
  private get keepsThread(): boolean {
    return !this.isInvited && !!this.service.value?.reopen;
  }

  /** Starts a conversation with the form's values. */
  begin(fields: FormValues): void {
    if (!this.isInvited) noteNewChat();
    void this.enter(newVisit(fields, this.isInvited));
  }

  /** Opens one of a signed-in customer's earlier chats, and returns whether that succeeded. */
  async openEarlier(session: string): Promise<boolean> {
    await this.enter(undefined, true, session);
    return this.view.value === "talk";
  }

  send(text: string): void {
    const conversation = this.conversation.value;
    this.unread.firstSeq.value = undefined;
    if (!conversation || !this.canReopen.value || this.awaitsAnswer.value) conversation?.send(text);
    else if (this.keepsThread) void this.reopen(conversation, text);
    else void this.enter({ text, invited: conversation.session, continues: conversation.access.token });
  }

  /**
   * Returns to the form with all unsent text, or opens the conversation that another tab has started
   * meanwhile.
   */
  startOver(): void {
    const unsent = this.state.value?.outbox.flatMap(({ frame }) => (frame.op === "send" && frame.text ? [frame.text] : [])) ?? [];
    const kept = [this.question.value, ...unsent, this.text.value].filter((text) => text.trim());
    this.leave();
    discardFields();
    this.text.value = "";
    this.comment.value = "";
    this.question.value = kept.join("\n\n");
    this.wantsForm.value = true;
    this.openStarted();
  }

  /** Drops the previous customer's conversation without closing it. */
  reset(): void {
    this.leave();
    this.push.reset();
    this.wantsForm.value = false;
    this.formError.value = "";
    this.openStarted();
  }

  /** The text stays in the draft until the new conversation exists. If that is rejected, it moves to the form. */
  private async reopen(closed: Conversation, text: string): Promise<void> {
    this.text.value = text;
    if (this.requestState.value) return;
    this.requestState.value = "connecting";
    const isGoodbye = await sendGoodbye(closed, text);
    const next = isGoodbye || this.conversation.value !== closed ? closed : await closed.reopen().catch(() => null);
    if (this.conversation.value !== closed) return;
    this.requestState.value = "";
    if (!next) return this.startOver();
    if (!isGoodbye) this.open(next);
    if (!this.text.value.startsWith(text)) return;
    this.text.value = this.text.value.slice(text.length).trimStart();
    if (!isGoodbye) this.send(text);
  }

  /** Starts a conversation, or without fields resumes one. The form stays usable during the lookup. */
  private async enter(fields?: Start, mayRenew = true, session = ""): Promise<void> {
    const stored = storedVisit(this.name);
    const creating = fields ?? (stored?.session ? null : stored);
    this.client?.stop();
    const own = newClient({
      name: this.name,
      identity: visitor.peek().token && !this.isInvited ? () => visitor.peek().token : undefined,
      isBackground: () => !isVisible(),
      onRetry: ({ code }) => (this.requestState.value &&= code === "busy" ? "busy" : "reconnecting"),
    });
    this.client = own;
    if (creating) {
      this.view.value = "starting";
      this.wantsForm.value = true;
      this.formError.value = "";
      this.requestState.value = "connecting";
    }
    try {
      // A locked chat connects too, so that it keeps its queue position and counts replies.
      const conversation = await (fields ? own.start(fields) : own.resume({ preferStored: true, anyOwner: true, session }));
      if (!conversation || this.client !== own) return;
      if (creating) this.pages.created(conversation.session, creating.data?.["customer.page"] ?? "");
      else if (!stored) this.text.value ||= this.question.value;
      if (creating || !stored) this.question.value = "";
      discardFields();
      this.open(conversation);
      // The stored chat appears at once, but may have ended while another device began the next.
      const next = stored && !creating && visitor.peek().token && (await own.resume());
      if (next && next !== conversation && this.client === own) this.open(next);
    } catch (problem) {
      const isRenewed = mayRenew && this.client === own && (await renewIdentity(problem));
      if (isRenewed && this.client === own && (creating || session)) return this.enter(creating ?? undefined, false, session);
      if (this.client !== own || !creating) return;
      // Shows the form again with its input, unless the customer has signed out.
      if (creating.resume) this.name = urlOptions.service;
      if (problem instanceof Problem) this.question.value ||= creating.text ?? "";
      this.formError.value = entryError(creating, problem);
      this.show(null);
    }
  }

  /** Replaces the connection of a locked page, which had no identity. */
  private enterIdentified(): void {
    this.show(null);
    void this.enter();
  }

  private open(conversation: Conversation): void {
    const shown = this.conversation.peek();
    if (shown && shown.session !== conversation.session) rememberPrevious(this.name, shown, conversation.session);
    conversation.onEvent((event) => this.onEvent(event, conversation));
    this.email = storedVisit(this.name)?.email ?? "";
    this.push.follow(conversation);
    this.show(conversation);
  }

  private show(conversation: Conversation | null): void {
    batch(() => {
      this.idle.stop();
      this.unread.clear();
      this.unread.noteAppearance();
      this.model.value = conversation && viewOf(conversation);
      this.requestState.value = "";
      this.view.value = conversation ? "talk" : "form";
    });
  }

  private onEvent(event: Event, conversation: Conversation): void {
    const model = this.model.value;
    if (model?.conversation !== conversation) return;
    if (event.type === "idle_alert" && !this.ended.value) this.idle.start(event.closes_at);
    if (cancelsIdle(event, model)) this.idle.stop();
    // The receipt goes out at once, because the chat may close right after this message.
    if (messageText(event) !== null && isRecent(event) && isLooking()) conversation.markRead();
  }

  private async findReply(): Promise<void> {
    if (this.ended.value !== "over" || document.hidden) return;
    const next = await this.conversation.value?.followUp().catch(() => null);
    if (next) this.open(next);
  }

  private leave(): void {
    this.conversation.value?.forget();
    forgetPrevious(this.name);
    this.client?.stop();
    this.client = undefined;
    this.name = urlOptions.service;
    this.show(null);
  }

  /** Opens a conversation that another tab or device has started, but only if this tab shows the form. */
  private openStarted(asksServer = false): void {
    const visit = storedVisit(this.name);
    if (this.view.value !== "form" || !(visit ? visit.session && mayLoad(visit) : asksServer)) return;
    if (visit && !this.isInvited && !visitor.peek().token) lockIfPrivate();
    // An app that answers with another invalid identity is not asked again.
    void this.enter(undefined, !asksServer);
  }

  /** Marks the unread messages as read if the customer is looking, and otherwise announces them. Call it when the visibility changes. */
  private updateUnread(): void {
    const [unread, conversation] = [this.unreadEvents.value, this.conversation.value];
    const isSeen = this.unread.isSeen(unread);
    if (isSeen && unread[0]) this.unread.firstSeq.value = unread[0].seq;
    this.unread.show(isSeen ? [] : unread);
    if (isSeen) conversation?.markRead();
    conversation?.checkBackground();
  }
}
