//! Answers reports and drill-downs from the stored rows.
//!
//! A selection that names at most one dimension besides the unit is answered from rollups. Any other is
//! summed from interval rows, skipping the quarter hours in which a rollup shows that nothing matches. The
//! work yields to other tasks after every page of rows.

mod drill_down;
mod reading;
mod report;
mod selection;
mod table;

pub use drill_down::{Contribution, ContributionPage, Cursor, DrillDown};
use holdfast_store::rows::ReadError;
pub use report::{Report, ReportRow, report, totals_by_unit};
pub use selection::Selection;

use crate::reports::encoding::DecodeError;

/// Rows in one report.
pub const REPORT_ROWS_MAX: usize = 100_000;
/// Rows times columns in one report, which bounds the size of the response.
pub const REPORT_VALUES_MAX: usize = 4_000_000;
/// Bytes of rollups that one request reads.
pub const ROLLUP_BYTES_MAX: usize = 64 << 20;
/// Interval rows that one request reads.
pub const INTERVAL_ROWS_MAX: usize = 250_000;

/// Why a query has no result. There are no partial results.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Damaged(#[from] DecodeError),
    #[error(
        "the report would have more than {REPORT_ROWS_MAX} rows; use a longer `step` or a shorter period"
    )]
    TooManyRows,
    #[error(
        "the report would have more than {REPORT_VALUES_MAX} values; name fewer `metrics` or use a longer `step`"
    )]
    TooManyValues,
    #[error(
        "the report would read more than {} MB; use a shorter period, a longer `step` or an `id`",
        ROLLUP_BYTES_MAX >> 20
    )]
    TooManyRollups,
    #[error(
        "this combination of dimensions would read more than {INTERVAL_ROWS_MAX} interval rows; use a shorter \
         period or only one dimension"
    )]
    TooManyIntervalRows,
}
