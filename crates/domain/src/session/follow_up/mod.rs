//! Classifies events as requests and answers for `waiting`, and lists a conversation that closed while its
//! customer waited, or whose reply could not be delivered. [`DialogState`] only serves to read the wording, and to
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
use holdfast_config::center::flow::steps::{ANSWERED_RESULT, OTHER_RESULT};
use holdfast_config::center::flow::survey;
use holdfast_text::cues::{promises_contact, promises_later_reply};

use self::bots::BotDialog;
use self::email::EmailProgress;
pub use self::recipient::Recipient;
use self::wording::Wording;
use crate::session::event::{
    Actor, CloseVerdict, Event, EventKind, LeaveReason, MessageDeleted, Notice, StepState,
};
use crate::session::state::messaging::email::HANDED_OVER_RESULT;
use crate::session::waiting::TurnKind;
use crate::session::{Phase, Session};

const UNANSWERED_RESULTS: [&str; 6] = [OTHER_RESULT, HANDED_OVER_RESULT, "timeout", "left", "message", "due"];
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
    pub waiting_since: Time,
    #[store(4)]
    pub listed_seq: Seq,
    #[store(5, default)]
    pub customer_nick: String,
    /// The first customer, who may read the reply.
    #[store(6)]
    pub customer: Option<PartyId>,
    #[store(8)]
    pub predecessor: Option<SessionId>,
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
    dialog: DialogState,
    /// Set at the close. A resolution changes it to `Answered`.
    #[store(2)]
    #[show]
    verdict: Option<CloseOutcome>,
    #[store(3)]
    first_customer: Option<PartyId>,
    #[store(4, default)]
    pub(super) nick: String,
    /// The latest automatic messages to the channel.
    #[store(5)]
    automatic_messages: VecDeque<Seq>,
    #[store(6)]
    pub(super) failed_replies: VecDeque<Seq>,
    /// Whether the latest email failed, and the customer has not returned since.
    #[store(7)]
    has_email_failed: bool,
    #[store(8)]
    pub(super) entry: Option<Box<FollowUp>>,
    #[store(9)]
    first_human_reply: Option<(Time, Seq)>,
    /// Whether a person answered a web customer who was away, was not notified, and has not returned.
    #[store(120)]
    has_unseen_reply: bool,
    #[store(121)]
    has_left_by_absence: bool,
    #[store(11, default)]
    #[show]
    email: EmailProgress,
    /// When the last question of the built-in survey ended.
    #[store(12)]
    pub(super) survey_end: Option<(Time, Seq)>,
    /// Whether an attempt to send has failed and is being retried, and staff have not dismissed that.
    #[store(20, level = 7)]
    is_send_delayed: bool,
    /// The latest event that lost a message of ours, or returned a wait.
    #[store(21, level = 7)]
    last_loss_seq: Option<Seq>,
}

/// Who has the last word in an open chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
struct DialogState {
    /// The most demanding of the customer's messages since the last reply.
    #[store(1)]
    pending_wording: Option<Wording>,
    /// Whether there is only one such message.
    #[store(2)]
    has_single_pending: bool,
    #[store(3, default)]
    last_customer_seq: Seq,
    #[store(4, default)]
    replies_since_customer: u32,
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
    is_customer_removed: bool,
    /// Whether a person's latest message postpones the answer.
    #[store(122)]
    is_on_hold: bool,
    /// The customer's latest file on a channel, until an agent replies.
    #[store(123)]
    unanswered_file: Option<Seq>,
    #[store(124)]
    has_only_greeted: bool,
    /// Whether the flow has given up on a question or a bot and passed the customer to an agent.
    #[store(125)]
    is_handed_over: bool,
    #[store(126, default)]
    bot: BotDialog,
    /// Whether a person has promised a later message, and has only said goodbye since.
    #[store(127)]
    has_promised_reply: bool,
}

/// Whether a closed conversation has an unanswered request.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
enum CloseOutcome {
    #[store(0)] Answered,
    #[store(1)] Unanswered,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Author {
    Customer,
    /// An agent or supervisor, also through the provider's own app.
    Person,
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
    pub const fn first_human_reply(&self) -> Option<(Time, Seq)> {
        self.follow_up.first_human_reply
    }

    pub(super) const fn was_handed_over(&self) -> bool {
        self.follow_up.dialog.is_handed_over
    }

