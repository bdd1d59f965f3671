//! Rule 11: events that are stored and covered by a clean fence check are published in order: callers get
//! their responses, followers get the events, and other journals are notified. Nothing else makes an event
//! visible.

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{Actor, EventKind};
use holdfast_domain::session::input::ReservationReply;
use holdfast_domain::session::{Presence, Rejection, Session};
use holdfast_shard_api::messages::{Query, Reply, ToAgent, ToMatchmaker, ToSession};
use holdfast_shard_api::{Delivery, RequestError};
use holdfast_store::journal::lists::ListPosition;
use holdfast_store::rows::FenceState;

use super::journal::{AfterPublish, Follower, JournalEvent, Journals, Machine, OpenJournal};
use super::read::needs_page;
use super::{Completion, JournalKey, Worker, shed_request};

/// What a clean fence check allows.
#[derive(Debug, Default)]
pub(super) struct AwaitingCheck {
    /// Journals, each with the seq up to which it may be published.
    publishable: Vec<(JournalId, Seq)>,
    replacements: Vec<Replacement>,
    /// Callers that are ahead of their journal, and the error for each.
    callers_ahead: Vec<(CallerAhead, Rejection)>,
}

/// A caller that has seen events which this owner does not have.
#[derive(Debug)]
pub(super) enum CallerAhead {
    Query(Query),
    Request(Reply),
}

impl CallerAhead {
    fn reject(self, error: RequestError) {
        match self {
            Self::Query(query) => query.reject(error),
            Self::Request(reply) => reply.send(Err(error)),
        }
    }
}

/// A stored row that records a journal in place of another row. That one may be deleted after a clean fence
/// check, because then no later owner can miss both (rule 20).
#[derive(Debug)]
pub(super) enum Replacement {
    /// An active-list row.
    ByRow(JournalId, ListPosition),
    /// The wake-up of a journal that is going dormant; `None` if only a request wakes it.
    ByWakeup(JournalKey, Option<Time>),
}

impl Worker {
    /// Requests a fence check that covers everything that is known to be stored now.
    pub(super) fn check_fences(&mut self, journals: &mut Journals) {
        if self.maybe_publishable.is_empty() && self.replacements.is_empty() {
            return;
        }
        let covered = self.collect_for_check(journals);
        if covered.publishable.is_empty() && covered.replacements.is_empty() {
            return;
        }
        match self.services.fence_checks.check_now() {
            Some(FenceState::Clean) => self.on_clean_check(journals, covered),
            Some(FenceState::Fenced) => self.on_fenced(),
            None => self.queue_for_check(covered),
        }
    }

    /// Rejects a caller that is ahead of the journal. A former owner must not respond, because a later one
    /// has the events; the current owner has adopted everything that was ever published. Only a fence check
    /// that starts after the request can tell which of the two this is.
    pub(super) fn reject_caller_ahead(&mut self, journal: &OpenJournal, caller: CallerAhead) {
        let rejection =
            if journal.window.last_seq() > Seq(0) { Rejection::LostInRestore } else { Rejection::NoSession };
        let waiting: usize = self.awaiting_check.iter().map(|(_, covered)| covered.callers_ahead.len()).sum();
        if waiting >= limits::SESSION_WAITING_INPUTS_MAX {
            return caller.reject(shed_request("session_queue"));
        }
        match self.services.fence_checks.check_now() {
            Some(FenceState::Clean) => caller.reject(rejection.into()),
            Some(FenceState::Fenced) => self.on_fenced(),
            None => self.queue_for_check(AwaitingCheck {
                callers_ahead: vec![(caller, rejection)],
                ..AwaitingCheck::default()
            }),
        }
    }

    /// What a clean fence check that begins now would allow to publish.
    fn collect_for_check(&mut self, journals: &mut Journals) -> AwaitingCheck {
        let replaced = std::mem::take(&mut self.replacements);
        let mut covered = Vec::with_capacity(self.maybe_publishable.len());
        for key in std::mem::take(&mut self.maybe_publishable) {
            let Some(journal) = journals.get_open(&key) else { continue };
            match journal.window.publishable() {
                Some(upto) => covered.push((journal.id.clone(), upto)),
                // There are no new events, but a rejection also needs a fence check, and so do inputs that
                // waited for a claim that adopted nothing above the watermark. Neither may proceed before the
                // claim is stored (rule 8).
                None if Self::is_claimed(journal)
                    && (journal
                        .after_publish
                        .front()
                        .is_some_and(|(at, _)| *at <= journal.window.published())
                        || !journal.held_inputs.is_empty()) =>
                {
                    let published = journal.window.published();
                    covered.push((journal.id.clone(), published));
                }
                None => {}
            }
        }
        AwaitingCheck { publishable: covered, replacements: replaced, callers_ahead: Vec::new() }
    }

