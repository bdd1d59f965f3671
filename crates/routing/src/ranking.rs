//! Compares the eligible agents of one request.
//!
//! Agents without work are compared with each other by idle time, and so are agents with work. Between the
//! best of each group, the one with work counts as not idle at all, so only `skill_weight` lets them win.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::Center;

use super::agents::Member;
use super::request::{ActiveTier, WaitingRequest};

/// The smallest is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Score<'a> {
    has_declined: bool,
    /// The share of capacity in use; 0 without `balance_load`.
    used_share: u64,
    /// The start of the idle time, moved back by the agent's bonus.
    idle_since: i64,
    load: u32,
    name: &'a AgentId,
}

#[derive(Clone, Copy)]
struct Candidate<'a> {
    score: Score<'a>,
    member: &'a Member,
    tier: &'a ActiveTier,
}

type TopTwo<'a> = [Option<Candidate<'a>>; 2];

/// Finds the best two agents.
pub(super) struct Ranking<'a> {
    waiting: &'a WaitingRequest,
    skill_weight_ms: i64,
    balances_load: bool,
    now: Time,
    idle: TopTwo<'a>,
    busy: TopTwo<'a>,
}

impl<'a> Ranking<'a> {
    pub(super) fn new(waiting: &'a WaitingRequest, center: &Center, balances_load: bool, now: Time) -> Self {
        let queue = center.queues.get(&waiting.request.queue);
        let skill_weight_ms = queue.map_or(0, |queue| queue.skill_weight.cast_signed());
        Self { waiting, skill_weight_ms, balances_load, now, idle: [None; 2], busy: [None; 2] }
    }

    pub(super) fn add(&mut self, member: &'a Member, tier: &'a ActiveTier) {
        let turn = member.turn();
        let score = Score {
            has_declined: self.waiting.avoids(member),
            used_share: if self.balances_load { member.used_share() } else { 0 },
            idle_since: self.with_skill_bonus(turn.idle_since, member),
            load: turn.load,
            name: &member.id,
        };
        let leaders = if turn.is_busy { &mut self.busy } else { &mut self.idle };
        let beats = |leader: &Option<Candidate<'_>>| leader.as_ref().is_none_or(|it| score < it.score);
        if beats(&leaders[1]) {
            let new = Some(Candidate { score, member, tier });
            *leaders = if beats(&leaders[0]) { [new, leaders[0]] } else { [leaders[0], new] };
        }
    }

    /// Removes the best agent. Valid for two calls.
    pub(super) fn pop(&mut self) -> Option<(&'a Member, &'a ActiveTier)> {
        let busy_wins = match (&self.idle[0], &self.busy[0]) {
            (Some(idle), Some(busy)) => {
                // The idle agent's node may have a clock that is ahead.
                let now = self.now.max(idle.member.turn().idle_since);
                Score { idle_since: self.with_skill_bonus(now, busy.member), ..busy.score } < idle.score
            }
            (idle, _) => idle.is_none(),
        };
        let leaders = if busy_wins { &mut self.busy } else { &mut self.idle };
        let best = leaders[0]?;
        *leaders = [leaders[1], None];
        Some((best.member, best.tier))
    }

    /// Moves a time back by `skill_weight` for each of the agent's levels in the required skills.
    fn with_skill_bonus(&self, time: Time, member: &Member) -> i64 {
        let required = self.waiting.tiers.first().map_or(&[][..], |tier| &tier.class.skill_levels);
        let levels: i64 =
            required.iter().map(|(position, _)| i64::from(member.skill_level_at(*position))).sum();
        time.0.cast_signed().saturating_sub(levels * self.skill_weight_ms)
    }
}
