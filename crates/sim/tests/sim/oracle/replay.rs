//! Guarantee P10: replaying a record's events reproduces the state that was archived with them.

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_domain::session::Session as Machine;
use holdfast_domain::session::event::Event;
use holdfast_domain::stored;
use holdfast_store::journal::keys;
use holdfast_store::journal::record::{RecordHead, part_key, read_part};
use holdfast_store::rows::Table;

use crate::store::Store;

type EncodedEvents = Vec<(Seq, Vec<u8>)>;

/// Reads a record's part 0 and its encoded events.
pub(super) fn read_parts(store: &Store, id: &JournalId) -> Result<(RecordHead, EncodedEvents), String> {
    let rows: Vec<(Bytes, Bytes)> = store.partition_rows(Table::Records, &keys::journal(id).into());
    let (first, rest) = rows.split_first().ok_or("there is no record")?;
    if first.0 != part_key(0) {
        return Err("the record has no part 0".into());
    }
    let proof = RecordHead::read(&first.1).map_err(|error| error.to_string())?;
    let mut events = Vec::new();
    for (_, part) in rest {
        events.extend(read_part(part).map_err(|error| error.to_string())?);
    }
    Ok((proof, events))
}

/// All events of a session's record, for every audience.
pub(super) fn read_record(store: &Store, id: SessionId) -> Result<Vec<Event>, String> {
    let (_, events) = read_parts(store, &JournalId::Session(id))?;
    let read =
        |(seq, body): (Seq, Vec<u8>)| stored::decode_event(seq, &body).map_err(|error| error.to_string());
    events.into_iter().map(read).collect()
}

/// Compares the replayed state with the archived one.
pub(super) fn audit(store: &Store, id: SessionId, record: &[Event]) -> Vec<String> {
    let mut machine = Machine::new(id);
    record.iter().for_each(|event| machine.apply(event));
    let archived = read_parts(store, &JournalId::Session(id)).and_then(|(proof, _)| {
        stored::decode_session(&proof.state).map_err(|error| format!("its state cannot be read: {error}"))
    });
    match archived {
        Ok(archived) if archived == machine => Vec::new(),
        Ok(_) => vec!["P10: the replayed state differs from the archived one".into()],
        Err(why) => vec![format!("P10: {why}")],
    }
}
