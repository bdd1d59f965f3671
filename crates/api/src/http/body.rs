//! Reads JSON bodies within a size limit. Each error identifies the invalid field or line. A body is never
//! logged.

use axum::extract::{FromRequest, Request};
use axum::http::{HeaderMap, header};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::REQUEST_BYTES_MAX;
use holdfast_text::normalize::did_you_mean;
use serde::de::DeserializeOwned;

use super::buffer;
use super::json_limits::JsonLimits;

/// The body of a request. A missing body is parsed as an empty object.
#[derive(Debug)]
pub struct Body<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Body<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &S) -> Result<Self, Problem> {
        read_json(request, REQUEST_BYTES_MAX).await.map(Self)
    }
}

/// Reads a JSON body of at most `limit` bytes.
pub async fn read_json<T: DeserializeOwned>(request: Request, limit: usize) -> Result<T, Problem> {
    let json = is_json(request.headers());
    let bytes = buffer::read(request.into_body(), limit).await?;
    decode(&bytes, json, JsonLimits::DEFAULT)
}

/// Parses a body that has been read. `json` is the result of [`is_json`].
pub fn decode<T: DeserializeOwned>(bytes: &[u8], json: bool, limits: JsonLimits) -> Result<T, Problem> {
    if bytes.is_empty() {
        return parse(b"{}");
    }
    if !json {
        return Err(Code::MediaType.into());
    }
    limits.check(bytes)?;
    parse(bytes)
}

/// Parses JSON. On failure, the error describes the problem and gives its position.
pub fn parse<'de, T: serde::Deserialize<'de>>(bytes: &'de [u8]) -> Result<T, Problem> {
    if !std::str::from_utf8(bytes).is_ok_and(|text| !text.starts_with('\u{feff}')) {
        let detail = "The body must be UTF-8 without a byte order mark.".into();
        return Err(Problem { detail, ..Code::MalformedUtf8.into() });
    }
    let mut reader = serde_json::Deserializer::from_slice(bytes);
    let read = serde_path_to_error::deserialize(&mut reader).map_err(|error| {
        let path = error.path().to_string();
        reject(&path, error.inner())
    })?;
    reader.end().map_err(|error| reject(".", &error))?;
    Ok(read)
}

fn reject(path: &str, error: &serde_json::Error) -> Problem {
    let to_u32 = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
    let field = if path == "." { field_in_message(&error.to_string()) } else { Some(path.to_owned()) };
    Problem {
        detail: error_message(path, &error.to_string()).into(),
        field: field.map(Into::into),
        position: Some((to_u32(error.line()), to_u32(error.column()))),
        ..Code::MalformedJson.into()
    }
}

/// The error message for the client's developer. The message names the field. For an unknown field, the
/// message also suggests the closest known name.
fn error_message(path: &str, message: &str) -> String {
    let (message, position) = message.split_once(" at line ").unwrap_or((message, ""));
    let mut words = message.split('`').skip(1).step_by(2);
    if let Some(unknown) = words.next().filter(|_| message.starts_with("unknown ")) {
        let known: Vec<&str> = words.collect();
        let hint = did_you_mean(unknown, known.iter().copied());
        let stop = if hint.is_empty() { "." } else { "" };
        return format!("`{unknown}` is unknown{hint}{stop} Expected one of: {}", known.join(", "));
    }
    let prefix = if path == "." { String::new() } else { format!("`{path}`: ") };
    let position = if position.is_empty() { String::new() } else { format!(" (line {position})") };
    format!("{prefix}{message}{position}")
}

/// Extracts the field name from a serde message such as ``missing field `text` at line 1``.
fn field_in_message(message: &str) -> Option<String> {
    let rest = message.strip_prefix("missing field `").or_else(|| message.strip_prefix("unknown field `"))?;
    rest.split_once('`').map(|(field, _)| field.to_owned())
}

/// Whether the content type is JSON or absent.
pub fn is_json(headers: &HeaderMap) -> bool {
    let Some(kind) = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()) else {
        return true;
    };
    let kind = kind.split(';').next().unwrap_or_default().trim();
    kind.eq_ignore_ascii_case("application/json") || kind.to_ascii_lowercase().ends_with("+json")
}
