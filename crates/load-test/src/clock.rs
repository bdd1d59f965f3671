//! The tools' only source of time, randomness and tasks. The tools are external clients and never run in a
//! simulation, so they do not use the server's `Runtime`.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

#[derive(Clone, Copy, Debug)]
pub(super) struct Clock {
    began: Instant,
}

#[expect(clippy::disallowed_methods, reason = "the tools' only access to time and tasks")]
impl Clock {
    /// Starts the clock at zero.
    pub fn start() -> Self {
        Self { began: Instant::now() }
    }

    /// Monotonic microseconds since the start.
    pub fn micros(self) -> u64 {
        u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX)
    }

    /// Milliseconds since 1970 UTC.
    pub fn unix_millis() -> u64 {
        let since = SystemTime::now().duration_since(UNIX_EPOCH);
        since.map_or(0, |since| u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
    }

    /// Sleeps for `wait`.
    pub async fn sleep(wait: Duration) {
        tokio::time::sleep(wait).await;
    }

    /// A timer that starts now, not when it is first polled.
    pub fn timer(wait: Duration) -> tokio::time::Sleep {
        tokio::time::sleep(wait)
    }

    /// Spawns a detached task.
    pub fn spawn(task: impl Future<Output = ()> + Send + 'static) {
        tokio::spawn(task);
    }
}

pub(super) fn random() -> u128 {
    let mut bytes = [0; 16];
    aws_lc_rs::rand::fill(&mut bytes).expect("the system's random source answers");
    u128::from_be_bytes(bytes)
}
