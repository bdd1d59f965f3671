//! The task that runs the matchmaker: it receives requests and announcements, sends proposals to agents'
//! journals, and publishes queue statistics and estimates. It stores nothing, because senders repeat.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::routing::{RoutingRequest, RoutingRequestId};
use holdfast_base::types::{AgentId, ReservationId, SessionId, Time};
use holdfast_config_store::centers::Centers;
use holdfast_domain::agent::event::AgentInput;
use holdfast_routing::{Matchmaker, Proposal, Unconfigured};
use holdfast_runtime::{Runtime, SteadyClock, mpsc};
use holdfast_shard_api::messages::{ToAgent, ToMatchmaker};
use holdfast_shard_api::place;
use holdfast_shard_api::queues::{QueueStats, QueueStatus};

use crate::services::local::LocalShards;

const ESTIMATE_INTERVAL_MS: u64 = 5_000;
/// Milliseconds after which unchanged estimates are sent too, in case a message was lost.
const ESTIMATE_RESEND_MS: u64 = 60_000;
const ESTIMATES_PER_MESSAGE: usize = 1_000;
/// Milliseconds for which a matchmaker that has taken over makes no proposals, so that it hears of all agents
/// first. Otherwise the first to announce would get every waiting conversation, even one meant for another.
const TAKEOVER_WARMUP_MS: u64 = 1_000;
/// An agent who misses this many repeats of their announcement has signed out, and that message was lost.
const SILENT_ROUNDS_MAX: u8 = 4;
/// A request that is not repeated for this many rounds has ended: its withdrawal was lost, or overtook it
/// between two nodes. This is three times the longest interval at which a backlog repeats its requests.
const STALE_ROUNDS_MAX: u8 = 36;
/// Publishing the statistics visits every queue, so it then pauses for [`PAUSE_MS`] per this many queues.
const QUEUES_PER_PAUSE: u64 = 20;
const PAUSE_MS: u64 = 5;

/// The matchmaker's task.
pub struct MatchmakerTask {
    runtime: Arc<dyn Runtime>,
    /// The matchmaker's clock, so that setting the wall clock delays nobody.
    steady_clock: SteadyClock,
    local_shards: LocalShards,
    centers: Arc<Centers>,
    queue_stats: Arc<QueueStats>,
    inbox: mpsc::Receiver<ToMatchmaker>,
    matchmaker: Matchmaker,
    next_statistics_at: Time,
    next_estimates_at: Time,
    next_full_estimates_at: Time,
    /// When it started, by the wall clock.
    started_at: Time,
    warmup_until: Time,
    /// Whether a request is older than this matchmaker.
    has_taken_over: bool,
    agent_silence: SilentRounds<AgentId>,
    request_silence: SilentRounds<RoutingRequestId>,
}

/// For how many rounds each sender has not repeated its message. Rounds are counted instead of time, so that
/// a pause of this process removes nobody.
struct SilentRounds<K> {
    rounds: BTreeMap<K, u8>,
    rounds_max: u8,
    next_round: Time,
}

impl<K: Ord> SilentRounds<K> {
    const fn new(rounds_max: u8) -> Self {
        Self { rounds: BTreeMap::new(), rounds_max, next_round: Time(0) }
    }

    /// Counts a round if one is due, and returns the senders that have been silent for too long.
    fn take_silent(&mut self, now: Time) -> Vec<K> {
        if now < self.next_round {
            return Vec::new();
        }
        self.next_round = now.plus(limits::ANNOUNCE_INTERVAL_MS);
        let silent = self.rounds.extract_if(.., |_, rounds| {
            *rounds += 1;
            *rounds > self.rounds_max
        });
        silent.map(|(sender, _)| sender).collect()
    }
}

