//! Decides when this node gives up its shards because it is slow, and when it takes them back. It is pure:
//! `membership::health_watch` supplies the time and the peers' reports.
//!
//! A node compares itself with its peers and not with a constant, so a slow store or saturated machines make
//! no outlier. It announces its withdrawal first, and proceeds only if every peer then reports none of its own.
//! Of two nodes, at least one therefore sees the other's announcement.

#[cfg(test)]
mod tests;

use std::collections::VecDeque;
use std::time::Duration;

use holdfast_shard_api::health::HealthReport;

const MEDIAN_PROBES: usize = 7;
/// An outlier's delay or packet loss is at least this multiple of its peers' median.
const OUTLIER_RATIO: u32 = 5;
/// A node that loses fewer of its packets than this percentage is no outlier.
pub const OUTLIER_LOSS_PERCENT_MIN: u32 = 3;
/// Consecutive comparisons that must find an outlier. Peers that slow down too notice it meanwhile.
const OUTLIER_CONFIRMATIONS: u32 = 3;
/// How many peers must be up to take the shards.
const UP_PEERS_MIN: usize = 2;
/// A stall of this length is an incident, as an eviction is.
const INCIDENT_STALL_MIN: Duration = Duration::from_secs(1);
/// Incidents this close together are one, such as a hang and the eviction that it causes.
const SAME_INCIDENT_WITHIN: Duration = Duration::from_millis(1_500);
/// A node flaps if an incident follows another within this time.
const FLAPPING_WITHIN: Duration = Duration::from_secs(60);
/// How long a node must be healthy before it returns. Each relapse doubles it.
const PROBATION: Duration = Duration::from_secs(10);
const MAX_DOUBLINGS: u32 = 5;
/// A withdrawal is a relapse if it follows a return within this time.
const RELAPSE_WITHIN: Duration = Duration::from_secs(600);

/// How many of its last probes must have been fast before a node tells a peer that the store works.
const FAST_PROBES_MIN: usize = 4;

/// The delays of one periodic fence check.
#[derive(Clone, Copy, Debug)]
pub struct Probe {
    pub timer_delay: Duration,
    pub store_latency: Duration,
}

/// Another active node.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// Whether it accepts shards.
    pub is_up: bool,
    /// `None` if it did not respond.
    pub report: Option<HealthReport>,
}

/// Whether this node serves shards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ServingState {
    #[default]
    Serving,
    /// It has announced its withdrawal, and must compare itself once more.
    WithdrawalAnnounced,
    /// It gives up its shards, and accepts none.
    Withdrawn,
    /// Its probation is over, and its incarnation must end so that it can accept shards again.
    Returning,
}

/// This node's recent delays and incidents. Times are durations since the process started.
#[derive(Debug, Default)]
pub struct Health {
    probes: VecDeque<Probe>,
    loss_percent: u32,
    state: ServingState,
    confirmations: u32,
    last_incident: Option<Duration>,
    flapped_at: Option<Duration>,
    outlier_at: Option<Duration>,
    returned_at: Option<Duration>,
    relapses: u32,
}

impl Health {
    /// Records a probe, also one that timed out.
    pub fn record_probe(&mut self, probe: Probe, now: Duration) {
        if self.probes.len() == MEDIAN_PROBES {
            self.probes.pop_front();
        }
        self.probes.push_back(probe);
        if probe.timer_delay >= INCIDENT_STALL_MIN {
            self.record_incident(now);
        }
    }

    /// Records the share of its packets that this node has recently lost.
    pub fn record_loss(&mut self, percent: u32) {
        self.loss_percent = percent;
    }

    /// Whether the store has been answering this node within `limit`. A store that is slow for all nodes still
    /// gives some fast answers, and one of those must not make a peer give up its shards.
    #[must_use]
    pub fn has_fast_store(&self, limit: Duration) -> bool {
        self.probes.iter().rev().take(FAST_PROBES_MIN).filter(|probe| probe.store_latency < limit).count()
            == FAST_PROBES_MIN
    }

    /// Records the end of an incarnation. The next one starts with shards, unless the node withdraws again.
    pub fn record_incarnation_end(&mut self, was_planned: bool, now: Duration) {
        match std::mem::take(&mut self.state) {
            ServingState::Returning => self.returned_at = Some(now),
            _ if was_planned => {}
            _ => self.record_incident(now),
        }
    }

    fn record_incident(&mut self, now: Duration) {
        let gap = self.last_incident.replace(now).map(|last| now.saturating_sub(last));
        if gap.is_some_and(|gap| (SAME_INCIDENT_WITHIN..=FLAPPING_WITHIN).contains(&gap)) {
            self.flapped_at = Some(now);
        }
    }

