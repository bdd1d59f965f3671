//! The flusher thread, which commits each finished lap to the database in one transaction (a *checkpoint*),
//! and reopens the database after an error. A *lap* is one pass over half of the write-ahead log. During a
//! flush, the writer continues in the next lap.

use std::collections::btree_map;
use std::iter::Peekable;
use std::ops::Bound;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use parking_lot::{Condvar, Mutex};
use redb::{CursorError, CursorMut, Database, Durability, Error};

use super::file::database;
use super::memory::{Changes, FrozenLap};
use super::rewrite::DraftSlot;
use super::{OpenError, Shared, key, now};

/// Passes finished laps from the writer to the flusher, one at a time.
#[derive(Debug, Default)]
pub(super) struct LapHandover {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Debug, Default)]
struct State {
    lap: Option<Arc<FrozenLap>>,
    /// A read failed, after which redb is unusable until it is reopened.
    needs_reopen: bool,
    closed: bool,
}

impl LapHandover {
    pub(super) fn put(&self, lap: Arc<FrozenLap>) {
        let before = self.state.lock().lap.replace(lap);
        assert!(before.is_none(), "the previous lap must be flushed before the next is handed over");
        self.changed.notify_all();
    }

    /// Waits until the pending lap is flushed. Returns false if the flusher stopped first.
    pub(super) fn wait_until_flushed(&self) -> bool {
        let mut state = self.state.lock();
        while state.lap.is_some() && !state.closed {
            self.changed.wait(&mut state);
        }
        state.lap.is_none()
    }

    pub(super) fn is_flushed(&self) -> bool {
        self.state.lock().lap.is_none()
    }

    pub(super) fn request_reopen(&self) {
        self.state.lock().needs_reopen = true;
        self.changed.notify_all();
    }

    pub(super) fn close(&self) {
        self.state.lock().closed = true;
        self.changed.notify_all();
    }

    /// Waits for the next task. Returns `None` once the handover is closed and no work remains.
    fn next(&self) -> Option<Task> {
        let mut state = self.state.lock();
        loop {
            if state.needs_reopen {
                return Some(Task::Reopen);
            }
            if let Some(lap) = &state.lap {
                return Some(Task::Flush(lap.clone()));
            }
            if state.closed {
                return None;
            }
            self.changed.wait(&mut state);
        }
    }

    fn mark_flushed(&self) {
        self.state.lock().lap = None;
        self.changed.notify_all();
    }
}

enum Task {
    Flush(Arc<FrozenLap>),
    Reopen,
}

/// Runs until the handover is closed and empty, or the database has failed permanently.
pub(super) fn run(shared: &Shared) {
    while step_or_close(shared) {}
}

/// Flushes one lap or reopens the database. When the flusher must stop, wakes all waiters and returns false.
pub(super) fn step_or_close(shared: &Shared) -> bool {
    let task = shared.handover.next();
    let mut draft = shared.draft.lock();
    let should_continue = match task {
        None => false,
        Some(Task::Reopen) => reopen(shared, &mut draft),
        Some(Task::Flush(lap)) => flush_until_stored(shared, &lap, &mut draft),
    };
    if !should_continue {
        *draft = None;
        shared.handover.close();
    }
    should_continue
}

fn flush_until_stored(shared: &Shared, lap: &FrozenLap, draft: &mut DraftSlot) -> bool {
    let began = now();
    let mut outage = None;
    while let Err(error) = flush(shared, lap) {
        if !shared.is_transient(&error) {
            return false;
        }
        outage.get_or_insert_with(|| shared.begin_outage(&error));
        if !reopen(shared, draft) {
            return false;
        }
    }
    drop(outage);
    *draft = draft.take().map(|draft| draft.and_then(|draft| draft.apply_lap(shared, lap).map(|()| draft)));
    // New database snapshots now include the lap, so its copy in memory can be dropped. A reader holds this
    // lock while it takes a snapshot and reads the in-memory changes, so it finds the lap in at least one of
    // them.
    shared.layers.write().flushing = None;
    shared.stats.record_checkpoint(now() - began);
    shared.handover.mark_flushed();
    true
}

fn flush(shared: &Shared, lap: &FrozenLap) -> Result<(), Error> {
    let guard = shared.database.read();
    commit_lap(guard.as_ref().ok_or(Error::DatabaseClosed)?, &lap.changes, lap.lap)
}

pub(super) fn commit_lap(database: &Database, changes: &Changes, lap: u64) -> Result<(), Error> {
    let mut txn = database.begin_write()?;
    txn.set_durability(Durability::Immediate)?;
    {
        let mut rows = txn.open_table(database::ROWS_TABLE)?;
        let mut changes = changes.iter().peekable();
        while let Some((key, change)) = changes.next() {
            match change {
                Some(value) => drop(rows.insert(&key[..], &value[..])?),
                None => drop(rows.remove(&key[..])?),
            }
            if changes.peek().is_some_and(|(next, value)| value.is_some() && key::is_event_key(next)) {
                insert_run(rows.lower_bound_mut(Bound::Excluded(&key[..]))?, &mut changes)?;
            }
        }
    }
    database::checkpoint(txn, lap)
}

/// Inserts the next rows while they belong in the cursor's gap. A journal's new events usually do, and a cursor
/// builds their pages at once instead of rewriting one for each row.
fn insert_run(
    mut cursor: CursorMut<'_, &'static [u8], &'static [u8]>,
    changes: &mut Peekable<btree_map::Iter<'_, Bytes, Option<Bytes>>>,
) -> Result<(), Error> {
    while let Some((key, Some(value))) = changes.peek() {
        match cursor.insert_before(&key[..], &value[..]) {
            Ok(()) => drop(changes.next()),
            Err(CursorError::UnorderedKey) => break,
            Err(error) => return Err(error.into()),
        }
    }
    Ok(cursor.close()?)
}

/// Reopens the database, retrying until that succeeds. Returns false if it is damaged or the store closes.
fn reopen(shared: &Shared, draft: &mut DraftSlot) -> bool {
    // Opening the database removes the draft's file.
    *draft = None;
    drop(shared.database.write().take());
    loop {
        // Closing interrupts the retries. That loses nothing, because the log has all unflushed changes.
        if shared.wait_for_close(Duration::from_millis(limits::STORE_RETRY_MS)) {
            return false;
        }
        match shared.open_database() {
            Ok(database) => {
                // Clear the flag first, so that a request to reopen the new database cannot be lost.
                shared.handover.state.lock().needs_reopen = false;
                *shared.database.write() = Some(database);
                shared.stats.reopens.fetch_add(1, Ordering::Relaxed);
                return true;
            }
            Err(e @ (OpenError::Damaged { .. } | OpenError::UnsupportedFormat { .. })) => {
                (shared.options.on_fatal)(&e.to_string());
                return false;
            }
            Err(e) => tracing::error!(error = %e, "store.reopen failed; retrying"),
        }
    }
}
