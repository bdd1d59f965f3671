//! Replies to a closed conversation in the next one of its thread. That one's id follows from the thread, so
//! of two concurrent replies only the first is sent.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use futures_util::future::{OptionFuture, join};
use holdfast_api_types::acts::messaging;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::Center;
use holdfast_domain::contact::signed;
use holdfast_domain::session::email::STARTED_BY_KEY;
use holdfast_domain::session::event::{Actor, Reopened, SessionInit, StartOnChannel};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::Summary;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::reach::{self, Via};
use super::{not_listed_error, service};
use crate::acts::email::{EmailForm, EmailRoute, JsonOrEmail};
use crate::policy::{
    ApiState, Caller, FollowUpPermit, IdempotencyHeader, Permission, SessionPath, ThreadEnd,
};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::staff::sessions::compose::ThreadChoice;
use crate::routes::staff::sessions::start::{StartOutcome, StartRequest, error_with_session};

const EMAIL_KEYS: [&str; 4] = ["email", "mail", "customer.email", "customer.mail"];

pub(super) fn routes() -> Routes {
    handlers![reply_to_follow_up, reopen_record]
}

/// A reply to a conversation that needs a follow-up.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct FollowUpReply {
    text: Option<String>,
    /// On a channel: the key of an approved template, which is sent instead of `text`.
    template: Option<String>,
    /// The values of the template's placeholders, in order. An empty or missing one takes its default.
    values: Option<Vec<String>>,
}

/// The conversation that a reply has started.
#[derive(Serialize, ToSchema)]
struct FollowUpReplied {
    session: String,
    via: Via,
    /// Whether this request is a duplicate of an accepted one.
    repeated: bool,
}

/// Reply to a conversation that needs a follow-up
///
/// The reply starts the next conversation of the thread, which is assigned to the caller. The caller must be
/// signed in and have free capacity. With an `Idempotency-Key`, a retry returns the same conversation.
#[utoipa::path(post, path = "/v1/follow-ups/{session}/reply", tag = "follow-ups",
    request_body(content((FollowUpReply = "application/json"), (EmailForm = "multipart/form-data"))),
    params(("Idempotency-Key" = Option<String>, Header)),
    responses((status = 201, body = FollowUpReplied), (status = 404, description = "no_session, no_channel, no_service"),
        (status = 409, description = "follow_up_resolved or session_open (`Location` names the conversation), \
            reply_window_closed or opted_out")))]
async fn reply_to_follow_up(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    body: JsonOrEmail<FollowUpReply>,
) -> Result<Response, Problem> {
    let listed = caller.follow_up_permit(session).await?;
    let center = state.center();
    let request = prepare_request(&state, &caller, listed.summary(), &key, body).await?;
    if request.reopened_tags.is_some() {
        return Err(Problem::malformed("text", "A reply needs `text` or `template`."));
    }
    let work = Box::pin(reply(&center, &caller, &listed, &request));
    state.audit_change(caller.audit_event("follow_up_reply").object(session), work).await.or_else(|problem| {
        if problem.code == Code::FollowUpResolved {
            Ok(not_listed_error(&listed.summary().head))
        } else {
            Err(problem)
        }
    })
}

/// Reopen a closed conversation, with or without a message to its customer
///
/// It works like the reply to a follow-up, for any closed conversation that the caller served or supervises.
/// Without `text` and `template`, nothing is sent, and the new conversation inherits the tags and the wait.
#[utoipa::path(post, path = "/v1/records/{session}/reopen", tag = "follow-ups",
    request_body(content((FollowUpReply = "application/json"), (EmailForm = "multipart/form-data"))),
    params(("Idempotency-Key" = Option<String>, Header)),
    responses((status = 201, body = FollowUpReplied), (status = 404, description = "no_session, no_channel, no_service"),
        (status = 409, description = "session_open, reply_window_closed or opted_out")))]
