//! The asynchronous work of a connection: attaching (subscribing) to journals, and fetching pages and
//! summaries. Each job is a boxed future, so an idle connection uses no memory for jobs.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::FuturesUnordered;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{AgentId, MessageId, ReservationId, ReservationPurpose, Seq, SessionId, Time};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::CapacityDemand;
use holdfast_domain::session::input::ActRequest;
use holdfast_runtime::{oneshot, watch};
use holdfast_shard_api::overview::OverviewSnapshot;
use holdfast_shard_api::{AgentSummary, BoxFuture, EventPage, Mailbox, Principal, Receipt, RequestError};

use super::agent_side::OfferedSession;
use super::connection::AgentSocket;
use crate::http::paging;
use crate::http::unread::Account;
use crate::policy::{ApiState, admit_reader, client_page};

const FOLLOW_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The number of events to read when looking for the customer's first message.
const FIRST_EVENTS_MAX: usize = 50;

/// The jobs of one connection.
pub type Jobs = FuturesUnordered<Pin<Box<dyn Future<Output = FinishedJob> + Send>>>;

/// A finished job.
#[derive(Debug)]
pub enum FinishedJob {
    Attached(SessionId, Result<Seq, RequestError>),
    Page(SessionId, Result<EventPage, RequestError>),
    SessionAttachDue(SessionId),
    AgentAttachDue,
    /// The request of [`prioritize`] has finished. Its result is not needed.
    Prioritized,
    /// The result of [`resolve_capacity`], with the tag of the original request.
    CapacityResolved(u64, Result<Receipt, RequestError>),
    OfferDetails(ReservationId, Option<Box<OfferedSession>>),
    /// The board subscription with this number may have an update.
    Board(u64, watch::Receiver<OverviewSnapshot>),
    /// A followed agent's subscription number, id and state. The state is `None` if the read failed.
    FollowedAgent((u64, AgentId), Option<AgentSummary>),
    /// The result of [`attach_agent`]: the summary of the agent's own journal.
    AgentAttached(Result<AgentSummary, RequestError>),
    AgentResponse(MessageId, Result<Receipt, RequestError>),
}

/// Attaches to a session, with backoff after a failed attempt.
pub fn attach(
    jobs: &Jobs,
    state: &Arc<ApiState>,
    principal: Principal,
    position: (SessionId, Seq),
    reply: (Mailbox, u8),
) {
    let state = Arc::clone(state);
    let ((session, from), (mailbox, failures)) = (position, reply);
    jobs.push(Box::pin(async move {
        if failures > 0 {
            state.runtime.sleep(Duration::from_millis(50 << failures.min(6))).await;
        }
        if let Err(error) = admit_reader(&state, &principal, session).await {
            return FinishedJob::Attached(session, Err(error));
        }
        FinishedJob::Attached(session, state.sessions().attach(principal, session, from, mailbox).await)
    }));
}

/// Fetches a page of events. The job starts only after the previous page has been written to the socket.
pub fn fetch_page(jobs: &Jobs, api: &Arc<ApiState>, principal: Principal, session: SessionId, from: Seq) {
    let api = Arc::clone(api);
    jobs.push(Box::pin(async move {
        let state = Arc::clone(&api);
        let account = Account::current();
        let (sender, fetched) = oneshot::channel();
        // `http::unread` limits the memory for output that clients have not read yet. A page must count
        // against that limit as soon as it is fetched. Jobs are not polled while a socket write blocks, so a
        // separate task fetches and counts the page.
        api.runtime.spawn(Box::pin(async move {
            let page = client_page(&state, principal, session, from, EVENTS_PER_PAGE)
                .await
                .map(paging::fit_to_budget);
            let charge = account.charge(page.as_ref().map_or(0, paging::page_bytes));
            drop(sender.send((page, charge)));
        }));
        FinishedJob::Page(session, fetched.await.map_or(Err(RequestError::Closing), |(page, _)| page))
    }));
}

/// Delays the next attempt to attach to a session.
pub fn delay_attach(jobs: &Jobs, state: &Arc<ApiState>, session: SessionId, delay: Duration) {
    let sleep = state.runtime.sleep(delay);
    jobs.push(Box::pin(async move {
        sleep.await;
        FinishedJob::SessionAttachDue(session)
    }));
}

/// Makes a session's owner load this session's journal before its other journals. An owner loads journals
/// that have pending requests before journals that only have subscribers, so sending any request is enough.
pub fn prioritize(jobs: &Jobs, state: &Arc<ApiState>, principal: Principal, session: SessionId) {
    let request = state.sessions().summary(principal, session);
    jobs.push(Box::pin(async move {
        let _ = request.await;
        FinishedJob::Prioritized
    }));
}

