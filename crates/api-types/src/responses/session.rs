//! Responses that describe a session: its status, events, transcript and record.

use std::collections::BTreeMap;

use holdfast_base::types::{Role, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{ConsultTarget, Party};
use holdfast_domain::session::{Head, OpenConsult, ParkStage};
use holdfast_shard_api::{EventPage, Summary};
use serde::Serialize;
use utoipa::ToSchema;

use super::inbox::InboxState;
use super::reply::ReplyStatus;
use super::search::Snippet;
use crate::enums::{ConsultModeJson, OnDueJson, RecordStateJson, SessionState, session_phase};
use crate::event::{EventJson, PartyJson};
use crate::frames::Resume;
use crate::time::Moment;

/// A page of events.
#[derive(Serialize, ToSchema)]
#[schema(as = EventPage)]
pub struct PageJson<'a> {
    events: Vec<EventJson<'a>>,
    /// The `from` of the next request.
    next: u64,
    /// Whether more events are available now.
    more: bool,
    state: SessionState,
    /// Present while the node is shutting down.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    resume: Option<Resume>,
}

impl<'a> PageJson<'a> {
    /// The page as staff or as a customer sees it.
    pub fn new(page: &'a EventPage, is_staff: bool, resume: Option<Resume>) -> Self {
        let events = page.events.iter().map(|event| EventJson::new(event, is_staff)).collect();
        Self { events, next: page.next.0, more: page.has_more, state: page.phase.into(), resume }
    }
}

// Only a schema: `edge::transcript` streams the response page by page.
/// All events of a session that the caller may see.
#[derive(ToSchema)]
pub struct Transcript<'a> {
    pub session: String,
    pub state: SessionState,
    pub events: Vec<EventJson<'a>>,
}

/// The current status of a session.
#[derive(Serialize, ToSchema)]
pub struct SessionStatus<'a> {
    session: String,
    state: SessionState,
    /// Seq of the last event.
    seq: u64,
    service: &'a str,
    /// The parties that are present and visible to the caller.
    parties: Vec<PartyJson<'a>>,
    queue: QueueStatus,
    /// The assigned agent; for staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    assigned: Option<&'a str>,
    /// The open consults and conferences; for staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    consults: Option<Vec<ConsultStatus<'a>>>,
    /// Present while a flow waits for the customer's answer.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    asks: bool,
    /// Present if the conversation stays open while the customer is away.
    #[serde(rename = "async", skip_serializing_if = "std::ops::Not::not")]
    is_async: bool,
    /// Present if the service lets the customer reopen it after the close.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    reopen: bool,
    /// How the customer gets a reply; present while the chat is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reply: Option<ReplyStatus>,
    /// For the first customer only: the 64-bit FNV-1a hash of the signed identity's `sub`, as 16 hexadecimal
    /// digits. Empty if the session has no identity.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub identity_hash: Option<String>,
    /// Since when the customer of an open chat has been waiting for an answer; for staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    waiting_since: Option<Moment>,
    /// Present if an agent can snooze it; for staff only.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    can_snooze: bool,
    /// The session's record; for staff only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    head: Option<RecordHead<'a>>,
}

/// Whether the customer is waiting for an agent.
#[derive(Serialize, ToSchema)]
struct QueueStatus {
    state: QueueState,
    /// The queue position, from 1, while waiting.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    position: Option<u32>,
    /// The estimated wait in seconds. Absent if the queue had fewer than two answers in the last hour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    wait_s: Option<u32>,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum QueueState {
    Waiting,
    Served,
    None,
}

