//! How a session was routed, and why it is still waiting.

use holdfast_base::types::AgentId;
use holdfast_base::types::routing::NoOfferCause;
use holdfast_domain::session::event::{Event, EventKind, OfferEnd};
use holdfast_routing::WaitReport;
use serde::Serialize;
use utoipa::ToSchema;

use crate::event::center::{ReasonsJson, TierJson};
use crate::time::Moment;

/// The routing of a session. The names of other agents are null unless the caller is a supervisor.
#[derive(Serialize, ToSchema)]
pub struct SessionRouting<'a> {
    /// Null unless the session is waiting without an open offer.
    #[schema(required)]
    waiting: Option<RoutingWait<'a>>,
    /// The most recent offers, oldest first.
    decisions: Vec<RoutingDecision<'a>>,
}

/// Why a session is waiting.
#[derive(Serialize, ToSchema)]
struct RoutingWait<'a> {
    queue: &'a str,
    /// Counted from 1.
    position: u32,
    /// The estimated wait in seconds; null if the queue had too few recent answers.
    #[schema(required)]
    wait_s: Option<u32>,
    weight: u32,
    #[schema(required)]
    prefer: Option<ActivePreference<'a>>,
    /// The open tiers.
    tiers: Vec<TierJson<'a>>,
    #[schema(required)]
    next_tier: Option<NextTier<'a>>,
    /// The number of agents who are signed in for the queues of the open tiers.
    signed_in: u32,
    /// How many of them can be offered the session.
    eligible: u32,
    /// The others, by cause.
    excluded: Vec<ExcludedAgents>,
}

/// The only agent who may be offered the session for the next `remaining_s` seconds.
#[derive(Serialize, ToSchema)]
struct ActivePreference<'a> {
    #[schema(required)]
    agent: Option<&'a str>,
    remaining_s: u64,
}

/// The tier that opens in `in_s` seconds.
#[derive(Serialize, ToSchema)]
struct NextTier<'a> {
    tier: TierJson<'a>,
    in_s: u64,
}

/// The number of agents who are not eligible for one cause.
#[derive(Serialize, ToSchema)]
struct ExcludedAgents {
    cause: SkipCause,
    agents: u32,
}

/// An offer, and why its agent was chosen.
#[derive(Serialize, ToSchema)]
struct RoutingDecision<'a> {
    /// The seq of the `offered` event.
    seq: u64,
    at: Moment,
    /// The queue of the tier that matched.
    queue: &'a str,
    #[schema(required)]
    agent: Option<&'a str>,
    /// Null for an offer whose reasons were not recorded.
    #[schema(required)]
    reasons: Option<ReasonsJson<'a>>,
    /// The second-best eligible agent.
    #[schema(required)]
    runner_up: Option<&'a str>,
    /// Up to 8 agents whose turn came earlier: those without a chat first, then by idle time.
    skipped: Vec<SkippedAgent<'a>>,
    outcome: DecisionOutcome,
}

/// An agent who was not chosen.
#[derive(Serialize, ToSchema)]
struct SkippedAgent<'a> {
    #[schema(required)]
    agent: Option<&'a str>,
    cause: SkipCause,
}

/// What became of an offer.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum DecisionOutcome {
    Open,
    Accepted,
    Declined,
    TimedOut,
    Withdrawn,
}

/// Why an agent is not offered a session.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum SkipCause {
    OtherUnit,
    Participant,
    Skills,
    NotReady,
    AtCapacity,
    Paused,
    NotPreferred,
    Declined,
    LowerLevels,
    HigherLoad,
}

impl From<NoOfferCause> for SkipCause {
    fn from(cause: NoOfferCause) -> Self {
        match cause {
            NoOfferCause::OtherUnit => Self::OtherUnit,
            NoOfferCause::Participant => Self::Participant,
            NoOfferCause::LacksSkills => Self::Skills,
            NoOfferCause::NotReady => Self::NotReady,
            NoOfferCause::AtCapacity => Self::AtCapacity,
            NoOfferCause::Paused => Self::Paused,
            NoOfferCause::NotPreferred => Self::NotPreferred,
            NoOfferCause::Declined => Self::Declined,
            NoOfferCause::LowerLevels => Self::LowerLevels,
            NoOfferCause::HigherLoad => Self::HigherLoad,
        }
    }
}

