//! The admin API under `/v1/admin`: one module per resource. It covers all units. [`guard`] requires the role
//! admin for every path under the prefix, so handlers do not check roles. The staff and ops listeners serve it;
//! the public listener and edges do not.

mod access_export;
mod agents;
pub mod audit;
pub mod config;
mod contacts;
mod extract;
pub mod guard;
mod import;
pub mod integrations;
pub mod privacy;
mod records;
pub mod store;

pub use extract::{DryRun, IdempotencyKey, LargeBody, RawBody};
pub use holdfast_api_types::errors::conversions::unavailable;
use utoipa_axum::router::OpenApiRouter;

use crate::resource::Routes;

/// The routes of both listeners. They are described in the staff listener's OpenAPI document.
pub fn routes() -> Routes {
    OpenApiRouter::new()
        // One line per resource.
        .merge(agents::routes())
        .merge(audit::routes())
        .merge(import::routes())
        .merge(config::routes())
        .merge(privacy::routes())
        .merge(integrations::routes())
        .merge(access_export::routes())
        .merge(contacts::routes())
}

/// The routes that only the ops listener serves. They are described in its OpenAPI document.
pub fn ops_routes() -> Routes {
    OpenApiRouter::new()
        .merge(config::ops_routes())
        .merge(super::staff::knowledge::ops_routes())
        // One line per resource.
        .merge(privacy::ops_routes())
        .merge(store::routes())
        .merge(records::routes())
}

/// Whether a path belongs to the admin API.
#[must_use]
pub fn is_admin_path(path: &str) -> bool {
    path.strip_prefix("/v1/admin").is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
