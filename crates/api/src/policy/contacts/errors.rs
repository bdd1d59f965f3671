//! Maps the errors of the contact directory and its readers to API errors.

pub(crate) use holdfast_api_types::errors::conversions::too_large;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_shard_api::contacts::DirectoryError;
use holdfast_store::rows::ReadError;

/// The error for a failed read, which the client may retry.
pub fn unavailable(_: ReadError) -> Problem {
    Code::Unknown.into()
}

/// The API error for a failure of the contact directory.
pub fn directory_problem(error: DirectoryError) -> Problem {
    match error {
        DirectoryError::Request(error) => error.into(),
        DirectoryError::Rejected(error) => error.into(),
    }
}
