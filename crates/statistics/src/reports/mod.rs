//! Report arithmetic. It has no chat logic and does no I/O.
//!
//! Start at `metric/catalog.rs`.

mod dimension;
pub mod encoding;
mod interval;
pub mod local;
mod measure;
pub mod metric;
mod quarter;
pub mod table;
mod vector;

pub use dimension::{Dimension, Dimensions};
pub use interval::IntervalRow;
pub use measure::{Measure, WAIT_CLASSES};
pub use quarter::{Day, Quarter};
pub use vector::{TimeBasis, Vector};
