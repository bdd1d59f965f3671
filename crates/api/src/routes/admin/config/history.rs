//! The history of the configuration, and the console changes that an applied file overwrote.

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_config::center::version::{VersionInfo, VersionSource};
use holdfast_config_editor::{Changes, ConsoleOverwrite, Diff};
use serde::Serialize;
use utoipa::ToSchema;

use super::{Versions, no_version};
use crate::http::Params;
use crate::policy::AdminAccess;
use crate::resource::{Routes, SharedState, handlers};

const PAGE_VERSIONS_MAX: usize = 100;
/// The most consecutive console versions that are examined for overwritten changes.
const OVERWRITTEN_VERSIONS_MAX: usize = 5_000;

pub(super) fn routes() -> Routes {
    handlers![list_config_versions, get_config_changes]
}

/// A version of the configuration. One that release 0.2.0 or earlier stored has only its number.
#[derive(Serialize, ToSchema)]
struct ConfigVersion {
    version: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    time: Option<Moment>,
    /// `agent:NAME` or `key:NAME`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    author: Option<String>,
    /// `seed`, `apply`, `console`, `import`, `rollback`, `reapply` or `upgrade`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    source: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    note: Option<String>,
}

impl From<&VersionInfo> for ConfigVersion {
    fn from(VersionInfo { version, row }: &VersionInfo) -> Self {
        let row = row.as_ref();
        let text = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        Self {
            version: *version,
            time: row.map(|row| Moment(row.time)),
            author: row.and_then(|row| text(&row.provenance.author)),
            source: row.map(|row| row.provenance.source.name()),
            note: row.and_then(|row| text(&row.provenance.note)),
        }
    }
}

/// Versions of the configuration.
#[derive(Serialize, ToSchema)]
struct ConfigVersions {
    /// The active version.
    version: u64,
    /// Newest first.
    versions: Vec<ConfigVersion>,
    /// Continues the list. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    cursor: Option<String>,
}

/// List the versions of the configuration
#[utoipa::path(get, path = "/v1/admin/config/versions", tag = "admin",
    params(("cursor" = Option<String>, Query), ("limit" = Option<usize>, Query)),
    responses((status = 200, body = ConfigVersions)))]
async fn list_config_versions(
    state: SharedState,
    router: AdminAccess,
    params: Params,
) -> Result<Json<ConfigVersions>, Problem> {
    let limit = params.number("limit")?.unwrap_or(PAGE_VERSIONS_MAX).clamp(1, PAGE_VERSIONS_MAX);
    let version = Versions { state: &state, router: router.as_ref() }.newest().await;
    let page = router.center_history(params.number("cursor")?.unwrap_or(version + 1), limit).await?;
    let cursor = page.last().filter(|last| last.version > 1).map(|last| last.version.to_string());
    Ok(Json(ConfigVersions { version, versions: page.iter().map(Into::into).collect(), cursor }))
}

/// What a version changed.
#[derive(Serialize, ToSchema)]
struct ConfigVersionDetail {
    #[serde(flatten)]
    summary: ConfigVersion,
    #[serde(flatten)]
    changes: Changes,
    diff: Diff,
    /// Present if the version came from a file that lacks changes of the console versions before it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    overwritten: Option<OverwrittenChanges>,
}

/// Console changes that `POST /v1/admin/config/reapply` restores.
#[derive(Serialize, ToSchema)]
struct OverwrittenChanges {
    /// The console versions since the previous file, newest first; at most 100.
    versions: Vec<ConfigVersion>,
    #[serde(flatten)]
    changes: Changes,
}

/// Get what one version changed, without secrets
#[utoipa::path(get, path = "/v1/admin/config/versions/{version}", tag = "admin", params(("version" = u64, Path)),
    responses((status = 200, body = ConfigVersionDetail), (status = 404, description = "not_found")))]
async fn get_config_changes(
    state: SharedState,
    router: AdminAccess,
    Path(number): Path<String>,
) -> Result<Json<ConfigVersionDetail>, Problem> {
    let versions = Versions { state: &state, router: router.as_ref() };
    let version = number.parse().map_err(|_| Problem::malformed("version", "`version` must be a number"))?;
    let info = versions.info(version).await?.ok_or_else(|| no_version(version))?;
    let old = versions.get(version - 1).await?;
    let new = versions.get(version).await?;
    let overwrite = versions.overwritten_by(&info).await?;
    let detail = versions.run_blocking(move || {
        let overwritten = overwrite.map(|(console, overwrite)| OverwrittenChanges {
            versions: console.iter().take(PAGE_VERSIONS_MAX).map(Into::into).collect(),
            changes: overwrite.lost_changes(),
        });
        ConfigVersionDetail {
            summary: (&info).into(),
            changes: old.changes_to(&new),
            diff: old.diff_to(&new),
            overwritten: overwritten.filter(|overwritten| overwritten.changes.change_count > 0),
        }
    });
    Ok(Json(detail.await?))
}

impl Versions<'_> {
    pub(super) async fn info(self, version: u64) -> Result<Option<VersionInfo>, Problem> {
        let mut found = self.router.center_history(version.saturating_add(1), 1).await?;
        Ok(found.pop().filter(|info| info.version == version))
    }

    /// If a version came from a file and follows console versions: those, newest first, and the texts to compare.
    pub(super) async fn overwritten_by(
        self,
        file: &VersionInfo,
    ) -> Result<Option<(Vec<VersionInfo>, ConsoleOverwrite)>, Problem> {
        let source = |info: &VersionInfo| info.row.as_ref().map(|row| row.provenance.source);
        // A migration changes no text, so it stands for the version before it.
        let is_upgrade = |info: &VersionInfo| source(info) == Some(VersionSource::Upgrade);
        let migrated = if is_upgrade(file) { self.info(file.version - 1).await? } else { None };
        let file = migrated.as_ref().unwrap_or(file);
        let mut console: Vec<VersionInfo> = Vec::new();
        let mut continues = source(file) == Some(VersionSource::Apply);
        while continues && console.len() < OVERWRITTEN_VERSIONS_MAX {
            let page =
                self.router.center_history(console.last().unwrap_or(file).version, PAGE_VERSIONS_MAX).await?;
            let is_console = |info: &&VersionInfo| source(info).is_some_and(VersionSource::is_console);
            let count = page.iter().take_while(|info| is_console(info) || is_upgrade(info)).count();
            continues = count > 0 && count == page.len();
            console.extend(page.into_iter().take(count));
        }
        console.retain(|info| !is_upgrade(info));
        let Some(first) = console.last().map(|first| first.version) else { return Ok(None) };
        let overwrite = ConsoleOverwrite {
            before_console: self.get(first - 1).await?,
            last_console: self.get(file.version - 1).await?,
            applied_file: self.get(file.version).await?,
        };
        Ok(Some((console, overwrite)))
    }
}
