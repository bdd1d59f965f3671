//! Flows of one's own: their steps as data, their conditions and texts, and how they stand in the file. Never carries one out.

pub(super) mod check;
pub(super) mod credentials;
pub(super) mod file;
pub mod steps;

pub use super::templates;