impl<'a> SessionStatus<'a> {
    /// The status as staff or as a customer sees it.
    pub fn new(session: SessionId, summary: &'a Summary, is_staff: bool) -> Self {
        let state = match summary.position {
            Some(_) => QueueState::Waiting,
            None if summary.parties.iter().any(|party| party.role == Role::Agent) => QueueState::Served,
            None => QueueState::None,
        };
        let staffing = is_staff.then_some(&summary.staffing);
        let consult = |consult| ConsultStatus::new(consult, &summary.parties);
        Self {
            session: session.to_string(),
            state: session_phase(summary.head.state).into(),
            seq: summary.seq.0,
            service: &summary.head.service,
            parties: summary.parties.iter().map(|party| PartyJson::new(party, is_staff)).collect(),
            queue: QueueStatus { state, position: summary.position, wait_s: summary.wait_s },
            assigned: staffing
                .and_then(|staffing| staffing.assigned_agent.as_ref())
                .map(|agent| agent.0.as_str()),
            consults: staffing.map(|staffing| staffing.consults.iter().map(consult).collect()),
            asks: summary.awaits_answer,
            is_async: summary
                .reply_outlook
                .as_ref()
                .is_some_and(|reply| reply.deferral.is_some() && !reply.needs_message),
            reopen: false,
            reply: summary.reply_outlook.as_ref().map(ReplyStatus::new),
            identity_hash: None,
            waiting_since: staffing.and_then(|staffing| staffing.waiting_since).map(Moment),
            can_snooze: staffing.is_some_and(|staffing| staffing.can_be_parked),
            head: is_staff.then(|| RecordHead::new(session, &summary.head)),
        }
    }
}

impl SessionStatus<'_> {
    /// Adds what follows from the configuration of its service.
    #[must_use]
    pub fn with_service(self, center: &Center) -> Self {
        let Some(service) = center.services.get(self.service) else { return self };
        Self {
            is_async: self.is_async || service.asynchronous.enabled,
            reopen: service.asynchronous.allows_reopening(),
            ..self
        }
    }

    /// The same, with the time at which a service that is closed at `now` opens.
    #[must_use]
    pub fn with_service_at(self, center: &Center, now: Time) -> Self {
        let hours = center.services.get(self.service).and_then(|service| center.hours_of(service));
        let opens_at = hours.and_then(|hours| hours.next_open(now)).filter(|at| *at > now);
        Self { reply: self.reply.map(|reply| reply.with_opens_at(opens_at)), ..self }.with_service(center)
    }
}

/// Where a parked conversation is listed, and until when.
#[derive(Serialize, ToSchema)]
struct ParkedState {
    /// `agent:NAME`, or the name of a group workbin.
    #[schema(required)]
    workbin: Option<String>,
    /// The due time, or when the customer wrote if it is unread.
    due: Moment,
    on_due: OnDueJson,
    /// Whether the customer has written and the agent is being alerted.
    unread: bool,
}

impl ParkedState {
    fn from_head(head: &Head) -> Option<Self> {
        let parking = head.parking.as_deref().filter(|it| it.is_paused() && it.stage != ParkStage::Open)?;
        let workbin = parking.workbin.as_ref().map(ToString::to_string);
        Some(Self {
            workbin,
            due: Moment(parking.due_at),
            on_due: parking.on_due.into(),
            unread: parking.is_woken_by_customer,
        })
    }
}

/// The summary of a conversation.
#[derive(Serialize, ToSchema)]
pub struct RecordHead<'a> {
    session: String,
    state: RecordStateJson,
    service: &'a str,
    /// The business unit.
    unit: &'a str,
    /// The customer's contact attributes.
    contact: &'a BTreeMap<String, String>,
    /// The customer's contact. A conversation that is not linked is its own contact, with the session's ID.
    contact_id: String,
    /// Whether a verified identifier or a staff member established the link to the contact.
    contact_verified: bool,
    /// A decimal number that orders the decisions on a contact's links. Only linked records have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    contact_stamp: Option<String>,
    /// The verified subject of a signed identity.
    #[schema(required)]
    identity: Option<&'a str>,
    /// The agents who took part.
    agents: Vec<&'a str>,
    /// The human agent who served it last.
    #[schema(required)]
    last_agent: Option<&'a str>,
    started: Moment,
    /// When the chat closed.
    #[schema(required)]
    ended: Option<Moment>,
    /// Time of the last event.
    last_activity: Moment,
    #[schema(required)]
    disposition: Option<&'a str>,
    /// The conversation's tags.
    tags: &'a [String],
    /// Number of missed reply deadlines.
    missed_deadlines: u32,
    /// Number of messages.
    messages: u64,
    /// The queue in which it waits, or last waited.
    #[schema(required)]
    queue: Option<&'a str>,
    /// Present while it is parked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    parked: Option<ParkedState>,
    /// Present while it is in the team inbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    inbox: Option<InboxState<'a>>,
    /// The agents who have not seen their mention.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    mentions: Vec<&'a str>,
    /// The first conversation of its thread; present if it reopened another.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    thread: Option<String>,
    /// The messaging channel; absent for a web chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    channel: Option<&'a str>,
    /// The first 120 characters of the subject, in a service with the team inbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    subject: Option<&'a str>,
    /// The conversation that continues it after a merge.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    merged_into: Option<String>,
    /// Up to three excerpts; present in the results of a text search.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<Vec<Snippet>>)]
    snippets: Option<&'a [Snippet]>,
    /// With `changed_since`: it has events up to at least this number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    seq: Option<u64>,
}

