//! The OpenAPI document of a listener, made from its routes. Never lists a route of another listener.

use std::sync::Arc;

use axum::http::header;
use axum::routing::get;
use axum::{Extension, Router, middleware};
use utoipa::openapi::path::{Parameter, ParameterIn, PathItem};
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityScheme};
use utoipa::openapi::{ComponentsBuilder, InfoBuilder, OpenApi, OpenApiBuilder, RefOr};
use utoipa_axum::router::OpenApiRouter;

use crate::edge::ApiState;
use crate::edge::http::layers::Surface;
use crate::edge::http::params::{Known, report_ignored};
use crate::json::content;

/// The document of these routes, as a client gets it.
pub fn document(routes: OpenApiRouter<Arc<ApiState>>, surface: Surface) -> String {
    split(routes, surface).1.to_json().unwrap_or_default()
}

fn split(routes: OpenApiRouter<Arc<ApiState>>, surface: Surface) -> (Router<Arc<ApiState>>, OpenApi) {
    let (router, mut document) = OpenApiRouter::with_openapi(head(surface)).merge(routes).split_for_parts();
    super::acts::describe_sockets(&mut document, surface);
    (router, document)
}

/// The routes with their document at `/openapi.json`, and the schema of structured messages.
pub fn documented(routes: OpenApiRouter<Arc<ApiState>>, surface: Surface) -> Router<Arc<ApiState>> {
    let (router, document) = split(routes, surface);
    let text: Arc<str> = document.to_json().unwrap_or_default().into();
    let schema: Arc<str> = content::schema().to_string().into();
    let json = |text: Arc<str>| {
        get(move || async move { ([(header::CONTENT_TYPE, "application/json")], text.to_string()) })
    };
    router
        .layer(middleware::from_fn(report_ignored))
        .layer(Extension(Arc::new(known(&document))))
        .route("/openapi.json", json(text))
        .route("/content.schema.json", json(schema))
}

/// The query parameters of every route, for those who misspell one.
fn known(document: &OpenApi) -> Known {
    let query = |parameter: &RefOr<Parameter>| match parameter {
        RefOr::T(parameter) if parameter.parameter_in == ParameterIn::Query => Some(parameter.name.clone()),
        RefOr::T(_) | RefOr::Ref(_) => None,
    };
    let of = |item: &PathItem| {
        let parameters = item.get.iter().flat_map(|operation| operation.parameters.iter().flatten());
        parameters.filter_map(query).collect()
    };
    Known(document.paths.paths.iter().map(|(path, item)| (path.clone(), of(item))).collect())
}

fn head(surface: Surface) -> OpenApi {
    let (title, about) = match surface {
        Surface::Public => {
            ("Holdfast public API", "Endpoints for customers to start and use a chat session.")
        }
        Surface::Staff => ("Holdfast staff API", "Endpoints for agents, supervisors and integrations."),
    };
    let description = format!(
        "{about}\n\nEvery write has an idempotency id: if there is no response, retry with the same id and \
         the write is applied once. Errors are application/problem+json. 503 `unknown` means that the \
         outcome is unknown: retry."
    );
    let bearer = SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer));
    OpenApiBuilder::new()
        .info(
            InfoBuilder::new()
                .title(title)
                .version(env!("CARGO_PKG_VERSION"))
                .description(Some(description))
                .build(),
        )
        .components(Some(ComponentsBuilder::new().security_scheme("bearer", bearer).build()))
        .build()
}
