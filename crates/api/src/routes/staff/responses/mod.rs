//! Standard responses: searching them for a conversation, and reading or replacing their TOML document.

mod entries;

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::Json;
use axum::body::Body;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::{NewVersion, Written};
use holdfast_base::limits;
use holdfast_base::types::{Audience, SessionId};
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::{ApplyError, VersionedText};
use holdfast_text::encoding;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::Params;
use crate::policy::audit::outcome_of;
use crate::policy::files::{self, NewFile};
use crate::policy::{ApiState, Caller, IdempotencyHeader, Permission, Reach, Roster, SessionPath};
use crate::resource::{Binary, Routes, SharedState, handlers};
use crate::responses::{
    Found, Responses, TemplateVars, find, read_change, read_stored, removal_warning, visible_text,
    with_hidden,
};

pub(super) fn routes() -> Routes {
    handlers![list, change, send_file].merge(entries::routes())
}

/// The result of a search.
#[derive(Serialize, ToSchema)]
struct FoundResponses {
    /// The version of the responses document.
    version: u64,
    /// Best match first.
    responses: Vec<Found>,
}

/// Search standard responses, or read the responses document
///
/// With `session`: the responses that the caller may use, rendered in `language` or else the customer's. `q` is
/// the query and `limit` the most results. With `channel` instead: the same for a new conversation there.
/// Without either: the TOML document, with its version in `ETag`. Admins get all of it. Supervisors get
/// the shared responses and those of their units.
#[utoipa::path(get, path = "/v1/responses", tag = "responses",
    params(("session" = Option<String>, Query), ("channel" = Option<String>, Query),
        ("q" = Option<String>, Query), ("limit" = Option<usize>, Query), ("language" = Option<String>, Query)),
    responses((status = 200, content((FoundResponses = "application/json"), (inline(Binary) = "application/toml")),
        headers(("ETag" = String))),
        (status = 403, description = "not_allowed")))]
async fn list(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    params: Params,
) -> Result<Response, Problem> {
    let document = roster.standard_responses();
    let (session, channel) = (params.text("session"), params.text("channel"));
    if session.is_none() && channel.is_none() {
        caller.rights().require(Permission::EditResponses)?;
        let headers = [
            (header::CONTENT_TYPE, "application/toml; charset=utf-8".to_owned()),
            (header::ETAG, format!("\"{}\"", document.version)),
        ];
        let text = if may_edit_all(&caller) {
            document.text.to_string()
        } else {
            let latest = state.responses.get_or_parse(&document);
            visible_text(&document.text, &latest.1, caller.units()).ok_or(Code::Internal)?
        };
        return Ok((headers, text).into_response());
    }
    let session = session.map(|session| SessionId::parse(session).ok_or(Code::NoSession)).transpose()?;
    let (max, default) = limits::RESPONSES_PAGE_MAX_AND_DEFAULT;
    let limit = params.number("limit")?.unwrap_or(default).clamp(1, max);
    let conversation = match session {
        Some(session) => Some(caller.session_permit(session).await?),
        None => None,
    };
    let center = state.center();
    let nick = match caller.actor() {
        Actor::Staff(agent) => center.agents.get(agent).map(|agent| agent.nick.as_str()),
        _ => None,
    };
    let mut vars = if let Some(conversation) = &conversation {
        TemplateVars::for_session(conversation.summary(), nick.unwrap_or_default())
    } else {
        let channel = channel.and_then(|name| center.configured_channel(name)).ok_or(Code::NoChannel)?;
        let service = center.services.get(&channel.service);
        if !service
            .is_some_and(|service| caller.rights().covers(Permission::SeeChannels, &service.unit, false))
        {
            return Err(Code::NoChannel.into());
        }
        TemplateVars::for_first_message(channel.service.as_str(), nick.unwrap_or_default())
    };
    if let Some(language) = params.text("language") {
        let detail = "`language` must be a code such as `de` or `pt-BR`.";
        vars.language = holdfast_text::language::normalize_tag(language)
            .ok_or_else(|| Problem::field(Code::MalformedQuery, "language", detail))?;
    }
    let latest = state.responses.get_or_parse(&document);
    let query = params.text("q").unwrap_or_default();
    let listing = find(&latest.1, caller.units(), query, &vars, limit);
    listing.failures.iter().for_each(|(name, error)| state.responses.report_failure(name, error));
    Ok(Json(FoundResponses { version: latest.0, responses: listing.matches }).into_response())
}

/// Replace the standard responses
///
/// The body is the TOML document. `If-Match` is the version that it is based on, or 0 for the first. Admins may
/// change everything. Supervisors may change responses that belong only to their units; responses of other
/// units are kept. The version of the contact center configuration does not change.
#[utoipa::path(put, path = "/v1/responses", tag = "responses",
    request_body(content = inline(Binary), content_type = "application/toml"),
    params(("If-Match" = String, Header)),
    responses((status = 200, body = NewVersion), (status = 403, description = "not_allowed"),
        (status = 412, description = "version_conflict"), (status = 422, description = "malformed_field")))]
