//! Derives statistics from journals, stores them and answers reports.
//!
//! It imports the layers up to `history`. Start at `aggregate/`. [`reports`] has the arithmetic.

pub mod aggregate;
pub mod export;
pub mod maintenance;
pub mod progress;
pub mod query;
pub mod reports;
pub mod rows;
pub mod stored;
pub mod streamed;
pub mod transfer;

// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_base::codec;
