//! What every resource module needs to declare its routes.
//!
//! A resource module has private handlers with `#[utoipa::path]` and a `routes()` that lists them, so the
//! compiler reports a handler or a module that is not routed. A handler's doc comment is its public API
//! documentation, and its name is its operation id. By default, a route is documented with a bearer token
//! (`security(())` means none), string path parameters, and a `Problem` for every error.

use std::sync::Arc;

use axum::Extension;
use axum::extract::State;
use holdfast_shard_api::api::StaffRouter;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;

use super::ApiState;

/// Routes together with their OpenAPI description.
pub type Routes = OpenApiRouter<Arc<ApiState>>;

/// Extracts the state that all handlers share.
pub type SharedState = State<Arc<ApiState>>;

/// Extracts the router for agents, records and configuration. The listeners do not provide it.
#[deprecated(note = "bypasses the access policy; use a permit from the `policy` module")]
pub type StaffBackend = Extension<Arc<dyn StaffRouter>>;

/// Raw bytes.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct Binary(pub Vec<u8>);

/// Builds [`Routes`] from the names of handlers.
#[doc(hidden)]
#[macro_export]
macro_rules! handler_routes {
    ($($handler:ident),+ $(,)?) => {
        utoipa_axum::router::OpenApiRouter::new()$(.routes({
            let $handler = $crate::http::boxed::boxed($handler);
            utoipa_axum::routes!($handler)
        }))+
    };
}
#[doc(hidden)]
pub use handler_routes as handlers;
