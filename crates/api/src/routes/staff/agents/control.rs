//! Changes to another agent's day: a supervisor sets their state, and an integration reports external work.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_api_types::{acts, bodies};
use holdfast_base::types::{AgentId, MessageId};
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::AgentAct;
use holdfast_shard_api::{Receipt, RequestError};
use holdfast_text::normalize::single_line;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::acts::lookup::unknown_agent;
use crate::http::Body;
use crate::policy::ids::hashed_message_id;
use crate::policy::{Caller, IdempotencyHeader, Permission, Roster};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![set_agent_state, set_busy, end_busy]
}

/// Report or renew external work.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SetBusy {
    /// The caller's idempotency ID. A request with a new ID renews the work.
    id: Option<String>,
    /// The capacity that it takes, 1 to 1,000. By default all of the agent's capacity.
    weight: Option<u32>,
    /// Seconds after which it ends unless it is renewed, 1 to 3,600.
    ttl_s: u32,
}

/// Set another agent's availability
///
/// For supervisors, and API keys with that role, in one of the agent's units.
#[utoipa::path(post, path = "/v1/agents/{agent}/state", tag = "agents", request_body = bodies::State,
    responses((status = 200, body = Written)))]
async fn set_agent_state(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
    key: IdempotencyHeader,
    Body(body): Body<bodies::State>,
) -> Result<Response, Problem> {
    let id = key.message_id(&state, body.id.as_deref())?;
    let ready = acts::parse_is_ready(Some(&body.state))?;
    let reason = body.reason.map(|reason| single_line(&reason).into_owned());
    let result = async {
        caller.rights().require(Permission::SetAgentState)?;
        let agent = find_agent(&roster, &caller, &name)?;
        let act = AgentAct::ForceState { ready, reason, by: caller.audit_name() };
        send_agent_act(&roster, agent, caller_scoped_id(&caller, "state", &id), act).await
    }
    .await;
    let object: String = name.chars().take(holdfast_base::limits::AGENT_LABEL_CHARS_MAX).collect();
    state.audit_access(&caller.audit_event("agent_state").object(object).detail(&body.state), result.is_ok());
    Ok(Json(Written::new(&id, None, &result?)).into_response())
}

/// Report external work
///
/// For API keys. A call or an email takes the agent's capacity until it is deleted or `ttl_s` passes. Open
/// offers that no longer fit are withdrawn. `work` is the caller's name for it, of up to 64 characters.
#[utoipa::path(put, path = "/v1/agents/{agent}/busy/{work}", tag = "agents", request_body = SetBusy,
    responses((status = 200, body = Written)))]
async fn set_busy(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path((name, work)): Path<(String, String)>,
    key: IdempotencyHeader,
    Body(body): Body<SetBusy>,
) -> Result<Response, Problem> {
    caller.rights().require(Permission::ReportWork)?;
    let agent = find_agent(&roster, &caller, &name)?;
    let id = key.message_id(&state, body.id.as_deref())?;
    let scoped = caller_scoped_id(&caller, &format!("busy/{work}"), &id);
    let act = AgentAct::SetBusy { work, weight: body.weight, ttl_ms: u64::from(body.ttl_s) * 1_000 };
    let receipt = send_agent_act(&roster, agent, scoped, act).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

/// End external work
///
/// For API keys. It also succeeds if the work has already ended.
#[utoipa::path(delete, path = "/v1/agents/{agent}/busy/{work}", tag = "agents", responses((status = 204)))]
async fn end_busy(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path((name, work)): Path<(String, String)>,
) -> Result<Response, Problem> {
    caller.rights().require(Permission::ReportWork)?;
    let agent = find_agent(&roster, &caller, &name)?;
    send_agent_act(&roster, agent, state.random_id(), AgentAct::EndBusy { work }).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// An agent of another unit is treated as unknown.
fn find_agent(roster: &Roster, caller: &Caller, name: &str) -> Result<AgentId, Problem> {
    let center = roster.center();
    let found =
        center.agent(name).filter(|(_, agent)| agent.units.iter().any(|unit| caller.units().contains(unit)));
    found.map(|(agent, _)| agent.clone()).ok_or_else(|| unknown_agent(&center, caller.units(), name))
}

/// An agent's journal has one space of ids, which the agent and all other callers share.
fn caller_scoped_id(caller: &Caller, subject: &str, id: &MessageId) -> MessageId {
    hashed_message_id("c-", &format!("{}\n{subject}\n{}", caller.audit_name(), id.0))
}

async fn send_agent_act(
    roster: &Roster,
    agent: AgentId,
    id: MessageId,
    act: AgentAct,
) -> Result<Receipt, Problem> {
    roster.act_as_agent(agent, id, act).await.map_err(|error| match error {
        RequestError::AgentRejected(AgentRejection::NotOpen | AgentRejection::NotSignedIn) => {
            Problem { detail: "The agent is not signed in.".into(), ..Code::NotSignedIn.into() }
        }
        other => other.into(),
    })
}
