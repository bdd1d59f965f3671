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

use super::DrainRequest;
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
    MapChanged,
    JobDone(JobResult),
    WorkerExited(WorkerExit),
    DrainRequested(DrainRequest),
}

pub(super) struct RunningIncarnation {
    services: NodeServices,
    ownership_log: Arc<dyn OwnershipLog>,
    peers: Arc<dyn Peers>,
    me: Incarnation,
    workers: Arc<ShardWorkers>,
    worker_exits: mpsc::Receiver<WorkerExit>,
    map_changes: watch::Receiver<u64>,
    fences: Fences,
    running_shards: BTreeMap<Shard, Epoch>,
    releasing_shards: BTreeMap<Shard, Epoch>,
    jobs: FuturesUnordered<BoxFuture<JobResult>>,
    drain_request: Option<DrainRequest>,
    /// Whether this incarnation was drained by an operator, or because it is slow.
    is_drained: bool,
    /// The sum of all epochs when workers were last notified. Any change of owner raises it.
    notified_epoch_sum: u64,
    /// The epoch of the matchmaker's shard at that time.
    matchmaker_epoch: Option<Epoch>,
    is_renotify_pending: bool,
    store_history: StoreHistory,
    /// Notified after each probe of the store.
    pub(super) probed: Arc<Notify>,
    probation: Probation,
    end_reason: Option<EndReason>,
}

impl RunningIncarnation {
    pub(super) fn begin(
        (services, ownership_log, peers): (&NodeServices, &Arc<dyn OwnershipLog>, &Arc<dyn Peers>),
        me: Incarnation,
        pace: CheckPace,
    ) -> Self {
        let generation = ownership_log.view().map.generation();
        let fence_key = rows::FenceKey { generation, number: me.0 };
        let fence_checks = FenceChecks::start(&services.runtime, services.rows.clone(), fence_key, pace);
        let (workers, worker_exits) = ShardWorkers::new(services, fence_checks);
        Self {
            services: services.clone(),
            ownership_log: ownership_log.clone(),
            peers: peers.clone(),
            me,
            workers,
            worker_exits,
            map_changes: ownership_log.changed(),
            fences: Fences::default(),
            running_shards: BTreeMap::new(),
            releasing_shards: BTreeMap::new(),
            jobs: FuturesUnordered::new(),
            drain_request: None,
            is_drained: false,
            notified_epoch_sum: 0,
            matchmaker_epoch: None,
            is_renotify_pending: false,
            store_history: StoreHistory::default(),
            probed: Arc::default(),
            probation: Probation::default(),
            end_reason: None,
        }
    }

    /// Runs until the incarnation ends, and stops its workers before returning.
    pub(super) async fn run(mut self, drain_requests: &mut mpsc::Receiver<DrainRequest>) -> EndReason {
        self.probe_store();
        let end_reason = loop {
            if let Some(end_reason) = self.end_reason {
                break end_reason;
            }
            self.map_changes.mark_unchanged();
            let map = self.ownership_log.view().map.clone();
            if matches!(map.state(self.me), Some(State::Deposed | State::Gone)) {
                break EndReason::Deposed;
            }
            self.apply_map(&map);
            if self.drain_request.is_some() && self.is_drain_complete(&map) {
                break EndReason::Stopped;
            }
            match self.next_event(drain_requests).await {
                Event::MapChanged => {}
                Event::DrainRequested(request) => self.drain(request),
                Event::JobDone(done) => self.on_job_done(done),
                Event::WorkerExited(exit) => {
                    if let Some(end_reason) = self.on_worker_exit(exit) {
                        break end_reason;
                    }
                }
            }
        };
        let Self { services, ownership_log, me, workers, running_shards, drain_request, .. } = self;
        if end_reason == EndReason::Stopped {
            let shards = running_shards.into_keys().collect();
            Shutdown { services, ownership_log, me, workers: workers.clone(), remaining_shards: shards }
                .run_with_timeout()
                .await;
        }
        workers.end_incarnation();
        holdfast_metrics::shard().shards_owned.set(0);
        if let Some(request) = drain_request {
            // The requester may have timed out.
            let _ = request.done.send(());
        }
        end_reason
    }

    /// Waits for the next event. Worker exits come first, because they may end the incarnation.
    async fn next_event(&mut self, drain_requests: &mut mpsc::Receiver<DrainRequest>) -> Event {
        let mut changed = Box::pin(self.map_changes.changed());
        std::future::poll_fn(|cx| {
            if let Poll::Ready(Some(exit)) = self.worker_exits.poll_recv(cx) {
                return Poll::Ready(Event::WorkerExited(exit));
            }
            if let Poll::Ready(Some(done)) = self.jobs.poll_next_unpin(cx) {
                return Poll::Ready(Event::JobDone(done));
            }
            if let Poll::Ready(Ok(())) = changed.as_mut().poll(cx) {
                return Poll::Ready(Event::MapChanged);
            }
            match drain_requests.poll_recv(cx) {
                Poll::Ready(Some(request)) if self.drain_request.is_none() => {
                    Poll::Ready(Event::DrainRequested(request))
                }
                _ => Poll::Pending,
            }
        })
        .await
    }

