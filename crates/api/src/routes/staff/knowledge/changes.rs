//! Changes articles. Each request makes one new version, or none.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequestParts, Path};
use axum::http::header;
use axum::http::request::Parts;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::Center;
use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::{Catalog, Change};
use holdfast_knowledge::import::{self, ImportError, Imported, Importer, PruneLimit, Skipped, Warning};
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use utoipa::ToSchema;

use super::articles::{ArticleContent, load_catalog, readable_article, select_catalog};
use super::to_problem;
use crate::http::Body;
use crate::policy::{ApiState, ArticleEditor, Caller};
use crate::resource::{Routes, handlers};
use crate::routes::admin::{DryRun, LargeBody};

/// The largest import: its files in Base64, and their names.
const IMPORT_BODY_BYTES_MAX: usize = import::IMPORT_BYTES_MAX / 3 * 4 + (1 << 20);
static IMPORT_SLOTS: Semaphore = Semaphore::const_new(2);

pub(super) fn routes() -> Routes {
    handlers![put_article, delete_article, import_articles, restore_articles]
}

pub(super) fn ops_routes() -> Routes {
    handlers![import_all_articles]
}

/// What a request has changed, or would change.
#[derive(Serialize, ToSchema)]
struct ArticleChanges {
    /// The active version after the request.
    version: u64,
    changes: Vec<ArticleChange>,
    skipped: Vec<SkippedArticle>,
    /// The titles of the articles that stay internal, although their files do not say so.
    kept_internal: Vec<String>,
    warnings: Vec<ArticleWarning>,
}

/// Something to check, such as an article that became internal because a value was not understood.
#[derive(Serialize, ToSchema)]
struct ArticleWarning {
    /// The file and its row or entry, or the id of an article.
    source: String,
    message: String,
}

#[derive(Serialize, ToSchema)]
struct ArticleChange {
    id: String,
    title: String,
    change: ArticleChangeKind,
    /// The fields that differ in a changed article.
    fields: Vec<String>,
    /// Whether only staff may read it.
    internal: bool,
    /// Whether a service's `masks` hide a part of it from customers, such as an IBAN.
    masked: bool,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ArticleChangeKind {
    Added,
    Changed,
    Removed,
}

/// A file or entry that was not imported.
#[derive(Serialize, ToSchema)]
struct SkippedArticle {
    source: String,
    cause: String,
    /// False for drafts and for files such as images.
    error: bool,
}

/// A permitted change of the active version. It is checked before the body is read.
struct CatalogEdit {
    state: Arc<ApiState>,
    caller: Caller,
    editor: ArticleEditor,
    base: Arc<Catalog>,
    is_dry_run: bool,
    prune_limit: Option<PruneLimit>,
}

impl FromRequestParts<Arc<ApiState>> for CatalogEdit {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let caller = Caller::from_request_parts(parts, state).await?;
        let editor = caller.article_editor()?;
        let DryRun(is_dry_run) = DryRun::from_request_parts(parts, state).await?;
        let base = load_catalog(&editor, None).await?;
        let expected = parts.headers.get(header::IF_MATCH).and_then(|value| value.to_str().ok());
        match expected.map(|text| text.trim_matches('"')) {
            None if !is_dry_run => Err(Code::IfMatchRequired.into()),
            Some(version) if version != "*" && version != base.version.to_string() => {
                Err(Code::VersionConflict.into())
            }
            None | Some(_) => {
                Ok(Self { state: state.clone(), caller, editor, base, is_dry_run, prune_limit: None })
            }
        }
    }
}

enum Removal {
    Nothing,
    One(String),
    /// All that the caller may change and the request lacks.
    Omitted,
    OmittedInUnits(Vec<String>),
}

