//! The OpenAPI document of a listener, made from its routes.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use axum::http::{StatusCode, header};
use axum::routing::{MethodRouter, get};
use axum::{Extension, Router, middleware};
use holdfast_api_types::content;
use holdfast_api_types::errors::ProblemJson;
use utoipa::openapi::path::{Operation, Parameter, ParameterBuilder, ParameterIn, PathItem};
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityRequirement, SecurityScheme};
use utoipa::openapi::{Content, InfoBuilder, OpenApi, Paths, Ref, RefOr, Response};
use utoipa::{PartialSchema as _, ToSchema as _};
use utoipa_axum::router::OpenApiRouter;

use super::{admin, customer, staff};
use crate::acts;
use crate::http::Surface;
use crate::http::params::{RouteParams, report_ignored};
use crate::policy::ApiState;

/// The name of this API's error schema in the ops listener's document, which has another `Problem`.
const OPS_PROBLEM_SCHEMA: &str = "AdminProblem";

pub(crate) fn routes_and_document(surface: Surface) -> (Router<Arc<ApiState>>, OpenApi) {
    let (routes, about) = match surface {
        Surface::Public => (customer::routes(), "Endpoints for customers to start and use a chat session."),
        Surface::Staff => (staff::routes(), "Endpoints for agents, supervisors and integrations."),
    };
    let description = format!(
        "{about}\n\nEvery write has an idempotency id: if there is no response, retry with the same id and \
         the write is applied once. Errors are application/problem+json. 503 `unknown` means that the \
         outcome is unknown: retry."
    );
    let (router, mut document) = describe(routes, surface.name(), &description);
    acts::describe_sockets(&mut document, surface);
    (router, document)
}

/// A listener's API routes, plus their document at `/openapi.json` and the schema of structured messages.
pub fn routes_with_docs(surface: Surface) -> Router<Arc<ApiState>> {
    let (router, document) = routes_and_document(surface);
    check_parameters(router, &document)
        .route(
            "/openapi.json",
            lazy_json(move || routes_and_document(surface).1.to_json().unwrap_or_default()),
        )
        .route("/openapi-unique.json", lazy_json(move || with_unique_ids(routes_and_document(surface).1)))
        .route("/content.schema.json", lazy_json(|| content::schema().to_string()))
}

/// Serves a document that is rendered for its first request, so that it does not delay the startup.
fn lazy_json(render: impl FnOnce() -> String + Send + 'static) -> MethodRouter<Arc<ApiState>> {
    let text = Arc::new(LazyLock::new(render));
    get(move || async move { ([(header::CONTENT_TYPE, "application/json")], String::clone(&text)) })
}

/// Some released operation ids repeat, which many generators reject. Each is unique within its tag.
fn with_unique_ids(mut document: OpenApi) -> String {
    let mut by_id = BTreeMap::<String, Vec<&mut Operation>>::new();
    for operation in document.paths.paths.values_mut().flat_map(operations) {
        by_id.entry(operation.operation_id.clone().unwrap_or_default()).or_default().push(operation);
    }
    for (id, repeated) in by_id.into_iter().filter(|(_, operations)| operations.len() > 1) {
        for operation in repeated {
            operation.operation_id = operation.tags.as_ref().map(|tags| format!("{}_{id}", tags.join("_")));
        }
    }
    document.to_json().unwrap_or_default()
}

fn operations(item: &mut PathItem) -> impl Iterator<Item = &mut Operation> {
    let PathItem { get, put, post, delete, patch, .. } = item;
    [get, put, post, delete, patch].into_iter().flatten()
}

/// The admin routes of the ops listener: those of the staff listener, and its own.
pub(crate) fn admin_on_ops() -> Router<Arc<ApiState>> {
    let (router, document) = admin::routes().merge(admin::ops_routes()).split_for_parts();
    check_parameters(router, &document)
}