    /// Waits for the first fence check that starts after now, together with whatever else needs that check.
    fn queue_for_check(&mut self, mut covered: AwaitingCheck) {
        let check = self.services.fence_checks.request();
        if let Some((number, waiting)) = self.awaiting_check.back_mut()
            && *number == check
        {
            waiting.publishable.append(&mut covered.publishable);
            waiting.replacements.append(&mut covered.replacements);
            waiting.callers_ahead.append(&mut covered.callers_ahead);
            return;
        }
        let first = self.awaiting_check.is_empty();
        self.awaiting_check.push_back((check, covered));
        if first {
            self.await_check();
        }
    }

    /// Waits for the oldest check that is needed. Later ones are awaited after it.
    fn await_check(&mut self) {
        if let Some((check, _)) = self.awaiting_check.front() {
            let served = self.services.fence_checks.wait_for_clean(*check);
            self.spawn_completion(async move { Completion::FenceChecked(served.await) });
        }
    }

    /// All checks up to this number were clean.
    pub(super) fn on_fence_checked(&mut self, journals: &mut Journals, clean: u64) {
        while self.awaiting_check.front().is_some_and(|(check, _)| *check <= clean) {
            let Some((_, covered)) = self.awaiting_check.pop_front() else { break };
            self.on_clean_check(journals, covered);
        }
        self.await_check();
    }

    /// Stops all publishing, responses and fence checks. Waiting callers get no failure: the next owner may
    /// adopt their events, and they retry there with the same id.
    pub(super) fn on_fenced(&mut self) {
        tracing::debug!(shard = self.shard, "this incarnation has ended; stopping the shard");
        self.awaiting_check.clear();
        self.is_evicted = true;
    }

    /// A fence check that began after all this was stored found nothing.
    fn on_clean_check(&mut self, journals: &mut Journals, covered: AwaitingCheck) {
        holdfast_metrics::shard().fence_checked_journals.inc_by(covered.publishable.len() as u64);
        covered.callers_ahead.into_iter().for_each(|(caller, rejection)| caller.reject(rejection.into()));
        for (id, upto) in covered.publishable {
            // The agent's next day may have begun since, and the fence check does not cover it.
            if let Some(journal) = journals.get_open(&JournalKey::of(&id)).filter(|journal| journal.id == id)
            {
                self.publish(journal, upto);
            }
        }
        for replaced in covered.replacements {
            match replaced {
                Replacement::ByRow(id, position) => self.on_listing_confirmed(&id, position),
                Replacement::ByWakeup(key, wake) => self.on_wakeup_confirmed(journals, &key, wake),
            }
        }
    }

    fn publish(&mut self, journal: &mut OpenJournal, upto: Seq) {
        let before = journal.window.published();
        journal.window.publish(upto);
        for seq in before.0 + 1..=upto.0 {
            let Some(recent) = journal.recent_at(Seq(seq)) else { continue };
            let item = recent.item.clone();
            self.deliver_event(journal, &item);
        }
        self.run_after_publish(journal);
        self.store_checkpoint(journal);
        journal.trim_recent();
        self.write_head(journal);
        self.run_effects(journal);
        self.dispatch_held_inputs(journal);
        journal.shrink_if_queued_email();
        self.after_change(journal);
    }

    /// Sends a published event to every follower that may see it.
    fn deliver_event(&mut self, journal: &mut OpenJournal, item: &JournalEvent) {
        let now = self.time_of(journal);
        let OpenJournal { followers, machine, unmasked, .. } = journal;
        match (item, machine) {
            (JournalEvent::Session(event), Machine::Session(session, presence)) => {
                if matches!(event.kind, EventKind::Joined(_)) {
                    followers
                        .iter_mut()
                        .for_each(|f| refresh_follower(f, session, presence, &self.center, now));
                }
                let id = session.id();
                followers.retain(|follower| {
                    let Some(reader) = &follower.reader else { return false };
                    if event.seq <= follower.attached_seq {
                        return true;
                    }
                    let before = Seq(event.seq.0 - 1);
                    if needs_page(session, &follower.principal, event) {
                        // The follower attaches again, and is then told that it is behind.
                        follower.mailbox.put(Delivery::Ended { session: id, resume: true });
                        follower.record_disconnected(presence, before, now);
                        return false;
                    }
                    let delivery = || Delivery::Event { session: id, event: reader.filtered_event(event) };
                    let mut stays = !reader.may_see(event) || follower.mailbox.put(delivery());
                    unmasked.send_range(
                        session,
                        &follower.principal,
                        reader,
                        &follower.mailbox,
                        (before, event.seq),
                        now,
                    );
                    if stays && reader.loses_access_at(event) {
                        follower.mailbox.put(Delivery::Ended { session: id, resume: false });
                        stays = false;
                    }
                    if !stays {
                        follower.record_disconnected(presence, before, now);
                    }
                    stays
                });
                if matches!(event.kind, EventKind::Stopped { .. }) {
                    for follower in followers.drain(..) {
                        follower.mailbox.put(Delivery::Ended { session: id, resume: false });
                    }
                }
            }
            (JournalEvent::Agent(event), Machine::Agent(..)) => {
                followers.retain(|follower| follower.mailbox.put(Delivery::AgentEvent(event.clone())));
            }
            (JournalEvent::Session(_), Machine::Agent(..))
            | (JournalEvent::Agent(_), Machine::Session(..)) => {}
        }
    }

