//! The results of a test run: what passed, what failed and what was skipped.

use std::time::{Duration, Instant};

use anyhow::ensure;

/// Collects results, so that a failing part does not hide the later ones.
#[derive(Default)]
pub struct Summary {
    results: Vec<(&'static str, Duration, anyhow::Result<()>)>,
    skipped: Vec<String>,
}

impl Summary {
    /// Reports skipped tests now, and again at the end.
    pub fn skip(&mut self, tests: String) {
        eprintln!("!!! SKIPPED: {tests}");
        self.skipped.push(tests);
    }

    /// Runs a part, and records its duration and result.
    #[expect(clippy::disallowed_methods, reason = "a developer task measures itself; no simulation runs it")]
    pub fn record(&mut self, name: &'static str, run: impl FnOnce(&mut Self) -> anyhow::Result<()>) {
        let began = Instant::now();
        let result = run(self).inspect_err(|error| eprintln!("!!! FAILED: {error:#}"));
        self.results.push((name, began.elapsed(), result));
    }

    /// Prints the results, and fails if any part did.
    pub fn finish(self) -> anyhow::Result<()> {
        eprintln!("\n=== summary");
        let mut failed = Vec::new();
        for (name, spent, result) in &self.results {
            let verdict = if result.is_ok() { "ok" } else { "FAILED" };
            eprintln!("{name:<30} {:5.1} min  {verdict}", spent.as_secs_f64() / 60.0);
            failed.extend(result.is_err().then_some(*name));
        }
        for tests in &self.skipped {
            eprintln!("!!! SKIPPED: {tests}");
        }
        for error in self.results.iter().filter_map(|(_, _, result)| result.as_ref().err()) {
            eprintln!("!!! FAILED: {error:#}");
        }
        ensure!(failed.is_empty(), "failed: {}", failed.join(", "));
        eprintln!(
            "all tests passed{}",
            if self.skipped.is_empty() { "" } else { ", apart from those skipped" }
        );
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_failing_part_fails_the_run_and_is_named() {
        let mut summary = Summary::default();
        summary.record("first", |_| anyhow::bail!("exit code 1"));
        summary.record("second", |_| anyhow::bail!("exit code 1"));
        summary.record("third", |_| Ok(()));
        assert_eq!(summary.finish().unwrap_err().to_string(), "failed: first, second");
    }
}
