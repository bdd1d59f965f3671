//! The change feed: rows that announce that a journal or a contact item has changed. A row carries no
//! content, so a consumer must read the journal or item itself. The rules are in `docs/protocol.md`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `row` | A change and its stored form |
//! | `write` | Stores a change so that no consumer can miss it |
//! | `scan` | Reads a range of the feed once; deletes expired partitions |
//! | `reader` | Follows the feed |
//! | `lists` | Walks all records or items, for a backfill or a rebuild |

mod lists;
mod reader;
mod row;
mod scan;
#[cfg(test)]
mod tests;
mod write;

pub use lists::{ListEntry, ListWalk, MonthlyList, list_item};
pub use reader::{FeedBatch, FeedCursor, FeedReader};
pub use row::{Change, ChangeState, Subject};
pub use scan::{ExpiryError, FeedScan, delete_expired};
pub use write::{announce, try_announce};

/// The store must confirm a row within this many milliseconds. Otherwise, the writer stores a new row.
pub const CONFIRM_WITHIN_MS: u64 = 30_000;

/// The longest that a row may take to appear, in milliseconds after the time in its key: [`CONFIRM_WITHIN_MS`], plus 90
/// seconds for the difference between two nodes' clocks.
pub const SETTLED_AFTER_MS: u64 = 120_000;

/// How long rows are kept, in milliseconds.
pub const RETENTION_MS: u64 = 35 * DAY_MS;

const DAY_MS: u64 = 86_400_000;
