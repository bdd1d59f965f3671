//! Announces a journal's published events in the change feed. This never delays messages, but a journal
//! leaves the active list only after a row covers its last event.

use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_store::changes::{self, Change, ChangeState, Subject};

use crate::worker::journal::{Journals, Machine, OpenJournal, Stage};
use crate::worker::{Completion, JournalKey, Worker};

/// The most milliseconds for which an event stays unannounced, and between two rows of an agent's open day.
const ANNOUNCE_WITHIN_MS: u64 = 300_000;

/// Milliseconds between a head and its row. The heads at the start of a conversation, or at its end, thus share
/// one row, and every consumer reads the journal once for them.
const DELAY_AFTER_HEAD_MS: u64 = 1_000;

const RETRY_WITHIN_MS: u64 = 5_000;

/// How current a journal's rows in the change feed are.
#[derive(Clone, Copy, Debug, Default)]
pub struct FeedStatus {
    /// A row up to this event was confirmed in time.
    announced_up_to: Seq,
    next_row: NextRow,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum NextRow {
    #[default]
    Unneeded,
    /// It is written at this time, or earlier after a head.
    Planned(Time),
    /// It is written at this time and no earlier.
    Retry(Time),
    /// It is in flight. Another follows if a head was written in the meantime.
    Writing { is_outdated: bool },
}

impl FeedStatus {
    /// When the next row is written.
    pub const fn due_at(&self) -> Option<Time> {
        match self.next_row {
            NextRow::Planned(at) | NextRow::Retry(at) => Some(at),
            NextRow::Unneeded | NextRow::Writing { .. } => None,
        }
    }
}

/// The change to announce. The write sets its time.
pub(super) fn journal_change(id: &JournalId, seq: Seq, state: ChangeState, unit: &str) -> Change {
    Change { at: Time(0), subject: Subject::Journal(id.clone()), seq, state, unit: unit.to_owned() }
}

impl Worker {
    /// The status of a replayed journal. One that is not on the active list was announced before it became
    /// dormant, so loading it writes no row.
    pub(crate) fn adopted_feed_status(&self, journal: &OpenJournal) -> FeedStatus {
        let was_dormant = self.has_read_list && self.active_list.positions(&journal.id).is_empty();
        let covered = if was_dormant { journal.window.published() } else { Seq(0) };
        FeedStatus { announced_up_to: covered, next_row: NextRow::Unneeded }
    }

    /// Whether the journal has events that no row covers, or is an agent's open day, whose time passes.
    pub(crate) fn is_unannounced(&self, journal: &OpenJournal) -> bool {
        let is_open_day = matches!(&journal.machine, Machine::Agent(day, _) if day.is_open());
        (journal.window.last_seq() > journal.feed.announced_up_to || is_open_day)
            && journal.stage != Stage::Archiving
            && !journal.gauge.is_quarantined()
    }

    /// Sets the time of the next row, if one is needed and has none.
    pub(crate) fn plan_change_row(&self, journal: &mut OpenJournal) {
        if journal.feed.next_row == NextRow::Unneeded && self.is_unannounced(journal) {
            journal.feed.next_row = NextRow::Planned(self.jittered_time(ANNOUNCE_WITHIN_MS));
        }
    }

    /// Plans the row that follows a head.
    pub(super) fn announce_head(&mut self, journal: &mut OpenJournal) {
        if !self.is_unannounced(journal) {
            return;
        }
        let soon = self.now().plus(DELAY_AFTER_HEAD_MS);
        journal.feed.next_row = match journal.feed.next_row {
            NextRow::Unneeded => NextRow::Planned(soon),
            NextRow::Planned(at) => NextRow::Planned(at.min(soon)),
            NextRow::Writing { .. } => NextRow::Writing { is_outdated: true },
            retry @ NextRow::Retry(_) => retry,
        };
        self.set_timer(journal);
    }

    pub(crate) fn write_due_change_row(&mut self, journal: &mut OpenJournal) {
        if journal.feed.due_at().is_some_and(|at| at <= self.now()) {
            journal.feed.next_row = NextRow::Unneeded;
            self.write_change_row(journal);
        }
    }

    /// Announces the published events, unless a row covers them.
    pub(crate) fn write_change_row(&mut self, journal: &mut OpenJournal) {
        match &mut journal.feed.next_row {
            NextRow::Writing { is_outdated } => return *is_outdated = true,
            NextRow::Retry(_) => return,
            NextRow::Unneeded | NextRow::Planned(_) => {}
        }
        if !self.is_unannounced(journal) {
            return;
        }
        let seq = journal.window.published();
        if journal.window.is_behind() {
            // A former owner may have published more. The claim publishes it here too.
            self.ensure_claimed(journal);
            journal.feed.next_row = NextRow::Retry(self.jittered_time(RETRY_WITHIN_MS));
            return;
        }
        let session = journal.session();
        if seq == Seq(0) || (session.is_some() && seq <= journal.feed.announced_up_to) {
            return;
        }
        let unit = session.map_or("", |session| session.unit());
        let change = journal_change(&journal.id, seq, ChangeState::Open, unit);
        journal.feed.next_row = NextRow::Writing { is_outdated: false };
        let id = journal.id.clone();
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        self.spawn_completion(async move {
            let is_confirmed = changes::try_announce(&*rows, &*runtime, change).await;
            Completion::ChangeRowEnded(id, is_confirmed.then_some(seq))
        });
    }

    /// The write of a row has ended. `confirmed` is its seq if the store confirmed it in time.
    pub(crate) fn on_change_row(&mut self, journals: &mut Journals, id: &JournalId, confirmed: Option<Seq>) {
        let Some(journal) = journals.get_open(&JournalKey::of(id)).filter(|journal| journal.id == *id) else {
            return;
        };
        let is_outdated = journal.feed.next_row == NextRow::Writing { is_outdated: true };
        match confirmed {
            Some(seq) => {
                journal.feed = FeedStatus {
                    announced_up_to: journal.feed.announced_up_to.max(seq),
                    next_row: NextRow::Unneeded,
                };
            }
            None => journal.feed.next_row = NextRow::Retry(self.jittered_time(RETRY_WITHIN_MS)),
        }
        if is_outdated {
            self.announce_head(journal);
        }
        self.after_change(journal);
    }

    /// A time in the last fifth of `within_ms`, so that the journals of a takeover do not all write at once.
    fn jittered_time(&self, within_ms: u64) -> Time {
        let jitter = self.services.runtime.random() % u128::from(within_ms / 5);
        self.now().plus(within_ms - u64::try_from(jitter).unwrap_or(0))
    }
}
