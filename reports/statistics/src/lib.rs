//! Derives statistics from journals, stores them and answers reports.

pub mod aggregate;
pub mod query;
pub mod rows;

// `#[derive(Row)]` refers to `crate::codec`.
use holdfast_core::codec;