async fn change(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    headers: HeaderMap,
    body: Body,
) -> Result<Json<NewVersion>, Problem> {
    caller.rights().require(Permission::EditResponses)?;
    let base = base_document(&roster, &headers).await?;
    let body = crate::http::buffer::read(body, limits::RESPONSES_BYTES).await?;
    let mut text = encoding::decode(&body).map_err(|reason| malformed(reason.to_string()))?;
    let latest = state.responses.get_or_parse(&base);
    let units = caller.units();
    let invalid = |findings: Vec<String>| malformed(findings.join("\n"));
    let mut new = read_change("responses", &text, &latest.1).map_err(invalid)?;
    let visible = latest.1.values().filter(|response| may_read(&caller, response)).count();
    let warning = removal_warning(visible, new.len());
    if !may_edit_all(&caller) {
        text = with_hidden(&text, &base.text, &latest.1, units).ok_or(Code::Internal)?;
        new = read_stored(&text).map_err(invalid)?;
    }
    let mut applied = activate_if_permitted(&state, &roster, &caller, &base, text, new).await?;
    if warning.is_some() {
        tracing::warn!(
            version = applied.version,
            count = visible,
            "an empty file removed standard responses"
        );
    }
    applied.warnings.extend(warning);
    Ok(applied)
}

/// The version in `If-Match`, which may be newer than the one that this node has loaded.
pub(crate) async fn base_document(
    roster: &Roster,
    headers: &HeaderMap,
) -> Result<Arc<VersionedText>, Problem> {
    let version = headers.get(header::IF_MATCH).and_then(|value| value.to_str().ok());
    let version: u64 =
        version.and_then(|text| text.trim_matches('"').parse().ok()).ok_or(Code::IfMatchRequired)?;
    let loaded = roster.standard_responses();
    if version == loaded.version {
        return Ok(loaded);
    }
    let is_later = (loaded.version..u64::MAX).contains(&version);
    let text = if is_later { roster.responses_text(version).await? } else { None };
    let text = text.ok_or_else(|| conflict(loaded.version))?;
    Ok(Arc::new(VersionedText { version, text: text.into() }))
}

fn conflict(current: u64) -> Problem {
    let detail = format!("The active version is {current}. Read it and apply the change again.");
    Problem { detail: detail.into(), ..Code::VersionConflict.into() }
}

async fn activate_if_permitted(
    state: &ApiState,
    roster: &Roster,
    caller: &Caller,
    base: &VersionedText,
    text: String,
    new: Responses,
) -> Result<Json<NewVersion>, Problem> {
    if !may_edit_all(caller) {
        check_ownership(caller.units(), &state.responses.get_or_parse(base).1, &new)?;
    }
    let base = base.version;
    let change = state
        .begin_change(caller.audit_event("responses_change").detail(format!("on version {base}")))
        .await?;
    let result = match roster.apply_responses(base, text).await {
        Ok(version) => {
            state.responses.insert(version, new);
            Ok(Json(NewVersion { version, warnings: Vec::new() }))
        }
        Err(ApplyError::Conflict { current }) => Err(conflict(current)),
        Err(error @ (ApplyError::Invalid(_) | ApplyError::NeedsForce { .. })) => {
            Err(malformed(error.to_string()))
        }
        Err(ApplyError::Request(error)) => Err(error.into()),
    };
    change.finish(outcome_of(&result), None).await;
    result
}

/// Send the file of a standard response
///
/// The session gets a copy, as if the caller had uploaded it. Retrying with the same id is safe.
#[utoipa::path(post, path = "/v1/sessions/{session}/response-files", tag = "responses",
    params(("response" = String, Query), ("id" = Option<String>, Query), ("after" = Option<u64>, Query),
        ("unless_answered" = Option<bool>, Query)),
    responses((status = 200, body = Written), (status = 404, description = "no_file"),
        (status = 503, description = "unknown: retry with the same id")))]
async fn send_file(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    params: Params,
) -> Result<Response, Problem> {
    let principal = caller.acting_principal(Permission::Write)?;
    let (copy, name, bytes) = caller.response_file(params.form_text("response").ok_or(Code::NoFile)?).await?;
    let body = Body::from_stream(files::file_store(&state)?.read(copy, 0, bytes));
    let id = key.message_id(&state, params.text("id"))?;
    let length = Some(bytes);
    let after = params.number("after")?;
    let file = NewFile { principal, session, id: id.clone(), after, name, audience: Audience::All, length };
    let receipt = files::upload_with_params(&state, file, &params, body).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

fn may_edit_all(caller: &Caller) -> bool {
    caller.rights().reach(Permission::EditResponses) == Reach::All
}

/// Admins read every response, and supervisors the shared ones and those of their units.
fn may_read(caller: &Caller, response: &crate::responses::Response) -> bool {
    may_edit_all(caller) || response.is_usable_by(caller.units())
}

fn malformed(detail: String) -> Problem {
    Problem::field(Code::Malformed, "body", detail)
}

/// Checks that every changed response belongs only to these units, and has a file that they already have.
fn check_ownership(units: &[String], old: &Responses, new: &Responses) -> Result<(), Problem> {
    let reject = |detail: String| Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
    let readable = old.values().filter(|response| response.is_usable_by(units));
    let files: BTreeSet<String> =
        readable.filter_map(|response| Some(response.file.as_ref()?.1.to_string())).collect();
    let names: BTreeSet<&String> = old.keys().chain(new.keys()).collect();
    for name in names.into_iter().filter(|name| old.get(*name) != new.get(*name)) {
        if [old, new].into_iter().filter_map(|all| all.get(name)).any(|response| !response.is_within(units)) {
            return reject(not_owned_message(name));
        }
        let file = new.get(name).and_then(|response| response.file.as_ref());
        if file.is_some_and(|(_, id)| !files.contains(&id.to_string())) {
            return reject(format!(
                "The file of response.{name} does not belong to your units. Ask an admin."
            ));
        }
    }
    Ok(())
}

fn not_owned_message(name: &str) -> String {
    format!("response.{name} does not belong only to your units. List them in its `units`, or ask an admin.")
}
