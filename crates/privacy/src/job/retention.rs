//! Follows the configured periods, and starts and finishes passes.

use holdfast_base::types::Time;
use holdfast_store::revisions::Watch;

use super::pass::PassRun;
use super::{Job, JobEvent, POLL_INTERVAL, Retry};
use crate::retention::cutoff;
use crate::retention::rules::{self, Rules};
use crate::rows::{Pass, Rule, Scope, State};
use crate::{PrivacyError, Result};

/// What the loop remembers between ticks. A pass reads the rows again before every batch.
struct PollState {
    watch: Watch,
    state: State,
    /// `None` if they must be read again.
    rules: Option<Rules>,
    /// A configuration version under which there is no rule, so that none need be read.
    idle_version: Option<u64>,
}

impl Job {
    /// Runs a pass daily, when a rule takes effect, and when an admin asks for one.
    pub(super) async fn run_retention(&self) {
        let mut retry = Retry::default();
        let watch = self.privacy.watch();
        let mut polled = PollState { watch, state: State::default(), rules: None, idle_version: None };
        loop {
            retry = match self.retention_tick(&mut polled).await {
                Ok(()) => Retry::default(),
                Err(error) => retry.after_failure(self.uptime(), "retention", &error),
            };
            self.sleep(retry.delay.max(POLL_INTERVAL)).await;
        }
    }

    async fn retention_tick(&self, polled: &mut PollState) -> Result<()> {
        if self.privacy.source.status().get().is_held() {
            return Ok(());
        }
        let center = self.privacy.source.center();
        let was_idle = polled.idle_version == Some(center.version);
        let changed = polled.watch.refresh(self.privacy.state()).await?;
        let is_changed = changed.is_some();
        if let Some(state) = changed {
            polled.state = state;
        }
        if was_idle && !polled.state.is_pass_requested() {
            return Ok(());
        }
        if polled.idle_version.take().is_some() || is_changed {
            polled.rules = None;
        }
        let stored = match polled.rules.take() {
            Some(rules) => rules,
            None => self.privacy.rules().await?,
        };
        polled.rules = Some(stored.clone());
        let (state, rules) = self.sync_rules(polled.state.clone(), stored).await?;
        if state.is_pass_due(
            self.privacy.now(),
            self.uptime(),
            rules.values().any(|rule| rule.keep_ms.is_some()),
        ) && self.backup_age_ms().is_none()
        {
            return self.run_pass(state.pass_requests, rules).await;
        }
        let is_idle = !rules::has_periods(&center) && !rules.values().any(Rule::is_set);
        polled.idle_version = is_idle.then_some(center.version);
        Ok(())
    }

    /// The milliseconds since a backup's pause began, while it lasts.
    pub(super) fn backup_age_ms(&self) -> Option<u64> {
        let now = self.privacy.now();
        self.privacy.source.status().get().active_pause(now).map(|pause| now.0.abs_diff(pause.from.0))
    }

    /// Gives a backup that has just begun the time to take its snapshots.
    pub(super) async fn wait_for_snapshots(&self) {
        const WAIT_MS_MAX: u64 = 300_000;
        while self.backup_age_ms().is_some_and(|age| age < WAIT_MS_MAX) {
            self.sleep(POLL_INTERVAL).await;
        }
    }

    /// Brings the stored rules and the trusted time up to date.
    async fn sync_rules(&self, mut state: State, stored: Rules) -> Result<(State, Rules)> {
        let privacy = &self.privacy;
        let center = privacy.source.center();
        let now = privacy.now();
        let mut rules = rules::with_configured(stored, &center);
        let is_paused = state.is_paused(now);
        for (scope, rule) in &mut rules {
            let next = rule.updated_for(scope, &center, now, is_paused);
            if next == *rule {
                continue;
            }
            self.lease.confirm().await;
            if next.is_stricter_than(rule) {
                privacy.request_pass().await?;
                state = privacy.state().await?;
            }
            let follow = |stored: Option<Rule>| {
                Ok(Some(stored.unwrap_or_default().updated_for(scope, &center, now, is_paused)))
            };
            *rule = privacy.update(scope.key(), follow).await?.unwrap_or_default();
        }
        let has_rules = rules.values().any(Rule::is_set);
        if state.next_trusted_time(now, has_rules) != state.trusted_time {
            let advance = |state: &mut State| {
                state.trusted_time = state.next_trusted_time(now, has_rules);
                Ok(())
            };
            self.lease.confirm().await;
            state = privacy.update_state(advance).await?;
        }
        let is_paused = state.is_paused(now);
        let gauge = &holdfast_metrics::privacy().retention_paused;
        if is_paused && gauge.get() == 0 {
            tracing::warn!("retention is paused because the clock jumped; an admin must confirm the date");
        }
        gauge.set(is_paused.into());
        Ok((state, rules))
    }

    /// The time before which the scope's data has expired; `None` if none may be deleted now. A pass asks
    /// before every batch, so a longer period or a pause stops it at once.
    pub(super) async fn current_cutoff(&self, scope: &Scope) -> Result<Option<Time>> {
        let state = self.privacy.state().await?;
        let stored = self.privacy.rules().await?;
        let (state, rules) = self.sync_rules(state, stored).await?;
        let center = self.privacy.source.center();
        let now = self.privacy.now();
        let rule =
            rules.get(scope).filter(|rule| rule.config_version <= center.version && !state.is_paused(now));
        let rule = rule.filter(|_| self.backup_age_ms().is_none());
        // The configuration may have changed during the reads. This cannot make the rule stricter.
        let keep = rule.and_then(|rule| rule.updated_for(scope, &center, now, true).keep_ms);
        Ok(keep.map(|keep| cutoff(now, keep)))
    }

    /// A pass that was interrupted starts again at the first unfinished month, and keeps its counts.
    async fn run_pass(&self, request: u64, rules: Rules) -> Result<()> {
        let privacy = &self.privacy;
        let started_at = self.privacy.now();
        let start = |state: &mut State| {
            let served = state.pass.map_or(0, |pass| pass.last_served_request);
            let unfinished = state.pass.filter(|pass| pass.finished_at.is_none());
            state.pass = Some(unfinished.unwrap_or(Pass {
                last_served_request: served,
                started_at,
                ..Pass::default()
            }));
            Ok(())
        };
        privacy.update_state(start).await?;
        let mut pass_run = PassRun::new(self);
        for (scope, _) in rules.iter().filter(|(_, rule)| rule.keep_ms.is_some()) {
            pass_run.expire(scope).await;
        }
        let state = privacy.state().await?;
        let now = privacy.now();
        let Some(pass) = state.pass.filter(|_| !state.is_paused(now) && self.backup_age_ms().is_none())
        else {
            return Ok(());
        };
        if pass.conversations > 0 || pass.contacts > 0 {
            self.purge_search().await;
        }
        let held = pass_run.held_count;
        let failed = pass_run.failed_count;
        let finished_at = Some(privacy.now());
        let conclude = |pass: Pass| Pass { last_served_request: request, finished_at, held, failed, ..pass };
        self.lease.confirm().await;
        self.ports
            .audit(JobEvent::PassFinished(conclude(pass).into()))
            .await
            .map_err(PrivacyError::Unavailable)?;
        let finish = |state: &mut State| {
            state.pass = state.pass.map(conclude);
            Ok(())
        };
        privacy.update_state(finish).await.map(drop)
    }
}
