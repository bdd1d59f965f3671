//! The decision log: copies, outside the store, of the changes that restoring a backup must not undo.
//! `docs/protocol.md` gives the rules.
//!
//! | Module | Purpose |
//! |---|---|
//! | `entry` | A decision, its name and its receipt |
//! | `location` | The encrypted objects in a directory or bucket |
//! | `writer` | Writes entries, and retries in the background |
//! | `replica` | Copies entries between the nodes' disks |
//! | `rows` | A store that logs its compare-and-set writes |
//! | `backlog` | Finds the decisions that a restored store lacks, and writes their rows back |

mod backlog;
mod entry;
mod location;
mod replica;
mod rows;
mod writer;

// The derive macros expand to `crate::codec`.
pub use backlog::{Backlog, delete_receipts_since, is_store_behind, last_served_at};
pub use entry::{
    ContactChange, Decision, ErasureTrace, LoggedTable, MergedThread, Redaction, RowChange, is_log_row,
};
use holdfast_base::codec;
use holdfast_store::rows::{ReadError, WriteError};
pub use location::{LogLocation, StoreLog};
pub use writer::{DecisionLog, report_loss};

/// Why the log was not written or replayed.
#[derive(Debug, thiserror::Error)]
pub enum LogError {
    #[error("the decision log is unavailable: {0}")]
    Unavailable(String),
    #[error("entry {0} of the decision log is damaged or from a newer release; move it away to skip it")]
    Damaged(String),
    #[error("the store changed during the restore; stop all nodes and run it again")]
    StoreInUse,
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
}

impl From<object_store::Error> for LogError {
    fn from(error: object_store::Error) -> Self {
        Self::Unavailable(error.to_string())
    }
}
