//! Protocol rules 5 to 8: a journal is read, adopted and, when somebody needs it, taken. Never shows or answers anything
//! before the claim is stored and checked.

mod list;

pub(super) use list::Relisting;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use crate::agent::{AgentDay, DevicePresence};
use crate::limits;
use crate::session::event::{Actor, Event, EventKind};
use crate::session::{Presence, Session};
use crate::shard::api::RequestError;
use crate::shard::config::former::Wanted;
use crate::shard::history::reading::{self, HeldBefore, Opened};
use crate::shard::services::recovery::RecoveryPermit;
use crate::shard::worker::archive::Projection;
use crate::shard::worker::journal::{Item, Leaving, Machine, OpenGauge, OpenJournal, PendingInput, sender};
use crate::shard::worker::{Done, JournalState, Key, Worker};
use crate::store::codec;
use crate::store::journal::adopt::{Adopted, Read, Verdict, adopt};
use crate::store::journal::checkpoint::Checkpoint;
use crate::store::journal::claim;
use crate::store::journal::ids::{Ids, hash};
use crate::store::journal::row::Stored;
use crate::store::journal::window::{Part, Window};
use crate::store::rows::{Batch, ReadError, Rows};
use crate::types::{JournalId, Seq, Time};

impl Worker {
    /// Brings what came for a journal to it, opening it first if need be.
    pub(super) fn deliver(&mut self, key: Key, what: PendingInput) {
        match self.slots.get_mut(&key) {
            Some(JournalState::Open(_)) => {
                self.with(&key, |worker, journal| {
                    worker.input(journal, what);
                    worker.after_change(journal);
                });
            }
            Some(JournalState::Lent) => refuse(what, RequestError::Busy { retry_ms: limits::REPEAT_AFTER }),
            Some(JournalState::Loading(waiting) | JournalState::Queued(waiting))
                if waiting.len() >= limits::SESSION_HELD =>
            {
                refuse(what, RequestError::Busy { retry_ms: limits::REPEAT_AFTER });
            }
            Some(JournalState::Loading(waiting)) => waiting.push(what),
            Some(JournalState::Queued(waiting)) => {
                let is_asked = !what.only_follows();
                waiting.push(what);
                if is_asked {
                    self.open_waiting(&key, None);
                }
            }
            None if what.only_follows() => self.wait_for_turn(key, what),
            None => {
                self.slots.insert(key.clone(), JournalState::Loading(vec![what]));
                self.open(key, None);
            }
        }
    }

    /// When an owner dies, everybody who follows its sessions comes to the next one at once; those who say something
    /// must not wait for all the others.
    fn wait_for_turn(&mut self, key: Key, what: PendingInput) {
        self.slots.insert(key.clone(), JournalState::Queued(vec![what]));
        let turn = self.recovery_turn();
        self.wait(async move { Done::Turn(key, turn.await) });
    }

    /// Reads a journal whose turn has come, or that somebody asks something of; another may have begun to meanwhile.
    pub(super) fn open_waiting(&mut self, key: &Key, turn: Option<RecoveryPermit>) {
        let Some(slot @ JournalState::Queued(_)) = self.slots.get_mut(key) else { return };
        let JournalState::Queued(waiting) = std::mem::replace(slot, JournalState::Lent) else { return };
        *slot = JournalState::Loading(waiting);
        self.open_in_turn(key.clone(), None, turn);
    }

    /// Lends an open journal to a function; `None` when it is not open.
    pub(super) fn with<R>(
        &mut self,
        key: &Key,
        act: impl FnOnce(&mut Self, &mut OpenJournal) -> R,
    ) -> Option<R> {
        let slot = self.slots.get_mut(key).filter(|slot| matches!(slot, JournalState::Open(_)))?;
        // A worker method needs itself and the journal; while it is lent, nothing else can reach the journal.
        let JournalState::Open(mut journal) = std::mem::replace(slot, JournalState::Lent) else {
            return None;
        };
        let result = act(self, &mut journal);
        self.give_back(key, journal);
        Some(result)
    }

