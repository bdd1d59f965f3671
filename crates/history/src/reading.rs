//! Reads journals and records (archived journals) as decoded events, in order to open a journal, return a
//! page, or find a message id. Only events on the owner's chain are returned. The chain is the part of a
//! journal's stored rows that the owner has adopted as valid. The caller decides which events may be
//! disclosed.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::{AgentId, JournalId, Seq};
use holdfast_domain::session::event::{Actor, Event};
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::stored;
use holdfast_store::erasure::Marker;
use holdfast_store::journal::adopt::JournalRows;
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::journal::record::{RecordHead, part_key, read_part};
use holdfast_store::journal::{Unreadable, keys};
use holdfast_store::reading::{self, EndProof};
use holdfast_store::rows::{ReadError, Rows, Slice, Table};

/// Describes a request that may be a retry, so that the event of its earlier attempt can be found.
pub struct RetryLookup<'a> {
    pub request: &'a ActRequest,
    /// The values that `Event::by` can have in the sender's events. For example, an agent's event names
    /// either the agent's staff id or one of the agent's party ids in this session.
    pub authors: &'a [Actor],
}

impl RetryLookup<'_> {
    fn matching_event(&self, seq: Seq, body: &[u8]) -> Result<Option<Arc<Event>>, ReadError> {
        // Most events do not contain the request's message id, and a byte search is cheaper than decoding.
        if !self.request.ids().any(|id| contains(body, id.0.as_bytes())) {
            return Ok(None);
        }
        let found = decode_event(seq, body)?;
        Ok((self.request.has_id_of(&found) && self.authors.contains(&found.by)).then_some(found))
    }
}

/// What an agent's daily journal inherits from the previous day's journal: the reservations that were still
/// open, and unfinished work in other systems.
pub type HeldBefore = holdfast_domain::agent::CarriedOver;

/// The result of reading a journal.
pub enum OpenedJournal {
    /// The journal is not archived. The variant holds the events and the rows that mark the start of each
    /// epoch. Both lists may be empty. For an agent's journal, the variant also holds what was carried over
    /// from the previous day.
    Journal(JournalId, JournalRows, HeldBefore),
    /// The journal is archived. The flag is true if the journal's rows have not been deleted yet.
    Record(JournalId, RecordHead, bool),
    /// The journal was erased. Holds the erasure marker.
    Erased(JournalId, Marker),
}

/// Opens an agent's current day. An agent has one numbered journal per day. The search starts at the last
/// stored day number, and stops at the first day that is not archived.
///
/// # Errors
/// The store does not respond.
pub async fn open_day(rows: &dyn Rows, agent: &AgentId) -> Result<OpenedJournal, ReadError> {
    let day_key = keys::journal(&JournalId::Agent(agent.clone(), 0));
    let stored_day = reading::partition(rows, Table::RecordHeads, day_key.into(), Bytes::new()).await?;
    let stored_day = stored_day.first().and_then(|row| <[u8; 4]>::try_from(&row.value[..]).ok());
    let mut day_number = stored_day.map_or(1, u32::from_be_bytes);
    let mut carried = HeldBefore::default();
    let mut is_ahead = day_number > 1;
    loop {
        match open_journal(rows, JournalId::Agent(agent.clone(), day_number), std::mem::take(&mut carried))
            .await?
        {
            OpenedJournal::Record(_, proof, _) => {
                let day = stored::decode_agent(&proof.state).map_err(|e| ReadError(e.to_string()))?;
                carried = day.carried_over();
                day_number += 1;
            }
            // An erased day can be skipped. The newest archived day is never erased, so the search will reach
            // a later archived day and take the carried-over state from there.
            OpenedJournal::Erased(..) => day_number += 1,
            // The day's number was stored, but its first event was lost in a failover. Step back one day,
            // because the initial state must come from the previous day's record.
            OpenedJournal::Journal(_, read, _) if is_ahead && never_began(&read) => day_number -= 1,
            found @ OpenedJournal::Journal(..) => return Ok(found),
        }
        is_ahead = false;
    }
}

/// Returns true if no owner has stored the start of an epoch in the journal. Such a journal has no published
/// events.
pub fn never_began(read: &JournalRows) -> bool {
    read.epoch_starts.is_empty() && read.damage.is_none()
}

/// Reads a journal's rows, and only then checks whether the journal has been archived, as rule 5 of
/// `docs/protocol.md` requires.
///
/// # Errors
/// The store does not respond.
pub async fn open_journal(
    rows: &dyn Rows,
    id: JournalId,
    carried: HeldBefore,
) -> Result<OpenedJournal, ReadError> {
    let found = reading::open(rows, &id).await?;
    Ok(opened(id, found, carried))
}

/// Like [`open_journal`], for a conversation that is probably archived.
pub async fn open_record_or_journal(rows: &dyn Rows, id: JournalId) -> Result<OpenedJournal, ReadError> {
    let found = reading::open_archived(rows, &id).await?;
    Ok(opened(id, found, HeldBefore::default()))
}

fn opened(
    id: JournalId,
    (read, proof): (JournalRows, Option<EndProof>),
    carried: HeldBefore,
) -> OpenedJournal {
    match proof {
        None => OpenedJournal::Journal(id, read, carried),
        Some(EndProof::Erased(marker)) => OpenedJournal::Erased(id, marker),
        Some(EndProof::Record(proof)) => {
            OpenedJournal::Record(id, proof, !read.epoch_starts.is_empty() || !read.rows.is_empty())
        }
    }
}

