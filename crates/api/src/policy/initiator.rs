//! The one rule for what starting or continuing a conversation lets an agent read. An agent can address any
//! customer, so a thread that they started opens no history to them until that customer writes in it. The
//! rule reads only the journals, so it also covers the conversations of earlier releases.

use std::sync::Arc;

use holdfast_api_types::errors::Problem;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{AgentId, Role, Seq, SessionId};
use holdfast_domain::session::email;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice, SessionInit};
use holdfast_shard_api::{EventPage, Principal, RequestError};

use super::ApiState;
use super::conversation::SessionPermit;

/// The most conversations of a thread that one check reads.
const THREAD_SESSIONS_MAX: usize = 32;

/// Who chose the customer of a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Initiator {
    /// The customer has written, or a program started the thread.
    NoAgent,
    Agent(AgentId),
    /// The start of the thread cannot be read, so it may have been any agent.
    Unknown,
}

impl Initiator {
    /// Follows reopenings and follow-up replies back to the customer's message or the start of the thread.
    pub async fn resolve(state: &ApiState, session: SessionId) -> Result<Self, Problem> {
        let center = state.center();
        let mut current = session;
        let mut has_customer_returned = false;
        for _ in 0..THREAD_SESSIONS_MAX {
            let first = read_page_as_system(state, current, Seq(0), 1)
                .await?
                .and_then(|page| page.events.into_iter().next());
            let Some(EventKind::Created(init)) = first.as_ref().map(|event| &event.kind) else { break };
            let starter = match &init.creator {
                Actor::Integration(_) => return Ok(Self::NoAgent),
                Actor::Party(_) if init.channel.is_some() => return Ok(Self::NoAgent),
                Actor::Party(_) => {
                    has_customer_returned = true;
                    None
                }
                Actor::Staff(agent) => Some(agent),
                Actor::System => None,
            };
            if init.can_reply_confirm(&center) && has_customer_written(state, current).await? {
                return Ok(Self::NoAgent);
            }
            match (starter, deciding_session(init)) {
                (Some(agent), _) => return Ok(Self::Agent(agent.clone())),
                (None, Some(earlier)) => current = earlier,
                (None, None) => return Ok(Self::NoAgent),
            }
        }
        // A long thread must stay usable after its first conversations have expired.
        let is_active = has_customer_returned || has_customer_written(state, session).await?;
        Ok(if is_active { Self::NoAgent } else { Self::Unknown })
    }

    /// Whether the conversation may open its customer's history to this agent.
    pub fn allows_history_for(&self, agent: &AgentId) -> bool {
        match self {
            Self::NoAgent => true,
            Self::Agent(starter) => starter != agent,
            Self::Unknown => false,
        }
    }

    /// The agent who counts as the author of the next conversation, if `continuing` starts that one.
    pub fn author<'a>(&'a self, continuing: &'a AgentId) -> Option<&'a AgentId> {
        match self {
            Self::NoAgent => None,
            Self::Agent(starter) => Some(starter),
            Self::Unknown => Some(continuing),
        }
    }
}

impl SessionPermit {
    /// Whether this rule keeps the customer's history from the caller.
    pub async fn hides_history(&self) -> Result<bool, Problem> {
        let Some(agent) = self.caller.principal.non_supervisor_agent() else { return Ok(false) };
        Ok(!Initiator::resolve(&self.caller.state, self.summary.head.id).await?.allows_history_for(agent))
    }
}

/// Reads a page of events for a client. An `identified` event can hold the contact's tags and previous
/// conversation, so these are removed for an agent to whom the conversation opens no history. The owner never
/// streams such an event to an agent, but interrupts the stream, so that the event passes through here.
pub async fn client_page(
    state: &ApiState,
    principal: Principal,
    session: SessionId,
    from: Seq,
    limit: usize,
) -> Result<EventPage, RequestError> {
    let agent = principal.non_supervisor_agent().cloned();
    let mut page = state.sessions().page(principal, session, from, limit).await?;
    let Some(agent) = agent.filter(|_| page.events.iter().any(|event| event.shows_contact_data())) else {
        return Ok(page);
    };
    if matches!(&page.events[0].kind, EventKind::Created(init) if !init.may_have_initiator()) {
        return Ok(page);
    }
    let initiator = Box::pin(Initiator::resolve(state, session)).await.map_err(|_| RequestError::Unknown)?;
    if !initiator.allows_history_for(&agent) {
        for event in &mut page.events {
            if let Some(cleared) = event.without_contact_data() {
                *event = Arc::new(cleared);
            }
        }
    }
    Ok(page)
}

/// The conversation that decides for this one. Staff create only the first conversation of a web thread.
fn deciding_session(init: &SessionInit) -> Option<SessionId> {
    match &init.reopened {
        Some(reopened) if init.channel.is_some() => Some(reopened.predecessor),
        Some(reopened) => Some(reopened.thread),
        None => SessionId::parse(init.data.get(email::CONTINUED_SESSION_KEY)?),
    }
}

async fn has_customer_written(state: &ApiState, session: SessionId) -> Result<bool, Problem> {
    let mut customer = None;
    let mut from = Seq(0);
    while let Some(page) = read_page_as_system(state, session, from, EVENTS_PER_PAGE).await? {
        for event in &page.events {
            if let EventKind::Joined(party) = &event.kind
                && party.role == Role::Customer
            {
                customer.get_or_insert(Actor::Party(party.id));
            } else if customer.as_ref() == Some(&event.by) && is_personal_content(event) {
                return Ok(true);
            }
        }
        if !page.has_more || page.next <= from {
            break;
        }
        from = page.next;
    }
    Ok(false)
}

/// Whether it is a message or file, other than bulk or forged email.
fn is_personal_content(event: &Event) -> bool {
    let kind = event.kind.meta().and_then(|meta| meta.facts.get(email::KIND_FACT));
    let is_content = matches!(
        event.kind,
        EventKind::Message { .. } | EventKind::AttachmentPending(_) | EventKind::Notice(Notice::File { .. })
    );
    is_content && kind.is_none_or(|kind| kind == email::KIND_PERSONAL)
}

/// `None` if the conversation is erased, missing or damaged.
async fn read_page_as_system(
    state: &ApiState,
    session: SessionId,
    from: Seq,
    limit: usize,
) -> Result<Option<EventPage>, Problem> {
    let system = Principal::from_actor(Actor::System);
    match state.router.page(system, session, from, limit).await {
        Ok(page) => Ok(Some(page)),
        Err(RequestError::Rejected(_) | RequestError::Quarantined) => Ok(None),
        Err(error) => Err(error.into()),
    }
}
