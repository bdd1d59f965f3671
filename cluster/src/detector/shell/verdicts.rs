//! Passes heartbeats, link changes and ticks to [`Suspicion`] under a short lock, and publishes its findings.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::detector::limits;
use crate::detector::suspicion::{Finding, Reason, Suspicion};
use crate::link::{LinkState, PeerId};

/// The maximum number of unreachable peers that are remembered so that their recovery can be logged.
const REMEMBERED_OUTAGES: usize = 1_024;

/// The nodes that should be evicted, by incarnation.
pub type Verdicts = Arc<BTreeMap<u64, (PeerId, Reason)>>;

/// The detector's statistics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DetectorFigures {
    /// Heartbeats sent.
    pub beats_sent: u64,
    /// Heartbeats received.
    pub beats_heard: u64,
    /// Suspicions caused by a closed port.
    pub port_closed: u64,
    /// Suspicions caused by an unreachable host.
    pub unreachable: u64,
    /// Suspicions caused by a heartbeat timeout.
    pub silent: u64,
    /// Suspicions of peers that never sent a heartbeat.
    pub never_heard: u64,
    /// Suspicions that were withdrawn.
    pub withdrawn: u64,
    /// The longest recent gap between the heartbeats of any peer.
    pub longest_gap: Duration,
    /// The longest recent stall of this node's detector.
    pub longest_stall: Duration,
    /// The longest current timeout of any peer.
    pub suspect_after: Duration,
}

#[derive(Debug, Default)]
struct Counts {
    sent: AtomicU64,
    heard: AtomicU64,
    withdrawn: AtomicU64,
    named: [AtomicU64; 4],
}

/// Drives [`Suspicion`] with the real clock.
#[derive(Debug)]
pub(super) struct DetectorTask {
    began: Instant,
    suspicion: Mutex<Suspicion>,
    verdicts: watch::Sender<Verdicts>,
    counts: Counts,
    /// When the node's worker threads last ran a task; `None` unless they are watched.
    last_pulse: Mutex<Option<Instant>>,
    /// The peers that were logged as unreachable. They are keyed by name, because a peer usually returns as a
    /// new incarnation.
    unreachable: Mutex<BTreeSet<Arc<str>>>,
}

impl DetectorTask {
    pub(super) fn new() -> Self {
        Self {
            began: Instant::now(),
            suspicion: Mutex::new(Suspicion::new()),
            verdicts: watch::Sender::new(Verdicts::default()),
            counts: Counts::default(),
            last_pulse: Mutex::default(),
            unreachable: Mutex::default(),
        }
    }

    pub(super) fn verdicts(&self) -> watch::Receiver<Verdicts> {
        self.verdicts.subscribe()
    }

    pub(super) fn watch(&self, peers: &[PeerId]) {
        let mut suspicion = self.suspicion.lock();
        suspicion.watch(peers, self.began.elapsed());
        self.publish(&suspicion);
    }

    pub(super) fn set_round_trip(&self, round_trip: Duration) {
        self.suspicion.lock().set_round_trip(round_trip);
    }

    pub(super) fn set_zones(&self, own_name: &str, zones: BTreeMap<String, String>) {
        self.suspicion.lock().set_zones(own_name, zones);
    }

    pub(super) fn beat(&self, peer: &PeerId) {
        self.counts.heard.fetch_add(1, Ordering::Relaxed);
        let mut suspicion = self.suspicion.lock();
        let found = suspicion.beat(peer, self.began.elapsed());
        self.note(&suspicion, found);
        if !self.verdicts.borrow().contains_key(&peer.incarnation) {
            self.log_reachable(peer);
        }
    }

    pub(super) fn pulse(&self) {
        *self.last_pulse.lock() = Some(Instant::now());
    }

    pub(super) fn are_workers_stuck(&self) -> bool {
        self.last_pulse.lock().is_some_and(|pulse| pulse.elapsed() > limits::STUCK_AFTER)
    }

    pub(super) fn sent(&self) {
        self.counts.sent.fetch_add(1, Ordering::Relaxed);
    }

    pub(super) fn link(&self, peer: &PeerId, state: LinkState) {
        let mut suspicion = self.suspicion.lock();
        let found = suspicion.link(peer, state, self.began.elapsed());
        self.note(&suspicion, found);
    }

    pub(super) fn tick(&self) {
        let mut suspicion = self.suspicion.lock();
        let found = suspicion.tick(self.began.elapsed());
        self.note(&suspicion, found);
    }

    pub(super) fn loss_percent(&self) -> u32 {
        self.suspicion.lock().loss_percent(self.began.elapsed())
    }

    pub(super) fn figures(&self) -> DetectorFigures {
        let (longest, suspect_after) = {
            let mut suspicion = self.suspicion.lock();
            (suspicion.longest(), suspicion.suspect_after())
        };
        let of = |count: &AtomicU64| count.load(Ordering::Relaxed);
        let [port_closed, unreachable, silent, never_heard] = self.counts.named.each_ref().map(of);
        DetectorFigures {
            beats_sent: of(&self.counts.sent),
            beats_heard: of(&self.counts.heard),
            port_closed,
            unreachable,
            silent,
            never_heard,
            withdrawn: of(&self.counts.withdrawn),
            longest_gap: longest.0,
            longest_stall: longest.1,
            suspect_after,
        }
    }

    /// Counts, logs and publishes the findings. This happens under the lock, so that older verdicts never
    /// overwrite newer ones.
    fn note(&self, suspicion: &Suspicion, findings: impl IntoIterator<Item = Finding>) {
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
                self.counts.named[place(*reason)].fetch_add(1, Ordering::Relaxed);
            }
            Finding::Withdraw { peer } => {
                self.log_reachable(peer);
                self.counts.withdrawn.fetch_add(1, Ordering::Relaxed);
            }
        }
    }

    fn log_unreachable(&self, peer: &PeerId, reason: Reason) {
        let mut unreachable = self.unreachable.lock();
        // Peers that never return must not accumulate.
        if unreachable.len() >= REMEMBERED_OUTAGES {
            unreachable.pop_first();
        }
        if unreachable.insert(peer.name.clone()) {
            tracing::warn!(peer = %peer.name, node = %peer, why = reason.word(), "a peer is unreachable");
        }
    }

    fn log_reachable(&self, peer: &PeerId) {
        if self.unreachable.lock().remove(&peer.name) {
            tracing::info!(peer = %peer.name, node = %peer, "a peer is reachable again");
        }
    }

    fn publish(&self, suspicion: &Suspicion) {
        let verdicts = suspicion.verdicts();
        self.verdicts.send_if_modified(|published| {
            let changed = **published != verdicts;
            if changed {
                *published = Arc::new(verdicts);
            }
            changed
        });
    }
}

const fn place(reason: Reason) -> usize {
    match reason {
        Reason::PortClosed => 0,
        Reason::Unreachable => 1,
        Reason::Silent => 2,
        Reason::NeverHeard => 3,
    }
}
