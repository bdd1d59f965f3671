//! The task of one WebSocket. The task reads requests and passes them to the router. The task also writes the
//! deliveries from its mailbox to the socket, several per flush. The only state is the pending requests and
//! the position of each stream.

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::{Arc, Weak};
use std::task::{Context, Poll};
use std::time::Duration;

use axum::extract::ws::{Message, Utf8Bytes, WebSocket};
use futures_util::StreamExt as _;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::frames::{CustomerServerFrame, RenewedToken, Resume, StaffServerFrame};
use holdfast_audit::{Event, Outcome};
use holdfast_base::limits::{
    DELIVERIES_PER_FLUSH, GOODBYE_GRACE_MS, PING_INTERVAL_MS, SOCKET_CLOSE_TIMEOUT_MS,
    SOCKET_IDLE_TIMEOUT_MS, SOCKET_PENDING_REQUESTS_MAX, WAITING_FRAMES_MAX,
};
use holdfast_base::types::{AgentId, MessageId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::input::ActRequest;
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Principal};

use super::agent_side::AgentFeed;
use super::follows::{Follows, sessions_to_leave};
use super::jobs::{self, FinishedJob, Jobs};
use super::seldom::PollOnWake;
use super::socket::{self, CloseCause};
use super::watches::Subscriptions;
use crate::auth::grant::Grant;
use crate::auth::renewal::Renewal;
use crate::http::mailbox::Inbox;
use crate::http::meter::{OpenSocketGuard as Counted, WriteTimer};
use crate::http::render::FrameBuffer;
use crate::policy::access::LapseReason;
use crate::policy::audit::EVENTS_READ_ACTION;
use crate::policy::recipient::Recipient;
use crate::policy::request::actor_name;
use crate::policy::staff::issue_token;
use crate::policy::{ApiState, BoardFeed, Caller, Roster};

const RENEW_BEFORE_EXPIRY_MS: u64 = 900_000;

/// The authenticated client of a socket.
#[derive(Debug)]
pub struct Client {
    pub principal: Principal,
    /// The only session that a customer may access; `None` for staff.
    pub only_session: Option<SessionId>,
    /// The agent's state, if the client is a signed-in agent.
    pub agent: Option<Box<AgentSocket>>,
    /// The rights that a staff member had when they connected.
    pub grant: Option<Box<Grant>>,
    /// The email's recipient, if the customer connected through an emailed link.
    pub recipient: Option<Box<Recipient>>,
    pub expires_at: Option<Time>,
}

impl Client {
    pub(crate) fn for_staff(caller: &Caller, watches: usize) -> Result<Self, Problem> {
        let (principal, roster, board) = caller.socket_permit()?;
        let agent = caller.agent().ok().map(|(agent, device)| {
            let feed = AgentFeed::new(agent.clone(), device.to_owned());
            Box::new(AgentSocket {
                feed,
                roster,
                board,
                announced_watches: watches,
                follows: Follows::default(),
                renewal: caller.renewal,
            })
        });
        let grant = Some(Box::new(caller.grant.clone().without_expiry()));
        Ok(Self {
            principal,
            only_session: None,
            agent,
            grant,
            recipient: None,
            expires_at: caller.expires_at,
        })
    }
}

/// The state of a signed-in agent's socket.
pub struct AgentSocket {
    pub feed: AgentFeed,
    /// Reaches the agent's journal.
    pub(crate) roster: Roster,
    pub(crate) board: BoardFeed,
    /// The number of watches (subscriptions to conversations) that the client has announced but not yet
    /// started. The agent's feed is delayed until this number reaches zero. Otherwise the feed would
    /// subscribe to those conversations itself, and resend all of their events.
    pub announced_watches: usize,
    /// The client's subscriptions to the board and to other agents.
    pub follows: Follows,
    /// The sign-in details that are needed to renew the token.
    pub renewal: Option<Renewal>,
}

impl std::fmt::Debug for AgentSocket {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.feed.fmt(f)
    }
}

