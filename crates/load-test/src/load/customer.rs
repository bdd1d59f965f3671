//! A simulated customer for load runs. It creates a session, waits for an agent, sends its turns and closes,
//! reconnecting whenever its connection is lost.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Result;

use super::link::wire::Frame;
use super::link::{ConnectFailure, Connecting, HttpLink, Link, Monitor, ReadOutcome, SocketLink, Turn};
use super::options::Transport;
use super::part::{Carrier, Due, Part, micros};
use super::run::{Counts, Opened, Run};
use crate::clock::Clock;
use crate::history::{ActorLog, Line, Micros, Session, Side};
use holdfast_base::limits::{
    LOAD_END_WAIT, LOAD_RECONNECT_WAIT, LOAD_RECONNECT_WAIT_MAX, LOAD_REPEAT_WAIT, LOAD_SILENCE,
};

/// The id of the request that closes the session.
const CLOSE: &str = "close";

/// The idle time after which a customer in an active conversation sends a ping, as the chat widget does while
/// it is visible.
const IDLE_PING: Duration = Duration::from_millis(1_500);
/// The longest interval at which a customer polls for changes that arrive without a frame, such as the end of
/// the run.
const CHECK_EVERY: Duration = Duration::from_secs(1);

/// Why a customer stopped listening to a connection.
enum End {
    /// The session has ended, or the customer has finished the script.
    Over,
    /// Reconnect.
    Lost,
    /// Reconnect to the node that the customer was first assigned to.
    Home,
    /// The node is stopping: connect to another one immediately.
    Leaving,
    /// The old connection was unresponsive. Holds the new connection, and its node's offset from the old node
    /// in the address list.
    Moved(Link, usize),
}

/// One customer with a session.
struct Customer {
    run: Arc<Run>,
    number: usize,
    part: Part,
    log: ActorLog,
    /// When the close request was first sent.
    closing: Option<Micros>,
    monitor: Monitor<Link>,
    closed: bool,
    /// The node has announced its shutdown, so nothing more is sent on this connection.
    leaving: bool,
}

/// Runs the customer's side of conversation `number`, from creation to close.
///
/// # Errors
/// The session could not be created.
pub(super) async fn converse(run: &Arc<Run>, number: usize) -> Result<()> {
    let created = run.create(number).await?;
    let session = u32::try_from(number)? + 1;
    let mut log = run.history.actor(&format!("customer {number}"), Side::Customer);
    log.write(&Line::Session(Session { s: session, id: created.session.as_str().into() }));
    if run.options.strew {
        run.strew(number, &created.session, &created.token).await;
    }
    let opened = Opened { id: created.session, token: created.token, number: session };
    // This cannot fail, because each conversation has one customer.
    let _ = run.talks[number].session.set(opened);
    let part = Part::new(run, number, Side::Customer, session);
    let mut customer = Customer {
        run: Arc::clone(run),
        number,
        part,
        log,
        closing: None,
        monitor: Monitor::new(run, run.options.urls.len()),
        closed: false,
        leaving: false,
    };
    customer.live().await;
    customer.log.hand_over();
    run.talks[number].left.store(true, Ordering::Release);
    *run.talks[number].log.lock() = Some(customer.log);
    Counts::add(&run.counts.done);
    Ok(())
}

impl Customer {
    async fn live(&mut self) {
        let mut wait = LOAD_RECONNECT_WAIT;
        let mut attempt = 0;
        let mut second = None;
        while !self.closed && !self.gives_up() {
            let connected = match second.take() {
                Some(link) => Ok(link),
                None => self.reconnect(attempt).await,
            };
            let end = match connected {
                Ok(link) => self.listen(link, attempt).await,
                Err(ConnectFailure::Temporary) => {
                    attempt += 1;
                    self.run.pause(wait).await;
                    wait = (wait * 2).min(LOAD_RECONNECT_WAIT_MAX);
                    continue;
                }
                Err(ConnectFailure::Over | ConnectFailure::Denied) => {
                    return self.broken("a connection was refused");
                }
            };
            wait = LOAD_RECONNECT_WAIT;
            self.part.disconnected();
            match end {
                End::Over => return,
                End::Lost => {
                    attempt += 1;
                    self.wait_after_loss().await;
                }
                End::Home => attempt = 0,
                End::Leaving => attempt += 1,
                End::Moved(link, offset) => (attempt, second) = (attempt + offset, Some(link)),
            }
        }
    }

    /// Waits before reconnecting. Skips the wait if a message is unacknowledged and the rate limit allows
    /// another connection.
    async fn wait_after_loss(&mut self) {
        Counts::add(&self.run.counts.reconnected);
        let backoff = if self.monitor.lost() { Duration::ZERO } else { self.run.jitter(LOAD_RECONNECT_WAIT) };
        let wait = self.part.reconnect_delay().max(backoff);
        if !wait.is_zero() {
            Clock::sleep(wait).await;
        }
    }

    /// Abandons an unfinished conversation, so that the agent stops waiting for it.
    fn broken(&self, why: &str) {
        if self.closing.is_some() || self.part.is_finished() {
            return;
        }
        self.run.counts.refused("a conversation", why);
        self.part.talk().broken.store(true, Ordering::Relaxed);
    }

    async fn reconnect(&mut self, attempt: usize) -> Result<Link, ConnectFailure> {
        let began = self.run.now();
        let link = self.connect(attempt, false).await?;
        self.monitor.connected(began);
        Ok(link)
    }

