//! A buffered API request, the checks of its parameters, and the ways in which it can fail.

use std::ops::RangeInclusive;

use axum::body::Body;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, StatusCode};
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use serde_json::{Map, Value};

/// Why a provider does not deliver a message. Each provider has its own code for these.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    Unauthorized,
    NotFound,
    Invalid(String),
    Unreachable,
    OptedOut,
    WindowClosed,
    QuotaExceeded,
    Throttled,
    Unavailable,
}

impl Failure {
    pub(crate) fn detail(&self) -> &str {
        match self {
            Self::Unauthorized => "invalid credentials",
            Self::NotFound => "no such resource",
            Self::Invalid(detail) => detail,
            Self::Unreachable => "the recipient cannot be reached",
            Self::OptedOut => "the recipient has opted out",
            Self::WindowClosed => "the reply window is closed",
            Self::QuotaExceeded => "the reply quota is used up",
            Self::Throttled => "rate limit exceeded",
            Self::Unavailable => "temporarily unavailable",
        }
    }
}

pub(crate) struct Request {
    pub method: String,
    /// The URL without its query.
    pub url: String,
    /// The segments of the path after the first, which names the system.
    pub path: Vec<String>,
    pub query: Vec<(String, String)>,
    pub body: Bytes,
    /// The JSON body, or the fields of a form.
    pub params: Value,
    pub uploads: Vec<Upload>,
    headers: HeaderMap,
}

pub(crate) struct Upload {
    pub field: String,
    pub name: String,
    pub mime: String,
    pub data: Bytes,
}

impl Request {
    pub(crate) async fn read(head: Parts, body: Bytes) -> Result<Self, multer::Error> {
        let mut request = Self {
            method: head.method.to_string(),
            url: String::new(),
            path: head.uri.path().split('/').skip(2).map(str::to_owned).collect(),
            query: parse_form(head.uri.query().unwrap_or_default().as_bytes()),
            body,
            params: Value::Null,
            uploads: Vec::new(),
            headers: head.headers,
        };
        request.url = format!("http://{}{}", request.header("host"), head.uri.path());
        let content_type = request.header("content-type").to_owned();
        if content_type.starts_with("application/json") {
            request.params = serde_json::from_slice(&request.body).unwrap_or_default();
        } else if content_type.starts_with("application/x-www-form-urlencoded") {
            request.params = parse_form(&request.body).into_iter().collect();
        } else if let Ok(boundary) = multer::parse_boundary(&content_type) {
            request.read_multipart(boundary).await?;
        }
        Ok(request)
    }

    async fn read_multipart(&mut self, boundary: String) -> Result<(), multer::Error> {
        let body = futures_util::stream::iter([Ok::<_, std::io::Error>(self.body.clone())]);
        let mut parts = multer::Multipart::new(body, boundary);
        let mut fields = Map::new();
        while let Some(part) = parts.next_field().await? {
            let field = part.name().unwrap_or_default().to_owned();
            let mime = part.content_type().map(ToString::to_string).unwrap_or_default();
            if let Some(name) = part.file_name().map(str::to_owned) {
                self.uploads.push(Upload { field, name, mime, data: part.bytes().await? });
            } else {
                let text = part.text().await?;
                let object = serde_json::from_str(&text).ok().filter(Value::is_object);
                fields.insert(field, object.unwrap_or(Value::String(text)));
            }
        }
        self.params = Value::Object(fields);
        Ok(())
    }

    pub(crate) fn segments(&self) -> Vec<&str> {
        self.path.iter().map(String::as_str).collect()
    }

    /// Empty if it is absent.
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// Empty if it is absent.
    pub(crate) fn query(&self, name: &str) -> &str {
        self.query.iter().find(|(own, _)| own == name).map_or("", |(_, value)| value)
    }

    pub(crate) fn bearer(&self) -> &str {
        let (scheme, token) = self.header("authorization").split_once(' ').unwrap_or_default();
        if scheme.eq_ignore_ascii_case("bearer") { token } else { "" }
    }

    pub(crate) fn upload(&self, field: &str) -> Result<&Upload, Failure> {
        let found = self.uploads.iter().find(|upload| upload.field == field);
        found.ok_or_else(|| Failure::Invalid(format!("the file `{field}` is required")))
    }
}

pub(crate) fn parse_form(bytes: &[u8]) -> Vec<(String, String)> {
    form_urlencoded::parse(bytes).into_owned().collect()
}

pub(crate) fn is_loopback(url: &str) -> bool {
    let url = reqwest::Url::parse(url).ok().filter(|url| url.scheme() == "http");
    url.as_ref().and_then(reqwest::Url::host_str).is_some_and(|host| {
        matches!(host, "localhost" | "[::1]")
            || host.parse().is_ok_and(|ip: std::net::Ipv4Addr| ip.is_loopback())
    })
}

pub(crate) fn respond(status: u16, body: Value) -> Response {
    (StatusCode::from_u16(status).unwrap_or_default(), axum::Json(body)).into_response()
}

pub(crate) fn with_header(mut response: Response, name: &'static str, value: &str) -> Response {
    if let Ok(value) = HeaderValue::from_str(value) {
        response.headers_mut().insert(name, value);
    }
    response
}

/// Closes the connection. The body fails before the server has flushed the response head.
pub(crate) fn disconnect() -> Response {
    let failure = Err::<Bytes, _>(std::io::Error::other("simulated disconnect"));
    Response::new(Body::from_stream(futures_util::stream::iter([failure])))
}

pub(crate) fn authorize(valid: bool) -> Result<(), Failure> {
    if valid { Ok(()) } else { Err(Failure::Unauthorized) }
}

pub(crate) fn require(valid: bool, expected: &str) -> Result<(), Failure> {
    if valid { Ok(()) } else { Err(Failure::Invalid(expected.to_owned())) }
}

/// The required string at a JSON pointer, of at most `chars_max` characters.
pub(crate) fn required_text<'a>(
    value: &'a Value,
    pointer: &str,
    chars_max: usize,
) -> Result<&'a str, Failure> {
    let text = value.pointer(pointer).and_then(Value::as_str);
    let text = text.filter(|text| !text.trim().is_empty() && text.chars().count() <= chars_max);
    text.ok_or_else(|| Failure::Invalid(format!("{pointer} must be a string of 1 to {chars_max} characters")))
}

/// The same, but empty if it is absent.
pub(crate) fn optional_text<'a>(
    value: &'a Value,
    pointer: &str,
    chars_max: usize,
) -> Result<&'a str, Failure> {
    if value.pointer(pointer).is_none_or(|found| found == "") {
        Ok("")
    } else {
        required_text(value, pointer, chars_max)
    }
}

/// The array at a JSON pointer. An absent one is empty.
pub(crate) fn array_at<'a>(
    value: &'a Value,
    pointer: &str,
    length: RangeInclusive<usize>,
) -> Result<&'a [Value], Failure> {
    let items = value.pointer(pointer).map_or(Some(&[][..]), |found| found.as_array().map(Vec::as_slice));
    let items = items.filter(|items| length.contains(&items.len()));
    items.ok_or_else(|| Failure::Invalid(format!("{pointer} must be an array of {length:?} items")))
}

/// A string or a number as text; empty for anything else.
pub(crate) fn scalar_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string(),
        _ => String::new(),
    }
}