    /// Whether a reply could not be delivered. Automatic messages do not count.
    pub(super) fn has_failed_reply(&self) -> bool {
        self.follow_up.has_email_failed || !self.follow_up.failed_replies.is_empty()
    }

    fn author(&self, by: &Actor) -> Author {
        let party = match by {
            Actor::Party(party) => *party,
            Actor::Staff(_) => return Author::Person,
            Actor::Integration(_) => return Author::Program,
            Actor::System => return Author::Automatic,
        };
        let here = self.present_party(party).map(|here| (here.party.role, here.party.agent.is_some()));
        let past = || {
            self.past_parties.iter().rfind(|past| past.id == party).map(|it| (it.role, it.agent.is_some()))
        };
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
            let earlier_answer = self.follow_up.dialog.bot.answer;
            self.track_dialog(event);
            self.track_bot_result(event);
            if self.follow_up.dialog.bot.answer != earlier_answer {
                self.track_bot_answer_change(event);
            }
        } else {
            self.forget_topics();
            self.track_ending(event);
        }
        self.track_deliveries(event);
        self.track_email(event);
        self.track_wait(event);
        if self.waits.outlives_close {
            let is_unanswered = self.wait_without_form().is_some_and(|wait| wait.is_unanswered);
            self.follow_up.verdict =
                Some(if is_unanswered { CloseOutcome::Unanswered } else { CloseOutcome::Answered });
        }
        let reason =
            self.follow_up_reason().or_else(|| self.is_listed_for_action().then_some(FollowUpReason::Action));
        let since = self.listed_since();
        match (reason, self.follow_up.entry.as_deref_mut().filter(|entry| entry.is_open)) {
            (Some(reason), Some(entry)) => {
                entry.reason = reason;
                // The time is part of the row's key, so it changes only within the decision that lists it.
                entry.waiting_since =
                    since.filter(|_| entry.waiting_since == event.at).unwrap_or(entry.waiting_since);
            }
            (Some(reason), None) => self.follow_up.entry = Some(self.new_entry(event, reason)),
            (None, Some(entry)) => entry.is_open = false,
            (None, None) => {}
        }
    }

    fn follow_up_reason(&self) -> Option<FollowUpReason> {
        let state = &self.follow_up;
        // On a channel, a blocked sender's messages are dropped before they reach a conversation.
        let is_blocked =
            self.channel().is_none() && self.contact.identification.as_ref().is_some_and(|it| it.is_blocked);
        match state.verdict.filter(|_| !is_blocked)? {
            CloseOutcome::Unanswered => Some(FollowUpReason::Unanswered),
            CloseOutcome::Answered => {
                (self.is_reply_unseen() || self.has_failed_reply() || self.is_reply_delayed())
                    .then_some(FollowUpReason::Undelivered)
            }
        }
    }

    fn new_entry(&self, event: &Event, reason: FollowUpReason) -> Box<FollowUp> {
        Box::new(FollowUp {
            is_open: true,
            reason,
            waiting_since: self.listed_since().unwrap_or(event.at),
            listed_seq: event.seq,
            customer_nick: self.follow_up.nick.clone(),
            customer: self.follow_up.first_customer.filter(|_| !self.follow_up.dialog.is_customer_removed),
            predecessor: self.predecessor(),
            replied_in: None,
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events neither ask nor answer")]
    fn track_dialog(&mut self, event: &Event) {
        let is_takeover = event.audience == Audience::Staff && self.bot_listing().is_some();
        let needs_person = self.action_needs_person();
        let state = &mut self.follow_up;
        match &event.kind {
            EventKind::Joined(party) if party.role == Role::Customer && state.first_customer.is_none() => {
                (state.first_customer, state.nick) = (Some(party.id), party.nick.clone());
                self.waits.is_tracked = true;
            }
            EventKind::Notice(Notice::NickChanged(nick))
                if state.first_customer.map(Actor::Party) == Some(event.by.clone()) =>
            {
                state.nick.clone_from(nick);
            }
            EventKind::Left { party, reason: LeaveReason::Removed, .. } => {
                state.dialog.is_customer_removed |= state.first_customer == Some(*party);
            }
            EventKind::Left { party, reason: LeaveReason::Absent, .. } => {
                state.has_left_by_absence |= state.first_customer == Some(*party);
            }
            EventKind::AttachmentFailed(_) if state.dialog.is_file_download_failure(event) => {
                state.dialog.awaits_agent = true;
                self.waits.hand_over(event.at);
            }
            EventKind::Message { .. } if event.kind.unfolded_text().is_some() => {
                self.track_content(event, event.kind.main_text())
            }
            EventKind::AttachmentPending(_) | EventKind::Notice(Notice::Url(_) | Notice::File { .. }) => {
                self.track_content(event, None);
            }
            EventKind::MessageDeleted(deleted) => self.track_deletion(deleted),
            EventKind::Transferred(_) => state.dialog.has_agent_reply = false,
            // The customer does not learn of a takeover, and may still confirm the bot's answer.
            EventKind::Queued { .. } if is_takeover => {}
            EventKind::Queued { .. } => self.expect_agent_reply(event),
            // Customers see only the steps that ask them something.
            EventKind::Step { state: StepState::Done(result), .. } if event.audience == Audience::All => {
                let is_answered = state.dialog.end_question(result);
                if is_answered {
                    self.waits.drop_request(state.dialog.last_customer_seq);
                }
            }
            EventKind::Step { state: StepState::Done(result), .. } => match result.as_str() {
                "agent" | "failed" | "full" => self.expect_agent_reply(event),
                HANDED_OVER_RESULT => state.dialog.is_handed_over = true,
                "solved" if !needs_person => {
                    state.dialog.awaits_agent = false;
                    self.waits.cancel_handover();
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Tracks a message, file or URL.
    fn track_content(&mut self, event: &Event, text: Option<&str>) {
        let meta = event.kind.meta();
        // A channel's file was counted when it was announced.
        if meta.is_some_and(|meta| meta.attachment_seq.is_some() || meta.skip_reason.is_some())
            || self.is_attached_to_email(event.seq)
        {
            return;
        }
        let author = if meta.is_some_and(|meta| meta.is_sent_externally) {
            Author::Person
        } else {
            self.author(&event.by)
        };
        let is_for_customer = match event.audience {
            Audience::All => self.has_customer(),
            Audience::Only(to) => {
                self.present_party(to).is_some_and(|here| here.party.role == Role::Customer)
            }
            Audience::Staff | Audience::Supervisors | Audience::Nobody => false,
        };
        match author {
            Author::Customer => self.track_customer_content(event, text),
            Author::Person if is_for_customer => self.track_human_content(event, text),
            Author::BotAgent | Author::Program if is_for_customer => {
                let reply = self.track_bot_content(event, text);
                self.follow_up.dialog.on_reply(author == Author::BotAgent);
                self.track_program_reply(event, reply);
            }
            Author::Automatic
                if is_for_customer
                    && self.follow_up.dialog.has_asked
                    // A pending question keeps the chat open anyway, and a bot may still answer it.
                    && self.follow_up.dialog.pending_wording < Some(Wording::Statement)
                    && text.is_some_and(promises_contact) =>
            {
                self.expect_agent_reply(event);
            }
            Author::Person | Author::BotAgent | Author::Program | Author::Automatic => {}
        }
    }

    fn track_human_content(&mut self, event: &Event, text: Option<&str>) {
        let is_unseen = self.is_customer_unreachable();
        let is_on_hold = text.is_some_and(|text| self.postpones_answer(text));
        let owes_reply = text.is_some_and(|text| {
            is_on_hold && promises_later_reply(text)
                || self.follow_up.dialog.has_promised_reply
                    && Wording::classify(text, self) == Wording::Goodbye
        });
        let state = &mut self.follow_up;
        // A reply to a mere goodbye need not be seen.
        state.has_unseen_reply |= is_unseen && state.dialog.expects_answer();
        state.dialog.on_reply(true);
        (state.dialog.is_on_hold, state.dialog.has_promised_reply) = (is_on_hold, owes_reply);
        state.dialog.bot = BotDialog::default();
        state.first_human_reply.get_or_insert((event.at, event.seq));
        if self.waits.is_tracked {
            let kind = if is_on_hold || owes_reply { TurnKind::AskedToWait } else { TurnKind::PersonAnswer };
            self.waits.push(kind, event.seq, event.at);
        }
    }

    fn track_customer_content(&mut self, event: &Event, text: Option<&str>) {
        let wording = text.map_or(Wording::Statement, |text| Wording::classify(text, self));
        if self.phase == Phase::Online {
            self.track_request(event, text, wording);
            self.waits.customer_wrote_at = Some(event.at);
            if wording > Wording::Goodbye {
                self.waits.push(TurnKind::Request, event.seq, event.arrived_at());
            }
        }
        let dialog = &self.follow_up.dialog;
        let is_opening = !dialog.has_asked || dialog.has_only_greeted;
        let has_only_greeted = is_opening && text.is_some_and(|text| self.is_greeting(text));
        let state = &mut self.follow_up;
        state.dialog.has_only_greeted = has_only_greeted;
        if self.phase == Phase::Online {
            state.dialog.bot.on_customer(text, wording, state.dialog.pending_wording);
        }
        state.dialog.on_customer_message(event.seq, wording);
        state.has_unseen_reply = false;
        if matches!(event.kind, EventKind::AttachmentPending(_)) {
            state.dialog.unanswered_file = Some(event.seq);
        }
    }

    fn track_deletion(&mut self, deleted: &MessageDeleted) {
        let mut of_staff = self.messaging.moderation.retractable.iter();
        let was_reply = of_staff.any(|message| {
            message.seq == deleted.seq && matches!(message.audience, Audience::All | Audience::Only(_))
        });
        let dialog = &mut self.follow_up.dialog;
        if was_reply && deleted.seq > dialog.last_customer_seq {
            dialog.replies_since_customer = dialog.replies_since_customer.saturating_sub(1);
            if dialog.replies_since_customer == 0 && dialog.has_asked {
                dialog.pending_wording = Some(Wording::Question);
            }
        } else if deleted.seq == dialog.last_customer_seq && dialog.has_single_pending {
            dialog.pending_wording = None;
        }
    }

    fn track_ending(&mut self, event: &Event) {
        if let EventKind::Closed { verdict, .. } = event.kind {
            self.follow_up.dialog.pending_wording = None;
            self.follow_up.verdict = verdict.map(|verdict| match verdict {
                CloseVerdict::Answered | CloseVerdict::AnsweredSoFar => CloseOutcome::Answered,
                CloseVerdict::Unanswered | CloseVerdict::UnansweredSince(_) => CloseOutcome::Unanswered,
            });
        } else if let Some(text) = event.kind.main_text() {
            if self.author(&event.by) == Author::Customer {
                self.track_customer_content(event, Some(text));
            }
        } else if self.follow_up.dialog.is_file_download_failure(event) {
            self.renew_wait(event);
        } else if let EventKind::Step { step, state: StepState::Done(result) } = &event.kind {
            // The customer wrote a complaint, a request, or something other than an answer to the survey.
            let is_complaint = step == survey::COMMENT_STEP
                && self.data.get("customer.stars").is_some_and(|it| LOW_RATINGS.contains(&it.as_str()));
            let state = &mut self.follow_up;
            if step == survey::COMMENT_STEP {
                state.survey_end = Some((event.at, event.seq));
            }
            let pending = state.dialog.pending_wording.take();
            let is_single = state.dialog.has_single_pending;
            if pending >= Some(Wording::Statement)
                && (is_complaint || UNANSWERED_RESULTS.contains(&result.as_str()))
                || pending == Some(Wording::Question) && (!is_single || result == ANSWERED_RESULT)
            {
                state.verdict = state.verdict.and(Some(CloseOutcome::Unanswered));
                self.waits.add_agent_request(event.at);
            }
        } else if let EventKind::FollowUpResolved(resolved) = &event.kind {
            let entry = self.follow_up.entry.take();
            let entry = entry.unwrap_or_else(|| self.new_entry(event, FollowUpReason::Unanswered));
            // Only a dismissal from the list hides a delay. Staff who close or merge may not know of it.
            let is_at_close = self.closed.is_some_and(|closed| closed.at == event.at);
            self.follow_up.is_send_delayed &= is_at_close || resolved.replied_in.is_some();
            let is_open = self.is_listed_for_action() || self.is_reply_delayed();
            let state = &mut self.follow_up;
            state.entry =
                Some(Box::new(FollowUp { is_open, replied_in: resolved.reply_session(), ..*entry }));
            (state.verdict, state.has_email_failed) = (Some(CloseOutcome::Answered), false);
            (state.has_unseen_reply, state.dialog.unanswered_file) = (false, None);
            state.failed_replies.clear();
        }
    }
}
