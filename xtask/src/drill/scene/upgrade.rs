//! A later release comes, stays for a while, and goes again: what it has written meanwhile must not disturb this one. Never ends more than one node
//! at a time.

use std::time::Duration;

use anyhow::Context as _;

use super::Scene;
use super::round::Round;
use crate::report::Bound;

/// How long the later release stays.
const STAYS: Duration = Duration::from_secs(5);

impl Scene {
    /// There and back.
    pub(super) fn upgrade(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let next = self.next.clone().context("there is no later release")?;
        let known = std::mem::replace(&mut self.guard.0.plan.binary, next);
        // As the chart's Job does it: tables first.
        self.cluster().plan.store.prepare(&self.cluster().plan.binary, false)?;
        self.rolling(round)?;
        self.play.wait(STAYS)?;
        self.guard.0.plan.binary = known;
        self.rolling(round)?;
        // Whoever changes a value afterwards has the Job run again, by this release.
        self.cluster().plan.store.prepare(&self.cluster().plan.binary, false)?;
        let passed = |name| self.looks().iter().map(|(_, look)| look.sum(name, "")).sum();
        let later: f64 = passed("holdfast_events_later_total");
        let least = if self.next_pretends { 1.0 } else { 0.0 };
        round.fact("ignored events of the later release", later, ("", Bound::Least(least)));
        Ok(())
    }
}
