//! Why an agent was chosen, and why a conversation is still waiting. Never influences a decision.

use std::collections::BTreeMap;

use holdfast_base::codec::Row;
use holdfast_base::limits;
use holdfast_base::types::routing::{
    AgentPreference, MatchReasons, NoOfferCause, SkippedCandidate, Tier, WaitEstimate,
};
use holdfast_base::types::{AgentId, SessionId, Time};

use super::agents::Member;
use super::matching::Choice;
use super::request::{ActiveTier, WaitingRequest};
use super::{Matchmaker, saturating_u32};

/// Why a conversation is waiting. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct WaitReport {
    #[peer(1)]
    pub queue: String,
    #[peer(2)]
    pub estimate: WaitEstimate,
    #[peer(3)]
    pub weight: u32,
    /// The only agent who may get it now, and the time that remains.
    #[peer(4)]
    pub preference: Option<AgentPreference>,
    #[peer(5)]
    pub open_tiers: Vec<Tier>,
    /// The next tier, and the time until it opens.
    #[peer(6)]
    pub next_tier: Option<(Tier, u64)>,
    /// The signed-in agents of the open tiers' queues who are eligible.
    #[peer(8)]
    pub eligible_agents: u32,
    #[peer(9)]
    pub excluded_by_cause: Vec<(NoOfferCause, u32)>,
}

impl Matchmaker {
    pub(super) fn match_reasons(
        &self,
        waiting: &WaitingRequest,
        choice: &Choice<'_>,
        now: Time,
    ) -> MatchReasons {
        let levels =
            waiting.required_skills().chain(choice.tier.iter().flat_map(|tier| tier.class.skills.keys()));
        let levels = levels.map(|skill| (skill.clone(), choice.agent.skill_level(skill)));
        MatchReasons {
            tier: choice.tier.map_or(0, |tier| tier.number),
            sessions_ahead: saturating_u32(self.queues.count_ahead_of(waiting)),
            eligible_agents: choice.eligible_count,
            idle_ms: now.since(choice.agent.turn().idle_since),
            skill_levels: levels.filter(|(_, level)| *level > 0).collect(),
            runner_up: choice.runner_up.cloned(),
            skipped: self.skipped_agents(waiting, choice.agent),
        }
    }

    /// The agents whose turn comes before the chosen one's, in that order.
    fn skipped_agents(&self, waiting: &WaitingRequest, chosen: &Member) -> Vec<SkippedCandidate> {
        let limit = chosen.sort_key();
        let earlier = |queue| {
            let members = self.roster.signed_in(queue).take(limits::SKIPPED_AGENTS_MAX);
            members.take_while(|member| member.sort_key() < limit)
        };
        let mut members: Vec<&Member> = waiting.open_queues().flat_map(earlier).collect();
        members.sort_by(|one, other| (one.turn(), &one.id).cmp(&(other.turn(), &other.id)));
        members.dedup_by(|one, other| one.id == other.id);
        let exclusive = waiting.exclusive_agent(&self.roster);
        let skipped = members.into_iter().take(limits::SKIPPED_AGENTS_MAX).map(|member| {
            let cause = match waiting.eligible_tier(member, exclusive) {
                Err(cause) => cause,
                Ok(_) if waiting.avoids(member) => NoOfferCause::Declined,
                Ok(_) if self.balances_load() && member.used_share() > chosen.used_share() => {
                    NoOfferCause::HigherLoad
                }
                Ok(_) => NoOfferCause::LowerLevels,
            };
            SkippedCandidate { agent: AgentId::clone(&member.id), cause }
        });
        skipped.collect()
    }

    /// Why a conversation is waiting; `None` if it is not. Visits every agent of its open tiers.
    #[must_use]
    pub fn wait_report(&self, session: SessionId, now: Time) -> Option<WaitReport> {
        let waiting = self.queues.get(session.into())?;
        let exclusive = waiting.exclusive_agent(&self.roster);
        let members = waiting.open_queues().flat_map(|queue| self.roster.signed_in(queue));
        let members: BTreeMap<_, _> = members.map(|member| (&member.id, member)).collect();
        let (mut eligible, mut excluded) = (0, BTreeMap::new());
        for member in members.into_values() {
            match waiting.eligible_tier(member, exclusive) {
                Ok(_) => eligible += 1,
                Err(cause) => *excluded.entry(cause).or_default() += 1,
            }
        }
        let preferred = waiting.preferred.as_ref().filter(|_| exclusive.is_some());
        Some(WaitReport {
            queue: waiting.request.queue.clone(),
            estimate: self.estimate(session, now)?,
            weight: waiting.weight(),
            preference: preferred
                .map(|it| AgentPreference { agent: it.agent.clone(), duration_ms: it.until.since(now) }),
            open_tiers: waiting.open_tiers().iter().map(describe).collect(),
            next_tier: waiting.next_tier().map(|(tier, opens)| (describe(tier), opens.since(now))),
            eligible_agents: eligible,
            excluded_by_cause: excluded.into_iter().collect(),
        })
    }
}

fn describe(tier: &ActiveTier) -> Tier {
    Tier {
        opens_after_ms: tier.opens_after_ms,
        queue: tier.class.queue.clone(),
        min_skills: tier.class.skills.clone(),
    }
}
