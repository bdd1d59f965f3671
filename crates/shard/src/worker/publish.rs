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

use super::journal::{AfterPublish, Follower, Item, Journals, Machine, OpenJournal};
use super::read::needs_page;
use super::{Completion, Key, Worker, shed};

/// What a clean fence check allows.
#[derive(Debug, Default)]
pub(super) struct Covered {
    /// Journals, each with the seq up to which it may be published.
    publish: Vec<(JournalId, Seq)>,
    /// Rows of lists that may replace others.
    replaced: Vec<Replaced>,
    /// Callers that are ahead of their journal, and the error for each.
    ahead: Vec<(CallerAhead, Rejection)>,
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
            Self::Request(reply) => reply.give(Err(error)),
        }
    }
}

/// A stored row that records a journal in place of another row. That one may be deleted after a clean fence
/// check, because then no later owner can miss both (rule 20).
#[derive(Debug)]
pub(super) enum Replaced {
    /// An active-list row.
    ByRow(JournalId, ListPosition),
    /// The wake-up of a journal that is going dormant; `None` if only a request wakes it.
    ByWakeup(Key, Option<Time>),
}

impl Worker {
    /// Requests a fence check that covers everything that is known to be stored now.
    pub(super) fn check_fences(&mut self, journals: &mut Journals) {
        if self.stored.is_empty() && self.replaced.is_empty() {
            return;
        }
        let covered = self.covered(journals);
        if covered.publish.is_empty() && covered.replaced.is_empty() {
            return;
        }
        match self.services.fence_checks.now() {
            Some(FenceState::Clean) => self.on_clean_check(journals, covered),
            Some(FenceState::Fenced) => self.on_fenced(),
            None => self.check_later(covered),
        }
    }

    /// Rejects a caller that is ahead of the journal. A former owner must not respond, because a later one
    /// has the events; the current owner has adopted everything that was ever published. Only a fence check
    /// that starts after the request can tell which of the two this is.
    pub(super) fn reject_caller_ahead(&mut self, journal: &OpenJournal, caller: CallerAhead) {
        let rejection =
            if journal.window.last() > Seq(0) { Rejection::Rewound } else { Rejection::NoSession };
        let waiting: usize = self.checking.iter().map(|(_, covered)| covered.ahead.len()).sum();
        if waiting >= limits::SESSION_HELD {
            return caller.reject(shed("session_queue"));
        }
        match self.services.fence_checks.now() {
            Some(FenceState::Clean) => caller.reject(rejection.into()),
            Some(FenceState::Fenced) => self.on_fenced(),
            None => self.check_later(Covered { ahead: vec![(caller, rejection)], ..Covered::default() }),
        }
    }

    /// What a clean fence check that begins now would allow to publish.
    fn covered(&mut self, journals: &mut Journals) -> Covered {
        let replaced = std::mem::take(&mut self.replaced);
        let mut covered = Vec::with_capacity(self.stored.len());
        for key in std::mem::take(&mut self.stored) {
            let Some(journal) = journals.get_open(&key) else { continue };
            match journal.window.publishable() {
                Some(upto) => covered.push((journal.id.clone(), upto)),
                // There are no new events, but a rejection also needs a fence check, and so do inputs that
                // waited for a claim that adopted nothing above the watermark. Neither may proceed before the
                // claim is stored (rule 8).
                None if Self::is_claimed(journal)
                    && (journal.due.front().is_some_and(|(at, _)| *at <= journal.window.published())
                        || !journal.held.is_empty()) =>
                {
                    let published = journal.window.published();
                    covered.push((journal.id.clone(), published));
                }
                None => {}
            }
        }
        Covered { publish: covered, replaced, ahead: Vec::new() }
    }

    /// Waits for the first fence check that starts after now, together with whatever else needs that check.
    fn check_later(&mut self, mut covered: Covered) {
        let check = self.services.fence_checks.request();
        if let Some((number, waiting)) = self.checking.back_mut()
            && *number == check
        {
            waiting.publish.append(&mut covered.publish);
            waiting.replaced.append(&mut covered.replaced);
            waiting.ahead.append(&mut covered.ahead);
            return;
        }
        let first = self.checking.is_empty();
        self.checking.push_back((check, covered));
        if first {
            self.await_check();
        }
    }

    /// Waits for the oldest check that is needed. Later ones are awaited after it.
    fn await_check(&mut self) {
        if let Some((check, _)) = self.checking.front() {
            let served = self.services.fence_checks.answered(*check);
            self.wait(async move { Completion::FenceChecked(served.await) });
        }
    }

    /// All checks up to this number were clean.
    pub(super) fn on_fence_checked(&mut self, journals: &mut Journals, clean: u64) {
        while self.checking.front().is_some_and(|(check, _)| *check <= clean) {
            let Some((_, covered)) = self.checking.pop_front() else { break };
            self.on_clean_check(journals, covered);
        }
        self.await_check();
    }

    /// Stops all publishing, responses and fence checks. Waiting callers get no failure: the next owner may
    /// adopt their events, and they retry there with the same id.
    pub(super) fn on_fenced(&mut self) {
        tracing::debug!(shard = self.shard, "this incarnation has ended; stopping the shard");
        self.checking.clear();
        self.deposed = true;
    }

