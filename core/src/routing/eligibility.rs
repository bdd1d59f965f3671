//! Whether an agent may be offered a request, and if not, why.

use super::agents::Member;
use super::request::{ActiveTier, Waiting};
use crate::types::AgentId;
use crate::types::routing::{Cause, Skills};

/// What a tier requires. The requests of one class have the same eligible agents, apart from those whom a
/// single request excludes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Class {
    pub(super) queue: String,
    pub(super) skills: Skills,
    pub(super) weight: u32,
    pub(super) unit: Option<String>,
}

impl Class {
    /// Whether an agent of the class's queue is eligible.
    pub(super) fn admits(&self, member: &Member) -> bool {
        member.check_capacity(self.weight).is_ok()
            && member.has_skills(&self.skills)
            && member.is_in(self.unit.as_ref())
    }
}

impl Member {
    pub(super) fn is_in(&self, unit: Option<&String>) -> bool {
        self.profile.units.as_ref().zip(unit).is_none_or(|(units, unit)| units.contains(unit))
    }

    /// The agent's level in a skill; 0 if they lack it.
    pub(super) fn level(&self, skill: &str) -> u8 {
        self.profile.skills.get(skill).copied().unwrap_or(0)
    }

    fn has_skills(&self, required: &Skills) -> bool {
        required.iter().all(|(skill, level)| self.level(skill) >= *level)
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
        let request = &self.request;
        if !member.is_in(request.unit.as_ref()) {
            return Err(Cause::OtherUnit);
        }
        if request.exclude.contains(&member.id) || (request.consult.is_some() && member.profile.is_bot) {
            return Err(Cause::Participant);
        }
        if exclusive == Some(&*member.id) {
            return member.check_capacity(self.weight()).map(|()| None);
        }
        let is_met =
            |tier: &&ActiveTier| member.serves(&tier.class.queue) && member.has_skills(&tier.class.skills);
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
