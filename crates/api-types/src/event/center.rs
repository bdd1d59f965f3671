//! The events of contacts, routing, consults, parking, tags and reply deadlines as JSON. All are for staff.

use holdfast_base::types::routing::{MatchReasons, Requirements, Skills, Tier};
use holdfast_base::types::{PreviousSession, WorkbinId};
use holdfast_domain::session::event::{
    CompletionStarted, ConsultAccepted, ConsultEnded, ConsultOfferEnded, ConsultOffered, ConsultRequested,
    ConsultTarget, ContactIdentified, FollowUpResolved, InboxChanged, Parked, ReplyDeadlineMissed,
    SessionLinked, TagChange, Unparked,
};
use serde::Serialize;
use utoipa::ToSchema;

use super::EventKindJson;
use crate::responses::inbox::InboxState;
use crate::time::Moment;

/// The contact's newest earlier conversation with a human agent in the same unit.
#[derive(Serialize, ToSchema)]
#[schema(as = PreviousConversation)]
pub struct PreviousJson<'a> {
    session: String,
    agent: &'a str,
    at: Moment,
}

impl<'a> From<&'a PreviousSession> for PreviousJson<'a> {
    fn from(previous: &'a PreviousSession) -> Self {
        Self { session: previous.session.to_string(), agent: &previous.agent.0, at: Moment(previous.at) }
    }
}

/// What a waiting session needs from an agent.
#[derive(Serialize, ToSchema)]
#[schema(as = Requirements)]
pub struct RequirementsJson<'a> {
    /// How much of an agent's capacity it takes.
    weight: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    prefer: Option<PreferenceJson<'a>>,
    tiers: Vec<TierJson<'a>>,
}

/// The only agent who is offered a session for the first `for_s` seconds of its wait.
#[derive(Serialize, ToSchema)]
#[schema(as = Preference)]
pub struct PreferenceJson<'a> {
    agent: &'a str,
    for_s: u64,
}

/// The agents who may get a session once it has waited for `after_s` seconds.
#[derive(Serialize, ToSchema)]
#[schema(as = Tier)]
pub struct TierJson<'a> {
    after_s: u64,
    queue: &'a str,
    /// The minimum level of each skill.
    #[schema(value_type = std::collections::BTreeMap<String, u8>)]
    skills: &'a Skills,
}

impl<'a> From<&'a Requirements> for RequirementsJson<'a> {
    fn from(request: &'a Requirements) -> Self {
        let prefer = request.preference.as_ref();
        Self {
            weight: request.weight,
            prefer: prefer.map(|it| PreferenceJson { agent: &it.agent.0, for_s: it.duration_ms / 1_000 }),
            tiers: request.tiers.iter().map(TierJson::from).collect(),
        }
    }
}

impl<'a> From<&'a Tier> for TierJson<'a> {
    fn from(tier: &'a Tier) -> Self {
        Self { after_s: tier.opens_after_ms / 1_000, queue: &tier.queue, skills: &tier.min_skills }
    }
}

/// Why an agent was chosen. It names no other agent.
#[derive(Serialize, ToSchema)]
#[schema(as = OfferReasons)]
pub struct ReasonsJson<'a> {
    /// The routing tier that matched, counted from 1; 0 for the preferred agent.
    tier: u32,
    /// The number of sessions that were ahead in the queue.
    ahead: u32,
    /// The number of eligible agents.
    eligible: u32,
    /// Seconds for which the agent had been idle.
    idle_s: u64,
    /// The agent's levels in the required skills.
    #[schema(value_type = std::collections::BTreeMap<String, u8>)]
    levels: &'a Skills,
}

impl<'a> From<&'a MatchReasons> for ReasonsJson<'a> {
    fn from(reasons: &'a MatchReasons) -> Self {
        let MatchReasons {
            tier,
            sessions_ahead: ahead,
            eligible_agents: eligible,
            idle_ms: idle,
            skill_levels: ref levels,
            ..
        } = *reasons;
        Self { tier, ahead, eligible, idle_s: idle / 1_000, levels }
    }
}

