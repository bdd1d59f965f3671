//! What events mean for the fold in `waiting`, apart from the messages whose wording `track_content` reads.

use holdfast_base::types::{Audience, PartyId, Seq, Time};
use holdfast_text::bot_reply::BotReply;

use super::bots::BotAnswer;
use super::wording::Wording;
use super::{Author, CloseOutcome, FollowUp, FollowUpReason};
use crate::session::event::{Actor, CloseVerdict, Event, EventKind, Notice};
use crate::session::waiting::{AnswerTrust, LossReason, RETURNED_WAIT_KEY, TurnKind, parse_returned_wait};
use crate::session::{Phase, Session, email};

impl Session {
    pub(in crate::session) const fn first_customer(&self) -> Option<PartyId> {
        self.follow_up.first_customer
    }

    pub(super) fn is_listed_for_action(&self) -> bool {
        self.phase != Phase::Online && self.unresolved_action().is_some()
            || self.closed.is_some() && self.has_action_in_review()
    }

    /// Makes the customer wait for a person again, also if the chat has just closed.
    pub(in crate::session) fn renew_wait(&mut self, event: &Event) {
        self.follow_up.verdict = self.follow_up.verdict.and(Some(CloseOutcome::Unanswered));
        self.waits.add_agent_request(event.at);
    }

    pub(in crate::session) fn dismissible_follow_up(&self) -> Option<&FollowUp> {
        self.open_follow_up().filter(|entry| entry.reason != FollowUpReason::Action)
    }

    /// Whether it is listed for an unanswered request or a lost reply, and not just for a delay or an action.
    pub(in crate::session) fn has_closed_with_wait(&self) -> bool {
        self.dismissible_follow_up().is_some_and(|entry| {
            entry.reason == FollowUpReason::Unanswered || self.is_reply_unseen() || self.has_failed_reply()
        })
    }

    /// Whether the event is a person's message, file or URL to the customer.
    pub(in crate::session) fn is_human_reply(&self, event: &Event) -> bool {
        let is_content = matches!(
            event.kind,
            EventKind::Message { .. }
                | EventKind::AttachmentPending(_)
                | EventKind::Notice(Notice::Url(_) | Notice::File { .. })
        );
        let meta = event.kind.meta();
        is_content
            // A channel's file has counted when it was announced.
            && meta.is_none_or(|meta| meta.attachment_seq.is_none())
            && self.is_addressed_to_customer(event)
            && (self.author(&event.by) == Author::Person || meta.is_some_and(|meta| meta.is_sent_externally))
    }

    /// Whether the event is a customer's message, file, reaction or edit.
    pub(in crate::session) fn is_customer_content(&self, event: &Event) -> bool {
        self.is_customer_request(&event.by, &event.kind)
            || matches!(event.kind, EventKind::MessageEdited(_)) && self.author(&event.by) == Author::Customer
    }

    fn is_addressed_to_customer(&self, event: &Event) -> bool {
        event.audience == Audience::All
            || matches!(event.audience, Audience::Only(to) if !self.is_staff_party(to))
    }

    /// Whether it was transferred, and no agent has replied since.
    pub(in crate::session) const fn is_in_transfer(&self) -> bool {
        self.routing.is_transferred && !self.follow_up.dialog.has_agent_reply
    }

