//! A simulated contact center agent for load runs. It becomes ready, accepts this run's offers, sends its
//! turns and wraps up. One WebSocket carries all its sessions, and is reopened whenever it is lost.

mod aside;
mod chat;

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, HashSet};
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Result;

use self::chat::{CONCLUDE_REQUEST_ID, Chat, TRANSFER_REQUEST_ID};
use super::link::wire::{Ack, Event, Frame, Offer, OfferEnded, Op, Rejection, to_json};
use super::link::{ConnectFailure, Connecting, Monitor, MonitorEvent, ReadOutcome, SocketLink};
use super::part::{NextAction, SendChannel, micros};
use super::run::{Counts, Run};
use crate::clock::Clock;
use crate::history::{ActorLog, Micros, Side};
use holdfast_base::limits::{LOAD_RECONNECT_BACKOFF, LOAD_RECONNECT_BACKOFF_MAX, LOAD_RETRY_DELAY};
use holdfast_base::types::SessionId;

/// The idle time after which an agent sends a ping, as the agent's web page does while it is visible.
const PING_AFTER_IDLE: Duration = Duration::from_secs(1);
/// The longest interval at which an agent polls for changes that arrive without a frame, such as the end of
/// the run.
const POLL_INTERVAL: Duration = Duration::from_millis(350);

pub(super) struct AgentClient {
    run: Arc<Run>,
    index: usize,
    token: String,
    /// The agent's capacity, if the server reports it.
    agent_capacity: Option<u32>,
    log: ActorLog,
    chats: HashMap<SessionId, Chat>,
    wake_times: BinaryHeap<Reverse<(Micros, SessionId)>>,
    monitor: Monitor<SocketLink>,
    /// When to send or resend the state `ready`.
    ready_at: Option<Micros>,
    /// The node has announced its shutdown, so nothing more is sent on this connection.
    is_node_stopping: bool,
    /// Whether all chats have been woken for the end of the run. No frame announces the end, so they must be
    /// woken explicitly.
    has_woken_for_end: bool,
    /// The sessions that this connection has unwatched, whose remaining events are ignored.
    unwatched_sessions: HashSet<SessionId>,
}

enum DisconnectReason {
    /// The agent must return to its first node or resume elsewhere, or the run is over.
    Left,
    Lost,
    TokenRejected,
    /// The old connection was unresponsive. Holds the new connection, and its node's offset from the old node
    /// in the address list.
    Moved(Box<SocketLink>, usize),
}

impl AgentClient {
    /// Creates the client for agent `index`, who has signed in.
    pub fn new(run: &Arc<Run>, index: usize, token: String) -> Self {
        let name = format!("agent {}", run.options.agents[index].agent);
        let log = run.history.register_actor(&name, Side::Agent);
        let chats = HashMap::new();
        let wakes = BinaryHeap::new();
        Self {
            run: Arc::clone(run),
            index,
            token,
            agent_capacity: None,
            log,
            chats,
            wake_times: wakes,
            monitor: Monitor::new(run, run.options.staff_urls.len()),
            ready_at: None,
            is_node_stopping: false,
            has_woken_for_end: false,
            unwatched_sessions: HashSet::new(),
        }
    }

    /// Runs until the end of the run. Returns the log and the latest token, for reading the transcripts.
    pub async fn run(mut self) -> Result<(ActorLog, String)> {
        let run = Arc::clone(&self.run);
        let mut wait = LOAD_RECONNECT_BACKOFF;
        let mut attempt = 0;
        let mut second = None;
        self.agent_capacity = run.agent_capacity(&self.token, self.index).await;
        while !run.stop_agents.is_cancelled() {
            let connected = match second.take() {
                Some(link) => Ok(link),
                None => self.reconnect(attempt).await,
            };
            let end = match connected {
                Ok(link) => self.serve_connection(link, attempt).await,
                Err(failure) => {
                    if matches!(failure, ConnectFailure::TokenRejected) {
                        self.token = run.sign_in(&run.options.agents[self.index], self.index).await?;
                    }
                    attempt += 1;
                    run.sleep_with_jitter(wait).await;
                    wait = (wait * 2).min(LOAD_RECONNECT_BACKOFF_MAX);
                    continue;
                }
            };
            wait = LOAD_RECONNECT_BACKOFF;
            if matches!(end, DisconnectReason::TokenRejected) {
                self.token = run.sign_in(&run.options.agents[self.index], self.index).await?;
            }
            match end {
                DisconnectReason::Left => attempt = self.next_node(attempt),
                DisconnectReason::Lost | DisconnectReason::TokenRejected => {
                    attempt += 1;
                    self.wait_after_loss().await;
                }
                DisconnectReason::Moved(link, offset) => (attempt, second) = (attempt + offset, Some(*link)),
            }
            self.chats.values_mut().for_each(|chat| chat.progress.on_disconnected());
        }
        let until = (self.agent_capacity, run.now());
        self.chats.values_mut().for_each(|chat| chat.log_assignment(&mut self.log, until));
        self.log.flush();
        Ok((self.log, self.token))
    }

