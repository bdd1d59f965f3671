//! Reads articles and their versions, for the editor and for exports.

use std::io::Write as _;
use std::sync::Arc;

use axum::Json;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse as _, Response};
use futures_util::future::try_join_all;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_integrations::health::Kind;
use holdfast_knowledge::Article;
use holdfast_knowledge::catalog::Catalog;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::to_problem;
use crate::http::Params;
use crate::http::limiter::EXPORT_LIMITER;
use crate::policy::{ArticleEditor, Caller};
use crate::resource::{Binary, Routes, SharedState, handlers};

const VERSIONS_PER_PAGE: usize = 20;

pub(super) fn routes() -> Routes {
    handlers![list_articles, get_article, export_articles, list_article_versions]
}

pub(super) fn ops_routes() -> Routes {
    handlers![export_all_articles]
}

/// A help article.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ArticleContent {
    title: String,
    /// Markdown of up to 64 KiB.
    text: String,
    /// A code such as `de`. Without one, it is searched for every customer.
    language: Option<String>,
    /// Where customers can read it.
    url: Option<String>,
    /// Empty for all units.
    #[serde(default)]
    units: Vec<String>,
    /// The services whose bot, widget and agents find it. Empty for all.
    #[serde(default)]
    services: Vec<String>,
    /// Examples of what customers ask.
    #[serde(default)]
    questions: Vec<String>,
    /// Whether only staff may read it.
    #[serde(default)]
    internal: bool,
}

impl ArticleContent {
    pub(super) fn with_id(self, id: String) -> Article {
        let Self { title, text, language, url, units, services, questions, internal } = self;
        Article { id, title, text, language, url, units, services, questions, internal }
    }
}

/// The articles of the active version.
#[derive(Serialize, ToSchema)]
struct ArticleList {
    version: u64,
    /// By id.
    articles: Vec<ArticleListEntry>,
    /// The units for which the caller may write articles.
    units: Vec<String>,
    /// Whether the caller may write articles for all units.
    may_share: bool,
    /// The services of `units`.
    services: Vec<String>,
    search: ArticleSearchState,
    /// Why the embedding model fails.
    #[schema(required)]
    search_error: Option<String>,
}

#[derive(Serialize, ToSchema)]
struct ArticleListEntry {
    id: String,
    title: String,
    #[schema(required)]
    language: Option<String>,
    internal: bool,
    editable: bool,
    /// Whether the embedding model rejected one of its passages, usually because it is too long.
    embedding_failed: bool,
}

/// How the responding node searches. While `indexing` or `failing`, some or all searches use only keywords.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ArticleSearchState {
    Keywords,
    Indexing,
    Hybrid,
    Failing,
}

/// List articles
///
/// Admins get all articles. Supervisors get the shared ones and those of their units.
#[utoipa::path(get, path = "/v1/knowledge/articles", tag = "knowledge",
    responses((status = 200, body = ArticleList), (status = 403, description = "not_allowed")))]
async fn list_articles(state: SharedState, caller: Caller) -> Result<Json<ArticleList>, Problem> {
    let editor = caller.article_editor()?;
    let catalog = editor.knowledge.latest_catalog().await.map_err(to_problem)?;
    let center = state.center();
    let pass = editor.knowledge.last_pass();
    let last_failure = || {
        let name = center.knowledge.as_ref()?.embeddings.as_ref()?;
        let health = editor.knowledge.outbound.health().snapshot().remove(&Kind::Model)?.remove(name)?;
        if health.is_failing { health.last_error.map(|(_, error)| error) } else { None }
    };
    let search_error = pass.as_ref().and_then(|pass| pass.error.clone()).or_else(last_failure);
    let search = match &pass {
        None => ArticleSearchState::Keywords,
        Some(_) if search_error.is_some() => ArticleSearchState::Failing,
        Some(pass) if pass.version < catalog.version => ArticleSearchState::Indexing,
        Some(_) => ArticleSearchState::Hybrid,
    };
    let entry = |article: &Article| ArticleListEntry {
        id: article.id.clone(),
        title: article.title.clone(),
        language: article.language.clone(),
        internal: article.internal,
        editable: editor.may_change(article),
        embedding_failed: pass.as_ref().is_some_and(|pass| pass.rejected.contains(&article.id)),
    };
    let articles = catalog.articles().filter(|article| editor.may_read(article)).map(entry).collect();
    let units = editor.units.clone().unwrap_or_else(|| center.real_units());
    let own = center.services.iter().filter(|(_, service)| units.contains(&service.unit));
    let services = own.map(|(name, _)| name.clone()).collect();
    let version = catalog.version;
    let may_share = editor.units.is_none();
    Ok(Json(ArticleList { version, articles, units, may_share, services, search, search_error }))
}

/// A version, or else the active one.
pub(super) async fn load_catalog(
    editor: &ArticleEditor,
    version: Option<u64>,
) -> Result<Arc<Catalog>, Problem> {
    let latest = editor.knowledge.latest_catalog().await.map_err(to_problem)?;
    select_catalog(editor, latest, version).await
}

