//! This node's cluster membership. The node joins the ownership map, runs the shards that it is assigned, and
//! hands them over. After an eviction, it stops all workers before it rejoins (rules 3, 4 and 13).
//!
//! | Module | Purpose |
//! |---|---|
//! | `incarnation` | Runs one incarnation, from its join to its end |
//! | `fences` | Holds shards back until the necessary fences are stored |
//! | `health_watch` | Gives up the shards while this node is much slower than its peers |
//! | `shutdown` | The last steps of a graceful shutdown |
//! | `owners` | The router's view of the map |
//! | `sites` | The additional rules of a cluster that spans sites |
//! | `store_probe` | Distinguishes a store outage from a failure of this node's connection to it |

mod fences;
mod health_watch;
mod incarnation;
mod owners;
mod shutdown;
mod sites;
mod store_probe;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
pub use health_watch::HealthWatch;
use holdfast_base::limits;
use holdfast_ownership::{Command, Incarnation, Join, Nonce, Outcome, Reason};
use holdfast_runtime::{Backoff, Runtime, mpsc, oneshot, watch};
use holdfast_shard_api::nodes::{Peers, Timeout};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_store::rows;
pub use owners::MapOwners;

use self::incarnation::{EndReason, RunningIncarnation};
use self::sites::{Isolation, IsolationCause, PeerReachability};
use crate::fence::CheckPace;
use crate::generation;
use crate::services::NodeServices;
use crate::takeovers::reason_label;

/// Whether this node is cut off from the cluster, and should send its clients elsewhere.
pub type IsolationReceiver = watch::Receiver<bool>;

/// The task that runs this node's successive incarnations.
pub struct Membership {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    owners: Arc<MapOwners>,
    peers: Arc<dyn Peers>,
    me: Join,
    check_pace: CheckPace,
    drain_requests: mpsc::Receiver<DrainRequest>,
    isolation: Arc<Isolation>,
}

/// A request to hand over all shards and stop.
pub struct DrainRequest {
    pub worker_timeout: Duration,
    /// Notified when the node has stopped.
    pub done: oneshot::Sender<()>,
}

/// The delay before a rejoin. Two processes with the same name evict each other by joining, and would
/// otherwise do so hundreds of times a second.
#[derive(Debug, Default)]
struct RejoinBackoff {
    /// The number of consecutive short incarnations.
    short_incarnations: u32,
}

impl RejoinBackoff {
    /// Returns the delay after an incarnation that lasted this long. It is zero until two incarnations in a
    /// row have been short, so a wrongly suspected node rejoins immediately.
    fn delay_after(&mut self, lasted: Duration) -> Duration {
        self.short_incarnations = if lasted < Duration::from_millis(limits::SHORT_INCARNATION_MS) {
            self.short_incarnations + 1
        } else {
            0
        };
        let Some(doublings) = self.short_incarnations.checked_sub(2) else { return Duration::ZERO };
        Backoff::from_millis(limits::REJOIN_BACKOFF_MS, limits::REJOIN_BACKOFF_MAX_MS).delay(doublings)
    }
}

impl Membership {
    /// Creates the task, and the channel through which it is stopped.
    #[must_use]
    pub fn new(
        services: NodeServices,
        ownership_log: Arc<dyn OwnershipLog>,
        owners: Arc<MapOwners>,
        peers: Arc<dyn Peers>,
        me: Join,
        check_pace: CheckPace,
    ) -> (Self, mpsc::Sender<DrainRequest>) {
        let (order, drain_requests) = mpsc::channel(1);
        let isolation = Arc::default();
        (Self { services, ownership_log, owners, peers, me, check_pace, drain_requests, isolation }, order)
    }

    /// Subscribes to whether this node is cut off from the cluster.
    #[must_use]
    pub fn isolated(&self) -> IsolationReceiver {
        self.isolation.subscribe()
    }

    /// The watch over this node's delays.
    #[must_use]
    pub fn health_watch(&self) -> HealthWatch {
        HealthWatch {
            services: self.services.clone(),
            ownership_log: self.ownership_log.clone(),
            peers: self.peers.clone(),
            name: self.me.node.clone(),
        }
    }

    /// Runs one incarnation after another, until a `DrainRequest` arrives.
    pub async fn run(self) {
        let Some(reach) = self.reachability() else { return self.run_incarnations().await };
        let watching = reach.watch_for_minority(self.isolation.clone());
        select(Box::pin(self.run_incarnations()), Box::pin(watching)).await;
    }