    /// A fence check that began after all this was stored found nothing.
    fn on_clean_check(&mut self, journals: &mut Journals, covered: Covered) {
        holdfast_metrics::shard().fence_checks_shared.inc_by(covered.publish.len() as u64);
        covered.ahead.into_iter().for_each(|(caller, rejection)| caller.reject(rejection.into()));
        for (id, upto) in covered.publish {
            // The agent's next day may have begun since, and the fence check does not cover it.
            if let Some(journal) = journals.get_open(&Key::of(&id)).filter(|journal| journal.id == id) {
                self.publish(journal, upto);
            }
        }
        for replaced in covered.replaced {
            match replaced {
                Replaced::ByRow(id, place) => self.on_listing_confirmed(&id, place),
                Replaced::ByWakeup(key, wake) => self.on_wakeup_confirmed(journals, &key, wake),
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
        self.run_due(journal);
        self.checkpoint(journal);
        journal.trim();
        self.project(journal);
        self.effects(journal);
        self.release_held(journal);
        journal.shrink_if_queued_email();
        self.after_change(journal);
    }

    /// Sends a published event to every follower that may see it.
    fn deliver_event(&mut self, journal: &mut OpenJournal, item: &Item) {
        let now = self.time_of(journal);
        let OpenJournal { followers, machine, originals, .. } = journal;
        match (item, machine) {
            (Item::Session(event), Machine::Session(session, presence)) => {
                if matches!(event.what, EventKind::Joined(_)) {
                    followers
                        .iter_mut()
                        .for_each(|f| refresh_follower(f, session, presence, &self.center, now));
                }
                let id = session.id();
                followers.retain(|follower| {
                    let Some(reader) = &follower.reader else { return false };
                    if event.seq <= follower.known {
                        return true;
                    }
                    let before = Seq(event.seq.0 - 1);
                    if needs_page(session, &follower.principal, event) {
                        // The follower attaches again, and is then told that it is behind.
                        follower.to.put(Delivery::Ended { session: id, resume: true });
                        follower.note_gone(presence, before, now);
                        return false;
                    }
                    let delivery = || Delivery::Event { session: id, event: reader.shown(event) };
                    let mut stays = !reader.may_see(event) || follower.to.put(delivery());
                    originals.show(
                        session,
                        (&follower.principal, reader, &follower.to),
                        (before, event.seq),
                        now,
                    );
                    if stays && reader.ends_with(event) {
                        follower.to.put(Delivery::Ended { session: id, resume: false });
                        stays = false;
                    }
                    if !stays {
                        follower.note_gone(presence, before, now);
                    }
                    stays
                });
                if matches!(event.what, EventKind::Stopped { .. }) {
                    for follower in followers.drain(..) {
                        follower.to.put(Delivery::Ended { session: id, resume: false });
                    }
                }
            }
            (Item::Agent(event), Machine::Agent(..)) => {
                followers.retain(|follower| follower.to.put(Delivery::Agent(event.clone())));
            }
            (Item::Session(_), Machine::Agent(..)) | (Item::Agent(_), Machine::Session(..)) => {}
        }
    }

    /// Performs, in order, the actions whose events are published.
    fn run_due(&mut self, journal: &mut OpenJournal) {
        while journal.due.front().is_some_and(|(at, _)| *at <= journal.window.published()) {
            let Some((_, due)) = journal.due.pop_front() else { return };
            match due {
                AfterPublish::Reply(reply, result) => {
                    if result.as_ref().is_ok_and(|receipt| !receipt.repeated) {
                        holdfast_metrics::shard().sends_acknowledged.inc();
                        self.record_acknowledgement();
                    }
                    reply.give(result);
                }
                // If the recipient's queue is full, the recipient asks again.
                AfterPublish::ToAgent(agent, reservation, agent_reply) => {
                    // The matchmaker evidently missed that no agent is needed, so it is notified again.
                    journal.announced |= agent_reply == ReservationReply::Denied;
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
                    self.notify_matchmaker(ToMatchmaker::Answered(reservation, Ok(())));
                }
            }
        }
    }

    /// The first acknowledgement of an epoch ends the measured takeover time.
    fn record_acknowledgement(&mut self) {
        if !std::mem::replace(&mut self.has_acknowledged, true) {
            self.services.takeover_log.acknowledged(self.shard, self.epoch);
        }
    }

    /// Defers an action until all events so far are published and checked.
    pub(super) fn reply_when_published(&mut self, journal: &mut OpenJournal, due: AfterPublish) {
        let at = journal.window.last();
        journal.due.push_back((at, due));
        if at == journal.window.published() {
            self.stored.insert(journal.key());
        }
    }

    /// Stores the newest published state as the checkpoint.
    fn checkpoint(&mut self, journal: &mut OpenJournal) {
        let mut newest = None;
        while journal.states.front().is_some_and(|state| state.seq <= journal.window.published()) {
            newest = journal.states.pop_front();
        }
        if let Some(point) = newest {
            journal.projection.force();
            // A lost checkpoint only makes the next read longer.
            self.write_best_effort(vec![point.put(&journal.id)]);
        }
    }

    /// Handles held inputs, oldest first, while the journal accepts them.
    pub(super) fn release_held(&mut self, journal: &mut OpenJournal) {
        while Self::is_claimed(journal) && self.has_turn(journal) && !journal.stage.is_leaving() {
            let Some(input) = journal.held.pop_front() else { return };
            let waiting = journal.held.len();
            self.handle(journal, input);
            if journal.held.len() > waiting {
                return;
            }
        }
    }

    /// Ends all streams. Callers that are still waiting get an unknown outcome.
    pub(super) fn end_streams(journal: &mut OpenJournal, resume: bool) {
        if let JournalId::Session(session) = journal.id {
            for follower in journal.followers.drain(..) {
                follower.to.put(Delivery::Ended { session, resume });
            }
        }
        for (_, due) in journal.due.drain(..) {
            if let AfterPublish::Reply(reply, _) = due {
                reply.give(Err(RequestError::Unknown));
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
    if let Ok(reader) = session.reader_in(center, &follower.principal.by, follower.principal.is_supervisor())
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
            presence.gone(old, now);
        }
        if let Some(new) = party {
            presence.connected(new, now);
        }
        follower.party = party;
    }
}
