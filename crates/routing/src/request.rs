//! One waiting request: its rank, its tiers under the active configuration, and its timers.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::routing::{RoutingRequest, RoutingRequestId, Skills};
use holdfast_base::types::{AgentId, ReservationId, Time};
use holdfast_config::center::Center;

use super::agents::Roster;
use super::eligibility::RequestClass;

/// A consult's request expires if it is not repeated within this many milliseconds. Its withdrawal may be
/// lost, and a session forgets a consult that has ended.
const CONSULT_EXPIRY_MS: u64 = 3 * limits::ANNOUNCE_INTERVAL_MS;

/// The order of service, smallest first. It does not change with time.
pub(super) type Rank = (i64, Time, RoutingRequestId);

/// Something that a request names but that is no longer configured.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unconfigured {
    /// The skill is not required.
    Skill(String),
    /// The overflow queue's tier never opens.
    Queue(String),
}

/// A tier that applies under the active configuration.
#[derive(Clone, Debug)]
pub(super) struct ActiveTier {
    /// Its place in the request, counted from 1.
    pub(super) number: u32,
    pub(super) opens_after_ms: u64,
    pub(super) class: Arc<RequestClass>,
}

#[derive(Clone, Debug)]
pub(super) struct ActivePreference {
    pub(super) agent: AgentId,
    pub(super) until: Time,
}

#[derive(Clone, Debug)]
pub(super) struct WaitingRequest {
    pub(super) request: RoutingRequest,
    pub(super) rank: Rank,
    /// In the order in which they open.
    pub(super) tiers: Vec<ActiveTier>,
    pub(super) open_tier_count: usize,
    /// `None` once it has expired.
    pub(super) preferred: Option<ActivePreference>,
    /// Until then, agents who declined are not asked at all.
    pub(super) avoid_until: Option<Time>,
    pub(super) renewed_at: Time,
    pub(super) proposal: Option<ReservationId>,
}

impl WaitingRequest {
    pub(super) fn new(id: RoutingRequestId, request: RoutingRequest, center: &Center, now: Time) -> Self {
        let mut waiting = Self {
            rank: (0, request.waiting_since, id),
            tiers: Vec::new(),
            open_tier_count: 0,
            preferred: None,
            avoid_until: (!request.avoided_agents.is_empty()).then(|| now.plus(limits::REOFFER_DELAY_MS)),
            renewed_at: now,
            proposal: None,
            request,
        };
        waiting.preferred = waiting.initial_preference(center, now);
        waiting.configure(center);
        waiting
    }

    fn initial_preference(&self, center: &Center, now: Time) -> Option<ActivePreference> {
        let request = &self.request;
        let (agent, until) = match &request.requirements.preference {
            Some(preference) => (&preference.agent, self.queued_at().plus(preference.duration_ms)),
            None => {
                (request.preferred_agent.as_ref()?, now.plus(self.offer_timeout_ms(&request.queue, center)))
            }
        };
        (!request.avoided_agents.contains(agent)).then(|| ActivePreference { agent: agent.clone(), until })
    }

    /// Derives the rank and the tiers. [`Self::advance`] must follow.
    pub(super) fn configure(&mut self, center: &Center) {
        let request = &self.request;
        let priority = i64::from(request.priority);
        self.rank.0 = match center.routing.as_ref().and_then(|routing| routing.priority_aging) {
            Some(aging) => request
                .waiting_since
                .0
                .cast_signed()
                .saturating_sub(priority.saturating_mul(aging.cast_signed())),
            None => -priority,
        };
        let class =
            |queue: &str, skills: &Skills| Arc::new(RequestClass::new(queue, skills, request, center));
        self.tiers = (request.requirements.tiers.iter().zip(1..))
            .filter(|(tier, _)| tier.queue == request.queue || center.queues.contains_key(&tier.queue))
            .map(|(tier, number)| ActiveTier {
                number,
                opens_after_ms: tier.opens_after_ms,
                class: class(&tier.queue, &tier.min_skills),
            })
            .collect();
        if self.tiers.is_empty() {
            self.tiers.push(ActiveTier {
                number: 1,
                opens_after_ms: 0,
                class: class(&request.queue, &Skills::new()),
            });
        }
        self.open_tier_count = 0;
    }

