//! The evaluator of all failover drills: `holdfast drill`, `cargo xtask drill takeover` and `cargo xtask k8s
//! test`. They inject faults and record when; this crate decides whether the limits were met.
//!
//! It has no workspace dependencies. Start at `evaluate.rs`.
//!
//! A pause is the time from a message's scheduled send to its acknowledgement. [`history`] reads the messages
//! that `holdfast load` recorded, [`impact`] attributes their pauses to a fault, [`limits`] is the table of
//! limits, and [`evaluate`] compares the two.

pub mod chart;
pub mod evaluate;
pub mod history;
pub mod impact;
pub mod limits;
#[cfg(test)]
mod tests;
pub mod window;
