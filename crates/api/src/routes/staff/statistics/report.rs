//! `GET /v1/statistics`: one report, as JSON, CSV or Parquet.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use axum::response::Response;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_config::center::Center;
use holdfast_statistics::aggregate::DEFINITION_VERSION;
use holdfast_statistics::progress::Status;
use holdfast_statistics::query;
use holdfast_statistics::reports::local::{Interval, Step};
use holdfast_statistics::reports::metric::{Breakdown, Columns, Metric, Threshold};
use holdfast_statistics::reports::table::Format;
use holdfast_statistics::reports::{Dimension, Vector};
use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

use super::params;
use crate::http::Params;
use crate::http::download::{BodyWriter, json_response};
use crate::http::limiter::{LARGE_REPORT_LIMITER, REPORT_LIMITER};
use crate::policy::Caller;
use crate::policy::reports::errors::query_problem;
use crate::resource::{Binary, Routes, SharedState, handlers};

/// A report with more values may be streamed, and then keeps its turn for as long as its client takes.
const UNSTREAMED_VALUES_MAX: usize = 30_000;
/// A row's id and interval take as much space as this many values.
const ROW_KEY_WEIGHT: usize = 6;

pub(super) fn routes() -> Routes {
    handlers![report]
}

/// Metrics by dimension value and local interval.
#[derive(Serialize, ToSchema)]
struct Report<'a> {
    /// The IANA name of the time zone.
    zone: &'a str,
    /// The start of the period, with the zone's offset.
    #[schema(format = DateTime)]
    from: String,
    /// The end of the period, which is exclusive.
    #[schema(format = DateTime)]
    to: String,
    /// Later changes may not be counted yet; null until the statistics have been computed once.
    #[schema(required)]
    as_of: Option<Moment>,
    /// Whether older conversations are still being added.
    backfilling: bool,
    /// Whether the store holds generated sample data.
    sample: bool,
    /// Increases when a release changes how something is counted.
    definition_version: u32,
    /// Sorted by `id` and time. With `of`, rows without any figures are omitted.
    rows: Vec<ReportRow<'a>>,
    total: ReportFigures<'a>,
}

/// The figures of one dimension value in one interval.
#[derive(Serialize, ToSchema)]
struct ReportRow<'a> {
    /// The value of the dimension in `of`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    id: Option<&'a str>,
    /// The configured title or nickname for `id`, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    name: Option<&'a str>,
    /// For a configured queue: the requested threshold, or else the one that is configured now.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    service_level_ms: Option<u64>,
    /// For a configured queue: its target in percent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    service_level_target: Option<u32>,
    /// The start of the interval, with the zone's offset.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    start: Option<String>,
    /// The end of the interval, which is exclusive.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, format = DateTime)]
    end: Option<String>,
    /// With `step=weekday_hour`: from 1 for Monday to 7.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    weekday: Option<u8>,
    /// With `step=weekday_hour`: from 0 to 23.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    hour: Option<u8>,
    /// By name; null if the denominator is zero.
    #[schema(value_type = BTreeMap<String, Option<f64>>)]
    metrics: Metrics<'a>,
    /// By name and label; zeros are omitted.
    #[schema(value_type = BTreeMap<String, BTreeMap<String, u64>>)]
    breakdowns: Breakdowns<'a>,
}

/// The figures of all rows together, with everything counted once.
#[derive(Serialize, ToSchema)]
struct ReportFigures<'a> {
    /// By name; null if the denominator is zero.
    #[schema(value_type = BTreeMap<String, Option<f64>>)]
    metrics: Metrics<'a>,
    /// By name and label; zeros are omitted.
    #[schema(value_type = BTreeMap<String, BTreeMap<String, u64>>)]
    breakdowns: Breakdowns<'a>,
}

/// Evaluated while it is written, so that a large report is not held in memory twice.
struct Metrics<'a>(&'a Columns, &'a Vector);

