//! Queue entries and offers.

use holdfast_base::types::{AgentId, AssignedVia, Role, Time};
use holdfast_domain::session::event::{Actor, CloseReason, OfferEnd};

use super::Tracker;
use super::ledger::Cell;
use crate::reports::Measure;

/// One wait in one queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueEntry {
    pub queue: String,
    pub started: Time,
    /// How it ended, and the wait in milliseconds. `None` while the customer waits.
    pub ended: Option<(EntryEnd, u64)>,
}

/// How a queue entry ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryEnd {
    Answered,
    Abandoned,
    TimedOut,
    FlowOut,
}

impl EntryEnd {
    /// The name in the API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Answered => "answered",
            Self::Abandoned => "abandoned",
            Self::TimedOut => "timed_out",
            Self::FlowOut => "flow_out",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) enum RequeueReason {
    Transfer,
    AgentLoss,
    Parking,
}

struct OpenEntry<'a> {
    queue: &'a str,
    started: Time,
    requeue: Option<RequeueReason>,
    /// How it ends, unless the flow returns to the same queue at once.
    pending_end: Option<EntryEnd>,
}

#[derive(Default)]
pub(super) struct QueueWaits<'a> {
    open: Option<OpenEntry<'a>>,
    /// The entries that have been counted.
    pub entries: Vec<QueueEntry>,
    /// The cause of the next entry.
    pub requeue_reason: Option<RequeueReason>,
    pub offered_to: Option<&'a AgentId>,
    /// Whether the contact is blocked, which also makes the flow close the chat.
    pub is_contact_blocked: bool,
}

impl QueueWaits<'_> {
    /// The start of the first entry that no bot answered.
    pub(super) fn first_started_at(&self) -> Option<Time> {
        self.entries.first().map(|entry| entry.started).or(self.open.as_ref().map(|entry| entry.started))
    }
}

impl<'a> Tracker<'a> {
    pub(super) fn on_queued(&mut self, queue: &'a str) {
        self.queue = Some(queue);
        if self.closed.is_some() {
            self.outcomes.has_work_after_close = true;
            return;
        }
        let requeue = self.waits.requeue_reason.take();
        if let Some(entry) = self.waits.open.as_mut().filter(|entry| entry.queue == queue) {
            entry.pending_end = None;
            return;
        }
        self.interrupt_entry(EntryEnd::FlowOut);
        self.end_interrupted_entry();
        // A bot's transfer, or the reply to an outbound message, leads to the customer's first wait.
        let is_repeat = !self.waits.entries.is_empty() || self.facts.until_first_agent.is_some();
        let requeue = requeue.filter(|_| is_repeat);
        self.waits.open = Some(OpenEntry { queue, started: self.event_time, requeue, pending_end: None });
    }

    /// A conversation that enters the inbox at once has not waited in its queue.
    pub(super) fn end_entry_at_inbox(&mut self) {
        self.waits.open.take_if(|entry| entry.started == self.event_time);
        self.end_entry(EntryEnd::FlowOut, self.event_time, None);
    }

    pub(super) fn interrupt_entry(&mut self, end: EntryEnd) {
        if let Some(entry) = &mut self.waits.open {
            entry.pending_end.get_or_insert(end);
        }
    }

    pub(super) fn end_interrupted_entry(&mut self) {
        if let Some(end) = self.waits.open.as_ref().and_then(|entry| entry.pending_end) {
            self.end_entry(end, self.event_time, None);
        }
    }

    pub(super) fn on_offer_ended(&mut self, reason: OfferEnd) {
        let agent = self.waits.offered_to.take();
        match reason {
            OfferEnd::Declined => self.count_offer(agent, Measure::OffersDeclined),
            OfferEnd::TimedOut => self.count_offer(agent, Measure::OffersMissed),
            OfferEnd::Withdrawn | OfferEnd::AgentGone => {}
        }
    }

    fn count_offer(&mut self, account: Option<&'a AgentId>, measure: Measure) {
        let cell = self.cell_of(account);
        if cell.agent.is_some() {
            self.ledger.at(self.event_time, cell).add(measure, 1);
        }
    }

