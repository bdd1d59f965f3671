//! Classifies events as requests and answers for `waiting`, and lists a conversation that closed while its
//! customer waited, or whose reply could not be delivered. [`Exchange`] only serves to read the wording, and to
//! replay what closed below level 6.

mod bots;
mod classify;
mod deliveries;
mod email;
mod exchange;
mod recipient;
mod requests;
mod verdict;
mod wording;

use std::collections::VecDeque;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{Audience, PartyId, Role, Seq, SessionId, Time};
use holdfast_config::center::flow::steps::{ANSWERED, OTHER};
use holdfast_config::center::flow::survey;
use holdfast_text::cues::{promises_contact, promises_later_reply};

use self::bots::BotDialog;
use self::email::EmailProgress;
pub use self::recipient::Recipient;
use self::wording::Wording;
use crate::session::event::{
    Actor, Event, EventKind, LeaveReason, MessageDeleted, Notice, StepState, Verdict,
};
use crate::session::state::messaging::email::HANDED_OVER;
use crate::session::waiting::TurnKind;
use crate::session::{Phase, Session};

/// The results of a flow's question that got no answer.
const UNANSWERED_RESULTS: [&str; 6] = [OTHER, HANDED_OVER, "timeout", "left", "message", "due"];
/// The ratings of the built-in survey whose comment a person must read.
const LOW_RATINGS: [&str; 2] = ["1", "2"];

/// A conversation's entry in the list. It stays after it is resolved, so that its row can be deleted.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(reserved(7, 10))]
pub struct FollowUp {
    #[store(1)]
    pub is_open: bool,
    #[store(2)]
    #[show]
    pub reason: FollowUpReason,
    /// Since when the customer waits. If it closed below level 6, or nobody waits: when it was listed.
    #[store(3)]
    pub since: Time,
    /// The event that listed it.
    #[store(4)]
    pub seq: Seq,
    /// The customer's nickname.
    #[store(5, default)]
    pub nick: String,
    /// The first customer, who may read the reply.
    #[store(6)]
    pub customer: Option<PartyId>,
    /// The previous conversation of the thread.
    #[store(8)]
    pub previous: Option<SessionId>,
    /// The later conversation of the thread in which a person replied.
    #[store(9)]
    pub replied_in: Option<SessionId>,
}

/// Why a conversation is listed.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum FollowUpReason {
    #[store(0)] Unanswered,
    #[store(1)] Undelivered,
    /// An action awaits approval, or its outcome is unknown. Only deciding that resolves the entry.
    #[store(2)] Action,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
#[store(reserved(14, 15))]
pub(crate) struct FollowUpState {
    #[store(1, default)]
    #[show]
    exchange: Exchange,
    /// Set at the close. A resolution changes it to `Answered`.
    #[store(2)]
    #[show]
    verdict: Option<ClosedAs>,
    /// The first customer.
    #[store(3)]
    customer: Option<PartyId>,
    #[store(4, default)]
    pub(super) nick: String,
    /// The latest automatic messages to the channel.
    #[store(5)]
    automatic: VecDeque<Seq>,
    /// The replies that the channel did not deliver.
    #[store(6)]
    pub(super) failed: VecDeque<Seq>,
    /// Whether the latest email failed, and the customer has not returned since.
    #[store(7)]
    has_email_failed: bool,
    #[store(8)]
    pub(super) entry: Option<Box<FollowUp>>,
    /// The first reply of a person.
    #[store(9)]
    first_reply: Option<(Time, Seq)>,
    /// Whether a person answered a web customer who was away, was not notified, and has not returned.
    #[store(120)]
    has_unseen_reply: bool,
    /// Whether the first customer left by absence.
    #[store(121)]
    has_vanished: bool,
    #[store(11, default)]
    #[show]
    email: EmailProgress,
    /// When the last question of the built-in survey ended.
    #[store(12)]
    pub(super) survey_end: Option<(Time, Seq)>,
    /// Whether an attempt to send has failed and is being retried, and staff have not dismissed that.
    #[store(20, level = 7)]
    is_delayed: bool,
    /// The latest event that lost a message of ours, or returned a wait.
    #[store(21, level = 7)]
    last_loss: Option<Seq>,
}

