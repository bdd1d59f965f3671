//! Explains the routing of a session: its past offers, and why it is waiting.

use std::collections::VecDeque;

use axum::Json;
use axum::response::{IntoResponse, Response};

use crate::center::StaffRole;
use crate::edge::ApiState;
use crate::edge::auth::{Session, Staff};
use crate::edge::resource::{Routes, SharedState, handlers};
use crate::json::errors::{Code, Problem};
use crate::json::responses::routing::{SessionRouting, VisibleNames};
use crate::limits::PAGE_EVENTS;
use crate::session::event::{Actor, Event, EventKind};
use crate::shard::api::Principal;
use crate::shard::api::request::{self, Request};
use crate::types::{Seq, SessionId};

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
    responses((status = 200, body = SessionRouting), (status = 409, description = "level_too_low")))]
async fn routing(shared: SharedState, caller: Staff, Session(session): Session) -> Result<Response, Problem> {
    if shared.router.center().level < 3 {
        return Err(Code::LevelTooLow.into());
    }
    // Reading the events also authorizes the caller.
    let events = offer_events(&shared, &caller.who, session).await?;
    let report = shared.router.send(Request::WaitReport { session }).await;
    let report = report.and_then(request::Response::into_wait_report)?;
    let names = match &caller.who.by {
        _ if caller.is(StaffRole::Supervisor) => VisibleNames::All,
        Actor::Staff(agent) => VisibleNames::Own(Some(agent)),
        Actor::Party(_) | Actor::Integration(_) | Actor::System => VisibleNames::Own(None),
    };
    Ok(Json(SessionRouting::new(report.as_deref(), &events, names)).into_response())
}

/// The last events that begin or end an offer.
async fn offer_events(shared: &ApiState, who: &Principal, session: SessionId) -> Result<Vec<Event>, Problem> {
    let (mut events, mut from) = (VecDeque::new(), Seq(0));
    loop {
        let page = shared.router.page(who.clone(), session, from, PAGE_EVENTS).await?;
        let relevant = page.events.iter().filter(|event| {
            matches!(
                event.what,
                EventKind::Offered { .. } | EventKind::OfferEnded { .. } | EventKind::Assigned { .. }
            )
        });
        events.extend(relevant.map(|event| Event::clone(event)));
        events.drain(..events.len().saturating_sub(EVENTS_MAX));
        if !page.more || page.next <= from {
            return Ok(events.into());
        }
        from = page.next;
    }
}
