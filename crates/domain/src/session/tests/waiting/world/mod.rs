//! One customer's thread, with a mock provider and the nodes' part in continuing it. It tells the oracle what the
//! customer sends and receives.

mod actions;
mod after_close;
mod corrections;
mod merges;
mod surroundings;

use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Role, Seq, Time};

use super::oracle::{Entry, Kind, Oracle};
use super::setup::{Setup, new_harness};
use super::steps::{Step, generating_step};
use crate::session::email::MACHINE_MAIL_FACT;
use crate::session::event::*;
use crate::session::input::{Act, ActRequest, BotAct, Input};
use crate::session::tests::play::{Harness, session_init};
use crate::session::{Effect, OutboundId, Phase, Rejection};

const QUESTION: &str = "Where is my parcel?";
const ANSWER: &str = "Your parcel arrives today at 5.";

pub struct World {
    pub setup: Setup,
    pub latest: Harness,
    pub earlier: Vec<Harness>,
    pub merged_sessions: Vec<Harness>,
    pub oracle: Oracle,
    pub has_snoozed: bool,
    is_connected: bool,
}

fn file_notice() -> Notice {
    let file_id =
        holdfast_base::types::file::FileId { key: 9, sha256: [3; 32], is_scanned: true }.to_string();
    Notice::File { file_id, name: "a.pdf".into(), bytes: 1, mime: "application/pdf".into(), meta: None }
}

impl World {
    pub fn new(setup: Setup) -> Self {
        let play = new_harness(setup);
        let oracle = Oracle::default();
        Self {
            setup,
            latest: play,
            earlier: Vec::new(),
            merged_sessions: Vec::new(),
            oracle,
            has_snoozed: false,
            is_connected: true,
        }
    }

    pub fn has_nothing_to_send(&self) -> bool {
        self.latest.session.next_send().is_none()
    }

    /// Performs a step, if it is possible now. `variant` selects among its variants.
    pub fn perform(&mut self, step: Step, variant: usize) {
        let had_reply = self.latest.session.first_human_reply().is_some();
        match step {
            Step::Ask => self.customer_sends(Some(QUESTION), Kind::Request),
            Step::Thank => self.customer_sends(Some("Thanks!"), Kind::Thanks),
            Step::MachineMail if self.setup.channel != Some("mail") => {}
            Step::MachineMail => self.customer_sends(Some(QUESTION), Kind::PossibleRequest),
            Step::SendFile => self.send_file(variant),
            Step::Edit | Step::Unsend => self.amend(step, variant),
            Step::Leave | Step::Disconnect | Step::Connect => self.move_customer(step),
            Step::Serve => drop(self.latest.script("+0s eve reserved\n+0s eve accepts\n+0s journals answer")),
            Step::Decline => drop(self.latest.script("+0s adam reserved\n+0s adam declines")),
            Step::Take => self.take(),
            Step::Answer | Step::AnswerWithFile | Step::Promise | Step::KeyAnswers => {
                self.reply(step, variant)
            }
            Step::Cancel | Step::Resend | Step::FailLate => self.change_reply(step, variant),
            Step::Transfer => self.transfer(variant),
            Step::Assign => self.assign_by_job(variant),
            Step::Snooze => {
                let on_due = [OnDue::Route, OnDue::Close][variant % 2];
                self.has_snoozed |= self.act_as_agent(Act::Park(Park { on_due, ..Park::default() }));
            }
            Step::Complete => drop(self.act_as_agent(Act::Conclude { disposition: None, note: None })),
            Step::CompleteLater => self.complete_later(variant),
            Step::WholeEmail => self.send_email(variant),
            Step::BulkReply => self.reply_in_bulk(),
            Step::Undo => self.undo(),
            Step::Reopen => self.reopen(),
            Step::MergeIn => self.merge_in(variant),
            Step::MergeAway => self.merge_away(),
            Step::Close => drop(self.act(self.latest.by("sam"), Act::Close)),
            Step::Dismiss | Step::RemoveCustomer => self.dismiss(step, variant),
            Step::SignOut => drop(self.latest.script("+0s eve signs out")),
            Step::Housekeep => self.run_neutral_act(variant),
            Step::FollowUp => self.follow_up(variant),
            Step::BotAnswers => self.bot_turn(ANSWER, self.automated_answer_kind(), None),
            Step::BotMisses => self.bot_turn("What is your order number?", Kind::Filler, None),
            Step::BotHandsOver => self.bot_turn("One moment", Kind::Filler, Some("agent")),
            Step::BotProposes => self.propose_action(variant),
            Step::Action => self.advance_action(variant),
            Step::Deliver => self.deliver(DeliveryOutcome::Sent),
            Step::Fail => self.deliver([DeliveryOutcome::Failed, DeliveryOutcome::Skipped][variant % 4 / 3]),
            Step::FailEarlier => self.fail_previous_answer(),
            Step::Absent => self.change_account(variant),
            Step::HoursChange => {
                (self.latest.is_open, self.latest.closed_at) = (!self.latest.is_open, self.latest.now)
            }
            Step::TypeNumber => self.type_number(),
            Step::Delay => self.delay_next_send(),
            Step::FailMerged => self.bounce_merged_answer(),
            Step::AnswerElsewhere => self.answer_elsewhere(),
            Step::Restore => self.restore_backup(),
            Step::Takeover => self.latest.take_over(),
        }
        if !had_reply && self.latest.session.first_human_reply().is_some() {
            self.resolve_earlier(true);
        }
        self.advance_ms(0);
    }

