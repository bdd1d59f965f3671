//! Requests to the contact directory: how they reach it, and how they fail.

use holdfast_domain::contact::{
    ContactErased, ContactError, ContactRequest, Identification, Outcome, Written,
};
use holdfast_runtime::oneshot;

use crate::RequestError;

/// A request in the directory's inbox. If `reply` is dropped, the directory has ended.
#[derive(Debug)]
pub struct ToDirectory {
    pub request: ContactRequest,
    pub reply: oneshot::Sender<Result<Outcome, RequestError>>,
}

/// Why a request to the directory failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DirectoryError {
    /// The directory rejected it; nothing was changed.
    #[error(transparent)]
    Rejected(#[from] ContactError),
    /// The directory is overloaded or unreachable; retry with the same id.
    #[error(transparent)]
    Request(#[from] RequestError),
}

/// The result of an identification. An outcome of another kind leaves the result unknown.
pub fn identification(outcome: Outcome) -> Result<Identification, DirectoryError> {
    match outcome {
        Outcome::Identified(identification) => Ok(identification),
        Outcome::Rejected(error) => Err(error.into()),
        Outcome::Written(_) | Outcome::Erased(_) | Outcome::Imported(_) => Err(RequestError::Unknown.into()),
    }
}

/// The result of a change. An outcome of another kind leaves the result unknown.
pub fn written(outcome: Outcome) -> Result<Written, DirectoryError> {
    match outcome {
        Outcome::Written(written) => Ok(written),
        Outcome::Rejected(error) => Err(error.into()),
        Outcome::Identified(_) | Outcome::Erased(_) | Outcome::Imported(_) => {
            Err(RequestError::Unknown.into())
        }
    }
}

/// The result of an erasure. An outcome of another kind leaves the result unknown.
pub fn erased(outcome: Outcome) -> Result<ContactErased, DirectoryError> {
    match outcome {
        Outcome::Erased(erased) => Ok(erased),
        Outcome::Rejected(error) => Err(error.into()),
        Outcome::Identified(_) | Outcome::Written(_) | Outcome::Imported(_) => {
            Err(RequestError::Unknown.into())
        }
    }
}