/// A pending request.
#[derive(Debug)]
pub struct PendingRequest {
    /// Matches the response to this request.
    pub tag: u64,
    pub session: SessionId,
    pub id: MessageId,
    pub watches_on_accept: bool,
    /// When a supervisor follows an agent, the server joins that agent's conversations on the supervisor's
    /// behalf. For such a join, this field names the agent, and the client gets no response.
    pub followed_agent: Option<AgentId>,
    /// A copy of the request for a retry. The session's owner may respond that the agent's capacity must be
    /// reserved first.
    pub retry_request: Option<Box<ActRequest>>,
    pub timer: WriteTimer,
}

/// One WebSocket's state.
#[derive(Debug)]
pub struct Connection {
    pub(super) state: Arc<ApiState>,
    pub(super) client: Client,
    pub(super) mailbox: Mailbox,
    pub(super) pending: VecDeque<PendingRequest>,
    pub(super) next_tag: u64,
    pub(super) watches: Subscriptions,
    pub(super) jobs: Jobs,
    /// Deferred frames from the client. Each frame waits until the server has sent the stored events of the
    /// frame's session, so that no response overtakes an older event.
    pub(super) deferred_frames: VecDeque<Utf8Bytes>,
    pub(super) out: FrameBuffer,
    pub(super) malformed_count: u32,
    pub(super) shutdown: ShutdownStage,
    /// The configuration under which the peer's grant was last checked.
    grant_checked_under: Weak<Center>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ShutdownStage {
    Running,
    /// The node is draining, and this client waits for its turn to be told to reconnect.
    Draining,
    /// The client was told to resume elsewhere, and is still served for a short time.
    GoodbyeSent,
    /// No more requests are read. The socket closes after the last response.
    Stopping,
}

enum SocketEvent {
    Delivery(Delivery),
    JobFinished(Box<FinishedJob>),
    Frame(Option<Result<Message, axum::Error>>),
    Timer,
    /// The staff member's credential is no longer valid, or their rights have changed.
    GrantLapsed(LapseReason),
    Draining,
    Stopping,
}

struct RareEvents<'a> {
    draining: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    stopping: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    timer: BoxFuture<()>,
    lapsed: BoxFuture<LapseReason>,
}

impl RareEvents<'_> {
    fn poll(&mut self, cx: &mut Context<'_>, shutdown: ShutdownStage) -> Poll<SocketEvent> {
        if shutdown == ShutdownStage::Running && self.draining.as_mut().poll(cx).is_ready() {
            Poll::Ready(SocketEvent::Draining)
        } else if shutdown < ShutdownStage::Stopping && self.stopping.as_mut().poll(cx).is_ready() {
            Poll::Ready(SocketEvent::Stopping)
        } else if self.timer.as_mut().poll(cx).is_ready() {
            Poll::Ready(SocketEvent::Timer)
        } else {
            self.lapsed.as_mut().poll(cx).map(SocketEvent::GrantLapsed)
        }
    }
}

/// Serves a socket until either side closes it. A customer's stream begins after the event `first`. Large
/// arguments are boxed, because a future reserves space for its arguments for its whole lifetime.
pub fn serve(
    mut socket: Box<WebSocket>,
    state: Arc<ApiState>,
    client: Client,
    first: Seq,
) -> impl Future<Output = ()> {
    let client = Box::new(client);
    async move {
        let _counted = Counted::open(if client.only_session.is_some() { "public" } else { "staff" });
        let (mailbox, mut inbox) = Inbox::open();
        let mut connection = Connection {
            state: Arc::clone(&state),
            // Moving the box into a temporary frees its allocation now, instead of when the socket closes.
            client: *std::convert::identity(client),
            mailbox,
            pending: VecDeque::new(),
            next_tag: 1,
            watches: Subscriptions::default(),
            jobs: Jobs::new(),
            deferred_frames: VecDeque::new(),
            out: FrameBuffer::default(),
            malformed_count: 0,
            shutdown: ShutdownStage::Running,
            grant_checked_under: Weak::new(),
        };
        connection.begin(first);
        let end = connection.run(&mut socket, &mut inbox).await;
        // Drop the mailbox before the close handshake, so that deliveries do not pile up behind an
        // unresponsive client.
        drop(inbox);
        drop(connection);
        socket::close(&mut socket, end, &state).await;
    }
}

