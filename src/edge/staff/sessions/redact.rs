//! Redacting a message, edit or note.

use std::time::Duration;

use axum::Json;
use axum::extract::RawPathParams;
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::center::StaffRole;
use crate::edge::ApiState;
use crate::edge::auth::{Session, Staff};
use crate::edge::http::{Body, Key};
use crate::edge::resource::{Routes, SharedState, StaffBackend, handlers};
use crate::edge::staff::admin::privacy::privacy;
use crate::edge::staff::admin::{require_level, unavailable};
use crate::json::bodies::TextRange;
use crate::json::errors::{Code, Problem};
use crate::json::responses::Written;
use crate::session::Refusal;
use crate::session::event::{CharRange, MessageRedacted};
use crate::session::input::{Act, ActRequest};
use crate::session::redaction::RANGES_MAX;
use crate::shard::api::background::erasure::Holds as _;
use crate::shard::api::{Principal, Receipt, RequestError};
use crate::types::{Audience, Seq, SessionId};

/// The pauses, in milliseconds, while a conversation that has just stopped waits to be archived.
const ARCHIVING_PAUSES: [u64; 4] = [10, 50, 250, 1_000];

pub(super) fn routes() -> Routes {
    handlers![redact]
}

/// The text to remove.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Redaction {
    /// The caller's idempotency ID for this request.
    id: Option<String>,
    /// 1 to 16 parts of the text. Without it, the whole text is removed.
    ranges: Option<Vec<TextRange>>,
}

/// Redact a message, edit or note
///
/// For supervisors and admins of the conversation's unit, at any time. Each character becomes `*`, and structured
/// content is dropped. This cannot be undone, and repeating it changes nothing. An archived conversation gets no
/// event, so `seq` in the response is then its last one.
#[utoipa::path(post, path = "/v1/sessions/{session}/messages/{seq}/redact", tag = "work", request_body = Redaction,
    params(("seq" = u64, Path, description = "The seq of the message, edit or note.")),
    responses((status = 200, body = Written), (status = 404, description = "no_session or no_message"),
        (status = 409, description = "on_hold or level_too_low"), (status = 410, description = "session_erased")))]
async fn redact(
    (shared, router): (SharedState, StaffBackend),
    caller: Staff,
    Session(session): Session,
    (params, key): (RawPathParams, Key),
    Body(body): Body<Redaction>,
) -> Result<Response, Problem> {
    let event = caller.event("message_redact").object(session);
    if !caller.is(StaffRole::Supervisor) && !caller.is(StaffRole::Admin) {
        shared.audit_access(&event, false);
        return Err(Code::NotAllowed.into());
    }
    require_level(&shared.router.center())?;
    let seq = params.iter().find(|(name, _)| *name == "seq").and_then(|(_, text)| text.parse().ok());
    let seq = Seq(seq.ok_or(Code::NoMessage)?);
    let id = key.id(&shared, body.id.as_deref())?;
    let (length, audience) = find_text(&shared, &caller.who, session, seq).await?;
    let redaction = MessageRedacted { seq, ranges: checked_ranges(body.ranges, length)? };
    let event = event.detail(describe(&redaction));
    let act = Act::Redact { redaction, audience };
    let request = ActRequest { by: caller.who.by.clone(), id: id.clone(), after: None, act };
    let work = async {
        if privacy(&*router.0).is_held(session).await.map_err(unavailable)? {
            return Err(Code::OnHold.into());
        }
        submit(&shared, &caller.who, session, request).await
    };
    let receipt = shared.audit_change(event, work).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

/// The length and audience of a text that the caller may read. Neither ever changes.
async fn find_text(
    shared: &ApiState,
    who: &Principal,
    session: SessionId,
    seq: Seq,
) -> Result<(usize, Audience), Problem> {
    let before = Seq(seq.0.checked_sub(1).ok_or(Code::NoMessage)?);
    let page = match shared.router.page(who.clone(), session, before, 1).await {
        Err(RequestError::Refused(Refusal::Stale { .. } | Refusal::Rewound)) => {
            return Err(Code::NoMessage.into());
        }
        page => page?,
    };
    let event = page.events.first().filter(|event| event.seq == seq).ok_or(Code::NoMessage)?;
    Ok((event.what.redactable_text().ok_or(Code::NoMessage)?.chars().count(), event.audience))
}

/// A range beyond the text is rejected, because it was probably counted in another unit and would miss.
fn checked_ranges(ranges: Option<Vec<TextRange>>, length: usize) -> Result<Vec<CharRange>, Problem> {
    let Some(ranges) = ranges else { return Ok(Vec::new()) };
    if ranges.is_empty() {
        return Err(Problem::malformed("ranges", "`ranges` is empty. Omit it to redact the whole text."));
    }
    if ranges.len() > RANGES_MAX {
        return Err(Problem::too_large("ranges", RANGES_MAX as u64));
    }
    if ranges.iter().any(|range| range.start >= range.end || range.end as usize > length) {
        let detail = format!(
            "Each range needs start < end <= {length}, the length of the text in Unicode scalar values."
        );
        return Err(Problem::field(Code::Malformed, "ranges", detail));
    }
    Ok(ranges.into_iter().map(|TextRange { start, end }| CharRange { start, end }).collect())
}

/// The detail of the audit entry.
fn describe(MessageRedacted { seq, ranges }: &MessageRedacted) -> String {
    let ranges: Vec<_> = ranges.iter().map(|range| format!("{}-{}", range.start, range.end)).collect();
    if ranges.is_empty() {
        format!("seq {seq}, whole text")
    } else {
        format!("seq {seq}, ranges {}", ranges.join(" "))
    }
}

/// A journal that is ready for archiving takes no more events, and its record can be rewritten a moment later.
async fn submit(
    shared: &ApiState,
    who: &Principal,
    session: SessionId,
    request: ActRequest,
) -> Result<Receipt, Problem> {
    for pause in ARCHIVING_PAUSES {
        match shared.router.ask(who.clone(), session, request.clone()).await {
            Err(RequestError::Refused(Refusal::Stopped)) => {
                shared.runtime.sleep(Duration::from_millis(pause)).await
            }
            result => return Ok(result?),
        }
    }
    Err(Code::Unknown.into())
}
