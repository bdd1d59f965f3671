//! The failure detector, which reports the incarnations that should be evicted. It may suspect a live node;
//! fences make such an eviction safe.
//!
//! [`DetectorState`] is the pure decision logic. [`Detector`] provides its thread, connections and clock.

pub mod limits;
mod shell;
mod suspicion;

pub use shell::{Detector, DetectorStats, Suspects};
pub use suspicion::{DetectorState, Finding, Moment, SuspicionReason};
