//! The stored wake-up times of a shard's dormant journals: writes them, reads those that are due, and deletes
//! them once another row records the journal (rule 20).

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Time};
use holdfast_store::journal::{keys, lists};
use holdfast_store::reading::{self, WakeupScan};
use holdfast_store::rows::{Mutation, ReadError, Rows, Table};

use crate::services::recovery::RecoveryQueue;
use crate::worker::journal::Journals;
use crate::worker::{Completion, JournalKey, Worker};

impl Worker {
    pub(crate) fn read_wakeups(&mut self) {
        let rows = self.services.rows.clone();
        let shard = self.shard;
        let now = self.wall_clock();
        let recovery = self.services.recovery.clone();
        let from = self.wakeup_cursor.clone();
        self.spawn_completion(async move {
            Completion::WakeupPage(match from {
                None => read_from_mark(&*rows, &recovery, shard, now).await,
                Some(from) => reading::due_wakeups(&*rows, shard, from, now)
                    .await
                    .map(|due| WakeupPage { mark: None, due }),
            })
        });
    }

    /// Opens the journals that are due, one page at a time. Each wake-up stays until another row records its
    /// journal.
    pub(crate) fn on_wakeups(&mut self, journals: &mut Journals, result: Result<WakeupPage, ReadError>) {
        let Ok(WakeupPage { mark, due: WakeupScan { due, next_due_at: next, next_key: from } }) = result
        else {
            self.next_wakeup_at = Some(self.wall_clock().plus(limits::RESEND_INTERVAL_MS));
            return;
        };
        self.wake_mark = mark.or(self.wake_mark);
        let next =
            if due.len() >= limits::WAKEUPS_PER_PAGE { Some(self.wall_clock().plus(10)) } else { next };
        // The page lacks journals that went dormant while it was read.
        next.into_iter().for_each(|at| self.schedule_wakeup(at));
        self.wakeup_cursor = Some(from);
        for (at, id) in due {
            if matches!(id, JournalId::Agent(..)) {
                // A day is never dormant, so this is a postponed deletion (rule B7).
                let delete = lists::delete_wakeup(self.shard, at, &id, self.stamps.next_stamp());
                self.write_best_effort(vec![delete]);
                self.read_earlier_day(id, false);
                continue;
            }
            self.fired_wakeups.entry(JournalKey::of(&id)).or_default().push(at);
            self.on_woken(journals, id);
        }
    }

    /// The time under which to store a wake-up: not before the read position, because earlier rows are never
    /// read again, whatever the clock says. `None` while that position is unknown, and the journal must stay
    /// open.
    pub(crate) fn wake_row_time(&self, wake: Option<Time>) -> Option<Option<Time>> {
        let (Some(at), Some(mark), Some(from)) = (wake, self.wake_mark, &self.wakeup_cursor) else {
            return wake.is_none().then_some(None);
        };
        Some(Some(at.max(mark).max(keys::wakeup_time(from).plus(1))))
    }

    /// The wake-up's row. The first in an epoch also writes the mark, so that a stale owner's mark from a
    /// fast clock cannot hide it.
    pub(crate) fn wake_rows(&mut self, id: &JournalId, wake: Option<Time>) -> Vec<Mutation> {
        let (Some(at), Some(mark)) = (wake, self.wake_mark) else { return Vec::new() };
        let mut rows = vec![lists::put_wakeup(self.shard, at, id, self.stamps.next_stamp())];
        if !self.has_stored_wake_mark {
            rows.push(lists::mark_wakeups(self.shard, mark, self.stamps.next_stamp()));
        }
        rows
    }

    /// Deletes the wake-ups of a journal that the active list or a later wake-up (`kept`) now records.
    pub(crate) fn delete_wakeups(&mut self, id: &JournalId, kept: Option<Time>) {
        let Some(times) = self.fired_wakeups.remove(&JournalKey::of(id)) else { return };
        let mut deletes = Vec::new();
        for at in times.into_iter().filter(|at| Some(*at) != kept) {
            deletes.push(lists::delete_wakeup(self.shard, at, id, self.stamps.next_stamp()));
        }
        if deletes.is_empty() {
            return;
        }
        self.wakeups_deleted += deletes.len();
        if self.wakeups_deleted >= limits::WAKEUPS_MARK_STEP_MIN {
            deletes.extend(self.advance_wake_mark());
        }
        // A lost delete only causes one needless wake-up.
        self.write_best_effort(deletes);
    }

