//! The query parameters that the statistics routes share.

use std::collections::{BTreeMap, BTreeSet};

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::Center;
use holdfast_statistics::query::Selection;
use holdfast_statistics::reports::local::{Period, PeriodError, Zone};
use holdfast_statistics::reports::metric::{BREAKDOWNS, METRICS, Options, Threshold};
use holdfast_statistics::reports::table::Format;
use holdfast_statistics::reports::table::csv::{CsvOptions, SEPARATORS};
use holdfast_statistics::reports::{Dimension, TimeBasis, WAIT_CLASSES};
use holdfast_text::normalize::{did_you_mean, fold_name};

use crate::http::Params;
use crate::http::params::{BOOL_VALUES, choice};
use crate::policy::search::params::TAGS_MAX;

const FILTER_VALUES_MAX: usize = 200;
const ERROR_VALUE_CHARS_MAX: usize = 64;

const MISSED_DEADLINES: [(&str, ()); 4] = [("first", ()), ("next", ()), ("idle", ()), ("none", ())];

pub(super) fn malformed(parameter: &'static str, detail: String) -> Problem {
    Problem::field(Code::MalformedQuery, parameter, detail)
}

fn period_problem(error: PeriodError) -> Problem {
    malformed(error.parameter(), error.to_string())
}

/// The zone in `zone`, or else the configured one.
pub(super) fn zone(center: &Center, params: &Params) -> Result<Zone, Problem> {
    Zone::named(params.text("zone").unwrap_or_else(|| center.report_zone()).trim()).map_err(period_problem)
}

/// The period from `from`, `to` and `zone`. Both bounds are required.
pub(super) fn period(center: &Center, params: &Params) -> Result<Period, Problem> {
    let required = |name: &'static str| {
        let missing = || malformed(name, format!("`{name}` is required: a date such as 2026-03-01"));
        params.text(name).map(str::trim).ok_or_else(missing)
    };
    Period::parse(zone(center, params)?, required("from")?, required("to")?).map_err(period_problem)
}

/// The values of a parameter that may be repeated or separated by commas, in the form of configured names.
pub(super) fn names(params: &Params, parameter: &'static str) -> Result<BTreeSet<String>, Problem> {
    let all = params.values_of(parameter).into_iter().flat_map(|text| text.split(',')).map(fold_name);
    let names: BTreeSet<String> = all.filter(|name| !name.is_empty()).collect();
    let max_values = if parameter == Dimension::Tag.name() { TAGS_MAX } else { FILTER_VALUES_MAX };
    if names.len() > max_values {
        return Err(malformed(parameter, format!("`{parameter}` may have at most {max_values} values")));
    }
    Ok(names)
}

fn dimension_values(
    params: &Params,
    parameter: &'static str,
    dimension: Dimension,
) -> Result<BTreeSet<String>, Problem> {
    let values = names(params, parameter)?;
    if dimension == Dimension::MissedDeadline {
        values.iter().try_for_each(|value| choice(parameter, value, &MISSED_DEADLINES))?;
    }
    Ok(values)
}

/// The selection from `of`, `id` and the filters. Values are not checked against the configuration,
/// because statistics outlive queues and agents.
pub(super) fn selection(params: &Params) -> Result<Selection, Problem> {
    let group_by = params.choice("of", &Dimension::ALL.map(|dimension| (dimension.name(), dimension)))?;
    let ids = match group_by {
        Some(dimension) => dimension_values(params, "id", dimension)?,
        None if names(params, "id")?.is_empty() => BTreeSet::new(),
        None => return Err(malformed("of", "`id` requires `of`, the dimension that it belongs to".into())),
    };
    let mut filters = BTreeMap::new();
    for dimension in Dimension::ALL.into_iter().filter(|dimension| *dimension != Dimension::Unit) {
        filters.insert(dimension, dimension_values(params, dimension.name(), dimension)?);
    }
    filters.retain(|_, values| !values.is_empty());
    Ok(Selection { units: names(params, "unit")?, filters, group_by, group_ids: ids })
}

pub(super) fn options(params: &Params) -> Result<Options, Problem> {
    let basis = params.choice("time", &[("clock", TimeBasis::Clock), ("business", TimeBasis::Business)])?;
    let threshold = params.text("service_level").map(|text| {
        let seconds = text.strip_suffix('s').unwrap_or(text).parse().ok();
        seconds.and_then(Threshold::from_seconds).ok_or_else(|| {
            let bounds = WAIT_CLASSES.map(|(seconds, _)| seconds.to_string()).join(", ");
            malformed("service_level", format!("`service_level` must be one of {bounds} (seconds)"))
        })
    });
    Ok(Options { basis: basis.unwrap_or_default(), threshold: threshold.transpose()? })
}

pub(super) fn unknown_metric(parameter: &'static str, name: &str) -> Problem {
    let metrics = METRICS.iter().map(|metric| metric.description.name);
    let hint =
        did_you_mean(name, metrics.chain(BREAKDOWNS.iter().map(|breakdown| breakdown.description.name)));
    let name: String = name.chars().take(ERROR_VALUE_CHARS_MAX).collect();
    malformed(
        parameter,
        format!("`{parameter}` must be listed in /v1/statistics/metrics, but `{name}` is not{hint}"),
    )
}

pub(super) fn csv_format(params: &Params) -> Result<Format, Problem> {
    let separator = params.choice("separator", &SEPARATORS)?.unwrap_or(b',');
    Ok(Format::Csv(CsvOptions { separator, has_bom: params.choice("bom", &BOOL_VALUES)?.unwrap_or(false) }))
}

/// A download. `name` is the file's name without an extension, and must not contain the client's text.
pub(super) fn attachment(name: &str, format: Format, body: Body) -> Response {
    let disposition = format!("attachment; filename=\"{name}.{}\"", format.extension());
    let headers = [
        (header::CONTENT_TYPE, format.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, disposition),
    ];
    (headers, body).into_response()
}
