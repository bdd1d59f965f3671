//! The record of one round: its fault, its victims, and what was observed on the nodes.

use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scenario::Scenario;
use crate::report::Bound;

/// A measurement that is specific to one scenario.
#[derive(Debug, Clone)]
pub struct Fact {
    pub name: String,
    pub value: f64,
    pub unit: &'static str,
    /// The limit on `value`.
    pub bound: Bound,
}

/// One injection of a fault, and the recovery from it.
#[derive(Debug, Clone)]
pub struct Round {
    pub scenario: Scenario,
    /// The round's number within its scenario, from 1.
    pub number: u32,
    /// The nodes that the fault hit.
    pub victims: Vec<u8>,
    /// The shard owners before the fault.
    pub owners: Owners,
    /// The nodes to which clients first connect. Clients are assigned to these nodes in round-robin order.
    /// Empty if the clients' nodes are unknown.
    pub homes: Vec<u8>,
    /// The latest baseline window (a period without a fault). Several rounds may share one baseline window.
    pub quiet: Span,
    /// The window that starts with the fault.
    pub fault: Span,
    /// When the drill first saw a changed ownership map on a surviving node.
    pub map_changed: Option<UnixMicros>,
    /// When all shards had workers again.
    pub served: Option<UnixMicros>,
    /// When the whole cluster had settled again.
    pub settled: UnixMicros,
    /// How long a node may be silent before it is suspected, in milliseconds.
    pub suspect_after: f64,
    /// A client opens a second connection when its node seems to hang. This field counts such connections
    /// during the round, and is `None` if they were not counted.
    pub second_connections: Option<usize>,
    /// The metric series of the takeover phases, each with its increase during the round. A phase has two
    /// series: its total seconds and its count.
    pub phases: Vec<(String, f64)>,
    /// The number of Raft terms that began during the round.
    pub new_terms: usize,
    /// Scenario-specific measurements.
    pub facts: Vec<Fact>,
}

impl Round {
    /// A round whose fault begins at `at`.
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

    /// Records a measurement.
    pub fn fact(&mut self, name: impl Into<String>, value: f64, (unit, bound): (&'static str, Bound)) {
        self.facts.push(Fact { name: name.into(), value, unit, bound });
    }
}
