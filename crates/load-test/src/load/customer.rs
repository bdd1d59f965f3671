//! A simulated customer for load runs. It creates a session, waits for an agent, sends its turns and closes,
//! reconnecting whenever its connection is lost.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Result;

use super::link::wire::Frame;
use super::link::{
    ConnectFailure, Connecting, HttpLink, Link, Monitor, MonitorEvent, ReadOutcome, SocketLink,
};
use super::options::Transport;
use super::part::{NextAction, SendChannel, SideProgress, micros};
use super::run::{Counts, Run, ServerSession};
use crate::clock::Clock;
use crate::history::{ActorLog, Line, Micros, Session, Side};
use holdfast_base::limits::{
    LOAD_END_TIMEOUT, LOAD_PING_AFTER, LOAD_RECONNECT_BACKOFF, LOAD_RECONNECT_BACKOFF_MAX, LOAD_RETRY_DELAY,
};

const CLOSE_REQUEST_ID: &str = "close";

/// The idle time after which a customer in an active conversation sends a ping, as the chat widget does while
/// it is visible.
const PING_AFTER_IDLE: Duration = Duration::from_millis(1_500);
/// The longest interval at which a customer polls for changes that arrive without a frame, such as the end of
/// the run.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

enum DisconnectReason {
    /// The session has ended, or the customer has finished the script.
    Finished,
    /// Reconnect.
    Lost,
    ReturnToFirstNode,
    /// The node is stopping: connect to another one immediately.
    NodeStopping,
    /// The old connection was unresponsive. Holds the new connection, and its node's offset from the old node
    /// in the address list.
    Moved(Link, usize),
}

struct Customer {
    run: Arc<Run>,
    number: usize,
    progress: SideProgress,
    log: ActorLog,
    /// When the close request was first sent.
    close_sent_at: Option<Micros>,
    monitor: Monitor<Link>,
    is_closed: bool,
    /// The node has announced its shutdown, so nothing more is sent on this connection.
    is_node_stopping: bool,
}

/// Runs the customer's side of conversation `number`, from creation to close.
///
/// # Errors
/// The session could not be created.
pub(super) async fn run_customer(run: &Arc<Run>, number: usize) -> Result<()> {
    let created = run.create_session(number).await?;
    let session = u32::try_from(number)? + 1;
    let mut log = run.history.register_actor(&format!("customer {number}"), Side::Customer);
    log.write(&Line::Session(Session { s: session, id: created.session.as_str().into() }));
    if run.options.plants_canaries {
        run.plant_canaries(number, &created.session, &created.token).await;
    }
    let opened = ServerSession { id: created.session, token: created.token, number: session };
    // This cannot fail, because each conversation has one customer.
    let _ = run.sessions[number].session.set(opened);
    let progress = SideProgress::new(run, number, Side::Customer, session);
    let mut customer = Customer {
        run: Arc::clone(run),
        number,
        progress,
        log,
        close_sent_at: None,
        monitor: Monitor::new(run, run.options.urls.len()),
        is_closed: false,
        is_node_stopping: false,
    };
    customer.run_until_closed().await;
    customer.log.flush();
    run.sessions[number].has_customer_left.store(true, Ordering::Release);
    *run.sessions[number].customer_log.lock() = Some(customer.log);
    Counts::increment(&run.counts.sessions_done);
    Ok(())
}

impl Customer {
    async fn run_until_closed(&mut self) {
        let mut wait = LOAD_RECONNECT_BACKOFF;
        let mut attempt = 0;
        let mut second = None;
        while !self.is_closed && !self.should_give_up() {
            let connected = match second.take() {
                Some(link) => Ok(link),
                None => self.reconnect(attempt).await,
            };
            let end = match connected {
                Ok(link) => self.serve_connection(link, attempt).await,
                Err(ConnectFailure::Temporary) => {
                    attempt += 1;
                    self.run.sleep_with_jitter(wait).await;
                    wait = (wait * 2).min(LOAD_RECONNECT_BACKOFF_MAX);
                    continue;
                }
                Err(ConnectFailure::SessionEnded | ConnectFailure::TokenRejected) => {
                    return self.abandon("a connection was refused");
                }
            };
            wait = LOAD_RECONNECT_BACKOFF;
            self.progress.on_disconnected();
            match end {
                DisconnectReason::Finished => return,
                DisconnectReason::Lost => {
                    attempt += 1;
                    self.wait_after_loss().await;
                }
                DisconnectReason::ReturnToFirstNode => attempt = 0,
                DisconnectReason::NodeStopping => attempt += 1,
                DisconnectReason::Moved(link, offset) => (attempt, second) = (attempt + offset, Some(link)),
            }
        }
    }