impl MatchmakerTask {
    /// A matchmaker without requests and agents.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        local_shards: LocalShards,
        (centers, queue_stats): (Arc<Centers>, Arc<QueueStats>),
        inbox: mpsc::Receiver<ToMatchmaker>,
    ) -> Self {
        let steady = SteadyClock::new(runtime.clone());
        Self {
            started_at: runtime.now(),
            warmup_until: steady.now().plus(TAKEOVER_WARMUP_MS),
            has_taken_over: false,
            agent_silence: SilentRounds::new(SILENT_ROUNDS_MAX),
            request_silence: SilentRounds::new(STALE_ROUNDS_MAX),
            steady_clock: steady,
            matchmaker: Matchmaker::new(centers.current()),
            runtime,
            local_shards,
            centers,
            queue_stats,
            inbox,
            next_statistics_at: Time(0),
            next_estimates_at: Time(0),
            next_full_estimates_at: Time(0),
        }
    }

    /// Runs until all senders are dropped.
    pub async fn run(mut self) {
        let mut deferred_until: Option<Time> = None;
        loop {
            let mut messages = Vec::new();
            let now = self.steady_clock.now();
            let wake =
                if self.is_warming_up(now) { Some(self.warmup_until) } else { self.matchmaker.next_wake() };
            let wake = wake.into_iter().chain(deferred_until).min();
            let wait = wake.map_or(1_000, |at| at.since(now).clamp(1, 1_000));
            let sleep = self.runtime.sleep(Duration::from_millis(wait));
            let receive = Box::pin(self.inbox.recv_many(&mut messages, limits::SHARD_MESSAGES_PER_TURN));
            match select(receive, sleep).await {
                Either::Left((0, _)) => return,
                Either::Left(_) | Either::Right(_) => {}
            }
            let now = self.steady_clock.now();
            self.matchmaker.configure(self.centers.current(), now);
            messages.into_iter().for_each(|message| self.handle(message, now));
            self.agent_silence.take_silent(now).iter().for_each(|agent| self.matchmaker.on_signed_out(agent));
            self.request_silence
                .take_silent(now)
                .into_iter()
                .for_each(|id| self.matchmaker.withdraw(id, now));
            if !self.is_warming_up(now) {
                self.propose(now);
            }
            deferred_until = (now < self.next_statistics_at).then_some(self.next_statistics_at);
            if deferred_until.is_none() {
                self.publish_statistics(now);
            }
            self.send_estimates(now);
            self.matchmaker.take_ignored().iter().for_each(log_ignored);
        }
    }

    fn is_warming_up(&self, now: Time) -> bool {
        self.has_taken_over && now < self.warmup_until
    }

    fn handle(&mut self, message: ToMatchmaker, now: Time) {
        match message {
            ToMatchmaker::RequestAgent(session, request) => self.register(session, *request, now),
            ToMatchmaker::WithdrawRequest(id) => {
                self.matchmaker.withdraw(id, now);
                self.request_silence.rounds.remove(&id);
            }
            ToMatchmaker::Announce(agent, availability) => {
                self.matchmaker.announce(&agent, availability);
                self.agent_silence.rounds.insert(agent, 0);
            }
            ToMatchmaker::SignedOut(agent) => {
                self.matchmaker.on_signed_out(&agent);
                self.agent_silence.rounds.remove(&agent);
            }
            ToMatchmaker::ProposalResult(reservation, Ok(())) => self.matchmaker.on_reserved(reservation),
            ToMatchmaker::ProposalResult(reservation, Err(_)) => self.matchmaker.on_denied(reservation, now),
            ToMatchmaker::OwnersChanged => self.resend(now),
            // The caller may have stopped waiting.
            ToMatchmaker::Position(session, reply) => {
                let _ = reply.send(self.matchmaker.estimate(session, now));
            }
            ToMatchmaker::WaitReport(session, reply) => {
                drop(reply.send(self.matchmaker.wait_report(session, now)))
            }
        }
    }

    fn register(&mut self, session: SessionId, mut request: RoutingRequest, now: Time) {
        self.has_taken_over |= request.waiting_since < self.started_at;
        // Whole seconds, so that a repeated request is equal to the first.
        let offset = self.steady_clock.now().ahead_of(self.runtime.now()) / 1_000 * 1_000;
        request.queued_at = request.queued_at.map(|at| at.shifted(offset));
        let id = RoutingRequestId { session, consult_seq: request.consult_seq };
        if self.matchmaker.register(session, request, now) {
            self.request_silence.rounds.insert(id, 0);
        } else {
            holdfast_metrics::count_shed("seeks");
        }
    }

    fn propose(&mut self, now: Time) {
        let runtime = self.runtime.clone();
        for proposal in self.matchmaker.make_matches(now, &mut || ReservationId(runtime.random())) {
            self.send_proposal(proposal, now);
        }
    }

    /// A failed owner may have taken proposals and estimates with it.
    fn resend(&mut self, now: Time) {
        let unanswered: Vec<Proposal> = self.matchmaker.unanswered_proposals().cloned().collect();
        unanswered.into_iter().for_each(|proposal| self.send_proposal(proposal, now));
        self.next_full_estimates_at = now;
    }

    fn send_proposal(&mut self, proposal: Proposal, now: Time) {
        let terms = proposal.terms();
        let Proposal { reservation, session, agent, queue, deadline, .. } = proposal;
        let deadline = deadline.shifted(self.runtime.now().ahead_of(self.steady_clock.now()));
        let input = AgentInput::Reserve { reservation, session, queue, deadline, terms };
        if !self.local_shards.notify_agent(&agent, ToAgent::Reserve(reservation, input)) {
            self.matchmaker.on_denied(reservation, now);
        }
    }

    fn publish_statistics(&mut self, now: Time) {
        let center = self.centers.current();
        self.next_statistics_at = now.plus(center.queues.len() as u64 / QUEUES_PER_PAUSE * PAUSE_MS);
        let status = |name: &String| QueueStatus {
            waiting: self.matchmaker.waiting_count(name),
            is_staffed: self.matchmaker.is_staffed(name),
            free_agents: self.matchmaker.free_agents(name),
            wait_s: self.matchmaker.estimated_wait_secs(name, now),
        };
        let queues: BTreeMap<_, _> = center.queues.keys().map(|name| (name.clone(), status(name))).collect();
        for (name, queue) in &queues {
            set_waiting_gauges(name, queue.waiting, self.matchmaker.waiting_messages(name));
        }
        self.queue_stats.set(queues);
    }

    /// Sends positions and estimated waits to the owners of waiting sessions, for their flows.
    fn send_estimates(&mut self, now: Time) {
        if now < self.next_estimates_at {
            return;
        }
        self.next_estimates_at = now.plus(ESTIMATE_INTERVAL_MS);
        let include_unchanged = self.next_full_estimates_at <= now;
        if include_unchanged {
            self.next_full_estimates_at = now.plus(ESTIMATE_RESEND_MS);
        }
        let mut by_shard = BTreeMap::<u16, Vec<_>>::new();
        for (session, estimate) in self.matchmaker.changed_estimates(include_unchanged, now) {
            let shard = place::shard_of_session(session, self.local_shards.shard_count());
            by_shard.entry(shard).or_default().push((session, estimate));
        }
        for (shard, estimates) in by_shard {
            for batch in estimates.chunks(ESTIMATES_PER_MESSAGE) {
                self.local_shards.send_estimates(shard, batch.to_vec());
            }
        }
    }
}

