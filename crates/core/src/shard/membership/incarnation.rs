//! One incarnation of this node: grants become workers once the fences are stored, surplus is handed over shard by shard, and
//! everything ends when the map, a fence or a failed worker says so. Never begins a worker of an epoch twice.

use std::collections::BTreeMap;
use std::future::Future as _;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use futures_util::FutureExt as _;
use futures_util::stream::{FuturesUnordered, StreamExt as _};
use holdfast_ownership::{Answer, Command, Epoch, Incarnation, Map, Reason, Shard, State, surplus};

use super::Drain;
use super::fences::Fences;
use super::sites::{PARALLEL_HANDOVERS, Probation};
use super::store_probe::{StoreHistory, StoreProbe, StoreReachability};
use crate::limits;
use crate::runtime::{mpsc, watch};
use crate::shard::api::Wait;
use crate::shard::api::nodes::{Method, Peers};
use crate::shard::api::ownership::OwnershipLog;
use crate::shard::api::request::Request;
use crate::shard::fence::{CheckPace, FenceChecks};
use crate::shard::services::NodeServices;
use crate::shard::worker::End;
use crate::shard::worker::workers::{Ended, ShardWorkers};
use crate::store::{journal, rows};

/// Why an incarnation is over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EndReason {
    /// It was told to end, and has given everything away.
    Stopped,
    /// The map says so.
    Deposed,
    /// Its fence was found.
    Fenced,
    /// A worker has lost its memory.
    Failed,
    /// The store answers others and not this node.
    Cut,
}

impl EndReason {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Stopped => "stopped",
            Self::Deposed => "deposed",
            Self::Fenced => "fenced",
            Self::Failed => "failed",
            Self::Cut => "cut",
        }
    }
}

/// Something that was begun has ended.
enum Done {
    /// A fence is stored.
    Fenced(Incarnation),
    /// A shard was handed over.
    Released(Shard, Epoch),
    /// Something nobody waits for.
    Said,
    /// A fence check of its own for its fence.
    Probed(StoreReachability),
    /// A pause is over.
    Paused,
}

/// What an incarnation waited for.
enum Turn {
    Map,
    Done(Done),
    Ended(Ended),
    Order(Drain),
}

/// One incarnation.
pub(super) struct RunningIncarnation {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    peers: Arc<dyn Peers>,
    me: Incarnation,
    workers: Arc<ShardWorkers>,
    ends: mpsc::Receiver<Ended>,
    changed: watch::Receiver<u64>,
    fences: Fences,
    working: BTreeMap<Shard, Epoch>,
    /// Shards whose release is under way, each in its epoch.
    leaving: BTreeMap<Shard, Epoch>,
    jobs: FuturesUnordered<Wait<Done>>,
    draining: Option<Drain>,
    /// Whether it was said that the map makes this incarnation give everything away.
    is_set_aside: bool,
    /// The holdings when others were last told that something has moved.
    told: u64,
    pausing: bool,
    store_history: StoreHistory,
    probation: Probation,
    over: Option<EndReason>,
}

impl RunningIncarnation {
    pub(super) fn begin(
        (services, ownership_log, peers): (&NodeServices, &Arc<dyn OwnershipLog>, &Arc<dyn Peers>),
        me: Incarnation,
        pace: CheckPace,
    ) -> Self {
        let generation = ownership_log.view().map.generation();
        let of = rows::FenceKey { generation, number: me.0 };
        let fence_checks = FenceChecks::start(&services.runtime, services.rows.clone(), of, pace);
        let (workers, ends) = ShardWorkers::new(services, fence_checks);
        Self {
            services: services.clone(),
            ownership_log: ownership_log.clone(),
            peers: peers.clone(),
            me,
            workers,
            ends,
            changed: ownership_log.changed(),
            fences: Fences::default(),
            working: BTreeMap::new(),
            leaving: BTreeMap::new(),
            jobs: FuturesUnordered::new(),
            draining: None,
            is_set_aside: false,
            told: 0,
            pausing: false,
            store_history: StoreHistory::default(),
            probation: Probation::default(),
            over: None,
        }
    }