    /// Lets milliseconds pass, in which deliveries may expire.
    pub fn advance_ms(&mut self, millis: u64) {
        let before = self.latest.session.seq();
        self.latest.advance_to(self.latest.now.plus(millis));
        self.has_snoozed |= self.setup.has_rules && self.latest.session.is_parked();
        self.record_outcomes(before);
        self.record_dismissal(before);
        self.record_listing();
    }

    /// Returns whether the act caused an event.
    fn act(&mut self, by: Actor, act: Act) -> bool {
        generating_step(&act).expect("an act that is generated is not exempt");
        let before = self.latest.session.seq();
        self.latest.request_with_capacity(by, act);
        let is_accepted = self.latest.session.seq() > before;
        if let Some(covers) = self.latest.session.pending_identification() {
            let link = ContactIdentified::unlinked(self.latest.session.id(), covers);
            self.latest.submit(Actor::System, Act::Identified(link.into()));
        }
        is_accepted
    }

    fn current_agent(&self) -> AgentId {
        self.latest.session.assignment().map_or_else(|| AgentId("eve".into()), |(agent, _)| agent.clone())
    }

    fn act_as_agent(&mut self, act: Act) -> bool {
        self.act(Actor::Staff(self.current_agent()), act)
    }

    fn record(&mut self, kind: Kind, seq: Seq, is_visible: bool) {
        let key = (self.earlier.len(), seq);
        self.oracle.entries.push(Entry {
            kind,
            at: self.latest.now,
            key,
            is_visible_to_customer: is_visible,
            is_retracted: false,
        });
    }

    /// Notes something that is no message.
    fn record_at(&mut self, kind: Kind, at: Time) {
        let key = (self.earlier.len(), Seq(0));
        self.oracle.entries.push(Entry { kind, at, key, is_visible_to_customer: true, is_retracted: false });
    }

    /// The first event after `before` that carries this text, or else a file.
    fn message_after(&self, before: Seq, text: Option<&str>) -> Option<Seq> {
        let carries = |what: &EventKind| match what {
            EventKind::Message { text: stored, .. } => text == Some(stored),
            EventKind::AttachmentPending(_) | EventKind::Notice(Notice::File { .. }) => text.is_none(),
            _ => false,
        };
        self.latest
            .events
            .iter()
            .find(|event| event.seq > before && event.audience == Audience::All && carries(&event.kind))
            .map(|event| event.seq)
    }

    fn has_asked_here(&self) -> bool {
        self.oracle
            .entries
            .iter()
            .any(|entry| entry.kind == Kind::Request && entry.key.0 == self.earlier.len())
    }

    fn channel_event(&self, kind: ChannelEventKind) -> ChannelEvent {
        let channel = self.setup.channel.unwrap_or_default();
        let address = if channel == "mail" { "ann@example.org" } else { "+4915112345678" };
        ChannelEvent {
            reply_address: address.into(),
            is_thread_searched: true,
            ..ChannelEvent::new(channel, kind)
        }
    }

    fn receive(&mut self, event: ChannelEvent) -> bool {
        self.act(Actor::System, Act::ReceiveChannelEvent(Box::new(event)))
    }

    fn first_init(&self) -> SessionInit {
        let ChannelEvent { channel: name, reply_address: address, .. } =
            self.channel_event(ChannelEventKind::CheckOpen);
        let origin = ChannelOrigin { name, address, ..ChannelOrigin::default() };
        // A signed-in customer's live chat can be snoozed.
        let identity = (self.setup.channel.is_none() && !self.setup.has_bot).then(|| "ann".into());
        SessionInit {
            channel: self.setup.channel.map(|_| Box::new(origin)),
            signed_subject: identity,
            ..session_init()
        }
    }

