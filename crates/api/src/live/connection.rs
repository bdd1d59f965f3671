//! One WebSocket: one task that reads, calls the router, and writes what its mailbox holds, many deliveries per flush. Keeps
//! only what is unanswered and how far each stream is.

use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use axum::extract::ws::{Message, Utf8Bytes, WebSocket};
use futures_util::StreamExt as _;

use super::agent_side::AgentSide;
use super::follows::{Follows, all_joined};
use super::inbox::Inbox;
use super::jobs::{self, Done, Jobs};
use super::render::Out;
use super::seldom::Seldom;
use super::socket::{self, End};
use super::watches::Subscriptions;
use crate::ApiState;
use crate::auth::access::{Grant, Lapse};
use crate::auth::callers::Renewal;
use crate::auth::callers::actor_name;
use crate::auth::links::Recipient;
use crate::http::meter::{Sent, Socket as Counted};
use crate::json::errors::Code;
use crate::json::frames::{CustomerServerFrame, RenewedToken, Resume, StaffServerFrame};
use crate::limits::{
    CLOSE_WITHIN, FLUSH_EVERY, GOODBYE_WITHIN, HELD_FRAMES, IN_FLIGHT, PING_EVERY, SILENT_AFTER,
};
use crate::session::input::ActRequest;
use crate::shard::api::{Delivery, Mailbox, Principal, StaffRouter, Wait};
use crate::staff::admin::audit::{EVENTS_READ, Event, Outcome};
use crate::staff::sign_in::issue_token;
use crate::types::{AgentId, MessageId, Seq, SessionId, Time};

/// How long before its end a token is renewed, milliseconds.
const RENEWED_BEFORE: u64 = 900_000;

/// Who is at the other end.
#[derive(Debug)]
pub struct Peer {
    /// The caller's identity for the router.
    pub who: Principal,
    /// A customer's one session; `None` for staff.
    pub only: Option<SessionId>,
    /// A signed-in agent.
    pub agent: Option<Box<AtWork>>,
    /// The rights that staff connected with.
    pub grant: Option<Box<Grant>>,
    /// Set for a customer who came by an emailed link.
    pub recipient: Option<Box<Recipient>>,
    /// Until when the token is good.
    pub expires: Option<Time>,
}

/// A signed-in agent: their own side of the socket, and the way to their journal.
pub struct AtWork {
    /// What the socket shows.
    pub side: AgentSide,
    /// The way to the journal.
    pub router: Arc<dyn StaffRouter>,
    /// Watches that the client still has to begin. Their own side comes after them, for it begins each conversation that nobody
    /// watches, from its first event.
    pub watches: usize,
    /// What the client follows beside conversations.
    pub follows: Follows,
    /// What the next token rests on.
    pub renewal: Option<Renewal>,
}

impl std::fmt::Debug for AtWork {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.side.fmt(f)
    }
}

/// A request that is not answered yet.
#[derive(Debug)]
pub struct Asked {
    /// The connection's number for it.
    pub tag: u64,
    /// Of which session.
    pub session: SessionId,
    /// Its id.
    pub id: MessageId,
    /// Whether an accepted offer begins a watch.
    pub watch: bool,
    /// The agent who is followed, when the server joined for the follower; nobody is answered then.
    pub follows: Option<AgentId>,
    /// The request, if the session may ask for an agent's capacity first.
    pub pending: Option<Box<ActRequest>>,
    /// For the metrics.
    pub sent: Sent,
}

/// One WebSocket's state.
#[derive(Debug)]
pub struct Connection {
    pub(super) shared: Arc<ApiState>,
    pub(super) peer: Peer,
    pub(super) mailbox: Mailbox,
    pub(super) asked: VecDeque<Asked>,
    pub(super) next_tag: u64,
    pub(super) watches: Subscriptions,
    pub(super) jobs: Jobs,
    /// Frames that wait until their sessions have caught up, so that no answer overtakes an older event.
    pub(super) held: VecDeque<Utf8Bytes>,
    pub(super) out: Out,
    pub(super) malformed: u32,
    /// How far this socket is on its way out with the node.
    pub(super) leaving: Leaving,
}

