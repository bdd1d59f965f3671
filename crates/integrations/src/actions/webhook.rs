//! An action whose receiver is a webhook: a signed `action.call` request.

use holdfast_config::center::integrations::Webhook;
use holdfast_domain::session::event::RESULT_BYTES_MAX;

use super::{ActionReply, Attempt};
use crate::http::{self, Post};
use crate::{Failure, signature};

/// More than is stored, so that masking sees the whole of a value at the cut.
const READ_BYTES_MAX: usize = 2 * RESULT_BYTES_MAX;

pub(super) async fn call(attempt: &Attempt<'_>, webhook: &Webhook) -> Result<ActionReply, Failure> {
    let post = || -> Result<Post, Failure> {
        let post = Post::json(http::parse_url(&webhook.url)?, attempt.body);
        signature::sign_with_id(attempt.id, attempt.shared.runtime.now(), post, &webhook.secrets)
    };
    let mut response = attempt.send(post()?).await?;
    let status = response.status().as_u16();
    let text = read_body_prefix(&mut response).await?;
    if response.status().is_success() {
        return Ok(ActionReply::Ok(text));
    }
    if attempt.is_rejection(status) {
        return Ok(ActionReply::Rejected(if text.is_empty() { format!("HTTP {status}") } else { text }));
    }
    Err(http::status_failure(attempt.shared, &post()?, status, response.headers(), text.as_bytes()))
}

async fn read_body_prefix(response: &mut reqwest::Response) -> Result<String, Failure> {
    let mut body = Vec::new();
    while body.len() < READ_BYTES_MAX
        && let Some(chunk) = response.chunk().await.map_err(http::network_failure)?
    {
        body.extend_from_slice(&chunk[..chunk.len().min(READ_BYTES_MAX - body.len())]);
    }
    Ok(String::from_utf8_lossy(&body).into_owned())
}
