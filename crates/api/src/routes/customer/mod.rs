//! The public API, with which customers use their own session: one module per resource. The staff API shares
//! some of their functions.

pub(crate) mod articles;
pub(crate) mod current;
mod events;
pub mod files;
pub(super) mod notifications;
mod rating;
mod services;
pub mod sessions;
mod socket;

use crate::http::Surface;
use crate::resource::Routes;

/// The routes of the public API.
pub fn routes() -> Routes {
    services::routes()
        .merge(articles::routes())
        .merge(sessions::routes())
        .merge(current::routes())
        .merge(events::routes())
        .merge(socket::routes())
        .merge(files::routes())
        .merge(notifications::routes())
        .merge(rating::routes())
        .merge(crate::acts::routes(Surface::Public))
}
