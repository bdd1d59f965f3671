//! Report arithmetic. It has no chat logic and does no I/O.

mod measure;
pub mod table;

pub use measure::{Measure, WAIT_CLASSES};
