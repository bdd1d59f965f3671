//! Failover pauses: the time from a message's scheduled send to its acknowledgement, computed from the history
//! that `holdfast load` writes. `holdfast drill` and xtask share it. `holdfast check` verifies delivery.

pub mod chart;
pub mod history;
pub mod window;
