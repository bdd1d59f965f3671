//! An agent sets their own absence.

use axum::http::StatusCode;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::{self, Moment};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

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
/// Until the agent returns, the team sees their waiting work at once. The absence is stored apart from the
/// configuration. A time in the past ends it. A retry is safe.
#[utoipa::path(put, path = "/v1/agents/me/away", tag = "agents", request_body = Absence,
    responses((status = 204)))]
async fn set_absence(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Body(body): Body<Absence>,
) -> Result<StatusCode, Problem> {
    let (agent, _) = caller.agent()?;
    let invalid =
        || Problem::malformed("until", "`until` must be a day such as 2027-03-01, or an RFC 3339 time.");
    let until = body.until.map(|text| time::parse(&text).ok_or_else(invalid)).transpose()?;
    // The row records the configured absence, which another node may just have changed.
    roster.refresh_center().await;
    let until = until.filter(|until| *until > state.runtime.now()).map(|until| Moment(until).to_string());
    roster.set_away_until(agent.clone(), until).await?;
    Ok(StatusCode::NO_CONTENT)
}