    /// `None` unless the cluster spans sites.
    fn reachability(&self) -> Option<PeerReachability> {
        self.peers.round_trip().map(|_| PeerReachability {
            services: self.services.clone(),
            ownership_log: self.ownership_log.clone(),
            peers: self.peers.clone(),
            me: self.me.clone(),
        })
    }

    async fn run_incarnations(mut self) {
        // Unlike a rejoin, the first join does not wait until all sites are reachable. This node's previous
        // process may still own shards, and the join frees them by evicting that incarnation.
        let mut joined = self.join(Duration::ZERO).await;
        let mut backoff = RejoinBackoff::default();
        while let Some(incarnation) = joined {
            let began = self.services.runtime.monotonic_nanos();
            self.owners.set_incarnation(Some(incarnation));
            let end_reason = self.run_incarnation(incarnation).await;
            self.owners.set_incarnation(None);
            holdfast_metrics::shard().incarnations_ended.with_label_values(&[end_reason.name()]).inc();
            match end_reason {
                EndReason::Stopped => return,
                EndReason::Deposed => self.log_eviction(incarnation),
                EndReason::WorkerFailed => {
                    tracing::error!(%incarnation, "a shard worker failed; ending this incarnation and rejoining");
                    self.evict(incarnation).await;
                }
                EndReason::CutOffFromStore => {
                    tracing::error!(%incarnation, "the store responds to other nodes but not to this one; failing over its shards");
                    self.isolation.set(IsolationCause::Slow, true);
                    self.evict(incarnation).await;
                }
                EndReason::Fenced => self.on_fenced().await,
            }
            if !self.wait_for_store(incarnation).await {
                return;
            }
            let lasted = Duration::from_nanos(self.services.runtime.monotonic_nanos().saturating_sub(began));
            joined = self.rejoin(backoff.delay_after(lasted)).await;
        }
    }

    async fn run_incarnation(&mut self, incarnation: Incarnation) -> EndReason {
        let ports = (&self.services, &self.ownership_log, &self.peers);
        let running = RunningIncarnation::begin(ports, incarnation, self.check_pace);
        let (health, probed) = (self.health_watch(), running.probed.clone());
        let watching = Box::pin(health.run(incarnation, &probed, &self.isolation));
        let end_reason = match select(Box::pin(running.run(&mut self.drain_requests)), watching).await {
            Either::Left((end_reason, _)) => end_reason,
            Either::Right(((), running)) => running.await,
        };
        let was_planned =
            end_reason == EndReason::Stopped || self.end_reason(incarnation) == Some(Reason::Operator);
        self.services.health.lock().record_incarnation_end(was_planned, self.services.uptime());
        end_reason
    }

    fn end_reason(&self, incarnation: Incarnation) -> Option<Reason> {
        self.ownership_log.view().map.incarnations().get(&incarnation)?.ended
    }

    /// Rejoins. If that outlasts the grace period, the node is marked as isolated until it succeeds.
    async fn rejoin(&mut self, delay: Duration) -> Option<Incarnation> {
        let isolated = self.isolation.clone();
        let grace_period = rejoin_grace_period(self.ownership_log.clone(), self.services.runtime.clone());
        let joining = match select(Box::pin(self.join_when_connected(delay)), Box::pin(grace_period)).await {
            Either::Left((joined, _)) => return joined,
            Either::Right(((), joining)) => joining,
        };
        tracing::warn!("this node was evicted and cannot rejoin; sending its clients to other nodes");
        isolated.set(IsolationCause::Evicted, true);
        let joined = joining.await;
        isolated.set(IsolationCause::Evicted, false);
        joined
    }

    /// Joins, but not while a link between two sites is cut.
    async fn join_when_connected(&mut self, delay: Duration) -> Option<Incarnation> {
        while let Some(reach) = self.reachability()
            && reach.is_partial().await
        {
            if let Ok(order) = self.drain_requests.try_recv() {
                let _ = order.done.send(());
                return None;
            }
            self.services.runtime.sleep(sites::PARTITION_CHECK_INTERVAL).await;
        }
        self.join(delay).await
    }

