//! Samples the machine's CPU pressure: the time during which at least one task waited for a CPU.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use holdfast_testkit::wait::pause;

use super::window::{Span, UnixMicros};
use crate::drill::scene::clock::unix_now;

/// Shorter than any noticeable pause.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(5);
/// The kernel's pressure stall information.
const PSI_FILE: &str = "/proc/pressure/cpu";

/// Samples of the cumulative stall time in microseconds, in time order.
#[derive(Debug, Clone, Default)]
pub struct CpuPressure(Vec<(UnixMicros, u64)>);

impl CpuPressure {
    /// The stalled fraction of a span; `None` if the samples do not cover it, as on a kernel without PSI.
    pub fn stalled_share(&self, span: Span) -> Option<f64> {
        let from = self.0.partition_point(|(at, _)| *at < span.from).checked_sub(1)?;
        let to = self.0.partition_point(|(at, _)| *at < span.to);
        let ((start, before), (end, after)) = (*self.0.get(from)?, *self.0.get(to)?);
        let elapsed = end.saturating_sub(start);
        (elapsed > 0).then(|| (after.saturating_sub(before) as f64 / elapsed as f64).min(1.0))
    }
}

/// Samples on a background thread until it is stopped or dropped.
pub struct Sampler {
    samples: Arc<Mutex<CpuPressure>>,
    stopped: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

impl Sampler {
    #[expect(clippy::disallowed_methods, reason = "joined on drop, and never run in a simulation")]
    pub fn start() -> Self {
        let samples = Arc::<Mutex<CpuPressure>>::default();
        let stopped = Arc::<AtomicBool>::default();
        let sink = samples.clone();
        let stop = stopped.clone();
        let thread = std::thread::spawn(move || {
            while let (false, Some(stalled)) = (stop.load(Ordering::Relaxed), stall_time_us()) {
                sink.lock().unwrap_or_else(PoisonError::into_inner).0.push((unix_now(), stalled));
                pause(SAMPLE_INTERVAL);
            }
        });
        Self { samples, stopped, thread: Some(thread) }
    }

    pub fn stop(mut self) -> CpuPressure {
        self.join();
        std::mem::take(&mut *self.samples.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn join(&mut self) {
        self.stopped.store(true, Ordering::Relaxed);
        if let Some(thread) = self.thread.take() {
            // A panic of the thread would only lose samples.
            let _ = thread.join();
        }
    }
}

impl Drop for Sampler {
    fn drop(&mut self) {
        self.join();
    }
}

/// The cumulative stall time since boot, in microseconds.
fn stall_time_us() -> Option<u64> {
    parse_total(&std::fs::read_to_string(PSI_FILE).ok()?)
}

fn parse_total(text: &str) -> Option<u64> {
    let some = text.lines().find(|line| line.starts_with("some "))?;
    some.split_once("total=")?.1.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_total_is_parsed_from_the_some_line() {
        let text = "some avg10=94.86 avg60=96.34 avg300=82.62 total=546281857\nfull avg10=0.00 total=0\n";
        assert_eq!(parse_total(text), Some(546_281_857));
        assert_eq!(parse_total("full total=1"), None);
    }

    #[test]
    fn the_share_uses_the_samples_that_enclose_the_span() {
        let pressure = CpuPressure(vec![(0, 0), (10, 0), (20, 10), (30, 15), (40, 15)]);
        let stalled_share = |from, to| pressure.stalled_share(Span { from, to });
        assert_eq!(stalled_share(12, 20), Some(1.0));
        assert_eq!(stalled_share(12, 30), Some(0.75));
        assert_eq!(stalled_share(32, 40), Some(0.0));
        assert_eq!(
            (stalled_share(32, 50), CpuPressure::default().stalled_share(Span { from: 0, to: 9 })),
            (None, None)
        );
    }
}
