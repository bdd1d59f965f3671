//! Derives statistics from journals, stores them and answers reports.
//!
//! Workspace dependencies: `reports` and the layers up to `shard-api`. Start at `aggregate/`.

pub mod aggregate;
pub mod export;
pub mod maintenance;
pub mod progress;
pub mod query;
pub mod rows;
pub mod stored;
pub mod streamed;
pub mod transfer;

// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_base::codec;
