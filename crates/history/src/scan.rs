//! Builds a [`Scan`]. The first pass checks the events and replays them; later passes read the same events again.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Event;
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::stored::decode_event;
use holdfast_shard_api::background::scan::ReadPage;
use holdfast_shard_api::background::{Journal, Scan, ScanPage, SourceError};
use holdfast_store::reading::{EndProof, end_proof};
use holdfast_store::rows::Rows;

use crate::journals::{Location, Sink, decoded};
use crate::reading;

/// The memory up to which a conversation's events are kept after the first pass.
const CACHED_BYTES_MAX: usize = 2 << 20;
/// The most events of a later page. Its bytes are limited too.
const PAGE_EVENTS_MAX: usize = 8 * limits::EVENTS_PER_PAGE;

/// The first pass.
pub struct Replay {
    state: Session,
    /// Empty once `bytes` exceeds [`CACHED_BYTES_MAX`].
    events: Vec<Event>,
    bytes: usize,
}

impl Sink for Replay {
    fn push(&mut self, seq: Seq, body: &[u8]) -> Result<(), SourceError> {
        let event = decoded(decode_event, seq, body)?;
        self.state.apply(&event);
        self.bytes += size_of::<Event>() + body.len();
        if self.bytes <= CACHED_BYTES_MAX {
            self.events.push(event);
        } else {
            self.events.clear();
        }
        Ok(())
    }
}

impl Replay {
    /// Starts before the first event.
    pub fn new(id: SessionId) -> Self {
        Self { state: Session::new(id), events: Vec::new(), bytes: 0 }
    }

    /// The scan of the events that were replayed from `location`.
    pub fn into_scan(self, rows: Arc<dyn Rows>, location: Location) -> Scan {
        let Self { state, mut events, .. } = self;
        let is_archived = matches!(location, Location::Record { .. });
        let redactions = if is_archived { Redactions::default() } else { state.redactions() };
        if !events.is_empty() {
            events.iter_mut().for_each(|event| redactions.apply(event));
            return Scan::in_memory(state, Journal { events, is_archived });
        }
        let id = JournalId::Session(state.id());
        let last_seq = state.seq();
        let stored = Arc::new(StoredEvents { rows, id, location, redactions, last_seq });
        let read_page: ReadPage = Arc::new(move |after| Box::pin(stored.clone().page(after)));
        Scan { state, is_archived, read_page }
    }
}

struct StoredEvents {
    rows: Arc<dyn Rows>,
    id: JournalId,
    location: Location,
    redactions: Redactions,
    last_seq: Seq,
}

impl StoredEvents {
    async fn page(self: Arc<Self>, after: Seq) -> Result<ScanPage, SourceError> {
        let events = self.events(after).await?.into_iter();
        Ok(events.filter(|event| event.seq <= self.last_seq).map(Arc::unwrap_or_clone).collect())
    }

    async fn events(&self, after: Seq) -> Result<Vec<Arc<Event>>, SourceError> {
        let rows = &*self.rows;
        let id = &self.id;
        let (parts, last) = match &self.location {
            Location::Record { parts, last } => (*parts, *last),
            Location::Journal(chain) => {
                let stored = (chain, &self.redactions);
                let error =
                    match reading::read_events(rows, id, stored, (after, self.last_seq), PAGE_EVENTS_MAX)
                        .await
                    {
                        Ok(events) => return Ok(events),
                        Err(error) => error,
                    };
                // The journal may have been archived since the first pass.
                let Some(EndProof::Record(head)) = end_proof(rows, id).await? else {
                    return Err(error.into());
                };
                (head.part_count, head.last_seq)
            }
        };
        Ok(reading::read_record_page(rows, id, parts, (after, last), PAGE_EVENTS_MAX).await?)
    }
}
