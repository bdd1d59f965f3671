//! Rule 20, dormancy: a journal that nobody follows and that waits for nothing soon leaves memory. What remains is its rows
//! and one that says when to wake it. Never leaves while a write is unknown.

mod wakeups;

pub(super) use wakeups::Woken;

use super::journal::{Journals, Machine, OpenJournal, Stage, Trigger};
use super::publish::Replaced;
use super::{Done, Key, Worker, archive};
use crate::limits;
use crate::store::journal::window::Part;
use crate::store::rows::{Batch, WriteError};
use crate::types::{Seq, Time};

/// A step on the way out of memory.
pub(super) enum Left {
    /// The wake-up is stored.
    WakeupStored(Option<Time>, Result<(), WriteError>),
    /// The active rows are deleted.
    Unlisted,
}

impl Worker {
    /// Lets a journal go that has nothing left to do.
    pub(super) fn consider_leaving(&mut self, journal: &mut OpenJournal) {
        let now = self.now();
        if !journal.is_idle() || journal.stage != Stage::Active {
            return;
        }
        if journal.window.last() == Seq(0) {
            // Nothing was ever written under this id: nothing is there to remember.
            journal.stage.advance(Trigger::Discard);
            let key = journal.key();
            return self.wait(async move { Done::Left(key, Left::Unlisted) });
        }
        let wake = self.machine_wake(journal);
        let soon = wake.is_some_and(|at| at < now.plus(limits::DORMANT_AHEAD));
        let rested = now >= journal.used.plus(limits::DORMANT_AFTER);
        let wanted = match &journal.machine {
            Machine::Session(session, _) => !session.effects().is_empty(),
            // A day stays in memory while somebody is signed in: the matchmaker hears of it.
            Machine::Agent(day, _) => day.is_open(),
        };
        // Its deadline is by its own time, and who wakes it goes by the time of day.
        let is_apart = wake.is_some() && journal.ahead.abs_diff(self.set) > limits::CLOCK_ASLEEP;
        if !rested || soon || wanted || is_apart {
            return;
        }
        if journal.window.claimed() != Part::Stored {
            // What was adopted after a takeover and touched by nobody is taken now, so that it may sleep: its checkpoint and
            // wake-up must be this owner's own word.
            return self.ensure_claimed(journal);
        }
        let Some(wake) = self.wake_row_time(wake.map(|at| at.moved(journal.ahead))) else { return };
        journal.stage.advance(Trigger::WakeupSent);
        self.save_state(journal);
        let mut mutations: Vec<_> =
            journal.states.drain(..).next_back().map(|point| point.put(&journal.id)).into_iter().collect();
        mutations.extend(self.wake_rows(&journal.id, wake));
        mutations.extend(self.head_rows(journal));
        let key = journal.key();
        let write = self.shared.rows.write(Batch { mutations });
        self.wait(async move { Done::Left(key, Left::WakeupStored(wake, write.await)) });
    }

    pub(super) fn left(&mut self, journals: &mut Journals, key: Key, left: Left) {
        match left {
            Left::WakeupStored(wake, Ok(())) => {
                self.wake_marked |= wake.is_some();
                wake.into_iter().for_each(|at| self.schedule_wakeup(at));
                self.replaced.push(Replaced::ByWakeup(key, wake));
            }
            Left::WakeupStored(_, Err(_)) => {
                let Some(journal) = journals.get_open(&key) else { return };
                journal.stage.advance(Trigger::WakeupAbandoned);
                journal.used = self.now();
            }
            Left::Unlisted => self.unlisted(journals, key),
        }
    }

    /// The active rows are gone, and so is the journal, unless something has happened meanwhile: a store that is silent for long
    /// lets deadlines pass.
    fn unlisted(&mut self, journals: &mut Journals, key: Key) {
        let Some(journal) = journals.get_open(&key).filter(|journal| journal.stage == Stage::Unlisting)
        else {
            return;
        };
        let was_ever = journal.window.last() > Seq(0);
        self.gone(journals, &key);
        if was_ever && self.wakeups.contains_key(&key) && journals.get(&key).is_none() {
            // Its wake-up came before it was asleep, and does not come again.
            self.load(journals, key, None, None);
        }
        self.maintain_list();
    }

    /// The wake-up is stored and checked, so the active-list rows may be deleted if the journal is still idle.
    pub(super) fn going_dormant(&mut self, journals: &mut Journals, key: &Key, wake: Option<Time>) {
        let Some(journal) = journals.get_open(key) else { return };
        self.forget_wakeups(&journal.id, wake);
        let trigger = if journal.is_idle() { Trigger::WakeupConfirmed } else { Trigger::WakeupAbandoned };
        if journal.stage.advance(trigger) && journal.stage == Stage::Unlisting {
            self.unlist(journal);
        }
    }

    fn unlist(&mut self, journal: &mut OpenJournal) {
        journal.window.unlisted();
        let places = self.listing.remove_all(&journal.id);
        let deletes = self.unlists(&journal.id, places);
        let (key, rows, runtime) = (journal.key(), self.shared.rows.clone(), self.shared.runtime.clone());
        // Until they are gone, it is unknown whether it is listed, and whoever comes waits.
        self.wait(async move {
            archive::store(&*rows, &*runtime, deletes).await;
            Done::Left(key, Left::Unlisted)
        });
    }

    /// The journal is out of memory; what came meanwhile opens it again.
    pub(super) fn gone(&mut self, journals: &mut Journals, key: &Key) {
        let Some(mut journal) = journals.remove(key) else { return };
        if let Some(at) = journal.wake {
            self.timers.remove(&(at, key.clone()));
        }
        if let Key::Session(session) = key {
            self.shared.overviews.sleeps((self.shard, self.epoch), *session);
        }
        let held = std::mem::take(&mut journal.held);
        // It is not counted any more when somebody opens it again.
        drop(journal);
        for what in held {
            self.deliver(journals, key.clone(), what);
        }
    }
}
