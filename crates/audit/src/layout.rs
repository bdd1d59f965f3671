//! The rows of the table `audit`.
//!
//! | Partition | Clustering | Content |
//! |---|---|---|
//! | `change` + start of a UTC day | Time and id | An entry |
//! | `access` + start of a quarter hour | Time and id | An entry |
//! | `object` + session or contact id | Time and id | A copy of an entry that names this id |
//! | `periods` + `change` or `access` | Start of a period | Nothing; it lists the partitions that have entries |
//! | `running` + a node | Time and id | Nothing; the node has started and not stopped cleanly |

use std::collections::BTreeSet;

use bytes::Bytes;
use holdfast_base::types::{SessionId, Time};
use holdfast_store::rows::{Batch, Mutation, ReadError, Row, Rows, Slice, Table};

use crate::{Class, Entry};

/// The write timestamp of every row, because a key has only one content. A delete wins at equal timestamps.
const WRITE_TIMESTAMP: i64 = 1;

const QUARTER_HOUR_MS: u64 = 900_000;
const DAY_MS: u64 = 86_400_000;

const READ_BYTES_MAX: usize = 1 << 20;

/// An entry's time and id, which order the whole log.
pub(crate) type Position = u128;

pub(crate) const fn position(at: Time, id: u64) -> Position {
    (at.0 as u128) << 64 | id as u128
}

pub(crate) const fn time_of(position: Position) -> Time {
    Time((position >> 64) as u64)
}

fn clustering_key(position: Position) -> Bytes {
    Bytes::copy_from_slice(&position.to_be_bytes())
}

pub(crate) fn position_of(row: &Row) -> Result<Position, ReadError> {
    let key = <[u8; 16]>::try_from(&row.clustering[..]);
    key.map(Position::from_be_bytes)
        .map_err(|_| ReadError("the audit log has a row with an invalid key".into()))
}

/// The entry in a row; `None`, after a warning, if it cannot be decoded.
pub(crate) fn decode_entry(row: &Row) -> Option<Entry> {
    let entry = Entry::from_bytes(&row.value);
    entry.inspect_err(|error| tracing::warn!(%error, "skipped an unreadable audit entry")).ok()
}

impl Class {
    pub(crate) const ALL: [Self; 2] = [Self::Change, Self::Access];

    const fn name(self) -> &'static [u8] {
        match self {
            Self::Change => b"change",
            Self::Access => b"access",
        }
    }

    /// The start of the day or quarter hour that contains a time.
    pub(crate) const fn period_start(self, at: Time) -> Time {
        let length = match self {
            Self::Change => DAY_MS,
            Self::Access => QUARTER_HOUR_MS,
        };
        Time(at.0 - at.0 % length)
    }

    pub(crate) fn partition(self, period: Time) -> Bytes {
        [self.name(), &period.0.to_be_bytes()].concat().into()
    }

    pub(crate) fn periods_partition(self) -> Bytes {
        [b"periods".as_slice(), self.name()].concat().into()
    }
}

pub(crate) fn object_partition(id: SessionId) -> Bytes {
    [b"object".as_slice(), &id.0].concat().into()
}

pub(crate) fn running_partition(node: &str) -> Bytes {
    [b"running".as_slice(), node.as_bytes()].concat().into()
}

/// Up to `limit` rows with positions in `range`, newest first, and whether there are more.
pub(crate) async fn read_newest(
    rows: &dyn Rows,
    partition: Bytes,
    range: std::ops::Range<Position>,
    limit: usize,
) -> Result<(Vec<Row>, bool), ReadError> {
    if range.is_empty() {
        return Ok((Vec::new(), false));
    }
    let from = clustering_key(range.start);
    let to = Some(clustering_key(range.end));
    let slice =
        Slice { table: Table::Audit, partition, from, to, limit, bytes_max: READ_BYTES_MAX, reverse: true };
    let page = rows.read(slice).await?;
    Ok((page.rows, page.has_more))
}

/// The rows of these entries, their copies and their periods. Writing it again changes nothing.
pub(crate) fn batch(entries: &[Entry]) -> Batch {
    let periods: BTreeSet<_> =
        entries.iter().map(|entry| (entry.class, entry.class.period_start(entry.at))).collect();
    let listed =
        |(class, period): (Class, Time)| put(class.periods_partition(), position(period, 0), Bytes::new());
    let mut mutations: Vec<Mutation> = periods.into_iter().map(listed).collect();
    for entry in entries {
        let own = entry.class.partition(entry.class.period_start(entry.at));
        let value = Bytes::from(entry.to_bytes());
        let partitions = std::iter::once(own).chain(entry.mentioned_ids().map(object_partition));
        mutations
            .extend(partitions.map(|partition| put(partition, position(entry.at, entry.id), value.clone())));
    }
    Batch { mutations }
}

pub(crate) fn put(partition: Bytes, at: Position, value: Bytes) -> Mutation {
    Mutation::Put {
        table: Table::Audit,
        partition,
        clustering: clustering_key(at),
        value,
        timestamp: WRITE_TIMESTAMP,
    }
}

pub(crate) fn delete(partition: Bytes, at: Position) -> Mutation {
    Mutation::Delete {
        table: Table::Audit,
        partition,
        clustering: clustering_key(at),
        timestamp: WRITE_TIMESTAMP,
    }
}
