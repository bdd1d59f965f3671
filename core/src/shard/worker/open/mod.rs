//! Protocol rules 5 to 8: a journal is read, adopted and, when somebody needs it, taken. Never shows or answers anything
//! before the claim is stored and checked.

mod list;
mod replay;

pub(super) use list::Relisting;

use std::collections::BTreeMap;

use super::journal::{JournalState, Journals, Machine, OpenJournal, PendingInput, WriteInFlight};
use super::{BUSY, Done, Key, Worker};
use crate::limits;
use crate::shard::config::former::Wanted;
use crate::shard::history::reading::{self, HeldBefore, Opened};
use crate::shard::services::recovery::RecoveryPermit;
use crate::store::journal::adopt::{Read, Verdict, adopt};
use crate::store::journal::claim;
use crate::store::journal::window::{Part, Window};
use crate::store::rows::{Batch, ReadError, Rows};
use crate::types::{JournalId, Seq};

impl Worker {
    /// Passes an input to its journal, and loads the journal first if necessary.
    pub(super) fn deliver(&mut self, journals: &mut Journals, key: Key, what: PendingInput) {
        // When an owner fails, all followers of its sessions arrive here at once. Their journals wait for a
        // permit, so that senders are not delayed by them.
        let is_urgent = !what.only_follows();
        match journals.get(&key) {
            Some(JournalState::Open(journal)) => {
                self.input(journal, what);
                return self.after_change(journal);
            }
            Some(JournalState::Loading(waiting) | JournalState::Queued(waiting)) => {
                if waiting.len() >= limits::SESSION_HELD {
                    return what.reject(BUSY);
                }
                waiting.push(what);
            }
            None => {
                journals.queue(key.clone(), vec![what]);
                if !is_urgent {
                    let turn = self.recovery_turn();
                    return self.wait(async move { Done::Turn(key, turn.await) });
                }
            }
        }
        if is_urgent {
            self.load(journals, key, None, None);
        }
    }

    /// Reads a journal, unless it is already loading or open. `listed` is its id in the active list or a
    /// wake-up, which includes the day of an agent.
    pub(super) fn load(
        &mut self,
        journals: &mut Journals,
        key: Key,
        listed: Option<JournalId>,
        turn: Option<RecoveryPermit>,
    ) {
        if !journals.start_loading(&key) {
            return;
        }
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

    pub(super) fn opened(
        &mut self,
        journals: &mut Journals,
        key: Key,
        listed: Option<JournalId>,
        result: Result<Opened, ReadError>,
    ) {
        self.opening -= 1;
        let Some(waiting) = journals.finish_loading(&key) else { return self.open_more() };
        match result {
            Ok(Opened::Journal(id, read, held)) => self.adopt(journals, (id, listed), &read, held, waiting),
            Ok(Opened::Record(id, proof, remove)) => self.closed(journals, id, proof, remove, waiting),
            Err(error) => {
                tracing::warn!(shard = self.shard, error = %error, "could not read a journal; retrying");
                journals.reload(key.clone(), waiting);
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
        journals: &mut Journals,
        (id, listed): (JournalId, Option<JournalId>),
        read: &Read,
        held: HeldBefore,
        waiting: Vec<PendingInput>,
    ) {
        let key = Key::of(&id);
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
            journals.reload(key.clone(), waiting);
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
        journals.insert(journal);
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
            WriteInFlight { batch, events, claim: true, list: Some(place), sent: 0, tries: 0 },
        );
    }

    /// Whether everything that was adopted is this owner's own word, so that it may be shown and built on.
    pub(super) fn is_claimed(journal: &OpenJournal) -> bool {
        journal.gauge.is_quarantined()
            || journal.window.last() == Seq(0)
            || journal.window.claimed() == Part::Stored
    }
}

/// How a journal is called in a log: ids only.
fn name(id: &JournalId) -> String {
    match id {
        JournalId::Session(id) => id.to_string(),
        JournalId::Agent(agent, run) => format!("agent {} day {run}", agent.0),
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