    /// Moves on to the thread's next conversation, and returns its initial data.
    fn continue_thread(&mut self) -> SessionInit {
        self.deliver(DeliveryOutcome::Sent);
        let reopened = if self.setup.channel.is_some() {
            self.receive(self.channel_event(ChannelEventKind::Supersede));
            let act = Act::ReceiveChannelEvent(Box::new(self.channel_event(ChannelEventKind::CheckOpen)));
            let probe = Input::Request(ActRequest {
                by: Actor::System,
                id: MessageId("p".into()),
                known_seq: None,
                act,
            });
            let Harness { session, presence, now, .. } = &self.latest;
            match session.decide(&mut presence.clone(), &probe, &self.latest.context(), *now) {
                Err(Rejection::Redirect(redirect)) => match *redirect {
                    Redirect::UseSuccessor { reopened, .. } => reopened,
                    other => panic!("{other:?}"),
                },
                other => panic!("{other:?}"),
            }
        } else {
            self.latest.session.head().continuation(&self.latest.session.data)
        };
        let mut next = new_harness(self.setup);
        next.center.agents.clone_from(&self.latest.center.agents);
        (next.now, next.is_open, self.is_connected) = (self.latest.now, self.latest.is_open, true);
        self.earlier.push(std::mem::replace(&mut self.latest, next));
        SessionInit { reopened: Some(Box::new(reopened)), ..self.first_init() }
    }

    fn resolve_earlier(&mut self, is_reply: bool) {
        let replied_in = is_reply.then(|| self.latest.session.id());
        for play in self.earlier.iter_mut().filter(|play| play.session.open_follow_up().is_some()) {
            let resolved = FollowUpResolved { replied_in, is_other_thread: false };
            play.submit(Actor::System, Act::ResolveFollowUp(resolved));
        }
    }

    /// The customer sends a text, or else a file. A possible request is machine mail.
    fn customer_sends(&mut self, text: Option<&str>, kind: Kind) {
        let init = match self.latest.session.phase() {
            Phase::NotCreated => Some(Box::new(self.first_init())),
            Phase::Online => None,
            Phase::Offline | Phase::Stopped => Some(Box::new(self.continue_thread())),
        };
        let before = self.latest.session.seq();
        let by = self.latest.by("customer");
        let is_new = init.is_some();
        if self.setup.channel.is_some() {
            let files = if text.is_none() { vec![MediaRef::default()] } else { Vec::new() };
            let message =
                ChannelMessage { text: text.unwrap_or_default().into(), files, ..ChannelMessage::default() };
            let machine =
                (kind == Kind::PossibleRequest).then(|| (MACHINE_MAIL_FACT.to_owned(), String::new()));
            let facts = machine.into_iter().collect();
            self.receive(ChannelEvent {
                init,
                facts,
                ..self.channel_event(ChannelEventKind::Message(message))
            });
        } else if let Some(init) = init {
            self.act(
                by,
                Act::Create {
                    init,
                    customer_nick: Some("Ann".into()),
                    first_message: text.map(str::to_owned),
                },
            );
        } else if let Some(text) = text {
            self.act(by, Act::message(text, Audience::All));
        } else {
            self.act(by, Act::Notice { notice: file_notice(), audience: Audience::All });
        }
        if is_new {
            self.record(Kind::PossibleRequest, Seq(0), true);
        }
        if let Some(seq) = self.message_after(before, text) {
            self.record(kind, seq, true);
        }
    }

    fn send_file(&mut self, variant: usize) {
        let before = self.latest.session.seq();
        let conversations = self.earlier.len();
        self.customer_sends(None, Kind::Request);
        let before = if self.earlier.len() > conversations { Seq(0) } else { before };
        let Some(attachment_seq) = self.message_after(before, None).filter(|_| self.setup.channel.is_some())
        else {
            return;
        };
        let Notice::File { file_id, name, bytes, mime, .. } = file_notice() else { return };
        let failed = AttachmentFailed {
            attachment_seq,
            reason: AttachmentFailure::Unavailable,
            exceeded_limit_bytes: None,
        };
        let stored = AttachmentStored { attachment_seq, file_id, name, bytes, mime };
        let acts = [Act::AttachmentFailed(failed), Act::AttachmentStored(Box::new(stored))];
        self.act(Actor::System, acts[variant % 2].clone());
    }

