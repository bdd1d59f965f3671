//! When machines wake: one timer per journal in memory, one list in the store for those that sleep. A deadline fires once,
//! by the event that it makes. Never fires anything that a machine did not ask for.

use super::Worker;
use super::journal::{Journals, Machine, OpenJournal};
use crate::limits;
use crate::session::DecisionContext;
use crate::types::Time;

impl Worker {
    /// Everything whose time has come.
    pub(super) fn clock(&mut self, journals: &mut Journals) {
        let now = self.now();
        while self.timers.first().is_some_and(|(at, _)| *at <= now) {
            let Some((_, key)) = self.timers.pop_first() else { break };
            journals.get_open(&key).into_iter().for_each(|journal| self.wake(journal));
        }
        if self.next_wakeup.is_some_and(|at| at <= self.today()) {
            self.next_wakeup = None;
            self.read_wakeups();
        }
    }

    pub(super) fn wake(&mut self, journal: &mut OpenJournal) {
        journal.wake = None;
        let gone = journal
            .followers
            .iter()
            .find(|follower| follower.to.is_closed())
            .map(|follower| follower.to.clone());
        if let Some(mailbox) = gone {
            self.detach(journal, &mailbox);
        }
        if Self::is_claimed(journal) || self.has_deadline(journal) {
            self.tick(journal);
        }
        self.effects(journal);
        self.release_held(journal);
        self.after_change(journal);
    }

    fn has_deadline(&self, journal: &OpenJournal) -> bool {
        self.machine_wake(journal).is_some_and(|at| at <= self.now())
    }

    /// After anything happened: leaves memory if nothing is left to do, else sets the timer.
    pub(super) fn after_change(&mut self, journal: &mut OpenJournal) {
        self.consider_leaving(journal);
        self.schedule(journal);
    }

    /// Sets the timer to the earliest thing that the journal waits for. An earlier timer than needed is harmless.
    pub(super) fn schedule(&mut self, journal: &mut OpenJournal) {
        let candidates = [self.machine_wake(journal), self.repeat_at(journal), self.leave_at(journal)];
        let Some(at) = candidates.into_iter().flatten().min() else { return };
        // What is overdue waits for room or for a write, so it is tried again soon and not at once.
        let at = at.max(self.now().plus(limits::OVERDUE_AGAIN));
        if journal.wake.is_some_and(|set| set <= at) {
            return;
        }
        let key = journal.key();
        if let Some(old) = journal.wake.replace(at) {
            self.timers.remove(&(old, key.clone()));
        }
        self.timers.insert((at, key));
    }

    /// When the machine itself has a deadline, by the time of this worker.
    pub(super) fn machine_wake(&self, journal: &OpenJournal) -> Option<Time> {
        if journal.gauge.is_quarantined() {
            return None;
        }
        match &journal.machine {
            Machine::Session(session, presence) => {
                let place = self.shared.centers.place(session.service(), false, self.today())?;
                // A conversation that sleeps wakes by its own deadlines, whoever else waits.
                let rules =
                    DecisionContext { staffed: true, waiting: 0, ..self.rules(&place, journal.ahead) };
                session.next_wake(presence, &rules).map(|at| at.moved(-journal.ahead))
            }
            Machine::Agent(day, presence) => {
                day.next_wake(presence, self.time_of(journal)).map(|at| at.moved(-journal.ahead))
            }
        }
    }

    /// When the journal may be asked again whether it has anything left to do.
    fn leave_at(&self, journal: &OpenJournal) -> Option<Time> {
        (journal.is_idle() && !journal.stage.is_leaving())
            .then(|| journal.used.plus(limits::DORMANT_AFTER).max(self.now().plus(1_000)))
    }
}
