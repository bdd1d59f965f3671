//! Runs one round of a scenario: selects the target nodes, injects the fault, and waits for full recovery.

use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};
use futures_util::future::join_all;
use holdfast_base::limits::{DRILL_FAULT_DURATION, DRILL_FAULT_MAX_MS};
use holdfast_drill_analysis::window::{Span, UnixMicros};

use super::guard::FailureWindow;
use super::nodes::status::Status;
use super::nodes::{Nodes, margin};
use super::scenario::{Scenario, TargetNodes};
use super::{Drill, custom, flood};
use crate::clock::Clock;

/// The record of one round.
#[derive(Clone, Debug)]
pub struct Round {
    pub scenario: Scenario,
    /// The round's number within its scenario, starting at 1.
    pub number: u32,
    pub victims: Vec<String>,
    /// The baseline window: a fault-free period before the scenario's first round.
    pub baseline_window: Span,
    pub fault_window: Span,
    pub last_unhealthy_at: UnixMicros,
    /// The owner of each shard before the fault.
    pub owners: Vec<Option<String>>,
    pub heartbeat_timeout_ms: f64,
    /// For each takeover phase, the milliseconds from the fault until the slowest node completed that phase.
    pub takeover_phases: Vec<(String, f64)>,
}

const HEALTH_CHECKS_PER_SECOND: u64 = 5;

/// The current time, in Unix microseconds.
pub fn now_micros() -> UnixMicros {
    Clock::unix_millis() * 1_000
}

/// The error when the percentage of failed sends exceeds `--abort-above`. Holds that percentage.
#[derive(Debug, thiserror::Error)]
#[error("aborted: {0:.0} % of recent sends failed; all faults were repaired")]
pub struct TooManyFailures(f64);

impl Drill<'_> {
    /// Sleeps for the duration `time`. Returns an error early if too many sends fail.
    pub async fn sleep_watching_failures(&self, time: Duration) -> Result<()> {
        let mut guard = FailureWindow::default();
        let clock = Clock::start();
        while Duration::from_micros(clock.micros()) < time {
            self.check_failures(&mut guard).await?;
            Clock::sleep(Duration::from_secs(1)).await;
        }
        Ok(())
    }

    /// Returns an error if too many sends fail or the canaries have stopped. Call this method once a second.
    async fn check_failures(&self, guard: &mut FailureWindow) -> Result<()> {
        guard.record(&self.nodes.metrics().await);
        let rate_max = self.args.abort_above / 100.0;
        if let Some(share) = guard.failure_rate().filter(|share| *share > rate_max) {
            bail!(TooManyFailures(share * 100.0));
        }
        ensure!(self.canaries.acked_messages().is_some(), "the canaries stopped");
        Ok(())
    }

    /// Runs one round.
    pub async fn run_round(&self, scenario: Scenario, number: u32, baseline: Span) -> Result<Round> {
        let status = self.healthy_status().await.context("the cluster has not fully recovered")?;
        // Lock the nodes again, because a restarted node has lost the drill's lock.
        self.nodes.lock().await?;
        let victims = margin::victims(scenario, &status);
        let heartbeat_timeout = heartbeat_timeout_ms(&self.nodes.metrics().await);
        let from = now_micros();
        eprintln!("--- {}, round {number}: {}", scenario.name(), describe_victims(&victims));
        self.inject_fault(scenario, &victims).await?;
        let mut window = scenario.fault_duration().max(self.args.window());
        if scenario == Scenario::Flap {
            self.await_recovery(scenario, window).await?;
            self.inject_fault(Scenario::Freeze, &victims).await?;
            window = Scenario::Freeze.fault_duration().max(self.args.window());
        } else if scenario == Scenario::SlowDisk {
            // Only a change of ownership writes to the Raft log.
            self.inject_fault(Scenario::Drain, &victims).await?;
        }
        let to = now_micros() + u64::try_from(window.as_micros())?;
        let last_unhealthy_at = self.await_recovery(scenario, window).await?;
        let steps = takeover_phases(self.nodes, &victims, from).await;
        self.canaries.rebalance();
        let fault = Span { from, to };
        let owners = status.owners();
        Ok(Round {
            scenario,
            number,
            victims,
            baseline_window: baseline,
            fault_window: fault,
            last_unhealthy_at,
            owners,
            heartbeat_timeout_ms: heartbeat_timeout,
            takeover_phases: steps,
        })
    }

    async fn inject_fault(&self, scenario: Scenario, victims: &[String]) -> Result<()> {
        if scenario.target_nodes() == TargetNodes::EachInTurn {
            return self.inject_in_turn(scenario, victims).await;
        }
        match (scenario, scenario.fault()) {
            (_, Some(fault)) => {
                // Inject concurrently, so that the nodes fail at the same time.
                let duration = scenario.fault_duration();
                let all = victims.iter().map(|victim| self.nodes.inject(victim, &fault, duration));
                join_all(all).await.into_iter().collect()
            }
            (Scenario::Flood, None) => {
                let at = self.nodes.endpoints.iter().find(|node| victims.contains(&node.name));
                flood::open(&at.context("no listener to flood")?.public, DRILL_FAULT_DURATION).await
            }
            (Scenario::Custom, None) => {
                custom::inject_and_schedule_repair(&self.args.custom_commands()?, DRILL_FAULT_DURATION)
            }
            _ => Ok(()),
        }
    }

    /// Injects the fault into each node in turn, and waits for the cluster to recover after each node.
    async fn inject_in_turn(&self, scenario: Scenario, victims: &[String]) -> Result<()> {
        let fault = scenario.fault().context("nothing to do")?;
        for victim in victims {
            eprintln!("    {victim}");
            self.nodes.inject(victim, &fault, scenario.fault_duration()).await?;
            self.await_stopped(victim).await?;
            self.await_recovery(scenario, Duration::ZERO).await?;
        }
        Ok(())
    }

    /// Waits until a stopping node no longer responds. Without this wait, the next health check could pass
    /// before the node has begun to stop.
    async fn await_stopped(&self, victim: &str) -> Result<()> {
        let clock = Clock::start();
        while Duration::from_micros(clock.micros()) < Duration::from_millis(DRILL_FAULT_MAX_MS) {
            let statuses = self.nodes.statuses().await;
            if statuses.iter().all(|status| status.node != victim) {
                return Ok(());
            }
            Clock::sleep(Duration::from_millis(100)).await;
        }
        bail!("{victim} did not stop");
    }

    /// The cluster's status, if every node responds and reports full health.
    async fn healthy_status(&self) -> Result<Status> {
        let mut statuses = self.nodes.statuses().await;
        let missing = health_problems(self.nodes, &statuses);
        ensure!(missing.is_empty(), missing.join(", "));
        statuses.pop().context("no node responds")
    }

    /// Waits until `window` has passed and the cluster has fully recovered. Returns the last time at which
    /// the cluster was not healthy.
    async fn await_recovery(&self, scenario: Scenario, window: Duration) -> Result<UnixMicros> {
        let clock = Clock::start();
        let mut guard = FailureWindow::default();
        let mut last_unhealthy_at = now_micros();
        for check in 0_u64.. {
            let healthy_status = self.healthy_status().await;
            let passed = Duration::from_micros(clock.micros());
            match healthy_status {
                Ok(_) if passed >= window => return Ok(last_unhealthy_at),
                Ok(_) => {}
                Err(error) if passed >= window + self.args.recovery_timeout() => {
                    return Err(error.context(format!("not recovered after {} s", passed.as_secs())));
                }
                Err(_) => last_unhealthy_at = now_micros(),
            }
            if check % HEALTH_CHECKS_PER_SECOND == 0 && !scenario.expects_failed_sends() {
                self.check_failures(&mut guard).await?;
            }
            Clock::sleep(Duration::from_secs(1) / u32::try_from(HEALTH_CHECKS_PER_SECOND)?).await;
        }
        Ok(last_unhealthy_at)
    }
}