/// How far a socket is on its way out with the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Leaving {
    /// The node goes on.
    No,
    /// The node is about to stop, and this client's turn to hear of it comes.
    Soon,
    /// The client was told to resume elsewhere, and is served until it has.
    Told,
    /// Nothing more is read, and the end comes with the last answer.
    Stopping,
}

enum Turn {
    Delivery(Delivery),
    Done(Box<Done>),
    Frame(Option<Result<Message, axum::Error>>),
    Timer,
    /// The rights of staff have ended or changed.
    Lapsed(Lapse),
    Leaving,
    Stopping,
}

/// The sources of the turns that a busy connection seldom takes.
struct RareTurns<'a> {
    leaving: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    stopping: Pin<&'a mut (dyn Future<Output = ()> + Send + 'a)>,
    timer: Wait<()>,
    lapsed: Wait<Lapse>,
}

impl RareTurns<'_> {
    fn poll(&mut self, cx: &mut Context<'_>, leaving: Leaving) -> Poll<Turn> {
        if leaving == Leaving::No && self.leaving.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Leaving)
        } else if leaving < Leaving::Stopping && self.stopping.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Stopping)
        } else if self.timer.as_mut().poll(cx).is_ready() {
            Poll::Ready(Turn::Timer)
        } else {
            self.lapsed.as_mut().poll(cx).map(Turn::Lapsed)
        }
    }
}