/// An agent's sign-in name, or the name of a queue.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(super) enum Invitee<'a> {
    Agent(&'a str),
    Queue(&'a str),
}

impl<'a> From<&'a ContactIdentified> for EventKindJson<'a> {
    fn from(event: &'a ContactIdentified) -> Self {
        Self::Identified {
            contact_id: event.contact_id.to_string(),
            verified: event.verified,
            recognized: event.is_recognized(),
            previous: event
                .previous
                .as_ref()
                .filter(|it| it.session != PreviousSession::WITHHELD)
                .map(PreviousJson::from),
            tags: &event.tags,
            blocked: event.is_blocked,
        }
    }
}

impl<'a> From<&'a ConsultRequested> for EventKindJson<'a> {
    fn from(event: &'a ConsultRequested) -> Self {
        let target = match &event.target {
            ConsultTarget::Agent(agent) => Invitee::Agent(&agent.0),
            ConsultTarget::Queue(queue) => Invitee::Queue(queue),
        };
        Self::ConsultRequested { target, mode: event.mode.into(), note: event.note.as_deref() }
    }
}

impl<'a> From<&'a ConsultOffered> for EventKindJson<'a> {
    fn from(event: &'a ConsultOffered) -> Self {
        Self::ConsultOffered {
            consult: event.consult_seq.0,
            reservation: event.reservation.to_string(),
            agent: &event.agent.0,
            deadline: Moment(event.deadline),
        }
    }
}

impl<'a> From<&'a ConsultOfferEnded> for EventKindJson<'a> {
    fn from(event: &'a ConsultOfferEnded) -> Self {
        Self::ConsultOfferEnded {
            consult: event.consult_seq.0,
            reservation: event.reservation.to_string(),
            why: event.reason.into(),
        }
    }
}

impl<'a> From<&'a ConsultAccepted> for EventKindJson<'a> {
    fn from(event: &'a ConsultAccepted) -> Self {
        Self::ConsultAccepted {
            consult: event.consult_seq.0,
            reservation: event.reservation.to_string(),
            agent: &event.agent.0,
        }
    }
}

impl<'a> From<&'a ConsultEnded> for EventKindJson<'a> {
    fn from(event: &'a ConsultEnded) -> Self {
        Self::ConsultEnded { consult: event.consult_seq.0, why: event.reason.into() }
    }
}

impl<'a> From<&'a Parked> for EventKindJson<'a> {
    fn from(event: &'a Parked) -> Self {
        let workbin = event.workbin.as_ref().map(WorkbinId::to_string);
        Self::Parked { workbin, due: Moment(event.due_at), on_due: event.on_due.into() }
    }
}

impl<'a> From<&'a Unparked> for EventKindJson<'a> {
    fn from(event: &'a Unparked) -> Self {
        Self::Unparked { why: event.reason.into() }
    }
}

impl<'a> From<&'a TagChange> for EventKindJson<'a> {
    fn from(event: &'a TagChange) -> Self {
        Self::TagsChanged { of: event.scope.into(), added: &event.add, removed: &event.remove }
    }
}

impl<'a> From<&'a ReplyDeadlineMissed> for EventKindJson<'a> {
    fn from(event: &'a ReplyDeadlineMissed) -> Self {
        let agent = event.assigned_agent.as_ref().map(|agent| agent.0.as_str());
        Self::ReplyDeadlineMissed { kind: event.kind.into(), agent }
    }
}

impl<'a> From<&'a FollowUpResolved> for EventKindJson<'a> {
    fn from(event: &'a FollowUpResolved) -> Self {
        Self::FollowUpResolved { replied_in: event.replied_in.map(|session| session.to_string()) }
    }
}

impl<'a> From<&'a InboxChanged> for EventKindJson<'a> {
    fn from(event: &'a InboxChanged) -> Self {
        Self::InboxChanged { why: event.reason.into(), inbox: InboxState::after_change(event) }
    }
}

impl From<&CompletionStarted> for EventKindJson<'_> {
    fn from(event: &CompletionStarted) -> Self {
        Self::Completing { closes_at: Moment(event.closes_at), outcome: event.outcome.into() }
    }
}

impl From<&SessionLinked> for EventKindJson<'_> {
    fn from(event: &SessionLinked) -> Self {
        let waiting_since = event.waiting_since.map(Moment);
        Self::Linked { linked_session: event.session.to_string(), relation: event.kind.into(), waiting_since }
    }
}