    /// Puts a lent journal back, unless it was let go of meanwhile.
    fn give_back(&mut self, key: &Key, journal: Box<OpenJournal>) {
        if let Some(slot @ JournalState::Lent) = self.slots.get_mut(key) {
            *slot = JournalState::Open(journal);
        }
    }

    /// Reads a journal. `listed` names it when the active list did, which knows the day of an agent.
    pub(super) fn open(&mut self, key: Key, listed: Option<JournalId>) {
        self.open_in_turn(key, listed, None);
    }

    /// The same, for what takes its turn among the journals of all shards.
    fn open_in_turn(&mut self, key: Key, listed: Option<JournalId>, turn: Option<RecoveryPermit>) {
        self.opening += 1;
        crate::metrics::shard().opened_total.inc();
        let (rows, turns) = (self.shared.rows.clone(), self.shared.recovery.clone());
        self.wait(async move {
            let reading = read(&*rows, &key, listed.clone());
            let read = match turn {
                Some(turn) => turns.open(turn, reading).await,
                None => reading.await,
            };
            Done::Opened(key, listed, read)
        });
    }

    pub(super) fn opened(&mut self, key: Key, listed: Option<JournalId>, result: Result<Opened, ReadError>) {
        self.opening -= 1;
        let waiting = match self.slots.remove(&key) {
            Some(JournalState::Loading(waiting) | JournalState::Queued(waiting)) => waiting,
            Some(slot @ (JournalState::Open(_) | JournalState::Lent)) => {
                self.slots.insert(key, slot);
                self.open_more();
                return;
            }
            None => Vec::new(),
        };
        match result {
            Ok(Opened::Journal(id, read, held)) => self.adopt((id, listed), &read, held, waiting),
            Ok(Opened::Record(id, proof, remove)) => self.closed(id, proof, remove, waiting),
            Err(error) => {
                tracing::warn!(shard = self.shard, error = %error, "could not read a journal; retrying");
                self.slots.insert(key.clone(), JournalState::Loading(waiting));
                let (rows, turns) = (self.shared.rows.clone(), self.shared.recovery.clone());
                self.opening += 1;
                self.wait(async move {
                    let _again = turns.again().await;
                    let read = read(&*rows, &key, listed.clone()).await;
                    Done::Opened(key, listed, read)
                });
            }
        }
        self.open_more();
    }

    /// What a journal refers to that only an unread earlier version of the configuration may define.
    fn unread_configuration(&self, journal: &OpenJournal) -> Option<Wanted> {
        let wanted = match &journal.machine {
            Machine::Session(session, _) if session.config() > 0 => {
                Wanted::Service(session.service().to_owned(), session.config())
            }
            Machine::Agent(day, _) if !day.signed_in().is_empty() => Wanted::Agent(day.agent().clone()),
            Machine::Session(..) | Machine::Agent(..) => return None,
        };
        self.shared.centers.unread_for(&wanted).map(|_| wanted)
    }

    /// Reads earlier versions of the configuration, then the journal again.
    fn reopen_with(&mut self, wanted: Wanted, key: Key, listed: Option<JournalId>) {
        let (rows, loading) = (self.shared.rows.clone(), self.shared.load_former(wanted));
        self.opening += 1;
        self.wait(async move {
            let read = match loading.await {
                Ok(()) => read(&*rows, &key, listed.clone()).await,
                Err(error) => Err(error),
            };
            Done::Opened(key, listed, read)
        });
    }

