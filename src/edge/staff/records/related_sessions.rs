//! Access to a customer's other conversations by `through=SESSION`. An agent may read them, within their own
//! units, while they hold or are offered a conversation with that customer that was routed to them. Access is
//! checked and audited at every request.

use std::sync::Arc;

use crate::agent::event::Stage;
use crate::center::StaffRole;
use crate::edge::ApiState;
use crate::edge::auth::Staff;
use crate::edge::http::Params;
use crate::edge::http::params::Given;
use crate::json::errors::{Code, Problem};
use crate::session::event::{Actor, EventKind};
use crate::session::{Head, RecordState};
use crate::shard::api::request::Request;
use crate::shard::api::{Principal, Summary};
use crate::types::{Seq, SessionId};

/// Contact attributes that identify a customer, strongest first. Another one must be named by `contact.KEY`.
const IDENTIFYING_KEYS: [&str; 4] = ["customer", "email", "phone", "mail"];

/// Permission to read one customer's other conversations.
#[derive(Clone, Debug)]
pub struct RelatedAccess {
    /// The conversation that grants it.
    pub session: SessionId,
    /// The attribute that the conversations have in common.
    pub contact: (String, String),
    /// The identity for reading them: the caller's units without any role.
    pub who: Principal,
}

/// The access that `through=SESSION` grants, or `None` without that parameter. `filter` is the request's
/// `contact.KEY` filter.
pub async fn requested_access(
    shared: &Arc<ApiState>,
    caller: &Staff,
    params: &Params,
    filter: Option<(&str, &Given)>,
) -> Result<Option<RelatedAccess>, Problem> {
    let Some(text) = params.text("through") else { return Ok(None) };
    let invalid = |why| Problem::field(Code::MalformedQuery, "through", why);
    let session = SessionId::parse(text).ok_or_else(|| invalid("`through` must be a session ID."))?;
    let found = contact(shared, caller, session, filter).await;
    shared.audit(caller.name(), "history_read", session.to_string(), found.is_ok());
    let contact = found?.ok_or_else(|| {
        invalid("That conversation has no `customer`, `email` or `phone` attribute to search by.")
    })?;
    let who = Principal {
        by: Actor::Integration("through".into()),
        roles: Vec::new(),
        units: caller.who.units.clone(),
    };
    Ok(Some(RelatedAccess { session, contact, who }))
}

/// The attribute that identifies the session's customer. Fails unless the caller may search by it.
async fn contact(
    shared: &Arc<ApiState>,
    caller: &Staff,
    session: SessionId,
    filter: Option<(&str, &Given)>,
) -> Result<Option<(String, String)>, Problem> {
    let summary = shared.router.summary(caller.who.clone(), session).await?;
    let head = &summary.head;
    if head.state == RecordState::Closed {
        return Err(Code::SessionStopped.into());
    }
    // Supervisors can read all records of their units anyway.
    if !caller.is(StaffRole::Supervisor) && !is_routed_to(shared, &caller.who, &summary).await? {
        let detail = "`through` must name a conversation that was routed to you and that you still hold.";
        return Err(Problem::field(Code::NotAllowed, "through", detail));
    }
    let known = |key: &&str| head.contact.get(*key).map(|value| ((*key).to_owned(), value.clone()));
    Ok(match filter {
        Some((key, given)) => known(&key).filter(|(_, known)| [&given.typed, &given.form].contains(&known)),
        None => IDENTIFYING_KEYS.iter().find_map(known),
    })
}

/// Whether `through=session` still grants an agent access.
pub async fn still_holds(shared: &ApiState, who: &Principal, session: SessionId) -> Result<bool, Problem> {
    let summary = shared.router.summary(who.clone(), session).await?;
    Ok(summary.head.state != RecordState::Closed && is_routed_to(shared, who, &summary).await?)
}

/// Whether the agent holds or is offered the conversation and did not choose its contact attributes.
async fn is_routed_to(shared: &ApiState, who: &Principal, summary: &Summary) -> Result<bool, Problem> {
    let (Actor::Staff(agent), session) = (&who.by, summary.head.id) else { return Ok(false) };
    let status = shared.router.send(Request::AgentSummary { agent: agent.clone() }).await?.into_agent()?;
    // The agent's journal learns of a transfer a moment after the session does.
    let is_present = summary.parties.iter().any(|party| party.agent.as_ref() == Some(agent));
    let holds = status.held.values().filter(|held| held.session == session).any(|held| match held.stage {
        Stage::Reserved | Stage::Offered => true,
        Stage::Engaged => is_present || summary.head.state == RecordState::Offline,
    });
    if !holds {
        return Ok(false);
    }
    // An agent can create a session for any address and transfer it to their own queue.
    let first = shared.router.page(who.clone(), session, Seq(0), 1).await?;
    Ok(first
        .events
        .iter()
        .any(|event| matches!(&event.what, EventKind::Created(init) if init.creator != who.by)))
}

/// The identity with which the caller reads `session`: the one that `through=` grants, or else their own.
pub async fn reader_of(
    shared: &Arc<ApiState>,
    caller: &Staff,
    params: &Params,
    session: SessionId,
) -> Result<Principal, Problem> {
    let Some(access) = requested_access(shared, caller, params, None).await? else {
        return Ok(caller.who.clone());
    };
    let head = shared.router.summary(access.who.clone(), session).await?.head;
    if access.covers(&head) { Ok(access.who) } else { Err(Code::NoSession.into()) }
}

impl RelatedAccess {
    /// Whether a record belongs to the same customer and to one of the caller's units.
    #[must_use]
    pub fn covers(&self, head: &Head) -> bool {
        let (key, value) = &self.contact;
        self.who.units.contains(&head.unit) && head.contact.get(key) == Some(value)
    }
}
