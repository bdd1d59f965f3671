//! A node under the map: it joins, starts the workers of the shards that it is granted, hands shards over, and when it is
//! deposed it ends everything of that incarnation and joins again. Never decides who owns what, and never serves a shard
//! before the fences of all who were deposed are stored (protocol rules 3, 4 and 13).
//!
//! | file | what it does |
//! |---|---|
//! | `incarnation` | one incarnation, from its join to its end |
//! | `fences` | which fences are stored, and which grants wait for them |
//! | `owners` | the map as the router sees it |
//! | `sites` | the additional rules of a cluster that spans sites |
//! | `store_probe` | whether the store answers this node, or only others |

mod fences;
mod incarnation;
mod owners;
mod sites;
mod store_probe;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_ownership::{Answer, Command, Incarnation, Join, Nonce, Reason};

pub use owners::MapOwners;

use self::incarnation::{EndReason, RunningIncarnation};
use self::sites::{Cause, Isolation, Reach};
use crate::limits;
use crate::runtime::{Runtime, mpsc, oneshot, watch};
use crate::shard::api::nodes::{Peers, Timeout};
use crate::shard::api::ownership::OwnershipLog;
use crate::shard::fence::CheckPace;
use crate::shard::generation;
use crate::shard::services::NodeServices;
use crate::shard::takeovers::reason;
use crate::store::rows;

/// Whether this node has lost its incarnation and does not get another one, because others cannot be reached from here.
pub type Isolated = watch::Receiver<bool>;

/// A node under the map.
pub struct Membership {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    owners: Arc<MapOwners>,
    peers: Arc<dyn Peers>,
    me: Join,
    fence_checks: CheckPace,
    orders: mpsc::Receiver<Drain>,
    isolated: Arc<Isolation>,
}

/// An order to give everything away and end; answered when that is done.
pub struct Drain {
    /// How long one worker may take to finish what is in flight.
    pub within: Duration,
    /// Told at the end.
    pub done: oneshot::Sender<()>,
}

/// How long a node rests between two lives. Two processes of one name end each other's life by joining, and without rest would
/// do nothing else, hundreds of times a second, at the expense of everybody.
#[derive(Debug, Default)]
struct RejoinBackoff {
    /// Lives in a row that were short.
    short: u32,
}

impl RejoinBackoff {
    /// None after a long incarnation, nor after a single short one: whoever was suspected wrongly comes back at once.
    fn after(&mut self, lasted: Duration) -> Duration {
        self.short = if lasted < Duration::from_millis(limits::SHORT_LIFE) { self.short + 1 } else { 0 };
        let Some(doublings) = self.short.checked_sub(2) else { return Duration::ZERO };
        let rest = limits::REST.saturating_mul(1 << doublings.min(10)).min(limits::REST_MAX);
        Duration::from_millis(rest)
    }
}

impl Membership {
    /// A node that has not joined yet, and where it is told to end.
    #[must_use]
    pub fn new(
        services: NodeServices,
        (ownership_log, owners, peers): (Arc<dyn OwnershipLog>, Arc<MapOwners>, Arc<dyn Peers>),
        me: Join,
        fence_checks: CheckPace,
    ) -> (Self, mpsc::Sender<Drain>) {
        let (order, orders) = mpsc::channel(1);
        let isolated = Arc::default();
        (Self { services, ownership_log, owners, peers, me, fence_checks, orders, isolated }, order)
    }

    /// Whether this node has lost its incarnation and does not get another one: others cannot be reached from here.
    #[must_use]
    pub fn isolated(&self) -> Isolated {
        self.isolated.subscribe()
    }

    /// Lives one incarnation after the other until it is told to end.
    pub async fn run(self) {
        let Some(reach) = self.reach() else { return self.run_incarnations().await };
        let watching = reach.watch_for_minority(self.isolated.clone());
        select(Box::pin(self.run_incarnations()), Box::pin(watching)).await;
    }

    /// `None` unless the cluster spans sites.
    fn reach(&self) -> Option<Reach> {
        self.peers.round_trip().map(|_| Reach {
            services: self.services.clone(),
            ownership_log: self.ownership_log.clone(),
            peers: self.peers.clone(),
            me: self.me.clone(),
        })
    }

    async fn run_incarnations(mut self) {
        // The first join never waits for links, because the previous process may still own shards.
        let (mut joined, mut rest) = (self.join(Duration::ZERO).await, RejoinBackoff::default());
        while let Some(incarnation) = joined {
            let began = self.services.runtime.monotonic();
            self.owners.is_now(Some(incarnation));
            let life = RunningIncarnation::begin(
                (&self.services, &self.ownership_log, &self.peers),
                incarnation,
                self.fence_checks,
            );
            let over = life.run(&mut self.orders).await;
            self.owners.is_now(None);
            crate::metrics::shard().lives_ended.with_label_values(&[over.name()]).inc();
            match over {
                EndReason::Stopped => return,
                EndReason::Deposed => self.deposed(incarnation),
                EndReason::Failed => {
                    tracing::error!(%incarnation, "a shard worker failed; ending this incarnation and rejoining");
                    self.depose(incarnation).await;
                }
                EndReason::Cut => {
                    tracing::error!(%incarnation, "the store responds to other nodes but not to this one; failing over its shards");
                    self.depose(incarnation).await;
                }
                EndReason::Fenced => self.fenced().await,
            }
            if !self.store_is_back(incarnation).await {
                return;
            }
            let lasted = Duration::from_nanos(self.services.runtime.monotonic().saturating_sub(began));
            joined = self.join_again(rest.after(lasted)).await;
        }
    }