    fn run_after_publish(&mut self, journal: &mut OpenJournal) {
        while journal.after_publish.front().is_some_and(|(at, _)| *at <= journal.window.published()) {
            let Some((_, due)) = journal.after_publish.pop_front() else { return };
            match due {
                AfterPublish::Reply(reply, result) => {
                    if result.as_ref().is_ok_and(|receipt| !receipt.is_duplicate) {
                        holdfast_metrics::shard().sends_acknowledged.inc();
                        self.record_acknowledgement();
                    }
                    reply.send(result);
                }
                // If the recipient's queue is full, the recipient asks again.
                AfterPublish::ToAgent(agent, reservation, agent_reply) => {
                    // The matchmaker evidently missed that no agent is needed, so it is notified again.
                    journal.is_announced |= agent_reply == ReservationReply::Denied;
                    self.services.local_shards.notify_agent(&agent, ToAgent::Reply(reservation, agent_reply));
                }
                AfterPublish::ToSession(session, message) => {
                    let JournalId::Agent(agent, _) = &journal.id else { continue };
                    self.services
                        .local_shards
                        .notify_session(session, ToSession::Agent(agent.clone(), message));
                }
                AfterPublish::Summary(reply, summary) => drop(reply.send(*summary)),
                AfterPublish::AgentSummary(reply, summary) => drop(reply.send(Ok(summary))),
                AfterPublish::Reserved(reservation) => {
                    self.notify_matchmaker(ToMatchmaker::ProposalResult(reservation, Ok(())));
                }
            }
        }
    }

    /// The first acknowledgement of an epoch ends the measured takeover time.
    fn record_acknowledgement(&mut self) {
        if !std::mem::replace(&mut self.has_acknowledged, true) {
            self.services.takeover_log.record_first_ack(self.shard, self.epoch);
        }
    }

    /// Defers an action until all events so far are published and checked.
    pub(super) fn reply_when_published(&mut self, journal: &mut OpenJournal, due: AfterPublish) {
        let at = journal.window.last_seq();
        journal.after_publish.push_back((at, due));
        if at == journal.window.published() {
            self.maybe_publishable.insert(journal.key());
        }
    }

    fn store_checkpoint(&mut self, journal: &mut OpenJournal) {
        let mut newest = None;
        while journal.staged_checkpoints.front().is_some_and(|state| state.seq <= journal.window.published())
        {
            newest = journal.staged_checkpoints.pop_front();
        }
        if let Some(point) = newest {
            journal.head_status.force_write();
            // A lost checkpoint only makes the next read longer.
            self.write_best_effort(vec![point.put(&journal.id)]);
        }
    }

    /// Handles held inputs, oldest first, while the journal accepts them.
    pub(super) fn dispatch_held_inputs(&mut self, journal: &mut OpenJournal) {
        while Self::is_claimed(journal) && self.has_turn(journal) && !journal.stage.is_unloading() {
            let Some(input) = journal.held_inputs.pop_front() else { return };
            let waiting = journal.held_inputs.len();
            self.dispatch_input(journal, input);
            if journal.held_inputs.len() > waiting {
                return;
            }
        }
    }

    /// Ends all streams. Callers that are still waiting get an unknown outcome.
    pub(super) fn end_streams(journal: &mut OpenJournal, resume: bool) {
        if let JournalId::Session(session) = journal.id {
            for follower in journal.followers.drain(..) {
                follower.mailbox.put(Delivery::Ended { session, resume });
            }
        }
        for (_, due) in journal.after_publish.drain(..) {
            if let AfterPublish::Reply(reply, _) = due {
                reply.send(Err(RequestError::Unknown));
            }
        }
    }
}

/// A follower that has just joined also reads as its new party, and counts as connected.
fn refresh_follower(
    follower: &mut Follower,
    session: &Session,
    presence: &mut Presence,
    center: &Center,
    now: Time,
) {
    if follower.reader.is_none() {
        return;
    }
    if let Ok(reader) =
        session.reader_with_center(center, &follower.principal.by, follower.principal.is_supervisor())
    {
        follower.reader = Some(reader);
    }
    let party = match &follower.principal.by {
        Actor::Staff(agent) => session.party_of(agent),
        Actor::Party(party) => Some(*party),
        Actor::Integration(_) | Actor::System => None,
    };
    if follower.party != party {
        if let Some(old) = follower.party {
            presence.on_disconnected(old, now);
        }
        if let Some(new) = party {
            presence.on_connected(new, now);
        }
        follower.party = party;
    }
}
