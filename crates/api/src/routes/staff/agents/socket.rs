//! The staff WebSocket, which carries many sessions and the agent's state and offers.

use axum::extract::ws::WebSocketUpgrade;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::Seq;

use crate::http::Params;
use crate::live::connection::{Client, serve};
use crate::live::socket::accept;
use crate::policy::Caller;
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![socket]
}

/// Open the agent WebSocket
///
/// Carries offers, state, and every session that the agent handles or monitors. Integrations may use it too;
/// they receive no offers. `watches` is the number of `watch` frames that the client sends first, one for
/// each conversation that it has partly loaded. The agent's feed starts after them and sends the other
/// conversations from their first event.
#[utoipa::path(get, path = "/v1/agents/me/ws", tag = "agents", params(("watches" = Option<usize>, Query)),
    responses((status = 101, description = "WebSocket"), (status = 426, description = "not_a_websocket")))]
async fn socket(
    state: SharedState,

    caller: Caller,
    params: Params,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Result<Response, Problem> {
    let upgrade = upgrade.map_err(|_| Code::UpgradeRequired)?;
    let watches = params.number("watches")?.unwrap_or(0);
    let client = Client::for_staff(&caller, watches)?;
    Ok(accept(upgrade, state.0, move |socket, state| serve(Box::new(socket), state, client, Seq(0))))
}