/// Who has the last word in an open chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
struct Exchange {
    /// The most demanding of the customer's messages since the last reply.
    #[store(1)]
    pending: Option<Wording>,
    /// Whether there is only one such message.
    #[store(2)]
    is_single: bool,
    /// The customer's latest message.
    #[store(3, default)]
    written: Seq,
    /// The replies since then.
    #[store(4, default)]
    replies: u32,
    /// Whether the customer has written more than a goodbye.
    #[store(5)]
    has_asked: bool,
    #[store(6)]
    has_reply: bool,
    /// Whether an agent has replied since the last transfer.
    #[store(7)]
    has_agent_reply: bool,
    /// Whether the customer was passed on to an agent who has not replied yet.
    #[store(8)]
    awaits_agent: bool,
    /// Whether staff removed the first customer.
    #[store(9)]
    is_removed: bool,
    /// Whether a person's latest message postpones the answer.
    #[store(122)]
    is_on_hold: bool,
    /// The customer's latest file on a channel, until an agent replies.
    #[store(123)]
    file: Option<Seq>,
    /// Whether the customer has written nothing but greetings.
    #[store(124)]
    has_only_greeted: bool,
    /// Whether the flow has given up on a question or a bot and passed the customer to an agent.
    #[store(125)]
    is_handed_over: bool,
    #[store(126, default)]
    bot: BotDialog,
    /// Whether a person has promised a later message, and has only said goodbye since.
    #[store(127)]
    owes_reply: bool,
}

/// Whether a closed conversation has an unanswered request.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
enum ClosedAs {
    #[store(0)] Answered,
    #[store(1)] Unanswered,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Author {
    Customer,
    /// An agent or supervisor, also through the provider's own app.
    Person,
    /// A bot that is signed in as an agent.
    BotAgent,
    /// A flow's bot or an API key.
    Program,
    Automatic,
}

impl Session {
    /// The conversation's entry, if it is listed.
    #[must_use]
    pub fn open_follow_up(&self) -> Option<&FollowUp> {
        self.follow_up.entry.as_deref().filter(|entry| entry.is_open)
    }

    /// The first reply of a person, which also resolves the earlier conversations of the thread.
    #[must_use]
    pub const fn first_reply(&self) -> Option<(Time, Seq)> {
        self.follow_up.first_reply
    }

    pub(super) const fn was_handed_over(&self) -> bool {
        self.follow_up.exchange.is_handed_over
    }

    /// Whether a reply could not be delivered. Automatic messages do not count.
    pub(super) fn has_failed_reply(&self) -> bool {
        self.follow_up.has_email_failed || !self.follow_up.failed.is_empty()
    }

    fn author(&self, by: &Actor) -> Author {
        let party = match by {
            Actor::Party(party) => *party,
            Actor::Staff(_) => return Author::Person,
            Actor::Integration(_) => return Author::Program,
            Actor::System => return Author::Automatic,
        };
        let here = self.find(party).map(|here| (here.party.role, here.party.agent.is_some()));
        let past = || self.past.iter().rfind(|past| past.id == party).map(|it| (it.role, it.agent.is_some()));
        match here.or_else(past) {
            Some((Role::Customer, _)) => Author::Customer,
            Some((Role::Agent | Role::Supervisor, _)) => Author::Person,
            Some((Role::Bot, true)) => Author::BotAgent,
            Some((Role::Bot, false)) => Author::Program,
            Some((Role::Flow | Role::System, _)) | None => Author::Automatic,
        }
    }