impl Connection {
    fn begin(&mut self, first: Seq) {
        if let Some(session) = self.client.only_session {
            self.watch(session, first);
        }
        if self.client.agent.as_ref().is_some_and(|at| at.announced_watches == 0) {
            self.attach_agent();
        }
    }

    /// Subtracts `watches` from `AgentSocket::announced_watches`, and starts the agent's feed once that count reaches zero.
    pub(super) fn record_watches_started(&mut self, watches: usize) {
        let Some(at) = self.client.agent.as_mut().filter(|at| at.announced_watches > 0) else { return };
        at.announced_watches = at.announced_watches.saturating_sub(watches);
        if at.announced_watches == 0 {
            self.attach_agent();
        }
    }

    /// Subscribes to the agent's own journal, or subscribes again.
    pub(super) fn attach_agent(&mut self) {
        if let Some(at) = &mut self.client.agent {
            at.feed.reset();
            jobs::attach_agent(&self.jobs, &self.state, at, self.mailbox.clone());
        }
    }

    async fn run(&mut self, socket: &mut WebSocket, inbox: &mut Inbox) -> CloseCause {
        let runtime = Arc::clone(&self.state.runtime);
        let state = Arc::clone(&self.state);
        let draining = std::pin::pin!(state.streams.sockets.draining());
        let stopping = std::pin::pin!(state.streams.ended());
        let mut last_frame_at = runtime.monotonic_nanos();
        let mut rare = RareEvents {
            draining,
            stopping,
            timer: runtime.sleep(self.until_next_tick()),
            lapsed: self.grant_lapsed(),
        };
        let on_wake = PollOnWake::default();
        loop {
            let reading = self.should_read();
            let stage_before = self.shutdown;
            let event = tokio::select! {
                Some(delivery) = inbox.recv() => SocketEvent::Delivery(delivery),
                Some(done) = self.jobs.next(), if !self.jobs.is_empty() => SocketEvent::JobFinished(Box::new(done)),
                frame = socket.next(), if reading => SocketEvent::Frame(frame),
                turn = std::future::poll_fn(|cx| on_wake.poll(cx, |cx| rare.poll(cx, stage_before))) => turn,
            };
            if matches!(event, SocketEvent::Delivery(_))
                && self.watches.has_several()
                && inbox.len() < DELIVERIES_PER_FLUSH
            {
                // One commit to the store may contain events of several shards. Yield while the other shards
                // publish their events, so that one socket write carries them all.
                tokio::task::yield_now().await;
            }
            if matches!(event, SocketEvent::Frame(_)) || !reading {
                last_frame_at = runtime.monotonic_nanos();
            }
            let is_tick = matches!(event, SocketEvent::Timer);
            let silent_ms =
                if is_tick { runtime.monotonic_nanos().saturating_sub(last_frame_at) / 1_000_000 } else { 0 };
            let result = self.handle_event(event, inbox, silent_ms);
            if self.shutdown != stage_before || is_tick {
                rare.timer = runtime.sleep(self.until_next_tick());
            }
            let written = self.flush_frames(socket).await;
            if let Err(end) = written.and(result).and_then(|()| self.check_open()) {
                return end;
            }
        }
    }

    fn grant_lapsed(&self) -> BoxFuture<LapseReason> {
        match self.client.grant.clone() {
            Some(grant) => Box::pin(grant.lapsed(Arc::clone(&self.state))),
            None => Box::pin(std::future::pending()),
        }
    }

