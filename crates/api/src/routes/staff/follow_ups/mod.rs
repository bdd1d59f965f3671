//! The list "Needs follow-up": closed conversations with an unanswered question or an undelivered reply.

mod reach;
mod reply;
mod service;

use std::collections::BTreeMap;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::session::RecordHead;
use holdfast_api_types::time::Moment;
use holdfast_domain::session::{FollowUpReason, Head};
use serde::Serialize;
use utoipa::ToSchema;

use self::reach::FollowUpReach;
pub(crate) use self::service::config_warnings;
use super::sessions::start::error_with_session;
use super::workbins::paging;
use crate::http::Params;
use crate::policy::{Caller, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![list_follow_ups, show_follow_up, show_reach, dismiss_follow_up].merge(reply::routes())
}

/// A page of the conversations that need a follow-up.
#[derive(Serialize, ToSchema)]
struct FollowUpPage<'a> {
    /// Oldest first.
    entries: Vec<FollowUpItem<'a>>,
    /// The number of entries on all pages. It may be a few seconds old, and counts at most 10,000 per unit.
    count: u32,
    /// The `cursor` of the next page; null on the last one.
    #[schema(required)]
    cursor: Option<&'a str>,
}

/// A conversation that needs a follow-up.
#[derive(Serialize, ToSchema)]
struct FollowUpItem<'a> {
    session: String,
    /// The customer's nickname.
    nick: &'a str,
    service: &'a str,
    reason: ReasonJson,
    /// Since when the customer has been waiting, or else when it was listed.
    since: Moment,
    head: RecordHead<'a>,
}

/// `unanswered`: no agent or bot dealt with a question. `undelivered`: a reply did not reach the customer.
/// `action`: an action awaits approval, or its outcome is unknown and must be recorded.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FollowUpReason)]
enum ReasonJson {
    Unanswered,
    Undelivered,
    Action,
}

/// A conversation that needs a follow-up, and how a reply would reach its customer.
#[derive(Serialize, ToSchema)]
struct FollowUpDetail<'a> {
    entry: FollowUpItem<'a>,
    reach: FollowUpReach<'a>,
    /// The userdata in the namespace `customer`, such as the answers to the pre-chat form.
    #[serde(serialize_with = "holdfast_api_types::event::without_private_links")]
    data: BTreeMap<&'a str, &'a str>,
}

/// List the conversations that need a follow-up
///
/// It covers the caller's units, and may lag by a moment. `GET /v1/records/{session}` and its transcript are
/// open to the caller while a conversation is listed.
#[utoipa::path(get, path = "/v1/follow-ups", tag = "follow-ups",
    params(("limit" = Option<usize>, Query), ("cursor" = Option<String>, Query)),
    responses((status = 200, body = FollowUpPage)))]
async fn list_follow_ups(caller: Caller, params: Params) -> Result<Response, Problem> {
    let paging = paging(&params)?;
    let is_first = paging.cursor.is_none();
    let (page, counted) = caller.follow_ups(paging).await?;
    let entries: Vec<_> = page.heads.iter().filter_map(|(_, head)| follow_up_item(head)).collect();
    let shown = u32::try_from(entries.len()).unwrap_or(u32::MAX);
    let count = if is_first && page.cursor.is_none() { shown } else { counted.max(shown) };
    Ok(Json(FollowUpPage { entries, count, cursor: page.cursor.as_deref() }).into_response())
}

/// Get a follow-up, and whether its customer can be reached
#[utoipa::path(get, path = "/v1/follow-ups/{session}", tag = "follow-ups",
    responses((status = 200, body = FollowUpDetail), (status = 404, description = "no_session"),
        (status = 409, description = "follow_up_resolved")))]
async fn show_follow_up(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let listed = caller.follow_up_permit(session).await?;
    let center = state.center();
    let head = &listed.summary().head;
    let Some(entry) = follow_up_item(head) else { return Ok(not_listed_error(head)) };
    let end = listed.thread_end().await?;
    let reach = reach::determine(&center, &caller, &listed, &end, state.runtime.now()).await?;
    let entered = listed.summary().data.iter().filter(|(key, _)| key.starts_with("customer."));
    let data = entered.map(|(key, value)| (key.as_str(), value.as_str())).collect();
    Ok(Json(FollowUpDetail { entry, reach, data }).into_response())
}

/// Get how a message would reach the customer of a closed conversation
#[utoipa::path(get, path = "/v1/records/{session}/reach", tag = "follow-ups",
    responses((status = 200, body = FollowUpReach), (status = 404, description = "no_session"),
        (status = 409, description = "session_open")))]
async fn show_reach(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let closed = caller.reopen_permit(session).await?;
    let center = state.center();
    let end = closed.thread_end().await?;
    let reach = reach::determine(&center, &caller, &closed, &end, state.runtime.now()).await?;
    Ok(Json(reach).into_response())
}

/// Take a conversation off the list without a reply
///
/// It also succeeds if the follow-up is already resolved.
#[utoipa::path(post, path = "/v1/follow-ups/{session}/dismiss", tag = "follow-ups",
    responses((status = 204, description = "Dismissed"), (status = 404, description = "no_session"),
        (status = 409, description = "action_open or action_unresolved")))]
async fn dismiss_follow_up(caller: Caller, SessionPath(session): SessionPath) -> Result<StatusCode, Problem> {
    caller.follow_up_permit(session).await?.dismiss().await?;
    Ok(StatusCode::NO_CONTENT)
}

fn follow_up_item(head: &Head) -> Option<FollowUpItem<'_>> {
    let entry = head.open_follow_up()?;
    Some(FollowUpItem {
        session: head.id.to_string(),
        nick: &entry.customer_nick,
        service: &head.service,
        reason: match entry.reason {
            FollowUpReason::Unanswered => ReasonJson::Unanswered,
            FollowUpReason::Undelivered => ReasonJson::Undelivered,
            FollowUpReason::Action => ReasonJson::Action,
        },
        since: Moment(entry.waiting_since),
        head: RecordHead::new(head.id, head),
    })
}

fn not_listed_error(head: &Head) -> Response {
    let problem = Problem::from(Code::FollowUpResolved);
    match head.follow_up.as_ref().and_then(|entry| entry.replied_in) {
        Some(session) => error_with_session(session, problem),
        None => problem.into_response(),
    }
}
