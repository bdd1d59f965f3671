//! The signed-in agent: status, availability, and a long poll for clients without a WebSocket.

mod away;
mod choices;
pub(crate) mod colleagues;
mod control;
mod notifications;
mod socket;
mod views;

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::frames::{AgentState, OfferDetails};
use holdfast_api_types::responses::Written;
use holdfast_api_types::{acts, bodies};
use holdfast_base::limits::{LONG_POLL_MAX_SECS, MAILBOX_CAPACITY};
use holdfast_base::types::AgentId;
use holdfast_domain::agent::event::{AgentAct, Stage};
use holdfast_runtime::mpsc;
use holdfast_shard_api::{AgentSummary, Delivery, Mailbox, Principal};
use holdfast_text::normalize::single_line;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::{Body, Params};
use crate::live::{agent_side, jobs};
use crate::policy::{ApiState, Caller, IdempotencyHeader, Permission, Roster};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![show, state, events]
        .merge(away::routes())
        .merge(choices::routes())
        .merge(colleagues::routes())
        .merge(control::routes())
        .merge(notifications::routes())
        .merge(socket::routes())
        .merge(views::routes())
}

/// An agent's state, offers and sessions.
#[derive(Serialize, ToSchema)]
struct AgentStatus<'a> {
    #[serde(flatten)]
    state: AgentState,
    offers: Vec<OfferDetails<'a>>,
    /// The sessions that the agent handles.
    sessions: Vec<String>,
}

/// Get the agent's state, offers and sessions
#[utoipa::path(get, path = "/v1/agents/me", tag = "agents", responses((status = 200, body = AgentStatus)))]
async fn show(state: SharedState, roster: Roster, caller: Caller) -> Result<Response, Problem> {
    let (agent, _) = caller.agent()?;
    let summary = roster.agent_summary(agent.clone()).await?;
    Ok(Json(snapshot(&state, &caller.acting_principal(Permission::Connect)?, &summary).await).into_response())
}

/// Set the agent's availability
#[utoipa::path(post, path = "/v1/agents/me/state", tag = "agents", request_body = bodies::State,
    responses((status = 200, body = Written)))]
async fn state(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    key: IdempotencyHeader,
    Body(body): Body<bodies::State>,
) -> Result<Response, Problem> {
    let (agent, _) = caller.agent()?;
    let id = key.message_id(&state, body.id.as_deref())?;
    let act = AgentAct::SetReady {
        ready: acts::parse_is_ready(Some(&body.state))?,
        reason: body.reason.map(|reason| single_line(&reason).into_owned()),
    };
    let receipt = roster.act_as_agent(agent.clone(), id.clone(), act).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}

/// Long-poll the agent's status
///
/// Returns the agent's status once it is newer than `from`, or after `wait` seconds. The device counts as
/// connected during the wait.
#[utoipa::path(get, path = "/v1/agents/me/events", tag = "agents",
    params(("from" = Option<u64>, Query), ("wait" = Option<u64>, Query)),
    responses((status = 200, body = AgentStatus)))]
async fn events(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    params: Params,
) -> Result<Response, Problem> {
    let (agent, device) = caller.agent()?;
    let from = params.resume_seq()?;
    let wait = params.number::<u64>("wait")?.unwrap_or(0).min(LONG_POLL_MAX_SECS);
    let (mailbox, mut inbox) = Mailbox::open(MAILBOX_CAPACITY);
    let _attached = DetachOnDrop { roster: roster.clone(), agent: agent.clone(), mailbox: mailbox.clone() };
    let mut summary = roster.sign_in_and_attach(&state, agent.clone(), device.to_owned(), mailbox).await?;
    // The seq restarts at 1 with each working day, so any other value is a change.
    if summary.seq == from && wait > 0 {
        tokio::select! {
            () = next_change(&mut inbox) => {}
            () = state.streams.ended() => {}
            () = state.runtime.sleep(Duration::from_secs(wait)) => {}
        }
        summary = roster.agent_summary(agent.clone()).await?;
    }
    Ok(Json(snapshot(&state, &caller.acting_principal(Permission::Connect)?, &summary).await).into_response())
}

/// Alerts are repeated, and do not change the status.
async fn next_change(inbox: &mut mpsc::Receiver<Delivery>) {
    while let Some(Delivery::WorkbinAlert(_)) = inbox.recv().await {}
}

/// Detaches the device when the poll ends, also if the client disconnects.
struct DetachOnDrop {
    roster: Roster,
    agent: AgentId,
    mailbox: Mailbox,
}

impl Drop for DetachOnDrop {
    fn drop(&mut self) {
        self.roster.detach_agent(&self.agent, &self.mailbox);
    }
}

async fn snapshot<'a>(
    state: &Arc<ApiState>,
    principal: &Principal,
    summary: &'a AgentSummary,
) -> AgentStatus<'a> {
    let mut offers = Vec::new();
    let mut sessions = Vec::new();
    for (reservation, held) in &summary.reservations {
        match held.stage {
            Stage::Engaged => sessions.push(held.session.to_string()),
            Stage::Offered => {
                let offered = jobs::read_offered_session(
                    Arc::clone(state),
                    principal.clone(),
                    held.session,
                    held.terms.purpose,
                )
                .await;
                offers.push(agent_side::offer_json(*reservation, held, offered.as_ref()));
            }
            Stage::Reserved => {}
        }
    }
    AgentStatus { state: agent_side::state(summary), offers, sessions }
}
