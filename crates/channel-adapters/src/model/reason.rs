//! Why a request or a delivery failed, in classes that all providers share.

use std::time::Duration;

use serde::Serialize;

use super::Response;

/// What kind of failure it is, which decides what the server does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ErrorClass {
    RateLimited,
    Transient,
    /// The provider may or may not have accepted the message.
    UnknownOutcome,
    /// The credentials were rejected. The server refreshes a renewable token once; otherwise messages wait.
    AuthExpired,
    WindowClosed,
    QuotaExceeded,
    RecipientUnreachable,
    /// The server sets the address's opt-out flag.
    OptedOut,
    ContentRejected,
    /// The operator must change the configuration or the account.
    ConfigError,
    /// An error that the adapter does not know.
    Unexpected,
}

impl ErrorClass {
    /// Whether a later attempt can succeed.
    #[must_use]
    pub const fn is_temporary(self) -> bool {
        matches!(self, Self::RateLimited | Self::Transient | Self::UnknownOutcome | Self::AuthExpired)
    }

    /// Its name in stored data, the API and metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::RateLimited => "rate_limited",
            Self::Transient => "transient",
            Self::UnknownOutcome => "unknown_outcome",
            Self::AuthExpired => "auth_expired",
            Self::WindowClosed => "window_closed",
            Self::QuotaExceeded => "quota_exceeded",
            Self::RecipientUnreachable => "recipient_unreachable",
            Self::OptedOut => "opted_out",
            Self::ContentRejected => "content_rejected",
            Self::ConfigError => "config_error",
            Self::Unexpected => "unexpected",
        }
    }
}

/// A failure. It is safe to log and to show to staff: adapters use their own wording, because a provider's
/// messages can contain addresses and tokens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FailureReason {
    pub class: ErrorClass,
    /// The provider's error code, or `HTTP 503`.
    pub code: Option<String>,
    /// One plain sentence.
    pub text: String,
    /// What the operator can do about it.
    pub fix: Option<String>,
    pub retry_after: Option<Duration>,
    /// Whether the provider uses this temporary error also for requests that can never succeed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_ambiguous: bool,
}

impl FailureReason {
    /// A reason without a code or fix.
    pub fn new(class: ErrorClass, text: impl Into<String>) -> Self {
        Self { class, code: None, text: text.into(), fix: None, retry_after: None, is_ambiguous: false }
    }

    /// Adds the provider's error code.
    #[must_use]
    pub fn with_code(self, code: impl ToString) -> Self {
        Self { code: Some(code.to_string()), ..self }
    }

    /// Adds what the operator can do.
    #[must_use]
    pub fn with_fix(self, fix: impl Into<String>) -> Self {
        Self { fix: Some(fix.into()), ..self }
    }

    /// A temporary error that may also be a fault of the message, which therefore gets only a few attempts.
    pub fn ambiguous(text: impl Into<String>) -> Self {
        Self { is_ambiguous: true, ..Self::new(ErrorClass::Transient, text) }
    }

    /// Classifies a response by its HTTP status alone.
    #[must_use]
    pub fn from_status(response: &Response) -> Self {
        let status = response.status.as_u16();
        let reason = match status {
            429 => Self::new(ErrorClass::RateLimited, "The provider's rate limit was reached."),
            401 => Self::new(ErrorClass::AuthExpired, "The provider rejected the credentials.")
                .with_fix("Replace the channel's credentials."),
            403 => Self::new(ErrorClass::ConfigError, "The provider denied access.")
                .with_fix("Check the account's permissions at the provider."),
            413 | 415 => Self::new(ErrorClass::ContentRejected, "The provider rejected the size or type."),
            500 => Self::ambiguous("The provider reported an internal error."),
            408 | 501..=599 => Self::new(ErrorClass::Transient, "The provider is temporarily unavailable."),
            200..=299 => Self::new(ErrorClass::Unexpected, "The provider's response could not be read.")
                .with_fix("Check the channel's `api_url`."),
            _ => Self::new(ErrorClass::Unexpected, "The provider rejected the request."),
        };
        Self { retry_after: response.retry_after(), ..reason.with_code(format!("HTTP {status}")) }
    }
}

impl std::fmt::Display for FailureReason {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.code {
            Some(code) => write!(formatter, "{} ({code})", self.text),
            None => formatter.write_str(&self.text),
        }
    }
}