async fn reopen_record(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    body: JsonOrEmail<FollowUpReply>,
) -> Result<Response, Problem> {
    // An agent who may reply to a follow-up may also take it without a message.
    let (closed, denial) = match caller.reopen_permit(session).await {
        Err(denial) if matches!(denial.code, Code::NotAllowed | Code::NotInSession | Code::NoSession) => {
            match caller.follow_up_permit(session).await {
                Ok(listed) => (listed, Some(denial)),
                Err(_) => return Err(denial),
            }
        }
        closed => (closed?, None),
    };
    let center = state.center();
    let mut request = prepare_request(&state, &caller, closed.summary(), &key, body).await?;
    if let Some(denial) = denial {
        let work = Box::pin(reply(&center, &caller, &closed, &request));
        let result = state.audit_change(caller.audit_event("record_reopen").object(session), work).await;
        return result
            .map_err(|problem| if problem.code == Code::FollowUpResolved { denial } else { problem });
    }
    let end = closed.thread_end().await?;
    if let Some(target) = closed.merge_target(&end).await? {
        let detail = "This conversation was merged into another one, which continues it.";
        return Ok(error_with_session(target, Problem { detail: detail.into(), ..Code::SessionOpen.into() }));
    }
    if end.last.head.id == session {
        request.waiting_since = request.waiting_since.or(closed.dismissed_wait_start().await?);
    }
    let work = Box::pin(continue_thread(&center, &caller, &closed, &end, &request));
    state.audit_change(caller.audit_event("record_reopen").object(session), work).await
}

async fn prepare_request<'a>(
    state: &'a Arc<ApiState>,
    caller: &Caller,
    summary: &Summary,
    key: &IdempotencyHeader,
    body: JsonOrEmail<FollowUpReply>,
) -> Result<StartRequest<'a>, Problem> {
    if caller.rights().account().is_none() {
        let detail = "A reply is assigned to its sender, so an API key cannot send one.";
        return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
    }
    let principal = caller.acting_principal(Permission::Write)?;
    let id = key.message_id(state, None)?;
    let (body, outgoing) = match body {
        JsonOrEmail::Json(body) => (body, None),
        JsonOrEmail::Email(email) => {
            let body = FollowUpReply { text: Some(email.text()), template: None, values: None };
            (body, Some(email.prepare(caller, EmailRoute::Reopen, summary.head.channel.as_deref()).await?))
        }
    };
    let reopened_tags = (body.text.is_none() && body.template.is_none()).then(|| summary.head.tags.clone());
    let start = first_message(&state.center(), caller, summary, body)?;
    let waiting_since = summary.head.follow_up_waiting_since();
    let may_be_retry = key.0.is_some();
    let mut request =
        StartRequest { state, principal, id, may_be_retry, start, waiting_since, reopened_tags, files: None };
    outgoing.into_iter().for_each(|outgoing| request.set_email(outgoing));
    Ok(request)
}

async fn reply(
    center: &Center,
    caller: &Caller,
    permit: &FollowUpPermit<'_>,
    request: &StartRequest<'_>,
) -> Result<Response, Problem> {
    match permit.summary().head.follow_up.as_ref().map(|entry| (entry.is_open, entry.replied_in)) {
        Some((true, _)) => {
            continue_thread(center, caller, permit, &permit.thread_end().await?, request).await
        }
        Some((false, Some(session))) => {
            let started = request.earlier_outcome(session).await?.ok_or(Code::FollowUpResolved)?;
            Ok(response(center, caller, permit.summary(), &started))
        }
        Some((false, None)) | None => Err(Code::FollowUpResolved.into()),
    }
}

async fn continue_thread(
    center: &Center,
    caller: &Caller,
    permit: &FollowUpPermit<'_>,
    end: &ThreadEnd,
    request: &StartRequest<'_>,
) -> Result<Response, Problem> {
    let mut request = request.clone();
    let is_last = end.last.head.id == permit.summary().head.id;
    let data = OptionFuture::from(is_last.then(|| permit.reopening_data()));
    let (starter, data) = join(permit.started_by(end), data).await;
    if let Some(agent) = starter? {
        request.start.init.data.insert(STARTED_BY_KEY.to_owned(), agent.0);
    }
    request.start.init.data.extend(data.transpose()?.unwrap_or_default());
    let started = start_next(center, caller, end, &request).await?;
    if let StartOutcome::New(session, _) = started {
        permit.mark_replied(end.last.head.id, session).await?;
    }
    Ok(response(center, caller, permit.summary(), &started))
}

