//! An action whose receiver is a tool of an MCP server.

use holdfast_config::center::integrations::McpServer;
use holdfast_conversation::session::event::RESULT_BYTES_MAX;

use super::{Attempt, Reply};
use crate::outbound::mcp::{Connection, response};
use crate::outbound::{Failure, http};

pub(super) async fn call(attempt: &Attempt<'_>, server: &McpServer) -> Result<Reply, Failure> {
    let Attempt { shared, action, .. } = *attempt;
    let mut connection = Connection::open(shared, server).await?;
    let tool = action.tool.as_deref().unwrap_or(attempt.name);
    let post = connection.tool_call(tool, action.parameters.json(), attempt.arguments, attempt.id)?;
    let mut response = attempt.send(post).await?;
    let status = response.status();
    let message = response::read(&mut response, connection.last_id).await;
    let result = message.and_then(response::Message::tool_result);
    let (is_ok, mut text) = match result {
        result if status.is_success() => result?,
        Ok((_, text)) if attempt.is_rejection(status.as_u16()) => (false, text),
        _ if attempt.is_rejection(status.as_u16()) => (false, format!("HTTP {}", status.as_u16())),
        _ => {
            let retry_after = http::retry_after(response.headers(), shared.runtime.now());
            return Err(Failure::Http { status: status.as_u16(), code: None, retry_after });
        }
    };
    // More than is stored, so that masking sees the whole of a value at the cut.
    text.truncate(text.floor_char_boundary(2 * RESULT_BYTES_MAX));
    Ok(if is_ok { Reply::Ok(text) } else { Reply::Refused(text) })
}
