//! Reads the response to a JSON-RPC request, which is a JSON body or one event of a stream.

use reqwest::header::CONTENT_TYPE;
use serde_json::Value;

use crate::Failure;
use crate::http::{self, RESPONSE_BYTES_MAX};

/// The errors that a retry would repeat: those of JSON-RPC for an invalid request, and those of MCP for wrong
/// headers, a missing capability, an unknown revision and a sign-in.
const PERMANENT_ERRORS: [i64; 8] = [-32700, -32600, -32601, -32602, -32020, -32021, -32022, -32042];

/// A JSON-RPC response.
#[derive(Debug, PartialEq, Eq)]
pub enum RpcResponse {
    Result(Value),
    /// The error for a request that the server did not read has no id.
    Error {
        code: i64,
        text: String,
        has_id: bool,
    },
}

impl RpcResponse {
    /// `None` for a notification, a request of the server, or the response to another request.
    fn parse(json: &[u8], id: u64) -> Option<Self> {
        let mut message: Value = serde_json::from_slice(json).ok()?;
        if message["id"] == id && message["result"].is_object() {
            return Some(Self::Result(message["result"].take()));
        }
        let has_id = message["id"] == id;
        let code = message["error"]["code"].as_i64().filter(|_| has_id || message["id"].is_null())?;
        let text = message["error"]["message"].as_str().unwrap_or_default().to_owned();
        Some(Self::Error { code, text, has_id })
    }

    /// Whether the tool succeeded, and the text of its result or of its error.
    ///
    /// # Errors
    /// The result is invalid, or the error is worth a retry and `may_retry` is set.
    pub fn tool_result(self, may_retry: bool) -> Result<(bool, String), Failure> {
        let result = match self {
            Self::Result(result) => result,
            Self::Error { code, .. } if may_retry && !PERMANENT_ERRORS.contains(&code) => {
                return Err(Failure::Unavailable(format!("MCP error {code}")));
            }
            Self::Error { text, .. } => return Ok((false, text)),
        };
        let (content, structured) = (result["content"].as_array(), &result["structuredContent"]);
        match result["resultType"].as_str() {
            Some("input_required") => {
                Ok((false, "The tool needs input that Holdfast cannot give.".to_owned()))
            }
            None | Some("complete") if content.is_some() || !structured.is_null() => {
                let parts = content.into_iter().flatten();
                let mut texts: Vec<_> = parts
                    .filter_map(|part| part["text"].as_str().or(part["resource"]["text"].as_str()))
                    .collect();
                let json = structured.to_string();
                if !structured.is_null() && !is_repeated_in(&texts, structured) {
                    texts.push(&json);
                }
                Ok((result["isError"] != true, texts.join("\n")))
            }
            _ => Err(Failure::invalid_response("a tool's result must be complete and have `content`")),
        }
    }
}

/// Whether the texts hold all of a structured result. The Python SDK wraps a value that is not an object in
/// `result`, and sends each item of a list as a text.
fn is_repeated_in(texts: &[&str], structured: &Value) -> bool {
    let is_text_of = |text: &str, value: &Value| {
        value == text || serde_json::from_str::<Value>(text).is_ok_and(|parsed| parsed == *value)
    };
    let wrapped =
        structured.as_object().filter(|fields| fields.len() == 1).and_then(|fields| fields.get("result"));
    let items =
        wrapped.and_then(Value::as_array).filter(|items| !texts.is_empty() && items.len() == texts.len());
    texts.iter().any(|text| wrapped.into_iter().chain([structured]).any(|value| is_text_of(text, value)))
        || items.is_some_and(|items| texts.iter().zip(items).all(|(text, item)| is_text_of(text, item)))
}

/// Finds a response in server-sent events.
#[derive(Default)]
pub struct EventStream {
    line: Vec<u8>,
    data: Vec<u8>,
    follows_carriage_return: bool,
}

