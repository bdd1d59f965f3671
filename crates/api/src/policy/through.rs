//! Access to a customer's other conversations through the query parameter `through=SESSION`.
//!
//! `SESSION` must be a conversation that was routed to the agent, and the agent must currently hold that
//! conversation or have an offer for it. The agent may then read the other conversations of the same contact.
//! Within the agent's own units, the agent may also read the other conversations of the same thread. For a
//! conversation without a contact, an attribute such as an email address identifies the customer.
//!
//! Access is checked and audited on every request. The module `initiator` has the rule for threads that an
//! agent started.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::{ContactId, ReservationPurpose, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::Stage;
use holdfast_domain::contact::scope::readable_units;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::{Head, RecordState};
use holdfast_shard_api::request::Request;
use holdfast_shard_api::{Principal, StaffRouter, Summary};

use super::contacts::contact_id_of;
use super::contacts::errors::unavailable;
use super::conversation::own_summary;
use super::initiator::Initiator;
use super::rules::identifying_attribute;
use super::{ApiState, Permission, Rights, Staff};
use crate::http::Params;

/// Permission to read one customer's other conversations.
#[derive(Clone, Debug)]
pub struct RelatedAccess {
    /// The conversation that grants the permission.
    pub session: SessionId,
    /// The first conversation in the thread of `session`.
    thread_root: SessionId,
    /// The most reliable customer identifier among the attributes of `session`, as a key and a value.
    pub attribute: Option<(String, String)>,
    pub contact: ContactId,
    pub own_units: Vec<String>,
    /// The identity for reading the contact's conversations.
    pub principal: Principal,
}

/// The session that the `through` parameter names.
pub fn through_session(params: &Params) -> Result<Option<SessionId>, Problem> {
    let invalid = || Problem::field(Code::MalformedQuery, "through", "`through` must be a session ID.");
    params.text("through").map(|text| SessionId::parse(text).ok_or_else(invalid)).transpose()
}

pub(super) async fn access_through(
    state: &ApiState,
    router: &dyn StaffRouter,
    caller: &Staff,
    through: Option<SessionId>,
) -> Result<Option<RelatedAccess>, Problem> {
    let Some(session) = through else { return Ok(None) };
    let held = held_summary(state, caller, session).await;
    state.audit_access(&caller.audit_event("history_read").object(session), held.is_ok());
    let head = held?.head;
    let center = state.center();
    let attribute = identifying_attribute(&center, &head);
    let contact = contact_id_of(router, session).await?;
    let thread = head.thread.unwrap_or(session);
    let units = caller.principal.units.clone();
    Ok(Some(RelatedAccess {
        session,
        thread_root: thread,
        attribute,
        contact,
        own_units: units,
        principal: history_reader(&center, caller),
    }))
}

/// An identity that has no role. It belongs to every unit whose contact history the caller may read.
fn history_reader(center: &Center, caller: &Staff) -> Principal {
    let units = readable_units(center, &caller.principal.units);
    Principal::in_units(Actor::Integration("through".into()), units)
}

/// Returns a conversation's summary. Fails unless the caller may pass that conversation as `through`.
pub async fn held_summary(state: &ApiState, caller: &Staff, session: SessionId) -> Result<Summary, Problem> {
    let (summary, principal) = own_summary(state, caller, session).await?;
    if summary.head.state == RecordState::Closed {
        return Err(Code::SessionStopped.into());
    }
    let rights = Rights::new(&state.center(), &principal);
    let is_held =
        !rights.is_unit_wide(Permission::ReadHistory) && is_routed_to(state, &principal, &summary).await?;
    if !rights.covers(Permission::ReadHistory, &summary.head.unit, is_held) {
        let detail = "`through` must name a conversation that was routed to you and that you still hold.";
        return Err(Problem::field(Code::NotAllowed, "through", detail));
    }
    Ok(summary)
}

/// Whether `through=session` still grants access to the agent.
pub async fn still_holds(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
) -> Result<bool, Problem> {
    let summary = state.router.summary(principal.clone(), session).await?;
    Ok(summary.head.state != RecordState::Closed && is_routed_to(state, principal, &summary).await?)
}

