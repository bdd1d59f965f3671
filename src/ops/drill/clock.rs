//! The system clock as a node reads it during a drill: shifted forward or back, for a limited time.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::{Runtime, SystemRuntime, system_clock};

static CLOCK_SHIFT_MS: AtomicI64 = AtomicI64::new(0);
/// When the shift expires, by the system clock.
static SHIFT_EXPIRES_AT: AtomicU64 = AtomicU64::new(0);

/// The runtime of a node. A drill can shift its clock only if `drills` (`node.drills`) is true.
#[must_use]
pub fn runtime(drills: bool) -> Arc<dyn Runtime> {
    if drills { SystemRuntime::with_clock(shifted_now) } else { SystemRuntime::start() }
}

/// Shifts the clock for `duration`, replacing any earlier shift.
pub(super) fn shift(ahead_ms: i64, duration: Duration) {
    let duration = u64::try_from(duration.as_millis()).unwrap_or(u64::MAX);
    CLOCK_SHIFT_MS.store(ahead_ms, Ordering::Relaxed);
    SHIFT_EXPIRES_AT.store(system_clock().0.saturating_add(duration), Ordering::Relaxed);
}

fn shifted_now() -> Time {
    let now = system_clock();
    if now.0 < SHIFT_EXPIRES_AT.load(Ordering::Relaxed) {
        now.shifted(CLOCK_SHIFT_MS.load(Ordering::Relaxed))
    } else {
        now
    }
}
