//! The schema and the entries of the active configuration, without secrets.

use std::sync::LazyLock;

use axum::Json;
use axum::extract::Path;
use axum::http::{HeaderMap, Uri, header};
use axum::response::IntoResponse;
use holdfast_api_types::center_schema::center_schema;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config_editor::{ConfigTable, EntryDetail, EntryPage, SectionSummary};
use serde::Serialize;
use utoipa::ToSchema;

use super::{ConsoleMode, Versions, public_url};
use crate::http::Params;
use crate::policy::AdminAccess;
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::RouteState;

const PAGE_ENTRIES_MAX: usize = 100;
const QUERY_BYTES_MAX: usize = 256;

pub(super) fn routes() -> Routes {
    handlers![get_config_overview, get_config_schema, list_config_entries, get_config_entry]
}

/// The active configuration in numbers.
#[derive(Serialize, ToSchema)]
struct ConfigOverview {
    version: u64,
    /// The storage level.
    level: u32,
    /// This node's setting `admin.console`.
    mode: ConsoleMode,
    /// `messaging.public_url`, or else the public listener's URL. Absent if neither is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    public_url: Option<String>,
    sections: Vec<SectionSummary>,
    /// The services whose web customers get no email, because the only mailbox is another brand's.
    without_mailbox: Vec<String>,
}

/// Get the active version and the size of each section
#[utoipa::path(get, path = "/v1/admin/config", tag = "admin", responses((status = 200, body = ConfigOverview)))]
async fn get_config_overview(
    state: SharedState,
    router: AdminAccess,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Json<ConfigOverview>, Problem> {
    let (version, snapshot) = Versions { state: &state, router: router.as_ref() }.active().await?;
    let center = router.center();
    let lacking = center.services.iter().filter(|(_, service)| center.withheld_mailbox(service).is_some());
    let without_mailbox = lacking.map(|(name, _)| name.clone()).collect();
    Ok(Json(ConfigOverview {
        version,
        level: center.level,
        mode: RouteState::get_or_init(&state).console.mode(),
        public_url: public_url(&state, &uri, &headers),
        sections: snapshot.sections(),
        without_mailbox,
    }))
}

/// Get the JSON Schema of the configuration
///
/// Its `x-` annotations describe secrets, references, durations and the order of keys, for forms.
#[utoipa::path(get, path = "/v1/admin/config/schema", tag = "admin",
    responses((status = 200, body = ConfigTable, content_type = "application/json")))]
async fn get_config_schema() -> impl IntoResponse {
    static SCHEMA: LazyLock<String> = LazyLock::new(|| center_schema().to_string());
    ([(header::CONTENT_TYPE, "application/json")], SCHEMA.as_str())
}

/// Entries of the active version.
#[derive(Serialize, ToSchema)]
struct ConfigEntryPage {
    version: u64,
    #[serde(flatten)]
    page: EntryPage,
}

/// List or search the entries of a section
///
/// `q` matches entries that contain all its words in their name or visible values. A single table, such as
/// `mail`, is one entry with an empty name. Secrets are replaced with placeholders that start with `(hidden`.
#[utoipa::path(get, path = "/v1/admin/config/{section}", tag = "admin",
    params(("q" = Option<String>, Query), ("cursor" = Option<String>, Query), ("limit" = Option<usize>, Query)),
    responses((status = 200, body = ConfigEntryPage), (status = 404, description = "not_found")))]
async fn list_config_entries(
    state: SharedState,
    router: AdminAccess,
    Path(section): Path<String>,
    params: Params,
) -> Result<Json<ConfigEntryPage>, Problem> {
    let query = params.form_text("q").unwrap_or_default().to_owned();
    if query.len() > QUERY_BYTES_MAX {
        return Err(Problem::too_large("q", QUERY_BYTES_MAX as u64));
    }
    let cursor = params.text("cursor").map(str::to_owned);
    let limit = params.number("limit")?.unwrap_or(PAGE_ENTRIES_MAX).clamp(1, PAGE_ENTRIES_MAX);
    let versions = Versions { state: &state, router: router.as_ref() };
    let (version, snapshot) = versions.active().await?;
    let page =
        versions.run_blocking(move || snapshot.search(&section, &query, cursor.as_deref(), limit)).await?;
    let unknown = || Problem::field(Code::NotFound, "section", "The configuration has no such section.");
    Ok(Json(ConfigEntryPage { version, page: page.ok_or_else(unknown)? }))
}

/// An entry of the active version.
#[derive(Serialize, ToSchema)]
struct ActiveConfigEntry {
    version: u64,
    #[serde(flatten)]
    entry: EntryDetail,
}

/// Get one named entry, with its TOML text
#[utoipa::path(get, path = "/v1/admin/config/{section}/{name}", tag = "admin",
    responses((status = 200, body = ActiveConfigEntry), (status = 404, description = "not_found")))]
async fn get_config_entry(
    state: SharedState,
    router: AdminAccess,
    Path((section, name)): Path<(String, String)>,
) -> Result<Json<ActiveConfigEntry>, Problem> {
    let versions = Versions { state: &state, router: router.as_ref() };
    let (version, snapshot) = versions.active().await?;
    let entry = versions.run_blocking(move || snapshot.entry(&section, &name)).await?;
    let unknown = || Problem::field(Code::NotFound, "name", "The configuration has no such entry.");
    Ok(Json(ActiveConfigEntry { version, entry: entry.ok_or_else(unknown)? }))
}
