//! What every resource module needs to declare its routes.
//!
//! A resource module has private handlers with `#[utoipa::path]` and a `routes()` that lists them, so the
//! compiler reports a handler or a module that is not routed. A handler's doc comment is its public API
//! documentation, and its name is its operation id. By default, a route is documented with a bearer token
//! (`security(())` means none), string path parameters, and a `Problem` for every error.

use std::sync::Arc;

use axum::extract::State;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;

use crate::policy::ApiState;

/// Routes together with their OpenAPI description.
pub type Routes = OpenApiRouter<Arc<ApiState>>;

/// Extracts the state that all handlers share.
pub type SharedState = State<Arc<ApiState>>;

/// Raw bytes.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct Binary(pub Vec<u8>);

/// Builds [`Routes`] from the names of handlers.
#[macro_export]
macro_rules! handler_routes {
    ($($handler:ident),+ $(,)?) => {
        utoipa_axum::router::OpenApiRouter::new()$(.routes({
            let $handler = $crate::http::boxed::boxed($handler);
            utoipa_axum::routes!($handler)
        }))+
    };
}
pub use handler_routes as handlers;