/// Reserves or checks the agent's capacity, and then resends the request. Call this function when the
/// session's owner has responded with `NeedsCapacity`.
pub fn resolve_capacity(
    jobs: &Jobs,
    state: &ApiState,
    principal: Principal,
    (tag, session, request): (u64, SessionId, ActRequest),
    demand: CapacityDemand,
) {
    let completed = state.sessions().resolve_capacity(principal, session, request, demand);
    jobs.push(Box::pin(async move { FinishedJob::CapacityResolved(tag, completed.await) }));
}

/// Fetches the details of an offer.
pub fn fetch_offer(
    jobs: &Jobs,
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    purpose: ReservationPurpose,
    reservation: ReservationId,
) {
    let offered = read_offered_session(Arc::clone(state), principal, session, purpose);
    jobs.push(Box::pin(async move { FinishedJob::OfferDetails(reservation, offered.await.map(Box::new)) }));
}

/// Reads the details that an offer shows: the session's state and its first events.
pub async fn read_offered_session(
    state: Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    purpose: ReservationPurpose,
) -> Option<OfferedSession> {
    let request = match purpose {
        ReservationPurpose::Consult(seq) => {
            state.sessions().page(principal.clone(), session, Seq(seq.0.saturating_sub(1)), 1).await.ok()
        }
        ReservationPurpose::Offer | ReservationPurpose::Pull => None,
    };
    let request = request.and_then(|page| page.events.into_iter().next());
    let beginning = state.sessions().page(principal.clone(), session, Seq(0), FIRST_EVENTS_MAX);
    let summary = state.sessions().summary(principal.clone(), session).await.ok()?;
    let mut pages = Vec::from_iter(beginning.await.ok());
    // An offer for a previously parked conversation shows when the conversation was queued again, and the
    // customer's first message since parking. Those events may be beyond the first page, so read the latest
    // events too.
    if let Some(read) = pages.first().filter(|page| page.has_more).map(|page| page.next) {
        let from = read.max(Seq(summary.seq.0.saturating_sub(FIRST_EVENTS_MAX as u64)));
        pages.extend(state.sessions().page(principal, session, from, FIRST_EVENTS_MAX).await.ok());
    }
    Some(OfferedSession::new(summary, &pages, request.as_deref()))
}

/// Waits for an update of the board. If `is_first` is set and the board already has a value, the job finishes
/// immediately.
pub fn await_board(
    jobs: &Jobs,
    number: u64,
    mut snapshots: watch::Receiver<OverviewSnapshot>,
    is_first: bool,
) {
    jobs.push(Box::pin(async move {
        if !is_first || snapshots.borrow_and_update().collected_at == Time(0) {
            // `changed` cannot fail, because the watch channel's sender lives as long as the node.
            let _ = snapshots.changed().await;
        }
        FinishedJob::Board(number, snapshots)
    }));
}

pub(super) fn await_board_after(
    jobs: &Jobs,
    number: u64,
    mut snapshots: watch::Receiver<OverviewSnapshot>,
    pause: BoxFuture<()>,
) {
    jobs.push(Box::pin(async move {
        pause.await;
        let _ = snapshots.changed().await;
        FinishedJob::Board(number, snapshots)
    }));
}

/// Fetches a followed agent's state. If `is_repeat` is set, waits for the polling interval first.
pub fn fetch_followed_agent(
    jobs: &Jobs,
    state: &Arc<ApiState>,
    socket: &AgentSocket,
    followed: (u64, AgentId),
    is_repeat: bool,
) {
    let roster = socket.roster.clone();
    let pause = is_repeat.then(|| state.runtime.sleep(FOLLOW_POLL_INTERVAL));
    jobs.push(Box::pin(async move {
        if let Some(pause) = pause {
            pause.await;
        }
        let summary = roster.agent_summary(followed.1.clone()).await.ok();
        FinishedJob::FollowedAgent(followed, summary)
    }));
}

/// Sends a request to the agent's own journal.
pub fn send_agent_act(jobs: &Jobs, socket: &AgentSocket, id: MessageId, act: AgentAct) {
    let wait = socket.roster.act_as_agent(socket.feed.agent.clone(), id.clone(), act);
    jobs.push(Box::pin(async move { FinishedJob::AgentResponse(id, wait.await) }));
}

/// Attaches to the agent's own journal. A device that was signed out for inactivity is signed in again,
/// because its token is still valid.
pub fn attach_agent(jobs: &Jobs, state: &Arc<ApiState>, socket: &AgentSocket, mailbox: Mailbox) {
    let state = Arc::clone(state);
    let roster = socket.roster.clone();
    let agent = socket.feed.agent.clone();
    let device = socket.feed.device.clone();
    jobs.push(Box::pin(async move {
        FinishedJob::AgentAttached(roster.sign_in_and_attach(&state, agent, device, mailbox).await)
    }));
}
