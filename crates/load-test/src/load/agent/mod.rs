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

use self::chat::{CONCLUDE, Chat, TRANSFER};
use super::link::wire::{Ack, Event, Frame, Offer, OfferEnded, Op, Refused, json};
use super::link::{ConnectFailure, Connecting, Monitor, ReadOutcome, SocketLink, Turn};
use super::part::{Carrier, Due, micros};
use super::run::{Counts, Run};
use crate::clock::Clock;
use crate::history::{ActorLog, Micros, Side};
use holdfast_base::limits::{LOAD_RECONNECT_WAIT, LOAD_RECONNECT_WAIT_MAX, LOAD_REPEAT_WAIT};
use holdfast_base::types::SessionId;

/// The idle time after which an agent sends a ping, as the agent's web page does while it is visible.
const IDLE_PING: Duration = Duration::from_secs(1);
/// The longest interval at which an agent polls for changes that arrive without a frame, such as the end of
/// the run.
const CHECK_EVERY: Duration = Duration::from_millis(350);

/// One agent's client.
pub(super) struct Desk {
    run: Arc<Run>,
    index: usize,
    token: String,
    /// The agent's capacity, if the server reports it.
    agent_capacity: Option<u32>,
    log: ActorLog,
    chats: HashMap<SessionId, Chat>,
    /// The chats' wake-up times.
    wakes: BinaryHeap<Reverse<(Micros, SessionId)>>,
    monitor: Monitor<SocketLink>,
    /// When to send or resend the state `ready`.
    ready_at: Option<Micros>,
    /// The node has announced its shutdown, so nothing more is sent on this connection.
    leaving: bool,
    /// Whether all chats have been woken for the end of the run. No frame announces the end, so they must be
    /// woken explicitly.
    late: bool,
    /// The sessions that this connection has unwatched, whose remaining events are ignored.
    left: HashSet<SessionId>,
}

/// Why an agent stopped using a connection.
enum End {
    /// The agent must return to its first node or resume elsewhere, or the run is over.
    Left,
    Lost,
    /// The token is no longer accepted.
    Denied,
    /// The old connection was unresponsive. Holds the new connection, and its node's offset from the old node
    /// in the address list.
    Moved(Box<SocketLink>, usize),
}

impl Desk {
    /// Creates the client for agent `index`, who has signed in.
    pub fn new(run: &Arc<Run>, index: usize, token: String) -> Self {
        let name = format!("agent {}", run.options.agents[index].agent);
        let log = run.history.actor(&name, Side::Agent);
        let chats = HashMap::new();
        let wakes = BinaryHeap::new();
        Self {
            run: Arc::clone(run),
            index,
            token,
            agent_capacity: None,
            log,
            chats,
            wakes,
            monitor: Monitor::new(run, run.options.staff_urls.len()),
            ready_at: None,
            leaving: false,
            late: false,
            left: HashSet::new(),
        }
    }

    /// Runs until the end of the run. Returns the log and the latest token, for reading the transcripts.
    pub async fn work(mut self) -> Result<(ActorLog, String)> {
        let run = Arc::clone(&self.run);
        let mut wait = LOAD_RECONNECT_WAIT;
        let mut attempt = 0;
        let mut second = None;
        self.agent_capacity = run.agent_capacity(&self.token, self.index).await;
        while !run.over.is_cancelled() {
            let connected = match second.take() {
                Some(link) => Ok(link),
                None => self.reconnect(attempt).await,
            };
            let end = match connected {
                Ok(link) => self.serve_connection(link, attempt).await,
                Err(refusal) => {
                    if matches!(refusal, ConnectFailure::Denied) {
                        self.token = run.sign_in(&run.options.agents[self.index], self.index).await?;
                    }
                    attempt += 1;
                    run.pause(wait).await;
                    wait = (wait * 2).min(LOAD_RECONNECT_WAIT_MAX);
                    continue;
                }
            };
            wait = LOAD_RECONNECT_WAIT;
            if matches!(end, End::Denied) {
                self.token = run.sign_in(&run.options.agents[self.index], self.index).await?;
            }
            match end {
                End::Left => attempt = self.next_attempt(attempt),
                End::Lost | End::Denied => {
                    attempt += 1;
                    self.wait_after_loss().await;
                }
                End::Moved(link, offset) => (attempt, second) = (attempt + offset, Some(*link)),
            }
            self.chats.values_mut().for_each(|chat| chat.part.disconnected());
        }
        let until = (self.agent_capacity, run.now());
        self.chats.values_mut().for_each(|chat| chat.note_end(&mut self.log, until));
        self.log.hand_over();
        Ok((self.log, self.token))
    }

