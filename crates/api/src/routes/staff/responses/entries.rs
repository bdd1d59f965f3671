//! Single standard responses as JSON. Each change creates a new version of the TOML document.

use std::collections::BTreeMap;

use axum::Json;
use axum::http::HeaderMap;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::NewVersion;
use holdfast_base::limits::NAME_CHARS;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{activate_if_permitted, base_document, malformed, may_edit_all, may_read, not_owned_message};
use crate::http::{Body, Params};
use crate::policy::{ApiState, Caller, Permission, Roster};
use crate::resource::{Routes, SharedState, handlers};
use crate::responses::{Effects, Response, Wording, edit, read_change, set_effects};

pub(super) fn routes() -> Routes {
    handlers![list_entries, put_entry, delete_entry]
}

/// All standard responses.
#[derive(Serialize, ToSchema)]
struct ResponseEntries {
    /// The version of the responses document.
    version: u64,
    /// By name.
    responses: Vec<ResponseEntry>,
}

/// One response, not rendered.
#[derive(Serialize, ToSchema)]
struct ResponseEntry {
    name: String,
    wording: Editable,
    /// Whether it has structured content.
    has_content: bool,
    /// The name of the file that is sent with it.
    #[schema(required)]
    file: Option<String>,
    /// Whether the caller may change it.
    editable: bool,
}

/// The fields of a response that can be edited one by one.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Wording)]
struct Editable {
    /// The abbreviation that finds it first.
    shortcut: Option<String>,
    /// Its category, such as `orders/refunds`.
    category: Option<String>,
    /// The units that may use it; empty for all.
    #[serde(default)]
    units: Vec<String>,
    /// A template by language; the empty key holds the default. A response with effects needs none.
    text: BTreeMap<String, String>,
    /// A request without this field keeps them, and `{}` removes them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    effects: Option<Effects>,
}

impl From<&Response> for Editable {
    fn from(response: &Response) -> Self {
        let Wording { shortcut, category, units, text } = response.into();
        Self { shortcut, category, units, text, effects: response.effects.non_empty() }
    }
}

/// List standard responses without rendering them
///
/// Admins get all of them. Supervisors get the shared responses and those of their units.
#[utoipa::path(get, path = "/v1/responses/entries", tag = "responses",
    responses((status = 200, body = ResponseEntries), (status = 403, description = "not_allowed")))]
async fn list_entries(
    state: SharedState,
    roster: Roster,
    caller: Caller,
) -> Result<Json<ResponseEntries>, Problem> {
    caller.rights().require(Permission::EditResponses)?;
    let latest = state.responses.get_or_parse(&roster.standard_responses());
    let entries =
        latest.1.iter().filter(|(_, response)| may_read(&caller, response)).map(|(name, response)| {
            ResponseEntry {
                name: name.clone(),
                wording: response.into(),
                has_content: !response.content.is_empty(),
                file: response.file.as_ref().map(|(name, _)| name.clone()),
                editable: may_edit_all(&caller) || response.is_within(caller.units()),
            }
        });
    Ok(Json(ResponseEntries { version: latest.0, responses: entries.collect() }))
}

/// Add or change one standard response
///
/// `If-Match` is the version that was read. The response keeps its `content` and `file`.
#[utoipa::path(put, path = "/v1/responses/entries", tag = "responses", request_body = Editable,
    params(("name" = String, Query), ("If-Match" = String, Header)),
    responses((status = 200, body = NewVersion), (status = 403, description = "not_allowed"),
        (status = 412, description = "version_conflict"), (status = 422, description = "malformed_field")))]
async fn put_entry(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    params: Params,
    headers: HeaderMap,
    Body(body): Body<Editable>,
) -> Result<Json<NewVersion>, Problem> {
    change_entry(&state, &roster, &caller, &params, &headers, Some(body)).await
}

/// Delete one standard response
#[utoipa::path(delete, path = "/v1/responses/entries", tag = "responses",
    params(("name" = String, Query), ("If-Match" = String, Header)),
    responses((status = 200, body = NewVersion), (status = 403, description = "not_allowed"),
        (status = 412, description = "version_conflict")))]
async fn delete_entry(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    params: Params,
    headers: HeaderMap,
) -> Result<Json<NewVersion>, Problem> {
    change_entry(&state, &roster, &caller, &params, &headers, None).await
}

async fn change_entry(
    state: &ApiState,
    roster: &Roster,
    caller: &Caller,
    params: &Params,
    headers: &HeaderMap,
    body: Option<Editable>,
) -> Result<Json<NewVersion>, Problem> {
    caller.rights().require(Permission::EditResponses)?;
    let name = params.form_text("name").unwrap_or_default();
    if name.trim().is_empty() || name.chars().count() > NAME_CHARS {
        let detail = format!("The name of a response must have 1 to {NAME_CHARS} characters.");
        return Err(Problem::field(Code::Malformed, "name", detail));
    }
    let base = base_document(roster, headers).await?;
    let latest = state.responses.get_or_parse(&base);
    if latest.1.get(name).is_some_and(|response| !may_read(caller, response)) {
        return Err(Problem { detail: not_owned_message(name).into(), ..Code::NotAllowed.into() });
    }
    let old = latest.1.get(name).map(Wording::from).unwrap_or_default();
    let text = match body {
        Some(Editable { shortcut, category, units, text, effects }) => {
            let edited = edit(&base.text, name, &old, Some(&Wording { shortcut, category, units, text }));
            match effects {
                Some(effects) => edited.and_then(|edited| set_effects(&edited, [(name, &effects)])),
                None => edited,
            }
        }
        None => edit(&base.text, name, &old, None),
    };
    let text = text.ok_or(Code::Internal)?;
    let new = read_change("responses", &text, &latest.1).map_err(|findings| {
        // The caller sent no file, so omit the file name and line.
        let message = findings.join("\n");
        let prefix = format!("response.{name}: ");
        malformed(message.split_once(&prefix).map_or(message.as_str(), |(_, reason)| reason).to_owned())
    })?;
    activate_if_permitted(state, roster, caller, &base, text, new).await
}
