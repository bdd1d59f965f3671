//! Whether an agent may be offered a request, and if not, why.

use std::cmp::Ordering;
use std::hash::Hash as _;

use holdfast_base::types::AgentId;
use holdfast_base::types::routing::{Cause, RoutingRequest, Skills};
use holdfast_config::center::Center;
use xxhash_rust::xxh3::{Xxh3, xxh3_128};

use super::agents::Member;
use super::request::{ActiveTier, Waiting};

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
pub(super) struct Class {
    /// A hash of the other fields, which identifies the class. Matching looks classes up too often to compare
    /// their strings.
    hash: u128,
    pub(super) queue_key: QueueKey,
    /// `skills`, with each skill's position in the configuration instead of its name.
    pub(super) levels: Vec<(usize, u8)>,
    /// The position of `unit` in the configuration.
    unit_position: Option<usize>,
    pub(super) queue: String,
    pub(super) skills: Skills,
    pub(super) weight: u32,
    pub(super) unit: Option<String>,
}

impl Ord for Class {
    fn cmp(&self, other: &Self) -> Ordering {
        self.hash.cmp(&other.hash)
    }
}

impl PartialOrd for Class {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Class {
    fn eq(&self, other: &Self) -> bool {
        self.hash == other.hash
    }
}

impl Eq for Class {}

impl Class {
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
            levels,
            unit_position,
            queue: queue.to_owned(),
            skills,
            weight,
            unit,
        }
    }

    /// Whether an agent of the class's queue is eligible.
    pub(super) fn admits(&self, member: &Member) -> bool {
        member.check_capacity(self.weight).is_ok() && member.has_skills(self) && member.is_in_unit_of(self)
    }
}

impl Member {
    pub(super) fn is_in(&self, unit: Option<&String>) -> bool {
        self.profile.units.as_ref().zip(unit).is_none_or(|(units, unit)| units.contains(unit))
    }

    /// As [`Self::is_in`], but without comparing names in the usual case.
    fn is_in_unit_of(&self, class: &Class) -> bool {
        (class.unit_position.is_some() && class.unit_position == self.profile.home_unit)
            || self.is_in(class.unit.as_ref())
    }

    /// The agent's level in a skill; 0 if they lack it.
    pub(super) fn level(&self, skill: &str) -> u8 {
        self.profile.skills.get(skill).copied().unwrap_or(0)
    }

    /// The agent's level in the skill at this position of the configuration.
    pub(super) fn level_at(&self, position: usize) -> u8 {
        self.profile.levels.get(position).copied().unwrap_or(0)
    }

    fn has_skills(&self, class: &Class) -> bool {
        class.levels.iter().all(|(position, level)| self.level_at(*position) >= *level)
    }

    const fn check_capacity(&self, weight: u32) -> Result<(), Cause> {
        if !self.announced.ready {
            Err(Cause::NotReady)
        } else if !self.has_capacity(weight) {
            Err(Cause::AtCapacity)
        } else if self.paused_until.is_some() {
            Err(Cause::Paused)
        } else {
            Ok(())
        }
    }
}

impl Waiting {
    /// The first open tier through which the agent is eligible; `None` for the `exclusive` agent, who needs
    /// no tier.
    pub(super) fn check(
        &self,
        member: &Member,
        exclusive: Option<&AgentId>,
    ) -> Result<Option<&ActiveTier>, Cause> {
        self.check_with(member, exclusive, |queue| member.serves(queue))
    }

    /// As [`Self::check`], for a caller who may already know that the agent `serves` a queue.
    pub(super) fn check_with(
        &self,
        member: &Member,
        exclusive: Option<&AgentId>,
        serves: impl Fn(&str) -> bool,
    ) -> Result<Option<&ActiveTier>, Cause> {
        let request = &self.request;
        // All tiers have the request's unit.
        if !self.tiers.first().is_some_and(|tier| member.is_in_unit_of(&tier.class)) {
            return Err(Cause::OtherUnit);
        }
        if request.exclude.contains(&member.id) || (request.consult.is_some() && member.profile.is_bot) {
            return Err(Cause::Participant);
        }
        if exclusive == Some(&*member.id) {
            return member.check_capacity(self.weight()).map(|()| None);
        }
        let is_met = |tier: &&ActiveTier| member.has_skills(&tier.class) && serves(&tier.class.queue);
        let tier = self.open_tiers().iter().find(is_met).ok_or(Cause::Skills)?;
        member.check_capacity(self.weight())?;
        if exclusive.is_some() {
            Err(Cause::NotPreferred)
        } else if self.avoid_until.is_some() && self.avoids(member) {
            Err(Cause::Declined)
        } else {
            Ok(Some(tier))
        }
    }

    /// Whether the agent declined or missed an offer of this request.
    pub(super) fn avoids(&self, member: &Member) -> bool {
        self.request.avoid.contains(&member.id)
    }
}