    /// Waits before reconnecting. Skips the wait if a message is unacknowledged and the rate limit allows
    /// another connection.
    async fn wait_after_loss(&mut self) {
        Counts::increment(&self.run.counts.reconnected);
        let backoff =
            if self.monitor.on_lost() { Duration::ZERO } else { self.run.jitter(LOAD_RECONNECT_BACKOFF) };
        let wait = self.progress.reconnect_delay().max(backoff);
        if !wait.is_zero() {
            Clock::sleep(wait).await;
        }
    }

    /// Abandons an unfinished conversation, so that the agent stops waiting for it.
    fn abandon(&self, reason: &str) {
        if self.close_sent_at.is_some() || self.progress.is_finished() {
            return;
        }
        self.run.counts.record_rejection("a conversation", reason);
        self.progress.session_state().is_abandoned.store(true, Ordering::Relaxed);
    }

    async fn reconnect(&mut self, attempt: usize) -> Result<Link, ConnectFailure> {
        let began = self.run.now();
        let link = self.connect(attempt, false).await?;
        self.monitor.on_connected(began);
        Ok(link)
    }

    /// Opens a connection. The HTTP transports have no handshake, so a replacement for an unresponsive HTTP
    /// connection (`is_second`) is used only if a probe request succeeds.
    fn connect(&self, attempt: usize, is_second: bool) -> Connecting<Link> {
        let run = Arc::clone(&self.run);
        let number = self.number;
        let from = self.progress.last_seq;
        Box::pin(async move {
            let Some(session) = run.sessions[number].session.get() else {
                return Err(ConnectFailure::SessionEnded);
            };
            let base = run.url(&run.options.urls, number, attempt);
            let transport = run.options.transport.for_customer(number);
            if transport == Transport::Ws {
                let path = format!("/v1/sessions/{}/ws?from={from}", session.id);
                let socket = SocketLink::connect(base, &path, &session.token, run.next_connection()).await?;
                return Ok(Link::Socket(Box::new(socket)));
            }
            if is_second && !HttpLink::should_take_over(&run, base, &session.id, &session.token).await {
                return Err(ConnectFailure::Temporary);
            }
            let is_polled = transport == Transport::Poll;
            Ok(Link::Http(HttpLink::open(&run, base, &session.id, &session.token, is_polled, from)))
        })
    }

    async fn serve_connection(&mut self, mut link: Link, attempt: usize) -> DisconnectReason {
        self.progress.log_stream_start(&mut self.log, link.connection_number(), self.progress.last_seq);
        let rebalances = self.run.rebalances();
        let mut asked_close = false;
        self.is_node_stopping = false;
        loop {
            if self.is_node_stopping && self.progress.in_flight_since().is_none() {
                return DisconnectReason::NodeStopping;
            }
            let wait = self.send_due(&mut link);
            if self.progress.is_finished() && !asked_close && !self.is_node_stopping {
                asked_close = true;
                self.close_sent_at.get_or_insert(self.run.now());
                link.close_session(CLOSE_REQUEST_ID);
            }
            let idle = self.ping_after_idle(&link);
            match self.monitor.next(&mut link, wait, idle).await {
                MonitorEvent::Read(ReadOutcome::Frame(text)) => {
                    if !self.handle_frame(&text, link.connection_number()) {
                        asked_close = false;
                        self.run.sleep_with_jitter(LOAD_RETRY_DELAY).await;
                    }
                }
                MonitorEvent::Read(ReadOutcome::Lost) => return DisconnectReason::Lost,
                MonitorEvent::Read(ReadOutcome::SessionEnded) => {
                    self.abandon("it ended before all messages were sent");
                    return DisconnectReason::Finished;
                }
                MonitorEvent::Read(ReadOutcome::TokenRejected) => {
                    self.abandon("the token was not accepted");
                    return DisconnectReason::Finished;
                }
                MonitorEvent::Timer if self.progress.is_overdue(self.run.now()) => {
                    return DisconnectReason::Lost;
                }
                MonitorEvent::Timer => {}
                MonitorEvent::OpenSecond(offset) => {
                    let connecting = self.connect(attempt + offset, true);
                    self.monitor.race(connecting, offset);
                }
                MonitorEvent::Moved(second, offset) => return DisconnectReason::Moved(second, offset),
            }
            if self.is_closed || self.should_give_up() {
                return DisconnectReason::Finished;
            }
            if attempt > 0 && self.run.rebalances() != rebalances && self.progress.in_flight_since().is_none()
            {
                return DisconnectReason::ReturnToFirstNode;
            }
        }
    }