impl CatalogEdit {
    async fn apply(self, articles: Vec<Article>, removal: Removal) -> Result<ArticleChanges, Problem> {
        let base = self.base.clone();
        let editor = self.editor.clone();
        let removes = move |article: &Article| match &removal {
            Removal::Nothing => false,
            Removal::One(id) => article.id == *id,
            Removal::Omitted => editor.may_change(article),
            Removal::OmittedInUnits(units) => editor.may_change(article) && article.belongs_only_to(units),
        };
        let center = self.state.center();
        // Masking is slow, so the limits are checked first.
        let prepare = move || {
            base.next_version(articles, removes).map(|next| (masked_article_ids(&center, &base, &next), next))
        };
        let prepared = self.state.run_blocking(prepare).await?;
        let (masked_ids, next) =
            prepared.map_err(|error| unchanged_error(Code::TooLarge, "articles", &error))?;
        let changes: Vec<ArticleChange> = self
            .base
            .changes(&next)
            .into_iter()
            .map(|change| self.check_change(change, &masked_ids))
            .collect::<Result<_, _>>()?;
        if let Some(limit) = self.prune_limit {
            let removed = changes.iter().filter(|it| matches!(it.change, ArticleChangeKind::Removed));
            limit
                .check(removed.count())
                .map_err(|error| unchanged_error(Code::Malformed, "files", &error))?;
        }
        let mut version = self.base.version;
        if !self.is_dry_run && !changes.is_empty() {
            let event = self.caller.audit_event("articles_change").detail(format!("on version {version}"));
            let commit = self.editor.knowledge.commit(&self.base, next, self.caller.audit_name());
            self.state.audit_change(event, async { commit.await.map_err(to_problem) }).await?;
            version += 1;
        }
        Ok(ArticleChanges {
            version,
            changes,
            skipped: Vec::new(),
            kept_internal: Vec::new(),
            warnings: Vec::new(),
        })
    }

    /// Keeps what was set in the editor and the files omit, so that an import never widens an article's audience.
    /// Returns the titles of the articles that stay internal for that reason.
    fn keep_settings(&self, articles: &mut [Article]) -> Result<Vec<String>, Problem> {
        let mut kept_internal = Vec::new();
        for new in articles {
            let Some(old) = self.base.get(&new.id).filter(|old| self.editor.may_change(old)) else {
                continue;
            };
            if new.units.is_empty() {
                new.units.clone_from(&old.units);
            } else if !new.units.iter().any(|unit| old.is_for_unit(unit)) {
                let reason =
                    format!("another unit has an article `{}`; use another file name or `id`", new.id);
                return Err(unchanged_error(Code::Malformed, "files", &reason));
            }
            if new.services.is_empty() {
                new.services.clone_from(&old.services);
            } else if !new.services.iter().any(|service| old.is_for_service(service)) {
                let reason =
                    format!("another service has an article `{}`; use another file name or `id`", new.id);
                return Err(unchanged_error(Code::Malformed, "files", &reason));
            }
            if new.questions.is_empty() {
                new.questions.clone_from(&old.questions);
            }
            if old.internal && !new.internal {
                new.internal = true;
                kept_internal.push(new.title.clone());
            }
        }
        Ok(kept_internal)
    }

    fn check_change(
        &self,
        change: Change<'_>,
        masked_ids: &BTreeSet<String>,
    ) -> Result<ArticleChange, Problem> {
        let [old, new] = change.old_and_new();
        let center = self.state.center();
        let id = new.id.clone();
        let title = new.title.clone();
        if !self.editor.may_change(old) || !self.editor.may_change(new) {
            let reason = format!("the article `{id}` does not belong only to your units; ask an admin");
            return Err(unchanged_error(Code::NotAllowed, "units", &reason));
        }
        let (kind, known_units) = match change {
            Change::Added(_) => (ArticleChangeKind::Added, Vec::new()),
            Change::Changed { .. } => (ArticleChangeKind::Changed, old.units.clone()),
            Change::Removed(_) => (ArticleChangeKind::Removed, old.units.clone()),
        };
        if let Some(unit) =
            new.units.iter().find(|it| !center.units.contains_key(*it) && !known_units.contains(*it))
        {
            let reason = format!("the article `{id}` names the unit `{unit}`, which does not exist");
            return Err(unchanged_error(Code::Malformed, "units", &reason));
        }
        let is_new = |name: &&String| matches!(change, Change::Added(_)) || !old.services.contains(name);
        for name in new.services.iter().filter(is_new) {
            // A node of the previous release would offer the article in every service.
            if center.level < 7 {
                return Err(Code::LevelTooLow.into());
            }
            if !center.services.get(name).is_some_and(|service| new.is_for_unit(&service.unit)) {
                let reason =
                    format!("the article `{id}` names the service `{name}`, which its units do not have");
                return Err(unchanged_error(Code::Malformed, "services", &reason));
            }
        }
        Ok(ArticleChange {
            id,
            title,
            change: kind,
            internal: new.internal,
            masked: masked_ids.contains(&new.id),
            fields: change.changed_fields().into_iter().map(String::from).collect(),
        })
    }
}