impl Serialize for Metrics<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(columns, vector) = self;
        let mut map = serializer.serialize_map(Some(columns.metrics.len()))?;
        for metric in &columns.metrics {
            let name = metric.description.name;
            let figure = metric.evaluate(vector, columns.options);
            match figure.denominator {
                Some(_) => map.serialize_entry(name, &figure.value())?,
                None => map.serialize_entry(name, &figure.numerator)?,
            }
        }
        map.end()
    }
}

struct Breakdowns<'a>(&'a Columns, &'a Vector);

impl Serialize for Breakdowns<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(columns, vector) = self;
        serializer.collect_map(columns.breakdowns.iter().map(|breakdown| {
            let parts: BTreeMap<_, _> = breakdown.evaluate(vector, columns.options).into_iter().collect();
            (breakdown.description.name, parts)
        }))
    }
}

/// Get a report
///
/// `from` and `to` are local dates in `zone`, both included, or instants on quarter hours, with `to` excluded.
/// `zone` is an IANA name and defaults to `reports.zone`. `step` is `15m`, `hour`, `day`, `week`, `month` or
/// `weekday_hour`; without it the period is one interval.
///
/// `of` groups by `unit`, `service`, `channel`, `queue`, `agent`, `bot`, `tag` or `missed_deadline`, and `id`
/// selects values of it. Each dimension is also a filter. These parameters can be repeated or take a
/// comma-separated list; any value may match, except that all tags must. Agents get only their own figures.
///
/// `metrics` names the metrics and breakdowns to return; by default all. `time` is `clock` or `business`.
/// `service_level` replaces the queues' thresholds, in seconds. `format` is `json`, `csv` or `parquet`, and
/// `separator` and `bom` work as in the list of records.
#[utoipa::path(get, path = "/v1/statistics", tag = "statistics",
    params(("from" = String, Query), ("to" = String, Query), ("zone" = Option<String>, Query),
        ("step" = Option<String>, Query), ("of" = Option<String>, Query), ("id" = Option<String>, Query),
        ("unit" = Option<String>, Query), ("service" = Option<String>, Query), ("channel" = Option<String>, Query),
        ("queue" = Option<String>, Query), ("agent" = Option<String>, Query), ("bot" = Option<String>, Query),
        ("tag" = Option<String>, Query), ("missed_deadline" = Option<String>, Query),
        ("metrics" = Option<String>, Query), ("time" = Option<String>, Query),
        ("service_level" = Option<u32>, Query), ("format" = Option<String>, Query),
        ("separator" = Option<String>, Query), ("bom" = Option<bool>, Query)),
    responses((status = 200, content((Report = "application/json"), (String = "text/csv"),
        (Binary = "application/vnd.apache.parquet")))))]
async fn report(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let center = state.center();
    let reports = caller.report_permit()?;
    let selection = params::selection(&params)?;
    let period = params::period(&center, &params)?;
    let step = params.choice("step", &Step::NAMES)?;
    let columns = parse_columns(&params)?;
    let formats =
        [("json", None), ("csv", Some(params::csv_format(&params)?)), ("parquet", Some(Format::Parquet))];
    let format = params.choice("format", &formats)?.flatten();

    let mut permit = REPORT_LIMITER.admit(&*state.runtime).await?;
    // The status is read first, so that the rows are at least as current as it claims.
    let status = reports.status().await?;
    let is_sample = reports.is_sample().await?;
    let mut report = reports.report(selection.clone(), &period, step).await?;
    report.check_size(&columns).map_err(query_problem)?;
    if report.rows.len() * (ROW_KEY_WEIGHT + columns.metrics.len() + columns.breakdowns.len())
        > UNSTREAMED_VALUES_MAX
    {
        if let Some(free) = LARGE_REPORT_LIMITER.try_admit() {
            permit = free;
        } else {
            // A waiting request must hold no rows.
            drop((report, permit));
            permit = LARGE_REPORT_LIMITER.admit(&*state.runtime).await?;
            report = reports.report(selection, &period, step).await?;
        }
    }

    let output = ReportWriter { center, report, columns, status, is_sample };
    let body = permit.stream(&state.runtime, move |writer| output.write(format, writer)).await?;
    Ok(match format {
        Some(format) => params::attachment("report", format, body),
        None => json_response(body),
    })
}