    pub(in crate::session) fn failed_reply_count(&self) -> usize {
        self.follow_up.failed_replies.len() + usize::from(self.follow_up.has_email_failed)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events neither start nor end a wait")]
    pub(super) fn track_wait(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Created(init) => {
                if let Some(since) = init.reopened.as_ref().and_then(|reopened| reopened.waiting_since) {
                    self.waits.push(TurnKind::Request, Seq(0), since);
                }
            }
            // An email without new text, unless this is only a further piece of one.
            EventKind::Message { .. }
                if self.phase == Phase::Online
                    && self.waits.customer_wrote_at != Some(event.at)
                    && event.kind.unfolded_text().is_none()
                    && self.author(&event.by) == Author::Customer =>
            {
                self.waits.push(TurnKind::Request, event.seq, event.arrived_at());
            }
            EventKind::MessageEdited(edit)
                if self.author(&event.by) == Author::Customer
                    && Wording::classify(&edit.text, self) > Wording::Goodbye =>
            {
                self.waits.push(TurnKind::Request, edit.seq, event.at);
            }
            EventKind::MessageDeleted(deleted) if !deleted.retracted => self.waits.drop_request(deleted.seq),
            EventKind::MessageDeleted(deleted)
                if self.is_addressed_to_customer(event)
                    && !self.follow_up.automatic_messages.contains(&deleted.seq) =>
            {
                self.waits.mark_lost_or_restart(deleted.seq, LossReason::Withdrawn, event.at);
            }
            EventKind::UserdataChanged { set, .. } if event.by == Actor::System => {
                if let Some(since) = set.iter().find_map(|(key, value)| parse_returned_wait(key, value)) {
                    self.data.remove(RETURNED_WAIT_KEY);
                    self.waits.inherit_request(since, event.at);
                    self.follow_up.last_loss_seq = Some(event.seq);
                }
            }
            EventKind::Closed { verdict, .. } => self.close_wait(event, *verdict),
            EventKind::FollowUpResolved(resolved) if resolved.reply_session().is_some() => {
                self.waits.transfer_to_next()
            }
            EventKind::FollowUpResolved(_) => self.waits.dismiss(),
            _ => {}
        }
        if event.kind.meta().is_some_and(|meta| meta.facts.contains_key(email::MACHINE_MAIL_FACT)) {
            self.waits.mark_machine_mail(event.seq);
        }
    }

    /// Whatever was said before a handover, the customer now expects an agent's reply. They do not learn of an
    /// assignment in the inbox.
    pub(super) fn expect_agent_reply(&mut self, event: &Event) {
        let exchange = &mut self.follow_up.dialog;
        exchange.awaits_agent |= !exchange.has_agent_reply;
        let is_served = exchange.has_agent_reply && self.deadlines.has_first_reply;
        if !is_served && self.inbox().is_none() && (self.has_customer() || !self.has_had_customer) {
            self.waits.hand_over(event.at);
        }
    }

    /// Tracks a message of a bot or an API key, after the dialog has judged it.
    pub(super) fn track_program_reply(&mut self, event: &Event, reply: BotReply) {
        let exchange = &self.follow_up.dialog;
        let bot_answer = exchange.bot.answer;
        let has_only_greeted = exchange.has_only_greeted;
        if bot_answer.is_some()
            && exchange.has_asked
            && !self.waits.remembers_request()
            && !self.waits.has_person_answer()
        {
            // The flow has consumed the choice with which the customer asked for this.
            self.waits.push(TurnKind::Request, Seq(0), event.at);
        }
        let kind = self.program_kind(&event.by);
        match bot_answer {
            _ if !self.waits.is_tracked || self.has_bot_missed_request() => {}
            Some(BotAnswer::Missing) if has_only_greeted => self.waits.push(kind, event.seq, event.at),
            Some(BotAnswer::Missing) => {}
            _ if reply == BotReply::Answer => self.waits.push(kind, event.seq, event.at),
            _ => {}
        }
    }

    pub(super) fn track_bot_answer_change(&mut self, event: &Event) {
        let exchange = &self.follow_up.dialog;
        let has_unconfirmed = exchange.bot.requests.as_ref().is_some_and(|it| it.has_unconfirmed());
        match exchange.bot.answer.filter(|_| self.waits.is_tracked) {
            Some(BotAnswer::Missing) if exchange.has_asked && !exchange.has_only_greeted => {
                self.waits.reject_program_answers();
                if self.waits.wait(AnswerTrust::All).is_none() && self.waits.silent_since().is_some() {
                    self.waits.push(TurnKind::Request, Seq(0), event.at);
                }
            }
            Some(answer) if answer >= BotAnswer::Given && !self.has_bot_missed_request() => {
                // Thanks confirm what was written, which does not answer a later edit.
                if self.author(&event.by) != Author::Customer {
                    self.waits.accept_program_answer(self.program_kind(&event.by), event.seq, event.at);
                }
                if answer == BotAnswer::Confirmed && !has_unconfirmed {
                    self.waits.confirm_program_answers();
                }
            }
            Some(_) | None => {}
        }
    }

    fn has_bot_missed_request(&self) -> bool {
        self.follow_up.dialog.bot.has_missed_request(self.has_searched_articles())
    }

    fn program_kind(&self, by: &Actor) -> TurnKind {
        if matches!(by, Actor::Integration(_)) {
            TurnKind::ApiKeyAnswer
        } else if self.author(by) == Author::BotAgent {
            TurnKind::BotAccountAnswer
        } else {
            TurnKind::FlowBotAnswer
        }
    }

