//! What a drill can see from outside: histories of people, logs of nodes, the map. Never judges.

pub mod cpu_pressure;
pub mod logs;
pub mod owners;

pub use holdfast_pauses::{history, window};
