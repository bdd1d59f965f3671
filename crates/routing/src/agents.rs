//! The signed-in agents of each queue, in the order of their turns. Holds no requests.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::types::routing::{Availability, Skills};
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Center;

use super::eligibility::QueueKey;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AgentProfile {
    /// `None` if this node does not know the agent yet, as just after their first single sign-on.
    pub(super) units: Option<Vec<String>>,
    pub(super) skills: Skills,
    /// The level in each configured skill, in the order of the configuration; 0 for none.
    pub(super) skill_levels: Vec<u8>,
    /// The position of the first unit in the configuration.
    pub(super) home_unit: Option<usize>,
    pub(super) is_bot: bool,
}

impl AgentProfile {
    fn of(agent: &AgentId, center: &Center) -> Self {
        center.agents.get(agent).map_or_else(Self::default, |agent| Self {
            units: Some(agent.units.clone()),
            skills: agent.skills.clone(),
            skill_levels: center
                .skills
                .keys()
                .map(|skill| agent.skills.get(skill).copied().unwrap_or(0))
                .collect(),
            home_unit: center.units.keys().position(|unit| Some(unit) == agent.units.first()),
            is_bot: agent.is_bot,
        })
    }
}

/// An agent's place in the rotation. The smallest is next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Turn {
    /// Whether anything takes the agent's capacity.
    pub(super) is_busy: bool,
    pub(super) idle_since: Time,
    /// Spreads the requests of one instant, whose proposals have the same time.
    pub(super) load: u32,
}

/// An agent who is signed in, or who still has proposals in flight.
#[derive(Clone, Debug)]
pub(super) struct Member {
    pub(super) id: Arc<AgentId>,
    pub(super) profile: AgentProfile,
    /// As last announced. It has no queues and no capacity while the agent is signed out.
    pub(super) availability: Availability,
    pub(super) paused_until: Option<Time>,
    is_signed_in: bool,
    /// The total weight of the proposals that the announcement does not include.
    proposed_weight: u32,
    /// The number of such proposals with weight 0.
    proposed_consults: u32,
    /// The time of the last proposal with a weight.
    proposed_at: Time,
}

impl Member {
    fn new(agent: &AgentId) -> Self {
        Self {
            id: Arc::new(agent.clone()),
            profile: AgentProfile::default(),
            availability: Availability::default(),
            paused_until: None,
            is_signed_in: false,
            proposed_weight: 0,
            proposed_consults: 0,
            proposed_at: Time(0),
        }
    }

    pub(super) fn serves(&self, queue: &str) -> bool {
        self.availability.queues.iter().any(|served| served == queue)
    }

    pub(super) const fn has_capacity(&self, weight: u32) -> bool {
        match weight {
            0 => self.availability.free_consults > self.proposed_consults,
            _ => self.free_capacity() >= weight,
        }
    }

    const fn free_capacity(&self) -> u32 {
        self.availability.free_capacity.saturating_sub(self.proposed_weight)
    }

    /// A proposal in flight counts like the offer that it will become.
    pub(super) fn turn(&self) -> Turn {
        let load = self.availability.used_capacity.saturating_add(self.proposed_weight);
        let since = self.availability.idle_since;
        let idle_since = if self.proposed_weight > 0 { since.max(self.proposed_at) } else { since };
        Turn { is_busy: load > 0, idle_since, load }
    }

    /// The share of the capacity that is in use, as a fixed-point number.
    pub(super) fn used_share(&self) -> u64 {
        (u64::from(self.turn().load) << u32::BITS) / u64::from(self.availability.capacity.max(1))
    }

    /// Orders agents by turn, and then by name.
    pub(super) fn sort_key(&self) -> SortKey {
        (self.turn(), self.id.clone())
    }
}

type SortKey = (Turn, Arc<AgentId>);

#[derive(Clone, Debug, Default)]
struct QueueAgents {
    all: BTreeMap<SortKey, Arc<Member>>,
    /// Those who have free capacity and are not paused, the most capacity first. A search for a heavy request
    /// thus stops before the many agents who only have room for a light one.
    by_free_capacity: BTreeMap<(Reverse<u32>, SortKey), Arc<Member>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Roster {
    members: BTreeMap<AgentId, Arc<Member>>,
    by_queue: BTreeMap<QueueKey, QueueAgents>,
    pauses: BTreeSet<(Time, Arc<AgentId>)>,
    /// The agents who changed since the last matching.
    changed_agents: BTreeSet<Arc<AgentId>>,
}

impl Roster {
    pub(super) fn configure(&mut self, center: &Center) {
        let profiles = self.members.iter().map(|(agent, member)| (member, AgentProfile::of(agent, center)));
        let outdated: Vec<_> = profiles
            .filter(|(member, profile)| member.profile != *profile)
            .map(|(member, profile)| (member.id.clone(), profile))
            .collect();
        for (agent, profile) in outdated {
            self.update(&agent, |member| member.profile = profile);
        }
    }

