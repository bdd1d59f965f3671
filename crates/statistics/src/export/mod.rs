//! Exports statistics as tables.
//!
//! | Module | Purpose |
//! |---|---|
//! | `datasets` | The columns and rows of each dataset |
//! | `reader` | Reads a dataset for a period, with bounded memory |
//! | `nightly` | Writes each local day to the export location |

mod datasets;
mod nightly;
mod reader;

pub use datasets::Dataset;
use holdfast_shard_api::background::SourceError;
use holdfast_store::rows::{ReadError, WriteError};
pub use nightly::{ExportLocation, NightlyExport};
pub use reader::DatasetReader;

use crate::reports::encoding::DecodeError;
use crate::reports::local::PeriodError;
use crate::reports::table::TableError;

/// Why an export stopped.
#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error("an interval row is damaged: {0}")]
    Damaged(#[from] DecodeError),
    #[error("a summary is {0}")]
    Summary(#[from] SourceError),
    #[error(transparent)]
    Table(#[from] TableError),
    #[error(transparent)]
    Period(#[from] PeriodError),
    #[error("a date is out of range: {0}")]
    Date(#[from] jiff::Error),
    #[error("cannot store the export's progress: {0}")]
    Write(#[from] WriteError),
    #[error("cannot write to the export location: {0}")]
    Location(String),
}
