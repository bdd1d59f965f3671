//! Saved views: named filters of the inbox list, personal or shared with a unit.

use std::collections::BTreeMap;

use axum::Json;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::NAME_CHARS;
use holdfast_config_store::accounts::preferences::StoredView;
use holdfast_text::normalize::single_line;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::{Body, Params};
use crate::policy::Caller;
use crate::resource::{Routes, handlers};

/// The most views of one agent or unit.
const VIEWS_MAX: usize = 30;
const VIEW_NAME_CHARS: usize = 60;
/// Search text is not among them, because it may name a customer.
const ALLOWED_FILTERS: [&str; 8] = ["view", "state", "queue", "service", "channel", "agent", "unit", "tag"];

pub(super) fn routes() -> Routes {
    handlers![list_views, save_view, delete_view]
}

/// Named filters of the inbox page.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SavedView {
    /// At most 60 characters.
    name: String,
    /// The unit that shares it; null for a personal view.
    unit: Option<String>,
    /// The page's parameters: `view`, `state`, `queue`, `service`, `channel`, `agent`, `unit` and `tag`.
    filters: BTreeMap<String, String>,
}

/// The caller's own views, and then those of their units.
#[derive(Serialize, ToSchema)]
struct SavedViews {
    views: Vec<SavedView>,
}

/// List the caller's saved views
#[utoipa::path(get, path = "/v1/agents/me/views", tag = "inbox",
    responses((status = 200, body = SavedViews)))]
async fn list_views(caller: Caller) -> Result<Json<SavedViews>, Problem> {
    let views = caller.saved_views().await?.into_iter().map(|(unit, StoredView { name, filters })| {
        SavedView { name, unit: unit.map(str::to_owned), filters }
    });
    Ok(Json(SavedViews { views: views.collect() }))
}

/// Save a view
///
/// Replaces the view with the same `name` and `unit`. An agent and a unit can each have 30. Sharing requires
/// a supervisor or admin of the unit.
#[utoipa::path(post, path = "/v1/agents/me/views", tag = "inbox", request_body = SavedView,
    responses((status = 204), (status = 403, description = "not_allowed")))]
async fn save_view(caller: Caller, Body(body): Body<SavedView>) -> Result<StatusCode, Problem> {
    let view = StoredView { name: single_line(&body.name).trim().to_owned(), filters: body.filters };
    if !(1..=VIEW_NAME_CHARS).contains(&view.name.chars().count()) {
        return Err(Problem::malformed("name", "The name must have 1 to 60 characters."));
    }
    if view
        .filters
        .iter()
        .any(|(key, value)| !ALLOWED_FILTERS.contains(&key.as_str()) || value.chars().count() > NAME_CHARS)
    {
        let detail = "The filters must be among view, state, queue, service, channel, agent, unit and tag, \
                      with at most 255 characters each.";
        return Err(Problem::malformed("filters", detail));
    }
    let save = |views: &mut Vec<StoredView>| {
        match views.binary_search_by(|known| known.name.cmp(&view.name)) {
            Ok(at) => views[at] = view.clone(),
            Err(at) if views.len() < VIEWS_MAX => views.insert(at, view.clone()),
            Err(_) => {
                return Err(Problem::malformed("name", "There are already 30 views. Delete one first."));
            }
        }
        Ok(())
    };
    caller.change_views(body.unit.as_deref(), save).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Delete a saved view
///
/// `unit` selects a shared view. A retry is safe.
#[utoipa::path(delete, path = "/v1/agents/me/views", tag = "inbox",
    params(("name" = String, Query), ("unit" = Option<String>, Query)),
    responses((status = 204), (status = 403, description = "not_allowed")))]
async fn delete_view(caller: Caller, params: Params) -> Result<StatusCode, Problem> {
    let missing = || Problem::field(Code::MalformedQuery, "name", "`name` is required.");
    let name = params.form_text("name").ok_or_else(missing)?;
    let delete = |views: &mut Vec<StoredView>| {
        views.retain(|view| view.name != name);
        Ok(())
    };
    caller.change_views(params.text("unit"), delete).await?;
    Ok(StatusCode::NO_CONTENT)
}
