//! A rolling upgrade to a later release, and a rollback. After the rollback, the current release must work
//! with the data that the later release wrote. Only one node is down at a time.

use std::time::Duration;

use anyhow::Context as _;

use super::Scene;
use super::round::Round;
use crate::report::Bound;

const TIME_BEFORE_ROLLBACK: Duration = Duration::from_secs(5);

impl Scene {
    pub(super) fn upgrade_and_roll_back(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let next = self.next_binary.clone().context("there is no later release")?;
        let current = std::mem::replace(&mut self.guard.0.plan.binary, next);
        // Apply the schema first, as the chart's Job does.
        self.cluster().plan.store.apply_schema(&self.cluster().plan.binary, false)?;
        self.rolling_restart(round)?;
        self.load.wait(TIME_BEFORE_ROLLBACK)?;
        self.guard.0.plan.binary = current;
        self.rolling_restart(round)?;
        // The next `helm upgrade` after a rollback runs the current release's schema Job on the newer schema.
        self.cluster().plan.store.apply_schema(&self.cluster().plan.binary, false)?;
        let total = |name| self.snapshots().iter().map(|(_, snapshot)| snapshot.sum(name, "")).sum();
        let later: f64 = total("holdfast_events_later_total");
        let min = if self.is_next_simulated { 1.0 } else { 0.0 };
        round.add_measurement("ignored events of the later release", later, ("", Bound::AtLeast(min)));
        Ok(())
    }
}
