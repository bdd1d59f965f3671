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
    CLOSE_WITHIN, FLUSH_EVERY, GOODBYE_WITHIN, HELD_FRAMES, IN_FLIGHT, PING_EVERY, SILENT_AFTER,
};
use holdfast_base::types::{AgentId, MessageId, Seq, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::input::ActRequest;
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Principal};

use super::agent_side::AgentSide;
use super::follows::{Follows, all_joined};
use super::jobs::{self, FinishedJob, Jobs};
use super::seldom::Seldom;
use super::socket::{self, End};
use super::watches::Subscriptions;
use crate::auth::grant::Grant;
use crate::auth::renewal::Renewal;
use crate::http::mailbox::Inbox;
use crate::http::meter::{Sent, Socket as Counted};
use crate::http::render::FrameBuffer;
use crate::policy::access::LapseReason;
use crate::policy::audit::EVENTS_READ;
use crate::policy::recipient::Recipient;
use crate::policy::request::actor_name;
use crate::policy::staff::issue_token;
use crate::policy::{ApiState, BoardFeed, Caller, Roster};

/// How long before its expiry a token is renewed, in milliseconds.
const RENEWED_BEFORE: u64 = 900_000;

/// The authenticated client of a socket.
#[derive(Debug)]
pub struct Peer {
    /// The caller's identity for the router.
    pub principal: Principal,
    /// The only session that a customer may access; `None` for staff.
    pub only: Option<SessionId>,
    /// The agent's state, if the client is a signed-in agent.
    pub agent: Option<Box<AtWork>>,
    /// The rights that a staff member had when they connected.
    pub grant: Option<Box<Grant>>,
    /// The email's recipient, if the customer connected through an emailed link.
    pub recipient: Option<Box<Recipient>>,
    /// When the token expires.
    pub expires: Option<Time>,
}

impl Peer {
    /// The caller's end of the staff socket.
    pub(crate) fn of_staff(caller: &Caller, watches: usize) -> Result<Self, Problem> {
        let (principal, roster, board) = caller.socket_permit()?;
        let agent = caller.agent().ok().map(|(agent, device)| {
            let side = AgentSide::new(agent.clone(), device.to_owned());
            Box::new(AtWork {
                side,
                roster,
                board,
                watches,
                follows: Follows::default(),
                renewal: caller.renewal,
            })
        });
        let grant = Some(Box::new(caller.grant.clone().without_expiry()));
        Ok(Self { principal, only: None, agent, grant, recipient: None, expires: caller.expires })
    }
}

/// The state of a signed-in agent's socket.
pub struct AtWork {
    /// The agent's own feed.
    pub side: AgentSide,
    /// Reaches the agent's journal.
    pub(crate) roster: Roster,
    pub(crate) board: BoardFeed,
    /// The number of watches (subscriptions to conversations) that the client has announced but not yet
    /// started. The agent's feed is delayed until this number reaches zero. Otherwise the feed would
    /// subscribe to those conversations itself, and resend all of their events.
    pub watches: usize,
    /// The client's subscriptions to the board and to other agents.
    pub follows: Follows,
    /// The sign-in details that are needed to renew the token.
    pub renewal: Option<Renewal>,
}

impl std::fmt::Debug for AtWork {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.side.fmt(f)
    }
}

/// A pending request.
#[derive(Debug)]
pub struct PendingRequest {
    /// Matches the response to this request.
    pub tag: u64,
    pub session: SessionId,
    pub id: MessageId,
    /// Whether accepting an offer subscribes the socket to its session.
    pub watch: bool,
    /// When a supervisor follows an agent, the server joins that agent's conversations on the supervisor's
    /// behalf. For such a join, this field names the agent, and the client gets no response.
    pub follows: Option<AgentId>,
    /// A copy of the request for a retry. The session's owner may respond that the agent's capacity must be
    /// reserved first.
    pub pending: Option<Box<ActRequest>>,
    /// Measures the request's latency and outcome for the metrics.
    pub sent: Sent,
}