    /// Selects the node to reconnect to: the next node if the current one is stopping, and otherwise the
    /// agent's first node.
    const fn next_node(&self, attempt: usize) -> usize {
        if self.is_node_stopping { attempt + 1 } else { 0 }
    }

    /// Waits before reconnecting. Skips the wait if a request is unacknowledged and the rate limit allows
    /// another connection.
    async fn wait_after_loss(&mut self) {
        Counts::increment(&self.run.counts.reconnected);
        if !(self.monitor.on_lost() && self.chats.values().any(Chat::awaits_response)) {
            Clock::sleep(self.run.jitter(LOAD_RECONNECT_BACKOFF)).await;
        }
    }

    async fn reconnect(&mut self, attempt: usize) -> Result<SocketLink, ConnectFailure> {
        let began = self.run.now();
        let link = self.connect(attempt).await?;
        self.monitor.on_connected(began);
        Ok(link)
    }

    fn connect(&self, attempt: usize) -> Connecting<SocketLink> {
        let run = Arc::clone(&self.run);
        let index = self.index;
        let token = self.token.clone();
        let watches = self.chats.values().filter(|chat| chat.progress.may_send).count();
        Box::pin(async move {
            let base = run.url(&run.options.staff_urls, index, attempt);
            let path = format!("/v1/agents/me/ws?watches={watches}");
            SocketLink::connect(base, &path, &token, run.next_connection()).await
        })
    }

    /// Works on one connection until it ends.
    async fn serve_connection(&mut self, mut link: SocketLink, attempt: usize) -> DisconnectReason {
        let run = Arc::clone(&self.run);
        let rebalances = run.rebalances();
        self.ready_at = Some(run.now());
        self.is_node_stopping = false;
        self.unwatched_sessions.clear();
        self.chats.values_mut().for_each(Chat::prepare_resend);
        let joined = self.chats.iter().filter(|(_, chat)| chat.progress.may_send);
        let mut open: Vec<(Micros, SessionId)> =
            joined.map(|(id, chat)| (chat.progress.progressed_at, *id)).collect();
        // Resume the most recently active sessions first.
        open.sort_unstable_by(|one, other| other.cmp(one));
        for (_, session) in open {
            self.watch(&mut link, session);
            self.wake(session, 0);
        }
        let mut stopped = pin!(run.stop_agents.cancelled());
        loop {
            self.run_due_timers(&mut link);
            let wait = self.frame_timeout();
            let turn = tokio::select! {
                biased;
                turn = self.monitor.next(&mut link, wait, PING_AFTER_IDLE) => turn,
                () = &mut stopped => break,
            };
            match turn {
                MonitorEvent::Read(ReadOutcome::Frame(text)) => self.handle_frame(&mut link, &text),
                MonitorEvent::Read(ReadOutcome::Lost | ReadOutcome::SessionEnded) => {
                    return DisconnectReason::Lost;
                }
                MonitorEvent::Read(ReadOutcome::TokenRejected) => return DisconnectReason::TokenRejected,
                MonitorEvent::Timer if self.is_overdue() => return DisconnectReason::Lost,
                MonitorEvent::Timer => {}
                MonitorEvent::OpenSecond(offset) => {
                    let connecting = self.connect(attempt + offset);
                    self.monitor.race(connecting, offset);
                }
                MonitorEvent::Moved(second, offset) => {
                    return DisconnectReason::Moved(Box::new(second), offset);
                }
            }
            // Leave only when every request, including the acceptance of an offer, has its response.
            let leaves = self.is_node_stopping || (attempt > 0 && run.rebalances() != rebalances);
            if leaves && !self.chats.values().any(Chat::awaits_response) {
                return DisconnectReason::Left;
            }
        }
        run.set_unavailable(&self.token, self.index).await;
        link.flush_and_close().await;
        DisconnectReason::Left
    }