    fn adopt(
        &mut self,
        (id, listed): (JournalId, Option<JournalId>),
        read: &Read,
        held: HeldBefore,
        waiting: Vec<PendingInput>,
    ) {
        let key = key_of(&id);
        let mut journal = match adopt(read, self.epoch) {
            Verdict::Deposed => {
                tracing::error!(
                    shard = self.shard,
                    "a newer owner wrote to this journal: this node was evicted"
                );
                self.deposed = true;
                return;
            }
            Verdict::Empty => {
                OpenJournal::new(id, Window::open(Seq(0), Seq(0), false), (self.now(), self.set))
            }
            Verdict::Damaged { last, promised } => {
                tracing::error!(journal = %name(&id), last = last.0, promised = promised.0,
                    "published events are missing from the store; quarantining the session");
                let mut journal =
                    OpenJournal::new(id, Window::open(last, last, true), (self.now(), self.set));
                journal.gauge.quarantine();
                journal
            }
            Verdict::Adopted(adopted) => self.replay(id, read, adopted),
        };
        // Nothing was written or shown yet, so the journal can be dropped and read again.
        if let Some(wanted) = self.unread_configuration(&journal) {
            self.slots.insert(key.clone(), JournalState::Loading(waiting));
            return self.reopen_with(wanted, key, listed);
        }
        match &read.damage {
            // What was read may lack something, so it is no ground for a claim: only what is final is shown.
            Some(why) => {
                journal.adopted = None;
                self.quarantine(&mut journal, why);
            }
            // All of it is there, and it is this owner's to keep, whoever can read it.
            None if journal.gauge.is_quarantined() => self.ensure_claimed(&mut journal),
            None => {}
        }
        self.slots.insert(key.clone(), JournalState::Lent);
        if matches!(journal.machine, Machine::Agent(..))
            && journal.window.last() == Seq(0)
            && !held.is_empty()
        {
            self.begin_day(&mut journal, held);
        }
        if journal.window.last() > Seq(0) {
            self.tick(&mut journal);
        }
        if matches!(journal.machine, Machine::Agent(..)) {
            // The configuration may have changed while nobody owned the journal.
            self.heed(&mut journal, &self.center.clone());
        }
        for what in waiting {
            self.input(&mut journal, what);
        }
        self.effects(&mut journal);
        self.after_change(&mut journal);
        self.give_back(&key, Box::new(journal));
    }

    /// The state that the journal's owner had (promise P10), from checkpoint and rows.
    fn replay(&self, id: JournalId, read: &Read, mut adopted: Adopted) -> OpenJournal {
        let window = Window::open(adopted.watermark, adopted.last, adopted.claimed);
        let mut journal = OpenJournal::new(id, window, (self.now(), self.set));
        let outcome =
            catch_unwind(AssertUnwindSafe(|| fill(&mut journal, read.checkpoint.as_ref(), &adopted)));
        match outcome {
            Ok(Ok(())) => {}
            Ok(Err(error)) => self.quarantine(&mut journal, &error),
            Err(_) => self.quarantine(&mut journal, &"the state machine panicked on replay"),
        }
        journal.projection = Projection::adopted(&journal, &adopted, self.epoch);
        journal.chain = adopted.chain.clone();
        // The owner before may have died before it told the matchmaker that nobody is sought, or there, any more.
        journal.announced = match &journal.machine {
            Machine::Session(session, _) => session.offered().is_some(),
            Machine::Agent(day, _) => day.signed_in().is_empty(),
        };
        let last = match &journal.machine {
            Machine::Session(session, _) => session.last_at(),
            Machine::Agent(day, _) => day.last_at(),
        };
        journal.ahead = journal.ahead.max(last.ahead_of(self.now()));
        journal.soften(self.time_of(&journal));
        // The claim repeats what is above the watermark only; the rest was read and is not kept.
        adopted.rows.retain(|(_, seq, _)| *seq > adopted.watermark);
        adopted.rows.shrink_to_fit();
        journal.adopted = (!adopted.claimed).then_some(adopted);
        journal
    }

    pub(super) fn quarantine(&self, journal: &mut OpenJournal, why: &dyn std::fmt::Display) {
        tracing::error!(journal = %name(&journal.id), why = %why, "a session is quarantined");
        journal.gauge.quarantine();
    }

    /// Rule 7: makes the claim if there is none; whoever needs it waits in `held` or `due`.
    pub(super) fn ensure_claimed(&mut self, journal: &mut OpenJournal) {
        let Some(adopted) = journal.adopted.take() else { return };
        let mut mutations = claim::claim(&journal.id, self.epoch, &adopted);
        let (place, row) = self.list_row(&journal.id);
        mutations.push(row);
        journal.window.claim_sent();
        journal.window.list_sent();
        let events = (journal.window.published().next(), adopted.last);
        let batch = Batch { mutations };
        self.send(
            journal,
            crate::shard::worker::journal::WriteInFlight {
                batch,
                events,
                claim: true,
                list: Some(place),
                sent: 0,
                tries: 0,
            },
        );
    }

