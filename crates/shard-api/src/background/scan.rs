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
    pub read_page: ReadPage,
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
        let read_page: ReadPage = Arc::new(move |_| Box::pin(std::future::ready(Ok(events.clone()))));
        Self { state, is_archived: journal.is_archived, read_page }
    }

    /// Starts a pass.
    #[must_use]
    pub fn pages(&self) -> ScanPages {
        ScanPages { read_page: self.read_page.clone(), read_up_to: Seq(0), last_seq: self.state.seq() }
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
    read_page: ReadPage,
    read_up_to: Seq,
    last_seq: Seq,
}

impl ScanPages {
    /// The next page, if there is one.
    pub async fn next(&mut self) -> Result<Option<ScanPage>, SourceError> {
        if self.read_up_to >= self.last_seq {
            return Ok(None);
        }
        let page = (self.read_page)(self.read_up_to).await?;
        let missing = || SourceError::Unreadable(format!("event {} is missing", self.read_up_to.next()));
        self.read_up_to = page.last().ok_or_else(missing)?.seq;
        Ok(Some(page))
    }
}
