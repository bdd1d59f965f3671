//! Rule 11: what is stored and covered by a clean fence check is published, in order: callers are answered, readers are shown,
//! other journals are told. Nothing else in the program makes an event visible.

use super::journal::{AfterPublish, Follower, Item, Journals, Machine, OpenJournal};
use super::{BUSY, Done, Key, Worker};
use crate::limits;
use crate::session::event::{Actor, EventKind};
use crate::session::input::ReservationReply;
use crate::session::{Presence, Refusal, Session};
use crate::shard::api::messages::{Query, Reply, ToAgent, ToMatchmaker, ToSession};
use crate::shard::api::{Delivery, RequestError};
use crate::store::journal::lists::ListPosition;
use crate::store::rows::FenceState;
use crate::types::{JournalId, Seq, Time};

/// What a clean fence check allows.
#[derive(Debug, Default)]
pub(super) struct Covered {
    /// Journals, each with the seq up to which it may be published.
    publish: Vec<(JournalId, Seq)>,
    /// Rows of lists that may replace others.
    replaced: Vec<Replaced>,
    /// Callers who know more than there is, and what they are told.
    ahead: Vec<(KnowsMore, Refusal)>,
}

/// Somebody who knows of events that this owner does not have.
#[derive(Debug)]
pub(super) enum KnowsMore {
    /// By reading from there on.
    Reads(Query),
    /// By saying something after it.
    Asks(Reply),
}

impl KnowsMore {
    fn refuse(self, error: RequestError) {
        match self {
            Self::Reads(query) => query.refuse(error),
            Self::Asks(reply) => reply.give(Err(error)),
        }
    }
}

/// A stored row that remembers a journal in place of another one, which may be deleted once a fence check was clean: then no later
/// owner can miss both (rule 20).
#[derive(Debug)]
pub(super) enum Replaced {
    /// An active row at a place.
    ByRow(JournalId, ListPosition),
    /// The wake-up of a journal that goes to sleep; `None`: nothing wakes it but a request.
    ByWakeup(Key, Option<Time>),
}

impl Worker {
    /// Asks for a fence check that covers everything that is known to be stored now.
    pub(super) fn check_fences(&mut self, journals: &mut Journals) {
        if self.stored.is_empty() && self.replaced.is_empty() {
            return;
        }
        let covered = self.covered(journals);
        if covered.publish.is_empty() && covered.replaced.is_empty() {
            return;
        }
        match self.shared.fence_checks.now() {
            Some(FenceState::Clean) => self.clean(journals, covered),
            Some(FenceState::Fenced) => self.fenced(),
            None => self.check_later(covered),
        }
    }

