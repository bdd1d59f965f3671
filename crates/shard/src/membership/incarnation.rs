//! Runs one incarnation of this node. It starts each assigned shard's worker once the fences are stored
//! (rule 4), hands over surplus shards (rule 13), and stops all workers when it is evicted (rule 3). A worker
//! is never restarted within its epoch (trace F7).

use std::collections::BTreeMap;
use std::future::Future as _;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use futures_util::FutureExt as _;
use futures_util::stream::{FuturesUnordered, StreamExt as _};
use holdfast_base::limits;
use holdfast_ownership::{Command, Epoch, Incarnation, Map, Shard, State, surplus_shards};
use holdfast_runtime::{Backoff, mpsc, watch};
use holdfast_shard_api::nodes::{Method, Peers};
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{BoxFuture, place};
use holdfast_store::{journal, rows};
use tokio::sync::Notify;

use super::Drain;
use super::fences::Fences;
use super::shutdown::Shutdown;
use super::sites::{LOCAL_PROBATION, PARALLEL_HANDOVERS, PROBATION, Probation};
use super::store_probe::{StoreHistory, StoreProbe, StoreReachability};
use crate::fence::{CheckPace, FenceChecks};
use crate::services::NodeServices;
use crate::services::health::Probe;
use crate::worker::ExitReason;
use crate::worker::workers::{ShardWorkers, WorkerExit};

/// The number of shards that a slow node hands over concurrently, because each handover is slow too.
const SLOW_NODE_PARALLEL_HANDOVERS: usize = 128;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EndReason {
    /// It has drained for a graceful shutdown.
    Stopped,
    /// The map shows that it was evicted.
    Deposed,
    /// Its fence was found.
    Fenced,
    /// A worker failed and lost its in-memory state (trace F7).
    WorkerFailed,
    /// The store responds to other nodes, but not to this one.
    CutOffFromStore,
}

impl EndReason {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Stopped => "stopped",
            Self::Deposed => "deposed",
            Self::Fenced => "fenced",
            Self::WorkerFailed => "failed",
            Self::CutOffFromStore => "cut",
        }
    }
}

enum JobResult {
    FenceStored(Incarnation),
    /// A shard was handed over.
    Released(Shard, Epoch),
    /// A proposal whose result is not needed has finished.
    Proposed,
    /// The periodic fence check has finished.
    Probed(StoreReachability, Probe),
    /// It is time to repeat the notification to workers that shard owners have changed.
    RenotifyDue {
        with_matchmaker: bool,
    },
}

/// An input to the incarnation's event loop.
enum Event {
    Map,
    Done(JobResult),
    Ended(WorkerExit),
    Order(Drain),
}