    /// The skills and overflow queues that [`Self::configure`] leaves out.
    pub(super) fn ignored<'a>(&'a self, center: &'a Center) -> impl Iterator<Item = Unconfigured> {
        let tiers = self.request.requirements.tiers.iter();
        let skills = tiers.clone().flat_map(|tier| tier.min_skills.keys());
        let skills = skills.filter(|skill| !center.skills.contains_key(*skill));
        let queues = tiers.map(|tier| &tier.queue);
        let queues =
            queues.filter(|queue| **queue != self.request.queue && !center.queues.contains_key(*queue));
        skills.cloned().map(Unconfigured::Skill).chain(queues.cloned().map(Unconfigured::Queue))
    }

    /// Opens the tiers that are due, and ends the restrictions that have expired.
    pub(super) fn advance(&mut self, now: Time) {
        let waited = now.since(self.queued_at());
        self.open_tier_count = self
            .tiers
            .iter()
            .take_while(|tier| tier.opens_after_ms <= waited)
            .count()
            .max(self.open_tier_count);
        self.preferred.take_if(|preferred| preferred.until <= now);
        self.avoid_until.take_if(|until| *until <= now);
    }

    /// When [`Self::advance`] next changes something, or the request expires.
    pub(super) fn next_wake(&self) -> Option<Time> {
        let preference = self.preferred.as_ref().map(|preferred| preferred.until);
        let tier = self.next_tier().map(|(_, opens)| opens);
        [preference, tier, self.avoid_until, self.expires_at()].into_iter().flatten().min()
    }

    pub(super) fn expires_at(&self) -> Option<Time> {
        self.id().consult_seq.map(|_| self.renewed_at.plus(CONSULT_EXPIRY_MS))
    }

    /// The only agent who may be offered the request now. A preference does not apply while its agent is signed
    /// out, does not serve the queue, or is not in the unit.
    pub(super) fn exclusive_agent(&self, roster: &Roster) -> Option<&AgentId> {
        let agent = &self.preferred.as_ref()?.agent;
        let request = &self.request;
        let member = roster.get(agent)?;
        (member.serves(&request.queue) && member.is_in_unit(request.unit.as_ref())).then_some(agent)
    }

    pub(super) const fn id(&self) -> RoutingRequestId {
        self.rank.2
    }

    pub(super) const fn weight(&self) -> u32 {
        self.request.requirements.weight
    }

    pub(super) fn open_tiers(&self) -> &[ActiveTier] {
        &self.tiers[..self.open_tier_count]
    }

    pub(super) fn next_tier(&self) -> Option<(&ActiveTier, Time)> {
        self.tiers.get(self.open_tier_count).map(|tier| (tier, self.queued_at().plus(tier.opens_after_ms)))
    }

    /// The queues of the open tiers, each once.
    pub(super) fn open_queues(&self) -> impl Iterator<Item = &str> {
        let queues = self.open_tiers().iter().map(|tier| tier.class.queue.as_str());
        let earlier = queues.clone();
        (queues.enumerate())
            .filter(move |(index, queue)| !earlier.clone().take(*index).any(|other| other == *queue))
            .map(|(_, queue)| queue)
    }

    /// The names of the skills of the first tier.
    pub(super) fn required_skills(&self) -> impl Iterator<Item = &String> {
        self.tiers.iter().take(1).flat_map(|tier| tier.class.skills.keys())
    }

    pub(super) fn offer_timeout_ms(&self, queue: &str, center: &Center) -> u64 {
        let queue = center.queues.get(queue);
        queue.map_or(self.request.offer_timeout_ms, |queue| queue.offer_timeout)
    }

    fn queued_at(&self) -> Time {
        self.request.queued_at.unwrap_or(self.request.waiting_since)
    }
}
