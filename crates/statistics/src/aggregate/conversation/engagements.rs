//! Assignments, consults, conferences and bots.

use holdfast_base::types::{AgentId, AssignedVia, ConsultMode, PartyId, ReservationId, Role, Seq, Time};
use holdfast_domain::session::event::{ConcludeReason, ConsultAccepted};

use super::Tracker;
use super::ledger::Cell;
use super::parties::Sender;
use crate::aggregate::{Engagement, EngagementKind};
use crate::reports::Measure;

/// The most ended engagements in a summary, which bounds its row. Further ones still count in reports.
const LISTED_ENGAGEMENTS_MAX: usize = 1_000;

/// What the event that ends an engagement refers to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EngagementKey {
    Reservation(ReservationId),
    Consult(Seq),
    Party(PartyId),
}

pub(super) struct OpenEngagement<'a> {
    key: EngagementKey,
    start_seq: Seq,
    cell: Cell<'a>,
    left_at: Option<Time>,
    /// Whether the agent accepted the conversation and has not yet written to the customer.
    pub owes_first_response: bool,
    pub record: Engagement,
}

#[derive(Default)]
pub(super) struct Engagements<'a> {
    open: Vec<OpenEngagement<'a>>,
    /// A bot that has just finished, with the result that counts unless its step ends with another.
    finished_bot: Option<(OpenEngagement<'a>, &'a str)>,
    ended: Vec<(Seq, Engagement)>,
    /// Whether an agent has transferred the conversation, and no other has it yet.
    pub is_in_transfer: bool,
    /// The last human agent before the close. An assigned one takes precedence.
    pub last_agent: Option<&'a str>,
    was_assigned: bool,
    pub last_bot: Option<&'a str>,
    /// Whether the last bot to finish asked for an agent or failed.
    pub has_bot_given_up: bool,
}

