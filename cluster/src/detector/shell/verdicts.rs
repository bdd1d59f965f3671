//! Passes heartbeats, link changes and ticks to [`DetectorState`] under a short lock, and publishes its findings.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::detector::limits;
use crate::detector::suspicion::{DetectorState, Finding, SuspicionReason};
use crate::link::{LinkState, PeerId};

/// The maximum number of unreachable peers that are remembered so that their recovery can be logged.
const UNREACHABLE_PEERS_MAX: usize = 1_024;

/// The nodes that should be evicted, by incarnation.
pub type Suspects = Arc<BTreeMap<u64, (PeerId, SuspicionReason)>>;

/// The detector's statistics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DetectorStats {
    pub beats_sent: u64,
    pub beats_received: u64,
    pub port_closed_suspicions: u64,
    pub unreachable_suspicions: u64,
    pub timeout_suspicions: u64,
    pub no_heartbeat_suspicions: u64,
    pub withdrawn_suspicions: u64,
    pub longest_gap: Duration,
    pub longest_stall: Duration,
    pub longest_timeout: Duration,
}

#[derive(Debug, Default)]
struct Counts {
    sent: AtomicU64,
    received: AtomicU64,
    withdrawn: AtomicU64,
    suspicions_by_reason: [AtomicU64; 4],
}

/// Drives [`DetectorState`] with the real clock.
#[derive(Debug)]
pub(super) struct DetectorTask {
    began: Instant,
    state: Mutex<DetectorState>,
    suspects: watch::Sender<Suspects>,
    counts: Counts,
    /// When the node's worker threads last ran a task; `None` unless they are watched.
    last_worker_pulse_at: Mutex<Option<Instant>>,
    /// The peers that were logged as unreachable. They are keyed by name, because a peer usually returns as a
    /// new incarnation.
    unreachable_peers: Mutex<BTreeSet<Arc<str>>>,
}

impl DetectorTask {
    pub(super) fn new() -> Self {
        Self {
            began: Instant::now(),
            state: Mutex::new(DetectorState::new()),
            suspects: watch::Sender::new(Suspects::default()),
            counts: Counts::default(),
            last_worker_pulse_at: Mutex::default(),
            unreachable_peers: Mutex::default(),
        }
    }

    pub(super) fn suspects(&self) -> watch::Receiver<Suspects> {
        self.suspects.subscribe()
    }

    pub(super) fn set_peers(&self, peers: &[PeerId]) {
        let mut suspicion = self.state.lock();
        suspicion.set_peers(peers, self.began.elapsed());
        self.publish(&suspicion);
    }

    pub(super) fn set_round_trip(&self, round_trip: Duration) {
        self.state.lock().set_round_trip(round_trip);
    }

    pub(super) fn set_zones(&self, own_name: &str, zones: BTreeMap<String, String>) {
        self.state.lock().set_zones(own_name, zones);
    }

    pub(super) fn on_heartbeat(&self, peer: &PeerId) {
        self.counts.received.fetch_add(1, Ordering::Relaxed);
        let mut suspicion = self.state.lock();
        let found = suspicion.on_heartbeat(peer, self.began.elapsed());
        self.publish_findings(&suspicion, found);
        if !self.suspects.borrow().contains_key(&peer.incarnation) {
            self.log_reachable(peer);
        }
    }

    pub(super) fn pulse(&self) {
        *self.last_worker_pulse_at.lock() = Some(Instant::now());
    }

    pub(super) fn are_workers_stuck(&self) -> bool {
        self.last_worker_pulse_at.lock().is_some_and(|pulse| pulse.elapsed() > limits::WORKERS_STUCK_AFTER)
    }

    pub(super) fn count_sent(&self) {
        self.counts.sent.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn on_link_change(&self, peer: &PeerId, state: LinkState) {
        let mut suspicion = self.state.lock();
        let found = suspicion.on_link_change(peer, state, self.began.elapsed());
        self.publish_findings(&suspicion, found);
    }

    pub(super) fn tick(&self) {
        let mut suspicion = self.state.lock();
        let found = suspicion.tick(self.began.elapsed());
        self.publish_findings(&suspicion, found);
    }

    pub(super) fn loss_percent(&self) -> u32 {
        self.state.lock().loss_percent(self.began.elapsed())
    }

    pub(super) fn stats(&self) -> DetectorStats {
        let (longest, suspect_after) = {
            let mut suspicion = self.state.lock();
            (suspicion.take_longest_gap_and_stall(), suspicion.longest_timeout())
        };
        let of = |count: &AtomicU64| count.load(Ordering::Relaxed);
        let [port_closed, unreachable, silent, never_heard] =
            self.counts.suspicions_by_reason.each_ref().map(of);
        DetectorStats {
            beats_sent: of(&self.counts.sent),
            beats_received: of(&self.counts.received),
            port_closed_suspicions: port_closed,
            unreachable_suspicions: unreachable,
            timeout_suspicions: silent,
            no_heartbeat_suspicions: never_heard,
            withdrawn_suspicions: of(&self.counts.withdrawn),
            longest_gap: longest.0,
            longest_stall: longest.1,
            longest_timeout: suspect_after,
        }
    }

    /// Counts, logs and publishes the findings. This happens under the lock, so that older verdicts never
    /// overwrite newer ones.
    fn publish_findings(&self, suspicion: &DetectorState, findings: impl IntoIterator<Item = Finding>) {
        let mut found = false;
        for finding in findings {
            found = true;
            self.count(&finding);
        }
        if found {
            self.publish(suspicion);
        }
    }

    fn count(&self, finding: &Finding) {
        match finding {
            Finding::Evict { peer, reason } => {
                self.log_unreachable(peer, *reason);
                self.counts.suspicions_by_reason[reason_index(*reason)].fetch_add(1, Ordering::Relaxed);
            }
            Finding::Withdraw { peer } => {
                self.log_reachable(peer);
                self.counts.withdrawn.fetch_add(1, Ordering::Relaxed);
            }
        }
    }

    fn log_unreachable(&self, peer: &PeerId, reason: SuspicionReason) {
        let mut unreachable = self.unreachable_peers.lock();
        // Peers that never return must not accumulate.
        if unreachable.len() >= UNREACHABLE_PEERS_MAX {
            unreachable.pop_first();
        }
        if unreachable.insert(peer.name.clone()) {
            tracing::warn!(peer = %peer.name, node = %peer, why = reason.label(), "a peer is unreachable");
        }
    }

    fn log_reachable(&self, peer: &PeerId) {
        if self.unreachable_peers.lock().remove(&peer.name) {
            tracing::info!(peer = %peer.name, node = %peer, "a peer is reachable again");
        }
    }

    fn publish(&self, suspicion: &DetectorState) {
        let verdicts = suspicion.suspects();
        self.suspects.send_if_modified(|published| {
            let changed = **published != verdicts;
            if changed {
                *published = Arc::new(verdicts);
            }
            changed
        });
    }
}

const fn reason_index(reason: SuspicionReason) -> usize {
    match reason {
        SuspicionReason::PortClosed => 0,
        SuspicionReason::Unreachable => 1,
        SuspicionReason::TimedOut => 2,
        SuspicionReason::NoHeartbeat => 3,
    }
}