/// Like [`load_catalog`], for a request that has already read the active version.
pub(super) async fn select_catalog(
    editor: &ArticleEditor,
    latest: Arc<Catalog>,
    version: Option<u64>,
) -> Result<Arc<Catalog>, Problem> {
    let Some(version) = version.filter(|version| *version != latest.version) else { return Ok(latest) };
    let found = editor.knowledge.catalog_at(version).await.map_err(to_problem)?;
    found.map(Arc::new).ok_or_else(|| Problem::field(Code::NotFound, "version", "There is no such version."))
}

pub(super) fn readable_article<'a>(
    editor: &ArticleEditor,
    catalog: &'a Catalog,
    id: &str,
) -> Result<&'a Article, Problem> {
    let article = catalog.get(id).filter(|article| editor.may_read(article));
    article.ok_or_else(|| Problem::field(Code::NotFound, "article", "There is no such article."))
}

/// Read an article
///
/// `version` selects an earlier version of the knowledge base.
#[utoipa::path(get, path = "/v1/knowledge/articles/{article}", tag = "knowledge",
    params(("article" = String, Path), ("version" = Option<u64>, Query)),
    responses((status = 200, body = ArticleContent), (status = 404, description = "not_found")))]
async fn get_article(
    caller: Caller,
    Path(id): Path<String>,
    params: Params,
) -> Result<Json<ArticleContent>, Problem> {
    let editor = caller.article_editor()?;
    let version = params.number::<u64>("version")?;
    let catalog = load_catalog(&editor, version).await?;
    let Article { id: _, title, text, language, url, units, services, questions, internal } =
        readable_article(&editor, &catalog, &id)?.clone();
    Ok(Json(ArticleContent { title, text, language, url, units, services, questions, internal }))
}

/// Export articles
///
/// The articles that the caller may read, as JSON Lines that the import accepts. `ETag` is their version.
#[utoipa::path(get, path = "/v1/knowledge/export", tag = "knowledge", params(("version" = Option<u64>, Query)),
    responses((status = 200, content((inline(Binary) = "application/x-ndjson")), headers(("ETag" = String))),
        (status = 404, description = "not_found")))]
async fn export_articles(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let editor = caller.article_editor()?;
    let version = params.number::<u64>("version")?;
    let permit = EXPORT_LIMITER.admit(&*state.runtime).await?;
    let catalog = load_catalog(&editor, version).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/x-ndjson".to_owned()),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"articles.jsonl\"".to_owned()),
        (header::ETAG, format!("\"{}\"", catalog.version)),
    ];
    let body = permit.stream(&state.runtime, move |writer| {
        let mut visible = catalog.articles().filter(|article| editor.may_read(article));
        visible.try_for_each(|article| writeln!(writer, "{}", article.to_json()))
    });
    Ok((headers, body.await?).into_response())
}

/// Export all articles
///
/// As `GET /v1/knowledge/export` on the staff listener.
#[utoipa::path(get, path = "/v1/admin/knowledge/export", tag = "admin", params(("version" = Option<u64>, Query)),
    responses((status = 200, content((inline(Binary) = "application/x-ndjson")), headers(("ETag" = String))),
        (status = 404, description = "not_found")))]
async fn export_all_articles(
    state: SharedState,
    caller: Caller,
    params: Params,
) -> Result<Response, Problem> {
    export_articles(state, caller, params).await
}

/// Versions of the knowledge base.
#[derive(Serialize, ToSchema)]
struct ArticleVersions {
    /// Newest first.
    versions: Vec<ArticleVersion>,
}

#[derive(Serialize, ToSchema)]
struct ArticleVersion {
    version: u64,
    at: Moment,
    /// `agent:NAME` or `key:NAME`.
    author: String,
}

/// List the versions of the knowledge base
///
/// Up to 20, below the version `before`.
#[utoipa::path(get, path = "/v1/knowledge/versions", tag = "knowledge", params(("before" = Option<u64>, Query)),
    responses((status = 200, body = ArticleVersions), (status = 403, description = "not_allowed")))]
async fn list_article_versions(caller: Caller, params: Params) -> Result<Json<ArticleVersions>, Problem> {
    let editor = caller.article_editor()?;
    let before = params.number::<u64>("before")?.unwrap_or(u64::MAX);
    let next = load_catalog(&editor, None).await?.version + 1;
    let page = (1..before.min(next)).rev().take(VERSIONS_PER_PAGE);
    let reads: Vec<_> = page.map(|version| read_version(&editor, version)).collect();
    Ok(Json(ArticleVersions { versions: try_join_all(reads).await? }))
}

async fn read_version(editor: &ArticleEditor, version: u64) -> Result<ArticleVersion, Problem> {
    let manifest = editor.knowledge.manifest(version).await.map_err(to_problem)?;
    Ok(ArticleVersion { version, at: Moment(Time(manifest.time)), author: manifest.author })
}