/// The agents whose names a caller may see.
#[derive(Clone, Copy, Debug)]
pub enum VisibleNames<'a> {
    All,
    /// The caller's own, if the caller is a person.
    Own(Option<&'a AgentId>),
}

impl VisibleNames<'_> {
    fn name_if_visible(self, agent: &AgentId) -> Option<&str> {
        match self {
            Self::Own(own) if own != Some(agent) => None,
            Self::All | Self::Own(_) => Some(&agent.0),
        }
    }
}

impl<'a> SessionRouting<'a> {
    /// From the matchmaker's report, and the events that begin and end offers.
    pub fn new(report: Option<&'a WaitReport>, events: &'a [Event], names: VisibleNames<'_>) -> Self {
        let decisions = events.iter().filter_map(|event| RoutingDecision::new(event, events, names));
        Self { waiting: report.map(|report| RoutingWait::new(report, names)), decisions: decisions.collect() }
    }
}

impl<'a> RoutingWait<'a> {
    fn new(report: &'a WaitReport, names: VisibleNames<'_>) -> Self {
        let excluded = report.excluded_by_cause.iter();
        let excluded = excluded.map(|&(cause, agents)| ExcludedAgents { cause: cause.into(), agents });
        Self {
            queue: &report.queue,
            position: report.estimate.position,
            wait_s: report.estimate.wait_secs,
            weight: report.weight,
            prefer: report.preference.as_ref().map(|prefer| ActivePreference {
                agent: names.name_if_visible(&prefer.agent),
                remaining_s: prefer.duration_ms.div_ceil(1_000),
            }),
            tiers: report.open_tiers.iter().map(TierJson::from).collect(),
            next_tier: (report.next_tier.as_ref())
                .map(|(tier, remaining)| NextTier { tier: tier.into(), in_s: remaining.div_ceil(1_000) }),
            signed_in: report.eligible_agents
                + report.excluded_by_cause.iter().map(|(_, agents)| agents).sum::<u32>(),
            eligible: report.eligible_agents,
            excluded: excluded.collect(),
        }
    }
}

impl<'a> RoutingDecision<'a> {
    fn new(event: &'a Event, events: &[Event], names: VisibleNames<'_>) -> Option<Self> {
        let EventKind::Offered { reservation: offer, agent, queue, reasons, .. } = &event.kind else {
            return None;
        };
        let outcome = events.iter().find_map(|later| match &later.kind {
            EventKind::Assigned { reservation, .. } if reservation == offer => {
                Some(DecisionOutcome::Accepted)
            }
            EventKind::OfferEnded { reservation, reason } if reservation == offer => Some(match reason {
                OfferEnd::Declined => DecisionOutcome::Declined,
                OfferEnd::TimedOut => DecisionOutcome::TimedOut,
                OfferEnd::Withdrawn | OfferEnd::AgentGone => DecisionOutcome::Withdrawn,
            }),
            _ => None,
        });
        let reasons = reasons.as_deref();
        let skipped = reasons.into_iter().flat_map(|reasons| &reasons.skipped);
        let skipped = skipped
            .map(|it| SkippedAgent { agent: names.name_if_visible(&it.agent), cause: it.cause.into() });
        Some(Self {
            seq: event.seq.0,
            at: Moment(event.at),
            queue,
            agent: names.name_if_visible(agent),
            reasons: reasons.map(ReasonsJson::from),
            runner_up: reasons.and_then(|reasons| names.name_if_visible(reasons.runner_up.as_ref()?)),
            skipped: skipped.collect(),
            outcome: outcome.unwrap_or(DecisionOutcome::Open),
        })
    }
}
