//! Compares rollups with interval rows, and interval rows and summaries with journals. It only reads, so any
//! node runs it while the maintenance task writes.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt, TryStreamExt, stream};
use holdfast_base::types::{JournalId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_shard_api::background::{JournalSource, SourceError};
use holdfast_store::changes::ChangeState;
use holdfast_store::rows::ReadError;

use super::derive::{CONCURRENT_JOURNALS, Deriver, Events, TargetJournal};
use super::names;
use super::walk::{Days, Position, StepWork, Walk, WalkProgress, WalkPurpose};
use crate::aggregate::{AgentContext, DEFINITION_VERSION};
use crate::progress::{Progress, day_revisions};
use crate::reports::{Day, IntervalRow, Quarter};
use crate::rows::{Resolution, RollupKey, read_interval};
use crate::stored::{StoredSummary, interval_hash, read_summary};

/// A page ends after the step that exceeds this many nanoseconds or differences.
const PAGE_NANOS_MAX: u64 = 1_000_000_000;
const PAGE_DIFFERENCES_MAX: usize = 1_000;

/// Milliseconds before `as_of` in which an event may be uncounted: owners announce some only every few minutes.
const ANNOUNCED_WITHIN_MS: u64 = 900_000;

/// The oldest definition version of a release. Its figures cannot be recomputed, and are not differences: an
/// upgrade must not make a scheduled check fail.
const OLDEST_RELEASED_DEFINITION: u32 = 1;

/// The pauses before a step is repeated because the task wrote during it.
const RETRY_DELAYS: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(3)];

/// Something that is stored wrongly, or cannot be verified.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Difference {
    /// With the reason. A rebuild does not help.
    Unreadable(JournalId, String),
    /// Events after this one are overdue.
    Uncounted(JournalId, Seq),
    /// With the version of the definitions that was used.
    Outdated(JournalId, u32),
    Summary(JournalId),
    Interval(JournalId, Quarter),
    Rollup(Day, Resolution, RollupKey),
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = names::journal;
        match self {
            Self::Unreadable(id, reason) => write!(f, "{} cannot be read: {reason}", name(id)),
            Self::Uncounted(id, Seq(0)) => write!(f, "{} is not counted", name(id)),
            Self::Uncounted(id, seq) => write!(f, "{} is counted only up to event {seq}", name(id)),
            Self::Outdated(id, version) => {
                write!(f, "{} is counted by definition version {version}, not {DEFINITION_VERSION}", name(id))
            }
            Self::Summary(id) => write!(f, "the summary of {} differs from its events", name(id)),
            Self::Interval(id, quarter) => {
                write!(
                    f,
                    "the interval row {} of {} differs from its events",
                    names::quarter(*quarter),
                    name(id)
                )
            }
            Self::Rollup(day, resolution, key) => {
                let kind = match resolution {
                    Resolution::QuarterHour => "quarter-hour",
                    Resolution::Daily => "daily",
                };
                write!(
                    f,
                    "the {kind} rollup of {key} on {} differs from its interval rows",
                    names::date(*day)
                )
            }
        }
    }
}

/// Why a check cannot continue now.
#[derive(Debug, thiserror::Error)]
pub enum CheckError {
    #[error("the backfill is still running; check again when it has ended")]
    Backfilling,
    #[error("a rebuild is running; check again when it has ended")]
    Rebuilding,
    #[error(transparent)]
    Source(#[from] SourceError),
}

impl From<ReadError> for CheckError {
    fn from(error: ReadError) -> Self {
        Self::Source(error.into())
    }
}

/// The position of a check.
#[derive(Clone, Debug)]
pub struct CheckCursor(Walk);

/// The result of about a second of checking.
#[derive(Debug)]
pub struct CheckPage {
    /// A later page may repeat one.
    pub differences: BTreeSet<Difference>,
    pub progress: WalkProgress,
    /// `None` after the last page.
    pub next: Option<CheckCursor>,
}

impl CheckCursor {
    /// The start of a check.
    #[must_use]
    pub fn new(days: Days) -> Self {
        Self(Walk::new(WalkPurpose::Check, days))
    }

