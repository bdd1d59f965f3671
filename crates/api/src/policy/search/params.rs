//! The query parameters that the search routes have in common.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_search::Query;
use holdfast_search::indexer::parse_query;
use holdfast_statistics::reports::local::Zone;
use jiff::tz::TimeZone;

use crate::http::Params;
use crate::http::params::BOOL_VALUES;

/// Tags that must all match, in a search or a report.
pub const TAGS_MAX: usize = 8;

/// The query in `q`, if there is one. The error does not repeat it.
pub fn text_query(center: &Center, params: &Params) -> Result<Option<Query>, Problem> {
    let invalid = |error| Problem::field(Code::MalformedQuery, "q", format!("`q` {error}."));
    params.form_text("q").map(|text| parse_query(text, center).map_err(invalid)).transpose()
}

/// Whether counting may stop early. Released clients expect an exact `total`.
pub fn may_stop_counting(params: &Params) -> Result<bool, Problem> {
    Ok(params.choice("exact_total", &BOOL_VALUES)? == Some(false))
}

/// `from` and `to`. Without an offset they are in `zone`, or else in UTC.
pub fn period(params: &Params) -> Result<(Option<Time>, Option<Time>), Problem> {
    let zone = match params.text("zone").map(|name| Zone::named(name.trim())) {
        Some(Ok(zone)) => zone.rules().clone(),
        Some(Err(error)) => return Err(Problem::field(Code::MalformedQuery, "zone", error.to_string())),
        None => TimeZone::UTC,
    };
    Ok((params.time_in("from", &zone, false)?, params.time_in("to", &zone, true)?))
}

/// Rejects a reversed or empty period. `to` is exclusive.
pub fn require_order(from: Option<Time>, to: Option<Time>) -> Result<(), Problem> {
    if from.zip(to).is_some_and(|(from, to)| to <= from) {
        let detail = "`to` must be a date that is not before `from`, or a time after it.";
        return Err(Problem::field(Code::MalformedQuery, "to", detail));
    }
    Ok(())
}