/// The new and changed public articles that a service would not send as they are written.
fn masked_article_ids(center: &Center, base: &Catalog, next: &Catalog) -> BTreeSet<String> {
    let mut by_rules = BTreeMap::new();
    for service in center.services.values() {
        by_rules.entry(&service.masks).or_insert((service, BTreeSet::new())).1.insert(service.unit.as_str());
    }
    let mut ids = BTreeSet::new();
    for (service, units) in by_rules.into_values() {
        let masks = center.masks_of(service);
        let changed = next.articles().filter(|it| !it.internal && base.get(&it.id) != Some(*it));
        let sent = changed.filter(|it| units.iter().any(|unit| it.is_for_unit(unit)));
        ids.extend(sent.filter(|it| !masks.matches(&it.text).is_empty()).map(|it| it.id.clone()));
    }
    ids
}

fn unchanged_error(code: Code, field: &'static str, reason: &dyn std::fmt::Display) -> Problem {
    Problem::field(code, field, format!("Nothing was changed: {reason}"))
}

/// Add or replace an article
///
/// `If-Match` is the version of the knowledge base that the change is based on, 0 for the first, or `*` for any.
/// Supervisors may change articles that belong only to their units.
#[utoipa::path(put, path = "/v1/knowledge/articles/{article}", tag = "knowledge", request_body = ArticleContent,
    params(("article" = String, Path), ("If-Match" = String, Header)),
    responses((status = 200, body = ArticleChanges), (status = 412, description = "version_conflict"),
        (status = 422, description = "malformed_field")))]
async fn put_article(
    edit: CatalogEdit,
    Path(id): Path<String>,
    Body(content): Body<ArticleContent>,
) -> Result<Json<ArticleChanges>, Problem> {
    let mut article = content
        .with_id(id.clone())
        .validated()
        .map_err(|it| unchanged_error(Code::Malformed, it.field, &it))?;
    if article.id != id {
        let reason = format!("the id must be lower-case words joined by hyphens, such as `{}`", article.id);
        return Err(unchanged_error(Code::Malformed, "id", &reason));
    }
    let warnings = Vec::from_iter(
        article.enforce_public_rules().map(|it| ArticleWarning { source: id, message: it.to_string() }),
    );
    Ok(Json(ArticleChanges { warnings, ..edit.apply(vec![article], Removal::Nothing).await? }))
}

/// Remove an article
///
/// It remains in earlier versions.
#[utoipa::path(delete, path = "/v1/knowledge/articles/{article}", tag = "knowledge",
    params(("article" = String, Path), ("If-Match" = String, Header)),
    responses((status = 200, body = ArticleChanges), (status = 404, description = "not_found"),
        (status = 412, description = "version_conflict")))]
async fn delete_article(edit: CatalogEdit, Path(id): Path<String>) -> Result<Json<ArticleChanges>, Problem> {
    readable_article(&edit.editor, &edit.base, &id)?;
    edit.apply(Vec::new(), Removal::One(id)).await.map(Json)
}

/// The version to restore.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ArticleRestore {
    version: u64,
}

/// Restore an earlier version of the articles
///
/// It covers the articles that the caller may change, and makes a new version. `dry_run` only lists the changes,
/// and needs no `If-Match`.
#[utoipa::path(post, path = "/v1/knowledge/restore", tag = "knowledge", request_body = ArticleRestore,
    params(("dry_run" = Option<bool>, Query), ("If-Match" = Option<String>, Header)),
    responses((status = 200, body = ArticleChanges), (status = 404, description = "not_found"),
        (status = 412, description = "version_conflict")))]
async fn restore_articles(
    edit: CatalogEdit,
    Body(body): Body<ArticleRestore>,
) -> Result<Json<ArticleChanges>, Problem> {
    let earlier = select_catalog(&edit.editor, edit.base.clone(), Some(body.version)).await?;
    let articles = earlier.articles().filter(|article| edit.editor.may_change(article)).cloned().collect();
    edit.apply(articles, Removal::Omitted).await.map(Json)
}

