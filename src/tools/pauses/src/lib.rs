//! Failover pauses: the time from a message's scheduled send to its acknowledgement, computed from the
//! history that `holdfast load` writes. A crate of its own, because `holdfast drill` and xtask share it.

pub mod chart;
pub mod history;
pub mod window;
