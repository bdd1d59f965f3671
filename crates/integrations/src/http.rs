//! One HTTP attempt: sends a POST, reads a bounded response, and turns an error status into a [`Failure`].

use std::time::Duration;

use holdfast_base::types::Time;
use reqwest::Url;
use reqwest::header::{CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue, RETRY_AFTER};
use serde_json::Value;

use crate::http_client::{LazyClient, describe_error};
use crate::{Failure, Shared};

pub(super) const RESPONSE_BYTES_MAX: usize = 1024 * 1024;
const ERROR_CODE_BYTES_MAX: usize = 48;
/// Where OpenAI, Google, OAuth servers, Rasa and others put the error code, most specific first.
const ERROR_CODE_POINTERS: [&str; 7] =
    ["/error/code", "/error/status", "/error/type", "/error", "/code", "/reason", "/type"];

const ERROR_MESSAGE_POINTERS: [&str; 5] =
    ["/error/message", "/0/error/message", "/error", "/message", "/detail"];
const ERROR_MESSAGE_CHARS: usize = 500;

pub(super) struct Post {
    pub(super) url: Url,
    pub(super) headers: HeaderMap,
    pub(super) body: String,
}

/// A 2xx response.
pub(super) struct Response {
    pub(super) status: u16,
    /// `None` if it exceeds [`RESPONSE_BYTES_MAX`].
    body: Option<Vec<u8>>,
}

impl Post {
    pub(super) fn new(url: Url, content_type: &'static str, body: String) -> Self {
        let headers = [(CONTENT_TYPE, HeaderValue::from_static(content_type))].into_iter().collect();
        Self { url, headers, body }
    }

    pub(super) fn json(url: Url, body: &Value) -> Self {
        Self::new(url, "application/json", body.to_string())
    }

    pub(super) fn with_header(mut self, name: &str, value: &str) -> Result<Self, Failure> {
        let invalid = || Failure::InvalidRequest(format!("the `{name}` header contains invalid characters"));
        let mut value = HeaderValue::from_str(value).map_err(|_| invalid())?;
        value.set_sensitive(true);
        self.headers.insert(HeaderName::from_bytes(name.as_bytes()).map_err(|_| invalid())?, value);
        Ok(self)
    }

    fn contains(&self, text: &str) -> bool {
        let headers = self.headers.values().filter_map(|value| value.to_str().ok());
        headers.chain([self.url.as_str(), self.body.as_str()]).any(|part| part.contains(text))
    }
}

impl Response {
    pub(super) fn body(&self) -> Result<&[u8], Failure> {
        let too_large = || Failure::InvalidResponse(format!("the body exceeds {RESPONSE_BYTES_MAX} bytes"));
        self.body.as_deref().ok_or_else(too_large)
    }
}

pub(super) fn parse_url(url: &str) -> Result<Url, Failure> {
    Url::parse(url).map_err(|error| Failure::InvalidRequest(format!("invalid URL: {error}")))
}

/// Appends `path` to the URL's path, unless it already ends with it, and keeps the query.
pub(super) fn endpoint(base: &str, path: &str) -> Result<Url, Failure> {
    let mut url = parse_url(base)?;
    let prefix = url.path().trim_end_matches('/');
    let joined = format!("{}{path}", prefix.strip_suffix(path).unwrap_or(prefix));
    url.set_path(&joined);
    Ok(url)
}

pub(super) fn parse_json(body: &[u8]) -> Result<Value, Failure> {
    serde_json::from_slice(body).map_err(|error| Failure::invalid_json(&error))
}

/// Has no timeout of its own: the retry loop cancels it.
pub(super) async fn send(shared: &Shared, post: Post) -> Result<Response, Failure> {
    let mut response = send_for_head(shared, &post).await?;
    let status = response.status();
    let body = read_body(&mut response).await;
    if status.is_success() {
        return Ok(Response { status: status.as_u16(), body: body.map_err(network_failure)? });
    }
    let body = body.ok().flatten().unwrap_or_default();
    Err(status_failure(shared, &post, status.as_u16(), response.headers(), &body))
}

/// Sends a request, and returns the head of its response, whatever the status is.
pub(super) async fn send_for_head(shared: &Shared, post: &Post) -> Result<reqwest::Response, Failure> {
    send_with_client(&shared.client, post).await
}

