//! Plays seeds on every core, each in a world of its own, and says how far it is. Never judges what came of one.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use crate::breaks::Breaks;
use crate::run::{Outcome, play};

/// How often somebody who watches is told.
const TOLD: Duration = Duration::from_secs(5);

/// Which seeds are played.
pub struct Wanted {
    pub from: u64,
    pub seeds: u64,
    /// None begins after so many.
    pub minutes: Option<u64>,
    /// Whether the first failure is enough.
    pub first: bool,
}

/// How far it is.
struct Progress<'a> {
    name: &'a str,
    wanted: &'a Wanted,
    began: Instant,
    told: Mutex<Duration>,
    played: AtomicU64,
    failed: AtomicU64,
}

/// Plays them; what came of each.
pub fn play_all(name: &str, wanted: &Wanted, breaks: Breaks) -> BTreeMap<u64, Outcome> {
    let (next, outcomes) = (AtomicU64::new(0), Mutex::new(BTreeMap::new()));
    let progress = Progress::new(name, wanted);
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..cores {
            scope.spawn(|| {
                let left =
                    || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|number| *number < wanted.seeds);
                for number in std::iter::from_fn(left).take_while(|_| !progress.is_over()) {
                    let outcome = played(wanted.from + number, breaks);
                    progress.tells(&outcome, breaks.0.is_none());
                    // What happened last is for whoever looks at one seed; thousands of them would fill the memory.
                    outcomes.lock().insert(outcome.seed, Outcome { notes: Vec::new(), ..outcome });
                }
            });
        }
    });
    outcomes.into_inner()
}

/// A panic in the middle of a seed is a failure of that seed.
pub fn played(seed: u64, breaks: Breaks) -> Outcome {
    std::panic::catch_unwind(|| play(seed, breaks)).unwrap_or_else(|_| Outcome {
        seed,
        hash: (0, 0),
        failures: vec!["something panicked, see above".into()],
        met: BTreeMap::new(),
        inputs: 0,
        changes: 0,
        notes: Vec::new(),
        seconds: 0,
    })
}

/// What went wrong, and how to see it again.
pub fn told(outcome: &Outcome) -> String {
    let Outcome { seed, failures, .. } = outcome;
    format!("seed {seed}: {}\n  again: cargo xtask sim --seed {seed}", failures.join("\n  "))
}

impl<'a> Progress<'a> {
    #[expect(clippy::disallowed_methods, reason = "whoever waits is told in real time; no world sees it")]
    fn new(name: &'a str, wanted: &'a Wanted) -> Self {
        let (played, failed) = (AtomicU64::new(0), AtomicU64::new(0));
        Self { name, wanted, began: Instant::now(), told: Mutex::default(), played, failed }
    }

    fn is_over(&self) -> bool {
        let late = self.wanted.minutes.is_some_and(|minutes| self.began.elapsed().as_secs() >= 60 * minutes);
        late || self.wanted.first && self.failed.load(Ordering::Relaxed) > 0
    }

    /// Past the test harness, which keeps what a test prints until it has ended.
    fn tells(&self, outcome: &Outcome, names: bool) {
        let played = self.played.fetch_add(1, Ordering::Relaxed) + 1;
        let mut lines = String::new();
        if !outcome.failures.is_empty() {
            self.failed.fetch_add(1, Ordering::Relaxed);
            if names {
                lines = format!("{}\n", told(outcome));
            }
        }
        let elapsed = self.began.elapsed();
        let mut last = self.told.lock();
        if elapsed >= *last + TOLD {
            *last = elapsed;
            let of = if self.wanted.seeds == u64::MAX {
                String::new()
            } else {
                format!(" of {}", self.wanted.seeds)
            };
            let failed = self.failed.load(Ordering::Relaxed);
            lines +=
                &format!("    {}: {played}{of} seeds, {failed} failed, {} s\n", self.name, elapsed.as_secs());
        }
        // Nobody may be watching.
        let _ = std::io::stderr().write_all(lines.as_bytes());
    }
}
