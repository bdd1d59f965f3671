//! The subject access export: one person's data as a ZIP file, streamed and never stored.
//!
//! | Module | Purpose |
//! |---|---|
//! | `export` | Reads the data, and adds it to the archive |
//! | `conversation` | Splits a conversation into the customer's and the internal part; pure |
//! | `html` | The readable pages; pure |
//! | `archive` | Compresses and sends the files |

mod archive;
mod conversation;
mod export;
mod html;

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_audit::Event;
use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::Contact;
use holdfast_privacy::api::NewErasure;
use holdfast_runtime::oneshot;
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::background::supplied::read_supplied_facts;
use serde::Deserialize;
use utoipa::ToSchema;

use self::export::Export;
use super::{LargeBody, unavailable};
use crate::http::download::BodySender;
use crate::http::limiter::{EXPORT_LIMITER, LimiterPermit};
use crate::policy::audit::outcome_of;
use crate::policy::{AdminAccess, Staff, privacy};
use crate::resource::{Binary, Routes, SharedState, handlers};

/// Enough for 25,000 excluded conversations.
const BODY_BYTES_MAX: usize = 1 << 20;

pub(super) fn routes() -> Routes {
    handlers![create_access_export]
}

/// A subject access request. It names exactly one of `contact_id` and `session`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewAccessExport {
    /// Exports this contact, the contacts that are merged with it, and their conversations.
    contact_id: Option<String>,
    /// Exports the conversations of this conversation's thread, without a profile.
    session: Option<String>,
    /// Conversations of the erasure preview that are left out.
    #[serde(default)]
    exclude: Vec<String>,
    /// Adds the folder `internal`, with notes, tags, forwards and everything else that only staff could see.
    #[serde(default)]
    internal: bool,
}

/// Export a person's data as a ZIP file
///
/// It covers the conversations that `POST /v1/admin/erasures?dry_run=true` lists. After a failure midway, the
/// response is aborted and the file lacks its directory, so it cannot be opened.
#[utoipa::path(post, path = "/v1/admin/access-exports", tag = "admin", request_body = NewAccessExport,
    responses((status = 200, content((Binary = "application/zip"))),
        (status = 404, description = "no_contact or no_session"),
        (status = 409, description = "backfill_running")))]
async fn create_access_export(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    LargeBody(body): LargeBody<NewAccessExport, BODY_BYTES_MAX>,
) -> Result<Response, Problem> {
    let NewAccessExport { contact_id, session, exclude, internal } = body;
    let permit = EXPORT_LIMITER.admit(&*state.runtime).await?;
    let request = NewErasure { contact_id, session, exclude, ..NewErasure::default() };
    let (preview, forwards) = privacy(&*router.0).preview_with_forwards(&request).await?;
    let subject = request.contact_id.or(request.session).as_deref().and_then(SessionId::parse);
    let subject = subject.ok_or(Code::Internal)?;
    let contact = match preview.contacts.first().and_then(|id| ContactId::parse(id)) {
        Some(id) => read_profile(&*router.0, id, &request.exclude).await?,
        None => None,
    };
    let included = preview.conversations.iter().filter(|conversation| !conversation.excluded);
    let mut sessions: Vec<SessionId> =
        included.rev().filter_map(|conversation| SessionId::parse(&conversation.session)).collect();
    sessions.retain(|session| internal || !forwards.contains(session));
    let scope = if internal { "with" } else { "without" };
    let detail = format!("{} conversations, {scope} internal data", sessions.len());
    let event = caller.audit_event("access_export").object(subject).detail(detail);
    let excluded = request.exclude.iter().filter_map(|text| SessionId::parse(text.trim())).collect();
    let export = Export {
        state: state.0,
        router: router.0,
        contact,
        sessions,
        forwards,
        excluded,
        includes_internal: internal,
    };
    let body = start_export(export, event, permit).await?;
    let disposition = format!("attachment; filename=\"access-export-{subject}.zip\"");
    Ok(([(header::CONTENT_TYPE, "application/zip"), (header::CONTENT_DISPOSITION, &disposition)], body)
        .into_response())
}

/// The contact without what the excluded conversations added to it.
async fn read_profile(
    router: &dyn StaffRouter,
    id: ContactId,
    exclude: &[String],
) -> Result<Option<Contact>, Problem> {
    let reader = router.contacts();
    let journals = router.journals();
    let mut excluded = Vec::new();
    let Some(contact) = reader.contact(id).await.map_err(unavailable)? else { return Ok(None) };
    let sessions: Vec<SessionId> = exclude.iter().filter_map(|text| SessionId::parse(text.trim())).collect();
    for session in sessions {
        if let Some(head) = reader.head(session).await.map_err(unavailable)? {
            excluded.push(read_supplied_facts(&*journals, &reader, &head).await.map_err(unavailable)?);
        }
    }
    reader.without_sessions(contact, &excluded).await.map(Some).map_err(unavailable)
}

/// Stores the `requested` entry, and writes the archive in a task that then records the outcome.
async fn start_export(export: Export, event: Event, permit: LimiterPermit) -> Result<Body, Problem> {
    let runtime = export.state.runtime.clone();
    let (sender, body) = BodySender::channel(runtime.clone());
    let (started, has_started) = oneshot::channel();
    runtime.spawn(Box::pin(async move {
        let _permit = permit;
        let change = match export.state.begin_change(event).await {
            Ok(change) => change,
            Err(problem) => return drop(started.send(Err(problem))),
        };
        drop(started.send(Ok(body)));
        let result = export.write(sender).await;
        if let Err(problem) = &result {
            tracing::warn!(error = %problem.detail, "an access export failed midway, and its response is aborted");
        }
        change.finish(outcome_of(&result), None).await;
    }));
    has_started.await.map_err(|_| Code::Internal)?
}