    /// Whether everything that was adopted is this owner's own word, so that it may be shown and built on.
    pub(super) fn is_claimed(journal: &OpenJournal) -> bool {
        journal.gauge.is_quarantined()
            || journal.window.last() == Seq(0)
            || journal.window.claimed() == Part::Stored
    }
}

impl OpenJournal {
    /// A journal in which nothing has happened yet.
    pub(super) fn new(id: JournalId, window: Window, (used, ahead): (Time, i64)) -> Self {
        let now = used.moved(ahead);
        let machine = match &id {
            JournalId::Session(id) => {
                let session = Session::new(*id);
                let presence = Presence::opened(now);
                Machine::Session(Box::new(session), presence)
            }
            JournalId::Agent(agent, run) => {
                let day = AgentDay::new(agent.clone(), *run);
                let presence = DevicePresence::opened(now, &day);
                Machine::Agent(Box::new(day), presence)
            }
        };
        Self {
            id,
            machine,
            window,
            ids: Ids::default(),
            chain: Vec::new(),
            adopted: None,
            recent: std::collections::VecDeque::new(),
            recent_bytes: 0,
            originals: Default::default(),
            followers: Vec::new(),
            due: std::collections::VecDeque::new(),
            held: std::collections::VecDeque::new(),
            flights: BTreeMap::new(),
            states: std::collections::VecDeque::new(),
            checkpoint: Seq(0),
            wake: None,
            used,
            ahead,
            projection: Projection::default(),
            gauge: OpenGauge::new(),
            searching: false,
            leaving: Leaving::No,
            storing_wakeup: false,
            sent: BTreeMap::new(),
            announced: false,
            outside: None,
            deferred: None,
        }
    }

    fn soften(&mut self, now: Time) {
        match &mut self.machine {
            Machine::Session(_, presence) => *presence = Presence::opened(now),
            Machine::Agent(day, presence) => *presence = DevicePresence::opened(now, day),
        }
    }
}

/// Fills a machine, its message ids and its recent events from what was read.
fn fill(journal: &mut OpenJournal, checkpoint: Option<&Checkpoint>, adopted: &Adopted) -> Result<(), String> {
    if let Some(point) = checkpoint {
        journal.machine = match &journal.machine {
            Machine::Session(_, presence) => {
                let session = codec::decode_session(&point.state).map_err(|e| e.to_string())?;
                Machine::Session(Box::new(session), presence.clone())
            }
            Machine::Agent(_, presence) => {
                let day = codec::decode_agent(&point.state).map_err(|e| e.to_string())?;
                Machine::Agent(Box::new(day), presence.clone())
            }
        };
        journal.ids = Ids::open(&point.ids, point.seq);
        journal.checkpoint = point.seq;
    }
    for (_, seq, stored) in &adopted.rows {
        replay_one(journal, *seq, stored)?;
    }
    Ok(())
}

fn replay_one(journal: &mut OpenJournal, seq: Seq, stored: &Stored) -> Result<(), String> {
    let (item, id_hash) = match &mut journal.machine {
        Machine::Session(session, _) => {
            let event = codec::decode_event(seq, &stored.body).map_err(|e| e.to_string())?;
            let id_hash = event_hash(session, &event);
            #[cfg(test)]
            crate::shard::tests::poison::panic_on(&event);
            session.apply(&event);
            crate::metrics::shard().events_later.inc_by(matches!(event.what, EventKind::Unknown(_)).into());
            (Item::Session(Arc::new(event)), id_hash)
        }
        Machine::Agent(day, _) => {
            let event = codec::decode_agent_event(seq, &stored.body).map_err(|e| e.to_string())?;
            day.apply(&event);
            let id_hash = event.id.as_ref().map_or(0, |id| hash("", &id.0));
            (Item::Agent(Arc::new(event)), id_hash)
        }
    };
    journal.ids.push(id_hash);
    journal.remember(seq, item, stored.value.len());
    journal.trim();
    Ok(())
}

