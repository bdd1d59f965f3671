//! The routes of the flow editor. They store nothing.

use axum::Json;
use axum::extract::Path;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::CENTER_CONFIG_BYTES;
use holdfast_config_editor::{Caller, ConfigTable, Edit, FlowText, Proposal};
use holdfast_dry_run::scenes::play::trial::{self, FlowTrial, FlowTrialScript, TrialError};
use serde::Deserialize;
use serde_json::Value;
use utoipa::ToSchema;

use super::changes::check_count;
use super::submit::hash_passwords;
use super::{ConfigError, Versions};
use crate::policy::AdminAccess;
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::LargeBody;

const TRIAL_ACTIONS_MAX: usize = 200;

pub(super) fn routes() -> Routes {
    handlers![convert_flow, try_flow]
}

/// A flow's text, and optionally new steps for it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct FlowConversion {
    toml: String,
    /// They replace the steps of the text. A renamed step has its old name in `renamed_from`.
    #[schema(value_type = Option<Vec<ConfigTable>>)]
    steps: Option<Value>,
}

/// Convert between a flow's text and its steps
///
/// Comments are kept. The steps are not validated, and nothing is stored.
#[utoipa::path(post, path = "/v1/admin/flows/{name}/convert", tag = "admin", request_body = FlowConversion,
    responses((status = 200, body = FlowText), (status = 422, description = "invalid_config")))]
async fn convert_flow(
    state: SharedState,
    router: AdminAccess,
    Path(name): Path<String>,
    LargeBody(body): LargeBody<FlowConversion, CENTER_CONFIG_BYTES>,
) -> Result<Json<FlowText>, ConfigError> {
    let versions = Versions { state: &state, router: router.as_ref() };
    let merged =
        versions.run_blocking(move || FlowText::merge(&name, &body.toml, body.steps.as_ref())).await?;
    merged.map(Json).map_err(|error| ConfigError::Invalid { errors: vec![error] })
}

/// Unapplied edits, and the conversation to try with them.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct FlowTrialRequest {
    /// Edits of the active version.
    #[serde(default)]
    edits: Vec<Edit>,
    #[serde(default)]
    script: FlowTrialScript,
}

/// Try a flow before applying it
///
/// Plays up to 200 actions with the engine of `holdfast flow test`. Nothing is stored, and no agent, bot or
/// webhook is contacted. To continue a trial, send its actions again with one more.
#[utoipa::path(post, path = "/v1/admin/flows/{name}/trial", tag = "admin", request_body = FlowTrialRequest,
    responses((status = 200, body = FlowTrial), (status = 404, description = "not_found"),
        (status = 422, description = "invalid_config")))]
async fn try_flow(
    state: SharedState,
    router: AdminAccess,
    Path(name): Path<String>,
    LargeBody(body): LargeBody<FlowTrialRequest, CENTER_CONFIG_BYTES>,
) -> Result<Json<FlowTrial>, ConfigError> {
    let FlowTrialRequest { mut edits, script } = body;
    check_count("edits", edits.len())?;
    if script.actions.len() > TRIAL_ACTIONS_MAX {
        let detail = format!("A trial must have at most {TRIAL_ACTIONS_MAX} actions.");
        return Err(Problem::field(Code::Malformed, "actions", detail).into());
    }
    hash_passwords(&state, &mut edits, true).await?;
    let versions = Versions { state: &state, router: router.as_ref() };
    let (_, active) = versions.active().await?;
    let play = versions.run_blocking(move || {
        // The caller matters only for a warning about their own access.
        let review = Proposal::Edits(edits).review(&active, &Caller::ApiKey(String::new()));
        let Some(new) = review.new_version else { return Err(review.report.errors) };
        Ok(trial::run(new.center().clone(), &name, script, |text| new.scrub(text)))
    });
    let played = play.await?.map_err(|errors| ConfigError::Invalid { errors })?;
    Ok(Json(played.map_err(|error| trial_problem(&error))?))
}

fn trial_problem(error: &TrialError) -> Problem {
    let (code, field) = match error {
        TrialError::NoFlow => (Code::NotFound, "name"),
        TrialError::NoService => (Code::Malformed, "service"),
        TrialError::Begin(_) => (Code::Malformed, "begin"),
    };
    Problem::field(code, field, error.to_string())
}