fn parse_columns(params: &Params) -> Result<Columns, Problem> {
    let names = params::names(params, "metrics")?;
    match names.iter().find(|name| Metric::named(name).is_none() && Breakdown::named(name).is_none()) {
        Some(name) => Err(params::unknown_metric("metrics", name)),
        None => {
            Ok(Columns::matching(|name| names.is_empty() || names.contains(name), params::options(params)?))
        }
    }
}

struct ReportWriter {
    center: Arc<Center>,
    report: query::Report,
    columns: Columns,
    status: Status,
    is_sample: bool,
}

impl ReportWriter {
    fn write(&self, format: Option<Format>, writer: &mut BodyWriter) -> io::Result<()> {
        match format {
            Some(format) => self.report.write_table(&self.columns, format, writer),
            None => Ok(serde_json::to_writer(writer, &self.json())?),
        }
    }

    fn json(&self) -> Report<'_> {
        let period = &self.report.period;
        let total = &self.report.total;
        Report {
            zone: period.zone().name(),
            from: period.zone().format(period.start()),
            to: period.zone().format(period.end()),
            as_of: self.status.as_of.map(Moment),
            backfilling: self.status.is_backfilling,
            sample: self.is_sample,
            definition_version: DEFINITION_VERSION,
            rows: self.report.rows.iter().map(|row| self.row(row)).collect(),
            total: ReportFigures {
                metrics: Metrics(&self.columns, total),
                breakdowns: Breakdowns(&self.columns, total),
            },
        }
    }

    fn row<'a>(&'a self, row: &'a query::ReportRow) -> ReportRow<'a> {
        let id = row.id.as_deref();
        let of = self.report.group_by;
        let zone = self.report.period.zone();
        let queue = id.filter(|_| of == Some(Dimension::Queue)).and_then(|id| self.center.queues.get(id));
        let threshold = self.columns.options.threshold.map(Threshold::as_millis);
        let (span, time_of_week) = match row.interval {
            Interval::Whole => (None, None),
            Interval::Span { start, end } => (Some((zone.format(start), zone.format(end))), None),
            Interval::WeekdayHour { weekday, hour } => (None, Some((weekday, hour))),
        };
        let (start, end) = span.unzip();
        let (weekday, hour) = time_of_week.unzip();
        ReportRow {
            id,
            name: of.zip(id).and_then(|(of, id)| display_name(&self.center, of, id)),
            service_level_ms: queue.map(|queue| threshold.unwrap_or(queue.service_level)),
            service_level_target: queue.map(|queue| queue.service_level_target),
            start,
            end,
            weekday,
            hour,
            metrics: Metrics(&self.columns, &row.vector),
            breakdowns: Breakdowns(&self.columns, &row.vector),
        }
    }
}

fn display_name<'a>(center: &'a Center, dimension: Dimension, id: &str) -> Option<&'a str> {
    let name = match dimension {
        Dimension::Unit => Some(center.units.get(id)?.title.as_str()),
        Dimension::Service => center.services.get(id)?.title.as_deref(),
        Dimension::Channel => center.channels.get(id)?.title.as_deref(),
        Dimension::Queue => center.queues.get(id)?.title.as_deref(),
        Dimension::Agent => Some(center.agent(id)?.1.nick.as_str()),
        Dimension::Bot => {
            center.agent(id).filter(|(_, agent)| agent.is_bot).map(|(_, agent)| agent.nick.as_str())
        }
        Dimension::Tag => center.tags.get(id)?.title.as_deref(),
        Dimension::MissedDeadline => None,
    };
    name.filter(|name| !name.is_empty())
}
