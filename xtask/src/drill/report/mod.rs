//! Drill results: figures with their limits, a table and a chart.

pub mod analysis;
pub mod chart;
pub mod figures;
mod long_pauses;
pub mod table;