pub(super) struct RunningIncarnation {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    peers: Arc<dyn Peers>,
    me: Incarnation,
    workers: Arc<ShardWorkers>,
    ends: mpsc::Receiver<WorkerExit>,
    changed: watch::Receiver<u64>,
    fences: Fences,
    working: BTreeMap<Shard, Epoch>,
    releasing_shards: BTreeMap<Shard, Epoch>,
    jobs: FuturesUnordered<BoxFuture<JobResult>>,
    draining: Option<Drain>,
    /// Whether this incarnation was drained by an operator, or because it is slow.
    is_drained: bool,
    /// The sum of all epochs when workers were last notified. Any change of owner raises it.
    notified_epoch_sum: u64,
    /// The epoch of the matchmaker's shard at that time.
    matchmaker_epoch: Option<Epoch>,
    pausing: bool,
    store_history: StoreHistory,
    /// Notified after each probe of the store.
    pub(super) probed: Arc<Notify>,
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
            releasing_shards: BTreeMap::new(),
            jobs: FuturesUnordered::new(),
            draining: None,
            is_drained: false,
            notified_epoch_sum: 0,
            matchmaker_epoch: None,
            pausing: false,
            store_history: StoreHistory::default(),
            probed: Arc::default(),
            probation: Probation::default(),
            over: None,
        }
    }

    /// Runs until the incarnation ends, and stops its workers before returning.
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
            match self.next_event(orders).await {
                Event::Map => {}
                Event::Order(order) => self.drain(order),
                Event::Done(done) => self.done(done),
                Event::Ended(ended) => {
                    if let Some(over) = self.ended(ended) {
                        break over;
                    }
                }
            }
        };
        let Self { services, ownership_log, me, workers, working, draining, .. } = self;
        if over == EndReason::Stopped {
            let shards = working.into_keys().collect();
            Shutdown { services, ownership_log, me, workers: workers.clone(), remaining_shards: shards }
                .run_with_timeout()
                .await;
        }
        workers.end_incarnation();
        holdfast_metrics::shard().shards_owned.set(0);
        if let Some(order) = draining {
            // The requester may have timed out.
            let _ = order.done.send(());
        }
        over
    }

    /// Waits for the next event. Worker exits come first, because they may end the incarnation.
    async fn next_event(&mut self, orders: &mut mpsc::Receiver<Drain>) -> Event {
        let mut changed = Box::pin(self.changed.changed());
        std::future::poll_fn(|cx| {
            if let Poll::Ready(Some(ended)) = self.ends.poll_recv(cx) {
                return Poll::Ready(Event::Ended(ended));
            }
            if let Poll::Ready(Some(done)) = self.jobs.poll_next_unpin(cx) {
                return Poll::Ready(Event::Done(done));
            }
            if let Poll::Ready(Ok(())) = changed.as_mut().poll(cx) {
                return Poll::Ready(Event::Map);
            }
            match orders.poll_recv(cx) {
                Poll::Ready(Some(order)) if self.draining.is_none() => Poll::Ready(Event::Order(order)),
                _ => Poll::Pending,
            }
        })
        .await
    }

    /// Starts fence writes, workers and handovers to match the map.
    fn apply_map(&mut self, map: &Arc<Map>) {
        self.services.takeover_log.record_map(map, Some(self.me));
        self.services.list_writer.set_nodes(map.in_state(State::Up).count());
        self.apply_drain(map);
        let granted: Vec<(Shard, Epoch)> = map.owned_by(self.me).collect();
        for (shard, epoch) in granted {
            let known = self.working.get(&shard) == Some(&epoch)
                || self.releasing_shards.get(&shard) == Some(&epoch)
                || self.fences.is_waiting(shard, epoch);
            if !known {
                for incarnation in self.fences.on_granted(shard, epoch, map) {
                    self.start_fence_write(map.generation(), incarnation);
                }
            }
        }
        for (shard, epoch) in self.fences.take_ready() {
            // The map may have changed while the fences were being stored.
            if map.ownership(shard).is_some_and(|now| now.owner == Some(self.me) && now.epoch == epoch) {
                self.working.insert(shard, epoch);
                self.services.takeover_log.record_fenced(shard, epoch);
                self.workers.start(shard.0, journal::Epoch(epoch.0));
            }
        }
        self.fences.prune_stored(map);
        holdfast_metrics::shard().shards_owned.set(i64::try_from(self.working.len()).unwrap_or(i64::MAX));
        self.notify_owner_changes(map);
        self.hand_over(map);
    }

    /// Detects a drain that is no shutdown. The node then hands over all shards, but stays a member.
    fn apply_drain(&mut self, map: &Map) {
        if self.draining.is_none() && !self.is_drained && map.state(self.me) == Some(State::Draining) {
            self.is_drained = true;
            tracing::info!(
                incarnation = self.me.0,
                "draining: this node hands over its shards and accepts no new ones"
            );
        }
    }

    /// Starts writing an evicted incarnation's fence, with retries until it is stored.
    fn start_fence_write(&mut self, generation: u32, incarnation: Incarnation) {
        self.services.recovery.defer();
        self.services.overload.begin_takeover();
        let rows = self.services.rows.clone();
        let runtime = self.services.runtime.clone();
        let of = rows::FenceKey { generation, number: incarnation.0 };
        self.jobs.push(Box::pin(async move {
            let mut backoff = Backoff::STORE;
            while let Err(error) = rows.fence(of).await {
                tracing::warn!(incarnation = incarnation.0, %error, "the outcome of a fence write is unknown; retrying");
                runtime.sleep(backoff.next_delay()).await;
            }
            JobResult::FenceStored(incarnation)
        }));
    }

    /// Makes workers resend their messages to other shards, whose owners may have changed. This is repeated
    /// after a delay, because new owners need time to start.
    fn notify_owner_changes(&mut self, map: &Map) {
        let moved = map.shards().fold(0_u64, |sum, (_, holding)| sum.wrapping_add(holding.epoch.0));
        if self.notified_epoch_sum != moved && !self.pausing {
            self.notified_epoch_sum = moved;
            self.pausing = true;
            let shard = Shard(place::shard_of_matchmaker(self.services.local_shards.shard_count()));
            let epoch = map.ownership(shard).map(|holding| holding.epoch);
            let with_matchmaker = std::mem::replace(&mut self.matchmaker_epoch, epoch) != epoch;
            self.services.local_shards.notify_shards_moved(with_matchmaker);
            let pause = self.services.runtime.sleep(Duration::from_millis(limits::RESEND_AFTER_MOVE_MS));
            self.jobs.push(Box::pin(pause.map(move |()| JobResult::RenotifyDue { with_matchmaker })));
        }
    }

    /// Releases surplus shards, a few at a time.
    fn hand_over(&mut self, map: &Map) {
        let now = self.services.uptime();
        let spans_sites = self.peers.round_trip().is_some();
        self.probation.observe(map, now + if spans_sites { PROBATION } else { LOCAL_PROBATION });
        let at_once = if self.services.health.lock().is_withdrawn() {
            SLOW_NODE_PARALLEL_HANDOVERS
        } else if spans_sites {
            PARALLEL_HANDOVERS
        } else {
            limits::CONCURRENT_HANDOVERS
        };
        let room = at_once.saturating_sub(self.releasing_shards.len());
        let gives_all = self.draining.is_some() || self.is_drained;
        if room == 0 || (!gives_all && !self.releasing_shards.is_empty()) {
            return;
        }
        let others = map.in_state(State::Up).any(|incarnation| incarnation != self.me);
        let mut surplus = if others { surplus_shards(map, self.me) } else { Vec::new() };
        surplus.retain(|(shard, to)| {
            !self.releasing_shards.contains_key(shard) && (gives_all || self.probation.is_over(*to, now))
        });
        for (shard, to) in surplus.into_iter().take(room) {
            if let Some(epoch) = self.working.remove(&shard) {
                self.release(shard, epoch, Some(to));
            }
        }
    }

    /// Rule 13: stops the worker, then proposes the release until it is confirmed. The worker must never
    /// resume, even if the outcome is unknown (trace F5).
    fn release(&mut self, shard: Shard, epoch: Epoch, to: Option<Incarnation>) {
        self.releasing_shards.insert(shard, epoch);
        let workers = self.workers.clone();
        let ownership_log = self.ownership_log.clone();
        let runtime = self.services.runtime.clone();
        let within = self
            .draining
            .as_ref()
            .map_or(Duration::from_millis(limits::HANDOVER_FLUSH_TIMEOUT_MS), |order| order.worker_timeout);
        let release = Command::Release { shard, epoch, by: self.me, to };
        let next = to.filter(|to| *to != self.me).map(|to| self.wait_for_recovery(shard, epoch, to));
        self.jobs.push(Box::pin(async move {
            workers.stop(shard.0, within).await;
            while let Err(error) = ownership_log.propose(release.clone()).await {
                tracing::warn!(shard = shard.0, %error, "the outcome of a shard release is unknown; proposing it again");
                runtime.sleep(Duration::from_millis(limits::WRITE_BACKOFF_MS)).await;
            }
            if let Some(recovered) = next {
                recovered.await;
            }
            JobResult::Released(shard, epoch)
        }));
    }

    /// Waits, with a timeout, until the next owner has read the shard's journals. Without this backpressure,
    /// many shards would be unavailable at once.
    fn wait_for_recovery(
        &self,
        shard: Shard,
        epoch: Epoch,
        to: Incarnation,
    ) -> impl Future<Output = ()> + use<> {
        let node = self.ownership_log.view().map.incarnations().get(&to).map(|info| info.node.0.clone());
        let peers = self.peers.clone();
        let request = Request::AwaitRecovery { shard: shard.0, epoch: journal::Epoch(epoch.0) };
        async move {
            let Some(node) = node else { return };
            let within = Duration::from_millis(limits::HANDOVER_RECOVERY_WAIT_MS);
            // The release remains valid even if this call fails.
            let _ = peers.call(&node, Method::Call, request.encode(), within).await;
        }
    }

    fn done(&mut self, done: JobResult) {
        match done {
            JobResult::FenceStored(incarnation) => {
                self.fences.on_stored(incarnation);
                let ownership_log = self.ownership_log.clone();
                self.jobs.push(Box::pin(async move {
                    // If this fails, a later takeover writes the same fence again, which is harmless.
                    let _ = ownership_log.propose(Command::Fenced { incarnation }).await;
                    JobResult::Proposed
                }));
            }
            JobResult::Released(shard, epoch) => {
                if self.releasing_shards.get(&shard) == Some(&epoch) {
                    self.releasing_shards.remove(&shard);
                    holdfast_metrics::cluster().shard_handovers.inc();
                }
            }
            JobResult::RenotifyDue { with_matchmaker } => {
                self.pausing = false;
                self.services.local_shards.notify_shards_moved(with_matchmaker);
            }
            JobResult::Probed(reach, probe) => {
                self.services.takeover_log.report_finished();
                self.services.health.lock().record_probe(probe, self.services.uptime());
                self.probed.notify_one();
                if self.store_history.detect_cutoff(reach, self.services.runtime.monotonic_nanos()) {
                    self.over = Some(EndReason::CutOffFromStore);
                } else if reach == StoreReachability::Fenced {
                    self.over = Some(EndReason::Fenced);
                }
                self.probe_store();
            }
            JobResult::Proposed => {}
        }
    }

    /// Schedules the next periodic fence check. It detects an eviction or a lost store connection even on an
    /// idle node, before a client's request runs into the failure. It also measures the node's delays.
    fn probe_store(&mut self) {
        let interval = Duration::from_millis(limits::IDLE_FENCE_CHECK_MS);
        let due = self.services.uptime() + interval;
        let pause = self.services.runtime.sleep(interval);
        let map = self.ownership_log.view().map.clone();
        let others = map.in_state(State::Up).filter(|incarnation| *incarnation != self.me);
        let others = others.filter_map(|incarnation| {
            map.incarnations().get(&incarnation).map(|info| Arc::from(info.node.0.as_str()))
        });
        let probe = StoreProbe {
            runtime: self.services.runtime.clone(),
            rows: self.services.rows.clone(),
            peers: self.peers.clone(),
            of: rows::FenceKey { generation: map.generation(), number: self.me.0 },
            other_nodes: others.collect(),
        };
        self.jobs.push(Box::pin(async move {
            pause.await;
            let runtime = probe.runtime.clone();
            let began = Duration::from_nanos(runtime.monotonic_nanos());
            let reach = probe.run().await;
            let store = Duration::from_nanos(runtime.monotonic_nanos()).saturating_sub(began);
            JobResult::Probed(reach, Probe { timer_delay: began.saturating_sub(due), store_latency: store })
        }));
    }

    fn ended(&mut self, ended: WorkerExit) -> Option<EndReason> {
        let shard = Shard(ended.shard);
        let epoch = Epoch(ended.epoch.0);
        match ended.reason {
            Some(ExitReason::Stopped) => None,
            Some(ExitReason::Evicted) => Some(EndReason::Fenced),
            Some(ExitReason::EpochExhausted) => {
                if self.working.get(&shard) == Some(&epoch) {
                    self.working.remove(&shard);
                    let me = self.me;
                    self.release(shard, epoch, Some(me));
                }
                None
            }
            None => Some(EndReason::WorkerFailed),
        }
    }

    fn drain(&mut self, order: Drain) {
        tracing::info!("handing over this node's shards");
        self.draining = Some(order);
        let ownership_log = self.ownership_log.clone();
        let incarnation = self.me;
        self.jobs.push(Box::pin(async move {
            // Best effort: the shutdown continues even if the proposal fails.
            let _ = ownership_log.propose(Command::Drain { incarnation }).await;
            JobResult::Proposed
        }));
    }

    /// Whether a drain is complete: no shards remain, or no other node is up to take them.
    fn is_empty(&self, map: &Map) -> bool {
        let alone = !map.in_state(State::Up).any(|incarnation| incarnation != self.me);
        let owns = map.owned_by(self.me).next().is_some();
        self.releasing_shards.is_empty() && (alone || (self.working.is_empty() && !owns))
    }
}
