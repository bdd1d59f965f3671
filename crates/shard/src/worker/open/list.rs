//! The shard's active list (rule 20): its journals, the positions of their rows, and the mark where reading
//! starts. A row is never deleted before its replacement is stored and checked.

use std::time::Duration;

use futures_util::future::{OptionFuture, select};
use holdfast_base::limits;
use holdfast_base::types::JournalId;
use holdfast_history::reading::{self as history, OpenedJournal};
use holdfast_runtime::oneshot;
use holdfast_store::journal::lists::{self, ListPosition};
use holdfast_store::journal::window::WriteProgress;
use holdfast_store::reading::{self, ActiveRows};
use holdfast_store::rows::{Batch, Mutation, ReadError, Rows, Table, WriteError};

use crate::services::recovery::{RecoveryPermit, RecoveryQueue};
use crate::worker::journal::{JournalState, Journals};
use crate::worker::publish::Replacement;
use crate::worker::{Completion, JournalKey, Worker, archive, backoff};

/// The longest that a follower lets the listed journals go first. Its request times out after ten seconds.
const FOLLOWER_DELAY_MAX: Duration = Duration::from_secs(4);

/// New rows for listed journals, retried until they are known to be stored.
#[derive(Debug)]
pub(crate) struct Relisting {
    rows: Vec<(JournalId, ListPosition)>,
    batch: Batch,
    tries: u32,
}

impl Worker {
    /// Reads the shard's active list after a takeover.
    pub(crate) fn begin_list_read(&mut self, is_retry: bool) {
        let delay = is_retry.then(|| self.services.runtime.sleep(backoff(0)));
        let rows = self.services.rows.clone();
        let recovery = self.services.recovery.clone();
        let shard = self.shard;
        self.spawn_completion(async move {
            OptionFuture::from(delay).await;
            Completion::ActiveListRead(read_active_list(&*rows, &recovery, shard).await)
        });
    }

    pub(crate) fn on_active_list(&mut self, journals: &mut Journals, result: Result<ActiveRows, ReadError>) {
        let active = match result {
            Ok(active) => active,
            Err(error) => {
                tracing::warn!(shard = self.shard, error = %error, "could not read the active list; retrying");
                return self.begin_list_read(true);
            }
        };
        let later = |(position, _): &(ListPosition, JournalId)| position.epoch > self.epoch;
        if active.mark.epoch > self.epoch || active.rows.iter().any(later) {
            tracing::error!(shard = self.shard, "a newer owner wrote the active list: this node was evicted");
            self.is_evicted = true;
            return;
        }
        if active.undecodable_rows > 0 {
            tracing::error!(shard = self.shard, "rows of the active list cannot be read");
        }
        self.services.takeover_log.record_list_read(self.shard, self.epoch, active.session_count());
        self.active_list.add_stored_rows(active.mark, &active.rows, active.undecodable_rows == 0);
        for (_, id) in active.rows {
            // A journal that a request opened in the meantime may already have a row of this epoch.
            self.confirm_listing(journals, &id);
            self.unopened_journals.push((id, self.services.recovery.count_pending()));
        }
        // The last is opened first: conversations, whose timers customers notice, from the newest.
        self.unopened_journals.sort_by_key(|(id, _)| matches!(id, JournalId::Session(_)));
        self.has_read_list = true;
        self.open_next_listed();
        // Dormant journals are less urgent than active ones.
        self.schedule_wakeup(self.wall_clock().plus(limits::DORMANT_SCAN_DELAY_MS));
    }

    /// Whether the active list, or a journal on it, still waits to be read.
    pub(crate) fn is_recovering(&self) -> bool {
        !self.has_read_list || !self.unopened_journals.is_empty()
    }

    /// A permit to read a journal for its followers. During a takeover they would fill the queue for permits,
    /// ahead of the lists and wake-ups that timers depend on. Most of their journals are listed anyway.
    pub(super) fn follower_permit(&mut self) -> impl Future<Output = Option<RecoveryPermit>> + Send + use<> {
        let recovered = self.is_recovering().then(|| {
            let (reply, recovered) = oneshot::channel();
            self.recovery_waiters.retain(|waiter| !waiter.is_closed());
            self.recovery_waiters.push(reply);
            select(recovered, self.services.runtime.sleep(FOLLOWER_DELAY_MAX))
        });
        let recovery = self.services.recovery.clone();
        async move {
            OptionFuture::from(recovered).await;
            recovery.read_permit().await
        }
    }

    /// Opens the listed journals one at a time as permits arrive, so that requests are not delayed. A request
    /// opens its journal immediately.
    pub(crate) fn open_next_listed(&mut self) {
        if !self.unopened_journals.is_empty() && !self.is_awaiting_permit {
            self.is_awaiting_permit = true;
            let permit = self.services.recovery.read_permit();
            self.spawn_completion(async move { Completion::ListedPermit(permit.await) });
        }
        self.notify_recovered();
    }

    pub(crate) fn on_listed_permit(&mut self, journals: &mut Journals, permit: Option<RecoveryPermit>) {
        self.is_awaiting_permit = false;
        while let Some((id, _)) = self.unopened_journals.pop() {
            let key = JournalKey::of(&id);
            let is_current = match journals.get(&key) {
                None | Some(JournalState::Queued(_)) => {
                    self.load(journals, key, Some(id), permit);
                    break;
                }
                Some(JournalState::Loading(_)) => false,
                Some(JournalState::Open(journal)) => journal.id == id,
            };
            // A request loads an agent's current day. The list may name an earlier one, which a previous owner
            // did not finish archiving.
            if !is_current && matches!(id, JournalId::Agent(..)) {
                self.read_earlier_day(id, false);
            }
        }
        self.open_next_listed();
    }