    /// One of this conversation's messages of these kinds, most often the latest.
    fn pick_message(&self, kinds: &[Kind], variant: usize) -> Option<Seq> {
        let own = self.oracle.entries.iter().rev().filter(|entry| entry.key.0 == self.earlier.len());
        let mut messages = own.filter(|it| kinds.contains(&it.kind) && it.key.1 > Seq(0) && !it.is_retracted);
        messages.nth(usize::from(variant.is_multiple_of(4))).map(|entry| entry.key.1)
    }

    fn amend(&mut self, step: Step, variant: usize) {
        let seq = self.pick_message(&[Kind::Request, Kind::Thanks], variant);
        let Some(seq) = seq.filter(|_| self.setup.channel.is_some()) else { return };
        let message_id = MessageId("own".into());
        let is_open = self.latest.session.phase() == Phase::Online;
        let kind = match step {
            Step::Edit => ChannelEventKind::Edit { message_id, text: QUESTION.into() },
            _ => ChannelEventKind::Unsend { message_id },
        };
        let referenced = Some(ReferencedMessage { seq, extra_events: 0, is_from_customer: true });
        let is_removed = self.latest.events.iter().any(|event| {
            matches!(event.kind, EventKind::Left { party: PartyId(1), reason: LeaveReason::Removed, .. })
        });
        if !self.receive(ChannelEvent { referenced_message: referenced, ..self.channel_event(kind) })
            || is_removed && step == Step::Edit
        {
            return;
        }
        let key = (self.earlier.len(), seq);
        if step == Step::Edit {
            self.record(Kind::Request, seq, true);
        } else if is_open && !self.oracle.find(key).any(|entry| entry.kind == Kind::Thanks) {
            self.oracle.retract(key);
        } else {
            // An entry of the list keeps its time, and a bot's answer its confirmation.
            let requests = self.oracle.find(key).filter(|entry| entry.kind == Kind::Request);
            requests.for_each(|entry| entry.kind = Kind::PossibleRequest);
        }
    }

    fn move_customer(&mut self, step: Step) {
        if self.setup.channel.is_some() {
            return;
        }
        if step == Step::Leave {
            self.act(self.latest.by("customer"), Act::Leave { then: AfterLeave::Keep });
        } else if self.is_connected != (step == Step::Connect) {
            self.is_connected = step == Step::Connect;
            self.latest.script(if self.is_connected {
                "+0s customer connects"
            } else {
                "+0s customer disconnects"
            });
        }
    }

    fn automated_answer_kind(&self) -> Kind {
        let expects_person = self.setup.channel == Some("mail") || self.latest.session.inbox().is_some();
        if expects_person { Kind::UnconfirmedAnswer } else { Kind::PossibleAnswer }
    }

    /// Notes a message to the customer. The widget shows it at once, and a provider when it is delivered.
    fn record_reply(&mut self, before: Seq, text: Option<&str>, kind: Kind) {
        let Some(seq) = self.message_after(before, text) else { return };
        let customer = self.latest.session.parties().find(|(party, _)| party.role == Role::Customer);
        let is_present = customer.is_some() || self.latest.session.phase() > Phase::Online;
        let may_be_unseen = !self.is_connected || customer.is_some_and(|(_, is_away)| is_away);
        let is_web = self.setup.channel.is_none();
        if kind == Kind::Promise && !self.has_asked_here() {
            self.record(Kind::PossibleAnswer, seq, is_web && is_present);
            self.record(Kind::PossibleRequest, seq, true);
        } else {
            let kind = if kind == Kind::Answer && may_be_unseen { Kind::PossibleAnswer } else { kind };
            self.record(if is_present { kind } else { Kind::Filler }, seq, is_web && is_present);
        }
    }

    fn reply(&mut self, step: Step, variant: usize) {
        let before = self.latest.session.seq();
        let (text, kind) = match step {
            Step::AnswerWithFile => (None, Kind::Answer),
            Step::Promise => (Some("Let me check"), Kind::Promise),
            Step::KeyAnswers => (Some(ANSWER), self.automated_answer_kind()),
            _ => (Some(ANSWER), Kind::Answer),
        };
        let act = match text {
            Some(text) if step == Step::Answer && variant.is_multiple_of(2) => Act::Reply {
                text: text.into(),
                rich: None,
                reply_to: None,
                cc: None,
                ignores_collision: true,
                email: None,
            },
            Some(text) => Act::message(text, Audience::All),
            None if variant.is_multiple_of(2) => Act::GuardedNotice { notice: file_notice() },
            None => Act::Notice { notice: file_notice(), audience: Audience::All },
        };
        if step == Step::KeyAnswers {
            self.act(self.latest.by("crm"), act);
        } else if matches!(act, Act::GuardedNotice { .. }) {
            let id = MessageId(format!("guarded-{before}"));
            self.latest.input(&Input::Request(ActRequest {
                by: self.latest.by("eve"),
                id,
                known_seq: Some(before),
                act,
            }));
        } else {
            self.act_as_agent(act);
        }
        self.record_reply(before, text, kind);
    }

