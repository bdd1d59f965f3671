//! Collects a conversation's figures by quarter hour and dimension values.

use std::collections::BTreeMap;

use holdfast_base::types::Time;

use crate::aggregate::settings::Elapsed;
use crate::reports::{Dimensions, IntervalRow, Measure, Quarter, Vector};

/// The dimension values that change during a conversation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cell<'a> {
    pub queue: Option<&'a str>,
    pub agent: Option<&'a str>,
    pub bot: Option<&'a str>,
}

impl Cell<'_> {
    pub(super) fn dimensions(self, fixed: &Dimensions) -> Dimensions {
        Dimensions {
            queue: self.queue.map(str::to_owned),
            agent: self.agent.map(str::to_owned),
            bot: self.bot.map(str::to_owned),
            ..fixed.clone()
        }
    }
}

#[derive(Default)]
pub(super) struct Ledger<'a> {
    vectors: BTreeMap<(Quarter, Cell<'a>), Vector>,
}

impl<'a> Ledger<'a> {
    pub(super) fn at(&mut self, time: Time, cell: Cell<'a>) -> &mut Vector {
        self.vectors.entry((Quarter::containing(time.0), cell)).or_default()
    }

    pub(super) fn merge(&mut self, other: &Self) {
        other.vectors.iter().for_each(|(key, vector)| self.vectors.entry(*key).or_default().merge(vector));
    }

    /// The interval rows, and their sum.
    pub(super) fn into_rows(self, fixed: &Dimensions) -> (BTreeMap<Quarter, IntervalRow>, Vector) {
        let mut rows = BTreeMap::<Quarter, IntervalRow>::new();
        let mut totals = Vector::default();
        for ((quarter, cell), vector) in self.vectors.into_iter().filter(|(_, vector)| !vector.is_empty()) {
            totals.merge(&vector);
            *rows.entry(quarter).or_default().vector(&cell.dimensions(fixed)) = vector;
        }
        (rows, totals)
    }
}

impl Elapsed {
    pub(super) fn add_to(self, vector: &mut Vector, measure: Measure) {
        vector.add_timed(measure, self.clock_ms, self.business_ms);
    }

    /// Counts one under `measure` if this is at most `limit_ms`.
    pub(super) fn count_within(self, limit_ms: u64, vector: &mut Vector, measure: Measure) {
        vector.add_timed(
            measure,
            u64::from(self.clock_ms <= limit_ms),
            u64::from(self.business_ms <= limit_ms),
        );
    }
}