impl<'a> RecordHead<'a> {
    /// Adds the number of the record's last known event.
    #[must_use]
    pub fn with_seq(self, seq: holdfast_base::types::Seq) -> Self {
        Self { seq: Some(seq.0), ..self }
    }

    /// Adds the stamp of the record's link.
    #[must_use]
    pub fn with_stamp(self, stamp: Option<u128>) -> Self {
        Self { contact_stamp: stamp.map(|stamp| stamp.to_string()), ..self }
    }

    /// Adds the excerpts that a search found.
    #[must_use]
    pub fn with_snippets(self, snippets: Option<&'a [Snippet]>) -> Self {
        Self { snippets, ..self }
    }

    /// The record of a session.
    pub fn new(session: SessionId, head: &'a Head) -> Self {
        Self {
            session: session.to_string(),
            state: head.state.into(),
            service: &head.service,
            unit: &head.unit,
            contact: &head.contact_attributes,
            contact_id: head.contact_id.unwrap_or_else(|| session.into()).to_string(),
            contact_verified: head.contact_verified,
            contact_stamp: None,
            identity: head.signed_subject.as_deref(),
            agents: head.agents.iter().map(|agent| agent.0.as_str()).collect(),
            last_agent: head.last_agent.as_ref().map(|agent| agent.0.as_str()),
            started: Moment(head.started_at),
            ended: head.closed_at.map(Moment),
            last_activity: Moment(head.last_event_at),
            disposition: head.disposition.as_deref(),
            tags: &head.tags,
            missed_deadlines: head.missed_deadlines,
            messages: head.message_count,
            queue: head.queue.as_deref(),
            parked: ParkedState::from_head(head),
            inbox: head.inbox.as_deref().filter(|_| !head.is_with_bot()).map(InboxState::current),
            mentions: head.unseen_mentions.iter().map(|it| it.agent.0.as_str()).collect(),
            thread: head.thread.map(|thread| thread.to_string()),
            channel: head.channel.as_deref(),
            subject: head.excerpt.as_deref().and_then(|excerpt| excerpt.subject.as_deref()),
            merged_into: head.merged_into().map(|target| target.to_string()),
            snippets: None,
            seq: None,
        }
    }
}

/// A consult or conference that has not ended.
#[derive(Serialize, ToSchema)]
pub struct ConsultStatus<'a> {
    /// Its number: the `seq` of the request.
    consult: u64,
    mode: ConsultModeJson,
    state: ConsultState,
    /// The invited agent; null while a queue is searched.
    #[schema(required)]
    agent: Option<&'a str>,
    /// The invited queue.
    #[schema(required)]
    queue: Option<&'a str>,
    /// Who sent the invitation; null for an API key.
    #[schema(required)]
    from: Option<&'a str>,
    /// The colleague's party, once they have accepted.
    #[schema(required)]
    party: Option<u32>,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ConsultState {
    Waiting,
    Offered,
    Active,
}

impl<'a> ConsultStatus<'a> {
    /// The status of a consult in a session that has these parties.
    pub fn new(consult: &'a OpenConsult, parties: &[Party]) -> Self {
        let state = match (&consult.colleague, consult.accepted_colleague()) {
            (None, _) => ConsultState::Waiting,
            (Some(_), None) => ConsultState::Offered,
            (Some(_), Some(_)) => ConsultState::Active,
        };
        let party = consult.accepted_colleague().and_then(|colleague| {
            parties.iter().find(|party| party.agent.as_ref() == Some(&colleague.agent))
        });
        Self {
            consult: consult.request_seq.0,
            mode: consult.mode.into(),
            state,
            agent: consult.agent().map(|agent| agent.0.as_str()),
            queue: match &consult.target {
                ConsultTarget::Agent(_) => None,
                ConsultTarget::Queue(queue) => Some(queue),
            },
            from: consult.inviter.as_ref().map(|agent| agent.0.as_str()),
            party: party.map(|party| party.id.0),
        }
    }
}
