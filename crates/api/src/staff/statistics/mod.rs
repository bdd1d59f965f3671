//! Historical reports. Supervisors see their units, and agents only their own figures.

pub(crate) mod backlog;
mod catalog;
mod conversations;
mod export;
mod params;
pub(crate) mod record;
mod report;
pub mod today;
mod unanswered;

use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_statistics::query::QueryError;
use holdfast_store::store::rows::ReadError;

use self::today::TodayCache;
use crate::resource::Routes;

pub(super) fn routes() -> Routes {
    report::routes()
        .merge(backlog::routes())
        .merge(catalog::routes())
        .merge(conversations::routes())
        .merge(record::routes())
        .merge(export::routes())
        .merge(unanswered::routes())
}

/// What the report routes of one node share.
#[derive(Debug, Default)]
pub struct Reporting {
    pub(crate) today: TodayCache,
}

/// The response when the store cannot be read.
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
