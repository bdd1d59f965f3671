//! Finds the events that have ids of a channel, in the stored part of a journal or in a record.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, MessageId, Seq};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{ChannelEvent, Event};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::reading;
use holdfast_store::rows::{ReadError, Rows};

use crate::reading::{contains, decode_event, record_part};

/// The two ids that a channel event is looked up by, and the events that have them.
#[derive(Debug, Default)]
pub struct ChannelIds {
    own_id: Option<MessageId>,
    referenced_id: Option<MessageId>,
    pub duplicate_of: Option<Arc<Event>>,
    pub referenced_event: Option<Arc<Event>>,
    /// For an echo: our messages that the provider may have accepted under an id that we never learned.
    pub unconfirmed_seqs: Vec<Seq>,
    pub unconfirmed_events: Vec<Arc<Event>>,
}

impl ChannelIds {
    /// The ids of an event with the request id `id`.
    #[must_use]
    pub fn for_event(session: &Session, id: &MessageId, event: &ChannelEvent) -> Self {
        let own_id = event.kind.is_deduplicated().then(|| id.clone());
        let referenced_id = event.kind.referenced_id().cloned();
        let unconfirmed = session.echo_candidates(event);
        Self { own_id, referenced_id, unconfirmed_seqs: unconfirmed, ..Self::default() }
    }

    /// The ids that are still missing, each with whether it is the event's own. A duplicate needs no other.
    pub fn missing_ids(&self) -> impl Iterator<Item = (&MessageId, bool)> {
        let referenced = self.referenced_id.as_ref().filter(|_| self.referenced_event.is_none());
        let ids = self.own_id.iter().map(|id| (id, true)).chain(referenced.map(|id| (id, false)));
        ids.filter(|_| self.duplicate_of.is_none())
    }

    /// Keeps the event if it has one of the ids.
    pub fn keep_if_matching(&mut self, event: Arc<Event>) {
        if event.request_id.is_some() && event.request_id == self.own_id {
            self.duplicate_of = Some(event);
        } else if event.request_id.is_some() && event.request_id == self.referenced_id {
            self.referenced_event = Some(event);
        } else if self.lacks_unconfirmed(event.seq) {
            self.unconfirmed_events.push(event);
        }
    }

    /// Searches the events above `after` and up to `last`, along the chain.
    ///
    /// # Errors
    /// The store does not respond.
    pub async fn search_journal(
        &mut self,
        store: &dyn Rows,
        id: &JournalId,
        chain: &Chain,
        (mut after, last): (Seq, Seq),
    ) -> Result<(), ReadError> {
        while after < last && !self.is_complete() {
            let page =
                reading::published_events(store, id, chain, (after, last), limits::EVENTS_PER_PAGE).await?;
            // An id must never count as new because its row could not be read.
            after = page.last().ok_or_else(|| ReadError("a published event is missing".into()))?.0;
            page.iter().try_for_each(|(seq, stored)| self.keep_row_if_matching(*seq, &stored.body))?;
        }
        Ok(())
    }

    /// Searches a record, its latest part first.
    ///
    /// # Errors
    /// The store does not respond or lacks a part.
    pub async fn search_record(
        &mut self,
        store: &dyn Rows,
        id: &JournalId,
        parts: u32,
    ) -> Result<(), ReadError> {
        for part in (1..=parts).rev() {
            if self.is_complete() {
                break;
            }
            let rows = record_part(store, id, part).await?;
            rows.iter().try_for_each(|(seq, body)| self.keep_row_if_matching(*seq, body))?;
        }
        Ok(())
    }

    fn is_complete(&self) -> bool {
        self.duplicate_of.is_some()
            || self.missing_ids().next().is_none()
                && self.unconfirmed_events.len() == self.unconfirmed_seqs.len()
    }

    fn lacks_unconfirmed(&self, seq: Seq) -> bool {
        self.unconfirmed_seqs.contains(&seq) && self.unconfirmed_events.iter().all(|sent| sent.seq != seq)
    }

    /// Decodes only rows that contain one of the ids, or an unconfirmed message.
    fn keep_row_if_matching(&mut self, seq: Seq, body: &[u8]) -> Result<(), ReadError> {
        if self.lacks_unconfirmed(seq) || self.missing_ids().any(|(id, _)| contains(body, id.0.as_bytes())) {
            self.keep_if_matching(decode_event(seq, body)?);
        }
        Ok(())
    }
}
