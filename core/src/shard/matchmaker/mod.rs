//! The task around the matchmaker of the queue group: hears what sessions seek and who is free, proposes, and is told what
//! came of it. Soft state: whoever needs it says so again. Never promises anything: only an agent's journal does.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};

use crate::agent::event::AgentInput;
use crate::limits;
use crate::routing::{Matchmaker, Proposal};
use crate::runtime::{Runtime, Steady, mpsc};
use crate::shard::api::messages::{ToAgent, ToMatchmaker};
use crate::shard::api::queues::{QueueStats, QueueStatus};
use crate::shard::config::centers::Centers;
use crate::shard::services::local::LocalShards;
use crate::types::{ReservationId, Time};

/// The matchmaker's task.
pub struct MatchmakerTask {
    runtime: Arc<dyn Runtime>,
    /// Nobody waits longer for an agent because the clock was set.
    steady: Steady,
    local_shards: LocalShards,
    centers: Arc<Centers>,
    queue_stats: Arc<QueueStats>,
    inbox: mpsc::Receiver<ToMatchmaker>,
    matchmaker: Matchmaker,
}

impl MatchmakerTask {
    /// A matchmaker that knows nobody yet.
    #[must_use]
    pub fn new(
        runtime: Arc<dyn Runtime>,
        local_shards: LocalShards,
        (centers, queue_stats): (Arc<Centers>, Arc<QueueStats>),
        inbox: mpsc::Receiver<ToMatchmaker>,
    ) -> Self {
        Self {
            steady: Steady::new(runtime.clone()),
            runtime,
            local_shards,
            centers,
            queue_stats,
            inbox,
            matchmaker: Matchmaker::new(),
        }
    }

    /// Serves until every link is gone.
    pub async fn run(mut self) {
        loop {
            let mut heard = Vec::new();
            let wait =
                self.matchmaker.next_wake().map_or(1_000, |at| at.since(self.steady.now()).clamp(1, 1_000));
            let sleep = self.runtime.sleep(Duration::from_millis(wait));
            let hear = Box::pin(self.inbox.recv_many(&mut heard, limits::SHARD_TURN));
            match select(hear, sleep).await {
                Either::Left((0, _)) => return,
                Either::Left(_) | Either::Right(_) => {}
            }
            let now = self.steady.now();
            heard.into_iter().for_each(|what| self.hear(what, now));
            self.propose(now);
            self.tell();
        }
    }

    fn hear(&mut self, what: ToMatchmaker, now: Time) {
        match what {
            ToMatchmaker::Seek(session, mut seek) => {
                let center = self.centers.current();
                if let Some(queue) = center.queues.get(&seek.queue) {
                    seek.offer_timeout = queue.offer_timeout;
                }
                if !self.matchmaker.register(session, seek, now) {
                    crate::metrics::shed("seeks");
                }
            }
            ToMatchmaker::Unseek(session) => self.matchmaker.withdraw(session),
            ToMatchmaker::Announce(agent, available) => {
                self.matchmaker.announce(&agent, &available.queues, available.free, available.idle_since);
            }
            ToMatchmaker::Gone(agent) => self.matchmaker.gone(&agent),
            ToMatchmaker::Answered(reservation, Ok(())) => self.matchmaker.reserved(reservation),
            ToMatchmaker::Answered(reservation, Err(_)) => self.matchmaker.denied(reservation, now),
            ToMatchmaker::OwnersChanged => self.propose_again(now),
            ToMatchmaker::Position(session, reply) => {
                // The asker may have gone.
                let _ = reply.send(self.matchmaker.position(session));
            }
        }
    }

    fn propose(&mut self, now: Time) {
        let runtime = self.runtime.clone();
        let mut draw = || ReservationId(runtime.random());
        for proposal in self.matchmaker.matches(now, &mut draw) {
            self.ask(proposal, now);
        }
    }

    /// Whoever owned an agent's journal may be gone, and a proposal with it: nobody waits until it has lapsed.
    fn propose_again(&mut self, now: Time) {
        let unanswered: Vec<Proposal> = self.matchmaker.unanswered().cloned().collect();
        unanswered.into_iter().for_each(|proposal| self.ask(proposal, now));
    }

    fn ask(&mut self, proposal: Proposal, now: Time) {
        let Proposal { reservation, session, agent, queue, deadline } = proposal;
        let deadline = deadline.moved(self.runtime.now().ahead_of(self.steady.now()));
        let input = AgentInput::Reserve { reservation, session, queue, deadline, terms: Default::default() };
        if !self.local_shards.tell_agent(&agent, ToAgent::Reserve(reservation, input)) {
            self.matchmaker.denied(reservation, now);
        }
    }

    fn tell(&self) {
        let center = self.centers.current();
        let now = |name: &String| QueueStatus {
            waiting: self.matchmaker.waiting(name),
            staffed: self.matchmaker.staffed(name),
        };
        let queues: BTreeMap<_, _> = center.queues.keys().map(|name| (name.clone(), now(name))).collect();
        for (name, queue) in &queues {
            count(name, queue.waiting);
        }
        self.queue_stats.set(queues);
    }
}

impl Drop for MatchmakerTask {
    /// The next matchmaker may be on another node: nobody waits here any more.
    fn drop(&mut self) {
        self.centers.current().queues.keys().for_each(|name| count(name, 0));
    }
}

fn count(queue: &str, waiting: u32) {
    crate::metrics::shard().queue_waiting.with_label_values(&[queue]).set(i64::from(waiting));
}
