//! `GET /v1/statistics/metrics`: what reports can show.

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_statistics::reports::metric::{BREAKDOWNS, Description, METRICS, Unit};
use serde::Serialize;
use utoipa::ToSchema;

use crate::policy::Caller;
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![list_metrics]
}

/// The metrics and breakdowns of reports.
#[derive(Serialize, ToSchema)]
struct MetricCatalog<'a> {
    /// The default time zone of reports.
    zone: &'a str,
    /// Whether the store holds generated sample data.
    sample: bool,
    metrics: Vec<MetricInfo>,
    /// Figures that are split by label.
    breakdowns: Vec<MetricInfo>,
}

/// A metric or a breakdown. The texts are in English.
#[derive(Serialize, ToSchema)]
struct MetricInfo {
    name: &'static str,
    title: &'static str,
    unit: MetricUnit,
    definition: &'static str,
    /// Whether `GET /v1/statistics/conversations` accepts it.
    drill_down: bool,
}

/// The unit of a metric. A `ratio` of 1 is 100 percent, and a `number` is an average without a unit.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum MetricUnit {
    Count,
    Milliseconds,
    Ratio,
    Number,
}

impl MetricInfo {
    fn new(Description { name, title, unit, definition }: Description, drill_down: bool) -> Self {
        let unit = match unit {
            Unit::Count => MetricUnit::Count,
            Unit::Milliseconds => MetricUnit::Milliseconds,
            Unit::Ratio => MetricUnit::Ratio,
            Unit::Number => MetricUnit::Number,
        };
        Self { name, title, unit, definition, drill_down }
    }
}

/// List the metrics of reports, with their definitions
#[utoipa::path(get, path = "/v1/statistics/metrics", tag = "statistics",
    responses((status = 200, body = MetricCatalog)))]
async fn list_metrics(state: SharedState, caller: Caller) -> Result<Response, Problem> {
    let center = state.center();
    let reports = caller.report_permit()?;
    let sample = reports.is_sample().await?;
    let catalog = MetricCatalog {
        zone: center.report_zone(),
        sample,
        metrics: METRICS
            .iter()
            .map(|each| MetricInfo::new(each.description, each.has_conversations()))
            .collect(),
        breakdowns: BREAKDOWNS
            .iter()
            .map(|each| MetricInfo::new(each.description, each.has_conversations()))
            .collect(),
    };
    Ok(Json(catalog).into_response())
}
