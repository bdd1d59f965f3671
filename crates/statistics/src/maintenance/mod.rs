//! The maintenance task, which is the only writer of interval, summary and rollup rows. `docs/protocol.md`
//! gives its rules.
//!
//! | Module | Purpose |
//! |---|---|
//! | `task` | Follows the feed, and between its passes runs the backfill, rebuilds and nightly work |
//! | `derive` | Aggregates one journal, and decides which of its rows change |
//! | `pass` | Stores the rows of one pass in a safe order |
//! | `walk` | Visits the journals and rollups of some days, step by step |
//! | `rebuild` | Requests from any node to the task |
//! | `finalize` | Requests for the final rows of journals that are about to be erased |
//! | `check` | Compares stored rows with their sources, on any node |
//! | `service_level` | A separate job that publishes recent figures as metrics |

mod check;
mod derive;
mod finalize;
mod names;
mod pass;
mod rebuild;
mod service_level;
mod task;
pub(crate) mod walk;

pub use check::{CheckCursor, CheckError, CheckPage, Difference};
pub use finalize::Finalizer;
pub use rebuild::{Backlog, Rebuild, RebuildError, backlog, request_rebuild};
pub use service_level::ServiceLevelMetrics;
pub use task::MaintenanceTask;
pub use walk::{Days, WalkProgress};