    /// Reverses [`Self::to_bytes`]; `None` unless the bytes are a position in a check of these days.
    #[must_use]
    pub fn resume(days: Days, bytes: &[u8]) -> Option<Self> {
        let walk = Walk::decode(bytes).ok()?;
        ((walk.purpose, walk.days, walk.days_to_sum) == (WalkPurpose::Check, days, days))
            .then_some(Self(walk))
    }

    /// The form in which a client keeps it.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.encode()
    }

    /// Checks the next part.
    pub async fn check_page(self, source: Arc<dyn JournalSource>) -> Result<CheckPage, CheckError> {
        let runtime = source.runtime();
        let mut walk = self.0;
        let checker = Checker { deriver: Deriver::new(source.clone()), source, days: walk.days };
        let deadline = runtime.monotonic_nanos().saturating_add(PAGE_NANOS_MAX);
        let mut differences = BTreeSet::new();
        loop {
            let (found, next) = checker.confirmed_step(&walk).await?;
            differences.extend(found);
            walk = next;
            let is_finished = walk.position == Position::Finished;
            if is_finished
                || differences.len() >= PAGE_DIFFERENCES_MAX
                || runtime.monotonic_nanos() >= deadline
            {
                let progress = walk.progress();
                return Ok(CheckPage { differences, progress, next: (!is_finished).then_some(Self(walk)) });
            }
        }
    }
}

struct Checker {
    source: Arc<dyn JournalSource>,
    deriver: Deriver,
    days: Days,
}

impl Checker {
    /// Rows disagree while a pass is writing them, so a step that overlaps one is repeated. Only the
    /// differences that every attempt finds count.
    async fn confirmed_step(&self, walk: &Walk) -> Result<(BTreeSet<Difference>, Walk), CheckError> {
        let rows = &*self.source.rows();
        let mut delays = RETRY_DELAYS.into_iter();
        let mut earlier = None::<BTreeSet<Difference>>;
        loop {
            let progress = Progress::read(rows).await?.ok_or(CheckError::Backfilling)?;
            match progress.purpose() {
                Some(WalkPurpose::Backfill) => return Err(CheckError::Backfilling),
                Some(WalkPurpose::Rebuild(_)) => return Err(CheckError::Rebuilding),
                Some(WalkPurpose::Nightly | WalkPurpose::Check) | None => {}
            }
            let (mut found, next) = self.step(walk, progress.as_of).await?;
            found.retain(|difference| earlier.as_ref().is_none_or(|earlier| earlier.contains(difference)));
            if found.is_empty() {
                return Ok((found, next));
            }
            let revisions = day_revisions(rows, self.days.first, self.days.last).await?;
            let overlapped = revisions.values().any(|revision| revision.abs() > progress.stamp);
            let Some(pause) = delays.next().filter(|_| overlapped) else { return Ok((found, next)) };
            earlier = Some(found);
            self.source.runtime().sleep(pause).await;
        }
    }

    async fn step(&self, walk: &Walk, as_of: Time) -> Result<(BTreeSet<Difference>, Walk), SourceError> {
        let (work, next) = walk.step(&*self.source).await?;
        let differences = match work {
            StepWork::Journals(targets) => {
                let overdue_before = Time(as_of.0.saturating_sub(ANNOUNCED_WITHIN_MS)).min(self.days.end());
                let checks = stream::iter(targets).map(|target| self.check_journal(target, overdue_before));
                let found: Vec<_> = checks.buffer_unordered(CONCURRENT_JOURNALS).try_concat().await?;
                found.into_iter().collect()
            }
            StepWork::Rollups(day, changes, undecodable) => {
                let rollups =
                    changes.into_iter().map(|change| Difference::Rollup(day, change.resolution, change.key));
                rollups
                    .chain(undecodable.into_iter().map(|(quarter, id)| Difference::Interval(id, quarter)))
                    .collect()
            }
        };
        Ok((differences, next))
    }

    /// Events before `overdue_before` must have been counted.
    async fn check_journal(
        &self,
        target: TargetJournal,
        overdue_before: Time,
    ) -> Result<Vec<Difference>, SourceError> {
        let result = match read_summary(&*self.source.rows(), &target.id).await {
            Ok(Some(summary)) if summary.state == ChangeState::Erased => return Ok(Vec::new()),
            Ok(Some(summary)) => self.check_counted(&target, &summary, overdue_before).await,
            Ok(None) => self.check_uncounted(&target, overdue_before).await,
            Err(SourceError::Unreadable(_)) => return Ok(vec![Difference::Summary(target.id)]),
            Err(error @ SourceError::Unavailable(_)) => return Err(error),
        };
        match result {
            Err(SourceError::Unreadable(reason)) => Ok(vec![Difference::Unreadable(target.id, reason)]),
            other => other,
        }
    }

