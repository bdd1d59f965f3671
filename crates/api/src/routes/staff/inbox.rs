//! The inbox: the caller's conversations in seven views with one kind of entry.

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::{AgentId, SessionId, Time};
use holdfast_domain::session::{FollowUpReason, RecordState};
use holdfast_shard_api::parking::Paging;
use holdfast_text::normalize::fold_name;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::{Caller, InboxCounts, InboxRow, InboxView, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

const PAGE_DEFAULT: usize = 25;
const PAGE_MAX: usize = 50;

const VIEWS: [(&str, InboxView); 7] = [
    ("mine", InboxView::Mine),
    ("waiting", InboxView::Waiting),
    ("unattended", InboxView::Unattended),
    ("open", InboxView::Open),
    ("parked", InboxView::Parked),
    ("follow_up", InboxView::FollowUp),
    ("all", InboxView::All),
];

pub(super) fn routes() -> Routes {
    handlers![list_inbox, count_inbox, show_inbox_entry]
}

/// A page of the inbox.
#[derive(Serialize, ToSchema)]
struct InboxPage<'a> {
    entries: Vec<InboxEntry<'a>>,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
    /// Whether a node did not respond, or `parked` covers only 256 workbins.
    partial: bool,
}

/// A conversation in the inbox.
#[derive(Serialize, ToSchema)]
struct InboxEntry<'a> {
    session: String,
    /// The last event that the entry reflects. With `inbox`, send it as `after` to complete the conversation.
    seq: u64,
    /// The customer's name; empty if it is unknown.
    nick: &'a str,
    status: InboxStatus,
    /// When a parked conversation is due. Otherwise when it opened, began to wait, was listed, ended or started.
    at: Moment,
    service: &'a str,
    /// The current or last queue.
    #[schema(required)]
    queue: Option<&'a str>,
    /// Null for a web chat.
    #[schema(required)]
    channel: Option<&'a str>,
    /// The assigned agent, or the last one of a conversation that has ended.
    #[schema(required)]
    agent: Option<&'a str>,
    #[schema(required)]
    workbin: Option<String>,
    tags: &'a [String],
    /// The queue's or step's priority plus the tag's, in the inbox or while it waits. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    priority: Option<i32>,
    /// The conversation's or contact's tag that raises the priority, even if the conversation is not `readable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    priority_tag: Option<&'a str>,
    /// The customer's language, such as `fr` or `fr-FR`. Absent if it is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    language: Option<&'a str>,
    /// Whether the customer's current wait has missed a reply deadline.
    overdue: bool,
    /// Whether the caller may read it without taking it. If not, `tags` is empty.
    readable: bool,
    /// Whether the assignee, or the agent who parked it, has yet to read something.
    unread: bool,
    /// Whether a mention waits for the caller.
    mentioned: bool,
    /// Whether it needs a follow-up because a reply did not reach the customer.
    undelivered: bool,
    /// Present if it needs follow-up only because an action awaits approval, or its outcome is unknown.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    action_unknown: bool,
    /// The first 120 characters of the subject, in a service with the team inbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    subject: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    preview: Option<InboxPreview<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    inbox: Option<InboxAttention>,
}

/// The first 120 characters of the latest message of a conversation in the team inbox.
#[derive(Serialize, ToSchema)]
struct InboxPreview<'a> {
    text: &'a str,
    from_customer: bool,
}

/// What a conversation in the team inbox is waiting for.
#[derive(Serialize, ToSchema)]
struct InboxAttention {
    unread: bool,
    /// Whether it is open, and has no assignee or has waited for half of its reply target.
    unattended: bool,
    #[schema(required)]
    waiting_since: Option<Moment>,
    #[schema(required)]
    reply_by: Option<Moment>,
    /// The time of its latest change, such as a reply. Set while it is open and nobody waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    last_activity: Option<Moment>,
    /// Set while its flow or a bot still has it. It is then unattended only while its customer waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    with_bot: Option<bool>,
}

/// `unassigned`: open, but neither in a queue nor with an agent, as during a flow. `open`: in the team inbox.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum InboxStatus {
    Waiting,
    Active,
    WrapUp,
    Unassigned,
    Parked,
    FollowUp,
    Closed,
    Open,
}

