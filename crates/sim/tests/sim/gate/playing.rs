//! Runs seeds in parallel, each in its own world, and reports progress.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use crate::breaks::ActiveBreak;
use crate::run::{Outcome, run_seed};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);

pub struct SeedSelection {
    pub from: u64,
    pub seeds: u64,
    /// The time after which no further seed is started.
    pub time_limit_minutes: Option<u64>,
    pub stops_at_failure: bool,
}

struct Progress<'a> {
    name: &'a str,
    selection: &'a SeedSelection,
    began: Instant,
    last_printed: Mutex<Duration>,
    finished: AtomicU64,
    failed: AtomicU64,
}

pub fn run_seeds(name: &str, selection: &SeedSelection, breaks: ActiveBreak) -> BTreeMap<u64, Outcome> {
    let next = AtomicU64::new(0);
    let outcomes = Mutex::new(BTreeMap::new());
    let progress = Progress::new(name, selection);
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                let left =
                    || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|number| *number < selection.seeds);
                for number in std::iter::from_fn(left).take_while(|_| !progress.is_over()) {
                    let outcome = run_seed_catching(selection.from + number, breaks);
                    progress.report(&outcome, breaks.0.is_none());
                    // Drop the trace, because keeping it for thousands of seeds would exhaust memory.
                    outcomes.lock().insert(outcome.seed, Outcome { trace_lines: Vec::new(), ..outcome });
                }
            });
        }
    });
    outcomes.into_inner()
}

/// Runs one seed, and reports a panic as its failure.
pub fn run_seed_catching(seed: u64, breaks: ActiveBreak) -> Outcome {
    std::panic::catch_unwind(|| run_seed(seed, breaks)).unwrap_or_else(|_| Outcome {
        seed,
        trace_hash: (0, 0),
        failures: vec!["something panicked, see above".into()],
        coverage: BTreeMap::new(),
        inputs: 0,
        ownership_changes: 0,
        trace_lines: Vec::new(),
        simulated_secs: 0,
    })
}

/// Formats a seed's failures, and the command that reproduces them.
pub fn failure_report(outcome: &Outcome) -> String {
    let Outcome { seed, failures, .. } = outcome;
    format!("seed {seed}: {}\n  reproduce: cargo xtask sim --seed {seed}", failures.join("\n  "))
}

impl<'a> Progress<'a> {
    #[expect(clippy::disallowed_methods, reason = "progress reports use real time, outside the simulation")]
    fn new(name: &'a str, selection: &'a SeedSelection) -> Self {
        let finished = AtomicU64::new(0);
        let failed = AtomicU64::new(0);
        Self { name, selection, began: Instant::now(), last_printed: Mutex::default(), finished, failed }
    }

    fn is_over(&self) -> bool {
        let late = self
            .selection
            .time_limit_minutes
            .is_some_and(|minutes| self.began.elapsed().as_secs() >= 60 * minutes);
        late || self.selection.stops_at_failure && self.failed.load(Ordering::Relaxed) > 0
    }

    /// Writes progress directly to stderr, because the test harness captures `eprintln!`.
    fn report(&self, outcome: &Outcome, prints_failures: bool) {
        let finished = self.finished.fetch_add(1, Ordering::Relaxed) + 1;
        let mut lines = String::new();
        if !outcome.failures.is_empty() {
            self.failed.fetch_add(1, Ordering::Relaxed);
            if prints_failures {
                lines = format!("{}\n", failure_report(outcome));
            }
        }
        let elapsed = self.began.elapsed();
        let mut last = self.last_printed.lock();
        if elapsed >= *last + PROGRESS_INTERVAL {
            *last = elapsed;
            let of = if self.selection.seeds == u64::MAX {
                String::new()
            } else {
                format!(" of {}", self.selection.seeds)
            };
            let failed = self.failed.load(Ordering::Relaxed);
            lines += &format!(
                "    {}: {finished}{of} seeds, {failed} failed, {} s\n",
                self.name,
                elapsed.as_secs()
            );
        }
        // A closed stderr must not fail the test.
        let _ = std::io::stderr().write_all(lines.as_bytes());
    }
}