    /// Opens a connection. The HTTP transports have no handshake, so a replacement for an unresponsive HTTP
    /// connection (`is_second`) is used only if a probe request succeeds.
    fn connect(&self, attempt: usize, is_second: bool) -> Connecting<Link> {
        let run = Arc::clone(&self.run);
        let number = self.number;
        let from = self.part.last_seq;
        Box::pin(async move {
            let Some(session) = run.talks[number].session.get() else { return Err(ConnectFailure::Over) };
            let base = run.url(&run.options.urls, number, attempt);
            let transport = run.options.transport.of(number);
            if transport == Transport::Ws {
                let path = format!("/v1/sessions/{}/ws?from={from}", session.id);
                let socket = SocketLink::connect(base, &path, &session.token, run.connection()).await?;
                return Ok(Link::Socket(Box::new(socket)));
            }
            if is_second && !HttpLink::takes_over(&run, (base, &session.id, &session.token)).await {
                return Err(ConnectFailure::Temporary);
            }
            let is_polled = transport == Transport::Poll;
            Ok(Link::Http(HttpLink::open(&run, (base, &session.id, &session.token), is_polled, from)))
        })
    }

    async fn listen(&mut self, mut link: Link, attempt: usize) -> End {
        self.part.listen(&mut self.log, link.number(), self.part.last_seq);
        let calls = self.run.calls_home();
        let mut asked_close = false;
        self.leaving = false;
        loop {
            if self.leaving && self.part.waits_since().is_none() {
                return End::Leaving;
            }
            let wait = self.send_due(&mut link);
            if self.part.is_finished() && !asked_close && !self.leaving {
                asked_close = true;
                self.closing.get_or_insert(self.run.now());
                link.close_session(CLOSE);
            }
            let idle = self.idle_ping(&link);
            match self.monitor.next(&mut link, wait, idle).await {
                Turn::Got(ReadOutcome::Frame(text)) => {
                    if !self.handle_frame(&text, link.number()) {
                        asked_close = false;
                        self.run.pause(LOAD_REPEAT_WAIT).await;
                    }
                }
                Turn::Got(ReadOutcome::Lost) => return End::Lost,
                Turn::Got(ReadOutcome::Over) => {
                    self.broken("it ended before all messages were sent");
                    return End::Over;
                }
                Turn::Got(ReadOutcome::Denied) => {
                    self.broken("the token was not accepted");
                    return End::Over;
                }
                Turn::Timer if self.part.is_overdue(self.run.now()) => return End::Lost,
                Turn::Timer => {}
                Turn::OpenSecond(offset) => {
                    let connecting = self.connect(attempt + offset, true);
                    self.monitor.race(connecting, offset);
                }
                Turn::Moved(second, offset) => return End::Moved(second, offset),
            }
            if self.closed || self.gives_up() {
                return End::Over;
            }
            if attempt > 0 && self.run.calls_home() != calls && self.part.waits_since().is_none() {
                return End::Home;
            }
        }
    }

    /// The idle time after which the customer sends a ping when no request is pending.
    fn idle_ping(&self, link: &Link) -> Duration {
        match link {
            Link::Socket(_) if !self.part.is_quiet(self.run.now()) => IDLE_PING,
            Link::Http(http) if !http.can_ping() => Duration::MAX,
            Link::Socket(_) | Link::Http(_) => LOAD_SILENCE,
        }
    }

    /// Sends what is due, and returns how long to wait for a frame.
    fn send_due(&mut self, link: &mut Link) -> Duration {
        let carrier = Carrier { connection: link.carrier(), session: None };
        if self.leaving {
            return CHECK_EVERY;
        }
        loop {
            match self.part.due(&mut self.log, carrier) {
                Due::Say(text) => link.say(text),
                Due::At(at) => {
                    return Duration::from_micros(at.saturating_sub(self.run.now()).max(500))
                        .min(CHECK_EVERY);
                }
                Due::Nothing => return CHECK_EVERY,
            }
        }
    }

    /// Handles a frame. Returns false if the close request must be sent again.
    fn handle_frame(&mut self, text: &str, connection: u32) -> bool {
        let Ok(frame) = serde_json::from_str::<Frame<'_>>(text) else {
            self.run.counts.refused("a frame", "cannot be parsed");
            return true;
        };
        self.monitor.received(&frame);
        if let Some(event) = frame.event.as_ref().filter(|event| event.seq > 0) {
            self.part.shown(&mut self.log, event, connection);
            if event.joined().is_some_and(|joined| joined.role.0 == "agent") {
                self.part.open();
            }
            self.closed |= event.kind.0 == "closed" && self.part.is_finished();
        }
        self.leaving |= frame.resume.is_some();
        if let Some(ack) = &frame.ack {
            self.closed |= ack.id.0 == CLOSE;
            self.part.acked(&mut self.log, ack);
        }
        let Some(refused) = &frame.refused else { return true };
        if refused.id.as_ref().is_some_and(|id| id.0 == CLOSE) {
            // A permanent rejection means that the session is already closed.
            self.closed |= !refused.is_retryable();
            return !refused.is_retryable();
        }
        self.part.refused(&mut self.log, refused);
        true
    }

    fn gives_up(&mut self) -> bool {
        let now = self.run.now();
        if self.closing.is_some_and(|since| now > since + micros(LOAD_END_WAIT)) {
            return true;
        }
        let planned = self.part.talk().planned.load(Ordering::Relaxed);
        let stuck = now > self.part.moved.max(planned) + micros(self.run.options.patience);
        if stuck && self.closing.is_none() {
            self.broken("timed out without progress");
            self.closing = Some(now);
        }
        false
    }
}