/// One WebSocket's state.
#[derive(Debug)]
pub struct Connection {
    pub(super) state: Arc<ApiState>,
    pub(super) peer: Peer,
    pub(super) mailbox: Mailbox,
    pub(super) asked: VecDeque<PendingRequest>,
    pub(super) next_tag: u64,
    pub(super) watches: Subscriptions,
    pub(super) jobs: Jobs,
    /// Deferred frames from the client. Each frame waits until the server has sent the stored events of the
    /// frame's session, so that no response overtakes an older event.
    pub(super) held: VecDeque<Utf8Bytes>,
    pub(super) out: FrameBuffer,
    pub(super) malformed: u32,
    pub(super) leaving: ShutdownStage,
    /// The configuration under which the peer's grant was last checked.
    granted_under: Weak<Center>,
}

/// A socket's stage in the node's shutdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ShutdownStage {
    /// The node is not shutting down.
    No,
    /// The node is draining, and this client waits for its turn to be told to reconnect.
    Soon,
    /// The client was told to resume elsewhere, and is still served for a short time.
    GoodbyeSent,
    /// No more requests are read. The socket closes after the last response.
    Stopping,
}

enum Turn {
    Delivery(Delivery),
    Done(Box<FinishedJob>),
    Frame(Option<Result<Message, axum::Error>>),
    Timer,
    /// The staff member's credential is no longer valid, or their rights have changed.
    Lapsed(LapseReason),
    Leaving,
    Stopping,
}

/// The event sources that rarely fire on a busy connection.
struct RareTurns<'a> {
    leaving: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    stopping: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    timer: BoxFuture<()>,
    lapsed: BoxFuture<LapseReason>,
}

impl RareTurns<'_> {
    fn poll(&mut self, cx: &mut Context<'_>, leaving: ShutdownStage) -> Poll<Turn> {
        if leaving == ShutdownStage::No && self.leaving.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Leaving)
        } else if leaving < ShutdownStage::Stopping && self.stopping.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Stopping)
        } else if self.timer.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Timer)
        } else {
            self.lapsed.as_mut().poll(cx).map(Turn::Lapsed)
        }
    }
}

