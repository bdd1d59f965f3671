//! The wall clock that histories, logs and drills share. Do not use it for timeouts: it is not monotonic.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::drill::observe::window::UnixMicros;

#[expect(
    clippy::disallowed_methods,
    reason = "drills compare times with the logs of other processes, and never run in a simulation"
)]
pub fn unix_now() -> UnixMicros {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, micros)
}

pub fn micros(time: Duration) -> u64 {
    u64::try_from(time.as_micros()).unwrap_or(u64::MAX)
}