/// List the conversations in a view of the inbox
///
/// `view` is `mine` (the default), `waiting`, `unattended`, `open`, `parked`, `follow_up` or `all`. `agent`
/// selects one agent's conversations, except in `waiting` and `follow_up`; naming a colleague requires a
/// supervisor or team reading. `queue` narrows `waiting`, `unattended` and `open`. `limit` is at most 50; the
/// first page of `mine` adds all conversations that the agent holds. A page may lag by a moment, and can be
/// short or empty and still have a `cursor`.
///
/// `order` is `time` (the default) or `priority`. With `priority`, the first page of `mine`, `waiting`,
/// `unattended` and `open` starts with the conversations that have a positive priority, the highest first, and
/// adds up to 200 of them beyond `limit`. Later pages may repeat them.
///
/// `contact_of` replaces the view by one page: the other conversations in the team inbox, open or snoozed,
/// that have the contact of this conversation.
#[utoipa::path(get, path = "/v1/inbox", tag = "inbox",
    params(("view" = Option<String>, Query), ("agent" = Option<String>, Query),
        ("queue" = Option<String>, Query), ("contact_of" = Option<String>, Query),
        ("order" = Option<String>, Query), ("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = InboxPage), (status = 403, description = "not_allowed")))]
async fn list_inbox(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let view = params.choice("view", &VIEWS)?.unwrap_or(InboxView::Mine);
    let agent = params.text("agent").map(|name| AgentId(fold_name(name)));
    if agent.is_some() && matches!(view, InboxView::Waiting | InboxView::FollowUp) {
        let detail = "`agent` cannot be combined with the view `waiting` or `follow_up`.";
        return Err(Problem::field(Code::MalformedQuery, "agent", detail));
    }
    let queue = params.text("queue").filter(|name| !name.is_empty()).map(str::to_owned);
    let limit = params.number("limit")?.unwrap_or(PAGE_DEFAULT).clamp(1, PAGE_MAX);
    let paging = Paging { limit, cursor: params.text("cursor").map(str::to_owned) };
    let by_priority = params.choice("order", &[("time", false), ("priority", true)])?.unwrap_or(false);
    let is_ranked = !matches!(view, InboxView::Parked | InboxView::FollowUp | InboxView::All);
    let invalid = || Problem::field(Code::MalformedQuery, "contact_of", "`contact_of` must be a session ID.");
    let page = match params.text("contact_of") {
        Some(text) => caller.inbox_of_contact(SessionId::parse(text).ok_or_else(invalid)?, limit).await?,
        None if by_priority && is_ranked && paging.cursor.is_none() => {
            caller.inbox_page_by_priority(view, agent, queue, limit).await?
        }
        None => caller.inbox_page(view, agent, queue, paging).await?,
    };
    let entries = page.rows.iter().map(|row| entry_json(row, &caller, state.runtime.now())).collect();
    Ok(Json(InboxPage { entries, cursor: page.cursor.as_deref(), partial: page.is_partial }).into_response())
}

/// Count the conversations in the team inbox
///
/// The numbers lag by five seconds, and by up to a minute in a long list.
/// `agents=none` leaves the list of agents empty.
#[utoipa::path(get, path = "/v1/inbox/counts", tag = "inbox", params(("agents" = Option<String>, Query)),
    responses((status = 200, body = InboxCounts), (status = 403, description = "not_allowed")))]
async fn count_inbox(caller: Caller, params: Params) -> Result<Json<InboxCounts>, Problem> {
    let by_agent = params.choice("agents", &[("all", true), ("none", false)])?.unwrap_or(true);
    caller.inbox_counts(by_agent).await.map(Json)
}

/// Get the current inbox entry of a conversation
#[utoipa::path(get, path = "/v1/inbox/{session}", tag = "inbox",
    responses((status = 200, body = InboxEntry), (status = 404, description = "no_session")))]
async fn show_inbox_entry(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let row = caller.inbox_row(session).await?;
    Ok(Json(entry_json(&row, &caller, state.runtime.now())).into_response())
}