    pub(super) fn announce(&mut self, agent: &AgentId, availability: Availability, center: &Center) {
        let is_repeat = |member: &Member| {
            member.is_signed_in && member.paused_until.is_none() && member.availability == availability
        };
        if self.get(agent).is_some_and(is_repeat) {
            return;
        }
        self.update(agent, |member| {
            if !member.is_signed_in {
                member.profile = AgentProfile::of(agent, center);
            }
            member.is_signed_in = true;
            member.availability = availability;
            member.paused_until = None;
        });
    }

    pub(super) fn sign_out(&mut self, agent: &AgentId) {
        self.update(agent, |member| {
            member.is_signed_in = false;
            member.availability = Availability::default();
            member.paused_until = None;
        });
    }

    pub(super) fn pause(&mut self, agent: &AgentId, until: Time) {
        self.update(agent, |member| member.paused_until = member.is_signed_in.then_some(until));
    }

    pub(super) fn end_pauses(&mut self, now: Time) {
        while let Some((_, agent)) = self.pauses.first().filter(|(until, _)| *until <= now).cloned() {
            self.update(&agent, |member| member.paused_until = None);
        }
    }

    pub(super) fn next_resume(&self) -> Option<Time> {
        self.pauses.first().map(|(until, _)| *until)
    }

    /// Counts a proposal against the agent's capacity.
    pub(super) fn reserve(&mut self, agent: &AgentId, weight: u32, now: Time) {
        self.update(agent, |member| {
            if weight > 0 {
                member.proposed_at = now;
            }
            member.proposed_weight += weight;
            member.proposed_consults += u32::from(weight == 0);
        });
        // Less capacity enables no match.
        self.changed_agents.remove(agent);
    }

    pub(super) fn release(&mut self, agent: &AgentId, weight: u32) {
        self.update(agent, |member| {
            member.proposed_weight = member.proposed_weight.saturating_sub(weight);
            member.proposed_consults = member.proposed_consults.saturating_sub(u32::from(weight == 0));
        });
    }

    /// The only function that changes a member, so that the indexes always agree with it.
    fn update(&mut self, agent: &AgentId, change: impl FnOnce(&mut Member)) {
        let known = self.members.remove_entry(agent);
        let (name, mut member) = known.unwrap_or_else(|| (agent.clone(), Arc::new(Member::new(agent))));
        self.unindex(&member);
        // The indexes held the other references, so this does not copy.
        change(Arc::make_mut(&mut member));
        self.index(&member);
        self.changed_agents.insert(member.id.clone());
        if member.is_signed_in || member.proposed_weight > 0 || member.proposed_consults > 0 {
            self.members.insert(name, member);
        }
    }

    fn index(&mut self, member: &Arc<Member>) {
        self.pauses.extend(member.paused_until.map(|until| (until, member.id.clone())));
        let key = (Reverse(member.free_capacity()), member.sort_key());
        for queue in &member.availability.queues {
            let team = self.by_queue.entry(QueueKey::of(queue)).or_default();
            team.all.insert(key.1.clone(), member.clone());
            if member.has_capacity(1) && member.paused_until.is_none() {
                team.by_free_capacity.insert(key.clone(), member.clone());
            }
        }
    }

    fn unindex(&mut self, member: &Member) {
        if let Some(until) = member.paused_until {
            self.pauses.remove(&(until, member.id.clone()));
        }
        let key = (Reverse(member.free_capacity()), member.sort_key());
        for queue in &member.availability.queues {
            let Some(team) = self.by_queue.get_mut(&QueueKey::of(queue)) else { continue };
            team.all.remove(&key.1);
            team.by_free_capacity.remove(&key);
            if team.all.is_empty() {
                self.by_queue.remove(&QueueKey::of(queue));
            }
        }
    }

    pub(super) fn take_changed(&mut self) -> BTreeSet<Arc<AgentId>> {
        std::mem::take(&mut self.changed_agents)
    }

    pub(super) fn get(&self, agent: &AgentId) -> Option<&Member> {
        self.members.get(agent).map(Arc::as_ref)
    }

    pub(super) fn signed_in(&self, queue: &str) -> impl Iterator<Item = &Member> + use<'_> {
        self.by_queue
            .get(&QueueKey::of(queue))
            .into_iter()
            .flat_map(|team| team.all.values())
            .map(Arc::as_ref)
    }

    /// The agents of a queue who may have the capacity for this weight.
    pub(super) fn candidates(&self, queue: QueueKey, weight: u32) -> impl Iterator<Item = &Member> + use<'_> {
        let team = self.by_queue.get(&queue);
        let all = team.filter(|_| weight == 0).into_iter().flat_map(|team| team.all.values());
        let free = team.filter(|_| weight > 0).into_iter().flat_map(|team| &team.by_free_capacity);
        let free = free.take_while(move |((Reverse(free), _), _)| *free >= weight).map(|(_, member)| member);
        all.chain(free).map(Arc::as_ref)
    }

    pub(super) fn free_count(&self, queue: &str) -> usize {
        self.by_queue.get(&QueueKey::of(queue)).map_or(0, |team| team.by_free_capacity.len())
    }
}
