//! The rows that remain of an erased journal: the marker, which overrides every other row, and the stub in
//! place of a conversation's head. `docs/protocol.md` gives the rules.

mod inventory;
pub mod message_ids;
mod stub;

use bytes::Bytes;
use holdfast_base::codec::{Fields, Row, Store, Writer};
use holdfast_base::types::JournalId;

pub use self::inventory::Inventory;
pub use self::stub::{Stub, put_first_end, read_first_end};
use crate::journal::{Unreadable, keys};
use crate::reading::{self, EndProof};
use crate::rows::{Mutation, ReadError, Rows, Table};

/// The write timestamp of an erasure. It exceeds that of any other write.
pub const ERASURE_TIMESTAMP: i64 = i64::MAX - 1;

const VERSION: u8 = 1;

/// The permanent proof that a journal is erased. It is stored in `records` under the empty key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct Marker {
    /// The number of events in the record; 0 if there was no record.
    #[row(1)]
    pub event_count: u64,
    #[row(2)]
    pub file_count: u64,
}

impl Marker {
    /// The write that stores this marker.
    #[must_use]
    pub fn put(&self, id: &JournalId) -> Mutation {
        let mut value = Vec::new();
        Writer::<Store>::row(VERSION, &mut value, |row| row.flatten(self));
        Mutation::Put {
            table: Table::Records,
            partition: keys::journal(id).into(),
            clustering: Bytes::new(),
            value: value.into(),
            timestamp: ERASURE_TIMESTAMP,
        }
    }

    /// Decodes the row's value.
    ///
    /// # Errors
    /// The value is damaged or has a newer version.
    pub fn read(value: &[u8]) -> Result<Self, Unreadable> {
        let marker = Fields::<Store>::read(VERSION, value).and_then(|row| row.flatten());
        marker.map_err(|error| Unreadable::new("erasure marker", error))
    }
}

/// A journal's marker, if it is erased.
///
/// # Errors
/// The store does not respond.
pub async fn read_marker(rows: &dyn Rows, id: &JournalId) -> Result<Option<Marker>, ReadError> {
    Ok(reading::end_proof(rows, id).await?.and_then(|proof| match proof {
        EndProof::Erased(marker) => Some(marker),
        EndProof::Record(_) => None,
    }))
}
