//! Runs the detector on a thread with its own runtime, so that heartbeats are sent, read and evaluated however
//! busy the node is. It provides the clock; `suspicion` makes the decisions.

mod beat;
mod hearing;
mod sending;
mod verdicts;

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{mpsc, watch};
use tokio::time::{MissedTickBehavior, interval};
use tokio_util::sync::CancellationToken;

use super::limits;
use crate::link::{Connection, Dialer, LinkState, Peer, PeerId};

use hearing::Receivers;
use sending::Senders;
use verdicts::DetectorTask;
pub use verdicts::{DetectorStats, Suspects};

/// The failure detector of this node. Runs until it is stopped or dropped.
pub struct Detector {
    own_name: Arc<str>,
    task: Arc<DetectorTask>,
    peers: watch::Sender<Arc<[Peer]>>,
    connections: mpsc::Sender<Connection>,
    stop: CancellationToken,
    thread: Mutex<Option<JoinHandle<()>>>,
}

impl Detector {
    /// Starts the thread. It sends heartbeats through `dialer` once the dialer's identity has an incarnation.
    pub fn start(dialer: Dialer) -> io::Result<Self> {
        let task = Arc::new(DetectorTask::new());
        let own_name = dialer.identity().id().name;
        let (connections, arrivals) = mpsc::channel(limits::QUEUED_CONNECTIONS_MAX);
        let (peers, wanted) = watch::channel(Arc::from([]));
        let stop = CancellationToken::new();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let (judging, stopping) = (Arc::clone(&task), stop.clone());
        let thread = std::thread::Builder::new().name("detector".to_owned()).spawn(move || {
            runtime.block_on(stopping.run_until_cancelled(run(dialer, judging, arrivals, wanted)));
            runtime.shutdown_timeout(Duration::ZERO);
        })?;
        Ok(Self { own_name, task, peers, connections, stop, thread: Mutex::new(Some(thread)) })
    }

    /// A task for the runtime that serves the node's shards. While that runtime does not run it, this node
    /// sends no heartbeats, so that its peers evict it.
    pub fn watch_workers(&self) -> impl Future<Output = ()> + Send + use<> {
        let (detector, stop) = (Arc::clone(&self.task), self.stop.clone());
        async move {
            let mut pulses = interval(limits::WORKER_PULSE_INTERVAL);
            pulses.set_missed_tick_behavior(MissedTickBehavior::Delay);
            while stop.run_until_cancelled(pulses.tick()).await.is_some() {
                detector.pulse();
            }
        }
    }

    /// The channel to which the peer port passes incoming heartbeat connections.
    #[must_use]
    pub fn connection_sender(&self) -> mpsc::Sender<Connection> {
        self.connections.clone()
    }

    /// Sets the incarnations that are monitored and receive heartbeats. This node itself is ignored, and so are
    /// peers beyond [`limits::WATCHED_PEERS_MAX`].
    pub fn set_peers(&self, peers: &[Peer]) {
        let others = peers.iter().filter(|peer| peer.name != self.own_name);
        let peers: Arc<[Peer]> = others.take(limits::WATCHED_PEERS_MAX).cloned().collect();
        let incarnations: Vec<PeerId> = peers.iter().map(Peer::id).collect();
        self.task.set_peers(&incarnations);
        self.peers.send_replace(peers);
    }

    /// Raises the heartbeat timeout for links with this round-trip time. Call it before [`Self::set_peers`].
    pub fn set_round_trip(&self, round_trip: Duration) {
        self.task.set_round_trip(round_trip);
    }

    /// Sets the zone of every node by name, including this one's; an empty zone is unknown. When all nodes of
    /// another zone fall silent together, they count as one against the eviction rate limit.
    pub fn set_zones(&self, zones: BTreeMap<String, String>) {
        self.task.set_zones(&self.own_name, zones);
    }

    /// Evaluates a change of a link immediately. May be called on any thread.
    pub fn on_link_change(&self, peer: &PeerId, state: LinkState) {
        self.task.on_link_change(peer, state);
    }

    /// The current suspects. The caller is expected to propose the eviction of those that are still up in the
    /// map.
    #[must_use]
    pub fn suspects(&self) -> watch::Receiver<Suspects> {
        self.task.suspects()
    }

    /// The percentage of the recent heartbeats to this node that had to be retransmitted.
    #[must_use]
    pub fn loss_percent(&self) -> u32 {
        self.task.loss_percent()
    }

    /// The counters, and the longest gaps since the last call.
    #[must_use]
    pub fn stats(&self) -> DetectorStats {
        self.task.stats()
    }

    /// Stops and joins the thread, which takes a few milliseconds.
    pub fn stop(&self) {
        self.stop.cancel();
        let thread = self.thread.lock().take();
        if let Some(thread) = thread
            && thread.join().is_err()
        {
            tracing::error!("the failure detector thread panicked");
        }
    }
}

impl Drop for Detector {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

impl std::fmt::Debug for Detector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Detector").field("verdicts", &*self.task.suspects().borrow()).finish_non_exhaustive()
    }
}

async fn run(
    dialer: Dialer,
    detector: Arc<DetectorTask>,
    mut arrivals: mpsc::Receiver<Connection>,
    mut wanted: watch::Receiver<Arc<[Peer]>>,
) {
    let mut receivers = Receivers::new(Arc::clone(&detector));
    let mut senders = Senders::new(dialer, Arc::clone(&detector));
    let mut ticks = interval(limits::TICK_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            _at = ticks.tick() => detector.tick(),
            Some(connection) = arrivals.recv() => receivers.start_reading(connection),
            Ok(()) = wanted.changed() => {
                let peers = Arc::clone(&wanted.borrow_and_update());
                senders.set_peers(&peers);
            }
        }
    }
}
