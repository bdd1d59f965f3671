//! The knowledge base: reading and changing articles, and agent assist.

mod articles;
mod assist;
mod changes;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_integrations::knowledge::Error;
use holdfast_shard_api::RequestError;
use holdfast_store::rows::{WriteError, WriteRejection};

pub use self::assist::AssistLimit;
use crate::resource::Routes;

pub(super) fn routes() -> Routes {
    articles::routes().merge(changes::routes()).merge(assist::routes())
}

/// What `holdfast knowledge` calls on the ops listener.
pub(crate) fn ops_routes() -> Routes {
    articles::ops_routes().merge(changes::ops_routes())
}

pub(in crate::routes) fn to_problem(error: impl Into<Error>) -> Problem {
    let error: Error = error.into();
    match error {
        Error::Conflict => Code::VersionConflict.into(),
        Error::Request(error) => error.into(),
        Error::Write(WriteError::Rejected(WriteRejection::Full)) => RequestError::StoreFull.into(),
        Error::Model(failure) => {
            let detail = format!("The model gave no usable result: {failure}.");
            Problem { detail: detail.into(), ..Code::ModelFailed.into() }
        }
        Error::Read(_) | Error::Write(_) | Error::Index(_) | Error::Damaged | Error::TooManyVectors => {
            tracing::warn!(%error, "the knowledge base is unavailable");
            Code::Unknown.into()
        }
    }
}