    /// Starts fence writes, workers and handovers to match the map.
    fn apply_map(&mut self, map: &Arc<Map>) {
        self.services.takeover_log.record_map(map, Some(self.me));
        self.services.list_writer.set_node_count(map.in_state(State::Up).count());
        self.apply_drain(map);
        let granted: Vec<(Shard, Epoch)> = map.owned_by(self.me).collect();
        for (shard, epoch) in granted {
            let known = self.running_shards.get(&shard) == Some(&epoch)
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
                self.running_shards.insert(shard, epoch);
                self.services.takeover_log.record_fenced(shard, epoch);
                self.workers.start(shard.0, journal::Epoch(epoch.0));
            }
        }
        self.fences.prune_stored(map);
        holdfast_metrics::shard()
            .shards_owned
            .set(i64::try_from(self.running_shards.len()).unwrap_or(i64::MAX));
        self.notify_owner_changes(map);
        self.hand_over(map);
    }

    /// Detects a drain that is no shutdown. The node then hands over all shards, but stays a member.
    fn apply_drain(&mut self, map: &Map) {
        if self.drain_request.is_none() && !self.is_drained && map.state(self.me) == Some(State::Draining) {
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
        let fence_key = rows::FenceKey { generation, number: incarnation.0 };
        self.jobs.push(Box::pin(async move {
            let mut backoff = Backoff::STORE;
            while let Err(error) = rows.fence(fence_key).await {
                tracing::warn!(incarnation = incarnation.0, %error, "the outcome of a fence write is unknown; retrying");
                runtime.sleep(backoff.next_delay()).await;
            }
            JobResult::FenceStored(incarnation)
        }));
    }

    /// Makes workers resend their messages to other shards, whose owners may have changed. This is repeated
    /// after a delay, because new owners need time to start.
    fn notify_owner_changes(&mut self, map: &Map) {
        let epoch_sum = map.shards().fold(0_u64, |sum, (_, holding)| sum.wrapping_add(holding.epoch.0));
        if self.notified_epoch_sum != epoch_sum && !self.is_renotify_pending {
            self.notified_epoch_sum = epoch_sum;
            self.is_renotify_pending = true;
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
        let max_handovers = if self.services.health.lock().is_withdrawn() {
            SLOW_NODE_PARALLEL_HANDOVERS
        } else if spans_sites {
            PARALLEL_HANDOVERS
        } else {
            limits::CONCURRENT_HANDOVERS
        };
        let free_slots = max_handovers.saturating_sub(self.releasing_shards.len());
        let gives_all = self.drain_request.is_some() || self.is_drained;
        if free_slots == 0 || (!gives_all && !self.releasing_shards.is_empty()) {
            return;
        }
        let others = map.in_state(State::Up).any(|incarnation| incarnation != self.me);
        let mut surplus = if others { surplus_shards(map, self.me) } else { Vec::new() };
        surplus.retain(|(shard, to)| {
            !self.releasing_shards.contains_key(shard) && (gives_all || self.probation.is_over(*to, now))
        });
        for (shard, to) in surplus.into_iter().take(free_slots) {
            if let Some(epoch) = self.running_shards.remove(&shard) {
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
        let timeout = self
            .drain_request
            .as_ref()
            .map_or(Duration::from_millis(limits::HANDOVER_FLUSH_TIMEOUT_MS), |request| {
                request.worker_timeout
            });
        let release = Command::Release { shard, epoch, by: self.me, to };
        let next = to.filter(|to| *to != self.me).map(|to| self.wait_for_recovery(shard, epoch, to));
        self.jobs.push(Box::pin(async move {
            workers.stop(shard.0, timeout).await;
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
            let timeout = Duration::from_millis(limits::HANDOVER_RECOVERY_WAIT_MS);
            // The release remains valid even if this call fails.
            let _ = peers.call(&node, Method::Call, request.encode(), timeout).await;
        }
    }

    fn on_job_done(&mut self, done: JobResult) {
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
                self.is_renotify_pending = false;
                self.services.local_shards.notify_shards_moved(with_matchmaker);
            }
            JobResult::Probed(reach, probe) => {
                self.services.takeover_log.report_finished();
                self.services.health.lock().record_probe(probe, self.services.uptime());
                self.probed.notify_one();
                if self.store_history.detect_cutoff(reach, self.services.runtime.monotonic_nanos()) {
                    self.end_reason = Some(EndReason::CutOffFromStore);
                } else if reach == StoreReachability::Fenced {
                    self.end_reason = Some(EndReason::Fenced);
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
            fence_key: rows::FenceKey { generation: map.generation(), number: self.me.0 },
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

    fn on_worker_exit(&mut self, exit: WorkerExit) -> Option<EndReason> {
        let shard = Shard(exit.shard);
        let epoch = Epoch(exit.epoch.0);
        match exit.reason {
            Some(ExitReason::Stopped) => None,
            Some(ExitReason::Evicted) => Some(EndReason::Fenced),
            Some(ExitReason::EpochExhausted) => {
                if self.running_shards.get(&shard) == Some(&epoch) {
                    self.running_shards.remove(&shard);
                    let me = self.me;
                    self.release(shard, epoch, Some(me));
                }
                None
            }
            None => Some(EndReason::WorkerFailed),
        }
    }

    fn drain(&mut self, request: DrainRequest) {
        tracing::info!("handing over this node's shards");
        self.drain_request = Some(request);
        let ownership_log = self.ownership_log.clone();
        let incarnation = self.me;
        self.jobs.push(Box::pin(async move {
            // Best effort: the shutdown continues even if the proposal fails.
            let _ = ownership_log.propose(Command::Drain { incarnation }).await;
            JobResult::Proposed
        }));
    }

    /// Whether a drain is complete: no shards remain, or no other node is up to take them.
    fn is_drain_complete(&self, map: &Map) -> bool {
        let alone = !map.in_state(State::Up).any(|incarnation| incarnation != self.me);
        let owns = map.owned_by(self.me).next().is_some();
        self.releasing_shards.is_empty() && (alone || (self.running_shards.is_empty() && !owns))
    }
}
