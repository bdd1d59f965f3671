//! What a drill observes from outside: load histories, node logs, shard ownership and CPU pressure.

pub mod cpu_pressure;
pub mod logs;
pub mod owners;
pub mod timeline;

pub use holdfast_drill_analysis::{history, window};