/// The description of the admin routes that only the ops listener serves, to be merged into its document.
#[must_use]
pub fn ops_only_document() -> OpenApi {
    let mut document = admin::ops_routes().into_openapi();
    add_all_defaults(&mut document, OPS_PROBLEM_SCHEMA);
    let mut schemas = vec![(OPS_PROBLEM_SCHEMA.to_owned(), ProblemJson::schema())];
    ProblemJson::schemas(&mut schemas);
    document.components.get_or_insert_default().schemas.extend(schemas);
    document
}

fn check_parameters(router: Router<Arc<ApiState>>, document: &OpenApi) -> Router<Arc<ApiState>> {
    router.layer(middleware::from_fn(report_ignored)).layer(Extension(Arc::new(query_parameters(document))))
}

/// The query parameters of every `GET` route, for detecting misspelled ones.
fn query_parameters(document: &OpenApi) -> RouteParams {
    let query = |parameter: &RefOr<Parameter>| match parameter {
        RefOr::T(parameter) if parameter.parameter_in == ParameterIn::Query => Some(parameter.name.clone()),
        RefOr::T(_) | RefOr::Ref(_) => None,
    };
    let names_of = |item: &PathItem| {
        let parameters = item.get.iter().flat_map(|operation| operation.parameters.iter().flatten());
        parameters.filter_map(query).collect()
    };
    RouteParams(document.paths.paths.iter().map(|(path, item)| (path.clone(), names_of(item))).collect())
}

/// Splits the routes of any API into a router and a document. The caller adds the schema `Problem`.
pub fn describe<S>(routes: OpenApiRouter<S>, name: &str, description: &str) -> (Router<S>, OpenApi)
where
    S: Clone + Send + Sync + 'static,
{
    let info = InfoBuilder::new().title(format!("Holdfast {name} API")).version(env!("CARGO_PKG_VERSION"));
    let bearer = SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer));
    let mut head = OpenApi::new(info.description(Some(description)).build(), Paths::new());
    head.components.get_or_insert_default().add_security_scheme("bearer", bearer);
    let (router, mut document) = OpenApiRouter::with_openapi(head).merge(routes).split_for_parts();
    add_all_defaults(&mut document, "Problem");
    (router, document)
}

fn add_all_defaults(document: &mut OpenApi, problem: &str) {
    for (path, item) in &mut document.paths.paths {
        operations(item).for_each(|operation| add_operation_defaults(path, operation, problem));
    }
}

/// Adds the defaults that [`crate::resource`] lists.
fn add_operation_defaults(path: &str, operation: &mut Operation, problem: &str) {
    let is_open = operation.security == Some(vec![SecurityRequirement::default()]);
    operation.security = (!is_open).then(|| vec![SecurityRequirement::new("bearer", [""; 0])]);
    for (index, name) in path.split(['{', '}']).skip(1).step_by(2).enumerate() {
        let parameters = operation.parameters.get_or_insert_default();
        if !parameters.iter().any(|known| matches!(known, RefOr::T(known) if known.name == name)) {
            let parameter = ParameterBuilder::from(Parameter::new(name)).schema(Some(String::schema()));
            parameters.insert(index, RefOr::T(parameter.build()));
        }
    }
    let responses = &mut operation.responses.responses;
    responses.insert("default".into(), RefOr::T(Response::new("Any other error; see `code`.")));
    for (status, response) in responses {
        let (RefOr::T(response), status) = (response, status.parse::<StatusCode>().ok()) else { continue };
        if response.description.is_empty() {
            response.description = status.and_then(|status| status.canonical_reason()).unwrap_or("").into();
        }
        // The response to an unsatisfiable range is empty.
        if status.is_none_or(|status| status.as_u16() >= 400 && status != StatusCode::RANGE_NOT_SATISFIABLE) {
            let problem = Content::new(Some(Ref::from_schema_name(problem)));
            response.content.insert("application/problem+json".into(), RefOr::T(problem));
        }
    }
}
