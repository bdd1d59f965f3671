//! An action whose receiver is a tool of an MCP server.

use holdfast_config::center::integrations::McpServer;
use holdfast_domain::session::event::RESULT_BYTES_MAX;

use super::{ActionReply, Attempt};
use crate::mcp::Connection;
use crate::mcp::response::{self, RpcResponse};
use crate::{Failure, http};

/// The SDKs also send these statuses for some errors that a tool raises.
const TOOL_ERROR_STATUSES: [u16; 2] = [400, 404];

/// Only a rejection by the transport proves that the tool did not run. A tool can cause any JSON-RPC error.
pub(super) async fn call(attempt: &Attempt<'_>, server: &McpServer) -> Result<ActionReply, Failure> {
    let Attempt { shared, action, .. } = *attempt;
    let mut connection = Connection::open(shared, server).await?;
    let tool = action.tool.as_deref().unwrap_or(attempt.name);
    let post = connection.tool_call(tool, action.parameters.json(), attempt.arguments, attempt.id)?;
    let mut response = attempt.send(post).await?;
    let (is_success, status) = (response.status().is_success(), response.status().as_u16());
    let message = response::read(&mut response, connection.last_request_id).await;
    let is_unread = matches!(message, Ok(RpcResponse::Error { has_id: false, .. }));
    let result = message.and_then(|message| message.tool_result(action.effect.may_resend()));
    // More than is stored, so that masking sees the whole of a value at the cut.
    let cut = |text: String| text[..text.floor_char_boundary(2 * RESULT_BYTES_MAX)].to_owned();
    if is_success {
        return result.map(
            |(is_ok, text)| if is_ok { ActionReply::Ok(cut(text)) } else { ActionReply::Failed(cut(text)) },
        );
    }
    if !attempt.is_rejection(status) {
        let retry_after = http::retry_after(response.headers(), shared.runtime.now());
        return Err(Failure::Http { status, code: None, retry_after, reason: Box::default() });
    }
    let text = result.map_or_else(|_| format!("HTTP {status}"), |(_, text)| cut(text));
    Ok(if is_unread || !TOOL_ERROR_STATUSES.contains(&status) {
        ActionReply::Rejected(text)
    } else {
        ActionReply::Failed(text)
    })
}