fn status_of(row: &InboxRow) -> (InboxStatus, Time, Option<&AgentId>) {
    let head = &row.head;
    let live = row.live.as_ref();
    if let Some(inbox) = head.inbox.as_deref() {
        let due = head.parking.as_ref().map_or(head.started_at, |parking| parking.due_at);
        let (status, at) =
            inbox.open_since.map_or((InboxStatus::Parked, due), |it| (InboxStatus::Open, it.at));
        return (status, at, inbox.assignee.as_ref());
    }
    if let Some(since) = live.and_then(|line| line.waiting_since) {
        return (InboxStatus::Waiting, since, None);
    }
    if let Some(agent) = live.and_then(|line| line.agent.as_ref()) {
        let status = if head.closed_at.is_some() { InboxStatus::WrapUp } else { InboxStatus::Active };
        return (status, head.closed_at.unwrap_or(head.started_at), Some(agent));
    }
    let last_agent = head.last_agent.as_ref().or(head.agents.last());
    match (head.open_follow_up(), head.closed_at, head.parking.as_deref()) {
        (Some(listed), _, _) => (InboxStatus::FollowUp, listed.waiting_since, last_agent),
        (None, Some(ended), _) => (InboxStatus::Closed, ended, last_agent),
        (None, None, Some(parking)) if parking.is_paused() => (InboxStatus::Parked, parking.due_at, None),
        // It has been dormant since its owner changed.
        (None, None, None) if live.is_none() && head.state == RecordState::Open => {
            (InboxStatus::Active, head.started_at, last_agent)
        }
        (None, None, _) => (InboxStatus::Unassigned, head.started_at, None),
    }
}

fn entry_json<'a>(row: &'a InboxRow, caller: &Caller, now: Time) -> InboxEntry<'a> {
    let head = &row.head;
    let live = row.live.as_ref();
    let (status, at, agent) = status_of(row);
    let parking = head.parking.as_deref().filter(|_| status == InboxStatus::Parked);
    let inbox = head.inbox.as_deref();
    let excerpt = head.excerpt.as_deref();
    let wait = inbox.and_then(|it| it.wait);
    let preview = excerpt.and_then(|it| it.preview.as_ref());
    let unread =
        inbox.map_or(parking.is_some_and(|it| it.is_woken_by_customer), |it| it.last_unread.is_some());
    let (priority, priority_tag) = row.priority();
    InboxEntry {
        session: head.id.to_string(),
        seq: head.seq.0,
        nick: row.customer_name().unwrap_or_default(),
        status,
        at: Moment(at),
        service: &head.service,
        queue: live.map_or(&head.queue, |line| &line.queue).as_deref(),
        channel: head.channel.as_deref(),
        agent: agent.map(|agent| agent.0.as_str()),
        workbin: parking.and_then(|parking| parking.workbin.as_ref()).map(ToString::to_string),
        tags: &head.tags,
        priority: Some(priority).filter(|priority| *priority != 0),
        priority_tag,
        language: head.language.as_deref(),
        overdue: live.is_some_and(|line| line.missed_deadline.is_some())
            || wait.is_some_and(|it| it.due_at <= now),
        readable: row.is_readable,
        unread,
        mentioned: head
            .unseen_mentions
            .iter()
            .any(|mention| caller.rights().account() == Some(&mention.agent)),
        undelivered: head.open_follow_up().is_some_and(|it| it.reason == FollowUpReason::Undelivered),
        action_unknown: head.open_follow_up().is_some_and(|it| it.reason == FollowUpReason::Action),
        subject: excerpt.and_then(|excerpt| excerpt.subject.as_deref()),
        preview: preview.map(|it| InboxPreview { text: &it.text, from_customer: it.is_from_customer }),
        inbox: inbox.map(|inbox| InboxAttention {
            unread,
            unattended: inbox.unattended_since.is_some(),
            waiting_since: wait.map(|wait| Moment(wait.since)),
            reply_by: wait.map(|wait| Moment(wait.due_at)),
            last_activity: (inbox.open_since.is_some() && wait.is_none())
                .then_some(Moment(head.last_event_at)),
            with_bot: head.is_with_bot().then_some(true),
        }),
    }
}
