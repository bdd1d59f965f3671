//! Builds the routing request that a `Queued` event stores, from the configuration, the overrides of the
//! current queue step and the preferred agent.

use holdfast_base::types::routing::{AgentPreference, Requirements, Skills, Tier};
use holdfast_base::types::{AgentId, Audience, Time};
use holdfast_config::center::flow::steps::{QueueStep, Step, StepAction};
use holdfast_config::center::{Center, Overflow, Queue, Service};

use crate::session::decide::DecisionBuilder;
use crate::session::event::EventKind;
use crate::session::{DecisionContext, Phase, Session};

/// The weight and tiers of a service's conversations in a queue, without a step's overrides.
#[must_use]
pub fn default_requirements(center: &Center, service: &Service, queue: &str) -> Requirements {
    let weight = service.weight.unwrap_or(1);
    Requirements { weight, tiers: queue_tiers(center, queue), ..Requirements::default() }
}

/// The tiers that follow from a queue's skills and overflow.
#[must_use]
pub fn queue_tiers(center: &Center, queue: &str) -> Vec<Tier> {
    center
        .queues
        .get(queue)
        .map(|configured| TierRules::from_queue(configured).tiers(queue))
        .unwrap_or_default()
}

struct TierRules<'a> {
    skills: &'a Skills,
    relax_every: Option<u64>,
    overflow: &'a [Overflow],
}

impl<'a> TierRules<'a> {
    fn from_queue(queue: &'a Queue) -> Self {
        Self { skills: &queue.skills, relax_every: queue.relax_every, overflow: &queue.overflow }
    }

    /// The tiers, in the order in which they open. Empty if exactly the queue's agents are eligible.
    fn tiers(&self, queue: &str) -> Vec<Tier> {
        if self.skills.is_empty() && self.overflow.is_empty() {
            return Vec::new();
        }
        let highest = self.skills.values().copied().max().unwrap_or(1);
        let steps = self.relax_every.map_or(0, |_| highest.saturating_sub(1));
        let relaxed = |by: u8| -> Skills {
            self.skills
                .iter()
                .map(|(skill, level)| (skill.clone(), level.saturating_sub(by).max(1)))
                .collect()
        };
        let own = (0..=steps).map(|step| Tier {
            opens_after_ms: u64::from(step) * self.relax_every.unwrap_or(0),
            queue: queue.to_owned(),
            min_skills: relaxed(step),
        });
        let overflow = self.overflow.iter().map(|overflow| Tier {
            opens_after_ms: overflow.after,
            queue: overflow.queue.clone(),
            min_skills: overflow.skills.clone().unwrap_or_else(|| relaxed(steps)),
        });
        let mut tiers: Vec<Tier> = own.chain(overflow).collect();
        tiers.sort_by_key(|tier| tier.opens_after_ms);
        tiers
    }
}

impl Session {
    /// Whether the session is waiting for an agent of this queue, in any tier.
    pub(in crate::session::decide) fn waits_for_queue(&self, queue: &str) -> bool {
        let mut tiers = self.routing.requirements.iter().flat_map(|requirements| &requirements.tiers);
        self.queue().is_some_and(|own| own == queue || tiers.any(|tier| tier.queue == queue))
    }

    /// Whether the stored weight and tiers are those that the active configuration gives for this queue.
    pub(in crate::session::decide) fn has_current_requirements(
        &self,
        queue: &str,
        rules: &DecisionContext<'_>,
    ) -> bool {
        let current = default_requirements(rules.center, rules.service, queue);
        let default = Requirements::default();
        let stored = self.routing.requirements.as_deref().unwrap_or(&default);
        stored.weight == current.weight && stored.tiers == current.tiers
    }

    fn stored_preference(&self) -> Option<&AgentPreference> {
        self.routing.requirements.as_ref()?.preference.as_ref()
    }

    /// The agent of the contact's previous conversation, until a person has served or transferred this one.
    fn last_called_agent(&self, rules: &DecisionContext<'_>) -> Option<&AgentId> {
        let is_new =
            !self.routing.is_transferred && self.totals.agents.iter().all(|agent| rules.is_bot(agent));
        self.previous_agent().filter(|agent| is_new && !self.routing.avoided_agents.contains(agent))
    }
}