/// Serves a socket until either side closes it. A customer's stream begins after the event `first`. Large
/// arguments are boxed, because a future reserves space for its arguments for its whole lifetime.
pub fn serve(
    mut socket: Box<WebSocket>,
    state: Arc<ApiState>,
    peer: Peer,
    first: Seq,
) -> impl Future<Output = ()> {
    let peer = Box::new(peer);
    async move {
        let _counted = Counted::open(if peer.only.is_some() { "public" } else { "staff" });
        let (mailbox, mut inbox) = Inbox::open();
        let mut connection = Connection {
            state: Arc::clone(&state),
            // Moving the box into a temporary frees its allocation now, instead of when the socket closes.
            peer: *std::convert::identity(peer),
            mailbox,
            asked: VecDeque::new(),
            next_tag: 1,
            watches: Subscriptions::default(),
            jobs: Jobs::new(),
            held: VecDeque::new(),
            out: FrameBuffer::default(),
            malformed: 0,
            leaving: ShutdownStage::No,
            granted_under: Weak::new(),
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
        if let Some(session) = self.peer.only {
            self.watch(session, first);
        }
        if self.peer.agent.as_ref().is_some_and(|at| at.watches == 0) {
            self.attach_agent();
        }
    }

    /// Subtracts `watches` from `AtWork::watches`, and starts the agent's feed once that count reaches zero.
    pub(super) fn began(&mut self, watches: usize) {
        let Some(at) = self.peer.agent.as_mut().filter(|at| at.watches > 0) else { return };
        at.watches = at.watches.saturating_sub(watches);
        if at.watches == 0 {
            self.attach_agent();
        }
    }

    /// Subscribes to the agent's own journal, or subscribes again.
    pub(super) fn attach_agent(&mut self) {
        if let Some(at) = &mut self.peer.agent {
            at.side.again();
            jobs::attach_agent(&self.jobs, &self.state, at, self.mailbox.clone());
        }
    }

    async fn run(&mut self, socket: &mut WebSocket, inbox: &mut Inbox) -> End {
        let runtime = Arc::clone(&self.state.runtime);
        let state = Arc::clone(&self.state);
        let leaving = std::pin::pin!(state.streams.sockets.draining());
        let stopping = std::pin::pin!(state.streams.ended());
        let mut last_frame_at = runtime.monotonic();
        let mut rare =
            RareTurns { leaving, stopping, timer: runtime.sleep(self.pause()), lapsed: self.lapsed() };
        let seldom = Seldom::default();
        loop {
            let reading = self.reads();
            let was = self.leaving;
            let turn = tokio::select! {
                Some(delivery) = inbox.recv() => Turn::Delivery(delivery),
                Some(done) = self.jobs.next(), if !self.jobs.is_empty() => Turn::Done(Box::new(done)),
                frame = socket.next(), if reading => Turn::Frame(frame),
                turn = std::future::poll_fn(|cx| seldom.poll(cx, |cx| rare.poll(cx, was))) => turn,
            };
            if matches!(turn, Turn::Delivery(_)) && self.watches.are_several() && inbox.len() < FLUSH_EVERY {
                // One commit to the store may contain events of several shards. Yield while the other shards
                // publish their events, so that one socket write carries them all.
                tokio::task::yield_now().await;
            }
            if matches!(turn, Turn::Frame(_)) || !reading {
                last_frame_at = runtime.monotonic();
            }
            let is_tick = matches!(turn, Turn::Timer);
            let silent =
                if is_tick { runtime.monotonic().saturating_sub(last_frame_at) / 1_000_000 } else { 0 };
            let result = self.take(turn, inbox, silent);
            if self.leaving != was || is_tick {
                rare.timer = runtime.sleep(self.pause());
            }
            let written = self.write(socket).await;
            if let Err(end) = written.and(result).and_then(|()| self.check_open()) {
                return end;
            }
        }
    }

    /// Completes when the staff member's credential becomes invalid or their rights change.
    fn lapsed(&self) -> BoxFuture<LapseReason> {
        match self.peer.grant.clone() {
            Some(grant) => Box::pin(grant.lapsed(Arc::clone(&self.state))),
            None => Box::pin(std::future::pending()),
        }
    }

    /// Handles one turn. `silent` is the time since the client's last frame, in milliseconds.
    fn take(&mut self, turn: Turn, inbox: &mut Inbox, silent: u64) -> Result<(), End> {
        // `select!` picks randomly among ready branches, so another branch can win after the grant has
        // lapsed. Check the grant on every turn.
        let grant = self.peer.grant.as_ref();
        let lapse = grant.and_then(|grant| grant.recheck(&self.state, &mut self.granted_under).err());
        match lapse.map_or(turn, Turn::Lapsed) {
            Turn::Delivery(first) => self.drain(first, inbox),
            Turn::Done(done) => self.done(*done),
            Turn::Frame(frame) => self.message(frame),
            Turn::Lapsed(LapseReason::Ended) => Err(End::Token),
            // The client reconnects and gets its new rights.
            Turn::Lapsed(LapseReason::Changed) => Err(End::Resume),
            Turn::Leaving => self.leave(ShutdownStage::Soon),
            Turn::Stopping => self.stop(),
            Turn::Timer => self.tick(silent),
        }
    }

    /// Writes the rendered frames. [`Self::run`] calls this even after a turn that ends the connection,
    /// because the frames rendered so far are still correct and in order.
    async fn write(&mut self, socket: &mut WebSocket) -> Result<(), End> {
        if let Some(recipient) = self.peer.recipient.as_deref().filter(|_| !self.out.frames.is_empty()) {
            // Boxed to keep idle sockets small.
            let checked = Box::pin(recipient.check(&self.state)).await;
            checked.map_err(|it| if it.code == Code::TokenExpired { End::Token } else { End::Resume })?;
        }
        let written = socket::write(socket, &mut self.out.frames, &self.state).await;
        self.out.shrink();
        written
    }

    /// Whether to read frames from the client now.
    fn reads(&self) -> bool {
        self.leaving < ShutdownStage::Stopping
            && self.held.len() < HELD_FRAMES
            && self.asked.len() < IN_FLIGHT
    }

    fn check_open(&self) -> Result<(), End> {
        if self.mailbox.overflowed() {
            crate::http::meter::shed("slow_reader");
            return Err(End::Resume);
        }
        let done = self.leaving == ShutdownStage::Stopping && self.asked.is_empty();
        if done { Err(End::Resume) } else { Ok(()) }
    }

    fn drain(&mut self, first: Delivery, inbox: &mut Inbox) -> Result<(), End> {
        let mut next = Some(first);
        let mut count = 0;
        while let Some(delivery) = next.take() {
            self.deliver(delivery)?;
            count += 1;
            if count < FLUSH_EVERY {
                next = inbox.try_recv().ok();
            }
        }
        Ok(())
    }

    /// Starts closing the socket. The socket normally waits for its pending responses first. An isolated node
    /// gets no responses, so it closes the socket at once.
    fn stop(&mut self) -> Result<(), End> {
        let isolated = !self.state.streams.stopping.is_cancelled();
        if isolated { Err(End::Resume) } else { self.leave(ShutdownStage::Stopping) }
    }

    /// Advances to the next stage of the shutdown.
    fn leave(&mut self, to: ShutdownStage) -> Result<(), End> {
        self.leaving = to;
        if to == ShutdownStage::GoodbyeSent {
            self.out.push(CustomerServerFrame::Resume { resume: Resume { within_ms: GOODBYE_WITHIN } });
        }
        Ok(())
    }

    /// The time until the next tick. During a shutdown, the next tick starts the next stage. Otherwise the
    /// tick is due at the next ping or at the token's expiry, whichever comes first.
    fn pause(&self) -> Duration {
        match self.leaving {
            ShutdownStage::No => {}
            ShutdownStage::Soon => {
                let runtime = &*self.state.runtime;
                return self.state.streams.sockets.until_turn(runtime, runtime.random());
            }
            ShutdownStage::GoodbyeSent => return Duration::from_millis(GOODBYE_WITHIN),
            ShutdownStage::Stopping => return Duration::from_millis(CLOSE_WITHIN),
        }
        let left =
            self.peer.expires.map(|expires| expires.since(self.state.runtime.now_without_jumps()).max(1));
        Duration::from_millis(left.unwrap_or(PING_EVERY).min(PING_EVERY))
    }

    fn tick(&mut self, silent: u64) -> Result<(), End> {
        match self.leaving {
            ShutdownStage::No => {}
            ShutdownStage::Soon => return self.leave(ShutdownStage::GoodbyeSent),
            ShutdownStage::GoodbyeSent => return self.leave(ShutdownStage::Stopping),
            ShutdownStage::Stopping => return Err(End::Resume),
        }
        if silent >= SILENT_AFTER - PING_EVERY / 2 {
            return Err(End::Gone);
        }
        self.renew();
        if self.peer.expires.is_some_and(|expires| expires <= self.state.runtime.now_without_jumps()) {
            return Err(End::Token);
        }
        self.out.frames.push(Message::Ping(bytes::Bytes::new()));
        // Stop waiting for watches that the client announced but never started.
        self.began(usize::MAX);
        Ok(())
    }

    /// Sends the agent a new token if the current token is short-lived and about to expire.
    fn renew(&mut self) {
        let (Some(at), Some(expires)) = (&self.peer.agent, self.peer.expires) else { return };
        let Some(renewal) = at.renewal.filter(|renewal| renewal.is_short && expires < renewal.until) else {
            return;
        };
        if expires.since(self.state.runtime.now()) > RENEWED_BEFORE {
            return;
        }
        if let Ok(next) = issue_token(&self.state, &at.side.agent, &at.side.device, renewal) {
            self.peer.expires = Some(renewal.expires(self.state.runtime.now()));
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
                let event = Event::new(actor_name(&self.peer.principal.by), EVENTS_READ).object(session);
                self.state.audit_hourly(&event, Outcome::Requested);
            }
            if from > Seq(0) && self.watches.are_many() {
                return self.resume(session);
            }
            self.attach(session, from, 0);
        }
    }

    /// Subscribes to a session, or subscribes again.
    pub(super) fn attach(&self, session: SessionId, from: Seq, tries: u8) {
        let reply = (self.mailbox.clone(), tries);
        jobs::attach(&self.jobs, &self.state, self.peer.principal.clone(), (session, from), reply);
    }

    /// The session id to put in a frame; `None` on a customer's socket, which has only one session.
    pub(super) fn named(&self, session: SessionId) -> Option<SessionId> {
        if self.peer.only.is_some() { None } else { Some(session) }
    }

    /// Whether frames are rendered as staff see them.
    pub(super) const fn is_staff(&self) -> bool {
        self.peer.only.is_none()
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        for session in self.watches.sessions() {
            self.state.sessions().detach(session, &self.mailbox);
        }
        if let Some(at) = &self.peer.agent {
            at.roster.detach_agent(&at.side.agent, &self.mailbox);
            all_joined(at).into_iter().for_each(|session| self.leave_for(session));
        }
    }
}