    /// Lives until it is over; then nothing of it works any more.
    pub(super) async fn run(mut self, orders: &mut mpsc::Receiver<Drain>) -> EndReason {
        self.probe_store();
        let over = loop {
            if let Some(over) = self.over {
                break over;
            }
            self.changed.mark_unchanged();
            let map = self.ownership_log.view().map.clone();
            if matches!(map.state(self.me), Some(State::Deposed | State::Gone)) {
                break EndReason::Deposed;
            }
            self.apply_map(&map);
            if self.draining.is_some() && self.is_empty(&map) {
                break EndReason::Stopped;
            }
            match self.turn(orders).await {
                Turn::Map => {}
                Turn::Order(order) => self.drain(order),
                Turn::Done(done) => self.done(done),
                Turn::Ended(ended) => {
                    if let Some(over) = self.ended(ended) {
                        break over;
                    }
                }
            }
        };
        let Self { services, ownership_log, me, workers, working, draining, .. } = self;
        if over == EndReason::Stopped {
            let shards = working.into_keys().collect();
            Shutdown { services, ownership_log, me, workers: workers.clone(), shards }.say().await;
        }
        workers.end();
        if let Some(order) = draining {
            // Whoever gave the order may have given up.
            let _ = order.done.send(());
        }
        over
    }

    /// What comes next; ends of workers first, for they may end the incarnation.
    async fn turn(&mut self, orders: &mut mpsc::Receiver<Drain>) -> Turn {
        let mut changed = Box::pin(self.changed.changed());
        std::future::poll_fn(|cx| {
            if let Poll::Ready(Some(ended)) = self.ends.poll_recv(cx) {
                return Poll::Ready(Turn::Ended(ended));
            }
            if let Poll::Ready(Some(done)) = self.jobs.poll_next_unpin(cx) {
                return Poll::Ready(Turn::Done(done));
            }
            if let Poll::Ready(Ok(())) = changed.as_mut().poll(cx) {
                return Poll::Ready(Turn::Map);
            }
            match orders.poll_recv(cx) {
                Poll::Ready(Some(order)) if self.draining.is_none() => Poll::Ready(Turn::Order(order)),
                _ => Poll::Pending,
            }
        })
        .await
    }

    /// Brings what works here in line with the map.
    fn apply_map(&mut self, map: &Arc<Map>) {
        self.services.takeover_log.saw(map, Some(self.me));
        self.apply_operators_drain(map);
        let granted: Vec<(Shard, Epoch)> = map.owned_by(self.me).collect();
        for (shard, epoch) in granted {
            let known = self.working.get(&shard) == Some(&epoch)
                || self.leaving.get(&shard) == Some(&epoch)
                || self.fences.awaits(shard, epoch);
            if !known {
                for life in self.fences.granted((shard, epoch), map) {
                    self.fence(map.generation(), life);
                }
            }
        }
        for (shard, epoch) in self.fences.ready() {
            // It may have been released, or lost with the incarnation, since.
            if map.holding(shard).is_some_and(|now| now.owner == Some(self.me) && now.epoch == epoch) {
                self.working.insert(shard, epoch);
                self.services.takeover_log.fenced(shard, epoch);
                self.workers.start(shard.0, journal::Epoch(epoch.0));
            }
        }
        self.fences.tidy(map);
        crate::metrics::shard().shards_owned.set(i64::try_from(self.working.len()).unwrap_or(i64::MAX));
        self.tell_of_moves(map);
        self.hand_over(map);
    }

    /// An incarnation that an operator has set aside gives everything away and goes on: it serves its clients, and its node is a
    /// member as before.
    fn apply_operators_drain(&mut self, map: &Map) {
        if self.draining.is_none() && !self.is_set_aside && map.state(self.me) == Some(State::Draining) {
            self.is_set_aside = true;
            tracing::info!(
                incarnation = self.me.0,
                "draining: this node hands over its shards and accepts no new ones"
            );
        }
    }

    /// Stores the fence of a deposed incarnation, until it is stored.
    fn fence(&mut self, generation: u32, life: Incarnation) {
        self.services.recovery.defer();
        let (rows, runtime) = (self.services.rows.clone(), self.services.runtime.clone());
        let of = rows::FenceKey { generation, number: life.0 };
        self.jobs.push(Box::pin(async move {
            let mut pause = limits::REWRITE_AFTER;
            while let Err(error) = rows.fence(of).await {
                tracing::warn!(incarnation = life.0, %error, "the outcome of a fence write is unknown; retrying");
                runtime.sleep(Duration::from_millis(pause)).await;
                pause = (pause * 2).min(limits::REWRITE_MAX);
            }
            Done::Fenced(life)
        }));
    }

