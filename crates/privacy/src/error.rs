//! The errors of this crate.

use holdfast_history::related::{RELATED_MAX, RelatedError};
use holdfast_shard_api::background::SourceError;
use holdfast_store::rows::{ReadError, WriteError};

/// Why an operation failed. Only [`Self::Unavailable`] leaves its outcome unknown.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PrivacyError {
    #[error("`{field}` {problem}")]
    Invalid { field: &'static str, problem: String },
    #[error("the conversation was not found")]
    NoSession,
    #[error("the conversation is already erased")]
    SessionErased,
    #[error("the contact was not found")]
    NoContact,
    #[error("the service was not found")]
    NoService,
    #[error("the hold was not found")]
    NoHold,
    #[error("the erasure request was not found")]
    NoErasure,
    #[error("the erasure request has no certificate yet")]
    NoCertificate,
    #[error("the idempotency key was already used with different content")]
    KeyReused,
    #[error("the request covers {count} conversations, not {confirmed}; review the preview again")]
    CountChanged { confirmed: u64, count: u64 },
    #[error("older conversations are still being linked to their contacts")]
    BackfillRunning,
    #[error("the limit of {limit} {resource} has been reached")]
    TooMany { resource: &'static str, limit: usize },
    #[error("a request may cover at most {limit} conversations")]
    TooLarge { limit: usize },
    /// A read, a write or a step of an erasure failed. A retry may succeed.
    #[error("{0}")]
    Unavailable(String),
}

impl PrivacyError {
    pub(crate) fn invalid(field: &'static str, problem: impl Into<String>) -> Self {
        Self::Invalid { field, problem: problem.into() }
    }
}

impl From<ReadError> for PrivacyError {
    fn from(error: ReadError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

impl From<RelatedError> for PrivacyError {
    fn from(error: RelatedError) -> Self {
        match error {
            RelatedError::Unavailable(error) => error.into(),
            RelatedError::TooMany => Self::TooLarge { limit: RELATED_MAX },
        }
    }
}

impl From<WriteError> for PrivacyError {
    fn from(error: WriteError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

impl From<SourceError> for PrivacyError {
    fn from(error: SourceError) -> Self {
        Self::Unavailable(error.to_string())
    }
}
