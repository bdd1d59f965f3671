//! The error responses of the ops listener. They are `application/problem+json`, in the same shape as the
//! errors of the other APIs.

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use utoipa::ToSchema;

/// An error response. The body is boxed so that a `Result` with this error type stays small.
#[derive(Clone, Debug)]
pub struct Problem(Box<Body>);

/// An error. Branch on `code`.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = Problem)]
pub(super) struct Body {
    #[serde(rename = "type")]
    kind: String,
    title: &'static str,
    status: u16,
    code: &'static str,
    detail: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    findings: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    version: Option<u64>,
    #[serde(skip)]
    retry: Option<u32>,
}

impl Problem {
    /// An error with its status, its code and a message that says what to do.
    pub fn new(status: StatusCode, code: &'static str, detail: impl Into<String>) -> Self {
        Self(Box::new(Body {
            kind: format!("/problems/{code}"),
            title: status.canonical_reason().unwrap_or("Refused"),
            status: status.as_u16(),
            code,
            detail: detail.into(),
            findings: Vec::new(),
            version: None,
            retry: None,
        }))
    }

    /// Adds one line per validation error.
    #[must_use]
    pub fn with_findings(mut self, findings: Vec<String>) -> Self {
        self.0.findings = findings;
        self
    }

    /// Adds the active version of the configuration.
    #[must_use]
    pub fn with_version(mut self, version: u64) -> Self {
        self.0.version = Some(version);
        self
    }

    pub(super) const fn is_server_error(&self) -> bool {
        self.0.status >= 500
    }

    /// Adds a `Retry-After` header.
    #[must_use]
    pub fn with_retry_after(mut self, seconds: u32) -> Self {
        self.0.retry = Some(seconds);
        self
    }
}

impl From<holdfast_api_types::errors::Problem> for Problem {
    fn from(problem: holdfast_api_types::errors::Problem) -> Self {
        let spec = problem.code.spec();
        let status = StatusCode::from_u16(spec.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let mut converted = Self::new(status, spec.code, problem.detail);
        converted.0.retry = problem.retry_ms.map(|millis| millis.div_ceil(1_000));
        converted
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.0.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let body = serde_json::to_vec(&self.0).unwrap_or_default();
        let mut response = (status, body).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        if status == StatusCode::UNAUTHORIZED {
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if let Some(seconds) = self.0.retry {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
        }
        response
    }
}