    /// Begins another incarnation. A node that does not get one for a while is isolated until it does, and one that is alone is so at once.
    async fn join_again(&mut self, rest: Duration) -> Option<Incarnation> {
        let isolated = self.isolated.clone();
        let hope = rejoin_grace_period(self.ownership_log.clone(), self.services.runtime.clone());
        let joining = match select(Box::pin(self.join_when_connected(rest)), Box::pin(hope)).await {
            Either::Left((joined, _)) => return joined,
            Either::Right(((), joining)) => joining,
        };
        tracing::warn!("this node was evicted and cannot rejoin; sending its clients to other nodes");
        isolated.set(Cause::Evicted, true);
        let joined = joining.await;
        isolated.set(Cause::Evicted, false);
        joined
    }

    /// Joins, but not while a link between two sites is cut.
    async fn join_when_connected(&mut self, rest: Duration) -> Option<Incarnation> {
        while let Some(reach) = self.reach()
            && reach.is_partial().await
        {
            if let Ok(order) = self.orders.try_recv() {
                let _ = order.done.send(());
                return None;
            }
            self.services.runtime.sleep(sites::CHECK_EVERY).await;
        }
        self.join(rest).await
    }

    /// Begins an incarnation after a rest; `None` when the node is told to end before.
    async fn join(&mut self, rest: Duration) -> Option<Incarnation> {
        if !rest.is_zero() {
            tracing::warn!(
                millis = rest.as_millis(),
                "this node is being evicted repeatedly; backing off. Does another process use the same \
                 node name?"
            );
            let rested = self.services.runtime.sleep(rest);
            if let Either::Left((Some(order), _)) = select(Box::pin(self.orders.recv()), rested).await {
                let _ = order.done.send(());
                return None;
            }
        }
        let nonce = Nonce(self.services.runtime.random());
        let join = Command::Join(Join { nonce, ..self.me.clone() });
        // What ends by the join itself is seen, too.
        self.services.takeover_log.saw(&self.ownership_log.view().map, None);
        loop {
            match self.ownership_log.propose(join.clone()).await {
                Ok(Answer::Joined(incarnation)) => {
                    tracing::info!(%incarnation, "this node has joined");
                    #[cfg(feature = "next")]
                    let _ = self.ownership_log.propose(Command::Later { kind: 0, body: vec![1] }).await;
                    return Some(incarnation);
                }
                Ok(_) => tracing::error!("unexpected response to a join request"),
                Err(error) => {
                    tracing::warn!(%error, "the node cannot join yet; retrying");
                    self.is_succeeded().await;
                }
            }
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
            if let Ok(order) = self.orders.try_recv() {
                let _ = order.done.send(());
                return None;
            }
        }
    }

    /// Ends the process if another cluster was founded since: nobody of this one has to answer ever again.
    async fn is_succeeded(&self) {
        let map = self.ownership_log.view().map.clone();
        if let Ok(Some(stored)) = generation::stored(&*self.services.rows).await
            && map.is_founded()
            && stored.fenced_below > map.generation()
        {
            self.services
                .runtime
                .give_up("another cluster was bootstrapped on this store and replaces this one");
        }
    }

    fn deposed(&self, incarnation: Incarnation) {
        let map = &self.ownership_log.view().map;
        match map.incarnations().get(&incarnation).and_then(|life| life.ended) {
            Some(Reason::Operator) => {
                tracing::info!(%incarnation, "an operator ended this incarnation; rejoining");
            }
            why => tracing::warn!(
                %incarnation,
                why = why.map(reason),
                "this node was evicted; keeping its clients and rejoining"
            ),
        }
    }

    /// Waits until the store answers: who joins before is given shards that it cannot read. `false` when the node is told to end
    /// before.
    async fn store_is_back(&mut self, incarnation: Incarnation) -> bool {
        let generation = self.ownership_log.view().map.generation();
        let of = rows::FenceKey { generation, number: incarnation.0 };
        loop {
            let looked = self.services.rows.check_fence(of);
            let late = self.services.runtime.sleep(Timeout::StoreSilent.on(&*self.peers));
            if matches!(select(looked, late).await, Either::Left((Ok(_), _))) {
                return true;
            }
            if let Ok(order) = self.orders.try_recv() {
                let _ = order.done.send(());
                return false;
            }
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
        }
    }

    /// The whole incarnation is given up (trace F7).
    async fn depose(&self, incarnation: Incarnation) {
        let depose = Command::Depose { incarnation, reason: Reason::GaveUp };
        while let Err(error) = self.ownership_log.propose(depose.clone()).await {
            if self.ownership_log.view().map.state(incarnation).is_some_and(|state| !state.owns()) {
                return; // Others were quicker.
            }
            tracing::warn!(%error, "could not end the incarnation yet");
            self.services.runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
        }
    }

    /// The fence of this incarnation, or of its whole generation, is stored. A generation that is fenced has no way back: the
    /// process ends, and its successor asks for the cluster anew.
    async fn fenced(&self) {
        let generation = self.ownership_log.view().map.generation();
        match generation::stored(&*self.services.rows).await {
            Ok(Some(stored)) if stored.generation > generation => {
                self.services.runtime.give_up("a later generation of the cluster has fenced this one");
            }
            Ok(_) | Err(_) => tracing::warn!("this node was evicted; rejoining"),
        }
        self.services.runtime.sleep(Duration::from_millis(limits::JOIN_AGAIN)).await;
    }
}

/// Lasts for as long as a node may expect another incarnation soon.
async fn rejoin_grace_period(ownership_log: Arc<dyn OwnershipLog>, runtime: Arc<dyn Runtime>) {
    for _ in 0..limits::ADRIFT_AFTER / limits::ADRIFT_GLANCE {
        if ownership_log.is_alone() {
            return;
        }
        runtime.sleep(Duration::from_millis(limits::ADRIFT_GLANCE)).await;
    }
}