    /// Selects the node to reconnect to: the next node if the current one is stopping, and otherwise the
    /// agent's first node.
    const fn next_attempt(&self, attempt: usize) -> usize {
        if self.leaving { attempt + 1 } else { 0 }
    }

    /// Waits before reconnecting. Skips the wait if a request is unacknowledged and the rate limit allows
    /// another connection.
    async fn wait_after_loss(&mut self) {
        Counts::add(&self.run.counts.reconnected);
        if !(self.monitor.lost() && self.chats.values().any(Chat::waits)) {
            Clock::sleep(self.run.jitter(LOAD_RECONNECT_WAIT)).await;
        }
    }

    async fn reconnect(&mut self, attempt: usize) -> Result<SocketLink, ConnectFailure> {
        let began = self.run.now();
        let link = self.connect(attempt).await?;
        self.monitor.connected(began);
        Ok(link)
    }

    fn connect(&self, attempt: usize) -> Connecting<SocketLink> {
        let run = Arc::clone(&self.run);
        let index = self.index;
        let token = self.token.clone();
        let watches = self.chats.values().filter(|chat| chat.part.open).count();
        Box::pin(async move {
            let base = run.url(&run.options.staff_urls, index, attempt);
            let path = format!("/v1/agents/me/ws?watches={watches}");
            SocketLink::connect(base, &path, &token, run.connection()).await
        })
    }

    /// Works on one connection until it ends.
    async fn serve_connection(&mut self, mut link: SocketLink, attempt: usize) -> End {
        let run = Arc::clone(&self.run);
        let calls = run.calls_home();
        self.ready_at = Some(run.now());
        self.leaving = false;
        self.left.clear();
        self.chats.values_mut().for_each(Chat::ask_again);
        let joined = self.chats.iter().filter(|(_, chat)| chat.part.open);
        let mut open: Vec<(Micros, SessionId)> = joined.map(|(id, chat)| (chat.part.moved, *id)).collect();
        // Resume the most recently active sessions first.
        open.sort_unstable_by(|one, other| other.cmp(one));
        for (_, session) in open {
            self.watch(&mut link, session);
            self.wake(session, 0);
        }
        let mut over = pin!(run.over.cancelled());
        loop {
            self.run_timers(&mut link);
            let wait = self.patience();
            let turn = tokio::select! {
                biased;
                turn = self.monitor.next(&mut link, wait, IDLE_PING) => turn,
                () = &mut over => break,
            };
            match turn {
                Turn::Got(ReadOutcome::Frame(text)) => self.handle_frame(&mut link, &text),
                Turn::Got(ReadOutcome::Lost | ReadOutcome::Over) => return End::Lost,
                Turn::Got(ReadOutcome::Denied) => return End::Denied,
                Turn::Timer if self.is_overdue() => return End::Lost,
                Turn::Timer => {}
                Turn::OpenSecond(offset) => {
                    let connecting = self.connect(attempt + offset);
                    self.monitor.race(connecting, offset);
                }
                Turn::Moved(second, offset) => return End::Moved(Box::new(second), offset),
            }
            // Leave only when every request, including the acceptance of an offer, has its response.
            let leaves = self.leaving || (attempt > 0 && run.calls_home() != calls);
            if leaves && !self.chats.values().any(Chat::waits) {
                return End::Left;
            }
        }
        run.set_unavailable(&self.token, self.index).await;
        link.leave().await;
        End::Left
    }

