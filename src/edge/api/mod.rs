//! The public API: what customers do with their own session. Every handler parses, calls the router and renders; the
//! helpers that staff use in the same way are in `ops`.

pub mod events;
pub mod files;
pub mod ops;
pub mod services;
pub mod sessions;
pub mod stream;
pub mod writes;
pub mod ws;

use std::sync::Arc;

use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::ApiState;

/// The routes of the public API, with their description.
#[must_use]
pub fn routes() -> OpenApiRouter<Arc<ApiState>> {
    OpenApiRouter::new()
        .routes(routes!(services::show))
        .routes(routes!(sessions::create))
        .routes(routes!(sessions::join))
        .routes(routes!(sessions::show))
        .routes(routes!(sessions::renew))
        .routes(routes!(writes::send))
        .routes(routes!(writes::notice))
        .routes(routes!(writes::typing))
        .routes(routes!(writes::data))
        .routes(routes!(writes::leave))
        .routes(routes!(writes::close))
        .routes(routes!(files::limits, files::upload))
        .routes(routes!(files::link, files::remove))
        .routes(routes!(files::download))
        .routes(routes!(events::events))
        .routes(routes!(events::transcript))
        .routes(routes!(ws::socket))
}
