//! Explains the routing of a session: its past offers, and why it is waiting.

use std::collections::VecDeque;

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::routing::{SessionRouting, VisibleNames};
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_shard_api::Principal;

use crate::policy::{ApiState, Caller, Permission, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

/// The events that are kept, two for each of the last 50 offers.
const EVENTS_MAX: usize = 100;

pub(super) fn routes() -> Routes {
    handlers![routing]
}

/// Explain how a session was routed and why it is waiting
///
/// Open to all staff who may read the session, including the agent to whom it is offered. Only supervisors see
/// the names of other agents.
#[utoipa::path(get, path = "/v1/sessions/{session}/routing", tag = "sessions",
    responses((status = 200, body = SessionRouting)))]
async fn routing(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Response, Problem> {
    let conversation = caller.session_permit(session).await?;
    let events = offer_events(&state, &conversation.reader().principal, session).await?;
    let report = conversation.wait_report().await?;
    let rights = caller.rights();
    let names = if rights.is_unit_wide(Permission::SeeAgents) {
        VisibleNames::All
    } else {
        VisibleNames::Own(rights.account())
    };
    Ok(Json(SessionRouting::new(report.as_deref(), &events, names)).into_response())
}

async fn offer_events(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
) -> Result<Vec<Event>, Problem> {
    let mut events = VecDeque::new();
    let mut from = Seq(0);
    loop {
        let page = state.sessions().page(principal.clone(), session, from, EVENTS_PER_PAGE).await?;
        let relevant = page.events.iter().filter(|event| {
            matches!(
                event.kind,
                EventKind::Offered { .. } | EventKind::OfferEnded { .. } | EventKind::Assigned { .. }
            )
        });
        events.extend(relevant.map(|event| Event::clone(event)));
        events.drain(..events.len().saturating_sub(EVENTS_MAX));
        if !page.has_more || page.next <= from {
            return Ok(events.into());
        }
        from = page.next;
    }
}
