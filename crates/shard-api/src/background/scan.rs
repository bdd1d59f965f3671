//! A conversation of any size, for consumers that read all of it.

use std::sync::Arc;

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::Session;
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::event::Event;

use super::{Journal, SourceError};
use crate::BoxFuture;

/// Consecutive events of a conversation; never empty.
pub type ScanPage = Arc<[Event]>;

/// Reads the page that follows a seq.
pub type ReadPage = Arc<dyn Fn(Seq) -> BoxFuture<Result<ScanPage, SourceError>> + Send + Sync>;

/// The state of a conversation, and any number of passes over the events that produced it, with redactions
/// applied. A small conversation is held in memory, so that its passes cost no reads.
pub struct Scan {
    /// The state after the last event.
    pub state: Session,
    /// Whether the events come from the record, so that no more will follow.
    pub is_archived: bool,
    pub read: ReadPage,
}

impl Scan {
    /// A scan of events that are in memory.
    #[must_use]
    pub fn of_journal(id: SessionId, journal: Journal<Event>) -> Self {
        Self::in_memory(journal.replay(id), journal)
    }

    /// Scans a journal that is already loaded.
    pub fn in_memory(state: Session, journal: Journal<Event>) -> Self {
        let events = ScanPage::from(journal.events);
        let read: ReadPage = Arc::new(move |_| Box::pin(std::future::ready(Ok(events.clone()))));
        Self { state, is_archived: journal.is_archived, read }
    }

    /// Starts a pass.
    #[must_use]
    pub fn pages(&self) -> ScanPages {
        ScanPages { read: self.read.clone(), reached: Seq(0), last: self.state.seq() }
    }

    /// Visits every event in order.
    pub async fn for_each(&self, mut visit: impl FnMut(&Event)) -> Result<(), SourceError> {
        let mut pages = self.pages();
        while let Some(page) = pages.next().await? {
            page.iter().for_each(&mut visit);
        }
        Ok(())
    }

    /// Collects the edits, unsends and retractions in one pass.
    pub async fn amendments(&self) -> Result<Amendments, SourceError> {
        let mut amendments = Amendments::default();
        self.for_each(|event| amendments.collect(event)).await?;
        Ok(amendments)
    }
}

/// One pass over a conversation.
pub struct ScanPages {
    read: ReadPage,
    reached: Seq,
    last: Seq,
}

impl ScanPages {
    /// The next page, if there is one.
    pub async fn next(&mut self) -> Result<Option<ScanPage>, SourceError> {
        if self.reached >= self.last {
            return Ok(None);
        }
        let page = (self.read)(self.reached).await?;
        let missing = || SourceError::Unreadable(format!("event {} is missing", self.reached.next()));
        self.reached = page.last().ok_or_else(missing)?.seq;
        Ok(Some(page))
    }
}