impl<'a> Engagements<'a> {
    /// The open engagement of an agent or bot. A flow's bot may have the same name as an agent.
    fn find_open(&mut self, name: &str, is_bot: bool) -> Option<&mut OpenEngagement<'a>> {
        self.open.iter_mut().find(|open| open.record.name == name && open.cell.bot.is_some() == is_bot)
    }

    pub(super) fn find_by_sender(&mut self, sender: Sender<'_>) -> Option<&mut OpenEngagement<'a>> {
        self.find_open(sender.name?, sender.role == Role::Bot)
    }

    pub(super) fn has_bot(&self) -> bool {
        self.open.iter().any(|open| open.record.kind == EngagementKind::Bot)
    }

    fn take(&mut self, predicate: impl Fn(&OpenEngagement<'a>) -> bool) -> Option<OpenEngagement<'a>> {
        self.open.iter().position(predicate).map(|position| self.open.remove(position))
    }

    fn push_ended(&mut self, ended: OpenEngagement<'a>) {
        if self.ended.len() < LISTED_ENGAGEMENTS_MAX {
            self.ended.push((ended.start_seq, ended.record));
        }
    }

    pub(super) fn into_records(mut self) -> Vec<Engagement> {
        self.ended.extend(self.open.into_iter().map(|open| (open.start_seq, open.record)));
        self.ended.sort_by_key(|(seq, _)| *seq);
        self.ended.into_iter().map(|(_, record)| record).collect()
    }
}

impl<'a> Tracker<'a> {
    /// Starts an engagement in place of the one that this agent or bot has.
    fn start_engagement(
        &mut self,
        key: EngagementKey,
        kind: EngagementKind,
        name: &'a str,
    ) -> OpenEngagement<'a> {
        let is_bot = kind == EngagementKind::Bot;
        let cell = Cell { queue: self.queue, agent: (!is_bot).then_some(name), bot: is_bot.then_some(name) };
        let mut record = Engagement {
            kind,
            name: name.to_owned(),
            queue: self.queue.map(str::to_owned),
            started: self.event_time,
            ended_at: None,
            chat_time: 0,
            wrap_up_time: 0,
            result: None,
            messages: 0,
            files: 0,
            first_response_time: None,
            responses: 0,
            response_time: 0,
        };
        match self.engagements.take(|open| (open.cell.agent, open.cell.bot) == (cell.agent, cell.bot)) {
            // An agent who starts a conversation on a channel joins and writes just before the assignment.
            Some(joined)
                if matches!(joined.key, EngagementKey::Party(_))
                    && joined.record.started == self.event_time =>
            {
                record = Engagement { kind, ..joined.record };
            }
            Some(previous) => self.end_engagement(previous, None),
            None => {}
        }
        if self.closed.is_none() {
            let all = &mut self.engagements;
            match kind {
                EngagementKind::Assignment => (all.last_agent, all.was_assigned) = (Some(name), true),
                EngagementKind::Unassigned if !all.was_assigned => all.last_agent = Some(name),
                EngagementKind::Bot => all.last_bot = Some(name),
                EngagementKind::Unassigned | EngagementKind::Consult | EngagementKind::Conference => {}
            }
        }
        OpenEngagement {
            key,
            start_seq: self.session.seq(),
            cell,
            left_at: None,
            owes_first_response: false,
            record,
        }
    }

    pub(super) fn on_assigned(&mut self, reservation: ReservationId, account: &'a AgentId, via: AssignedVia) {
        let is_bot = self.settings.is_bot(account);
        let kind = if is_bot { EngagementKind::Bot } else { EngagementKind::Assignment };
        // A colleague who was already talking to the customer has responded before.
        let has_written = self.engagements.find_open(&account.0, is_bot).is_some_and(|open| {
            open.record.kind != EngagementKind::Consult && open.record.messages + open.record.files > 0
        });
        let mut started = self.start_engagement(EngagementKey::Reservation(reservation), kind, &account.0);
        started.owes_first_response = !is_bot && !has_written && via != AssignedVia::Promoted;
        if !is_bot && std::mem::take(&mut self.engagements.is_in_transfer) {
            self.ledger.at(self.event_time, started.cell).add(Measure::TransfersReceived, 1);
        }
        self.engagements.open.push(started);
    }

    pub(super) fn on_consult_accepted(&mut self, accepted: &'a ConsultAccepted) {
        let consult =
            self.session.consults().iter().find(|consult| consult.request_seq == accepted.consult_seq);
        let kind = match consult.map(|consult| consult.mode) {
            Some(ConsultMode::Consult) => EngagementKind::Consult,
            Some(ConsultMode::Conference) => EngagementKind::Conference,
            None => return,
        };
        let started =
            self.start_engagement(EngagementKey::Consult(accepted.consult_seq), kind, &accepted.agent.0);
        self.engagements.open.push(started);
    }

    /// An agent, supervisor or bot became visible to the customer.
    pub(super) fn on_staff_joined(&mut self, party: PartyId, name: &'a str, is_bot: bool) {
        if let Some(open) = self.engagements.find_open(name, is_bot) {
            open.left_at = None;
            return;
        }
        let kind = if is_bot { EngagementKind::Bot } else { EngagementKind::Unassigned };
        let started = self.start_engagement(EngagementKey::Party(party), kind, name);
        self.engagements.open.push(started);
    }

    pub(super) fn on_staff_left(&mut self, party: PartyId, sender: Sender<'_>) {
        if let Some(open) = self.engagements.take(|open| open.key == EngagementKey::Party(party)) {
            self.end_engagement(open, None);
        } else if let Some(open) = self.engagements.find_by_sender(sender) {
            open.left_at = Some(self.event_time);
        }
    }

    pub(super) fn on_concluded(&mut self, reservation: ReservationId, reason: ConcludeReason) {
        if let Some(open) = self.engagements.take(|open| open.key == EngagementKey::Reservation(reservation))
        {
            self.end_engagement(open, Some(reason));
        }
    }

    pub(super) fn on_consult_ended(&mut self, consult: Seq) {
        if let Some(open) = self.engagements.take(|open| open.key == EngagementKey::Consult(consult)) {
            self.end_engagement(open, None);
        }
    }

    fn end_engagement(&mut self, mut open: OpenEngagement<'a>, reason: Option<ConcludeReason>) {
        let record = &mut open.record;
        let now = self.event_time;
        let chat_ends = open.left_at.into_iter().chain(self.closed.map(|(at, _)| at));
        // Work that is assigned after the close is all wrap-up.
        let chat_ended = chat_ends.min().unwrap_or(now).max(record.started);
        record.ended_at = Some(now);
        (record.chat_time, record.wrap_up_time) = (chat_ended.since(record.started), now.since(chat_ended));
        let vector = self.ledger.at(now, open.cell);
        let duration = now.since(record.started);
        match (record.kind, reason) {
            (EngagementKind::Assignment, Some(reason)) => {
                record.result = Some(result_of(reason).to_owned());
                vector.add(Measure::Handled, 1);
                vector.add(Measure::ChatTime, record.chat_time);
                vector.add(Measure::WrapUpTime, record.wrap_up_time);
                if reason == ConcludeReason::Transferred {
                    vector.add(Measure::Transfers, 1);
                    self.engagements.is_in_transfer = true;
                }
            }
            (EngagementKind::Consult, _) => {
                vector.add(Measure::Consults, 1);
                vector.add(Measure::ConsultTime, duration);
            }
            (EngagementKind::Conference, _) => {
                vector.add(Measure::Conferences, 1);
                vector.add(Measure::ConferenceTime, duration);
            }
            (EngagementKind::Bot, _) => {
                let reason = reason.unwrap_or(ConcludeReason::AgentLeft);
                let result = if reason == ConcludeReason::AgentLeft && self.closed.is_some() {
                    "closed"
                } else {
                    result_of(reason)
                };
                self.count_bot_result(None);
                self.engagements.finished_bot = Some((open, result));
                return;
            }
            (EngagementKind::Assignment, None) | (EngagementKind::Unassigned, _) => {}
        }
        self.engagements.push_ended(open);
    }

    /// Counts the result of the bot that has just finished, if there is one.
    pub(super) fn count_bot_result(&mut self, step_result: Option<&'a str>) {
        let Some((mut bot, default)) = self.engagements.finished_bot.take() else { return };
        let result = step_result.unwrap_or(default);
        self.ledger.at(self.event_time, bot.cell).add_labeled(Measure::BotResults, result, 1);
        bot.record.result = Some(result.to_owned());
        self.engagements.has_bot_given_up = matches!(result, "agent" | "failed");
        self.engagements.push_ended(bot);
    }
}

const fn result_of(reason: ConcludeReason) -> &'static str {
    match reason {
        ConcludeReason::Done => "done",
        ConcludeReason::Transferred => "transferred",
        ConcludeReason::AgentLeft => "left",
        ConcludeReason::TimedOut => "too_long",
        ConcludeReason::Parked => "parked",
    }
}