/// Files of up to 24 MiB in total.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ArticleImport {
    files: Vec<ArticleFile>,
    /// The name of the imported folder. A name such as `internal` makes its articles internal.
    #[serde(default)]
    folder: String,
    /// Where the files are published. It resolves relative links.
    base_url: Option<String>,
    /// The units of the articles that name none.
    #[serde(default)]
    units: Vec<String>,
    /// Removes the articles that the files lack; with `units`, only those of these units. The request fails if
    /// anything in the files is unreadable, or if they are only a part of an export.
    #[serde(default)]
    prune: bool,
    /// Takes the files as they are. By default an article stays internal, and keeps its units, services and
    /// example questions if its file has none.
    #[serde(default)]
    overwrite: bool,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ArticleFile {
    /// The path within the imported folder. Its extension selects the format.
    name: String,
    /// The bytes in Base64.
    content: String,
}

impl ArticleImport {
    fn removal(&self, center: &Center) -> Removal {
        if !self.prune {
            Removal::Nothing
        } else if self.units.is_empty() || center.real_units().iter().all(|unit| self.units.contains(unit)) {
            Removal::Omitted
        } else {
            Removal::OmittedInUnits(self.units.clone())
        }
    }

    fn read(self) -> Result<(Imported, Vec<Warning>, Option<PruneLimit>), ImportError> {
        let mut importer = Importer::new(self.base_url.as_deref(), self.units)?;
        importer.set_folder(&self.folder);
        for ArticleFile { name, content } in self.files {
            let invalid = |_| std::io::Error::other("`content` must be Base64");
            importer.add(&name, || STANDARD.decode(content).map_err(invalid));
        }
        let limit = importer.prune_limit();
        importer.finish(self.prune).map(|(imported, warnings)| (imported, warnings, limit))
    }
}

/// Import articles
///
/// Reads Markdown, HTML, spreadsheets, JSON Lines, and pages of the Zendesk and Intercom article APIs. All
/// readable articles become one new version. `dry_run` only lists the changes, and needs no `If-Match`.
#[utoipa::path(post, path = "/v1/knowledge/import", tag = "knowledge", request_body = ArticleImport,
    params(("dry_run" = Option<bool>, Query), ("If-Match" = Option<String>, Header)),
    responses((status = 200, body = ArticleChanges), (status = 412, description = "version_conflict"),
        (status = 413, description = "too_large"), (status = 422, description = "malformed_field")))]
async fn import_articles(
    edit: CatalogEdit,
    LargeBody(body): LargeBody<ArticleImport, IMPORT_BODY_BYTES_MAX>,
) -> Result<Json<ArticleChanges>, Problem> {
    let permit =
        IMPORT_SLOTS.try_acquire().map_err(|_| crate::http::meter::reject_as_busy("turns", 2_000))?;
    let removal = body.removal(&edit.state.center());
    let overwrites = body.overwrite;
    let (read, _permit) = edit.state.run_blocking(move || (body.read(), permit)).await?;
    let (Imported { mut articles, skipped }, warnings, prune_limit) = read.map_err(|error| match error {
        ImportError::BaseUrl => unchanged_error(Code::Malformed, "base_url", &error),
        ImportError::TooLarge => unchanged_error(Code::TooLarge, "files", &error),
        ImportError::Empty(_) | ImportError::Unreadable(_) | ImportError::Incomplete(_) => {
            unchanged_error(Code::Malformed, "files", &error)
        }
    })?;
    let kept_internal = if overwrites { Vec::new() } else { edit.keep_settings(&mut articles)? };
    let changes = CatalogEdit { prune_limit, ..edit }.apply(articles, removal).await?;
    let describe = |it: Skipped| SkippedArticle {
        error: it.is_error(),
        cause: it.cause.to_string(),
        source: it.source_name,
    };
    Ok(Json(ArticleChanges {
        skipped: skipped.into_iter().map(describe).collect(),
        kept_internal,
        warnings: warnings
            .into_iter()
            .map(|it| ArticleWarning { source: it.source_name, message: it.message })
            .collect(),
        ..changes
    }))
}

/// Import articles for any unit
///
/// As `POST /v1/knowledge/import` on the staff listener.
#[utoipa::path(post, path = "/v1/admin/knowledge/import", tag = "admin", request_body = ArticleImport,
    params(("dry_run" = Option<bool>, Query), ("If-Match" = Option<String>, Header)),
    responses((status = 200, body = ArticleChanges), (status = 412, description = "version_conflict"),
        (status = 413, description = "too_large"), (status = 422, description = "malformed_field")))]
async fn import_all_articles(
    edit: CatalogEdit,
    body: LargeBody<ArticleImport, IMPORT_BODY_BYTES_MAX>,
) -> Result<Json<ArticleChanges>, Problem> {
    import_articles(edit, body).await
}
