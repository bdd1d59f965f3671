//! The staff API, for agents, supervisors and integrations: one module per resource. Handlers get their
//! data from [`crate::policy`].

pub(super) mod agents;
mod board;
pub(super) mod contacts;
pub(super) mod follow_ups;
pub(super) mod inbox;
pub(super) mod knowledge;
pub mod records;
pub(super) mod responses;
pub(crate) mod sessions;
pub mod sign_in;
pub mod statistics;
mod tags;
mod threads;
mod webhooks;
mod workbins;

use super::admin;
use crate::http::Surface;
use crate::resource::Routes;

pub use sessions::redact::replay_redaction;

/// The routes of the staff API.
pub fn routes() -> Routes {
    sign_in::routes()
        .merge(admin::routes())
        .merge(agents::routes())
        .merge(board::routes())
        .merge(super::providers::status::routes())
        .merge(sessions::routes())
        .merge(contacts::routes())
        .merge(follow_ups::routes())
        .merge(inbox::routes())
        .merge(records::routes())
        .merge(statistics::routes())
        .merge(knowledge::routes())
        .merge(tags::routes())
        .merge(threads::routes())
        .merge(webhooks::routes())
        .merge(workbins::routes())
        .merge(responses::routes())
        .merge(crate::acts::routes(Surface::Staff))
}
