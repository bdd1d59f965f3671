//! Deletes orphaned and expired files. A file is orphaned if no event refers to it. After an interrupted
//! upload, the file's event may or may not have been stored. The sweep therefore waits a day and then checks
//! the session's events. Every step is idempotent.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{MessageId, Seq, Time};
use holdfast_domain::session::event::{Actor, EventKind, Notice};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::Runtime;
use holdfast_shard_api::{Principal, RequestError, StaffRouter};

use crate::ledger::{CleanupReason, LedgerEntry};
use crate::{FileCopy, Files, FilesError};

const DAY_MS: u64 = 86_400_000;

/// The job that cleans up the file store.
pub struct Sweeper {
    files: Files,
    router: Arc<dyn StaffRouter>,
    runtime: Arc<dyn Runtime>,
}

enum FileReference {
    Event(Seq),
    /// No event refers to the file, or a later event records the file's deletion.
    Nowhere,
}

impl Sweeper {
    /// A sweeper for this file store.
    #[must_use]
    pub fn new(files: Files, router: Arc<dyn StaffRouter>, runtime: Arc<dyn Runtime>) -> Self {
        Self { files, router, runtime }
    }

    /// Sweeps periodically. In a cluster, only one node does the work.
    pub async fn run(self) {
        loop {
            self.runtime.sleep(Duration::from_millis(limits::FILE_SWEEP_INTERVAL_MS)).await;
            if self.router.runs_housekeeping()
                && !self.router.journals().status().get().is_held()
                && self.router.journals().status().get().active_pause(self.runtime.now()).is_none()
                && let Err(error) = self.sweep(self.runtime.now()).await
            {
                tracing::warn!(%error, "file cleanup failed and will be retried");
            }
        }
    }

    /// Processes all due entries of the ledger, which lists the files that may need to be deleted. If an
    /// entry cannot be processed, the next sweep retries it.
    ///
    /// # Errors
    /// The ledger cannot be read.
    pub async fn sweep(&self, now: Time) -> Result<(), FilesError> {
        for (reason, last) in [
            (CleanupReason::UploadStarted, now.0.saturating_sub(limits::FILE_ORPHANED_AFTER_MS)),
            (CleanupReason::Expires, now.0),
        ] {
            for back in 0..limits::FILE_SWEEP_LOOKBACK_DAYS.min(last / DAY_MS + 1) {
                // On the latest day, only the entries up to `last` are due. On earlier days, all entries are
                // due.
                let end = if back == 0 { last } else { (last / DAY_MS - back + 1) * DAY_MS - 1 };
                self.sweep_day(reason, Time(end), now).await?;
            }
        }
        Ok(())
    }

    async fn sweep_day(&self, reason: CleanupReason, end: Time, now: Time) -> Result<(), FilesError> {
        for entry in self.files.ledger.due_entries(reason, end).await? {
            if let Err(error) = self.process(&entry, now).await {
                tracing::warn!(session = %entry.copy.session, %error, "cleanup of a file failed and will be retried");
            }
        }
        Ok(())
    }

    async fn process(&self, entry: &LedgerEntry, now: Time) -> Result<(), FilesError> {
        let unknown = |error: RequestError| FilesError::Unavailable(error.to_string());
        match (self.find_reference(entry.copy).await.map_err(unknown)?, entry.reason) {
            (FileReference::Event(_), CleanupReason::UploadStarted) => {
                let keep = self.retention_ms(entry.copy).await.map_err(unknown)?;
                return self.files.ledger.mark_referenced(entry, keep).await;
            }
            (FileReference::Event(seq), CleanupReason::Expires) => {
                self.record_deletion(entry.copy, seq).await.map_err(unknown)?;
                holdfast_metrics::files().deleted_expired.inc();
            }
            (FileReference::Nowhere, _) => holdfast_metrics::files().deleted_orphans.inc(),
        }
        self.files.delete_or_hide(entry, now).await
    }

    /// Finds the event that refers to a file. This reads the session's events up to the end, or up to the
    /// file's deletion.
    async fn find_reference(&self, copy: FileCopy) -> Result<FileReference, RequestError> {
        let mut from = Seq(0);
        let mut found = FileReference::Nowhere;
        loop {
            let page = match self.router.page(system(), copy.session, from, limits::EVENTS_PER_PAGE).await {
                Err(RequestError::Rejected(Rejection::NoSession | Rejection::Erased)) => {
                    return Ok(FileReference::Nowhere);
                }
                page => page?,
            };
            for event in &page.events {
                match &event.kind {
                    EventKind::Notice(Notice::File { file_id, .. })
                        if FileId::parse(file_id).is_some_and(|id| id.key == copy.key) =>
                    {
                        found = FileReference::Event(event.seq);
                    }
                    EventKind::FileDeleted { file_seq, .. } if matches!(found, FileReference::Event(seq) if seq == *file_seq) =>
                    {
                        return Ok(FileReference::Nowhere);
                    }
                    _ => {}
                }
            }
            if !page.has_more {
                return Ok(found);
            }
            from = page.next;
        }
    }

    async fn retention_ms(&self, copy: FileCopy) -> Result<Option<u64>, RequestError> {
        let head = self.router.summary(system(), copy.session).await?.head;
        let center = self.router.center();
        Ok(center.services.get(&head.service).and_then(|service| service.files.as_ref()?.keep))
    }

    /// Records the file's deletion in its conversation, if the conversation still accepts events.
    async fn record_deletion(&self, copy: FileCopy, file_seq: Seq) -> Result<(), RequestError> {
        let id = MessageId(format!("gone-{:032x}", copy.key));
        let request = ActRequest {
            by: Actor::System,
            id,
            known_seq: Some(file_seq),
            act: Act::RemoveFile { file_seq },
        };
        match self.router.act(system(), copy.session, request).await {
            Ok(_)
            | Err(RequestError::Rejected(Rejection::Stopped | Rejection::Erased | Rejection::NoFile)) => {
                Ok(())
            }
            Err(error) => Err(error),
        }
    }
}

fn system() -> Principal {
    Principal::from_actor(Actor::System)
}