    fn watch(&mut self, link: &mut SocketLink, session: SessionId) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        chat.part.listen(&mut self.log, link.number, chat.part.last_seq);
        link.notify(json(&Op::Watch { session: &chat.id, from: chat.part.last_seq }));
    }

    fn wake(&mut self, session: SessionId, at: Micros) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        if chat.wake.is_none_or(|before| at < before) {
            chat.wake = Some(at);
            self.wakes.push(Reverse((at, session)));
        }
    }

    /// How long to wait for a frame before running the timers.
    fn patience(&self) -> Duration {
        if self.leaving {
            return CHECK_EVERY;
        }
        let wake = self.wakes.peek().map(|Reverse((at, _))| *at);
        let next = wake.into_iter().chain(self.ready_at).min();
        next.map_or(CHECK_EVERY, |at| {
            Duration::from_micros(at.saturating_sub(self.run.now()).max(500)).min(CHECK_EVERY)
        })
    }

    /// Runs the timers that are due.
    fn run_timers(&mut self, link: &mut SocketLink) {
        let now = self.run.now();
        if self.leaving {
            return;
        }
        if self.run.is_late() && !std::mem::replace(&mut self.late, true) {
            let all: Vec<SessionId> = self.chats.keys().copied().collect();
            all.into_iter().for_each(|session| self.wake(session, now));
        }
        if self.ready_at.take_if(|at| *at <= now).is_some() {
            link.write(json(&Op::State { id: &ready_id(&self.run, link.number), state: "ready" }));
        }
        while let Some(&Reverse((at, session))) = self.wakes.peek() {
            if at > now {
                break;
            }
            self.wakes.pop();
            let counts = |chat: &mut Chat| chat.wake.take_if(|wake| *wake == at).is_some();
            if self.chats.get_mut(&session).is_some_and(counts) {
                self.advance(link, session);
            }
        }
    }

    /// Sends a session's due requests.
    fn advance(&mut self, link: &mut SocketLink, session: SessionId) {
        let Some(chat) = self.chats.get_mut(&session).filter(|_| !self.leaving) else { return };
        let agent_capacity = self.agent_capacity;
        if let Some(next) = chat.accept_or_transfer((&self.run, &mut self.log), (link, agent_capacity)) {
            self.wake(session, next);
            return;
        }
        let carrier = Carrier { connection: link.number, session: Some(&chat.id) };
        let next = loop {
            match chat.part.due(&mut self.log, carrier) {
                Due::Say(text) => link.write(text),
                Due::At(at) => break Some(at),
                Due::Nothing => break None,
            }
        };
        let now = self.run.now();
        let next = if chat.part.is_finished() {
            chat.conclude((&self.run, &mut self.log), (link, agent_capacity))
        } else {
            next
        };
        if let Some(at) = next {
            self.wake(session, at.max(now + 500));
        }
    }

    fn handle_frame(&mut self, link: &mut SocketLink, text: &str) {
        let Ok(frame) = serde_json::from_str::<Frame<'_>>(text) else {
            self.run.counts.refused("a staff frame", "cannot be parsed");
            return;
        };
        self.monitor.received(&frame);
        self.leaving |= frame.resume.is_some();
        if let Some(offer) = &frame.offer {
            return self.offered(link, offer);
        }
        if let Some(ended) = &frame.offer_ended {
            self.offer_ended(ended);
        }
        let inner = frame.ack.as_ref().and_then(|ack| ack.session.as_ref());
        let refused = frame.refused.as_ref().and_then(|refused| refused.session.as_ref());
        let session = frame.session.as_ref().or(inner).or(refused).and_then(|id| SessionId::parse(&id.0));
        let Some(session) = session else {
            if let Some(refused) = &frame.refused {
                self.rejected_without_session(refused, link.number);
            }
            return;
        };
        if let Some(event) = &frame.event {
            if event.seq == 1 && !self.chats.contains_key(&session) {
                return self.unwatch(link, session);
            }
            self.event(session, event, link.number);
        }
        if frame.ack.as_ref().is_some_and(|ack| self.concluded(session, ack)) {
            return self.unwatch(link, session);
        }
        if let Some(refused) = &frame.refused {
            self.refused(session, refused);
        }
        self.advance(link, session);
    }

    /// Stops the stream of a finished conversation. This may be needed twice: if the agent's journal learns
    /// of the assignment late, the server starts the stream again.
    fn unwatch(&mut self, link: &mut SocketLink, session: SessionId) {
        self.left.insert(session);
        link.notify(json(&Op::Unwatch { session: &session.to_string() }));
    }

    /// Handles a rejection that names no session.
    fn rejected_without_session(&mut self, refused: &Refused<'_>, connection: u32) {
        self.run.counts.refused("an agent's request", refused.code());
        if refused.id.as_ref().is_some_and(|id| id.0 == ready_id(&self.run, connection)) {
            self.ready_at = Some(self.run.now() + micros(LOAD_REPEAT_WAIT));
        }
    }

    /// Accepts an offer of this run, and declines those left by earlier runs.
    fn offered(&mut self, link: &mut SocketLink, offer: &Offer<'_>) {
        let reservation = offer.reservation.0.as_ref();
        let id = offer.session.0.as_ref();
        let number = offer.nick.as_ref().and_then(|nick| self.run.number(&nick.0));
        let (Some(number), Some(session)) = (number, SessionId::parse(id)) else {
            return link.write(json(&Op::Decline { reservation, session: id }));
        };
        // A transferred conversation may be offered back before the transfer is acknowledged.
        self.chats
            .retain(|of, chat| *of != session || !chat.is_transferring() || chat.reservation == reservation);
        let run = &self.run;
        let answer_at = self.run.now() + self.run.hesitation();
        let chat = self.chats.entry(session).or_insert_with(|| Chat::new(run, id, number));
        // The server streams an accepted session automatically. A repeated offer is accepted again with the
        // same id.
        chat.is_offered(reservation, offer.queue.as_ref().map(|queue| &*queue.0), answer_at);
        chat.part.listen(&mut self.log, chat.history_connection(link.number), 0);
        self.advance(link, session);
    }

    /// Drops the chat if its offer ended before this agent joined. The conversation will go to another agent.
    fn offer_ended(&mut self, ended: &OfferEnded<'_>) {
        if ended.why.as_ref().is_some_and(|why| why.0 == "accepted") {
            return;
        }
        self.chats.retain(|_, chat| chat.part.open || chat.reservation != ended.reservation.0);
    }

    fn event(&mut self, session: SessionId, event: &Event<'_>, connection: u32) {
        // Skip the rest of the old stream. If the conversation returns, its new stream starts at event 1.
        if event.seq > 1 && self.left.contains(&session) {
            return;
        }
        self.left.remove(&session);
        let Some(chat) = self.chats.get_mut(&session) else { return };
        chat.part.shown(&mut self.log, event, chat.history_connection(connection));
        if event.kind.0 == "concluded" {
            chat.forget_assignment();
        }
        let own = &self.run.options.agents[self.index].agent;
        let joined = event.joined();
        if joined.is_some_and(|joined| joined.agent.is_some_and(|agent| agent.0 == own.as_str())) {
            chat.begins(self.run.now());
            let agent = u32::try_from(self.index).unwrap_or(u32::MAX).saturating_add(1);
            self.run.talks[chat.number].agent.store(agent, Ordering::Relaxed);
        }
    }

    /// Handles an acknowledgement. Returns true for a wrap-up or transfer, which ends the agent's part.
    fn concluded(&mut self, session: SessionId, ack: &Ack<'_>) -> bool {
        let Some(chat) = self.chats.get_mut(&session) else { return false };
        match ack.id.0.as_ref() {
            CONCLUDE => self.run.talks[chat.number].concluded.store(true, Ordering::Release),
            // The conversation now goes to another agent.
            TRANSFER if chat.is_transferring() => {}
            TRANSFER => return false,
            _ => {
                if !chat.part.acked(&mut self.log, ack) {
                    chat.aside.acked(&mut self.log, ack, self.run.now());
                }
                return false;
            }
        }
        self.chats.remove(&session);
        true
    }

    fn refused(&mut self, session: SessionId, refused: &Refused<'_>) {
        let Some(chat) = self.chats.get_mut(&session) else { return };
        if refused.id.as_ref().is_some_and(|id| id.0 == TRANSFER) {
            self.run.counts.refused("a transfer", refused.code());
            return chat.transfer_rejected(refused.is_retryable(), self.run.now());
        }
        if refused.id.as_ref().is_none_or(|id| id.0 != CONCLUDE) {
            let now = self.run.now();
            if !chat.part.refused(&mut self.log, refused) && !chat.aside.refused(&mut self.log, refused, now)
            {
                self.run.counts.refused("an agent's request", refused.code());
            }
            return;
        }
        self.run.counts.refused("a conclusion", refused.code());
        if refused.is_retryable() {
            chat.retry_wrap_up(self.run.now());
        } else {
            self.chats.remove(&session);
        }
    }

    fn is_overdue(&self) -> bool {
        let now = self.run.now();
        self.chats.values().any(|chat| chat.part.is_overdue(now))
    }
}

/// The id of the "ready" request on a connection. It includes the run's name, because the server would treat
/// an id from an earlier run as a retry.
fn ready_id(run: &Run, connection: u32) -> String {
    format!("ready-{}-{connection}", run.name)
}