    /// Handles one turn. `silent_ms` is the time since the client's last frame, in milliseconds.
    fn handle_event(
        &mut self,
        event: SocketEvent,
        inbox: &mut Inbox,
        silent_ms: u64,
    ) -> Result<(), CloseCause> {
        // `select!` picks randomly among ready branches, so another branch can win after the grant has
        // lapsed. Check the grant on every turn.
        let grant = self.client.grant.as_ref();
        let lapse = grant.and_then(|grant| grant.recheck(&self.state, &mut self.grant_checked_under).err());
        match lapse.map_or(event, SocketEvent::GrantLapsed) {
            SocketEvent::Delivery(first) => self.deliver_batch(first, inbox),
            SocketEvent::JobFinished(done) => self.on_job_finished(*done),
            SocketEvent::Frame(frame) => self.on_message(frame),
            SocketEvent::GrantLapsed(LapseReason::CredentialInvalid) => Err(CloseCause::InvalidToken),
            // The client reconnects and gets its new rights.
            SocketEvent::GrantLapsed(LapseReason::RightsChanged) => Err(CloseCause::Reconnect),
            SocketEvent::Draining => self.advance_shutdown(ShutdownStage::Draining),
            SocketEvent::Stopping => self.stop(),
            SocketEvent::Timer => self.tick(silent_ms),
        }
    }

    /// Writes the rendered frames. [`Self::run`] calls this even after a turn that ends the connection,
    /// because the frames rendered so far are still correct and in order.
    async fn flush_frames(&mut self, socket: &mut WebSocket) -> Result<(), CloseCause> {
        if let Some(recipient) = self.client.recipient.as_deref().filter(|_| !self.out.frames.is_empty()) {
            // Boxed to keep idle sockets small.
            let checked = Box::pin(recipient.check(&self.state)).await;
            checked.map_err(|it| {
                if it.code == Code::TokenExpired { CloseCause::InvalidToken } else { CloseCause::Reconnect }
            })?;
        }
        let written = socket::write(socket, &mut self.out.frames, &self.state).await;
        self.out.shrink();
        written
    }

    fn should_read(&self) -> bool {
        self.shutdown < ShutdownStage::Stopping
            && self.deferred_frames.len() < WAITING_FRAMES_MAX
            && self.pending.len() < SOCKET_PENDING_REQUESTS_MAX
    }

    fn check_open(&self) -> Result<(), CloseCause> {
        if self.mailbox.has_overflowed() {
            crate::http::meter::count_shed("slow_reader");
            return Err(CloseCause::Reconnect);
        }
        let done = self.shutdown == ShutdownStage::Stopping && self.pending.is_empty();
        if done { Err(CloseCause::Reconnect) } else { Ok(()) }
    }

    fn deliver_batch(&mut self, first: Delivery, inbox: &mut Inbox) -> Result<(), CloseCause> {
        let mut next = Some(first);
        let mut count = 0;
        while let Some(delivery) = next.take() {
            self.deliver(delivery)?;
            count += 1;
            if count < DELIVERIES_PER_FLUSH {
                next = inbox.try_recv().ok();
            }
        }
        Ok(())
    }

    /// Starts closing the socket. The socket normally waits for its pending responses first. An isolated node
    /// gets no responses, so it closes the socket at once.
    fn stop(&mut self) -> Result<(), CloseCause> {
        let isolated = !self.state.streams.stopping.is_cancelled();
        if isolated { Err(CloseCause::Reconnect) } else { self.advance_shutdown(ShutdownStage::Stopping) }
    }

    fn advance_shutdown(&mut self, to: ShutdownStage) -> Result<(), CloseCause> {
        self.shutdown = to;
        if to == ShutdownStage::GoodbyeSent {
            self.out.push(CustomerServerFrame::Resume { resume: Resume { within_ms: GOODBYE_GRACE_MS } });
        }
        Ok(())
    }

