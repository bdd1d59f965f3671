//! What a round was: what was done, to whom, and what was seen of the nodes meanwhile. Never judges.

use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scenario::Scenario;
use crate::report::Bound;

/// Something that only one kind of round looks at.
#[derive(Debug, Clone)]
pub struct Fact {
    /// What it is.
    pub name: String,
    /// The figure.
    pub value: f64,
    /// Its unit.
    pub unit: &'static str,
    /// What was promised of it.
    pub bound: Bound,
}

/// What a round was.
#[derive(Debug, Clone)]
pub struct Round {
    /// What was done.
    pub scenario: Scenario,
    /// Its number among those of its scenario, from 1.
    pub number: u32,
    /// To which nodes.
    pub victims: Vec<u8>,
    /// Who owned what before.
    pub owners: Owners,
    /// The nodes that clients begin at, in turn; nobody knows where they are if this is empty.
    pub homes: Vec<u8>,
    /// The latest window in which nothing was done: before this round, or before an earlier one.
    pub quiet: Span,
    /// The window from its beginning on.
    pub fault: Span,
    /// When a survivor's map had changed.
    pub map_changed: Option<UnixMicros>,
    /// When all shards had workers again.
    pub served: Option<UnixMicros>,
    /// When the whole cluster had settled again.
    pub settled: UnixMicros,
    /// The silence after which a node is suspected, milliseconds.
    pub suspect_after: f64,
    /// Second connections that clients opened during it, if they were counted.
    pub second_connections: Option<usize>,
    /// Sums of phases of takeovers during it, by label, if nodes measure them: seconds and count.
    pub phases: Vec<(String, f64)>,
    /// Raft terms that began during it.
    pub new_terms: usize,
    /// What else was looked at.
    pub facts: Vec<Fact>,
}

impl Round {
    /// One that begins at a moment.
    pub fn new(
        (scenario, number): (Scenario, u32),
        victims: Vec<u8>,
        (quiet, at): (Span, UnixMicros),
    ) -> Self {
        Self {
            scenario,
            number,
            victims,
            owners: Owners::default(),
            homes: Vec::new(),
            quiet,
            fault: Span { from: at, to: at },
            map_changed: None,
            served: None,
            settled: at,
            suspect_after: 0.0,
            second_connections: None,
            phases: Vec::new(),
            new_terms: 0,
            facts: Vec::new(),
        }
    }

    /// Keeps something that was looked at.
    pub fn fact(&mut self, name: impl Into<String>, value: f64, (unit, bound): (&'static str, Bound)) {
        self.facts.push(Fact { name: name.into(), value, unit, bound });
    }
}
