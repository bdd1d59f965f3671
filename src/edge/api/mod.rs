//! The public API, with which customers use their own session: one module per resource. The staff API shares
//! some of their functions.

mod events;
pub mod files;
pub mod ops;
mod services;
pub mod sessions;
mod socket;
pub mod stream;
pub mod writes;

use utoipa_axum::routes;

use super::resource::Routes;

/// The routes of the public API.
pub fn routes() -> Routes {
    services::routes()
        .merge(sessions::routes())
        .merge(events::routes())
        .merge(socket::routes())
        .merge(files::routes())
        .routes(routes!(writes::send))
        .routes(routes!(writes::notice))
        .routes(routes!(writes::typing))
        .routes(routes!(writes::data))
        .routes(routes!(writes::leave))
        .routes(routes!(writes::close))
}
