//! Maps the errors of the contact directory and its readers to API errors.

use crate::contact::ContactError;
use crate::json::errors::{Code, Problem};
use crate::shard::api::contacts::DirectoryError;
use crate::store::rows::ReadError;

/// The error for a failed read, which the client may retry.
pub fn unavailable(_: ReadError) -> Problem {
    Code::Unknown.into()
}

/// The API error for a failure of the contact directory.
pub fn problem(error: DirectoryError) -> Problem {
    match error {
        DirectoryError::Request(error) => error.into(),
        DirectoryError::Rejected(error) => rejection(error),
    }
}

impl From<ContactError> for Problem {
    fn from(error: ContactError) -> Self {
        rejection(error)
    }
}

fn rejection(error: ContactError) -> Problem {
    match error {
        ContactError::NoContact => Code::NoContact.into(),
        ContactError::SameContact => Code::SameContact.into(),
        ContactError::NotMerged => Code::NotMerged.into(),
        ContactError::Ambiguous => {
            Problem::malformed("identifiers", "`identifiers` must not belong to more than one contact.")
        }
        ContactError::IdReused => Code::MessageIdReused.into(),
        ContactError::LevelTooLow => Code::LevelTooLow.into(),
        ContactError::VersionConflict { current } => {
            let detail =
                format!("The contact is now at version {current}. Read it and apply the change again.");
            Problem { detail: detail.into(), ..Code::VersionConflict.into() }
        }
        ContactError::TooLarge { field, limit } => too_large(field, limit),
        ContactError::Malformed { field, wants } => {
            Problem::field(Code::Malformed, field, format!("`{field}` {wants}."))
        }
    }
}

pub(super) fn too_large(field: &'static str, limit: u64) -> Problem {
    let detail = format!("`{field}` would exceed its limit of {limit}.");
    Problem { limit: Some(limit), ..Problem::field(Code::TooLarge, field, detail) }
}