    /// The idle time after which the customer sends a ping when no request is pending.
    fn ping_after_idle(&self, link: &Link) -> Duration {
        match link {
            Link::Socket(_) if !self.progress.is_stalled(self.run.now()) => PING_AFTER_IDLE,
            Link::Http(http) if !http.can_ping() => Duration::MAX,
            Link::Socket(_) | Link::Http(_) => LOAD_PING_AFTER,
        }
    }

    /// Sends what is due, and returns how long to wait for a frame.
    fn send_due(&mut self, link: &mut Link) -> Duration {
        let channel = SendChannel { connection: link.send_connection_number(), session: None };
        if self.is_node_stopping {
            return POLL_INTERVAL;
        }
        loop {
            match self.progress.next_action(&mut self.log, channel) {
                NextAction::Send(text) => link.send(text),
                NextAction::WaitUntil(at) => {
                    return Duration::from_micros(at.saturating_sub(self.run.now()).max(500))
                        .min(POLL_INTERVAL);
                }
                NextAction::WaitForFrame => return POLL_INTERVAL,
            }
        }
    }

    /// Handles a frame. Returns false if the close request must be sent again.
    fn handle_frame(&mut self, text: &str, connection: u32) -> bool {
        let Ok(frame) = serde_json::from_str::<Frame<'_>>(text) else {
            self.run.counts.record_rejection("a frame", "cannot be parsed");
            return true;
        };
        self.monitor.on_frame(&frame);
        if let Some(event) = frame.event.as_ref().filter(|event| event.seq > 0) {
            self.progress.record_event(&mut self.log, event, connection);
            if event.joined().is_some_and(|joined| joined.role.0 == "agent") {
                self.progress.allow_sending();
            }
            self.is_closed |= event.kind.0 == "closed" && self.progress.is_finished();
        }
        self.is_node_stopping |= frame.resume.is_some();
        if let Some(ack) = &frame.ack {
            self.is_closed |= ack.id.0 == CLOSE_REQUEST_ID;
            self.progress.handle_ack(&mut self.log, ack);
        }
        let Some(rejection) = &frame.refused else { return true };
        if rejection.id.as_ref().is_some_and(|id| id.0 == CLOSE_REQUEST_ID) {
            // A permanent rejection means that the session is already closed.
            self.is_closed |= !rejection.is_retryable();
            return !rejection.is_retryable();
        }
        self.progress.handle_rejection(&mut self.log, rejection);
        true
    }

    fn should_give_up(&mut self) -> bool {
        let now = self.run.now();
        if self.close_sent_at.is_some_and(|since| now > since + micros(LOAD_END_TIMEOUT)) {
            return true;
        }
        let planned = self.progress.session_state().last_planned_at.load(Ordering::Relaxed);
        let stuck = now > self.progress.progressed_at.max(planned) + micros(self.run.options.stall_timeout);
        if stuck && self.close_sent_at.is_none() {
            self.abandon("timed out without progress");
            self.close_sent_at = Some(now);
        }
        false
    }
}