    pub(crate) fn read_earlier_day(&mut self, id: JournalId, is_retry: bool) {
        let rows = self.services.rows.clone();
        let recovery = self.services.recovery.clone();
        self.spawn_completion(async move {
            let _permit = if is_retry { recovery.retry_permit().await } else { None };
            let read = history::open_journal(&*rows, id.clone(), Default::default()).await;
            Completion::EarlierDayRead(id, read)
        });
    }

    pub(crate) fn on_earlier_day(&mut self, id: JournalId, result: Result<OpenedJournal, ReadError>) {
        match result {
            Ok(OpenedJournal::Record(id, proof, _)) => self.finish_archiving(id, &proof),
            Ok(OpenedJournal::Erased(id, marker)) => self.unlist_erased(id, marker),
            // It is the current day.
            Ok(OpenedJournal::Journal(..)) => {}
            Err(_) => self.read_earlier_day(id, true),
        }
    }

    pub(crate) fn new_list_row(&mut self, id: &JournalId) -> (ListPosition, Mutation) {
        let at = self.stamps.allocate_position();
        self.active_list.insert(at.0, id);
        (at.0, lists::list(self.shard, id, at))
    }

    pub(crate) fn list_deletes(&mut self, id: &JournalId, positions: Vec<ListPosition>) -> Vec<Mutation> {
        positions
            .into_iter()
            .map(|position| lists::unlist(self.shard, id, position, self.stamps.next_stamp()))
            .collect()
    }

    /// If this owner has stored a row for an open journal, the next fence check lets it replace the earlier
    /// owners' rows and the wake-ups. A row that is still being written replaces nothing (rule 20).
    pub(crate) fn confirm_listing(&mut self, journals: &mut Journals, id: &JournalId) {
        let journal = journals.get_open(&JournalKey::of(id));
        if journal.is_some_and(|journal| {
            journal.id == *id && journal.window.listing_progress() == WriteProgress::Stored
        }) {
            // The highest row may belong to an unfinished relisting.
            let lowest = self.active_list.positions(id).iter().find(|position| position.epoch == self.epoch);
            self.replacements.extend(lowest.map(|position| Replacement::ByRow(id.clone(), *position)));
        }
    }

    /// The journal's row at `position` is stored and a later fence check was clean, so the rows that it
    /// replaces may be deleted.
    pub(crate) fn on_listing_confirmed(&mut self, id: &JournalId, position: ListPosition) {
        let old = self.active_list.remove_replaced(id, position);
        if !old.is_empty() {
            self.delete_list_rows(id, old);
            self.maintain_list();
        }
        self.delete_wakeups(id, None);
    }

    /// Deletes obsolete rows, with retries. A leftover row would be read by every later owner, and name a
    /// session that may have ended long ago.
    pub(crate) fn delete_list_rows(&mut self, id: &JournalId, positions: Vec<ListPosition>) {
        if positions.is_empty() {
            return;
        }
        let deletes = self.list_deletes(id, positions);
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        self.spawn_completion(async move {
            archive::write_until_stored(&*rows, &*runtime, deletes).await;
            Completion::Nothing
        });
    }

    /// Keeps the list fast to read: relists the journals that hold back its mark, and advances the mark.
    pub(crate) fn maintain_list(&mut self) {
        let ids = self.active_list.entries_to_relist(limits::RELISTS_PER_DELETE);
        if !ids.is_empty() {
            let mut rows = Vec::new();
            let mut mutations = Vec::new();
            for id in ids {
                let (position, row) = self.new_list_row(&id);
                rows.push((id, position));
                mutations.push(row);
            }
            self.relist(Relisting { rows, batch: Batch { mutations }, tries: 0 });
        }
        if let Some(mark) = self.active_list.advance_mark(self.stamps.next_position()) {
            let timestamp = self.stamps.next_stamp();
            // A lost mark only makes the next read longer.
            self.write_best_effort(vec![lists::mark_active(self.shard, mark, timestamp)]);
        }
    }

    fn relist(&mut self, relisting: Relisting) {
        let write = self.services.rows.write(relisting.batch.clone());
        let pause = (relisting.tries > 0).then(|| self.services.runtime.sleep(backoff(relisting.tries)));
        self.spawn_completion(async move {
            OptionFuture::from(pause).await;
            let result = write.await;
            Completion::Relisted(relisting, result)
        });
    }

    pub(crate) fn on_relisted(&mut self, mut relisting: Relisting, result: Result<(), WriteError>) {
        match result {
            Ok(()) => {
                self.replacements.extend(
                    relisting.rows.into_iter().map(|(id, position)| Replacement::ByRow(id, position)),
                );
            }
            // Retry the same rows at the same positions.
            Err(_) => {
                relisting.tries += 1;
                self.relist(relisting);
            }
        }
    }
}

async fn read_active_list(
    rows: &dyn Rows,
    recovery: &RecoveryQueue,
    shard: u16,
) -> Result<ActiveRows, ReadError> {
    let permit = recovery.mark_permit().await;
    let mark = reading::mark(rows, Table::ActiveSessions, shard).await?;
    drop(permit);
    recovery.read_list(recovery.read_permit().await, reading::active_list_from(rows, shard, mark)).await
}
