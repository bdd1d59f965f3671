//! What is told of a drill: figures with their bounds, a table, a picture. Never touches a process.

pub mod analysis;
pub mod chart;
pub mod evaluate;
mod long_pauses;
pub mod table;