    /// Refuses a caller who knows more than there is. A former owner must say nothing: the events are at a later one. The
    /// present owner has adopted all that was ever shown. Only a fence check that begins after the question tells which one this is.
    pub(super) fn refuse_who_knows_more(&mut self, journal: &OpenJournal, who: KnowsMore) {
        let refusal = if journal.window.last() > Seq(0) { Refusal::Rewound } else { Refusal::NoSession };
        let waiting: usize = self.checking.iter().map(|(_, covered)| covered.ahead.len()).sum();
        if waiting >= limits::SESSION_HELD {
            return who.refuse(BUSY);
        }
        match self.shared.fence_checks.now() {
            Some(FenceState::Clean) => who.refuse(refusal.into()),
            Some(FenceState::Fenced) => self.fenced(),
            None => self.check_later(Covered { ahead: vec![(who, refusal)], ..Covered::default() }),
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
                // Nothing new, but an answer may wait for a fence check all the same: a refusal is shown, too. So may inputs
                // that came before a claim in which nothing was adopted above the watermark. None before the claim is stored (rule 8).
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

    /// Lets it wait for the first look that begins after now, with whatever else waits for that one.
    fn check_later(&mut self, mut covered: Covered) {
        let need = self.shared.fence_checks.request();
        if let Some((number, waiting)) = self.checking.back_mut()
            && *number == need
        {
            waiting.publish.append(&mut covered.publish);
            waiting.replaced.append(&mut covered.replaced);
            waiting.ahead.append(&mut covered.ahead);
            return;
        }
        let first = self.checking.is_empty();
        self.checking.push_back((need, covered));
        if first {
            self.await_check();
        }
    }

    /// Waits for what waits longest; what needs a later fence check is waited for after that.
    fn await_check(&mut self) {
        if let Some((need, _)) = self.checking.front() {
            let served = self.shared.fence_checks.answered(*need);
            self.wait(async move { Done::FenceChecked(served.await) });
        }
    }

    /// Every need up to a number is served.
    pub(super) fn fence_checked(&mut self, journals: &mut Journals, clean: u64) {
        while self.checking.front().is_some_and(|(need, _)| *need <= clean) {
            let Some((_, covered)) = self.checking.pop_front() else { break };
            self.clean(journals, covered);
        }
        self.await_check();
    }

    /// Nothing more is shown, answered or looked for. Whoever waits is not told that anything failed: it may be adopted by
    /// the next owner, and is repeated there under the same id.
    pub(super) fn fenced(&mut self) {
        tracing::debug!(shard = self.shard, "this incarnation has ended; stopping the shard");
        self.checking.clear();
        self.deposed = true;
    }

    /// A fence check that began after all this was stored found nothing.
    fn clean(&mut self, journals: &mut Journals, covered: Covered) {
        crate::metrics::shard().looks_shared.inc_by(covered.publish.len() as u64);
        covered.ahead.into_iter().for_each(|(who, refusal)| who.refuse(refusal.into()));
        for (id, upto) in covered.publish {
            // An agent's next day may have begun meanwhile: the fence check was not for it.
            if let Some(journal) = journals.get_open(&Key::of(&id)).filter(|journal| journal.id == id) {
                self.publish(journal, upto);
            }
        }
        for replaced in covered.replaced {
            match replaced {
                Replaced::ByRow(id, place) => self.listed_for_good(&id, place),
                Replaced::ByWakeup(key, wake) => self.going_dormant(journals, &key, wake),
            }
        }
    }

    fn publish(&mut self, journal: &mut OpenJournal, upto: Seq) {
        let before = journal.window.published();
        journal.window.publish(upto);
        for seq in before.0 + 1..=upto.0 {
            let Some(recent) = journal.recent_at(Seq(seq)) else { continue };
            let item = recent.item.clone();
            self.show(journal, &item);
        }
        self.answer(journal);
        self.checkpoint(journal);
        journal.trim();
        self.project(journal);
        self.effects(journal);
        self.release_held(journal);
        self.after_change(journal);
    }

    /// Shows one published event to everybody who follows and may see it.
    fn show(&mut self, journal: &mut OpenJournal, item: &Item) {
        let now = self.time_of(journal);
        let OpenJournal { followers, machine, originals, .. } = journal;
        match (item, machine) {
            (Item::Session(event), Machine::Session(session, presence)) => {
                if matches!(event.what, EventKind::Joined(_)) {
                    followers.iter_mut().for_each(|f| join_follower(f, session, presence, now));
                }
                let id = session.id();
                followers.retain(|follower| {
                    let Some(reader) = &follower.reader else { return false };
                    if event.seq <= follower.known {
                        return true;
                    }
                    let delivery = Delivery::Event { session: id, event: event.clone() };
                    let mut stays = !reader.may_see(event) || follower.to.put(delivery);
                    let before = Seq(event.seq.0 - 1);
                    originals.show(session, (&follower.who, reader, &follower.to), (before, event.seq), now);
                    if stays && reader.ends_with(event) {
                        follower.to.put(Delivery::Ended { session: id, resume: false });
                        stays = false;
                    }
                    if let (false, Some(party)) = (stays, follower.party) {
                        presence.gone(party, now);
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

    /// Gives everything whose time has come, in order.
    fn answer(&mut self, journal: &mut OpenJournal) {
        while journal.due.front().is_some_and(|(at, _)| *at <= journal.window.published()) {
            let Some((_, due)) = journal.due.pop_front() else { return };
            match due {
                AfterPublish::Reply(reply, result) => {
                    if result.as_ref().is_ok_and(|receipt| !receipt.repeated) {
                        crate::metrics::shard().sends_acknowledged.inc();
                        self.acknowledges();
                    }
                    reply.give(result);
                }
                // What does not fit is asked again by whoever waits for it.
                AfterPublish::Told(agent, reservation, told) => {
                    // Whoever offers what is not sought has not heard that: it is said again.
                    journal.announced |= told == ReservationReply::Denied;
                    self.shared.local_shards.tell_agent(&agent, ToAgent::Told(reservation, told));
                }
                AfterPublish::Answer(session, message) => {
                    let JournalId::Agent(agent, _) = &journal.id else { continue };
                    self.shared.local_shards.tell_session(session, ToSession::Agent(agent.clone(), message));
                }
                AfterPublish::Summary(reply, summary) => drop(reply.send(*summary)),
                AfterPublish::AgentSummary(reply, summary) => drop(reply.send(Ok(summary))),
                AfterPublish::Reserved(reservation) => {
                    self.tell_matchmaker(ToMatchmaker::Answered(reservation, Ok(())));
                }
            }
        }
    }

    /// The first acknowledgement of an epoch is the end of what its takeover cost.
    fn acknowledges(&mut self) {
        if !std::mem::replace(&mut self.has_acknowledged, true) {
            self.shared.takeover_log.acknowledged(self.shard, self.epoch);
        }
    }

    /// Promises an answer for when everything up to now is published and checked.
    pub(super) fn reply_when_published(&mut self, journal: &mut OpenJournal, due: AfterPublish) {
        let at = journal.window.last();
        journal.due.push_back((at, due));
        if at == journal.window.published() {
            self.stored.insert(journal.key());
        }
    }

    /// States whose seq is published become the checkpoint; the newest is enough.
    fn checkpoint(&mut self, journal: &mut OpenJournal) {
        let mut newest = None;
        while journal.states.front().is_some_and(|state| state.seq <= journal.window.published()) {
            newest = journal.states.pop_front();
        }
        if let Some(point) = newest {
            journal.projection.again();
            // A lost checkpoint costs a longer read and nothing else, so nobody waits for it.
            self.write_aside(vec![point.put(&journal.id)]);
        }
    }

    /// Takes up what waited, oldest first, while it may be decided.
    pub(super) fn release_held(&mut self, journal: &mut OpenJournal) {
        while Self::is_claimed(journal) && Self::takes_inputs(journal) && !journal.stage.is_leaving() {
            let Some(what) = journal.held.pop_front() else { return };
            let waiting = journal.held.len();
            self.handle(journal, what);
            if journal.held.len() > waiting {
                return;
            }
        }
    }

    /// Everyone who follows hears that the stream ends here.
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

/// A follower who just joined reads as the new party, too, and counts as connected.
fn join_follower(follower: &mut Follower, session: &Session, presence: &mut Presence, now: Time) {
    if follower.reader.is_none() {
        return;
    }
    if let Ok(reader) = session.reader(&follower.who.by, super::read::is_supervisor(&follower.who)) {
        follower.reader = Some(reader);
    }
    let party = match &follower.who.by {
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
