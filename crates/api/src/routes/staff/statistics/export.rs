//! `GET /v1/statistics/export`: one dataset for a period, streamed as CSV or Parquet.

use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_statistics::export::{Dataset, DatasetReader, ExportError};
use holdfast_statistics::query::QueryError;
use holdfast_statistics::reports::table::{Format, TableWriter};

use super::params;
use crate::http::Params;
use crate::http::download::BodySender;
use crate::http::limiter::{EXPORT_LIMITER, LimiterPermit};
use crate::policy::reports::errors::{query_problem, unavailable};
use crate::policy::{Caller, Permission};
use crate::resource::{Binary, Routes, SharedState, handlers};

const AUDIT_ACTION: &str = "statistics_export";

pub(super) fn routes() -> Routes {
    handlers![export]
}

/// Export a dataset
///
/// For supervisors, and limited to their units or to those in `unit`. `dataset` is `intervals`, `conversations`,
/// `participants` or `chat_session_fact`. `from`, `to` and `zone` work as in a report. `format` is `csv` (the
/// default) or `parquet`, and `separator` and `bom` work as in the list of records.
///
/// The response is streamed. If the export fails midway, the connection is closed before the end of the body.
#[utoipa::path(get, path = "/v1/statistics/export", tag = "statistics", operation_id = "export_statistics",
    params(("dataset" = String, Query), ("from" = String, Query), ("to" = String, Query),
        ("zone" = Option<String>, Query), ("unit" = Option<String>, Query), ("format" = Option<String>, Query),
        ("separator" = Option<String>, Query), ("bom" = Option<bool>, Query)),
    responses((status = 200, content((String = "text/csv"), (Binary = "application/vnd.apache.parquet")))))]
async fn export(state: SharedState, caller: Caller, params: Params) -> Result<Response, Problem> {
    let units = caller.report_units(Permission::ExportReports, params::names(&params, "unit")?);
    let units = units.inspect_err(|_| state.audit_access(&caller.audit_event(AUDIT_ACTION), false))?;
    let center = state.center();
    let dataset = parse_dataset(&params)?;
    let period = params::period(&center, &params)?;
    let csv = params::csv_format(&params)?;
    let format = params.choice("format", &[("csv", csv), ("parquet", Format::Parquet)])?.unwrap_or(csv);

    let permit = EXPORT_LIMITER.admit(&*state.runtime).await?;
    let zone = period.zone();
    let listed = units.iter().map(String::as_str).collect::<Vec<_>>().join(",");
    let from = zone.format(period.start());
    let to = zone.format(period.end());
    let event =
        caller.audit_event(AUDIT_ACTION).object(dataset.name()).detail(format!("{from}/{to} {listed}"));
    let name = format!("{}-{}", dataset.name(), zone.date(period.start()));
    let writer = TableWriter::new(dataset.columns(), format).map_err(|error| export_problem(error.into()))?;
    let reader = caller.dataset(dataset, period, units)?;
    let mut download = Download { reader, writer, _permit: permit };
    // The first read precedes the headers, so that an unavailable store is an ordinary error.
    state.audit_change(event, async { download.write_next_rows().await.map_err(export_problem) }).await?;
    let (sender, body) = BodySender::channel(state.runtime.clone());
    state.runtime.spawn(Box::pin(async move {
        if let Err(error) = download.send(sender).await {
            tracing::warn!(error = %error, "an export failed midway, and its response is aborted");
        }
    }));
    Ok(params::attachment(&name, format, body))
}

fn parse_dataset(params: &Params) -> Result<Dataset, Problem> {
    params.choice("dataset", &Dataset::ALL.map(|dataset| (dataset.name(), dataset)))?.ok_or_else(|| {
        let names = Dataset::ALL.map(Dataset::name).join(", ");
        params::malformed("dataset", format!("`dataset` is required: one of {names}"))
    })
}

fn export_problem(error: ExportError) -> Problem {
    match error {
        ExportError::Read(error) => unavailable(error),
        ExportError::Damaged(error) => query_problem(QueryError::Damaged(error)),
        error => {
            tracing::error!(error = %error, "cannot export statistics");
            Code::Internal.into()
        }
    }
}

/// An export in progress. It runs in a task of its own, so that a client that stops reading loses its turn.
struct Download {
    reader: DatasetReader,
    writer: TableWriter,
    _permit: LimiterPermit,
}

impl Download {
    /// Passes the next rows to the writer. Returns `false` at the end.
    async fn write_next_rows(&mut self) -> Result<bool, ExportError> {
        self.reader.write_next_rows(&mut self.writer).await
    }

    async fn send(mut self, sender: BodySender) -> Result<(), ExportError> {
        while self.write_next_rows().await? {
            if !sender.send(&self.writer.take_bytes()?).await {
                return Ok(());
            }
        }
        sender.finish(&self.writer.finish()?).await;
        Ok(())
    }
}
