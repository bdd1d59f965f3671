//! The actions of a conversation. Their outcomes arrive as `action` events.

use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequestParts, RawPathParams};
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::bodies::Bare;
use holdfast_api_types::enums::ActionEffectJson;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::ActionCommand;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{ApiState, Caller, IdempotencyHeader, Permission, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

type Result<T = Response> = std::result::Result<T, Problem>;

pub(super) fn routes() -> Routes {
    handlers![list_actions, run_action, approve_action, decline_action, record_action_outcome]
}

/// The actions that the caller may run.
#[derive(Serialize, ToSchema)]
struct ActionList<'a> {
    actions: Vec<ActionChoice<'a>>,
}

/// A configured action.
#[derive(Serialize, ToSchema)]
struct ActionChoice<'a> {
    name: &'a str,
    title: &'a str,
    description: &'a str,
    effect: ActionEffectJson,
    /// The JSON Schema of the arguments that the caller supplies.
    #[schema(value_type = HashMap<String, Value>)]
    parameters: &'a Value,
    /// The arguments that the conversation supplies.
    bound: Vec<&'a str>,
}

/// List the actions of a conversation's unit
///
/// The list is empty for a caller without the permission to run actions.
#[utoipa::path(get, path = "/v1/sessions/{session}/actions", tag = "work",
    responses((status = 200, body = ActionList)))]
async fn list_actions(state: SharedState, caller: Caller, SessionPath(session): SessionPath) -> Result {
    let conversation = caller.session_permit(session).await?;
    let unit = &conversation.summary().head.unit;
    let center = state.center();
    let is_permitted = caller.rights().covers(Permission::RunActions, unit, true);
    let available = center.actions.iter().filter(|(_, action)| is_permitted && action.units.contains(unit));
    let actions = available.map(|(name, action)| ActionChoice {
        name,
        title: &action.title,
        description: &action.description,
        effect: action.effect.into(),
        parameters: action.parameters.json(),
        bound: action.bind.keys().map(String::as_str).collect(),
    });
    Ok(Json(ActionList { actions: actions.collect() }).into_response())
}

/// Run an action.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct RunAction {
    /// The caller's idempotency ID for this request. Without one, a retry runs the action again. If it starts
    /// with `once-`, nothing happens if anyone has run the action in this conversation with such an ID.
    id: Option<String>,
    action: String,
    /// They must match the action's `parameters`.
    #[serde(default)]
    #[schema(value_type = HashMap<String, Value>)]
    arguments: Map<String, Value>,
}

/// Run an action
///
/// It needs no confirmation or approval. The `seq` in the response is its proposal; an `action` event with the
/// step `ended` follows.
#[utoipa::path(post, path = "/v1/sessions/{session}/actions", tag = "work", request_body = RunAction,
    responses((status = 200, body = Written), (status = 404, description = "no_action"),
        (status = 409, description = "action_open or action_unresolved"),
        (status = 422, description = "invalid_arguments")))]
async fn run_action(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    Body(RunAction { id, action, arguments }): Body<RunAction>,
) -> Result {
    let command = ActionCommand::Run { action, arguments: Value::Object(arguments).to_string() };
    submit(&state, &caller, session, key, id, command).await
}

/// Approve an action that a bot has proposed
#[utoipa::path(post, path = "/v1/sessions/{session}/actions/{proposal}/approve", tag = "work",
    request_body = Bare, params(("proposal" = u64, Path, description = "The seq of its `proposed` step.")),
    responses((status = 200, body = Written), (status = 409, description = "no_proposal")))]
async fn approve_action(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    ProposalPath(proposal): ProposalPath,
    key: IdempotencyHeader,
    Body(body): Body<Bare>,
) -> Result {
    submit(&state, &caller, session, key, body.id, ActionCommand::Approve { proposal }).await
}

/// Decline an action that a bot has proposed
#[utoipa::path(post, path = "/v1/sessions/{session}/actions/{proposal}/decline", tag = "work",
    request_body = Bare, params(("proposal" = u64, Path, description = "The seq of its `proposed` step.")),
    responses((status = 200, body = Written), (status = 409, description = "no_proposal")))]
async fn decline_action(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    ProposalPath(proposal): ProposalPath,
    key: IdempotencyHeader,
    Body(body): Body<Bare>,
) -> Result {
    submit(&state, &caller, session, key, body.id, ActionCommand::Decline { proposal }).await
}

/// What a person found in the other system.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct RecordActionOutcome {
    /// The caller's idempotency ID for this request.
    id: Option<String>,
    /// Whether the action took effect.
    happened: bool,
}

/// Record whether an action with an unknown outcome took effect
///
/// This allows writes in the conversation again. It also works after the conversation has closed.
#[utoipa::path(post, path = "/v1/sessions/{session}/actions/{proposal}/outcome", tag = "work",
    request_body = RecordActionOutcome,
    params(("proposal" = u64, Path, description = "The seq of its `proposed` step.")),
    responses((status = 200, body = Written), (status = 409, description = "no_proposal")))]
async fn record_action_outcome(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    ProposalPath(proposal): ProposalPath,
    key: IdempotencyHeader,
    Body(RecordActionOutcome { id, happened }): Body<RecordActionOutcome>,
) -> Result {
    submit(&state, &caller, session, key, id, ActionCommand::Resolve { proposal, happened }).await
}

async fn submit(
    state: &Arc<ApiState>,
    caller: &Caller,
    session: SessionId,
    key: IdempotencyHeader,
    id: Option<String>,
    command: ActionCommand,
) -> Result {
    let id = key.message_id(state, id.as_deref())?;
    let receipt = Box::pin(caller.submit_action_command(session, id.clone(), command)).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

struct ProposalPath(Seq);

impl<S: Send + Sync> FromRequestParts<S> for ProposalPath {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self> {
        let params = RawPathParams::from_request_parts(parts, state).await.map_err(|_| Code::NoProposal)?;
        let seq = params.iter().find(|(name, _)| *name == "proposal").and_then(|(_, text)| text.parse().ok());
        Ok(Self(Seq(seq.ok_or(Code::NoProposal)?)))
    }
}
