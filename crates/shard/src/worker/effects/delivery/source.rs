//! Reads the published events that an attempt needs: from memory if they are recent, and else from the store.
//! Unlike a client's page, this does not make anybody count as present.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{JournalId, PartyId, Seq};
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::session::{Reader, Session};
use holdfast_history::reading;
use holdfast_shard_api::messaging::delivery::{Author, Deferral, Outcome};
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::rows::{ReadError, Rows};

use crate::worker::Worker;
use crate::worker::journal::{JournalEvent, OpenJournal};

/// The events of a session as of the start of an attempt.
pub(super) struct EventSource {
    rows: Arc<dyn Rows>,
    id: JournalId,
    chain: Chain,
    redactions: Redactions,
    /// The latest published events, without gaps.
    recent: Vec<Arc<Event>>,
    published: Seq,
}

impl Worker {
    pub(super) fn event_source(&self, journal: &OpenJournal) -> EventSource {
        let published = journal.window.published();
        let recent = journal.recent.iter().take_while(|recent| recent.seq <= published);
        let recent = recent.filter_map(|recent| match &recent.item {
            JournalEvent::Session(event) => Some(event.clone()),
            JournalEvent::Agent(_) => None,
        });
        let rows = self.services.rows.clone();
        let id = journal.id.clone();
        let chain = journal.chain.clone();
        EventSource { rows, id, chain, redactions: journal.redactions(), recent: recent.collect(), published }
    }
}

impl EventSource {
    /// The first of the events above `after` and at or below `last`: at least one if there is any, and at
    /// most `limit`.
    pub(super) async fn page(
        &self,
        (after, last): (Seq, Seq),
        limit: usize,
    ) -> Result<Vec<Arc<Event>>, ReadError> {
        let last = last.min(self.published);
        if after >= last {
            return Ok(Vec::new());
        }
        if self.recent.first().is_some_and(|first| first.seq <= after.next()) {
            let wanted = self.recent.iter().filter(|event| event.seq > after && event.seq <= last);
            return Ok(wanted.take(limit).cloned().collect());
        }
        let stored = (&self.chain, &self.redactions);
        let page = reading::read_events(&*self.rows, &self.id, stored, (after, last), limit).await?;
        if page.is_empty() { Err(ReadError(format!("event {} is missing", after.next()))) } else { Ok(page) }
    }

    pub(super) async fn range(&self, mut after: Seq, last: Seq) -> Result<Vec<Arc<Event>>, ReadError> {
        let mut events = Vec::new();
        loop {
            let page = self.page((after, last), limits::EVENTS_PER_PAGE).await?;
            let Some(end) = page.last() else { return Ok(events) };
            after = end.seq;
            events.extend(page);
        }
    }

    pub(super) async fn event(&self, seq: Seq) -> Result<Arc<Event>, ReadError> {
        let page = self.page((Seq(seq.0.saturating_sub(1)), seq), 1).await?;
        page.into_iter().next().ok_or_else(|| ReadError(format!("event {seq} is not published")))
    }

    /// The present parties that the reader sees, and the authors of these events.
    pub(super) async fn authors(
        &self,
        session: &Session,
        reader: &Reader,
        events: &[Arc<Event>],
    ) -> Result<BTreeMap<PartyId, Author>, ReadError> {
        let present = session.parties().map(|(party, _)| party).filter(|party| reader.admits(party.audience));
        let mut authors: BTreeMap<_, _> =
            present.map(|party| (party.id, Author { role: party.role, nick: party.nick.clone() })).collect();
        let wrote =
            events.iter().filter_map(|event| if let Actor::Party(id) = event.by { Some(id) } else { None });
        let missing: BTreeSet<PartyId> = wrote.filter(|id| !authors.contains_key(id)).collect();
        let mut after = Seq(0);
        while missing.iter().any(|id| !authors.contains_key(id)) {
            let page = self.page((after, self.published), limits::EVENTS_PER_PAGE).await?;
            let Some(end) = page.last() else { break };
            after = end.seq;
            page.iter().for_each(|event| add_name(&mut authors, &missing, event));
        }
        Ok(authors)
    }
}

fn add_name(authors: &mut BTreeMap<PartyId, Author>, missing: &BTreeSet<PartyId>, event: &Event) {
    match (&event.kind, &event.by) {
        (EventKind::Joined(party), _) if missing.contains(&party.id) => {
            authors.insert(party.id, Author { role: party.role, nick: party.nick.clone() });
        }
        (EventKind::Notice(Notice::NickChanged(nick)), Actor::Party(party)) if missing.contains(party) => {
            authors.entry(*party).and_modify(|author| author.nick.clone_from(nick));
        }
        _ => {}
    }
}

pub(super) fn read_failure_outcome(error: &ReadError) -> Outcome {
    tracing::debug!(%error, "could not read the events of a delivery; retrying");
    Outcome::Deferred { cause: Deferral::Busy, wait: Duration::from_millis(limits::RESEND_INTERVAL_MS) }
}
