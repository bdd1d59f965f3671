//! A resumable walk through the journals and rollups of some days, in steps of bounded size. It only reads.
//!
//! | Purpose | Phases |
//! |---|---|
//! | Backfill | Conversations, agents, rollups |
//! | Rebuild, check | Conversations, agents, intervals, rollups |
//! | Nightly | Feed, rollups |

mod agents;
mod codec;
mod intervals;

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use bytes::Bytes;
use holdfast_base::types::{AgentId, JournalId, Time};
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_store::changes::{Change, FeedScan, ListWalk, MonthlyList, Subject};
use holdfast_store::rows::Rows;

use super::derive::{Reason, TargetJournal};
use super::names::date;
use crate::reports::{Day, Quarter};
use crate::rows::{DayRollups, RollupChange};

pub(crate) const JOURNALS_PER_STEP: usize = 2_000;
/// Nanoseconds after which a step stops summing further quarter hours.
const SUMMING_NANOS_MAX: u64 = 1_000_000_000;
/// Quarter hours that are summed between two looks at the clock.
const QUARTERS_PER_BATCH: usize = 4;

/// Whole UTC days, both inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Days {
    pub first: Day,
    pub last: Day,
}

impl Days {
    pub(crate) const fn single(day: Day) -> Self {
        Self { first: day, last: day }
    }

    pub(crate) const fn start(self) -> Time {
        Time(self.first.quarter(0).start_millis())
    }

    /// Exclusive.
    pub(crate) const fn end(self) -> Time {
        Time(Day(self.last.0.saturating_add(1)).quarter(0).start_millis())
    }

    pub(crate) fn contains(self, day: Day) -> bool {
        (self.first..=self.last).contains(&day)
    }
}

pub(crate) fn day_of(at: Time) -> Day {
    Quarter::containing(at.0).day()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WalkPurpose {
    Backfill,
    Nightly,
    /// With the id of the request.
    Rebuild(u64),
    Check,
}

/// Where the next step starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Position {
    /// The conversations that started on the days, newest first.
    Conversations(ListWalk),
    /// The working days that overlap them, from this agent and run on.
    Agents(AgentId, u32),
    /// The interval rows that the earlier phases did not account for, from this key on.
    Intervals(Quarter, Bytes),
    Feed(FeedScan),
    Rollups(Quarter),
    Finished,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Walk {
    pub purpose: WalkPurpose,
    pub days: Days,
    pub days_to_sum: Days,
    pub position: Position,
    pub visited_journals: u64,
}

/// What a step found.
pub(crate) enum StepWork {
    Journals(Vec<TargetJournal>),
    /// The rollups of this day that differ from their sums, and the interval rows that cannot be decoded.
    Rollups(Day, Vec<RollupChange>, Vec<(Quarter, JournalId)>),
}

/// How far a backfill, rebuild or check has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WalkProgress {
    pub visited_journals: u64,
    /// The current phase and position, for people to read.
    pub activity: String,
}

impl Walk {
    /// A walk before its first step.
    pub fn new(purpose: WalkPurpose, days: Days) -> Self {
        let conversations = ListWalk::between(MonthlyList::Records, days.start(), days.end().shifted(-1));
        let (position, days_to_sum) = match purpose {
            WalkPurpose::Nightly => (Position::Feed(FeedScan::new(days.start(), days.end())), days),
            WalkPurpose::Backfill => (Position::Conversations(conversations), Days::single(days.last)),
            WalkPurpose::Rebuild(_) | WalkPurpose::Check => (Position::Conversations(conversations), days),
        };
        Self { purpose, days, days_to_sum, position, visited_journals: 0 }
    }

    /// Whether this step leaves the rollups to the last phase. Agents are walked one after another, so summing
    /// at once would sum every day again for each of them.
    pub const fn defers_sums(&self) -> bool {
        matches!(
            (self.purpose, &self.position),
            (WalkPurpose::Backfill | WalkPurpose::Rebuild(_), Position::Agents(..))
        )
    }

    /// Makes the last phase sum this day too.
    pub fn add_day_to_sum(&mut self, day: Day) {
        self.days_to_sum =
            Days { first: self.days_to_sum.first.min(day), last: self.days_to_sum.last.max(day) };
        if let Position::Rollups(next) = &mut self.position {
            *next = self.days_to_sum.first.quarter(0);
        }
    }

    /// Describes the next step.
    pub fn progress(&self) -> WalkProgress {
        let activity = match &self.position {
            Position::Conversations(list) => {
                format!(
                    "reading the conversations of {}",
                    date(list.reached_time().map_or(self.days.first, day_of))
                )
            }
            Position::Agents(..) => "reading agents' working days".to_owned(),
            Position::Intervals(quarter, _) => {
                format!("reading the interval rows of {}", date(quarter.day()))
            }
            Position::Feed(_) => format!("rereading the changes of {}", date(self.days.first)),
            Position::Rollups(quarter) => format!("summing the rollups of {}", date(quarter.day())),
            Position::Finished => "finished".to_owned(),
        };
        WalkProgress { visited_journals: self.visited_journals, activity }
    }

