//! Deletes copies that nobody names, and those whose time is over. After an answer that was never heard an event may still name a copy, so it is
//! asked of the session itself, and not before a day has passed. Whatever it does may be done twice.

use std::sync::Arc;
use std::time::Duration;

use super::ledger::{Noted, Why};
use super::{FileCopy, Files, FilesError};
use crate::limits;
use crate::metrics;
use crate::runtime::Runtime;
use crate::session::event::{Actor, EventKind, Notice};
use crate::session::input::{Act, ActRequest};
use crate::session::refusal::Refusal;
use crate::shard::api::{Principal, RequestError, StaffRouter};
use crate::types::file::FileId;
use crate::types::{MessageId, Seq, Time};

const DAY: u64 = 86_400_000;

/// What sweeps.
pub struct Sweeper {
    files: Files,
    router: Arc<dyn StaffRouter>,
    runtime: Arc<dyn Runtime>,
}

/// What a session says of a copy.
enum Named {
    /// This event shares it.
    By(Seq),
    /// No event does, or it was deleted.
    Nowhere,
}

impl Sweeper {
    /// Sweeps this file store.
    #[must_use]
    pub fn new(files: Files, router: Arc<dyn StaffRouter>, runtime: Arc<dyn Runtime>) -> Self {
        Self { files, router, runtime }
    }

    /// Sweeps from time to time, on one node of a cluster.
    pub async fn run(self) {
        loop {
            self.runtime.sleep(Duration::from_millis(limits::SWEEP_EVERY)).await;
            if self.router.keeps_house()
                && !self.router.journals().status().get().is_held()
                && self.router.journals().status().get().active_pause(self.runtime.now()).is_none()
                && let Err(error) = self.sweep(self.runtime.now()).await
            {
                tracing::warn!(%error, "file cleanup failed and will be retried");
            }
        }
    }

    /// Looks after everything that is due. What cannot be asked now is left for the next time.
    ///
    /// # Errors
    /// The lists cannot be read.
    pub async fn sweep(&self, now: Time) -> Result<(), FilesError> {
        for (why, last) in [(Why::Begun, now.0.saturating_sub(limits::FILE_ORPHANED)), (Why::Until, now.0)] {
            for back in 0..limits::SWEEP_DAYS.min(last / DAY + 1) {
                // Of an earlier day all of it.
                let end = if back == 0 { last } else { (last / DAY - back + 1) * DAY - 1 };
                self.sweep_day(why, Time(end), now).await?;
            }
        }
        Ok(())
    }

    async fn sweep_day(&self, why: Why, end: Time, now: Time) -> Result<(), FilesError> {
        for noted in self.files.ledger.due(why, end).await? {
            if let Err(error) = self.look_after(&noted, now).await {
                tracing::warn!(session = %noted.copy.session, %error, "cleanup of a file failed and will be retried");
            }
        }
        Ok(())
    }

    async fn look_after(&self, noted: &Noted, now: Time) -> Result<(), FilesError> {
        let unknown = |error: RequestError| FilesError::Away(error.to_string());
        match (self.named(noted.copy).await.map_err(unknown)?, noted.why) {
            (Named::By(_), Why::Begun) => {
                let keep = self.keep(noted.copy).await.map_err(unknown)?;
                return self.files.ledger.settle(noted, keep).await;
            }
            (Named::By(seq), Why::Until) => {
                self.tell(noted.copy, seq).await.map_err(unknown)?;
                metrics::files().over.inc();
            }
            (Named::Nowhere, _) => metrics::files().orphaned.inc(),
        }
        self.files.retire(noted, now).await
    }

    /// The event that shares a copy. All events are read: only then it is certain that there is none.
    async fn named(&self, copy: FileCopy) -> Result<Named, RequestError> {
        let (mut from, mut found) = (Seq(0), Named::Nowhere);
        loop {
            let page = match self.router.page(system(), copy.session, from, limits::PAGE_EVENTS).await {
                Err(RequestError::Refused(Refusal::NoSession | Refusal::Erased)) => {
                    return Ok(Named::Nowhere);
                }
                page => page?,
            };
            for event in &page.events {
                match &event.what {
                    EventKind::Notice(Notice::File { file, .. })
                        if FileId::parse(file).is_some_and(|id| id.key == copy.key) =>
                    {
                        found = Named::By(event.seq);
                    }
                    EventKind::FileGone { file, .. } if matches!(found, Named::By(seq) if seq == *file) => {
                        return Ok(Named::Nowhere);
                    }
                    _ => {}
                }
            }
            if !page.more {
                return Ok(found);
            }
            from = page.next;
        }
    }

    /// How long the session's service keeps files.
    async fn keep(&self, copy: FileCopy) -> Result<Option<u64>, RequestError> {
        let head = self.router.summary(system(), copy.session).await?.head;
        let center = self.router.center();
        Ok(center.services.get(&head.service).and_then(|service| service.files.as_ref()?.keep))
    }

    /// The conversation hears that the file is gone, if anything can still be said in it.
    async fn tell(&self, copy: FileCopy, file: Seq) -> Result<(), RequestError> {
        let id = MessageId(format!("gone-{:032x}", copy.key));
        let ask = ActRequest { by: Actor::System, id, after: Some(file), act: Act::RemoveFile { file } };
        match self.router.ask(system(), copy.session, ask).await {
            Ok(_) | Err(RequestError::Refused(Refusal::Stopped | Refusal::Erased | Refusal::NoFile)) => {
                Ok(())
            }
            Err(error) => Err(error),
        }
    }
}

fn system() -> Principal {
    Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() }
}
