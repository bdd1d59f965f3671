//! The record of one round: its fault, its victims, and what was observed on the nodes.

use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::{Span, UnixMicros};
use crate::drill::scenario::Scenario;
use crate::report::Bound;

/// A measurement that is specific to one scenario.
#[derive(Debug, Clone)]
pub struct Measurement {
    pub name: String,
    pub value: f64,
    pub unit: &'static str,
    pub bound: Bound,
}

/// One injection of a fault, and the recovery from it.
#[derive(Debug, Clone)]
pub struct Round {
    pub scenario: Scenario,
    /// The round's number within its scenario, from 1.
    pub number: u32,
    pub victims: Vec<u8>,
    pub owners_before: Owners,
    /// The nodes to which clients first connect. Clients are assigned to these nodes in round-robin order.
    /// Empty if the clients' nodes are unknown.
    pub home_nodes: Vec<u8>,
    /// The latest baseline window (a period without a fault). Several rounds may share one baseline window.
    pub baseline: Span,
    pub fault_window: Span,
    /// When the drill first saw a changed ownership map on a surviving node.
    pub map_changed_at: Option<UnixMicros>,
    /// When all shards had workers again.
    pub served_at: Option<UnixMicros>,
    pub settled_at: UnixMicros,
    /// How long a node may be silent before it is suspected, in milliseconds.
    pub suspect_after_ms: f64,
    /// A client opens a second connection when its node seems to hang. This field counts such connections
    /// during the round, and is `None` if they were not counted.
    pub second_connections: Option<usize>,
    /// The metric series of the takeover phases, each with its increase during the round. A phase has two
    /// series: its total seconds and its count.
    pub phase_increases: Vec<(String, f64)>,
    pub new_terms: usize,
    pub measurements: Vec<Measurement>,
}

impl Round {
    /// A round whose fault begins at `at`.
    pub fn new(scenario: Scenario, number: u32, victims: Vec<u8>, baseline: Span, at: UnixMicros) -> Self {
        Self {
            scenario,
            number,
            victims,
            owners_before: Owners::default(),
            home_nodes: Vec::new(),
            baseline,
            fault_window: Span { from: at, to: at },
            map_changed_at: None,
            served_at: None,
            settled_at: at,
            suspect_after_ms: 0.0,
            second_connections: None,
            phase_increases: Vec::new(),
            new_terms: 0,
            measurements: Vec::new(),
        }
    }

    pub fn add_measurement(
        &mut self,
        name: impl Into<String>,
        value: f64,
        (unit, bound): (&'static str, Bound),
    ) {
        self.measurements.push(Measurement { name: name.into(), value, unit, bound });
    }
}