    /// Makes the fold agree with the stored verdict, which also depended on the configuration.
    fn close_wait(&mut self, event: &Event, verdict: Option<CloseVerdict>) {
        if matches!(event.by, Actor::Integration(_)) {
            self.waits.confirm_api_key_answers();
        }
        if self.is_reply_unseen() {
            self.waits.lose_latest_answers();
        }
        let unanswered = self.wait_without_form().filter(|wait| wait.is_unanswered).map(|wait| wait.since);
        match verdict {
            Some(CloseVerdict::UnansweredSince(since)) if unanswered != Some(since) => {
                self.waits.add_agent_request(since)
            }
            Some(CloseVerdict::Unanswered) if unanswered.is_none() => self.waits.add_agent_request(event.at),
            Some(CloseVerdict::Answered | CloseVerdict::AnsweredSoFar) if unanswered.is_some() => {
                self.waits.dismiss()
            }
            _ => {}
        }
        self.waits.has_closed_waiting = self.wait_without_form().is_some();
        self.waits.outlives_close =
            matches!(verdict, Some(CloseVerdict::UnansweredSince(_) | CloseVerdict::AnsweredSoFar));
    }

    /// Its entry, if an event after the close and after `after` has listed it or lost a reply, so that its
    /// thread may have continued without the wait.
    pub fn late_follow_up(&self, after: Seq) -> Option<&FollowUp> {
        let is_late = |entry: &&FollowUp| {
            (entry.listed_seq > after || self.follow_up.last_loss_seq > Some(after))
                && !self.is_reply_delayed()
                && self.closed.is_some_and(|closed| closed.at < self.last_event_at)
                && (entry.reason == FollowUpReason::Undelivered || self.is_final_on_channel())
        };
        self.dismissible_follow_up().filter(is_late)
    }

    /// The time by which the list shows and sorts the wait. The conversation that it was inherited
    /// from is listed until a person writes, and stays ahead by a millisecond.
    pub(super) fn listed_since(&self) -> Option<Time> {
        let since = self.waits.outlives_close.then(|| self.wait_without_form())??.since;
        let inherited = self.init.as_ref()?.reopened.as_ref().and_then(|reopened| reopened.waiting_since);
        Some(since.plus(u64::from(inherited == Some(since) && self.first_human_reply().is_none())))
    }

    /// Derives the fold from the fields of 0.5.0, if that release or an earlier one wrote the checkpoint. The
    /// answers in it are final.
    pub(crate) fn migrate_legacy_waits(&mut self) {
        if self.waits.is_tracked || self.follow_up.first_customer.is_none() {
            return;
        }
        let exchange = &self.follow_up.dialog;
        let deadlines = &self.deadlines;
        let inbox = self.inbox.current.as_deref();
        let in_inbox = inbox.and_then(|inbox| inbox.wait).filter(|wait| wait.is_customer_waiting);
        let otherwise =
            if self.follow_up.first_human_reply.is_some() { self.last_activity_at } else { self.created_at };
        let since = in_inbox.map(|wait| wait.since).or(deadlines.waiting_since).unwrap_or(otherwise);
        let waits = &mut self.waits;
        (waits.is_tracked, waits.has_request) = (true, exchange.has_asked);
        waits.forgotten_up_to = if exchange.has_reply { self.seq } else { Seq(0) };
        waits.deadline_counts_from =
            deadlines.waiting_since.or(deadlines.has_first_reply.then_some(self.created_at));
        waits.missed_deadline_start = deadlines.is_miss_reported.then_some(since);
        waits.has_closed_waiting = self.follow_up.verdict == Some(CloseOutcome::Unanswered);
        if self.phase != Phase::Online {
            return;
        }
        if in_inbox.is_some()
            || exchange.pending_wording >= Some(Wording::Statement)
            || exchange.lacks_bot_answer()
        {
            waits.push(TurnKind::Request, Seq(0), since);
        } else if exchange.is_on_hold || exchange.has_promised_reply {
            waits.push(TurnKind::AskedToWait, Seq(0), since);
        } else if exchange.has_asked && exchange.bot.answer == Some(BotAnswer::Given) {
            waits.push(TurnKind::Request, Seq(0), since);
            waits.push(TurnKind::FlowBotAnswer, Seq(0), self.last_activity_at);
        }
        if exchange.awaits_agent && inbox.is_none() {
            waits.hand_over(since);
        }
    }
}
