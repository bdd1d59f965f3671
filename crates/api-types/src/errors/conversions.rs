//! Maps the errors of files, contacts, privacy and records to API errors.

use holdfast_domain::contact::ContactError;
use holdfast_files::FilesError;
use holdfast_import_export::server::RecordsError;
use holdfast_privacy::PrivacyError;

use super::{Code, Problem, field_messages};

/// The response when the store cannot be read or written.
pub fn unavailable(error: impl std::fmt::Display) -> Problem {
    tracing::warn!(
        %error,
        "an admin request failed because the store is unavailable"
    );
    Code::Unknown.into()
}

impl From<FilesError> for Problem {
    fn from(error: FilesError) -> Self {
        match error {
            FilesError::NotFound => Code::FileGone.into(),
            FilesError::Full => Self::retry_after(Code::StoreFull, 5_000),
            FilesError::Unavailable(reason) => {
                tracing::warn!(error = %reason, "a file store request failed");
                Code::FileStoreUnavailable.into()
            }
        }
    }
}

impl From<PrivacyError> for Problem {
    fn from(error: PrivacyError) -> Self {
        let text = error.to_string();
        let (first, rest) = text.split_at_checked(1).unwrap_or(("", &text));
        let detail = format!("{}{rest}.", first.to_uppercase()).into();
        let (code, field, limit) = match error {
            PrivacyError::Unavailable(_) => return unavailable(error),
            PrivacyError::Invalid { field: "cursor", .. } => (Code::MalformedQuery, Some("cursor"), None),
            PrivacyError::Invalid { field, .. } => (Code::Malformed, Some(field), None),
            PrivacyError::NoSession => (Code::NoSession, None, None),
            PrivacyError::SessionErased => (Code::SessionErased, None, None),
            PrivacyError::NoContact => (Code::NoContact, None, None),
            PrivacyError::NoService => (Code::NoService, None, None),
            PrivacyError::NoHold => (Code::NoHold, None, None),
            PrivacyError::NoErasure => (Code::NoErasure, None, None),
            PrivacyError::NoCertificate => (Code::NoCertificate, None, None),
            PrivacyError::KeyReused => (Code::MessageIdReused, Some("Idempotency-Key"), None),
            PrivacyError::CountChanged { .. } => (Code::ErasureChanged, Some("confirmed_count"), None),
            PrivacyError::BackfillRunning => (Code::BackfillRunning, None, None),
            PrivacyError::TooMany { limit, .. } => (Code::TooMany, None, Some(limit as u64)),
            PrivacyError::TooLarge { limit } => (Code::TooLarge, None, Some(limit as u64)),
        };
        Self { detail, field: field.map(Into::into), limit, ..code.into() }
    }
}

impl From<RecordsError> for Problem {
    fn from(error: RecordsError) -> Self {
        match error {
            RecordsError::Unavailable(reason) => unavailable(reason),
            RecordsError::StoreFull => Self::retry_after(Code::StoreFull, 5_000),
            RecordsError::BackfillRunning => Code::BackfillRunning.into(),
            RecordsError::InvalidCursor => {
                Self::field(Code::MalformedQuery, "cursor", "`cursor` must be that of the previous page")
            }
        }
    }
}

impl From<ContactError> for Problem {
    fn from(error: ContactError) -> Self {
        match error {
            ContactError::NoContact => Code::NoContact.into(),
            ContactError::SameContact => Code::SameContact.into(),
            ContactError::NotMerged => Code::NotMerged.into(),
            ContactError::Ambiguous => {
                Self::malformed("identifiers", "`identifiers` must not belong to more than one contact.")
            }
            ContactError::IdReused => Code::MessageIdReused.into(),
            ContactError::LevelTooLow => Code::Unknown.into(),
            ContactError::VersionConflict { current } => {
                let detail =
                    format!("The contact is now at version {current}. Read it and apply the change again.");
                Self { detail: detail.into(), ..Code::VersionConflict.into() }
            }
            ContactError::TooLarge { field, limit } => too_large(field, limit),
            ContactError::Malformed { field, requirement } => {
                Self::field(Code::Malformed, field, format!("`{field}` {requirement}."))
            }
        }
    }
}

/// The error for a field of a contact that would exceed its limit.
pub fn too_large(field: &'static str, limit: u64) -> Problem {
    let detail = field_messages::contact_too_large(field, limit);
    Problem { limit: Some(limit), ..Problem::field(Code::TooLarge, field, detail) }
}
