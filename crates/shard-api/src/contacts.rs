//! Requests to the contact directory: how they reach it, and how they fail.

use holdfast_domain::contact::{
    ChangeResult, ContactError, ContactRequest, DirectoryResponse, ErasureResult, Identification,
};
use holdfast_runtime::oneshot;

use crate::RequestError;

/// A request in the directory's inbox. If `reply` is dropped, the directory has ended.
#[derive(Debug)]
pub struct ToDirectory {
    pub request: ContactRequest,
    pub reply: oneshot::Sender<Result<DirectoryResponse, RequestError>>,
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
pub fn into_identification(outcome: DirectoryResponse) -> Result<Identification, DirectoryError> {
    match outcome {
        DirectoryResponse::Identified(identification) => Ok(identification),
        DirectoryResponse::Rejected(error) => Err(error.into()),
        DirectoryResponse::Written(_) | DirectoryResponse::Erased(_) | DirectoryResponse::Imported(_) => {
            Err(RequestError::Unknown.into())
        }
    }
}

/// The result of a change. An outcome of another kind leaves the result unknown.
pub fn into_change_result(outcome: DirectoryResponse) -> Result<ChangeResult, DirectoryError> {
    match outcome {
        DirectoryResponse::Written(written) => Ok(written),
        DirectoryResponse::Rejected(error) => Err(error.into()),
        DirectoryResponse::Identified(_) | DirectoryResponse::Erased(_) | DirectoryResponse::Imported(_) => {
            Err(RequestError::Unknown.into())
        }
    }
}

/// The result of an erasure. An outcome of another kind leaves the result unknown.
pub fn into_erasure_result(outcome: DirectoryResponse) -> Result<ErasureResult, DirectoryError> {
    match outcome {
        DirectoryResponse::Erased(erased) => Ok(erased),
        DirectoryResponse::Rejected(error) => Err(error.into()),
        DirectoryResponse::Identified(_) | DirectoryResponse::Written(_) | DirectoryResponse::Imported(_) => {
            Err(RequestError::Unknown.into())
        }
    }
}