    /// Workers say again what they said to owners that may be gone; a while later once more, for new owners need a moment.
    fn tell_of_moves(&mut self, map: &Map) {
        let moved = map.shards().fold(0_u64, |sum, (_, holding)| sum.wrapping_add(holding.epoch.0));
        if self.told != moved && !self.pausing {
            self.told = moved;
            self.pausing = true;
            self.services.local_shards.owners_changed();
            let pause = self.services.runtime.sleep(Duration::from_millis(limits::MOVED_AGAIN));
            self.jobs.push(Box::pin(pause.map(|()| Done::Paused)));
        }
    }

    /// Gives away what others should have, a few shards at a time.
    fn hand_over(&mut self, map: &Map) {
        let now = Duration::from_nanos(self.services.runtime.monotonic());
        let at_once = if self.peers.round_trip().is_some() {
            self.probation.observe(map, now);
            PARALLEL_HANDOVERS
        } else {
            limits::HANDED_OVER_AT_ONCE
        };
        let room = at_once.saturating_sub(self.leaving.len());
        let gives_all = self.draining.is_some() || self.is_set_aside;
        if room == 0 || (!gives_all && !self.leaving.is_empty()) {
            return;
        }
        let others = map.in_state(State::Up).any(|life| life != self.me);
        let mut surplus = if others { surplus(map, self.me) } else { Vec::new() };
        surplus.retain(|(shard, to)| {
            !self.leaving.contains_key(shard) && (gives_all || self.probation.is_over(*to, now))
        });
        for (shard, to) in surplus.into_iter().take(room) {
            if let Some(epoch) = self.working.remove(&shard) {
                self.release((shard, epoch), Some(to));
            }
        }
    }

    /// Ends a worker for good, then gives its shard away. Once proposed there is no way back (trace F5).
    fn release(&mut self, (shard, epoch): (Shard, Epoch), to: Option<Incarnation>) {
        self.leaving.insert(shard, epoch);
        let (workers, ownership_log, runtime) =
            (self.workers.clone(), self.ownership_log.clone(), self.services.runtime.clone());
        let within =
            self.draining.as_ref().map_or(Duration::from_millis(limits::HAND_OVER), |order| order.within);
        let release = Command::Release { shard, epoch, by: self.me, to };
        let next = to.filter(|to| *to != self.me).map(|to| self.recovered((shard, epoch), to));
        self.jobs.push(Box::pin(async move {
            workers.stop(shard.0, within).await;
            while let Err(error) = ownership_log.propose(release.clone()).await {
                tracing::warn!(shard = shard.0, %error, "the outcome of a shard release is unknown; proposing it again");
                runtime.sleep(Duration::from_millis(limits::REWRITE_AFTER)).await;
            }
            if let Some(recovered) = next {
                recovered.await;
            }
            Done::Released(shard, epoch)
        }));
    }

    /// Ends when the next owner of a shard has read its journals, or does not say so in time: shards that change hands faster
    /// than they are read would all be without an owner that answers.
    fn recovered(&self, (shard, epoch): (Shard, Epoch), to: Incarnation) -> impl Future<Output = ()> + use<> {
        let node = self.ownership_log.view().map.incarnations().get(&to).map(|life| life.node.0.clone());
        let peers = self.peers.clone();
        let request = Request::Recovered { shard: shard.0, epoch: journal::Epoch(epoch.0) };
        async move {
            let Some(node) = node else { return };
            let within = Duration::from_millis(limits::RECOVERED_WITHIN);
            // Without an answer the shard was given away all the same.
            let _ = peers.call(&node, Method::Call, request.encode(), within).await;
        }
    }