    /// A journal without a summary must be new, or one that does not count, such as a bot's working day.
    async fn check_uncounted(
        &self,
        target: &TargetJournal,
        overdue_before: Time,
    ) -> Result<Vec<Difference>, SourceError> {
        if let Some((mut events, _)) = self.deriver.events(&target.id).await? {
            let center = self.deriver.center_for(&events).await?;
            let context = AgentContext { center: &center, previous_unit: None, until: Time(0) };
            if self.deriver.aggregate(&events, context).await?.is_some() {
                let began = events.truncate(Seq(0)).await?.filter(|at| *at < overdue_before);
                return Ok(began
                    .map(|_| Difference::Uncounted(target.id.clone(), Seq(0)))
                    .into_iter()
                    .collect());
            }
        }
        Ok(target
            .seen_quarters()
            .iter()
            .map(|quarter| Difference::Interval(target.id.clone(), *quarter))
            .collect())
    }

    /// Aggregates the events that the summary covers again, with the inputs that it names.
    async fn check_counted(
        &self,
        target: &TargetJournal,
        stored: &StoredSummary,
        overdue_before: Time,
    ) -> Result<Vec<Difference>, SourceError> {
        let id = &target.id;
        // A journal that is gone was erased, and its rows stay.
        let Some((mut events, _)) = self.deriver.events(id).await? else { return Ok(Vec::new()) };
        if !(OLDEST_RELEASED_DEFINITION..=DEFINITION_VERSION).contains(&stored.definition_version) {
            return Ok(vec![Difference::Outdated(id.clone(), stored.definition_version)]);
        }
        let mut differences = Vec::new();
        if events.truncate(stored.seq).await?.is_some_and(|at| at < overdue_before) {
            differences.push(Difference::Uncounted(id.clone(), stored.seq));
        }
        if stored.definition_version != DEFINITION_VERSION {
            return Ok(differences);
        }
        let center = self.center_of(stored, &events).await?;
        let context = AgentContext {
            center: &center,
            previous_unit: Some(stored.summary.unit()),
            until: stored.counted_until,
        };
        let (summary, intervals) = self.deriver.aggregate(&events, context).await?.map_or_else(
            || (None, BTreeMap::new()),
            |aggregate| (Some(aggregate.summary), aggregate.intervals),
        );
        let expected: BTreeMap<_, _> =
            intervals.into_iter().map(|(quarter, row)| (quarter, row.encode())).collect();
        let hashes: BTreeMap<_, _> =
            expected.iter().map(|(quarter, row)| (*quarter, interval_hash(row))).collect();
        if summary.as_ref() != Some(&stored.summary)
            || hashes != stored.interval_hashes
            || events.last_seq() != stored.seq
        {
            differences.push(Difference::Summary(id.clone()));
        }
        let mut quarters: BTreeSet<Quarter> = hashes.into_keys().collect();
        quarters.extend(stored.interval_hashes.keys().chain(target.seen_quarters()));
        quarters.retain(|quarter| self.days.contains(quarter.day()));
        let rows = self.source.rows();
        let empty = IntervalRow::default().encode();
        for quarter in quarters {
            let row = read_interval(&*rows, quarter, id).await?;
            if row.as_deref().unwrap_or(&empty) != expected.get(&quarter).unwrap_or(&empty).as_slice() {
                differences.push(Difference::Interval(id.clone(), quarter));
            }
        }
        Ok(differences)
    }

    /// The configuration with which a summary was made. Only the active one has the users of single sign-on.
    async fn center_of(&self, stored: &StoredSummary, events: &Events) -> Result<Arc<Center>, SourceError> {
        let center =
            self.source.center_version(stored.fallback_config_version).await?.filter(|center| match events {
                Events::AgentDay(agent, _) => center.agents.contains_key(agent),
                Events::Conversation(..) => true,
            });
        Ok(center.unwrap_or_else(|| self.source.center()))
    }
}
