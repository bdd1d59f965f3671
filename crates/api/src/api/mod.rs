//! The public API, with which customers use their own session: one module per resource. The staff API shares
//! some of their functions.

pub(super) mod current;
mod events;
pub mod files;
pub(super) mod notifications;
pub mod ops;
mod rating;
mod services;
pub mod sessions;
mod socket;
pub mod stream;

use super::http::layers::Surface;
use super::resource::Routes;

/// The routes of the public API.
pub fn routes() -> Routes {
    services::routes()
        .merge(sessions::routes())
        .merge(current::routes())
        .merge(events::routes())
        .merge(socket::routes())
        .merge(files::routes())
        .merge(notifications::routes())
        .merge(rating::routes())
        .merge(super::acts::routes(Surface::Public))
}