    fn done(&mut self, done: Done) {
        match done {
            Done::Fenced(incarnation) => {
                self.fences.stored(incarnation);
                let ownership_log = self.ownership_log.clone();
                self.jobs.push(Box::pin(async move {
                    // Whoever finds it deposed in the map fences it again, which does no harm.
                    let _ = ownership_log.propose(Command::Fenced { incarnation }).await;
                    Done::Said
                }));
            }
            Done::Released(shard, epoch) => {
                if self.leaving.get(&shard) == Some(&epoch) {
                    self.leaving.remove(&shard);
                    crate::metrics::cluster().handed_over.inc();
                }
            }
            Done::Paused => {
                self.pausing = false;
                self.services.local_shards.owners_changed();
            }
            Done::Probed(reach) => {
                self.services.takeover_log.tell();
                if self.store_history.is_cut(reach, self.services.runtime.monotonic()) {
                    self.over = Some(EndReason::Cut);
                } else if reach == StoreReachability::Fenced {
                    self.over = Some(EndReason::Fenced);
                }
                self.probe_store();
            }
            Done::Said => {}
        }
    }

    /// Looks for the fence now and then, whether or not anybody works: a node that was deposed while idle would be found out by
    /// a customer's first message, and one that the store does not answer by everybody.
    fn probe_store(&mut self) {
        let pause = self.services.runtime.sleep(Duration::from_millis(limits::IDLE_LOOK_MS));
        let map = self.ownership_log.view().map.clone();
        let others = map.in_state(State::Up).filter(|life| *life != self.me);
        let others = others
            .filter_map(|life| map.incarnations().get(&life).map(|life| Arc::from(life.node.0.as_str())));
        let probe = StoreProbe {
            runtime: self.services.runtime.clone(),
            rows: self.services.rows.clone(),
            peers: self.peers.clone(),
            of: rows::FenceKey { generation: map.generation(), number: self.me.0 },
            others: others.collect(),
        };
        self.jobs.push(Box::pin(async move {
            pause.await;
            Done::Probed(probe.run().await)
        }));
    }

    fn ended(&mut self, ended: Ended) -> Option<EndReason> {
        let (shard, epoch) = (Shard(ended.shard), Epoch(ended.epoch.0));
        match ended.how {
            Some(End::Stopped) => None,
            Some(End::Deposed) => Some(EndReason::Fenced),
            Some(End::UsedUp) => {
                if self.working.get(&shard) == Some(&epoch) {
                    self.working.remove(&shard);
                    let me = self.me;
                    self.release((shard, epoch), Some(me));
                }
                None
            }
            None => Some(EndReason::Failed),
        }
    }

    fn drain(&mut self, order: Drain) {
        tracing::info!("handing over this node's shards");
        self.draining = Some(order);
        let (ownership_log, incarnation) = (self.ownership_log.clone(), self.me);
        self.jobs.push(Box::pin(async move {
            // Unknown or refused: the shards are given away all the same, and none is asked for.
            let _ = ownership_log.propose(Command::Drain { incarnation }).await;
            Done::Said
        }));
    }

    /// Whether a draining node has nothing left, or nobody to give it to.
    fn is_empty(&self, map: &Map) -> bool {
        let alone = !map.in_state(State::Up).any(|life| life != self.me);
        let owns = map.owned_by(self.me).next().is_some();
        self.leaving.is_empty() && (alone || (self.working.is_empty() && !owns))
    }
}

/// The end of an incarnation that was told to end.
struct Shutdown {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    me: Incarnation,
    workers: Arc<ShardWorkers>,
    /// What could be given to nobody.
    shards: Vec<Shard>,
}

impl Shutdown {
    /// Ends the workers that are left, says that this incarnation is over, and stores its own fence, so that nobody else has to.
    async fn say(self) {
        let within = Duration::from_millis(limits::FAREWELL);
        let late = self.services.runtime.sleep(within * 2);
        futures_util::future::select(Box::pin(self.said(within)), late).await;
    }

    async fn said(&self, within: Duration) {
        let (incarnation, ownership_log) = (self.me, &self.ownership_log);
        let of = rows::FenceKey { generation: ownership_log.view().map.generation(), number: incarnation.0 };
        futures_util::future::join_all(self.shards.iter().map(|shard| self.workers.stop(shard.0, within)))
            .await;
        let deposed = ownership_log.propose(Command::Depose { incarnation, reason: Reason::Stopped }).await;
        if matches!(deposed, Ok(Answer::Done | Answer::Unchanged))
            && self.services.rows.fence(of).await.is_ok()
        {
            let _ = ownership_log.propose(Command::Fenced { incarnation }).await;
        }
    }
}
