//! Keeps a session's routing requests registered with the matchmaker, and holds the estimates that it returns.

use std::collections::BTreeSet;

use holdfast_base::limits;
use holdfast_base::types::routing::{RoutingRequest, RoutingRequestId, WaitEstimate};
use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_domain::session::{Effect, QueueLookup};
use holdfast_shard_api::messages::ToMatchmaker;
use holdfast_shard_api::queues::QueueStats;

use crate::worker::journal::{Journals, Machine, NoteContent, NoteTopic, OpenJournal};
use crate::worker::{JournalKey, Worker, wait_metrics};

/// The longest interval, in milliseconds, at which a conversation in a backlog repeats its request. The
/// matchmaker drops a request after three times as long.
const BACKLOG_RESEND_MAX_MS: u64 = 60_000;
/// A chat behind this queue position is part of the backlog.
const BACKLOG_POSITION: u32 = 100;
/// Opening hours begin and end on multiples of this many milliseconds.
const MINUTE_MS: u64 = 60_000;

/// What a worker remembers about one session's dealings with the matchmaker.
#[derive(Debug, Default)]
pub struct Registrations {
    requested_consults: BTreeSet<Seq>,
    /// The last estimate, and the queue to which it applies.
    estimate: Option<(String, WaitEstimate)>,
    /// Since when the conversation's own request has only been repeated. A change of owners resets it.
    unchanged_since: Time,
}

/// The statistics of all queues, with one session's estimate.
#[derive(Debug)]
pub struct SessionQueues<'a>(pub &'a QueueStats, pub &'a Registrations);

impl QueueLookup for SessionQueues<'_> {
    fn length_and_staffing(&self, name: &str) -> (u32, bool) {
        QueueLookup::length_and_staffing(self.0, name)
    }

    fn free_agents_and_wait(&self, name: &str) -> (u32, Option<u32>) {
        self.0.free_agents_and_wait(name)
    }

    fn estimate(&self, name: &str) -> Option<WaitEstimate> {
        self.1.estimate.as_ref().filter(|(queue, _)| queue == name).map(|(_, estimate)| *estimate)
    }
}

impl Worker {
    pub(super) fn register_request(
        &mut self,
        journal: &mut OpenJournal,
        id: SessionId,
        mut request: Box<RoutingRequest>,
    ) {
        request.shift_times(self.clock_offset - journal.clock_offset);
        request.is_offline_message = request.consult_seq.is_none()
            && journal
                .session()
                .is_some_and(|it| wait_metrics::waits_as_message(it, &self.center, self.wall_clock()));
        let content = NoteContent::RequestAgent(request.clone());
        let Some(consult) = request.consult_seq else {
            if journal.last_notes.get(&NoteTopic::Matchmaker).is_none_or(|(_, sent)| *sent != content) {
                journal.registrations.unchanged_since = self.now();
            }
            return self.announce_to_matchmaker(journal, content, ToMatchmaker::RequestAgent(id, request));
        };
        journal.registrations.requested_consults.insert(consult);
        let topic = NoteTopic::Consult(consult);
        if self.should_send(journal, topic.clone(), content)
            && !self.notify_matchmaker(ToMatchmaker::RequestAgent(id, request))
        {
            journal.last_notes.remove(&topic);
        }
    }

    /// When a conversation that only waits for an agent must wake, to repeat its request or to check the opening
    /// hours; `None` for any other journal. Thousands may wait for hours, so in a backlog the interval doubles
    /// each time.
    pub(in crate::worker) fn queued_wake_at(&self, journal: &OpenJournal) -> Option<Time> {
        let (last, _) = journal.last_notes.get(&NoteTopic::Matchmaker).filter(|_| journal.has_no_work())?;
        let session = journal.session().filter(|it| it.pending_identification().is_none())?;
        let effects = session.effects();
        let [only] = effects.as_slice() else { return None };
        if !matches!(&only.effect, Effect::FindAgent(request) if request.consult_seq.is_none()) {
            return None;
        }
        let Registrations { estimate, unchanged_since, .. } = &journal.registrations;
        let is_chat = !session.is_on_email() && !session.is_left_message();
        let is_backlog = !is_chat || estimate.as_ref().is_some_and(|(_, it)| it.position > BACKLOG_POSITION);
        let interval = if is_backlog { last.since(*unchanged_since) } else { 0 };
        let resend = last.plus(interval.clamp(limits::ANNOUNCE_INTERVAL_MS, BACKLOG_RESEND_MAX_MS));
        let has_hours = self.center.services.get(session.service()).is_some_and(|it| it.hours.is_some());
        let next_minute = Time((self.wall_clock().0 / MINUTE_MS + 1) * MINUTE_MS).shifted(-self.clock_offset);
        Some(if is_chat && has_hours { resend.min(next_minute) } else { resend })
    }

    /// Withdraws the session's requests except those of `wanted`, where `None` is the conversation's own.
    pub(in crate::worker) fn withdraw_requests_except(
        &self,
        journal: &mut OpenJournal,
        session: SessionId,
        wanted: &[Option<Seq>],
    ) {
        if journal.is_announced && !wanted.contains(&None) {
            journal.is_announced = !self.notify_matchmaker(ToMatchmaker::WithdrawRequest(session.into()));
            journal.last_notes.remove(&NoteTopic::Matchmaker);
        }
        let OpenJournal { registrations, last_notes: sent, machine, .. } = journal;
        for consult in
            registrations.requested_consults.extract_if(.., |consult| !wanted.contains(&Some(*consult)))
        {
            // If this message is lost, the request expires.
            self.notify_matchmaker(ToMatchmaker::WithdrawRequest(RoutingRequestId {
                session,
                consult_seq: Some(consult),
            }));
            sent.remove(&NoteTopic::Consult(consult));
        }
        if let Machine::Session(state, _) = machine {
            registrations.estimate.take_if(|(queue, _)| state.queue() != Some(queue.as_str()));
        }
    }
}

/// Hands estimates to the sessions that are open and still waiting. Never loads a journal.
pub fn store_estimates(journals: &mut Journals, estimates: Vec<(SessionId, WaitEstimate)>) {
    for (id, estimate) in estimates {
        let Some(journal) = journals.get_open(&JournalKey::Session(id)) else { continue };
        let queue = journal.session().and_then(|session| session.queue()).map(str::to_owned);
        journal.registrations.estimate = queue.map(|queue| (queue, estimate));
    }
}