fn describe_victims(victims: &[String]) -> String {
    if victims.is_empty() { "no target node".to_owned() } else { victims.join(", ") }
}

/// The health problems that any node reports, and the nodes that did not respond.
fn health_problems(nodes: &Nodes, statuses: &[Status]) -> Vec<String> {
    let silent = nodes.endpoints.iter().filter(|node| statuses.iter().all(|status| status.node != node.name));
    let silent = silent.map(|node| format!("no response from {}", node.name));
    let mut all: Vec<String> = silent.chain(statuses.iter().flat_map(Status::health_problems)).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// The longest heartbeat timeout of any node, in milliseconds.
fn heartbeat_timeout_ms(metrics: &[(String, String)]) -> f64 {
    let lines = metrics.iter().flat_map(|(_, text)| text.lines());
    let values =
        lines.filter_map(|line| line.strip_prefix("holdfast_suspect_after_milliseconds ")?.parse().ok());
    values.fold(0.0, f64::max)
}

/// Returns the phases in which the surviving nodes took over the target nodes' shards. Each phase has its
/// latest completion time on any node, in milliseconds after `from`.
async fn takeover_phases(nodes: &Nodes, victims: &[String], from: UnixMicros) -> Vec<(String, f64)> {
    let mut steps: Vec<(String, f64)> = Vec::new();
    let mut done = |name: &str, ms: f64| match steps.iter_mut().find(|(step, _)| step == name) {
        Some((_, last)) => *last = last.max(ms),
        None => steps.push((name.to_owned(), ms)),
    };
    let survivors = nodes.statuses().await.into_iter().filter(|status| !victims.contains(&status.node));
    for status in survivors {
        // `ahead` is how many milliseconds the node's clock is ahead of the drill's. Subtracting `ahead`
        // converts the node's timestamps to the drill's clock.
        let ahead = status.at as f64 - now_micros() as f64 / 1e3;
        for takeover in status.takeovers.iter().filter(|one| one.what == "takeover") {
            let at = takeover.at as f64 - ahead - from as f64 / 1e3;
            // Skip takeovers that began before the fault. Allow a margin of 50 ms, because `ahead` is only
            // accurate to within the node's response time.
            if at < -50.0 || !victims.contains(&takeover.node) {
                continue;
            }
            done("found", at.max(0.0));
            takeover.phases.iter().for_each(|phase| done(&phase.phase, at.max(0.0) + phase.ms));
        }
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_heartbeat_timeout_is_used() {
        let line = |ms: u32| (String::new(), format!("x 1\nholdfast_suspect_after_milliseconds {ms}\n"));
        assert!((heartbeat_timeout_ms(&[line(500), line(700)]) - 700.0).abs() < 1e-9);
        assert!(heartbeat_timeout_ms(&[]).abs() < 1e-9);
    }
}