    fn bot_turn(&mut self, text: &str, kind: Kind, step_result: Option<&str>) {
        let turn = self.latest.session.effects().into_iter().find_map(|effect| match effect.effect {
            Effect::Outbound(OutboundId::Turn(party, seq)) => Some((party, seq)),
            _ => None,
        });
        let (Some((party, seq)), before) = (turn, self.latest.session.seq()) else { return };
        let (acts, step_result) = (vec![BotAct::SendText(text.into())], step_result.map(str::to_owned));
        self.act(Actor::System, Act::BotTurn { party, seq, acts, step_result });
        self.record_reply(before, Some(text), kind);
    }

    fn deliver(&mut self, outcome: DeliveryOutcome) {
        while let Some(next) = self.latest.session.next_send() {
            let before = self.latest.session.seq();
            let record = DeliveryRecorded::new(next.target, next.message_seq, outcome);
            assert!(self.act(Actor::System, Act::RecordDelivery(record)), "{}", self.latest.output);
            self.record_outcomes(before);
        }
    }

    /// One request to the provider may carry several messages.
    fn record_outcomes(&mut self, before: Seq) {
        for event in self.latest.events.iter().filter(|event| event.seq > before) {
            let (seq, has_arrived) = match &event.kind {
                _ if self.setup.channel.is_none() => continue,
                EventKind::DeliveryRecorded(record) => (record.seq, record.outcome == DeliveryOutcome::Sent),
                EventKind::DeliveryStatus(receipt) => (receipt.seq, false),
                _ => continue,
            };
            let is_listed =
                self.latest.session.open_follow_up().is_some_and(|entry| entry.listed_seq < event.seq);
            let key = (self.earlier.len(), seq);
            self.oracle.find(key).for_each(|entry| entry.is_visible_to_customer = has_arrived);
            // An entry of the list keeps its time.
            let position = self.oracle.entries.iter().position(|entry| entry.key == key);
            if let Some(position) = position.filter(|_| is_listed && !has_arrived) {
                let lost = self.oracle.entries[position].clone();
                self.oracle.entries.insert(
                    position,
                    Entry {
                        kind: Kind::PossibleAnswer,
                        is_visible_to_customer: true,
                        key: (key.0, Seq(0)),
                        ..lost
                    },
                );
            }
        }
    }

    fn change_reply(&mut self, step: Step, variant: usize) {
        let kinds = [Kind::Answer, Kind::Promise, Kind::PossibleAnswer, Kind::UnconfirmedAnswer];
        let (Some(seq), before) = (self.pick_message(&kinds, variant), self.latest.session.seq()) else {
            return;
        };
        if step == Step::Resend {
            self.act_as_agent(Act::Resend { seq });
        } else if step == Step::Cancel {
            if self.act_as_agent(Act::Retract { seq }) {
                self.oracle.retract((self.earlier.len(), seq));
            }
        } else if self.setup.channel.is_some() {
            self.receive(self.failure_of(seq));
            self.record_outcomes(before);
        }
    }

    fn take(&mut self) {
        let session = &self.latest.session;
        let from = session.assignment().map(|(agent, _)| agent).or(session.inbox_assignee()).cloned();
        let is_live = session.listing().is_none();
        if self.act(self.latest.by("sam"), Act::Pull(Pull { expected_agent: from, ..Pull::default() }))
            && is_live
        {
            self.record(Kind::PossibleRequest, Seq(0), true);
        }
    }

    fn transfer(&mut self, variant: usize) {
        let targets = [TransferTo::Queue("support".into()), TransferTo::Agent(AgentId("adam".into()))];
        let session = &self.latest.session;
        let is_new = self.oracle.wait().earliest.is_none();
        // A customer does not learn of an assignment in the inbox.
        let is_visible = session.listing().is_none() && session.has_customer();
        if self.act_as_agent(Act::Transfer { target: targets[variant % 2].clone() }) && is_visible {
            let is_certain = is_new && self.has_asked_here();
            self.record(if is_certain { Kind::Request } else { Kind::PossibleRequest }, Seq(0), true);
        }
    }
}