    /// Starts an incarnation after the delay `delay`. Returns `None` if the node is stopped first.
    async fn join(&mut self, delay: Duration) -> Option<Incarnation> {
        if !delay.is_zero() {
            tracing::warn!(
                millis = delay.as_millis(),
                "this node is being evicted repeatedly; backing off. Does another process use the same \
                 node name?"
            );
            let rested = self.services.runtime.sleep(delay);
            if let Either::Left((Some(order), _)) = select(Box::pin(self.drain_requests.recv()), rested).await
            {
                let _ = order.done.send(());
                return None;
            }
        }
        let nonce = Nonce(self.services.runtime.random());
        let join = Command::Join(Join { nonce, ..self.me.clone() });
        // Record the map first, so that the takeover log also shows the eviction that the join causes.
        self.services.takeover_log.record_map(&self.ownership_log.view().map, None);
        loop {
            match self.ownership_log.propose(join.clone()).await {
                Ok(Outcome::Joined(incarnation)) => {
                    tracing::info!(%incarnation, "this node has joined");
                    #[cfg(feature = "next")]
                    let _ = self.ownership_log.propose(Command::Later { kind: 0, body: vec![1] }).await;
                    return Some(incarnation);
                }
                Ok(_) => tracing::error!("unexpected response to a join request"),
                Err(error) => {
                    tracing::warn!(%error, "the node cannot join yet; retrying");
                    self.exit_if_superseded().await;
                }
            }
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
            if let Ok(order) = self.drain_requests.try_recv() {
                let _ = order.done.send(());
                return None;
            }
        }
    }

    /// Terminates the process if a newer cluster was bootstrapped, because the old cluster may never have a
    /// quorum again.
    async fn exit_if_superseded(&self) {
        let map = self.ownership_log.view().map.clone();
        if let Ok(Some(stored)) = generation::read_cluster(&*self.services.rows).await
            && map.is_bootstrapped()
            && stored.fenced_below > map.generation()
        {
            self.services
                .runtime
                .terminate("another cluster was bootstrapped on this store and replaces this one");
        }
    }

    fn log_eviction(&self, incarnation: Incarnation) {
        match self.end_reason(incarnation) {
            Some(Reason::GaveUp) => {
                tracing::info!(%incarnation, "this node ended its incarnation; rejoining")
            }
            Some(Reason::Operator) => {
                tracing::info!(%incarnation, "an operator ended this incarnation; rejoining");
            }
            reason => tracing::warn!(
                %incarnation,
                why = reason.map(reason_label),
                "this node was evicted; keeping its clients and rejoining"
            ),
        }
    }

    /// Waits until the store responds, because this node would otherwise be assigned shards that it cannot
    /// read. Returns false if the node is stopped first.
    async fn wait_for_store(&mut self, incarnation: Incarnation) -> bool {
        let generation = self.ownership_log.view().map.generation();
        let fence_key = rows::FenceKey { generation, number: incarnation.0 };
        loop {
            let check = self.services.rows.check_fence(fence_key);
            let late = self.services.runtime.sleep(Timeout::StoreProbeAfter.duration(&*self.peers));
            if matches!(select(check, late).await, Either::Left((Ok(_), _))) {
                return true;
            }
            if let Ok(order) = self.drain_requests.try_recv() {
                let _ = order.done.send(());
                return false;
            }
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
        }
    }

    /// Evicts this node's own incarnation, retrying until the map shows it (trace F7).
    async fn evict(&self, incarnation: Incarnation) {
        let eviction = Command::Evict { incarnation, reason: Reason::GaveUp };
        while let Err(error) = self.ownership_log.propose(eviction.clone()).await {
            if self.ownership_log.view().map.state(incarnation).is_some_and(|state| !state.can_own_shards()) {
                return; // Another node has already evicted it.
            }
            tracing::warn!(%error, "could not end the incarnation yet");
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
        }
    }

    /// Called when this node finds its own fence. If a later generation exists, rejoining the old cluster is
    /// useless, so the process terminates and looks for the new cluster when it restarts.
    async fn on_fenced(&self) {
        let generation = self.ownership_log.view().map.generation();
        match generation::read_cluster(&*self.services.rows).await {
            Ok(Some(stored)) if stored.generation > generation => {
                self.services.runtime.terminate("a later generation of the cluster has fenced this one");
            }
            Ok(_) | Err(_) => tracing::warn!("this node was evicted; rejoining"),
        }
        self.services.runtime.sleep(Duration::from_millis(limits::JOIN_RETRY_MS)).await;
    }
}

/// Waits for the time that a rejoin may normally take. Ends early if this node reaches no peer.
async fn rejoin_grace_period(ownership_log: Arc<dyn OwnershipLog>, runtime: Arc<dyn Runtime>) {
    for _ in 0..limits::REJOIN_GRACE_MS / limits::REJOIN_QUORUM_CHECK_MS {
        if ownership_log.lacks_quorum() {
            return;
        }
        runtime.sleep(Duration::from_millis(limits::REJOIN_QUORUM_CHECK_MS)).await;
    }
}
