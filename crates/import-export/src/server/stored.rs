//! Reads a record from the store without its owner, as a whole or part by part.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_store::erasure::Marker;
use holdfast_store::journal::record::{RecordHead, part_key, read_part};
use holdfast_store::journal::{Unreadable, keys};
use holdfast_store::reading::PartitionRows;
use holdfast_store::rows::{ReadError, Row, Rows, Slice, Table};

use crate::ImportedRecord;
use crate::body::{JournalBody, Piece, StoredEvent};
use crate::entry::ENTRY_BYTES_MAX;

pub(super) enum StoredRecord {
    /// No record. The journal may be open, or an import may have been interrupted.
    Missing,
    Erased(Marker),
    Record(Vec<StoredEvent>),
    TooLarge,
    Damaged(String),
}

pub(super) async fn read(rows: &dyn Rows, id: &JournalId) -> Result<StoredRecord, ReadError> {
    read_up_to(rows, id, ENTRY_BYTES_MAX).await
}

pub(super) async fn read_up_to(
    rows: &dyn Rows,
    id: &JournalId,
    bytes_max: usize,
) -> Result<StoredRecord, ReadError> {
    let damaged = |error: Unreadable| StoredRecord::Damaged(error.to_string());
    let mut found = PartitionRows::new(rows, Table::Records, keys::journal(id).into(), Bytes::new());
    let head = match found.next().await? {
        Some(first) if first.clustering.is_empty() => {
            return Ok(Marker::read(&first.value).map_or_else(damaged, StoredRecord::Erased));
        }
        Some(first) if first.clustering == part_key(0) => RecordHead::read(&first.value),
        Some(_) | None => return Ok(StoredRecord::Missing),
    };
    let head = match head {
        Ok(head) => head,
        Err(error) => return Ok(damaged(error)),
    };
    let mut parts = Vec::new();
    let mut bytes = 0;
    while parts.len() < head.part_count as usize
        && let Some(part) = found.next().await?
    {
        bytes += part.value.len();
        if bytes > bytes_max {
            return Ok(StoredRecord::TooLarge);
        }
        parts.push(part);
    }
    Ok(parse(&head, parts).unwrap_or_else(damaged))
}

pub(super) struct RecordPart {
    pub value: Bytes,
    /// As a piece that is not the last.
    pub body: JournalBody,
    pub decoded: ImportedRecord,
}

/// `None` if the part is missing or damaged.
pub(super) async fn part(
    rows: &dyn Rows,
    session: SessionId,
    number: u32,
) -> Result<Option<RecordPart>, ReadError> {
    let id = JournalId::Session(session);
    let partition = keys::journal(&id).into();
    let from = part_key(number);
    let to = number.checked_add(1).map(part_key);
    let slice =
        Slice { table: Table::Records, partition, from, to, limit: 1, bytes_max: usize::MAX, reverse: false };
    Ok(rows.read(slice).await?.rows.pop().and_then(|Row { value, .. }| {
        let events = read_part(&value).ok()?;
        let piece = Some(Piece { number, first_seq: events.first()?.0, is_last: false });
        let events = events.into_iter().map(|(_, body)| body.into()).collect();
        let body = JournalBody { piece, ..JournalBody::new(id, events) };
        Some(RecordPart { value, decoded: ImportedRecord::decode(&body).ok()?, body })
    }))
}

/// The [outline](ImportedRecord::extend_outline) of a record; `None` if a part is missing or damaged.
pub(super) async fn read_outline(
    rows: &dyn Rows,
    id: SessionId,
    part_count: u32,
) -> Result<Option<ImportedRecord>, ReadError> {
    let mut outline = ImportedRecord { id, events: Vec::new() };
    for number in 1..=part_count {
        let Some(part) = part(rows, id, number).await? else { return Ok(None) };
        outline.extend_outline(part.decoded.events);
    }
    Ok(Some(outline))
}

fn parse(head: &RecordHead, parts: Vec<Row>) -> Result<StoredRecord, Unreadable> {
    let mut events = Vec::new();
    for part in parts {
        for (seq, body) in read_part(&part.value)? {
            if seq.0 == events.len() as u64 + 1 {
                events.push(body.into());
            }
        }
    }
    if events.len() as u64 == head.last_seq.0 {
        Ok(StoredRecord::Record(events))
    } else {
        Err(Unreadable::new("record", format!("event {} is missing", events.len() + 1)))
    }
}
