//! Why an outbound request failed. A failure is logged, so it never contains a secret or chat text.

use std::time::Duration;

use holdfast_config::center::Secret;

/// The cause of a failed request or attempt.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Failure {
    /// An HTTP response other than 2xx.
    #[error("HTTP {status}{}", code_suffix(.code.as_deref()))]
    Http {
        /// Its status.
        status: u16,
        /// The service's error code, such as `insufficient_quota`.
        code: Option<String>,
        /// How long the service asks clients to wait.
        retry_after: Option<Duration>,
        /// The service's own message. It may quote the request, so only a test shows it.
        reason: Box<Secret>,
    },
    #[error("SMTP {status}{} in reply to {stage}", code_suffix(.code.as_deref()))]
    Smtp {
        /// Its reply code.
        status: u16,
        /// Its enhanced status code, such as `5.7.8`.
        code: Option<String>,
        /// The part of the exchange that failed.
        stage: &'static str,
    },
    #[error("OAuth token request: {0}")]
    NoOAuthToken(Box<Failure>),
    /// No connection was made, so the request did not arrive.
    #[error("{0}")]
    NotConnected(String),
    /// Any other network or TLS error, or a dependency that is unavailable.
    #[error("{0}")]
    Unavailable(String),
    #[error("timed out waiting for a response")]
    NoResponse,
    /// Other requests held all of the destination's permits until the deadline.
    #[error("timed out waiting for the destination's concurrency limit")]
    Saturated,
    /// The request was not sent because the bot has failed repeatedly.
    #[error("the circuit breaker is open")]
    CircuitOpen,
    /// The request cannot be sent as configured.
    #[error("{0}")]
    InvalidRequest(String),
    #[error("invalid response: {0}")]
    InvalidResponse(String),
    /// A bot responded, but with nothing that the customer can be shown.
    #[error("empty response: {0}")]
    EmptyResponse(&'static str),
}

fn code_suffix(code: Option<&str>) -> String {
    code.map(|code| format!(" {code}")).unwrap_or_default()
}

impl Failure {
    pub(super) fn invalid_request(reason: &str) -> Self {
        Self::InvalidRequest(reason.to_owned())
    }

    pub(super) fn invalid_response(reason: &str) -> Self {
        Self::InvalidResponse(reason.to_owned())
    }

    /// Names only the position: serde's own message quotes the input.
    pub(super) fn invalid_json(error: &serde_json::Error) -> Self {
        Self::InvalidResponse(format!("unexpected JSON at line {} column {}", error.line(), error.column()))
    }

    pub(super) fn is_transient(&self) -> bool {
        match self {
            Self::Http { status, .. } => matches!(status, 300..=399 | 408 | 425 | 429 | 500..=599),
            Self::Smtp { status, .. } => *status < 500,
            Self::NoOAuthToken(cause) => cause.is_transient(),
            Self::NotConnected(_)
            | Self::Unavailable(_)
            | Self::NoResponse
            | Self::Saturated
            | Self::CircuitOpen => true,
            Self::InvalidRequest(_) | Self::InvalidResponse(_) | Self::EmptyResponse(_) => false,
        }
    }

    /// The HTTP status or SMTP reply code that the destination sent.
    pub(super) fn status(&self) -> Option<u16> {
        match self {
            Self::Http { status, .. } | Self::Smtp { status, .. } => Some(*status),
            Self::NoOAuthToken(cause) => cause.status(),
            _ => None,
        }
    }

    pub(super) fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Http { retry_after, .. } => *retry_after,
            Self::NoOAuthToken(cause) => cause.retry_after(),
            _ => None,
        }
    }
}
