//! The headers in which revision 2026-07-28 repeats parts of a call, so that gateways can route it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_api_types::bot_turn::plain;
use serde_json::Value;

use crate::Failure;
use crate::http::Post;

const ENCODED: &str = "=?base64?";

/// Text that a header would not preserve is sent in Base64.
pub(super) fn encode(text: &str) -> String {
    let is_printable = text.bytes().all(|byte| matches!(byte, b' '..=b'~'));
    if is_printable && text.trim() == text && !text.starts_with(ENCODED) {
        text.to_owned()
    } else {
        format!("{ENCODED}{}?=", STANDARD.encode(text))
    }
}

/// Adds a header for each argument whose schema has `x-mcp-header`.
pub(super) fn add_arguments(mut post: Post, schema: &Value, value: &Value) -> Result<Post, Failure> {
    if let Some(name) = schema["x-mcp-header"].as_str()
        && matches!(value, Value::String(_) | Value::Number(_) | Value::Bool(_))
    {
        return post.header(&format!("mcp-param-{name}"), &encode(&plain(value)));
    }
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        post = add_arguments(post, property, &value[name])?;
    }
    Ok(post)
}