    /// The time until the next tick. During a shutdown, the next tick starts the next stage. Otherwise the
    /// tick is due at the next ping or at the token's expiry, whichever comes first.
    fn until_next_tick(&self) -> Duration {
        match self.shutdown {
            ShutdownStage::Running => {}
            ShutdownStage::Draining => {
                let runtime = &*self.state.runtime;
                return self.state.streams.sockets.until_turn(runtime, runtime.random());
            }
            ShutdownStage::GoodbyeSent => return Duration::from_millis(GOODBYE_GRACE_MS),
            ShutdownStage::Stopping => return Duration::from_millis(SOCKET_CLOSE_TIMEOUT_MS),
        }
        let left = self
            .client
            .expires_at
            .map(|expires| expires.since(self.state.runtime.now_without_jumps()).max(1));
        Duration::from_millis(left.unwrap_or(PING_INTERVAL_MS).min(PING_INTERVAL_MS))
    }

    fn tick(&mut self, silent_ms: u64) -> Result<(), CloseCause> {
        match self.shutdown {
            ShutdownStage::Running => {}
            ShutdownStage::Draining => return self.advance_shutdown(ShutdownStage::GoodbyeSent),
            ShutdownStage::GoodbyeSent => return self.advance_shutdown(ShutdownStage::Stopping),
            ShutdownStage::Stopping => return Err(CloseCause::Reconnect),
        }
        if silent_ms >= SOCKET_IDLE_TIMEOUT_MS - PING_INTERVAL_MS / 2 {
            return Err(CloseCause::ClientGone);
        }
        self.renew_token_if_due();
        if self.client.expires_at.is_some_and(|expires| expires <= self.state.runtime.now_without_jumps()) {
            return Err(CloseCause::InvalidToken);
        }
        self.out.frames.push(Message::Ping(bytes::Bytes::new()));
        // Stop waiting for watches that the client announced but never started.
        self.record_watches_started(usize::MAX);
        Ok(())
    }

    fn renew_token_if_due(&mut self) {
        let (Some(at), Some(expires)) = (&self.client.agent, self.client.expires_at) else { return };
        let Some(renewal) =
            at.renewal.filter(|renewal| renewal.is_short_lived && expires < renewal.renewable_until)
        else {
            return;
        };
        if expires.since(self.state.runtime.now()) > RENEW_BEFORE_EXPIRY_MS {
            return;
        }
        if let Ok(next) = issue_token(&self.state, &at.feed.agent, &at.feed.device, renewal) {
            self.client.expires_at = Some(renewal.token_expiry(self.state.runtime.now()));
            let token = RenewedToken { token: next.token, expires_at: next.expires_at };
            self.out.push_staff(&StaffServerFrame::Token { token });
        }
    }

    /// Subscribes this socket to a session's events after `from`.
    pub(super) fn watch(&mut self, session: SessionId, from: Seq) {
        if self.watches.begin(session, from, 0) {
            if self.is_staff() {
                // The audit outcome is `Requested` instead of `FinishedJob`, because the session's owner has
                // not checked access yet.
                let event =
                    Event::new(actor_name(&self.client.principal.by), EVENTS_READ_ACTION).object(session);
                self.state.audit_hourly(&event, Outcome::Requested);
            }
            if from > Seq(0) && self.watches.exceeds_undelayed_max() {
                return self.resume(session);
            }
            self.attach(session, from, 0);
        }
    }

    /// Subscribes to a session, or subscribes again.
    pub(super) fn attach(&self, session: SessionId, from: Seq, failures: u8) {
        let reply = (self.mailbox.clone(), failures);
        jobs::attach(&self.jobs, &self.state, self.client.principal.clone(), (session, from), reply);
    }

    /// The session id to put in a frame; `None` on a customer's socket, which has only one session.
    pub(super) fn frame_session_id(&self, session: SessionId) -> Option<SessionId> {
        if self.client.only_session.is_some() { None } else { Some(session) }
    }

    /// Whether frames are rendered as staff see them.
    pub(super) const fn is_staff(&self) -> bool {
        self.client.only_session.is_none()
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        for session in self.watches.sessions() {
            self.state.sessions().detach(session, &self.mailbox);
        }
        if let Some(at) = &self.client.agent {
            at.roster.detach_agent(&at.feed.agent, &self.mailbox);
            sessions_to_leave(at).into_iter().for_each(|session| self.leave_silently(session));
        }
    }
}