/// Reads events from a published range of a session's journal, and applies the session's redactions.
///
/// # Errors
/// The store does not respond, or lacks a published row.
pub async fn read_events(
    store: &dyn Rows,
    id: &JournalId,
    (chain, redactions): (&Chain, &Redactions),
    range: (Seq, Seq),
    limit: usize,
) -> Result<Vec<Arc<Event>>, ReadError> {
    let rows = reading::published_events(store, id, chain, range, limit).await?;
    let mut events =
        rows.iter().map(|(seq, stored)| decode_event(*seq, &stored.body)).collect::<Result<Vec<_>, _>>()?;
    redactions.apply_shared(&mut events);
    Ok(events)
}

/// Searches the journal's events `after + 1..=last` for the event that the request produced.
///
/// # Errors
/// The store does not respond, or lacks a published row.
pub async fn find_in_journal(
    store: &dyn Rows,
    id: &JournalId,
    chain: &Chain,
    (after, last): (Seq, Seq),
    lookup: &RetryLookup<'_>,
) -> Result<Option<Arc<Event>>, ReadError> {
    let mut at = after;
    while at < last {
        let page = reading::published_events(store, id, chain, (at, last), limits::EVENTS_PER_PAGE).await?;
        let Some((end, _)) = page.last() else { return Ok(None) };
        at = *end;
        for (seq, stored) in &page {
            if let Some(found) = lookup.matching_event(*seq, &stored.body)? {
                return Ok(Some(found));
            }
        }
    }
    Ok(None)
}

/// Reads a page of an archived record: up to `limit` events, starting after the event `from`. The page also
/// ends once it reaches [`limits::PAGE_BYTES`].
///
/// # Errors
/// The store does not respond, or lacks a part of the record.
pub async fn read_record_page(
    store: &dyn Rows,
    id: &JournalId,
    parts: u32,
    (from, last): (Seq, Seq),
    limit: usize,
) -> Result<Vec<Arc<Event>>, ReadError> {
    let mut found = Vec::new();
    let mut bytes = 0;
    if from >= last {
        return Ok(found);
    }
    let (mut part, mut events) = find_part(store, id, parts, last, from.next()).await?;
    loop {
        for (seq, body) in events.into_iter().filter(|(seq, _)| *seq > from) {
            bytes += body.len();
            found.push(decode_event(seq, &body)?);
            if seq >= last || found.len() >= limit || bytes >= limits::PAGE_BYTES {
                return Ok(found);
            }
        }
        part += 1;
        events = record_part(store, id, part).await?;
    }
}

/// Finds the part of a record that holds the event `wanted`, and returns the part's number and events.
/// Interpolation usually finds the part in one or two reads. Interpolation can miss when the events vary
/// widely in size, so the search uses bisection after two reads.
async fn find_part(
    store: &dyn Rows,
    id: &JournalId,
    parts: u32,
    last: Seq,
    wanted: Seq,
) -> Result<(u32, Vec<(Seq, Vec<u8>)>), ReadError> {
    let mut parts = 1..parts + 1;
    let mut seqs = 1..last.0 + 1;
    let mut reads = 0;
    while !parts.is_empty() && seqs.contains(&wanted.0) {
        let count = u64::from(parts.end - parts.start);
        let offset =
            if reads < 2 { count * (wanted.0 - seqs.start) / (seqs.end - seqs.start) } else { count / 2 };
        let part = parts.start + offset as u32;
        let events = record_part(store, id, part).await?;
        match (events.first(), events.last()) {
            (Some((first, _)), _) if wanted < *first => (parts.end, seqs.end) = (part, first.0),
            (_, Some((end, _))) if wanted > *end => (parts.start, seqs.start) = (part + 1, end.0 + 1),
            _ => return Ok((part, events)),
        }
        reads += 1;
    }
    Err(ReadError(format!("event {wanted} of a record is missing")))
}

/// Searches a record for the request's event.
///
/// # Errors
/// The store does not respond, or lacks a part of the record.
pub async fn find_in_record(
    store: &dyn Rows,
    id: &JournalId,
    parts: u32,
    lookup: &RetryLookup<'_>,
) -> Result<Option<Arc<Event>>, ReadError> {
    for part in 1..=parts {
        for (seq, body) in record_part(store, id, part).await? {
            if let Some(found) = lookup.matching_event(seq, &body)? {
                return Ok(Some(found));
            }
        }
    }
    Ok(None)
}

pub(super) async fn record_part(
    store: &dyn Rows,
    id: &JournalId,
    part: u32,
) -> Result<Vec<(Seq, Vec<u8>)>, ReadError> {
    let slice = Slice {
        table: Table::Records,
        partition: keys::journal(id).into(),
        from: part_key(part),
        to: Some(part_key(part + 1)),
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let page = store.read(slice).await?;
    let row = page.rows.first().ok_or_else(|| ReadError(format!("part {part} of a record is missing")))?;
    read_part(&row.value).map_err(unreadable)
}

pub(super) fn decode_event(seq: Seq, body: &[u8]) -> Result<Arc<Event>, ReadError> {
    stored::decode_event(seq, body).map(Arc::new).map_err(|e| ReadError(e.to_string()))
}

pub(super) fn contains(body: &[u8], wanted: &[u8]) -> bool {
    body.windows(wanted.len()).any(|window| window == wanted)
}

fn unreadable(error: Unreadable) -> ReadError {
    ReadError(error.to_string())
}
