//! Standard responses: found and filled in for a conversation, and the text that they all stand in. Supervisors change those of their units.

pub mod entries;

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::body::{Body, to_bytes};
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use serde::Serialize;
use utoipa::ToSchema;

use super::sessions::writer;
use crate::center::StaffRole;
use crate::edge::ApiState;
use crate::edge::auth::{Session, Staff};
use crate::edge::files::{self, NewFile};
use crate::edge::http::{Key, Params};
use crate::edge::refusals::{Code, Problem};
use crate::edge::responses::{Found, Known, Responses, find, read};
use crate::edge::wire::answer::Written;
use crate::limits;
use crate::session::event::By;
use crate::shard::api::{ApplyError, Document, StaffRouter};
use crate::words::{Audience, SessionId, saved};

/// What was found.
#[derive(Serialize, ToSchema)]
pub struct FoundResponses {
    /// The version of the text that they stand in.
    version: u64,
    /// The best first.
    responses: Vec<Found>,
}

/// What a change came to.
#[derive(Serialize, ToSchema)]
pub struct NewVersion {
    /// The version that is in force now.
    version: u64,
}

/// Find standard responses, or read the text that they all stand in
///
/// With `session` those that the caller may answer there, filled in, in the customer's language: `q` is what was typed, `limit` how many at most. Without it
/// the whole text in TOML, for supervisors and admins; its version is in the header `ETag`.
#[utoipa::path(get, path = "/v1/responses", tag = "responses", security(("bearer" = [])),
    params(("session" = Option<String>, Query), ("q" = Option<String>, Query), ("limit" = Option<usize>, Query)),
    responses((status = 200, body = FoundResponses), (status = 403, description = "not_allowed")))]
pub async fn list(
    State(shared): State<Arc<ApiState>>,
    Extension(router): Extension<Arc<dyn StaffRouter>>,
    caller: Staff,
    params: Params,
) -> Result<Response, Problem> {
    let document = router.responses();
    let Some(session) = params.text("session") else {
        manager(&caller)?;
        let headers = [
            (header::CONTENT_TYPE, "application/toml; charset=utf-8".to_owned()),
            (header::ETAG, format!("\"{}\"", document.version)),
        ];
        return Ok((headers, document.text.to_string()).into_response());
    };
    let session = SessionId::parse(session).ok_or(Code::NoSession)?;
    let (most, usual) = limits::PAGE_RESPONSES;
    let limit = params.number("limit")?.unwrap_or(usual).clamp(1, most);
    let summary = shared.router.summary(caller.who.clone(), session).await?;
    let center = shared.router.center();
    let nick = match &caller.who.by {
        By::Staff(agent) => center.agents.get(agent).map(|agent| agent.nick.as_str()),
        _ => None,
    };
    let known = Known::of(&summary, nick.unwrap_or_default());
    let latest = shared.responses.of(&document);
    let typed = params.text("q").unwrap_or_default();
    let responses = find(&latest.1, &caller.who.units, typed, (&known, limit));
    Ok(Json(FoundResponses { version: latest.0, responses }).into_response())
}

/// Change the standard responses
///
/// The body is the whole text in TOML, `If-Match` the version that it was made from; 0 for the first. Supervisors may change what belongs to their
/// units alone, admins everything. The contact center keeps its version.
#[utoipa::path(put, path = "/v1/responses", tag = "responses", security(("bearer" = [])),
    request_body(content = String, content_type = "application/toml"), params(("If-Match" = String, Header)),
    responses((status = 200, body = NewVersion), (status = 403, description = "not_allowed"),
        (status = 412, description = "version_conflict"), (status = 422, description = "malformed_field")))]
pub async fn change(
    State(shared): State<Arc<ApiState>>,
    Extension(router): Extension<Arc<dyn StaffRouter>>,
    caller: Staff,
    headers: HeaderMap,
    body: Body,
) -> Result<Json<NewVersion>, Problem> {
    manager(&caller)?;
    let base = base(&*router, &headers).await?;
    let too_large = || Problem::too_large("body", limits::RESPONSES_BYTES as u64);
    let body = to_bytes(body, limits::RESPONSES_BYTES).await.map_err(|_| too_large())?;
    let text = saved::text(&body).map_err(|why| malformed(why.to_string()))?;
    let new = read("responses", &text).map_err(|findings| malformed(findings.join("\n")))?;
    apply(&shared, &*router, &caller, &base, (text, &new)).await
}