/// Serves a socket until either side ends it. `first` is where a customer's stream begins.
/// A future keeps room for its arguments for as long as it lives, so the large ones are boxed.
pub fn serve(
    mut socket: Box<WebSocket>,
    shared: Arc<ApiState>,
    peer: Peer,
    first: Seq,
) -> impl Future<Output = ()> {
    let peer = Box::new(peer);
    async move {
        let _counted = Counted::open(if peer.only.is_some() { "public" } else { "staff" });
        let (mailbox, mut inbox) = Inbox::open();
        let mut connection = Connection {
            shared: Arc::clone(&shared),
            // Moving the box first frees it now, instead of when the socket ends.
            peer: *std::convert::identity(peer),
            mailbox,
            asked: VecDeque::new(),
            next_tag: 1,
            watches: Subscriptions::default(),
            jobs: Jobs::new(),
            held: VecDeque::new(),
            out: Out::default(),
            malformed: 0,
            leaving: Leaving::No,
        };
        connection.begin(first);
        let end = connection.run(&mut socket, &mut inbox).await;
        // The mailbox is gone before the goodbye, so that nothing gathers behind a client that does not listen.
        drop(inbox);
        drop(connection);
        socket::close(&mut socket, end, &shared).await;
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

    /// The client has begun so many of the watches that it had said it would.
    pub(super) fn began(&mut self, watches: usize) {
        let Some(at) = self.peer.agent.as_mut().filter(|at| at.watches > 0) else { return };
        at.watches = at.watches.saturating_sub(watches);
        if at.watches == 0 {
            self.attach_agent();
        }
    }

    /// Follows the agent's own journal (again).
    pub(super) fn attach_agent(&mut self) {
        if let Some(at) = &mut self.peer.agent {
            at.side.again();
            jobs::attach_agent(&self.jobs, &self.shared, at, self.mailbox.clone());
        }
    }

    async fn run(&mut self, socket: &mut WebSocket, inbox: &mut Inbox) -> End {
        let (runtime, shared) = (Arc::clone(&self.shared.runtime), Arc::clone(&self.shared));
        let leaving = std::pin::pin!(shared.streams.sockets.draining());
        let stopping = std::pin::pin!(shared.streams.ended());
        let mut heard = runtime.monotonic();
        let mut rare =
            RareTurns { leaving, stopping, timer: runtime.sleep(self.pause()), lapsed: self.lapsed() };
        let seldom = Seldom::default();
        loop {
            let (reading, was) = (self.reads(), self.leaving);
            let turn = tokio::select! {
                Some(delivery) = inbox.recv() => Turn::Delivery(delivery),
                Some(done) = self.jobs.next(), if !self.jobs.is_empty() => Turn::Done(Box::new(done)),
                frame = socket.next(), if reading => Turn::Frame(frame),
                turn = std::future::poll_fn(|cx| seldom.poll(cx, |cx| rare.poll(cx, was))) => turn,
            };
            if matches!(turn, Turn::Delivery(_)) && self.watches.are_several() && inbox.is_empty() {
                // The other shards of the same commit publish first, so that their events share one write.
                tokio::task::yield_now().await;
            }
            if matches!(turn, Turn::Frame(_)) || !reading {
                heard = runtime.monotonic();
            }
            let is_tick = matches!(turn, Turn::Timer);
            let silent = if is_tick { runtime.monotonic().saturating_sub(heard) / 1_000_000 } else { 0 };
            let result = self.take(turn, inbox, silent);
            if self.leaving != was || is_tick {
                rare.timer = runtime.sleep(self.pause());
            }
            let written = self.write(socket).await;
            if let Err(end) = written.and(result).and_then(|()| self.goes_on()) {
                return end;
            }
        }
    }

    /// Completes when the rights of staff end or change.
    fn lapsed(&self) -> Wait<Lapse> {
        match self.peer.grant.clone() {
            Some(grant) => Box::pin(grant.lapsed(Arc::clone(&self.shared))),
            None => Box::pin(std::future::pending()),
        }
    }

    /// Handles one turn; `silent` is the milliseconds since the client was last heard.
    fn take(&mut self, turn: Turn, inbox: &mut Inbox, silent: u64) -> Result<(), End> {
        // The select is fair, so another branch may have won against a lapse.
        let lapse = self.peer.grant.as_ref().and_then(|grant| grant.check(&self.shared).err());
        match lapse.map_or(turn, Turn::Lapsed) {
            Turn::Delivery(first) => self.drain(first, inbox),
            Turn::Done(done) => self.done(*done),
            Turn::Frame(frame) => self.message(frame),
            Turn::Lapsed(Lapse::Ended) => Err(End::Token),
            // The client reconnects and gets its new rights.
            Turn::Lapsed(Lapse::Changed) => Err(End::Resume),
            Turn::Leaving => self.leave(Leaving::Soon),
            Turn::Stopping => self.stop(),
            Turn::Timer => self.tick(silent),
        }
    }

    /// What was rendered before an end is still written: it is a prefix of the truth.
    async fn write(&mut self, socket: &mut WebSocket) -> Result<(), End> {
        if let Some(recipient) = self.peer.recipient.as_deref().filter(|_| !self.out.frames.is_empty()) {
            // Boxed to keep idle sockets small.
            let checked = Box::pin(recipient.check(&self.shared)).await;
            checked.map_err(|it| if it.code == Code::TokenExpired { End::Token } else { End::Resume })?;
        }
        let written = socket::write(socket, &mut self.out.frames, &self.shared).await;
        self.out.shrink();
        written
    }

    /// Whether frames of the client are taken in now.
    fn reads(&self) -> bool {
        self.leaving < Leaving::Stopping && self.held.len() < HELD_FRAMES && self.asked.len() < IN_FLIGHT
    }

    fn goes_on(&self) -> Result<(), End> {
        if self.mailbox.overflowed() {
            crate::http::meter::shed("slow_reader");
            return Err(End::Resume);
        }
        let done = self.leaving == Leaving::Stopping && self.asked.is_empty();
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

    /// Answers are waited for, unless this node is isolated and none will come.
    fn stop(&mut self) -> Result<(), End> {
        let isolated = !self.shared.streams.stopping.is_cancelled();
        if isolated { Err(End::Resume) } else { self.leave(Leaving::Stopping) }
    }

    /// A step further on the way out.
    fn leave(&mut self, to: Leaving) -> Result<(), End> {
        self.leaving = to;
        if to == Leaving::Told {
            self.out.push(CustomerServerFrame::Resume { resume: Resume { within_ms: GOODBYE_WITHIN } });
        }
        Ok(())
    }

    /// Until the next tick: the next step on the way out, a ping, or the end of the token if that is sooner.
    fn pause(&self) -> Duration {
        match self.leaving {
            Leaving::No => {}
            Leaving::Soon => {
                let runtime = &*self.shared.runtime;
                return self.shared.streams.sockets.until_turn(runtime, runtime.random());
            }
            Leaving::Told => return Duration::from_millis(GOODBYE_WITHIN),
            Leaving::Stopping => return Duration::from_millis(CLOSE_WITHIN),
        }
        let left = self.peer.expires.map(|expires| expires.since(self.shared.runtime.patient()).max(1));
        Duration::from_millis(left.unwrap_or(PING_EVERY).min(PING_EVERY))
    }

    fn tick(&mut self, silent: u64) -> Result<(), End> {
        match self.leaving {
            Leaving::No => {}
            Leaving::Soon => return self.leave(Leaving::Told),
            Leaving::Told => return self.leave(Leaving::Stopping),
            Leaving::Stopping => return Err(End::Resume),
        }
        if silent >= SILENT_AFTER - PING_EVERY / 2 {
            return Err(End::Gone);
        }
        self.renew();
        if self.peer.expires.is_some_and(|expires| expires <= self.shared.runtime.patient()) {
            return Err(End::Token);
        }
        self.out.frames.push(Message::Ping(bytes::Bytes::new()));
        // Who counted wrong waits no longer.
        self.began(usize::MAX);
        Ok(())
    }

    /// Gives whoever works here another token before a short one ends.
    fn renew(&mut self) {
        let (Some(at), Some(expires)) = (&self.peer.agent, self.peer.expires) else { return };
        let Some(renewal) = at.renewal.filter(|renewal| renewal.is_short && expires < renewal.until) else {
            return;
        };
        if expires.since(self.shared.runtime.now()) > RENEWED_BEFORE {
            return;
        }
        if let Ok(next) = issue_token(&self.shared, &at.side.agent, &at.side.device, renewal) {
            self.peer.expires = Some(renewal.expires(self.shared.runtime.now()));
            let token = RenewedToken { token: next.token, expires_at: next.expires_at };
            self.out.push_staff(&StaffServerFrame::Token { token });
        }
    }

    /// Streams a session here from `from`.
    pub(super) fn watch(&mut self, session: SessionId, from: Seq) {
        if self.watches.begin(session, from, 0) {
            if self.is_staff() {
                // The session's owner checks access later.
                let event = Event::new(actor_name(&self.peer.who.by), EVENTS_READ).object(session);
                self.shared.audit_hourly(&event, Outcome::Requested);
            }
            if from > Seq(0) && self.watches.are_many() {
                return self.resume(session);
            }
            self.attach(session, from, 0);
        }
    }

    /// Attaches (again).
    pub(super) fn attach(&self, session: SessionId, from: Seq, tries: u8) {
        let reply = (self.mailbox.clone(), tries);
        jobs::attach(&self.jobs, &self.shared, self.peer.who.clone(), (session, from), reply);
    }

    /// The session on frames of sockets that serve many.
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
            self.shared.sessions().detach(session, &self.mailbox);
        }
        if let Some(at) = &self.peer.agent {
            at.router.detach_agent(&at.side.agent, &self.mailbox);
            all_joined(at).into_iter().for_each(|session| self.leave_for(session));
        }
    }
}
