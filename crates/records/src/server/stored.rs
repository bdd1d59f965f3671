//! Reads a record from the store, without its owner and without decoding its events.

use bytes::Bytes;
use holdfast_core::limits;
use holdfast_core::store::erasure::Marker;
use holdfast_core::store::journal::record::{RecordHead, part_key, read_part};
use holdfast_core::store::journal::{Unreadable, keys};
use holdfast_core::store::rows::{ReadError, Row, Rows, Slice, Table};
use holdfast_core::types::JournalId;

use crate::body::StoredEvent;
use crate::entry::ENTRY_BYTES;

/// What the store holds under a journal's id.
pub(super) enum Stored {
    /// No record. The journal may be open, or an import may have been interrupted.
    Nothing,
    Erased(Marker),
    Record(Vec<StoredEvent>),
    /// It is damaged or too large.
    Unreadable(String),
}

pub(super) async fn read(rows: &dyn Rows, id: &JournalId) -> Result<Stored, ReadError> {
    let mut slice = Slice {
        table: Table::Records,
        partition: keys::journal(id).into(),
        from: Bytes::new(),
        to: None,
        limit: limits::STORE_PAGE_ROWS,
        bytes: limits::STORE_PAGE_BYTES,
        reverse: false,
    };
    let mut found: Vec<Row> = Vec::new();
    loop {
        let mut page = rows.read(slice.clone()).await?;
        found.append(&mut page.rows);
        let (Some(first), Some(last)) = (found.first(), found.last()) else { return Ok(Stored::Nothing) };
        if !page.more || first.clustering != part_key(0) {
            return Ok(parse(&found).unwrap_or_else(|error| Stored::Unreadable(error.to_string())));
        }
        if found.iter().map(|row| row.value.len()).sum::<usize>() > ENTRY_BYTES {
            return Ok(Stored::Unreadable(crate::Invalid::Large.to_string()));
        }
        slice.from = [&last.clustering[..], &[0]].concat().into();
    }
}

fn parse(rows: &[Row]) -> Result<Stored, Unreadable> {
    let (head, parts) = match rows {
        [first, ..] if first.clustering.is_empty() => return Marker::read(&first.value).map(Stored::Erased),
        [first, parts @ ..] if first.clustering == part_key(0) => (RecordHead::read(&first.value)?, parts),
        _ => return Ok(Stored::Nothing),
    };
    let mut events = Vec::new();
    for part in parts.iter().take(head.parts as usize) {
        for (seq, body) in read_part(&part.value)? {
            if seq.0 == events.len() as u64 + 1 {
                events.push(body.into());
            }
        }
    }
    if events.len() as u64 == head.last.0 {
        Ok(Stored::Record(events))
    } else {
        Err(Unreadable::new("record", format!("event {} is missing", events.len() + 1)))
    }
}