/// The version that a change is made from; this node may not have heard of it yet.
async fn base(router: &dyn StaffRouter, headers: &HeaderMap) -> Result<Arc<Document>, Problem> {
    let version = headers.get(header::IF_MATCH).and_then(|value| value.to_str().ok());
    let version: u64 = version.and_then(|text| text.trim_matches('"').parse().ok()).ok_or(Code::NoBase)?;
    let known = router.responses();
    if version == known.version {
        return Ok(known);
    }
    let is_later = (known.version..u64::MAX).contains(&version);
    let text = if is_later { router.responses_text(version).await? } else { None };
    let text = text.ok_or_else(|| conflict(known.version))?;
    Ok(Arc::new(Document { version, text: text.into() }))
}

fn conflict(current: u64) -> Problem {
    let detail = format!("version {current} is in force: read it and make the change again");
    Problem { detail: detail.into(), ..Code::VersionConflict.into() }
}

/// Puts a text in force, if the caller may change all in which it differs from its base.
async fn apply(
    shared: &ApiState,
    router: &dyn StaffRouter,
    caller: &Staff,
    base: &Document,
    (text, new): (String, &Responses),
) -> Result<Json<NewVersion>, Problem> {
    if !caller.is(StaffRole::Admin) {
        within(&caller.who.units, &shared.responses.of(base).1, new)?;
    }
    let base = base.version;
    let applied = router.apply_responses(base, text).await;
    shared.audit(caller.name(), "responses_change", format!("on version {base}"), applied.is_ok());
    match applied {
        Ok(version) => Ok(Json(NewVersion { version })),
        Err(ApplyError::Conflict { current }) => Err(conflict(current)),
        Err(ApplyError::Invalid(findings)) => Err(malformed(findings.join("\n"))),
        Err(ApplyError::Request(error)) => Err(error.into()),
    }
}

/// Send the file of a standard response
///
/// The conversation gets a copy, as if the caller had uploaded it. Repeat an unanswered one under the same id: it adds nothing.
#[utoipa::path(post, path = "/v1/sessions/{session}/response-files", tag = "responses", security(("bearer" = [])),
    params(("session" = String, Path), ("response" = String, Query), ("id" = Option<String>, Query)),
    responses((status = 200, body = Written), (status = 404, description = "no_file"),
        (status = 503, description = "unknown: repeat it")))]
pub async fn send_file(
    State(shared): State<Arc<ApiState>>,
    Extension(router): Extension<Arc<dyn StaffRouter>>,
    caller: Staff,
    Session(session): Session,
    key: Key,
    params: Params,
) -> Result<Response, Problem> {
    writer(&caller)?;
    let latest = shared.responses.of(&router.responses());
    let response = params.words("response").and_then(|name| latest.1.get(name));
    let response = response.filter(|response| response.is_for(&caller.who.units));
    let (name, stored) = response.and_then(|response| response.file.clone()).ok_or(Code::NoFile)?;
    let store = files::store(&shared)?;
    if !store.has(stored.copy()).await? {
        return Err(Code::NoFile.into());
    }
    let body = Body::from_stream(store.read(stored.copy(), (0, stored.bytes)));
    let (id, length) = (key.id(&shared, params.text("id"))?, Some(stored.bytes));
    let file = NewFile {
        who: caller.who,
        session,
        id: id.clone(),
        after: None,
        name,
        audience: Audience::All,
        length,
    };
    let receipt = files::upload(&shared, file, body).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

fn manager(caller: &Staff) -> Result<(), Problem> {
    let may = caller.is(StaffRole::Supervisor) || caller.is(StaffRole::Admin);
    if may { Ok(()) } else { Err(Code::NotAllowed.into()) }
}

fn malformed(detail: String) -> Problem {
    Problem::field(Code::Malformed, "body", detail)
}

/// Whether all that differs belongs to these units alone.
fn within(units: &[String], old: &Responses, new: &Responses) -> Result<(), Problem> {
    let names: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
    let mut changed = names.into_iter().filter(|name| old.get(*name) != new.get(*name));
    let foreign = changed.find(|name| {
        [old, new].into_iter().filter_map(|all| all.get(*name)).any(|response| !response.is_within(units))
    });
    let Some(name) = foreign else { return Ok(()) };
    let detail = format!(
        "response.{name} does not belong to your units alone: name them in its `units`, or ask an admin"
    );
    Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() })
}