impl<'a> DecisionBuilder<'a> {
    /// The `Queued` event with the complete routing request. `prefer` overrides the agent whom `prefer_for`
    /// would select. `priority` is the queue's or step's, to which it adds the tag's.
    pub(crate) fn queued_event(
        &mut self,
        queue: String,
        priority: i32,
        since: Time,
        prefer: Option<AgentPreference>,
    ) -> EventKind {
        let mut request = default_requirements(self.rules.center, self.rules.service, &queue);
        if let Some((step, configured)) =
            self.current_queue_step(&queue).zip(self.rules.center.queues.get(&queue))
        {
            let skills = step.skills.as_ref().map(|levels| self.render_skill_levels(levels));
            let rules = TierRules {
                skills: skills.as_ref().unwrap_or(&configured.skills),
                relax_every: step.relax_every.or(configured.relax_every),
                overflow: step.overflow.as_ref().unwrap_or(&configured.overflow),
            };
            request.tiers = rules.tiers(&queue);
        }
        request.preference =
            self.preference_to_store(&queue, prefer.or_else(|| self.configured_preference(&queue)));
        request.tag_priority = self.state.highest_tag_priority(self.rules.center);
        let priority = priority.saturating_add(request.tag_priority.as_ref().map_or(0, |it| it.priority));
        let requirements = (request != Requirements::default()).then(|| Box::new(request));
        EventKind::Queued { queue, priority, since, requirements }
    }

    /// Queues a waiting conversation again, with the same `since`, if it now has a preferred agent.
    pub(crate) fn refresh_preference(&mut self) {
        let state = &self.state;
        let is_open =
            state.phase == Phase::Online && state.routing.is_waiting && state.routing.offer.is_none();
        let Some(entry) = state.routing.queue_entry.clone().filter(|_| is_open) else { return };
        if state.stored_preference().is_none() && self.configured_preference(&entry.queue).is_some() {
            let queued = self.queued_event(entry.queue, entry.priority, entry.since, None);
            self.push_system(Audience::Staff, queued);
        }
    }

    /// The current step, if it waits in this queue.
    fn current_queue_step(&self, queue: &str) -> Option<&'a QueueStep> {
        let Some(Step { verb: StepAction::Queue(step), .. }) = self.state.custom_step(self.rules) else {
            return None;
        };
        (step.queue == queue).then_some(step)
    }

    /// With `prefer_for`: the agent whom the step or a transfer names, or else the last-called agent.
    fn configured_preference(&self, queue: &str) -> Option<AgentPreference> {
        let of_step = self.current_queue_step(queue).and_then(|step| step.prefer_for);
        let duration = of_step.or_else(|| self.rules.center.queues.get(queue)?.prefer_for)?;
        let agent = self
            .state
            .routing
            .preferred_agent
            .as_ref()
            .or_else(|| self.state.last_called_agent(self.rules))?;
        (duration > 0).then(|| AgentPreference { agent: agent.clone(), duration_ms: duration })
    }

    /// The agent preference to store. If the session keeps waiting in the same queue, an existing preference
    /// keeps its expiry time, and a new preference's duration counts from now.
    fn preference_to_store(&self, queue: &str, wanted: Option<AgentPreference>) -> Option<AgentPreference> {
        let line = &self.state.routing;
        if self.state.queue() != Some(queue) {
            return wanted;
        }
        let stored = self.state.stored_preference();
        let Some(AgentPreference { agent, duration_ms: duration }) = wanted else {
            return stored.filter(|_| line.preferred_agent.is_none()).cloned();
        };
        let waited = self.now.since(line.queued_at.unwrap_or(line.unassigned_since));
        let earlier = stored.filter(|stored| stored.agent == agent).cloned();
        Some(earlier.unwrap_or(AgentPreference { agent, duration_ms: duration.saturating_add(waited) }))
    }
}
