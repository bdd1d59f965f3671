//! A flow's `call` step: a signed POST, and the values that the flow keeps from the response.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_api_types::bot_turn::userdata_value;
use holdfast_config::center::integrations::Webhook;
use holdfast_shard_api::outbound::OutboundResult;
use serde_json::{Value, json};

use crate::http::{self, Post};
use crate::{Failure, RequestContext, signature};

/// After the chat a call is retried for hours, and one stalled attempt must not use up all of that time.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(600);

pub(super) async fn call(
    context: &RequestContext<'_>,
    webhook: &Webhook,
    data: &BTreeMap<String, String>,
    response_paths: &BTreeMap<String, String>,
) -> Result<OutboundResult, Failure> {
    let name = &context.destination.name;
    let request = context.request;
    let body = json!({
        "type": "flow.call", "call": name, "session": request.session.to_string(),
        "service": request.service, "data": data,
    });
    let attempt = || async {
        let post = Post::json(http::parse_url(&webhook.url)?, &body);
        http::send(context.shared, signature::sign(context, post, &webhook.secrets)?).await
    };
    let response = context.retry(ATTEMPT_TIMEOUT, attempt).await?;
    if response_paths.is_empty() {
        return Ok(OutboundResult::Done(BTreeMap::new()));
    }
    // The receiver has acted on the call, so the result is `ok` whatever the body is.
    let json = response.body().and_then(http::parse_json).unwrap_or_else(|failure| {
        tracing::warn!(outside = name, session = %request.session, error = %failure, "cannot read the `keep` values of a call");
        Value::Null
    });
    Ok(OutboundResult::Done(
        response_paths.iter().map(|(key, path)| (key.clone(), value_at(&json, path))).collect(),
    ))
}

/// The value at a dotted path; empty if there is none.
fn value_at(json: &Value, path: &str) -> String {
    let found = path.split('.').try_fold(json, |value, key| match value {
        Value::Array(items) => items.get(key.parse::<usize>().ok()?),
        other => other.get(key),
    });
    found.map(userdata_value).unwrap_or_default()
}
