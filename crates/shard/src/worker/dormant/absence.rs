//! Keeps absence timers running while a session is dormant. Presence is not stored, so each load would
//! otherwise restart them, and one that is long enough for dormancy would never fire.

use holdfast_base::types::Time;
use holdfast_domain::session::{LastSeen, Presence};

use crate::worker::Worker;
use crate::worker::journal::{Machine, OpenJournal};

/// Entries per shard, about 150 bytes each. The timers of a further session restart when it is loaded.
const ABSENCES_MAX: usize = 4_096;
/// Milliseconds past the deadline after which a load restarts the timers, as a takeover does: the store was
/// probably unavailable, so nobody could reconnect.
const RESTART_TIMERS_AFTER_MS: u64 = 30_000;

/// What the owner remembers of a dormant session with a running absence timer.
pub(crate) struct DormantAbsence {
    last_seen: LastSeen,
    /// In the journal's time.
    deadline: Time,
}

impl Worker {
    pub(super) fn remember_absence(&mut self, journal: &OpenJournal) {
        if let Machine::Session(session, presence) = &journal.machine
            && self.absences.len() < ABSENCES_MAX
            && let Some(config) =
                self.services.centers.service_config(session.service(), false, self.wall_clock())
            && let Some(deadline) =
                session.absence_deadline(presence, &self.decision_context(&config, journal.clock_offset))
        {
            self.absences.insert(journal.key(), DormantAbsence { last_seen: presence.last_seen(), deadline });
        }
    }

    pub(crate) fn resume_absence(&mut self, journal: &mut OpenJournal) {
        if let Some(DormantAbsence { last_seen, deadline }) = self.absences.remove(&journal.key())
            && self.time_of(journal) <= deadline.plus(RESTART_TIMERS_AFTER_MS)
            && let Machine::Session(_, presence) = &mut journal.machine
        {
            *presence = Presence::from_last_seen(last_seen);
        }
    }
}
