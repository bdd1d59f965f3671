//! The layout of rows in the database. All tables share one ordered map, because each map that a commit
//! touches costs additional page writes.
//!
//! A key is the table's tag, the partition key's length (2 bytes), the partition key and the clustering key,
//! so a partition is one range in clustering order. In tables with mutable rows, the value ends with the
//! write timestamp (8 bytes).

use crate::rows::Table;

/// The size of the tag and the length.
const HEADER_BYTES: usize = 3;
const TIMESTAMP_BYTES: usize = 8;

/// A table's tag. Tags are part of the storage format, and are never reused.
pub(super) const fn tag(table: Table) -> u8 {
    match table {
        Table::Cluster => 1,
        Table::Fences => 2,
        Table::Heads => 3,
        Table::Journal => 4,
        Table::ActiveSessions => 5,
        Table::Wakeups => 6,
        Table::RecordHeads => 7,
        Table::Records => 8,
        Table::RecordIndex => 9,
        Table::Config => 10,
        Table::Contacts => 11,
        Table::Workbins => 12,
        Table::ChannelAddresses => 13,
        Table::SmsParts => 14,
        Table::Changes => 15,
        Table::Statistics => 16,
        Table::Privacy => 17,
        Table::Audit => 18,
    }
}

pub(super) fn is_event_key(key: &[u8]) -> bool {
    key.first() == Some(&tag(Table::Journal))
}

/// Whether a partition key can be stored; its length must fit in two bytes.
pub(super) fn partition_fits(partition: &[u8]) -> bool {
    u16::try_from(partition.len()).is_ok()
}

/// Replaces `out` with the prefix that all rows of a partition share.
pub(super) fn write_prefix(out: &mut Vec<u8>, table: Table, partition: &[u8]) {
    out.clear();
    out.push(tag(table));
    let length = u16::try_from(partition.len()).expect("the key length was validated before queueing");
    out.extend_from_slice(&length.to_be_bytes());
    out.extend_from_slice(partition);
}

/// Replaces `out` with the key of a row.
pub(super) fn write_row_key(out: &mut Vec<u8>, table: Table, partition: &[u8], clustering: &[u8]) {
    write_prefix(out, table, partition);
    out.extend_from_slice(clustering);
}

/// The smallest key after all keys that start with `prefix`.
pub(super) fn prefix_end(prefix: &[u8]) -> Vec<u8> {
    let mut end = prefix.to_vec();
    while let Some(last) = end.pop() {
        if last < u8::MAX {
            end.push(last + 1);
            break;
        }
    }
    // The tag is below 255, so the result is never empty.
    end
}

pub(super) fn table_range(table: Table) -> std::ops::Range<[u8; 1]> {
    [tag(table)]..[tag(table) + 1]
}

/// Splits a database key into its partition and clustering keys; `None` if it is damaged.
pub(super) fn split(key: &[u8]) -> Option<(&[u8], &[u8])> {
    let length = u16::from_be_bytes(key.get(1..HEADER_BYTES)?.try_into().ok()?);
    key.get(HEADER_BYTES..)?.split_at_checked(usize::from(length))
}

/// Replaces `out` with the stored form of a row's content.
pub(super) fn encode_value(out: &mut Vec<u8>, value: &[u8], timestamp: i64) {
    out.clear();
    out.extend_from_slice(value);
    out.extend_from_slice(&timestamp.to_be_bytes());
}

/// Splits a stored value into content and timestamp. The timestamp is 0 in tables that keep none.
pub(super) fn decode_value(table: Table, stored: &[u8]) -> Option<(&[u8], i64)> {
    if !table.is_overwritable() {
        return Some((stored, 0));
    }
    let (value, stamp) = stored.split_at_checked(stored.len().checked_sub(TIMESTAMP_BYTES)?)?;
    Some((value, i64::from_be_bytes(stamp.try_into().ok()?)))
}
