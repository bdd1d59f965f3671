//! The results of a replay: a table by queue, and one CSV row per customer.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use super::{Outcome, OutcomeKind, Roster, Wait};

const HEADER: [&str; 10] = [
    "Queue",
    "",
    "Customers",
    "Answered",
    "Abandoned",
    "Waiting",
    "Mean wait",
    "p90 wait",
    "Max wait",
    "Occupancy",
];

/// A finished replay.
#[derive(Debug)]
pub struct ReplayReport<'a> {
    pub waits: &'a [Wait],
    /// The simulated outcome of each wait.
    pub outcomes: &'a [Outcome],
    /// The agents as they were recorded; empty if that is unknown.
    pub recorded_rosters: &'a [Roster],
    pub simulated_rosters: &'a [Roster],
    /// The start and end of the period over which occupancy is measured.
    pub period: (u64, u64),
}

/// An agent's capacity and its use during the period, in weight times milliseconds.
#[derive(Default)]
struct CapacityUsage<'a> {
    queues: BTreeSet<&'a str>,
    available: u128,
    used: u128,
}

/// The actual or the simulated results.
struct ResultSet<'a> {
    name: &'static str,
    outcomes: BTreeMap<&'a str, Vec<&'a Outcome>>,
    agents: BTreeMap<&'a str, CapacityUsage<'a>>,
}

impl<'a> ReplayReport<'a> {
    /// The actual and simulated figures of each queue.
    #[must_use]
    pub fn table(&self) -> String {
        let actual = self.waits.iter().filter_map(|wait| Some((wait, wait.actual.as_ref()?)));
        let actual = self.result_set("actual", actual, self.recorded_rosters);
        let simulated =
            self.result_set("simulated", self.waits.iter().zip(self.outcomes), self.simulated_rosters);
        let mut rows = vec![HEADER.map(str::to_owned)];
        for queue in simulated.outcomes.keys() {
            rows.extend([&actual, &simulated].into_iter().filter_map(|side| side.row(queue)));
        }
        align_columns(&rows)
    }

    /// How many customers have their actual outcome and wait in the simulation, and of how many that is known.
    #[must_use]
    pub fn matching_outcomes(&self) -> (usize, usize) {
        let pairs = || {
            self.waits.iter().zip(self.outcomes).filter_map(|(wait, new)| Some((wait.actual.as_ref()?, new)))
        };
        (
            pairs().filter(|(old, new)| (old.ending, old.wait) == (new.ending, new.wait)).count(),
            pairs().count(),
        )
    }

    /// One row per customer. `origin` is subtracted from arrival times.
    pub fn write_customers(&self, out: impl std::io::Write, origin: u64) -> csv::Result<()> {
        let mut out = csv::Writer::from_writer(out);
        out.write_record([
            "id",
            "queue",
            "arrives_ms",
            "outcome",
            "wait_ms",
            "agent",
            "actual_outcome",
            "actual_wait_ms",
        ])?;
        for (wait, outcome) in self.waits.iter().zip(self.outcomes) {
            let actual = wait.actual.as_ref();
            out.serialize((
                &wait.id,
                &wait.queue,
                wait.arrives.saturating_sub(origin),
                outcome.ending.name(),
                outcome.wait,
                outcome.answer.as_ref().map(|answer| &answer.agent),
                actual.map(|actual| actual.ending.name()),
                actual.map(|actual| actual.wait),
            ))?;
        }
        Ok(out.flush()?)
    }

    fn result_set(
        &self,
        name: &'static str,
        results: impl Iterator<Item = (&'a Wait, &'a Outcome)>,
        rosters: &'a [Roster],
    ) -> ResultSet<'a> {
        let agents =
            rosters.iter().map(|roster| (roster.agent.as_str(), self.capacity_usage(roster))).collect();
        let mut side = ResultSet { name, outcomes: BTreeMap::new(), agents };
        for (wait, outcome) in results {
            side.outcomes.entry(&wait.queue).or_default().push(outcome);
            if let Some(answer) = &outcome.answer
                && let Some(usage) = side.agents.get_mut(answer.agent.as_str())
            {
                let start = wait.arrives.saturating_add(outcome.wait);
                usage.used +=
                    self.overlap_ms(start, start.saturating_add(answer.handle)) * u128::from(answer.weight);
            }
        }
        side
    }

    fn capacity_usage(&self, roster: &'a Roster) -> CapacityUsage<'a> {
        let mut usage = CapacityUsage::default();
        let ends = roster.shifts.iter().skip(1).map(|next| next.at).chain([u64::MAX]);
        for (shift, end) in roster.shifts.iter().zip(ends).filter(|(shift, _)| shift.signed_in) {
            usage.available += self.overlap_ms(shift.at, end) * u128::from(shift.capacity);
            usage.queues.extend(shift.queues.iter().map(String::as_str));
        }
        usage
    }

    fn overlap_ms(&self, start: u64, end: u64) -> u128 {
        end.min(self.period.1).saturating_sub(start.max(self.period.0)).into()
    }
}

impl ResultSet<'_> {
    fn row(&self, queue: &str) -> Option<[String; 10]> {
        let outcomes = self.outcomes.get(queue)?;
        let count = |ending| outcomes.iter().filter(|outcome| outcome.ending == ending).count();
        let ended = outcomes.iter().filter(|outcome| outcome.ending != OutcomeKind::Waiting);
        let mut waits: Vec<u64> = ended.map(|outcome| outcome.wait).collect();
        waits.sort_unstable();
        let mean = waits.iter().sum::<u64>().checked_div(waits.len() as u64);
        let p90 = waits.get((waits.len() * 9).div_ceil(10).saturating_sub(1)).copied();
        let staff = || self.agents.values().filter(|usage| usage.queues.contains(queue));
        let abandoned = count(OutcomeKind::Abandoned);
        Some([
            queue.to_owned(),
            self.name.to_owned(),
            outcomes.len().to_string(),
            count(OutcomeKind::Answered).to_string(),
            format!("{abandoned} ({})", percent(abandoned as u128, outcomes.len() as u128)),
            count(OutcomeKind::Waiting).to_string(),
            seconds(mean),
            seconds(p90),
            seconds(waits.last().copied()),
            percent(staff().map(|usage| usage.used).sum(), staff().map(|usage| usage.available).sum()),
        ])
    }
}

fn percent(part: u128, whole: u128) -> String {
    let tenths = (part * 1_000 + whole / 2).checked_div(whole);
    tenths.map_or_else(|| "-".to_owned(), |tenths| format!("{}.{}%", tenths / 10, tenths % 10))
}

fn seconds(millis: Option<u64>) -> String {
    let tenths = millis.map(|millis| (millis + 50) / 100);
    tenths.map_or_else(|| "-".to_owned(), |tenths| format!("{}.{} s", tenths / 10, tenths % 10))
}

/// The first two columns are aligned left, and the figures right.
fn align_columns(rows: &[[String; 10]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let mut table = String::new();
    for row in rows {
        let _ = write!(table, "{:<first$}  {:<second$}", row[0], row[1], first = width(0), second = width(1));
        for (column, cell) in row.iter().enumerate().skip(2) {
            let _ = write!(table, "  {cell:>wide$}", wide = width(column));
        }
        table.push('\n');
    }
    table
}