    /// Advances the mark past the handled wake-ups, but not past one that has fired and is still stored.
    fn advance_wake_mark(&mut self) -> Option<Mutation> {
        self.wakeups_deleted = 0;
        let read = keys::wakeup_time(self.wakeup_cursor.as_ref()?);
        let waiting = self.fired_wakeups.values().flatten().min().copied();
        let low = waiting.map_or(read, |at| at.min(read));
        if self.wake_mark.is_none_or(|mark| low <= mark) {
            return None;
        }
        self.wake_mark = Some(low);
        Some(lists::mark_wakeups(self.shard, low, self.stamps.next_stamp()))
    }

    /// When to read the next page of wake-ups: never while journals of the last one wait to be loaded.
    pub(crate) fn next_wakeup_read(&self) -> Option<Time> {
        self.next_wakeup_at.filter(|_| !self.woken.has_backlog())
    }

    /// A new wake-up was stored.
    pub(crate) fn schedule_wakeup(&mut self, at: Time) {
        self.next_wakeup_at = Some(self.next_wakeup_at.map_or(at, |known| known.min(at)));
    }
}

/// One page of wake-ups. The first also has the mark.
pub(crate) struct WakeupPage {
    mark: Option<Time>,
    due: WakeupScan,
}

async fn read_from_mark(
    rows: &dyn Rows,
    recovery: &RecoveryQueue,
    shard: u16,
    now: Time,
) -> Result<WakeupPage, ReadError> {
    let permit = recovery.mark_permit().await;
    let mark = reading::mark(rows, Table::Wakeups, shard).await?;
    drop(permit);
    let _permit = recovery.read_permit().await;
    let due = mark.as_ref().map_or(Time(0), keys::wakeup_time);
    let found = reading::due_wakeups(rows, shard, mark.unwrap_or(reading::KEY_AFTER_MARK), now).await?;
    Ok(WakeupPage { mark: Some(due), due: found })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use holdfast_runtime::{Runtime, SystemRuntime, mpsc};
    use holdfast_store::journal::Epoch;
    use holdfast_store::rows::FenceKey;
    use holdfast_store::rows::embedded::{Options, open};

    use super::*;
    use crate::fence::{CheckPace, FenceChecks};
    use crate::services::local::NoRemoteShards;
    use crate::start::create_services;
    use crate::worker::WorkerServices;

    #[tokio::test]
    async fn a_wakeup_stored_during_a_read_of_wakeups_still_fires() {
        let folder = tempfile::tempdir().unwrap();
        let rows = open(Options { reserve_bytes: 0, ..Options::new(folder.path()) }).unwrap();
        let runtime: Arc<dyn Runtime> = SystemRuntime::start();
        let services = create_services(
            (runtime.clone(), rows.clone()),
            (1, [0; 32]),
            Arc::new(NoRemoteShards),
            Default::default(),
        )
        .await
        .unwrap();
        let fence_checks =
            FenceChecks::start(&runtime, rows, FenceKey { generation: 1, number: 1 }, CheckPace::default());
        let (_sender, inbox) = mpsc::channel(1);
        let mut worker =
            Worker::new(WorkerServices { node_services: services, fence_checks }, 0, Epoch::new(1, 1), inbox);
        let later = |worker: &Worker, millis| worker.now().plus(millis);
        let soon = later(&worker, 60_000);
        let late = later(&worker, 90_000);
        for next in [None, Some(late)] {
            worker.next_wakeup_at = None;
            worker.schedule_wakeup(soon);
            let found = WakeupScan { due: Vec::new(), next_due_at: next, next_key: reading::KEY_AFTER_MARK };
            worker.on_wakeups(&mut Journals::default(), Ok(WakeupPage { mark: None, due: found }));
            assert_eq!(worker.next_wakeup_at, Some(soon));
        }
    }
}