impl Drop for MatchmakerTask {
    /// The next matchmaker may run on another node, so this node's gauges must not keep their values.
    fn drop(&mut self) {
        self.centers.current().queues.keys().for_each(|name| set_waiting_gauges(name, 0, 0));
    }
}

fn set_waiting_gauges(queue: &str, waiting: u32, messages: u32) {
    holdfast_metrics::shard().queue_waiting.with_label_values(&[queue]).set(i64::from(waiting));
    holdfast_metrics::shard().queue_messages.with_label_values(&[queue]).set(i64::from(messages));
}

fn log_ignored(ignored: &Unconfigured) {
    match ignored {
        Unconfigured::Skill(skill) => {
            tracing::warn!(%skill, "ignoring a required skill that is no longer configured");
        }
        Unconfigured::Queue(queue) => {
            tracing::warn!(%queue, "ignoring an overflow queue that is no longer configured");
        }
    }
}

#[cfg(test)]
mod tests {
    use holdfast_config_store::secrets::SecretDirectory;
    use holdfast_runtime::oneshot;
    use holdfast_runtime::paused::PausedClock;

    use super::*;
    use crate::services::local::NoRemoteShards;

    #[tokio::test(start_paused = true)]
    async fn a_request_that_arrives_after_its_withdrawal_leaves_the_queue() {
        let clock = PausedClock::starting_at(Time(1_000));
        let (sender, inbox) = mpsc::channel(8);
        let shards = LocalShards::new(1, Arc::new(NoRemoteShards));
        let known = (Arc::new(Centers::new(SecretDirectory::default())), Arc::default());
        clock.spawn(Box::pin(MatchmakerTask::new(clock.clone(), shards, known, inbox).run()));
        let send = |message| assert!(sender.try_send(message).is_ok());
        let ended = SessionId([1; 16]);
        let waiting = SessionId([2; 16]);
        send(ToMatchmaker::WithdrawRequest(ended.into()));
        send(ToMatchmaker::RequestAgent(ended, Box::default()));
        let mut positions = Vec::new();
        for _ in 0..4 {
            // A backlog repeats its requests every minute, and here every other one is lost.
            send(ToMatchmaker::RequestAgent(waiting, Box::default()));
            clock.sleep(Duration::from_secs(120)).await;
            let (reply, estimate) = oneshot::channel();
            send(ToMatchmaker::Position(waiting, reply));
            positions.push(estimate.await.unwrap().map(|estimate| estimate.position));
        }
        assert_eq!(positions, [2, 1, 1, 1].map(Some));
    }

    #[test]
    fn an_agent_who_stops_announcing_is_signed_out_but_not_by_a_pause_of_the_matchmaker() {
        let mut silence = SilentRounds::new(SILENT_ROUNDS_MAX);
        let ann = AgentId("ann".into());
        silence.rounds.insert(ann.clone(), 0);
        let hour = 3_600_000;
        for now in [0, hour, hour + 1, hour + 5_000, hour + 10_000] {
            assert!(silence.take_silent(Time(now)).is_empty(), "at {now}");
        }
        assert_eq!(silence.take_silent(Time(hour + 15_000)), [ann]);
    }
}
