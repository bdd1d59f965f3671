//! The customer's WebSocket, which carries one session.

use axum::extract::ws::WebSocketUpgrade;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};

use crate::http::Params;
use crate::live::connection::{Client, serve};
use crate::live::socket::accept;
use crate::policy::Customer;
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![socket]
}

/// Open the session WebSocket
///
/// Browsers pass the subprotocols `holdfast.v1, bearer.TOKEN`. `from` is the last seq that the caller has.
#[utoipa::path(get, path = "/v1/sessions/{session}/ws", tag = "reading",
    params(("from" = Option<u64>, Query),
        ("background" = Option<bool>, Query, description = "The client does not show the conversation.")),
    responses((status = 101, description = "WebSocket"), (status = 426, description = "not_a_websocket")))]
async fn socket(
    state: SharedState,
    caller: Customer,
    params: Params,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Result<Response, Problem> {
    let upgrade = upgrade.map_err(|_| Code::UpgradeRequired)?;
    let from = params.resume_seq()?;
    let client = Client {
        principal: caller.follower_principal(&params)?,
        only_session: Some(caller.session),
        agent: None,
        grant: None,
        recipient: caller.recipient.map(Box::new),
        expires_at: Some(caller.expires_at),
    };
    Ok(accept(upgrade, state.0, move |socket, state| serve(Box::new(socket), state, client, from)))
}