    fn watch(&mut self, link: &mut SocketLink, session: SessionId) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        chat.progress.log_stream_start(&mut self.log, link.connection_number, chat.progress.last_seq);
        link.notify(to_json(&Op::Watch { session: &chat.id, from: chat.progress.last_seq }));
    }

    fn wake(&mut self, session: SessionId, at: Micros) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        if chat.wake_at.is_none_or(|before| at < before) {
            chat.wake_at = Some(at);
            self.wake_times.push(Reverse((at, session)));
        }
    }

    fn frame_timeout(&self) -> Duration {
        if self.is_node_stopping {
            return POLL_INTERVAL;
        }
        let wake = self.wake_times.peek().map(|Reverse((at, _))| *at);
        let next = wake.into_iter().chain(self.ready_at).min();
        next.map_or(POLL_INTERVAL, |at| {
            Duration::from_micros(at.saturating_sub(self.run.now()).max(500)).min(POLL_INTERVAL)
        })
    }

    fn run_due_timers(&mut self, link: &mut SocketLink) {
        let now = self.run.now();
        if self.is_node_stopping {
            return;
        }
        if self.run.is_past_deadline() && !std::mem::replace(&mut self.has_woken_for_end, true) {
            let all: Vec<SessionId> = self.chats.keys().copied().collect();
            all.into_iter().for_each(|session| self.wake(session, now));
        }
        if self.ready_at.take_if(|at| *at <= now).is_some() {
            link.write(to_json(&Op::State {
                id: &ready_request_id(&self.run, link.connection_number),
                state: "ready",
            }));
        }
        while let Some(&Reverse((at, session))) = self.wake_times.peek() {
            if at > now {
                break;
            }
            self.wake_times.pop();
            let counts = |chat: &mut Chat| chat.wake_at.take_if(|wake| *wake == at).is_some();
            if self.chats.get_mut(&session).is_some_and(counts) {
                self.send_due(link, session);
            }
        }
    }

    fn send_due(&mut self, link: &mut SocketLink, session: SessionId) {
        let Some(chat) = self.chats.get_mut(&session).filter(|_| !self.is_node_stopping) else { return };
        let agent_capacity = self.agent_capacity;
        if let Some(next) = chat.accept_or_transfer(&self.run, &mut self.log, link, agent_capacity) {
            self.wake(session, next);
            return;
        }
        let channel = SendChannel { connection: link.connection_number, session: Some(&chat.id) };
        let next = loop {
            match chat.progress.next_action(&mut self.log, channel) {
                NextAction::Send(text) => link.write(text),
                NextAction::WaitUntil(at) => break Some(at),
                NextAction::WaitForFrame => break None,
            }
        };
        let now = self.run.now();
        let next = if chat.progress.is_finished() {
            chat.conclude(&self.run, &mut self.log, link, agent_capacity)
        } else {
            next
        };
        if let Some(at) = next {
            self.wake(session, at.max(now + 500));
        }
    }

    fn handle_frame(&mut self, link: &mut SocketLink, text: &str) {
        let Ok(frame) = serde_json::from_str::<Frame<'_>>(text) else {
            self.run.counts.record_rejection("a staff frame", "cannot be parsed");
            return;
        };
        self.monitor.on_frame(&frame);
        self.is_node_stopping |= frame.resume.is_some();
        if let Some(offer) = &frame.offer {
            return self.on_offer(link, offer);
        }
        if let Some(ended) = &frame.offer_ended {
            self.on_offer_ended(ended);
        }
        let inner = frame.ack.as_ref().and_then(|ack| ack.session.as_ref());
        let rejection = frame.refused.as_ref().and_then(|rejection| rejection.session.as_ref());
        let session = frame.session.as_ref().or(inner).or(rejection).and_then(|id| SessionId::parse(&id.0));
        let Some(session) = session else {
            if let Some(rejection) = &frame.refused {
                self.on_sessionless_rejection(rejection, link.connection_number);
            }
            return;
        };
        if let Some(event) = &frame.event {
            if event.seq == 1 && !self.chats.contains_key(&session) {
                return self.unwatch(link, session);
            }
            self.on_event(session, event, link.connection_number);
        }
        if frame.ack.as_ref().is_some_and(|ack| self.on_ack(session, ack)) {
            return self.unwatch(link, session);
        }
        if let Some(rejection) = &frame.refused {
            self.on_rejection(session, rejection);
        }
        self.send_due(link, session);
    }

    /// Stops the stream of a finished conversation. This may be needed twice: if the agent's journal learns
    /// of the assignment late, the server starts the stream again.
    fn unwatch(&mut self, link: &mut SocketLink, session: SessionId) {
        self.unwatched_sessions.insert(session);
        link.notify(to_json(&Op::Unwatch { session: &session.to_string() }));
    }

    fn on_sessionless_rejection(&mut self, rejection: &Rejection<'_>, connection: u32) {
        self.run.counts.record_rejection("an agent's request", rejection.code());
        if rejection.id.as_ref().is_some_and(|id| id.0 == ready_request_id(&self.run, connection)) {
            self.ready_at = Some(self.run.now() + micros(LOAD_RETRY_DELAY));
        }
    }

    /// Accepts an offer of this run, and declines those left by earlier runs.
    fn on_offer(&mut self, link: &mut SocketLink, offer: &Offer<'_>) {
        let reservation = offer.reservation.0.as_ref();
        let id = offer.session.0.as_ref();
        let number = offer.nick.as_ref().and_then(|nick| self.run.number_of_nick(&nick.0));
        let (Some(number), Some(session)) = (number, SessionId::parse(id)) else {
            return link.write(to_json(&Op::Decline { reservation, session: id }));
        };
        // A transferred conversation may be offered back before the transfer is acknowledged.
        self.chats
            .retain(|of, chat| *of != session || !chat.is_transferring() || chat.reservation == reservation);
        let run = &self.run;
        let answer_at = self.run.now() + self.run.random_agent_delay();
        let chat = self.chats.entry(session).or_insert_with(|| Chat::new(run, id, number));
        // The server streams an accepted session automatically. A repeated offer is accepted again with the
        // same id.
        chat.record_offer(reservation, offer.queue.as_ref().map(|queue| &*queue.0), answer_at);
        chat.progress.log_stream_start(&mut self.log, chat.history_connection(link.connection_number), 0);
        self.send_due(link, session);
    }

    /// Drops the chat if its offer ended before this agent joined. The conversation will go to another agent.
    fn on_offer_ended(&mut self, ended: &OfferEnded<'_>) {
        if ended.why.as_ref().is_some_and(|why| why.0 == "accepted") {
            return;
        }
        self.chats.retain(|_, chat| chat.progress.may_send || chat.reservation != ended.reservation.0);
    }

    fn on_event(&mut self, session: SessionId, event: &Event<'_>, connection: u32) {
        // Skip the rest of the old stream. If the conversation returns, its new stream starts at event 1.
        if event.seq > 1 && self.unwatched_sessions.contains(&session) {
            return;
        }
        self.unwatched_sessions.remove(&session);
        let Some(chat) = self.chats.get_mut(&session) else { return };
        chat.progress.record_event(&mut self.log, event, chat.history_connection(connection));
        if event.kind.0 == "concluded" {
            chat.forget_assignment();
        }
        let own = &self.run.options.agents[self.index].agent;
        let joined = event.joined();
        if joined.is_some_and(|joined| joined.agent.is_some_and(|agent| agent.0 == own.as_str())) {
            chat.record_join(self.run.now());
            let agent = u32::try_from(self.index).unwrap_or(u32::MAX).saturating_add(1);
            self.run.sessions[chat.number].agent.store(agent, Ordering::Relaxed);
        }
    }

    /// Handles an acknowledgement. Returns true for a wrap-up or transfer, which ends the agent's part.
    fn on_ack(&mut self, session: SessionId, ack: &Ack<'_>) -> bool {
        let Some(chat) = self.chats.get_mut(&session) else { return false };
        match ack.id.0.as_ref() {
            CONCLUDE_REQUEST_ID => {
                self.run.sessions[chat.number].is_wrapped_up.store(true, Ordering::Release)
            }
            // The conversation now goes to another agent.
            TRANSFER_REQUEST_ID if chat.is_transferring() => {}
            TRANSFER_REQUEST_ID => return false,
            _ => {
                if !chat.progress.handle_ack(&mut self.log, ack) {
                    chat.staff_message.on_ack(&mut self.log, ack, self.run.now());
                }
                return false;
            }
        }
        self.chats.remove(&session);
        true
    }

    fn on_rejection(&mut self, session: SessionId, rejection: &Rejection<'_>) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        if rejection.id.as_ref().is_some_and(|id| id.0 == TRANSFER_REQUEST_ID) {
            self.run.counts.record_rejection("a transfer", rejection.code());
            return chat.on_transfer_rejected(rejection.is_retryable(), self.run.now());
        }
        if rejection.id.as_ref().is_none_or(|id| id.0 != CONCLUDE_REQUEST_ID) {
            let now = self.run.now();
            if !chat.progress.handle_rejection(&mut self.log, rejection)
                && !chat.staff_message.on_rejection(&mut self.log, rejection, now)
            {
                self.run.counts.record_rejection("an agent's request", rejection.code());
            }
            return;
        }
        self.run.counts.record_rejection("a conclusion", rejection.code());
        if rejection.is_retryable() {
            chat.schedule_wrap_up_retry(self.run.now());
        } else {
            self.chats.remove(&session);
        }
    }

    fn is_overdue(&self) -> bool {
        let now = self.run.now();
        self.chats.values().any(|chat| chat.progress.is_overdue(now))
    }
}

/// The id of the "ready" request on a connection. It includes the run's name, because the server would treat
/// an id from an earlier run as a retry.
fn ready_request_id(run: &Run, connection: u32) -> String {
    format!("ready-{}-{connection}", run.name)
}