/// Whether the conversation was routed to the agent. The agent must hold the conversation, have an offer for
/// it, or be its assignee. Returns `false` if the agent started the thread and the customer has not replied
/// yet. Without that exception, an agent could read any customer's history by writing to that customer.
async fn is_routed_to(state: &ApiState, principal: &Principal, summary: &Summary) -> Result<bool, Problem> {
    let (Actor::Staff(agent), session) = (&principal.by, summary.head.id) else { return Ok(false) };
    let status = state.router.send(Request::AgentSummary { agent: agent.clone() }).await?.into_agent()?;
    // Check the session's parties too, because a transfer reaches the agent's journal slightly after it
    // reaches the session.
    let is_present = summary.parties.iter().any(|party| party.agent.as_ref() == Some(agent));
    let holds =
        status.reservations.values().filter(|held| held.session == session).any(|held| match held.stage {
            // An agent can pull a conversation (take it without an offer). The agent's capacity is then
            // reserved before the session agrees, so the reservation alone grants no access.
            Stage::Reserved if held.terms.purpose == ReservationPurpose::Pull => is_present,
            Stage::Reserved | Stage::Offered => true,
            Stage::Engaged => is_present || summary.head.state == RecordState::Offline,
        });
    let is_assignee = summary.head.inbox.as_ref().is_some_and(|inbox| inbox.assignee.as_ref() == Some(agent));
    Ok((holds || is_assignee) && Initiator::resolve(state, session).await?.allows_history_for(agent))
}

/// Returns a record that the caller reads as part of a customer's history, together with the identity that
/// may read the record. `None` means that the caller's own rights apply.
pub(super) async fn related_summary(
    state: &ApiState,
    router: &dyn StaffRouter,
    caller: &Staff,
    through: Option<SessionId>,
    session: SessionId,
) -> Result<Option<(Summary, Principal)>, Problem> {
    if let Some(access) = access_through(state, router, caller, through).await? {
        let summary = state.router.summary(access.principal.clone(), session).await?;
        let is_covered = access.covers(router, &summary.head).await?;
        return if is_covered { Ok(Some((summary, access.principal))) } else { Err(Code::NoSession.into()) };
    }
    if let Some(listed) = super::follow_ups::listed_summary(state, router, caller, session).await? {
        return Ok(Some(listed));
    }
    // A unit's `reads` setting lists other units. The unit's supervisors may read any conversation that
    // belongs to a listed unit and is linked to a contact.
    let principal = history_reader(&state.center(), caller);
    let own = &caller.principal.units;
    let rights = Rights::new(&state.center(), &caller.principal);
    if !rights.is_unit_wide(Permission::ReadHistory) || principal.units.iter().all(|unit| own.contains(unit))
    {
        return Ok(None);
    }
    let summary = state.router.summary(principal.clone(), session).await?;
    let is_shared = !own.contains(&summary.head.unit)
        && router.contacts().link(session).await.map_err(unavailable)?.is_some();
    Ok(is_shared.then_some((summary, principal)))
}

impl RelatedAccess {
    /// The contact that the conversation is linked to, if any. An unlinked conversation uses its own id as
    /// its contact id.
    fn linked_contact(&self) -> Option<ContactId> {
        Some(self.contact).filter(|contact| *contact != ContactId::from(self.session))
    }

    /// The contact by which to list the customer's conversations. `None` if the conversations are listed by
    /// `attribute` instead.
    pub(crate) fn listed_contact(&self) -> Option<ContactId> {
        if self.attribute.is_some() { self.linked_contact() } else { Some(self.contact) }
    }

    /// Whether a record belongs to the same customer, and is in a unit that the caller may read.
    async fn covers(&self, router: &dyn StaffRouter, head: &Head) -> Result<bool, Problem> {
        let is_own_unit = self.own_units.contains(&head.unit);
        if is_own_unit && head.thread.unwrap_or(head.id) == self.thread_root {
            return Ok(true);
        }
        let has_attribute = is_own_unit
            && self
                .attribute
                .as_ref()
                .is_some_and(|(key, value)| head.contact_attributes.get(key) == Some(value));
        let other = contact_id_of(router, head.id).await?;
        // Different contacts are different people, even if their conversations share an attribute.
        let are_linked = self.linked_contact().is_some() && other != ContactId::from(head.id);
        Ok((other == self.contact && self.principal.units.contains(&head.unit))
            || (has_attribute && !are_linked))
    }
}
