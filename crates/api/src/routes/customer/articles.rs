//! The search in a service's public articles, before a chat starts. Needs no token, and calls no model.

use std::time::Duration;

use axum::Json;
use axum::body::Body;
use axum::extract::{Path, Request};
use axum::http::Uri;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_knowledge::index::{Hit, Query, Scope};
use serde::Serialize;
use utoipa::ToSchema;

use super::sessions::unknown_service;
use crate::http::Params;
use crate::http::limiter::Limiter;
use crate::policy::ClientAddress;
use crate::policy::files::relay;
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::staff::knowledge::to_problem;

const QUERY_CHARS_MAX: usize = 200;
const ARTICLES_MAX: usize = 5;

/// Anyone may search, so all searches together get one thread.
static SEARCH_LIMITER: Limiter = Limiter::new("article searches", 1, Duration::from_secs(5));

/// A node also serves it to edges.
pub(crate) fn routes() -> Routes {
    handlers![search_articles]
}

/// The best articles first.
#[derive(Default, Serialize, ToSchema)]
struct ArticlesShown {
    articles: Vec<ArticleShown>,
}

/// An article as customers see it.
#[derive(Serialize, ToSchema)]
struct ArticleShown {
    id: String,
    title: String,
    /// Markdown: the text, or the best passage of a long one, and a link if the article has a URL.
    text: String,
}

impl From<&Hit> for ArticleShown {
    fn from(hit: &Hit) -> Self {
        let article = hit.article();
        Self {
            id: article.id.clone(),
            title: article.title.clone(),
            text: article.excerpt(hit.best_passage()),
        }
    }
}

/// Search a service's public articles
///
/// Returns up to five by keywords, and none unless a bot of the service uses them. If there are articles in
/// `language`, those in other languages are omitted.
#[utoipa::path(get, path = "/v1/services/{service}/articles", tag = "services", security(()),
    params(("q" = String, Query, description = "Up to 200 characters"), ("language" = Option<String>, Query)),
    responses((status = 200, body = ArticlesShown), (status = 404, description = "no_service"),
        (status = 413, description = "too_large"), (status = 429, description = "too_fast")))]
async fn search_articles(
    state: SharedState,
    Path(name): Path<String>,
    ClientAddress(address): ClientAddress,
    uri: Uri,
    params: Params,
) -> Result<Response, Problem> {
    let center = state.center();
    let service = center.services.get(&name).ok_or_else(unknown_service)?;
    let text = params.form_text("q").ok_or_else(|| Problem::malformed("q", "`q` is required."))?.to_owned();
    if text.chars().count() > QUERY_CHARS_MAX {
        return Err(Problem::too_large("q", QUERY_CHARS_MAX as u64));
    }
    if !center.answers_from_articles(service) {
        return Ok(Json(ArticlesShown::default()).into_response());
    }
    state.creation_limiter.count_lookup(address)?;
    if state.file_relay.get().is_some() {
        let path = uri.path_and_query().ok_or(Code::Internal)?.as_str();
        let request = Request::get(path).body(Body::empty()).map_err(|_| Code::Internal)?;
        return relay::forward(&state, request).await.map_err(|_| Code::Unknown.into());
    }
    let language =
        params.text("language").and_then(holdfast_text::language::normalize_tag).unwrap_or_default();
    let scope = Scope { unit: Some(service.unit.clone()), service: Some(name), language, ..Scope::default() };
    let library = state.knowledge.get().ok_or(Code::Closing)?.library().await.map_err(to_problem)?;
    let permit = SEARCH_LIMITER.admit(&*state.runtime).await?;
    let search = move || {
        let _permit = permit;
        let query = Query {
            text: &text,
            scope: &scope,
            latest: &library.catalog,
            embedding: None,
            limit: ARTICLES_MAX,
        };
        library.index.search(&query).map(|hits| hits.iter().map(ArticleShown::from).collect())
    };
    let articles = state.run_blocking(search).await?.map_err(to_problem)?;
    Ok(Json(ArticlesShown { articles }).into_response())
}
