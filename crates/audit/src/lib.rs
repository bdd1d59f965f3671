//! Holdfast's stored audit log: who did what to which object, and how it ended.
//!
//! Workspace dependencies: only the layers up to `store`. Start at `log.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | `entry` | What is recorded, and its stored form |
//! | `layout` | The partitions and keys of the table `audit` |
//! | `queue` | The entries that a node has not stored yet |
//! | `log` | A node's writer, [`AuditLog`] |
//! | `query` | Filtered pages, newest first |
//! | `maintenance` | Expiry, and restoring exported entries |

use holdfast_base::codec;

mod entry;
mod layout;
mod log;
mod maintenance;
mod query;
mod queue;

pub use entry::{Class, Entry, Event, Outcome};
use holdfast_store::rows::{ReadError, WriteError};
pub use log::{AuditLog, PendingChange};
pub use maintenance::{contains, expire, restore};
pub use query::{Cursor, Filter, Page, SCANNED_PARTITIONS_MAX, SCANNED_ROWS_MAX, query};
pub use queue::QUEUE_ENTRIES_MAX;

/// Why the log was not read or written. A later attempt may succeed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StoreError {
    #[error(transparent)]
    Read(#[from] ReadError),
    /// A write was rejected, or its outcome is unknown.
    #[error(transparent)]
    Write(#[from] WriteError),
    #[error("the store did not respond in time")]
    Timeout,
}