pub(super) async fn send_with_client(client: &LazyClient, post: &Post) -> Result<reqwest::Response, Failure> {
    let client = client.get().map_err(|error| Failure::InvalidRequest(error.to_string()))?;
    let request = client.post(post.url.clone()).headers(post.headers.clone()).body(post.body.clone());
    request.send().await.map_err(network_failure)
}

pub(super) fn network_failure(error: reqwest::Error) -> Failure {
    if error.is_connect() {
        Failure::NotConnected(describe_error(error))
    } else {
        Failure::Unavailable(describe_error(error))
    }
}

pub(super) fn status_failure(
    shared: &Shared,
    post: &Post,
    status: u16,
    headers: &HeaderMap,
    body: &[u8],
) -> Failure {
    let retry_after = retry_after(headers, shared.runtime.now());
    let json: Value = serde_json::from_slice(body).unwrap_or_default();
    let reason = Box::new(error_message(post, &json).into());
    Failure::Http { status, code: error_code(post, headers, &json), retry_after, reason }
}

/// The service's message, without the request's credentials.
fn error_message(post: &Post, json: &Value) -> String {
    let message = ERROR_MESSAGE_POINTERS.iter().find_map(|pointer| json.pointer(pointer)?.as_str());
    let headers = post.headers.values().filter(|value| value.is_sensitive());
    let in_headers = headers.filter_map(|value| value.to_str().ok()?.rsplit(' ').next());
    let in_query = post.url.query().into_iter().flat_map(|query| query.split('&'));
    let in_url = in_query.filter_map(|pair| Some(pair.split_once('=')?.1)).chain(post.url.password());
    let secrets = in_headers.chain(in_url).filter(|secret| !secret.is_empty());
    let message =
        secrets.fold(message.unwrap_or_default().to_owned(), |text, secret| text.replace(secret, "…"));
    message.chars().take(ERROR_MESSAGE_CHARS).collect()
}

pub(super) async fn read_body(response: &mut reqwest::Response) -> reqwest::Result<Option<Vec<u8>>> {
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await? {
        if body.len() + chunk.len() > RESPONSE_BYTES_MAX {
            return Ok(None);
        }
        body.extend_from_slice(&chunk);
    }
    Ok(Some(body))
}

/// The service's error code. Error messages quote keys and prompts, so only an identifier that does not occur
/// in the request is taken, and the name of the rejected field.
fn error_code(post: &Post, headers: &HeaderMap, json: &Value) -> Option<String> {
    let amazon = headers.get("x-amzn-errortype").and_then(|value| value.to_str().ok()?.split(':').next());
    let in_body = ERROR_CODE_POINTERS.iter().filter_map(|pointer| json.pointer(pointer)?.as_str());
    let is_identifier = |code: &str| {
        code.len() <= ERROR_CODE_BYTES_MAX
            && code.starts_with(|c: char| c.is_ascii_alphabetic())
            && code.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte))
    };
    let code = amazon.into_iter().chain(in_body).find(|code| is_identifier(code) && !post.contains(code))?;
    let is_field = |path: &&str| {
        is_identifier(&path.replace(['[', ']'], "")) && !path.contains(|c: char| c == '-' || c.is_uppercase())
    };
    let field = json["error"]["param"].as_str().filter(is_field);
    Some(field.map_or_else(|| code.to_owned(), |field| format!("{code} in {field}")))
}

/// Reads `retry-after-ms`, or else `Retry-After` as seconds or as an HTTP date.
pub(super) fn retry_after(headers: &HeaderMap, now: Time) -> Option<Duration> {
    let header = |name: &str| headers.get(name)?.to_str().ok().map(str::trim);
    let number = |text: &str, per_second: f64| {
        Duration::try_from_secs_f64(text.parse::<f64>().ok()? / per_second).ok()
    };
    let date = |text: &str| {
        let at = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(text).ok()?;
        Some(Duration::from_millis(u64::try_from(at.as_millisecond()).ok()?.saturating_sub(now.0)))
    };
    header("retry-after-ms").and_then(|text| number(text, 1_000.0)).or_else(|| {
        let text = header(RETRY_AFTER.as_str())?;
        number(text, 1.0).or_else(|| date(text))
    })
}
