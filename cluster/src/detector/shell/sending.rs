//! Sends heartbeats to each peer over a dedicated connection. Missed heartbeats are skipped, not queued.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::task::{AbortHandle, JoinSet};
use tokio::time::{Instant, MissedTickBehavior, interval};

use super::beat::Heartbeat;
use super::verdicts::DetectorTask;
use crate::detector::limits;
use crate::link::{Addressee, ConnectionKind, Dialer, Peer, Pipe};

/// A peer's name and address.
type Destination = (Arc<str>, String);

/// The senders, one for each peer.
pub(super) struct Senders {
    dialer: Dialer,
    detector: Arc<DetectorTask>,
    senders: JoinSet<()>,
    by_peer: BTreeMap<Destination, AbortHandle>,
}

impl Senders {
    pub(super) fn new(dialer: Dialer, detector: Arc<DetectorTask>) -> Self {
        Self { dialer, detector, senders: JoinSet::new(), by_peer: BTreeMap::new() }
    }

    /// Replaces the recipients. A new incarnation at the same address keeps its connection.
    pub(super) fn set_peers(&mut self, peers: &[Peer]) {
        while self.senders.try_join_next().is_some() {}
        let wanted: Vec<Destination> =
            peers.iter().map(|peer| (Arc::clone(&peer.name), peer.addr.clone())).collect();
        self.by_peer.retain(|to, sender| {
            let keep = wanted.contains(to);
            if !keep {
                sender.abort();
            }
            keep
        });
        for to in wanted {
            if !self.by_peer.contains_key(&to) {
                let sender = run_sender(self.dialer.clone(), to.clone(), Arc::clone(&self.detector));
                self.by_peer.insert(to, self.senders.spawn(sender));
            }
        }
    }
}

async fn run_sender(dialer: Dialer, (name, addr): Destination, detector: Arc<DetectorTask>) {
    let (min_backoff, max_backoff) = limits::RECONNECT_BACKOFF_RANGE;
    let mut wait = min_backoff;
    loop {
        match dialer.dial(&addr, Addressee::Node(name.to_string()), ConnectionKind::Beats).await {
            Ok(connection) => {
                let began = Instant::now();
                send_heartbeats(Pipe::new(connection), &dialer, &detector).await;
                if began.elapsed() > max_backoff {
                    wait = min_backoff;
                }
            }
            Err(error) if error.is_rejection() => wait = max_backoff,
            Err(_) => {}
        }
        sleep(wait).await;
        wait = (wait * 2).min(max_backoff);
    }
}

/// Sends heartbeats until the connection fails, but none before this node has an incarnation or while its
/// workers are stuck.
async fn send_heartbeats(mut pipe: Pipe, dialer: &Dialer, detector: &DetectorTask) {
    let mut beats = interval(limits::HEARTBEAT_INTERVAL);
    // Two heartbeats in quick succession would look like a retransmission.
    beats.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        beats.tick().await;
        let incarnation = dialer.identity().incarnation();
        if incarnation == 0 || detector.are_workers_stuck() {
            continue;
        }
        if pipe.send(Heartbeat { incarnation }.encode()).await.is_err() {
            return;
        }
        detector.count_sent();
    }
}

#[expect(clippy::disallowed_methods, reason = "the detector's I/O layer uses the real clock")]
async fn sleep(wait: Duration) {
    tokio::time::sleep(wait).await;
}
