//! Removes deleted and replaced rows from the files, while the store keeps serving.
//!
//! redb leaves them in free pages, so the live rows are copied to a *draft*, which then replaces the database
//! by a rename. The copy and the flusher take turns, and the flusher also applies each lap to the rows that
//! are already copied. The draft thus equals the database when it replaces it, and a crash at any point
//! leaves a database that fits the log.
//!
//! Before the copy, the writer ends two laps early, and the flusher overwrites their halves of the log.

use std::ops::Bound;
use std::sync::atomic::Ordering;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use bytes::Bytes;
use redb::{Database, Error, ReadableTable as _, ReadableTableMetadata};

use super::file::database::{self, ROWS_TABLE};
use super::file::{FailStopBackend, FatalHandler};
use super::memory::FrozenLap;
use super::{Embedded, OpenError, Shared, flusher, reader};
use crate::rows::{Batch, Rows};

/// The bytes of rows that one step copies, which is the longest that a flush waits.
const COPY_BYTES_PER_STEP: usize = if cfg!(test) { 64 } else { 2 << 20 };
/// How often an idle writer is woken to end a lap.
const IDLE_WAKE_INTERVAL: Duration = Duration::from_millis(5);

/// Why the files were not rewritten. The store still has all its rows.
#[derive(Debug, thiserror::Error)]
pub enum RewriteError {
    #[error("rewriting the store needs {} MiB more free disk space", .0.div_ceil(1 << 20))]
    NoSpace(u64),
    #[error(transparent)]
    Open(#[from] OpenError),
    #[error("cannot rewrite the store: {0}")]
    Failed(#[from] Error),
}

/// The copy of a running rewrite, or why the flusher gave it up.
pub(super) type DraftSlot = Option<Result<Draft, Error>>;

#[derive(Debug)]
pub(super) struct Draft {
    database: Database,
    last_copied_key: Bytes,
}

impl Draft {
    /// Called by the flusher when the database has the lap, and before the writer can reuse its half.
    pub(super) fn apply_lap(&self, shared: &Shared, lap: &FrozenLap) -> Result<(), Error> {
        if shared.laps_to_wipe.load(Ordering::SeqCst) > 0 {
            lap.half.wipe()?;
            shared.laps_to_wipe.fetch_sub(1, Ordering::SeqCst);
        }
        let copied = lap.changes.range::<Bytes, _>(..=&self.last_copied_key);
        flusher::commit_lap(
            &self.database,
            &copied.map(|(key, row)| (key.clone(), row.clone())).collect(),
            lap.lap,
        )
    }

    /// Copies the next rows, and returns whether they were the last.
    fn copy_next(&mut self, source: &Database, progress: &mut dyn FnMut(u64, u64)) -> Result<bool, Error> {
        let rows = reader::snapshot(source)?;
        let mut rest = rows.range((Bound::Excluded(&self.last_copied_key[..]), Bound::Unbounded))?;
        let transaction = self.database.begin_write()?;
        let mut target = transaction.open_table(ROWS_TABLE)?;
        let mut end = target.upper_bound_mut(Bound::<&[u8]>::Unbounded)?;
        let mut bytes = 0;
        while bytes < COPY_BYTES_PER_STEP
            && let Some((key, value)) = rest.next().transpose()?
        {
            end.insert_before(key.value(), value.value())?;
            bytes += key.value().len() + value.value().len();
            self.last_copied_key = Bytes::copy_from_slice(key.value());
        }
        end.close()?;
        progress(target.len()?, rows.len()?);
        drop(target);
        database::checkpoint(transaction, database::applied_lap(source)?)?;
        Ok(bytes < COPY_BYTES_PER_STEP)
    }
}

impl Embedded {
    /// Blocks until no file holds a row that was deleted or replaced before the call.
    ///
    /// # Errors
    /// A second database would not fit beside the reserve, a file operation failed, or the store has closed.
    pub fn rewrite(&self) -> Result<(), RewriteError> {
        let _alone = self.shared.rewrite_lock.lock();
        let files = &self.shared.files;
        let free = files.free_bytes().map_err(Error::from)?;
        // A store that is already in its reserve must still be able to erase.
        let usable = free - self.shared.options.reserve_bytes.min(free / 2);
        match files.database_bytes().map_err(Error::from)?.saturating_sub(usable) {
            0 => self.replace_files(&mut |_, _| ()),
            missing => Err(RewriteError::NoSpace(missing)),
        }
    }

    /// `progress` receives the number of rows copied so far and the total.
    pub(super) fn replace_files(&self, progress: &mut dyn FnMut(u64, u64)) -> Result<(), RewriteError> {
        let shared = &self.shared;
        // A failed sync ends only the rewrite, until the draft is the database.
        let fatal_handler = Arc::new(OnceLock::<FatalHandler>::new());
        let result = self
            .begin_draft(fatal_handler.clone())
            .and_then(|()| Ok(self.fill_draft(&fatal_handler, progress)?));
        if result.is_err() {
            let mut draft = shared.draft.lock();
            *draft = None;
            shared.laps_to_wipe.store(0, Ordering::SeqCst);
            drop(draft);
            // If this fails too, the next start removes the file.
            let _ = shared.files.remove_draft();
        }
        result
    }

    fn begin_draft(&self, fatal_handler: Arc<OnceLock<FatalHandler>>) -> Result<(), RewriteError> {
        let shared = &self.shared;
        let mut draft = shared.draft.lock();
        let on_fatal: FatalHandler =
            Arc::new(move |message| fatal_handler.get().into_iter().for_each(|on_fatal| on_fatal(message)));
        let file = FailStopBackend { inner: shared.files.create_draft().map_err(Error::from)?, on_fatal };
        let database = database::open(file, &shared.files.name(), shared.options.cache_bytes)?;
        *draft = Some(Ok(Draft { database, last_copied_key: Bytes::new() }));
        // Two successive laps cover the whole log, and include every write so far.
        shared.laps_to_wipe.store(2, Ordering::SeqCst);
        Ok(())
    }

    fn fill_draft(
        &self,
        fatal_handler: &OnceLock<FatalHandler>,
        progress: &mut dyn FnMut(u64, u64),
    ) -> Result<(), Error> {
        let shared = &self.shared;
        while !*shared.closing.0.lock() {
            let mut slot = shared.draft.lock();
            let mut draft = slot.take().unwrap_or(Err(Error::DatabaseClosed))?;
            if shared.laps_to_wipe.load(Ordering::SeqCst) > 0 {
                *slot = Some(Ok(draft));
                drop(slot);
                drop(self.write(Batch { mutations: Vec::new() }));
                shared.wait_for_close(IDLE_WAKE_INTERVAL);
                continue;
            }
            if !draft.copy_next(shared.database.read().as_ref().ok_or(Error::DatabaseClosed)?, progress)? {
                *slot = Some(Ok(draft));
                continue;
            }
            let on_fatal = fatal_handler.get_or_init(|| shared.options.on_fatal.clone());
            // After a failure, it is unknown which database a restart would open.
            let installed = shared.files.install_draft();
            installed.inspect_err(|error| on_fatal(&format!("cannot replace the database: {error}")))?;
            let old = shared.database.write().replace(draft.database);
            // Freeing a large file takes time, for which the flusher must not wait.
            drop(slot);
            drop(old);
            return Ok(());
        }
        Err(Error::DatabaseClosed)
    }
}
