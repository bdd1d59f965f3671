//! Dormancy (rule 20): a journal without followers or near deadlines is unloaded, and a stored wake-up
//! replaces its active-list row. It is never unloaded while the outcome of a write is unknown.

mod absence;
mod admission;
mod wakeups;

pub(super) use absence::DormantAbsence;
pub(super) use admission::WokenJournals;
use holdfast_base::limits;
use holdfast_base::types::{Seq, Time};
use holdfast_store::journal::window::WriteProgress;
use holdfast_store::rows::{Batch, WriteError};
pub(super) use wakeups::WakeupPage;

use super::journal::{Journals, Machine, OpenJournal, Stage, StageTrigger};
use super::publish::Replacement;
use super::{Completion, JournalKey, Worker, archive};

pub(super) enum DormancyStep {
    WakeupStored(Option<Time>, Result<(), WriteError>),
    /// The active-list rows are deleted.
    Unlisted,
}

impl Worker {
    pub(super) fn unload_if_idle(&mut self, journal: &mut OpenJournal) {
        let now = self.now();
        if !journal.is_idle() || journal.stage != Stage::Active {
            return;
        }
        if journal.window.last_seq() == Seq(0) {
            // Nothing was ever written under this id. It is dropped once the current work on it is done.
            journal.stage.advance(StageTrigger::Discard);
            let key = journal.key();
            return self.spawn_completion(async move { Completion::Dormancy(key, DormancyStep::Unlisted) });
        }
        if now < journal.last_used_at.plus(limits::DORMANT_AFTER_MS)
            && !Self::waits_only_for_webhooks(journal)
        {
            return;
        }
        let wake = self.machine_deadline(journal);
        let soon = wake.is_some_and(|at| at < now.plus(limits::DORMANT_DURATION_MIN_MS))
            || self.is_retry_near(journal);
        let is_needed = match &journal.machine {
            Machine::Session(session, _) => {
                !session.effects().is_empty() || session.pending_identification().is_some()
            }
            // An agent's journal stays in memory while the agent is signed in, because it sends updates to
            // the matchmaker.
            Machine::Agent(day, _) => day.is_open(),
        };
        // The deadline is measured on the journal's clock, but a wake-up fires on the wall clock.
        let clock_differs = wake.is_some()
            && journal.clock_offset.abs_diff(self.clock_offset) > limits::DORMANT_CLOCK_SKEW_MAX_MS;
        if soon || is_needed || clock_differs {
            return;
        }
        if journal.window.claim_progress() != WriteProgress::Stored {
            // A journal that is untouched since the takeover is claimed first, because only a claiming owner
            // may write its checkpoint and wake-up.
            return self.ensure_claimed(journal);
        }
        if self.is_unannounced(journal) {
            // Write the change row now, because a later owner would not write it for a journal that is no
            // longer on the active list.
            return self.write_change_row(journal);
        }
        let retry = journal.deliveries.wake_at().map(|at| at.shifted(self.clock_offset));
        let wake = wake.map(|at| at.shifted(journal.clock_offset)).into_iter().chain(retry).min();
        let Some(wake) = self.wake_row_time(wake) else { return };
        journal.stage.advance(StageTrigger::WakeupSent);
        self.stage_checkpoint(journal);
        let mut mutations: Vec<_> = journal
            .staged_checkpoints
            .drain(..)
            .next_back()
            .map(|point| point.put(&journal.id))
            .into_iter()
            .collect();
        mutations.extend(self.wake_rows(&journal.id, wake));
        mutations.extend(self.head_rows(journal));
        let key = journal.key();
        let write = self.services.rows.write(Batch { mutations });
        self.spawn_completion(async move {
            Completion::Dormancy(key, DormancyStep::WakeupStored(wake, write.await))
        });
    }

    pub(super) fn on_dormancy_step(&mut self, journals: &mut Journals, key: JournalKey, step: DormancyStep) {
        match step {
            DormancyStep::WakeupStored(wake, Ok(())) => {
                self.has_stored_wake_mark |= wake.is_some();
                wake.into_iter().for_each(|at| self.schedule_wakeup(at));
                self.replacements.push(Replacement::ByWakeup(key, wake));
            }
            DormancyStep::WakeupStored(_, Err(_)) => {
                let Some(journal) = journals.get_open(&key) else { return };
                journal.stage.advance(StageTrigger::WakeupAbandoned);
                journal.last_used_at = self.now();
            }
            DormancyStep::Unlisted => self.on_unlisted(journals, key),
        }
    }

    /// The active-list rows are deleted, so the journal is unloaded unless it has changed since. Deadlines
    /// can pass while the store is unresponsive.
    fn on_unlisted(&mut self, journals: &mut Journals, key: JournalKey) {
        let Some(journal) = journals.get_open(&key).filter(|journal| journal.stage == Stage::Unlisting)
        else {
            return;
        };
        let has_events = journal.window.last_seq() > Seq(0);
        self.remember_absence(journal);
        self.unload(journals, &key);
        if has_events && self.fired_wakeups.contains_key(&key) && journals.get(&key).is_none() {
            // The wake-up fired before the journal became dormant and will not fire again, so reload now.
            self.load(journals, key, None, None);
        }
        self.maintain_list();
    }

    /// Called once the wake-up is stored and has passed a fence check. Deletes the active-list rows if the
    /// journal is still idle.
    pub(super) fn on_wakeup_confirmed(
        &mut self,
        journals: &mut Journals,
        key: &JournalKey,
        wake: Option<Time>,
    ) {
        let Some(journal) = journals.get_open(key) else { return };
        self.delete_wakeups(&journal.id, wake);
        // If a delivery retry is due, its wake-up may already have fired and would not fire again.
        let is_idle = journal.is_idle() && journal.deliveries.wake_at().is_none_or(|at| at > self.now());
        let trigger = if is_idle { StageTrigger::WakeupConfirmed } else { StageTrigger::WakeupAbandoned };
        if journal.stage.advance(trigger) && journal.stage == Stage::Unlisting {
            self.unlist(journal);
        }
    }

    fn unlist(&mut self, journal: &mut OpenJournal) {
        journal.window.mark_unlisted();
        let positions = self.active_list.remove_all(&journal.id);
        let deletes = self.list_deletes(&journal.id, positions);
        let key = journal.key();
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        // Until the rows are deleted, it is unknown whether the journal is on the active list, so its inputs
        // wait.
        self.spawn_completion(async move {
            archive::write_until_stored(&*rows, &*runtime, deletes).await;
            Completion::Dormancy(key, DormancyStep::Unlisted)
        });
    }

    /// Removes the journal from memory. Inputs that arrived in the meantime load it again.
    pub(super) fn unload(&mut self, journals: &mut Journals, key: &JournalKey) {
        self.woken.release(key);
        let Some(mut journal) = journals.remove(key) else { return };
        if let Some(at) = journal.wake_at {
            self.timers.remove(&(at, key.clone()));
        }
        if let JournalKey::Session(session) = key {
            self.services.overviews.remove_dormant(self.shard, self.epoch, *session);
        }
        let held = std::mem::take(&mut journal.held_inputs);
        // Dropping the journal updates the count of open journals before it is opened again.
        drop(journal);
        for input in held {
            self.deliver(journals, key.clone(), input);
        }
    }
}
