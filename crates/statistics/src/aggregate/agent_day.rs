//! Splits an agent's signed-in time into busy, available and not ready.

use std::collections::BTreeMap;

use holdfast_base::limits::AGENT_DAY_MAX_MS;
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_domain::agent::event::{AgentEvent, AgentEventKind, Stage};
use holdfast_domain::agent::{AgentDay, Load, NO_ANSWER_REASON};

use super::{AgentDaySummary, Aggregate, NONE_LABEL, OTHER_LABEL, Summary};
use crate::reports::{Dimensions, IntervalRow, Measure, Quarter, Vector};

/// The reason of a ready agent whose whole capacity is taken by work in another system.
const EXTERNAL_WORK: &str = "external_work";

/// How long after its start a journal's time is counted. One lasts longer only if no node was running.
const COUNTED_MS_MAX: u64 = AGENT_DAY_MAX_MS + Quarter::MILLIS;

/// What the aggregation of an agent's journal needs besides its events.
#[derive(Clone, Copy, Debug)]
pub struct AgentContext<'a> {
    /// The newest configuration version that has the agent.
    pub center: &'a Center,
    /// The unit in the journal's previous summary, so that an agent's move does not change history.
    pub previous_unit: Option<&'a str>,
    /// An open journal is counted up to this time, or up to its last event if that is later.
    pub until: Time,
}

/// Aggregates an agent's journal. `None` if it has no events, belongs to a bot, or has no known unit.
#[must_use]
pub fn aggregate_agent_day(events: &[AgentEvent], context: AgentContext<'_>) -> Option<Aggregate> {
    let first = events.first()?;
    let AgentEventKind::Opened { agent, .. } = &first.kind else { return None };
    let account = context.center.agents.get(agent);
    if account.is_some_and(|account| account.is_bot) {
        return None;
    }
    let units = account.map_or(&[][..], |account| account.units.as_slice());
    let unit = context.previous_unit.or_else(|| units.first().map(String::as_str))?;
    let configured = units.iter().map(String::as_str).chain([unit]);
    let configured = configured.filter_map(|unit| context.center.units.get(unit));
    let mut timeline = Timeline {
        reasons: configured
            .flat_map(|unit| &unit.reasons)
            .map(String::as_str)
            .chain([NO_ANSWER_REASON])
            .collect(),
        counted_to: first.at,
        count_end: first.at.plus(COUNTED_MS_MAX),
        quarters: BTreeMap::new(),
    };
    let mut day = AgentDay::new(agent.clone(), 0);
    for event in events {
        timeline.count_until(&day, event.at);
        day.apply(event);
    }
    if day.is_open() {
        timeline.count_until(&day, context.until);
    }
    Some(timeline.finish(Dimensions {
        unit: unit.to_owned(),
        agent: Some(agent.0.clone()),
        ..Dimensions::default()
    }))
}

struct Timeline<'a> {
    /// The not-ready reasons that keep their names.
    reasons: Vec<&'a str>,
    counted_to: Time,
    count_end: Time,
    quarters: BTreeMap<Quarter, Vector>,
}

impl<'a> Timeline<'a> {
    /// Counts the time up to `until`, during which the agent was in this state.
    fn count_until(&mut self, day: &AgentDay, until: Time) {
        let until = until.min(self.count_end);
        if until <= self.counted_to {
            return;
        }
        let mut from = std::mem::replace(&mut self.counted_to, until).0;
        let Some(activity) = self.activity(day) else { return };
        while from < until.0 {
            let millis = (Quarter::MILLIS - from % Quarter::MILLIS).min(until.0 - from);
            activity.add(self.quarters.entry(Quarter::containing(from)).or_default(), millis);
            from += millis;
        }
    }

    /// `None` while the agent is signed out.
    fn activity(&self, day: &AgentDay) -> Option<Activity<'a>> {
        if day.devices().is_empty() || !day.is_open() {
            return None;
        }
        let engaged =
            day.reservations().values().map(|known| &known.held).filter(|held| held.stage == Stage::Engaged);
        // A consult that becomes an assignment briefly has two reservations.
        let mut sessions: Vec<_> = engaged.clone().map(|held| held.session).collect();
        sessions.sort_unstable();
        sessions.dedup();
        let used = Load::compute(engaged, day.external_work()).total();
        let capacity = day.capacity();
        let working = Activity::Working {
            engagements: sessions.len() as u64,
            used: u64::from(used),
            capacity: u64::from(capacity),
        };
        Some(match day.readiness() {
            _ if !sessions.is_empty() => working,
            (true, _) if used > 0 && used >= capacity => Activity::NotReady(EXTERNAL_WORK),
            (true, _) => working,
            (false, None) => Activity::NotReady(NONE_LABEL),
            (false, Some(reason)) => Activity::NotReady(
                self.reasons.iter().copied().find(|known| *known == reason).unwrap_or(OTHER_LABEL),
            ),
        })
    }

    fn finish(self, dimensions: Dimensions) -> Aggregate {
        let mut totals = Vector::default();
        let mut intervals = BTreeMap::new();
        for (quarter, vector) in self.quarters {
            totals.merge(&vector);
            let mut row = IntervalRow::default();
            *row.vector(&dimensions) = vector;
            intervals.insert(quarter, row);
        }
        let summary = AgentDaySummary { unit: dimensions.unit, counted_to: self.counted_to, totals };
        Aggregate { summary: Summary::AgentDay(summary), intervals }
    }
}

#[derive(Clone, Copy)]
enum Activity<'a> {
    /// Busy or, without engagements, available.
    Working {
        engagements: u64,
        used: u64,
        capacity: u64,
    },
    NotReady(&'a str),
}

impl Activity<'_> {
    fn add(self, vector: &mut Vector, millis: u64) {
        match self {
            Self::Working { engagements, used, capacity } => {
                vector.add(if engagements > 0 { Measure::BusyTime } else { Measure::AvailableTime }, millis);
                vector.add(Measure::EngagementTime, engagements * millis);
                vector.add(Measure::CapacityUsedTime, used * millis);
                vector.add(Measure::CapacityTime, capacity * millis);
            }
            Self::NotReady(reason) => {
                vector.add(Measure::NotReadyTime, millis);
                vector.add_labeled(Measure::NotReadyReasons, reason, millis);
            }
        }
    }
}
