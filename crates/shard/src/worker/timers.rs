//! The worker's clocks, and one timer for each open journal, set to the earliest time at which it has
//! something to do. A deadline fires once, because its event removes it from the state.

use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_domain::session::DecisionContext;

use super::Worker;
use super::journal::{Journals, Machine, OpenJournal};

impl Worker {
    pub(super) fn set_sleep(&mut self) {
        let first = self.timers.first().map(|(at, _)| *at);
        let wakeup = self.next_wakeup_read().map(|at| at.shifted(-self.clock_offset));
        let Some(at) = first.into_iter().chain(wakeup).min() else {
            self.sleep = None;
            return;
        };
        if self.sleep.as_ref().is_some_and(|(until, _)| *until == at) {
            return;
        }
        let wait = at.since(self.steady_clock.now()).max(1);
        self.sleep = Some((at, self.services.runtime.sleep(Duration::from_millis(wait))));
    }

    /// The worker's monotonic time, for durations.
    pub(super) const fn now(&self) -> Time {
        self.now
    }

    /// The time for opening hours and stored wake-ups.
    pub(super) fn wall_clock(&self) -> Time {
        self.now().shifted(self.clock_offset)
    }

    /// A journal's time. Adjusting the wall clock does not affect a journal that is open.
    pub(super) fn time_of(&self, journal: &OpenJournal) -> Time {
        self.now().shifted(journal.clock_offset)
    }

    /// Advances the worker's time, and detects an adjustment of the wall clock.
    pub(super) fn refresh_clocks(&mut self) {
        self.now = self.steady_clock.now();
        let offset = self.services.runtime.now().ahead_of(self.now());
        if offset.abs_diff(self.clock_offset) > limits::CLOCK_TOLERANCE_MS {
            self.clock_offset = offset;
        }
    }

    /// Wakes every journal that is due, open or dormant.
    pub(super) fn fire_timers(&mut self, journals: &mut Journals) {
        let now = self.now();
        while self.timers.first().is_some_and(|(at, _)| *at <= now) {
            let Some((_, key)) = self.timers.pop_first() else { break };
            journals.get_open(&key).into_iter().for_each(|journal| self.wake(journal));
        }
        if self.next_wakeup_read().is_some_and(|at| at <= self.wall_clock()) {
            self.next_wakeup_at = None;
            self.read_wakeups();
        }
    }

    pub(super) fn wake(&mut self, journal: &mut OpenJournal) {
        journal.wake_at = None;
        let closed = journal
            .followers
            .iter()
            .find(|follower| follower.mailbox.is_closed())
            .map(|follower| follower.mailbox.clone());
        if let Some(mailbox) = closed {
            self.detach(journal, &mailbox);
        }
        if Self::is_claimed(journal) || self.has_due_deadline(journal) {
            self.fire_deadlines(journal);
        }
        self.run_effects(journal);
        self.dispatch_held_inputs(journal);
        self.write_due_change_row(journal);
        self.after_change(journal);
    }

    fn has_due_deadline(&self, journal: &OpenJournal) -> bool {
        self.machine_deadline(journal).is_some_and(|at| at <= self.now())
    }

    /// Call after every change: starts unloading an idle journal, and sets its timer.
    pub(super) fn after_change(&mut self, journal: &mut OpenJournal) {
        self.unload_if_idle(journal);
        self.plan_change_row(journal);
        self.set_timer(journal);
    }

    /// Sets the timer to the journal's earliest deadline. A timer that fires too early is harmless.
    pub(super) fn set_timer(&mut self, journal: &mut OpenJournal) {
        let queued = self.queued_wake_at(journal);
        let candidates = [
            self.machine_deadline(journal),
            queued.or_else(|| self.next_resend_at(journal)),
            self.unload_check_at(journal).filter(|_| queued.is_none()),
            journal.deliveries.wake_at(),
            journal.feed.due_at(),
        ];
        let Some(at) = candidates.into_iter().flatten().min() else { return };
        // An overdue deadline is waiting for room or for a write, so retry soon but not immediately.
        let at = at.max(self.now().plus(limits::OVERDUE_TIMER_RETRY_MS));
        if journal.wake_at.is_some_and(|set| set <= at) {
            return;
        }
        let key = journal.key();
        if let Some(old) = journal.wake_at.replace(at) {
            self.timers.remove(&(old, key.clone()));
        }
        self.timers.insert((at, key));
    }

    /// The state machine's next deadline, in the worker's time.
    pub(super) fn machine_deadline(&self, journal: &OpenJournal) -> Option<Time> {
        if journal.gauge.is_quarantined() {
            return None;
        }
        match &journal.machine {
            Machine::Session(session, presence) => {
                let config =
                    self.services.centers.service_config(session.service(), false, self.wall_clock())?;
                // A session's deadlines must not depend on the queue, which it cannot observe while dormant.
                let context = DecisionContext {
                    is_staffed: true,
                    others_waiting: 0,
                    ..self.decision_context(&config, journal.clock_offset)
                };
                session.next_wake(presence, &context).map(|at| at.shifted(-journal.clock_offset))
            }
            Machine::Agent(day, presence) => {
                day.next_wake(presence, self.time_of(journal)).map(|at| at.shifted(-journal.clock_offset))
            }
        }
    }

    fn unload_check_at(&self, journal: &OpenJournal) -> Option<Time> {
        (journal.is_idle() && !journal.stage.is_unloading())
            .then(|| journal.last_used_at.plus(limits::DORMANT_AFTER_MS).max(self.now().plus(1_000)))
    }
}
