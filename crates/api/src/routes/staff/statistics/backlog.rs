//! `GET /v1/statistics/backlog`: the customers who wait now, on all channels.

use std::collections::BTreeMap;

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_statistics::query::Selection;
use holdfast_statistics::reports::Dimension;

use super::params;
use crate::http::Params;
use crate::policy::{Backlog, Caller};
use crate::resource::{Routes, handlers};

const DIMENSIONS: [Dimension; 5] =
    [Dimension::Unit, Dimension::Service, Dimension::Channel, Dimension::Queue, Dimension::Agent];

pub(super) fn routes() -> Routes {
    handlers![show_backlog]
}

/// Count the customers who wait now
///
/// It counts the queues, the inbox, snoozed conversations and follow-ups. `of` groups by `unit`, `service`,
/// `channel`, `queue` or `agent`, and each of them is also a filter, as in a report. Agents get only their own
/// figures. The numbers lag by five seconds, plus one for every 100 conversations in a unit's lists.
#[utoipa::path(get, path = "/v1/statistics/backlog", tag = "statistics",
    params(("of" = Option<String>, Query), ("unit" = Option<String>, Query), ("service" = Option<String>, Query),
        ("channel" = Option<String>, Query), ("queue" = Option<String>, Query), ("agent" = Option<String>, Query)),
    responses((status = 200, body = Backlog), (status = 403, description = "not_allowed")))]
async fn show_backlog(caller: Caller, params: Params) -> Result<Json<Backlog>, Problem> {
    let group_by = params.choice("of", &DIMENSIONS.map(|dimension| (dimension.name(), dimension)))?;
    let mut filters = BTreeMap::new();
    for dimension in DIMENSIONS {
        filters.insert(dimension, params::names(&params, dimension.name())?);
    }
    filters.retain(|_, values| !values.is_empty());
    let units = filters.remove(&Dimension::Unit).unwrap_or_default();
    caller.backlog(Selection { units, filters, group_by, ..Selection::default() }).await.map(Json)
}