    pub(super) fn on_answered(&mut self, account: &'a AgentId, via: AssignedVia) {
        self.waits.offered_to = None;
        if via == AssignedVia::Offer {
            self.count_offer(Some(account), Measure::OffersAccepted);
        }
        self.end_interrupted_entry();
        if self.settings.is_bot(account) {
            // The entry is dropped, and its cause passes to the next one.
            self.waits.requeue_reason = self.waits.open.take().and_then(|entry| entry.requeue);
        } else {
            self.waits.requeue_reason = None;
            self.end_entry(EntryEnd::Answered, self.event_time, Some(account.0.as_str()));
        }
    }

    pub(super) fn end_entry_at_close(&mut self, by: &Actor, reason: CloseReason) {
        self.end_interrupted_entry();
        let gave_up_at = match reason {
            CloseReason::Requested => (self.sender(by).role == Role::Customer).then_some(self.event_time),
            CloseReason::AfterLeave | CloseReason::NoPartiesLeft => self.parties.customer_left_at,
            CloseReason::LongestWait | CloseReason::Idle | CloseReason::Flow => None,
        };
        let has_timed_out = reason == CloseReason::LongestWait
            || reason == CloseReason::Flow && !self.waits.is_contact_blocked;
        // A supervisor who steps in leaves the conversation in its queue, but the customer is being served.
        match gave_up_at.filter(|_| !self.parties.is_served()) {
            Some(until) => self.end_entry(EntryEnd::Abandoned, until, None),
            None if has_timed_out => self.end_entry(EntryEnd::TimedOut, self.event_time, None),
            None => self.end_entry(EntryEnd::FlowOut, self.event_time, None),
        }
    }

    /// Counts the open entry as offered. This waits for its end, because a bot may yet answer it.
    pub(super) fn count_open_entry(&mut self, ended: Option<(EntryEnd, u64)>) {
        let Some(OpenEntry { queue, started, requeue, .. }) = self.waits.open.take() else { return };
        let vector = self.ledger.at(started, Cell { queue: Some(queue), ..Cell::default() });
        vector.add(Measure::Offered, 1);
        match requeue {
            Some(RequeueReason::Transfer) => vector.add(Measure::RequeuedAfterTransfer, 1),
            Some(RequeueReason::AgentLoss) => vector.add(Measure::RequeuedAfterAgentLoss, 1),
            Some(RequeueReason::Parking) => vector.add(Measure::RequeuedAfterParking, 1),
            None => {}
        }
        self.waits.entries.push(QueueEntry { queue: queue.to_owned(), started, ended });
    }

    /// Ends the open entry, if any. The customer waited `until` then, which is earlier if they vanished.
    pub(super) fn end_entry(&mut self, end: EntryEnd, until: Time, agent: Option<&'a str>) {
        let Some(&OpenEntry { queue, started, .. }) = self.waits.open.as_ref() else { return };
        let wait = self.settings.elapsed(started, until);
        let thresholds = self.settings.queue(queue);
        self.count_open_entry(Some((end, wait.clock_ms)));
        let vector = self.ledger.at(self.event_time, Cell { queue: Some(queue), agent, bot: None });
        wait.add_to(vector, Measure::WaitTime);
        wait.add_to(vector, Measure::LongestWait);
        match end {
            EntryEnd::Answered => {
                vector.add(Measure::Answered, 1);
                wait.add_to(vector, Measure::AnsweredWait);
                wait.count_within(thresholds.service_level, vector, Measure::AnsweredInTime);
                vector.add_timed(Measure::wait_class(wait.clock_ms), 1, 0);
                vector.add_timed(Measure::wait_class(wait.business_ms), 0, 1);
            }
            EntryEnd::Abandoned => {
                vector.add(Measure::Abandoned, 1);
                wait.add_to(vector, Measure::AbandonedWait);
                wait.count_within(thresholds.short_abandon, vector, Measure::ShortAbandoned);
            }
            EntryEnd::TimedOut => vector.add(Measure::TimedOut, 1),
            EntryEnd::FlowOut => vector.add(Measure::FlowOut, 1),
        }
    }
}