    /// Runs after the rest of the state has been updated.
    pub(super) fn apply_follow_up(&mut self, event: &Event) {
        if self.phase == Phase::Online {
            let judged = self.follow_up.exchange.bot.answer;
            self.track_exchange(event);
            self.track_bot_result(event);
            if self.follow_up.exchange.bot.answer != judged {
                self.track_judgement(event);
            }
        } else {
            self.forget_topics();
            self.track_ending(event);
        }
        self.track_deliveries(event);
        self.track_email(event);
        self.track_wait(event);
        if self.waits.outlives_close {
            let is_unanswered = self.folded_wait().is_some_and(|wait| wait.is_unanswered);
            self.follow_up.verdict =
                Some(if is_unanswered { ClosedAs::Unanswered } else { ClosedAs::Answered });
        }
        let reason =
            self.follow_up_reason().or_else(|| self.is_listed_for_action().then_some(FollowUpReason::Action));
        let since = self.listed_since();
        match (reason, self.follow_up.entry.as_deref_mut().filter(|entry| entry.is_open)) {
            (Some(reason), Some(entry)) => {
                entry.reason = reason;
                // The time is part of the row's key, so it changes only within the decision that lists it.
                entry.since = since.filter(|_| entry.since == event.at).unwrap_or(entry.since);
            }
            (Some(reason), None) => self.follow_up.entry = Some(self.new_entry(event, reason)),
            (None, Some(entry)) => entry.is_open = false,
            (None, None) => {}
        }
    }

    fn follow_up_reason(&self) -> Option<FollowUpReason> {
        let state = &self.follow_up;
        // On a channel, a blocked sender's messages are dropped before they reach a conversation.
        let is_blocked = self.channel().is_none() && self.contact.link.as_ref().is_some_and(|it| it.blocked);
        match state.verdict.filter(|_| !is_blocked)? {
            ClosedAs::Unanswered => Some(FollowUpReason::Unanswered),
            ClosedAs::Answered => {
                (self.is_reply_unseen() || self.has_failed_reply() || self.is_reply_delayed())
                    .then_some(FollowUpReason::Undelivered)
            }
        }
    }