/// The hash under which a repeat of the event's input is looked up; 0 when it has no id. Call before the event is applied.
pub(super) fn event_hash(session: &Session, event: &Event) -> u64 {
    event.id.as_ref().map_or(0, |id| hash(&sender(&canonical(session, &event.by)), &id.0))
}

/// Staff ask by name and act as a party: their ids belong to the name, so that a re-join does not make them strangers.
pub(super) fn canonical(session: &Session, by: &Actor) -> Actor {
    let Actor::Party(party) = by else { return by.clone() };
    let here =
        session.parties().find(|(known, _)| known.id == *party).and_then(|(known, _)| known.agent.as_ref());
    // A repeat may come after its sender has left, for the answer was lost with a node.
    let before = || session.past.iter().find(|stay| stay.id == *party).and_then(|stay| stay.agent.as_ref());
    here.or_else(before).map_or_else(|| by.clone(), |agent| Actor::Staff(agent.clone()))
}

/// Under which names the sender of an input may have authored events of this session.
pub(super) fn authors(session: &Session, who: &Actor, by: &Actor) -> Vec<Actor> {
    let mut names = vec![by.clone(), canonical(session, by), who.clone()];
    let staff = names.iter().find_map(|name| match name {
        Actor::Staff(agent) => Some(agent.clone()),
        Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
    });
    if let Some(agent) = staff {
        let here = session.parties().filter(|(known, _)| known.agent.as_ref() == Some(&agent));
        let here = here.map(|(known, _)| known.id);
        let before =
            session.past.iter().filter(|stay| stay.agent.as_ref() == Some(&agent)).map(|stay| stay.id);
        names.extend(here.chain(before).map(Actor::Party));
    }
    names
}

/// How a journal is called in a log: ids only.
pub(super) fn name(id: &JournalId) -> String {
    match id {
        JournalId::Session(id) => id.to_string(),
        JournalId::Agent(agent, run) => format!("agent {} day {run}", agent.0),
    }
}

pub(super) fn key_of(id: &JournalId) -> Key {
    match id {
        JournalId::Session(id) => Key::Session(*id),
        JournalId::Agent(agent, _) => Key::Agent(agent.clone()),
    }
}

/// Answers somebody who waits that there is no result.
pub(super) fn refuse(what: PendingInput, error: RequestError) {
    use crate::shard::api::messages::{ToAgent, ToSession};
    match what {
        PendingInput::Session(ToSession::Act(_, _, reply))
        | PendingInput::Agent(ToAgent::Act(_, _, reply)) => {
            reply.give(Err(error));
        }
        PendingInput::Session(ToSession::Query(_, query)) => query.refuse(error),
        PendingInput::Agent(ToAgent::Summary(reply)) => drop(reply.send(Err(error))),
        PendingInput::Agent(ToAgent::Attach(_, _, reply)) => drop(reply.send(Err(error))),
        // Machines repeat what was not answered, and a connection that is gone hears nothing.
        PendingInput::Session(ToSession::Agent(..) | ToSession::Detach(_))
        | PendingInput::Agent(
            ToAgent::Errand(..) | ToAgent::Reserve(..) | ToAgent::Told(..) | ToAgent::Detach(_),
        ) => {}
    }
}

async fn read(rows: &dyn Rows, key: &Key, listed: Option<JournalId>) -> Result<Opened, ReadError> {
    match (key, listed) {
        (Key::Session(id), _) => reading::journal(rows, JournalId::Session(*id), BTreeMap::new()).await,
        (Key::Agent(agent), Some(id)) => match reading::journal(rows, id, BTreeMap::new()).await? {
            // Its row came through and its first event did not: whoever begins it must know what the day before held.
            Opened::Journal(_, read, _) if reading::never_began(&read) => reading::day(rows, agent).await,
            found => Ok(found),
        },
        (Key::Agent(agent), None) => reading::day(rows, agent).await,
    }
}