impl EventStream {
    /// Takes the next bytes, and returns the response to request `id` once its event is complete.
    pub fn push(&mut self, bytes: &[u8], id: u64) -> Option<RpcResponse> {
        for &byte in bytes {
            let is_end_of_pair =
                std::mem::replace(&mut self.follows_carriage_return, byte == b'\r') && byte == b'\n';
            match byte {
                _ if is_end_of_pair => {}
                b'\r' | b'\n' if self.line.is_empty() => {
                    if let Some(message) = RpcResponse::parse(&std::mem::take(&mut self.data), id) {
                        return Some(message);
                    }
                }
                b'\r' | b'\n' => {
                    if let Some(data) = std::mem::take(&mut self.line).strip_prefix(b"data:") {
                        self.data.extend(data.iter().chain(b"\n"));
                    }
                }
                _ => self.line.push(byte),
            }
        }
        None
    }
}

/// Reads up to the response to request `id`. A server may keep its stream open after that.
pub(crate) async fn read(response: &mut reqwest::Response, id: u64) -> Result<RpcResponse, Failure> {
    let too_large = || Failure::InvalidResponse(format!("the body exceeds {RESPONSE_BYTES_MAX} bytes"));
    let content_type = response.headers().get(CONTENT_TYPE);
    if !content_type.is_some_and(|value| value.as_bytes().starts_with(b"text/event-stream")) {
        let body = http::read_body(response).await.map_err(http::network_failure)?.ok_or_else(too_large)?;
        return RpcResponse::parse(&body, id)
            .ok_or_else(|| Failure::invalid_response("expected a JSON-RPC response"));
    }
    let (mut stream, mut bytes) = (EventStream::default(), 0);
    while let Some(chunk) = response.chunk().await.map_err(http::network_failure)? {
        bytes += chunk.len();
        if bytes > RESPONSE_BYTES_MAX {
            return Err(too_large());
        }
        if let Some(message) = stream.push(&chunk, id) {
            return Ok(message);
        }
    }
    Err(Failure::Unavailable("the event stream ended without a response".to_owned()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_response_is_found_among_other_events_however_the_stream_is_split() {
        let events = ": ping\n\nid: 1\ndata:\n\ndata: {\"id\": 7, \"method\": \"ping\"}\n\n\
                      data: {\"id\": 6, \"result\": {}}\n\nevent: message\ndata: {\"id\": 7,\ndata:\"result\": {\"a\": \"ü\"}}\n\n";
        for line_end in ["\n", "\r\n", "\r"] {
            let events = events.replace('\n', line_end);
            for size in 1..=events.len() {
                let mut stream = EventStream::default();
                let found = events.as_bytes().chunks(size).find_map(|chunk| stream.push(chunk, 7));
                assert_eq!(found, Some(RpcResponse::Result(json!({ "a": "ü" }))));
            }
        }
    }

    #[test]
    fn a_result_is_its_text_and_what_only_its_structure_has() {
        let of = |result: Value| RpcResponse::Result(result).tool_result(true).ok();
        let text =
            json!([{ "type": "text", "text": "a" }, { "type": "image" }, { "type": "text", "text": "b" }]);
        assert_eq!(of(json!({ "content": text })), Some((true, "a\nb".to_owned())));
        assert_eq!(of(json!({ "content": text, "isError": true })), Some((false, "a\nb".to_owned())));
        assert_eq!(of(json!({ "content": [], "structuredContent": [1] })), Some((true, "[1]".to_owned())));
        for (structured, expected) in [
            (json!({ "orders": [7] }), "a\nb\n{\"orders\":[7]}"),
            (json!({ "result": "a" }), "a\nb"),
            (json!({ "result": ["a", "b"] }), "a\nb"),
        ] {
            assert_eq!(of(json!({ "content": text, "structuredContent": structured })).unwrap().1, expected);
        }
        assert!(of(json!({ "resultType": "input_required" })).is_some_and(|(is_ok, _)| !is_ok));
        assert_eq!([of(json!({})), of(json!({ "resultType": "task", "content": [] }))], [None, None]);
        let error =
            |code| RpcResponse::Error { code, text: "no".to_owned(), has_id: true }.tool_result(true).ok();
        assert_eq!([error(-32602), error(-32603)], [Some((false, "no".to_owned())), None]);
    }
}
