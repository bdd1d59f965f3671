//! `GET /v1/board`: the live board.

use axum::response::Response;
use holdfast_api_types::responses::board::Board;

use crate::policy::Caller;
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![show]
}

/// Get queues, agents and active conversations
///
/// Supervisors see everything in their units. Agents see the figures of their queues, themselves and their
/// own conversations. To receive changes on the staff socket, send `{"op":"follow","what":"board"}`.
#[utoipa::path(get, path = "/v1/board", tag = "board", responses((status = 200, body = Board)))]
async fn show(caller: Caller) -> Response {
    caller.board().await
}
