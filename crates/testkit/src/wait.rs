//! The real clock, and polling with a deadline.

use std::time::{Duration, Instant};

use anyhow::anyhow;

const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

/// The monotonic time.
#[expect(clippy::disallowed_methods, reason = "real processes run in real time")]
pub fn now() -> Instant {
    Instant::now()
}

/// Blocks the thread.
#[expect(clippy::disallowed_methods, reason = "real processes run in real time")]
pub fn pause(time: Duration) {
    std::thread::sleep(time);
}

/// How long and how often a condition is polled.
#[derive(Clone, Copy, Debug)]
pub struct Wait {
    timeout: Duration,
    interval: Duration,
}

impl Wait {
    /// Polls every 100 ms.
    pub const fn within(timeout: Duration) -> Self {
        Self { timeout, interval: Duration::from_millis(100) }
    }

    /// Sets the interval.
    pub const fn every(self, millis: u64) -> Self {
        Self { interval: Duration::from_millis(millis), ..self }
    }

    /// The first value that `check` returns. An error ends the wait.
    pub fn until<T>(
        self,
        description: &str,
        mut check: impl FnMut() -> anyhow::Result<Option<T>>,
    ) -> anyhow::Result<T> {
        self.poll(description, || Ok(check()?.ok_or_else(|| anyhow!("not yet"))))
    }

    /// Calls `attempt` until it succeeds, and returns its value.
    pub fn retry<T>(
        self,
        description: &str,
        mut attempt: impl FnMut() -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        self.poll(description, || Ok(attempt()))
    }

    /// An outer error from `check` ends the wait. An inner error describes the condition that is not met yet.
    pub fn poll<T>(
        self,
        description: &str,
        mut check: impl FnMut() -> anyhow::Result<anyhow::Result<T>>,
    ) -> anyhow::Result<T> {
        let began = now();
        let mut printed = now();
        loop {
            let missing = match check()? {
                Ok(value) => return Ok(value),
                Err(missing) => missing,
            };
            if began.elapsed() >= self.timeout {
                return Err(
                    missing.context(format!("timed out after {:?} waiting for {description}", self.timeout))
                );
            }
            if printed.elapsed() > PROGRESS_INTERVAL {
                printed = now();
                let missing = format!("{missing:#}");
                eprintln!(
                    "    {:.0} s: waiting for {description}: {missing:.200}",
                    began.elapsed().as_secs_f64()
                );
            }
            pause(self.interval);
        }
    }
}

#[cfg(test)]
mod tests {
    use anyhow::bail;

    use super::*;

    const LONG: Wait = Wait::within(Duration::from_secs(60)).every(0);

    #[test]
    fn retry_survives_errors_and_until_does_not() {
        let mut results = [Err(anyhow!("down")), Ok(7)].into_iter();
        assert_eq!(LONG.retry("it", || results.next().unwrap()).unwrap(), 7);
        assert_eq!(LONG.until::<()>("it", || bail!("exited")).unwrap_err().to_string(), "exited");
    }

    #[test]
    fn a_timeout_names_the_condition_and_the_last_error() {
        let error = Wait::within(Duration::ZERO).retry::<()>("a leader", || bail!("2 voters")).unwrap_err();
        assert_eq!(format!("{error:#}"), "timed out after 0ns waiting for a leader: 2 voters");
    }
}