    fn new_entry(&self, event: &Event, reason: FollowUpReason) -> Box<FollowUp> {
        Box::new(FollowUp {
            is_open: true,
            reason,
            since: self.listed_since().unwrap_or(event.at),
            seq: event.seq,
            nick: self.follow_up.nick.clone(),
            customer: self.follow_up.customer.filter(|_| !self.follow_up.exchange.is_removed),
            previous: self.predecessor(),
            replied_in: None,
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events neither ask nor answer")]
    fn track_exchange(&mut self, event: &Event) {
        let is_takeover = event.audience == Audience::Staff && self.with_bot().is_some();
        let needs_person = self.action_needs_person();
        let state = &mut self.follow_up;
        match &event.what {
            EventKind::Joined(party) if party.role == Role::Customer && state.customer.is_none() => {
                (state.customer, state.nick) = (Some(party.id), party.nick.clone());
                self.waits.is_tracked = true;
            }
            EventKind::Notice(Notice::Nick(nick))
                if state.customer.map(Actor::Party) == Some(event.by.clone()) =>
            {
                state.nick.clone_from(nick);
            }
            EventKind::Left { party, reason: LeaveReason::Removed, .. } => {
                state.exchange.is_removed |= state.customer == Some(*party);
            }
            EventKind::Left { party, reason: LeaveReason::Absent, .. } => {
                state.has_vanished |= state.customer == Some(*party);
            }
            EventKind::AttachmentFailed(_) if state.exchange.loses_file(event) => {
                state.exchange.awaits_agent = true;
                self.waits.hand_over(event.at);
            }
            EventKind::Message { .. } if event.what.new_text().is_some() => {
                self.track_content(event, event.what.main_text())
            }
            EventKind::AttachmentPending(_) | EventKind::Notice(Notice::Url(_) | Notice::File { .. }) => {
                self.track_content(event, None);
            }
            EventKind::MessageDeleted(deleted) => self.track_deletion(deleted),
            EventKind::Transferred(_) => state.exchange.has_agent_reply = false,
            // The customer does not learn of a takeover, and may still confirm the bot's answer.
            EventKind::Queued { .. } if is_takeover => {}
            EventKind::Queued { .. } => self.pass_to_agent(event),
            // Customers see only the steps that ask them something.
            EventKind::Step { state: StepState::Done(result), .. } if event.audience == Audience::All => {
                let is_answered = state.exchange.end_question(result);
                if is_answered {
                    self.waits.drop_request(state.exchange.written);
                }
            }
            EventKind::Step { state: StepState::Done(result), .. } => match result.as_str() {
                "agent" | "failed" | "full" => self.pass_to_agent(event),
                HANDED_OVER => state.exchange.is_handed_over = true,
                "solved" if !needs_person => {
                    state.exchange.awaits_agent = false;
                    self.waits.cancel_handover();
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Tracks a message, file or URL.
    fn track_content(&mut self, event: &Event, text: Option<&str>) {
        let meta = event.what.meta();
        // A channel's file was counted when it was announced.
        if meta.is_some_and(|meta| meta.attachment.is_some() || meta.skip.is_some())
            || self.is_attached_to_email(event.seq)
        {
            return;
        }
        let author =
            if meta.is_some_and(|meta| meta.external) { Author::Person } else { self.author(&event.by) };
        let is_for_customer = match event.audience {
            Audience::All => self.has_customer(),
            Audience::Only(to) => self.find(to).is_some_and(|here| here.party.role == Role::Customer),
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        };
        match author {
            Author::Customer => self.track_customer_content(event, text),
            Author::Person if is_for_customer => self.track_persons_content(event, text),
            Author::BotAgent | Author::Program if is_for_customer => {
                let reply = self.track_bot_content(event, text);
                self.follow_up.exchange.reply(author == Author::BotAgent);
                self.track_program_reply(event, reply);
            }
            Author::Automatic
                if is_for_customer
                    && self.follow_up.exchange.has_asked
                    // A pending question keeps the chat open anyway, and a bot may still answer it.
                    && self.follow_up.exchange.pending < Some(Wording::Statement)
                    && text.is_some_and(promises_contact) =>
            {
                self.pass_to_agent(event);
            }
            Author::Person | Author::BotAgent | Author::Program | Author::Automatic => {}
        }
    }

    fn track_persons_content(&mut self, event: &Event, text: Option<&str>) {
        let is_unseen = self.is_out_of_reach();
        let is_on_hold = text.is_some_and(|text| self.postpones_answer(text));
        let owes_reply = text.is_some_and(|text| {
            is_on_hold && promises_later_reply(text)
                || self.follow_up.exchange.owes_reply && Wording::of(text, self) == Wording::Goodbye
        });
        let state = &mut self.follow_up;
        // A reply to a mere goodbye need not be seen.
        state.has_unseen_reply |= is_unseen && state.exchange.expects_answer();
        state.exchange.reply(true);
        (state.exchange.is_on_hold, state.exchange.owes_reply) = (is_on_hold, owes_reply);
        state.exchange.bot = BotDialog::default();
        state.first_reply.get_or_insert((event.at, event.seq));
        if self.waits.is_tracked {
            let kind = if is_on_hold || owes_reply { TurnKind::Promise } else { TurnKind::Answer };
            self.waits.push(kind, event.seq, event.at);
        }
    }

    fn track_customer_content(&mut self, event: &Event, text: Option<&str>) {
        let wording = text.map_or(Wording::Statement, |text| Wording::of(text, self));
        if self.phase == Phase::Online {
            self.track_request(event, text, wording);
            self.waits.written_at = Some(event.at);
            if wording > Wording::Goodbye {
                self.waits.push(TurnKind::Request, event.seq, event.arrived_at());
            }
        }
        let exchange = &self.follow_up.exchange;
        let is_opening = !exchange.has_asked || exchange.has_only_greeted;
        let has_only_greeted = is_opening && text.is_some_and(|text| self.is_greeting(text));
        let state = &mut self.follow_up;
        state.exchange.has_only_greeted = has_only_greeted;
        if self.phase == Phase::Online {
            state.exchange.bot.on_customer(text, wording, state.exchange.pending);
        }
        state.exchange.ask(event.seq, wording);
        state.has_unseen_reply = false;
        if matches!(event.what, EventKind::AttachmentPending(_)) {
            state.exchange.file = Some(event.seq);
        }
    }

    fn track_deletion(&mut self, deleted: &MessageDeleted) {
        let mut of_staff = self.messaging.moderation.retractable.iter();
        let was_reply = of_staff.any(|message| {
            message.seq == deleted.seq && matches!(message.audience, Audience::All | Audience::Only(_))
        });
        let exchange = &mut self.follow_up.exchange;
        if was_reply && deleted.seq > exchange.written {
            exchange.replies = exchange.replies.saturating_sub(1);
            if exchange.replies == 0 && exchange.has_asked {
                exchange.pending = Some(Wording::Question);
            }
        } else if deleted.seq == exchange.written && exchange.is_single {
            exchange.pending = None;
        }
    }

    fn track_ending(&mut self, event: &Event) {
        if let EventKind::Closed { verdict, .. } = event.what {
            self.follow_up.exchange.pending = None;
            self.follow_up.verdict = verdict.map(|verdict| match verdict {
                Verdict::Answered | Verdict::AnsweredSoFar => ClosedAs::Answered,
                Verdict::Unanswered | Verdict::UnansweredSince(_) => ClosedAs::Unanswered,
            });
        } else if let Some(text) = event.what.main_text() {
            if self.author(&event.by) == Author::Customer {
                self.track_customer_content(event, Some(text));
            }
        } else if self.follow_up.exchange.loses_file(event) {
            self.renew_wait(event);
        } else if let EventKind::Step { step, state: StepState::Done(result) } = &event.what {
            // The customer wrote a complaint, a request, or something other than an answer to the survey.
            let is_complaint = step == survey::COMMENT
                && self.data.get("customer.stars").is_some_and(|it| LOW_RATINGS.contains(&it.as_str()));
            let state = &mut self.follow_up;
            if step == survey::COMMENT {
                state.survey_end = Some((event.at, event.seq));
            }
            let pending = state.exchange.pending.take();
            let is_single = state.exchange.is_single;
            if pending >= Some(Wording::Statement)
                && (is_complaint || UNANSWERED_RESULTS.contains(&result.as_str()))
                || pending == Some(Wording::Question) && (!is_single || result == ANSWERED)
            {
                state.verdict = state.verdict.and(Some(ClosedAs::Unanswered));
                self.waits.demand_agent(event.at);
            }
        } else if let EventKind::FollowUpResolved(resolved) = &event.what {
            let entry = self.follow_up.entry.take();
            let entry = entry.unwrap_or_else(|| self.new_entry(event, FollowUpReason::Unanswered));
            // Only a dismissal from the list hides a delay. Staff who close or merge may not know of it.
            let is_at_close = self.closed.is_some_and(|closed| closed.at == event.at);
            self.follow_up.is_delayed &= is_at_close || resolved.replied_in.is_some();
            let is_open = self.is_listed_for_action() || self.is_reply_delayed();
            let state = &mut self.follow_up;
            state.entry = Some(Box::new(FollowUp { is_open, replied_in: resolved.continuation(), ..*entry }));
            (state.verdict, state.has_email_failed) = (Some(ClosedAs::Answered), false);
            (state.has_unseen_reply, state.exchange.file) = (false, None);
            state.failed.clear();
        }
    }
}
