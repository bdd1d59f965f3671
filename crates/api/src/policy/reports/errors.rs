//! Maps the errors of statistics queries to API errors.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_statistics::query::QueryError;
use holdfast_store::rows::ReadError;

pub(crate) fn unavailable(error: ReadError) -> Problem {
    tracing::warn!(error = %error, "cannot read statistics");
    Problem {
        detail: "The statistics cannot be read at the moment. Please try again.".into(),
        ..Code::Busy.into()
    }
}

pub(crate) fn query_problem(error: QueryError) -> Problem {
    let field = match error {
        QueryError::Read(error) => return unavailable(error),
        QueryError::Damaged(error) => {
            tracing::error!(error = %error, "stored statistics are damaged; run `holdfast statistics rebuild`");
            let detail =
                "The stored statistics of this period are damaged. An administrator must rebuild them.";
            return Problem { detail: detail.into(), ..Code::Internal.into() };
        }
        QueryError::TooManyRows => "step",
        QueryError::TooManyValues => "metrics",
        QueryError::TooManyRollups | QueryError::TooManyIntervalRows => "to",
    };
    Problem::field(Code::MalformedQuery, field, error.to_string())
}