fn response(center: &Center, caller: &Caller, summary: &Summary, started: &StartOutcome) -> Response {
    match started {
        StartOutcome::New(session, receipt) => {
            let via = if summary.head.channel.is_some() {
                Via::Channel
            } else {
                reach::on_web(center, caller, summary).0
            };
            let replied =
                FollowUpReplied { session: session.to_string(), via, repeated: receipt.is_duplicate };
            (StatusCode::CREATED, Json(replied)).into_response()
        }
        StartOutcome::AlreadyOpen(session) => {
            let detail = "The customer or a colleague has continued this thread in an open conversation.";
            error_with_session(*session, Problem { detail: detail.into(), ..Code::SessionOpen.into() })
        }
    }
}

async fn start_next(
    center: &Center,
    caller: &Caller,
    ThreadEnd { last, next_id: next }: &ThreadEnd,
    request: &StartRequest<'_>,
) -> Result<StartOutcome, Problem> {
    let head = &last.head;
    if let Some((name, state)) = head.channel.as_deref().zip(last.staffing.channel.as_deref()) {
        let channel = center.configured_channel(name).ok_or(Code::NoChannel)?;
        let inbox = caller.inbox(&request.start.init.unit)?;
        let thread = ThreadChoice { topic: head.topic().map(str::to_owned), forward: None };
        return request.start_on_channel(inbox, name, channel, &state.reply_address, &thread).await;
    }
    if request.may_be_retry
        && let Some(started) = request.earlier_outcome(head.id).await?
    {
        return Ok(started);
    }
    if head.closed_at.is_none() {
        return Ok(StartOutcome::AlreadyOpen(head.id));
    }
    let reopened = Reopened { last_agent: None, ..head.continuation(&last.data) };
    caller.inbox(&request.start.init.unit)?;
    request.create(*next, Some(Box::new(reopened)), None).await
}

/// The act, still without its place in the thread. It inherits who the customer is and what they entered.
fn first_message(
    center: &Center,
    caller: &Caller,
    summary: &Summary,
    body: FollowUpReply,
) -> Result<StartOnChannel, Problem> {
    let rich = messaging::parse_template(body.template, body.values, body.text.is_some())?;
    let head = &summary.head;
    let missing = if head.channel.is_some() { Code::NoChannel } else { Code::NoService };
    let service = service::reply_service(center, caller, head).ok_or(missing)?;
    let customer = summary.recipient.as_ref().ok_or(Code::NoSession)?;
    let inherit = |values: &BTreeMap<String, String>, prefix: &str| -> BTreeMap<String, String> {
        let is_inherited = |key: &str| {
            key.starts_with(prefix)
                && !signed::is_signed_key(key)
                && key != holdfast_domain::session::REMOVED_EMAIL_KEY
                && (customer.has_usable_email || !EMAIL_KEYS.contains(&key))
        };
        values.clone().into_iter().filter(|(key, _)| is_inherited(key)).collect()
    };
    let init = Box::new(SessionInit {
        service: service.to_owned(),
        unit: center.services.get(service).ok_or(Code::NoService)?.unit.clone(),
        config_version: center.version,
        contact_attributes: inherit(&head.contact_attributes, ""),
        // In another service, the same subject may be another person.
        signed_subject: head.signed_subject.clone().filter(|_| service == head.service),
        creator: Actor::System,
        data: inherit(&summary.data, "customer."),
        reopened: None,
        channel: None,
        has_excerpt: false,
    });
    let nick = if customer.nick.trim().is_empty() { "Customer".to_owned() } else { customer.nick.clone() };
    let text = body.text.unwrap_or_default();
    let start = StartOnChannel {
        init,
        customer_nick: nick,
        text,
        rich,
        reservation: None,
        is_follow_up: true,
        email: None,
    };
    Act::StartOnChannel(Box::new(start.clone())).normalized().check_size()?;
    Ok(start)
}
