//! Whether an agent may be offered a request, and if not, why.

use std::cmp::Ordering;
use std::hash::Hash as _;

use holdfast_base::types::AgentId;
use holdfast_base::types::routing::{NoOfferCause, RoutingRequest, Skills};
use holdfast_config::center::Center;
use xxhash_rust::xxh3::{Xxh3, xxh3_128};

use super::agents::Member;
use super::request::{ActiveTier, WaitingRequest};

/// A hash of a queue's name, which compares faster than the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct QueueKey(u128);

impl QueueKey {
    pub(super) fn of(queue: &str) -> Self {
        Self(xxh3_128(queue.as_bytes()))
    }
}

/// What a tier requires. The requests of one class have the same eligible agents, apart from those whom a
/// single request excludes.
#[derive(Clone, Debug)]
pub(super) struct RequestClass {
    /// A hash of the other fields, which identifies the class. Matching looks classes up too often to compare
    /// their strings.
    hash: u128,
    pub(super) queue_key: QueueKey,
    /// `skills`, with each skill's position in the configuration instead of its name.
    pub(super) skill_levels: Vec<(usize, u8)>,
    unit_position: Option<usize>,
    pub(super) queue: String,
    pub(super) skills: Skills,
    pub(super) weight: u32,
    pub(super) unit: Option<String>,
}

impl Ord for RequestClass {
    fn cmp(&self, other: &Self) -> Ordering {
        self.hash.cmp(&other.hash)
    }
}

impl PartialOrd for RequestClass {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for RequestClass {
    fn eq(&self, other: &Self) -> bool {
        self.hash == other.hash
    }
}

impl Eq for RequestClass {}

impl RequestClass {
    /// Skills that are no longer configured are not required.
    pub(super) fn new(queue: &str, skills: &Skills, request: &RoutingRequest, center: &Center) -> Self {
        let mut skills = skills.clone();
        skills.retain(|skill, _| center.skills.contains_key(skill));
        let positions = center.skills.keys().enumerate();
        let levels: Vec<_> =
            positions.filter_map(|(index, skill)| Some((index, *skills.get(skill)?))).collect();
        let unit = request.unit.clone();
        let weight = request.requirements.weight;
        let unit_position = center.units.keys().position(|name| Some(name) == unit.as_ref());
        let mut hasher = Xxh3::new();
        (queue, &levels, weight, &unit).hash(&mut hasher);
        Self {
            hash: hasher.digest128(),
            queue_key: QueueKey::of(queue),
            skill_levels: levels,
            unit_position,
            queue: queue.to_owned(),
            skills,
            weight,
            unit,
        }
    }

    pub(super) fn is_eligible(&self, member: &Member) -> bool {
        member.check_capacity(self.weight).is_ok() && member.has_skills(self) && member.is_in_unit_of(self)
    }
}

impl Member {
    pub(super) fn is_in_unit(&self, unit: Option<&String>) -> bool {
        self.profile.units.as_ref().zip(unit).is_none_or(|(units, unit)| units.contains(unit))
    }

    /// As [`Self::is_in_unit`], but without comparing names in the usual case.
    fn is_in_unit_of(&self, class: &RequestClass) -> bool {
        (class.unit_position.is_some() && class.unit_position == self.profile.home_unit)
            || self.is_in_unit(class.unit.as_ref())
    }

    /// The agent's level in a skill; 0 if they lack it.
    pub(super) fn skill_level(&self, skill: &str) -> u8 {
        self.profile.skills.get(skill).copied().unwrap_or(0)
    }

    pub(super) fn skill_level_at(&self, position: usize) -> u8 {
        self.profile.skill_levels.get(position).copied().unwrap_or(0)
    }

    fn has_skills(&self, class: &RequestClass) -> bool {
        class.skill_levels.iter().all(|(position, level)| self.skill_level_at(*position) >= *level)
    }

    const fn check_capacity(&self, weight: u32) -> Result<(), NoOfferCause> {
        if !self.availability.is_ready {
            Err(NoOfferCause::NotReady)
        } else if !self.has_capacity(weight) {
            Err(NoOfferCause::AtCapacity)
        } else if self.paused_until.is_some() {
            Err(NoOfferCause::Paused)
        } else {
            Ok(())
        }
    }
}

impl WaitingRequest {
    /// The first open tier through which the agent is eligible; `None` for the `exclusive` agent, who needs
    /// no tier.
    pub(super) fn eligible_tier(
        &self,
        member: &Member,
        exclusive: Option<&AgentId>,
    ) -> Result<Option<&ActiveTier>, NoOfferCause> {
        self.eligible_tier_with(member, exclusive, |queue| member.serves(queue))
    }

    /// As [`Self::eligible_tier`], for a caller who may already know that the agent `serves` a queue.
    pub(super) fn eligible_tier_with(
        &self,
        member: &Member,
        exclusive: Option<&AgentId>,
        serves: impl Fn(&str) -> bool,
    ) -> Result<Option<&ActiveTier>, NoOfferCause> {
        let request = &self.request;
        // All tiers have the request's unit.
        if !self.tiers.first().is_some_and(|tier| member.is_in_unit_of(&tier.class)) {
            return Err(NoOfferCause::OtherUnit);
        }
        if request.excluded_agents.contains(&member.id)
            || (request.consult_seq.is_some() && member.profile.is_bot)
        {
            return Err(NoOfferCause::Participant);
        }
        if exclusive == Some(&*member.id) {
            return member.check_capacity(self.weight()).map(|()| None);
        }
        let is_met = |tier: &&ActiveTier| member.has_skills(&tier.class) && serves(&tier.class.queue);
        let tier = self.open_tiers().iter().find(is_met).ok_or(NoOfferCause::LacksSkills)?;
        member.check_capacity(self.weight())?;
        if exclusive.is_some() {
            Err(NoOfferCause::NotPreferred)
        } else if self.avoid_until.is_some() && self.avoids(member) {
            Err(NoOfferCause::Declined)
        } else {
            Ok(Some(tier))
        }
    }

    /// Whether the agent declined or missed an offer of this request.
    pub(super) fn avoids(&self, member: &Member) -> bool {
        self.request.avoided_agents.contains(&member.id)
    }
}