    /// The work of the next step, and the walk after it.
    pub async fn step(&self, source: &dyn JournalSource) -> Result<(StepWork, Self), SourceError> {
        let rows = &*source.rows();
        let (targets, position) = match &self.position {
            Position::Conversations(list) => self.next_sessions(rows, list.clone()).await?,
            Position::Agents(agent, run) => {
                let (journals, next) = agents::next_agent_days(source, self.days, agent, *run).await?;
                let targets =
                    journals.into_iter().map(|id| TargetJournal { id, reason: self.reason() }).collect();
                (targets, next.unwrap_or_else(|| self.after_agents()))
            }
            Position::Intervals(quarter, from) => {
                let (targets, next) =
                    intervals::next_unaccounted(rows, self.days, *quarter, from.clone()).await?;
                (targets, next.unwrap_or_else(|| self.rollups_start()))
            }
            Position::Feed(scan) => self.next_changes(rows, scan.clone()).await?,
            Position::Rollups(quarter) => return self.sum_quarters(source, *quarter).await,
            Position::Finished => (Vec::new(), Position::Finished),
        };
        let journals = self.visited_journals.saturating_add(targets.len() as u64);
        Ok((StepWork::Journals(targets), Self { position, visited_journals: journals, ..self.clone() }))
    }

    fn reason(&self) -> Reason {
        // A step that sums later must report its days to `add_day_to_sum` even when it is repeated.
        if self.defers_sums() || matches!(self.purpose, WalkPurpose::Rebuild(_)) {
            Reason::Forced(Vec::new())
        } else {
            Reason::Listed
        }
    }

    const fn rollups_start(&self) -> Position {
        Position::Rollups(self.days_to_sum.first.quarter(0))
    }

    const fn after_agents(&self) -> Position {
        match self.purpose {
            WalkPurpose::Backfill | WalkPurpose::Nightly => self.rollups_start(),
            WalkPurpose::Rebuild(_) | WalkPurpose::Check => {
                Position::Intervals(self.days.first.quarter(0), Bytes::new())
            }
        }
    }

    async fn next_sessions(
        &self,
        rows: &dyn Rows,
        mut list: ListWalk,
    ) -> Result<(Vec<TargetJournal>, Position), SourceError> {
        let listed = list.next(rows, JOURNALS_PER_STEP).await?;
        let targets = listed.into_iter().filter_map(|entry| match entry.subject {
            Subject::Journal(id) => Some(TargetJournal { id, reason: self.reason() }),
            Subject::Item(_) => None,
        });
        let first_agent = Position::Agents(AgentId(String::new()), 1);
        Ok((targets.collect(), if list.is_finished() { first_agent } else { Position::Conversations(list) }))
    }

    async fn next_changes(
        &self,
        rows: &dyn Rows,
        mut scan: FeedScan,
    ) -> Result<(Vec<TargetJournal>, Position), SourceError> {
        let mut merged = BTreeMap::<Subject, Change>::new();
        for change in scan.next(rows, JOURNALS_PER_STEP).await? {
            match merged.entry(change.subject.clone()) {
                Entry::Vacant(entry) => drop(entry.insert(change)),
                Entry::Occupied(mut entry) => entry.get_mut().merge(change),
            }
        }
        let targets = merged.into_values().filter_map(TargetJournal::from_change).collect();
        Ok((targets, if scan.is_finished() { self.rollups_start() } else { Position::Feed(scan) }))
    }

    /// Sums quarter hours from `first` to the end of its day, or as many as the time allows.
    async fn sum_quarters(
        &self,
        source: &dyn JournalSource,
        first: Quarter,
    ) -> Result<(StepWork, Self), SourceError> {
        let rows = &*source.rows();
        let runtime = source.runtime();
        let day = first.day();
        let mut rollups = DayRollups::read(rows, day).await?;
        let deadline = runtime.monotonic_nanos().saturating_add(SUMMING_NANOS_MAX);
        let quarters: Vec<_> = day.quarters().filter(|quarter| *quarter >= first).collect();
        let mut undecodable = Vec::new();
        let mut next = first;
        for batch in quarters.chunks(QUARTERS_PER_BATCH) {
            undecodable.extend(rollups.refresh(rows, batch).await?);
            next = batch.last().map_or(next, |last| last.next());
            if runtime.monotonic_nanos() >= deadline {
                break;
            }
        }
        let position =
            if next.day() > self.days_to_sum.last { Position::Finished } else { Position::Rollups(next) };
        Ok((StepWork::Rollups(day, rollups.take_changes(), undecodable), Self { position, ..self.clone() }))
    }
}
