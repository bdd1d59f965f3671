//! An agent sets their own absence.

use axum::http::StatusCode;
use holdfast_outbound::json::errors::Problem;
use holdfast_outbound::json::time;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::Caller;
use crate::resource::{Routes, handlers};

pub(super) fn routes() -> Routes {
    handlers![set_absence]
}

/// An absence.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct Absence {
    /// The day (UTC) or RFC 3339 time of the agent's return. Null ends the absence.
    until: Option<String>,
}

/// Set or end the caller's absence
///
/// Until the agent returns, the team sees their waiting work at once. It is stored as `away_until`
/// in a new version of the configuration, and requires storage level 6. A retry is safe.
#[utoipa::path(put, path = "/v1/agents/me/away", tag = "agents", request_body = Absence,
    responses((status = 204), (status = 409, description = "level_too_low, config_read_only")))]
async fn set_absence(caller: Caller, Body(body): Body<Absence>) -> Result<StatusCode, Problem> {
    caller.agent()?;
    let invalid =
        || Problem::malformed("until", "`until` must be a day such as 2027-03-01, or an RFC 3339 time.");
    let until = body.until.map(|text| time::parse(&text).ok_or_else(invalid)).transpose()?;
    caller.set_away_until(until).await?;
    Ok(StatusCode::NO_CONTENT)
}