    /// What this node tells its peers. The slower the store, the fewer probes complete, so by the median alone
    /// the slowest node would seem healthy the longest.
    #[must_use]
    pub fn report_to_peers(&self, now: Duration) -> HealthReport {
        let own = self.report(now);
        let last = self.probes.back().map_or(0, |probe| probe.store_latency.as_millis());
        HealthReport { store_ms: own.store_ms.max(u32::try_from(last).unwrap_or(u32::MAX)), ..own }
    }

    /// This node's recent delays and incidents.
    #[must_use]
    pub fn report(&self, now: Duration) -> HealthReport {
        HealthReport {
            store_ms: self.median_ms(|probe| probe.store_latency),
            stall_ms: self.median_ms(|probe| probe.timer_delay),
            is_flapping: self.is_within_probation(self.flapped_at, now),
            is_withdrawing: self.state != ServingState::Serving,
            loss_percent: self.loss_percent,
        }
    }

    /// Missing probes count as instant, so that the first few decide nothing.
    fn median_ms(&self, delay: impl Fn(&Probe) -> Duration) -> u32 {
        let mut delays = [Duration::ZERO; MEDIAN_PROBES];
        delays.iter_mut().zip(&self.probes).for_each(|(slot, probe)| *slot = delay(probe));
        delays.sort_unstable();
        u32::try_from(delays[MEDIAN_PROBES / 2].as_millis()).unwrap_or(u32::MAX)
    }

    fn is_within_probation(&self, since: Option<Duration>, now: Duration) -> bool {
        since.is_some_and(|since| now < since + PROBATION * (1 << self.relapses))
    }

    /// Whether the peers' reports could change the standing. A healthy node sends no request.
    #[must_use]
    pub fn needs_peer_reports(&self, slow_threshold: Duration, now: Duration) -> bool {
        let own = self.report(now);
        own.is_withdrawing
            || own.is_flapping
            || own.loss_percent >= OUTLIER_LOSS_PERCENT_MIN
            || self.is_slow(&own, slow_threshold)
    }

    fn is_slow(&self, own: &HealthReport, slow_threshold: Duration) -> bool {
        Duration::from_millis(own.delay_ms().into()) >= slow_threshold
            && self.probes.back().is_some_and(|last| last.timer_delay + last.store_latency >= slow_threshold)
    }

    /// Compares this node with the reports that its peers gave after the previous call.
    pub fn compare_with_peers(
        &mut self,
        peers: &[Peer],
        slow_threshold: Duration,
        now: Duration,
    ) -> ServingState {
        let own = self.report(now);
        let reports = || peers.iter().filter_map(|peer| peer.report);
        let is_majority = |count: usize| 2 * count > reports().count();
        let faster = reports().filter(|peer| peer.delay_ms().saturating_mul(OUTLIER_RATIO) <= own.delay_ms());
        let more_reliable =
            reports().filter(|peer| peer.loss_percent.saturating_mul(OUTLIER_RATIO) <= own.loss_percent);
        let is_lossy = own.loss_percent >= OUTLIER_LOSS_PERCENT_MIN && is_majority(more_reliable.count());
        if is_lossy || (self.is_slow(&own, slow_threshold) && is_majority(faster.count())) {
            (self.confirmations, self.outlier_at) = (self.confirmations.saturating_add(1), Some(now));
        } else {
            self.confirmations = 0;
        }
        let flaps_alone = own.is_flapping && is_majority(reports().filter(|peer| !peer.is_flapping).count());
        let peers_up = peers.iter().filter(|peer| peer.is_up).count();
        let may_withdraw = (flaps_alone || self.confirmations >= OUTLIER_CONFIRMATIONS)
            && peers_up >= UP_PEERS_MIN
            && peers.iter().all(|peer| peer.report.is_some_and(|report| !report.is_withdrawing));
        let is_on_probation = flaps_alone || self.is_within_probation(self.outlier_at, now);
        self.state = match self.state {
            ServingState::Serving if may_withdraw => ServingState::WithdrawalAnnounced,
            ServingState::WithdrawalAnnounced if may_withdraw => {
                self.count_relapse(now);
                ServingState::Withdrawn
            }
            ServingState::Serving | ServingState::WithdrawalAnnounced => ServingState::Serving,
            ServingState::Withdrawn if is_on_probation && peers_up > 0 => ServingState::Withdrawn,
            ServingState::Withdrawn | ServingState::Returning => ServingState::Returning,
        };
        self.state
    }

    fn count_relapse(&mut self, now: Duration) {
        if let Some(returned_at) = self.returned_at.take() {
            let is_relapse = now < returned_at + RELAPSE_WITHIN;
            self.relapses = if is_relapse { (self.relapses + 1).min(MAX_DOUBLINGS) } else { 0 };
        }
    }

    /// Whether the node gives up its shards because it is slow.
    #[must_use]
    pub fn is_withdrawn(&self) -> bool {
        matches!(self.state, ServingState::Withdrawn | ServingState::Returning)
    }
}
