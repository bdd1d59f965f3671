//! The webhook routes of messaging providers, and the status of channels for staff.
//!
//! | Module | Purpose |
//! |---|---|
//! | `webhook` | Reads and verifies a provider's request, and responds before its deadline |
//! | `batch` | Assigns the events to channels and submits them, in order per address |
//! | `sharing` | Decides which customers another system serves, and forwards their events |
//! | `status` | `GET /v1/channels` |

mod batch;
mod sharing;
pub mod status;
mod webhook;

use std::sync::Arc;

use axum::Router;
use axum::routing::{get, post};
use holdfast_integrations::channels::Channels;
use holdfast_shard_api::StaffRouter;
use holdfast_store::rows::Rows;

use crate::policy::ApiState;
use crate::policy::files::import::ChannelFiles;

/// The routes that providers call. Their bodies are the providers' own, so OpenAPI does not describe them.
pub(crate) fn webhook_routes() -> Router<Arc<ApiState>> {
    Router::new()
        .route("/channels/{name}", get(webhook::handle).post(webhook::handle))
        // Apple appends this segment to the registered URL.
        .route("/channels/{name}/message", post(webhook::handle))
}

/// Starts the channels of a node.
pub fn start(state: &Arc<ApiState>, router: Arc<dyn StaffRouter>, rows: Arc<dyn Rows>) -> Arc<Channels> {
    state.node_router.get_or_init(|| router.clone());
    let file_host = Box::new(ChannelFiles(Arc::downgrade(state)));
    let create = || Channels::new(state.runtime.clone(), router, rows, state.files.clone(), file_host);
    state.channels.get_or_init(create).clone()
}
