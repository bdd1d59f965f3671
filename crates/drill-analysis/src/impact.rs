//! The impact of one fault on the clients: pauses, failed requests and reconnections, by each session's
//! relation to the failed nodes. Pure.

use std::collections::{BTreeMap, BTreeSet};

use super::history::History;
use super::window::{MessageTiming, Percentiles, Span, UnixMicros, baseline_pauses, fault_pauses};

/// The time in which a cluster must have routed around a sick node, in microseconds.
const SETTLE_MICROS: UnixMicros = 10_000_000;

/// What the failed nodes served before the fault.
#[derive(Debug, Clone, Default)]
pub struct Victims {
    shards: BTreeSet<usize>,
    /// For each node that clients are assigned to in turn, whether it failed.
    is_home_failed: Vec<bool>,
}

impl Victims {
    /// `owners` has the owner of each shard. Clients are assigned to `homes` in turn; it is empty if their
    /// nodes are unknown, as behind a load balancer.
    #[must_use]
    pub fn new<Node: PartialEq>(victims: &[Node], owners: &[Option<Node>], homes: &[Node]) -> Self {
        let is_owned = |shard: &usize| owners[*shard].as_ref().is_some_and(|owner| victims.contains(owner));
        Self {
            shards: (0..owners.len()).filter(is_owned).collect(),
            is_home_failed: homes.iter().map(|home| victims.contains(home)).collect(),
        }
    }

    /// Whether a victim owned the session.
    #[must_use]
    pub fn owned_session(&self, history: &History, session: u32) -> bool {
        history.session_shards.get(&session).is_some_and(|shard| self.shards.contains(shard))
    }

    /// Sessions are numbered from 1.
    fn had_client(&self, session: u32) -> bool {
        let home =
            (session as usize).checked_sub(1).and_then(|index| index.checked_rem(self.is_home_failed.len()));
        home.is_some_and(|home| self.is_home_failed[home])
    }
}

/// One injected fault, as the drill recorded it.
#[derive(Debug, Clone, Default)]
pub struct Fault {
    /// An earlier window without a fault. Several faults may share one.
    pub baseline: Span,
    /// The measurement window, which begins with the fault.
    pub window: Span,
    pub victims: Victims,
    /// The silence after which a node is suspected.
    pub heartbeat_timeout_ms: f64,
    /// Nodes whose eviction was proposed, or that withdrew. Known only to a drill that reads the node logs.
    pub evictions: usize,
    /// Whether the victim joined again as a new incarnation. Also from the logs.
    pub has_rejoined: bool,
    /// Connections that clients opened beside a silent one, if they were counted.
    pub second_connections: Option<usize>,
}

/// Sessions with the same relation to the victims.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Group {
    All,
    /// A victim owned the session, or its client was connected to one.
    Affected,
    Unaffected,
    /// A victim owned the session, and its client was connected to another node.
    OwnerFailed,
    /// The client was connected to a victim, whichever node owned the session.
    ClientNodeFailed,
    /// Affected, or reconnected for any reason.
    Disrupted,
    Undisrupted,
    Reconnected,
    KeptConnection,
}

impl Group {
    /// The group's name in reports, to follow a number.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::All => "conversations",
            Self::Affected => "affected conversations",
            Self::Unaffected => "unaffected conversations",
            Self::OwnerFailed => "conversations whose owner failed",
            Self::ClientNodeFailed => "conversations whose client's node failed",
            Self::Disrupted => "affected or reconnected conversations",
            Self::Undisrupted => "other conversations",
            Self::Reconnected => "conversations that reconnected",
            Self::KeptConnection => "conversations that kept their connection",
        }
    }

    fn contains(self, VictimRelation { owned, had_client, reconnected }: VictimRelation) -> bool {
        match self {
            Self::All => true,
            Self::Affected => owned || had_client,
            Self::Unaffected => !owned && !had_client,
            Self::OwnerFailed => owned && !had_client,
            Self::ClientNodeFailed => had_client,
            Self::Disrupted => owned || had_client || reconnected,
            Self::Undisrupted => !owned && !had_client && !reconnected,
            Self::Reconnected => reconnected,
            Self::KeptConnection => !reconnected,
        }
    }
}

#[derive(Debug, Clone, Copy)]
struct VictimRelation {
    owned: bool,
    had_client: bool,
    reconnected: bool,
}

/// What the clients observed of one fault. Each session counts with its longest pause, in milliseconds.
#[derive(Debug, Clone)]
pub struct Impact {
    pub fault: Fault,
    pub baseline_pauses: Vec<f64>,
    pub baseline_latencies: Vec<f64>,
    /// The latency of each send from ten seconds after the fault began.
    pub settled_latencies: Vec<f64>,
    pauses: Vec<(VictimRelation, f64)>,
    failures: Vec<(VictimRelation, String)>,
    /// Clients of the victims that did not reconnect within the window.
    pub unreconnected_clients: usize,
    /// When the last client of the victims reconnected, in milliseconds after the fault.
    pub last_reconnection_ms: f64,
    pub reconnections: usize,
}

impl Impact {
    /// Measures a fault in the history of the run.
    #[must_use]
    pub fn measure(fault: Fault, history: &History) -> Self {
        let Fault { window, victims, .. } = &fault;
        let reconnections = history.reconnections.iter().filter(|(_, at)| window.contains(*at));
        let mut reconnected = BTreeMap::<u32, UnixMicros>::new();
        for (session, at) in reconnections.clone() {
            reconnected.entry(*session).and_modify(|first| *first = (*first).min(*at)).or_insert(*at);
        }
        let relation = |session: u32| VictimRelation {
            owned: victims.owned_session(history, session),
            had_client: victims.had_client(session),
            reconnected: reconnected.contains_key(&session),
        };
        let clients = history.session_shards.keys().filter(|session| victims.had_client(**session));
        let returns: Vec<_> = clients.map(|session| reconnected.get(session)).collect();
        let last = returns.iter().flatten().max();
        let pauses = fault_pauses(&history.customer_messages, *window).into_iter();
        let failures = history.failures.iter().filter(|failure| window.contains(failure.at));
        let sent_in = |span: Span| {
            history.customer_messages.iter().filter(move |message| span.contains(message.scheduled_at))
        };
        let healthy = sent_in(fault.baseline)
            .filter(|message| message.acknowledged_at.is_some_and(|at| at < fault.baseline.to));
        Self {
            baseline_latencies: healthy.map(MessageTiming::pause_ms).collect(),
            settled_latencies: sent_in(Span { from: window.from + SETTLE_MICROS, ..*window })
                .map(MessageTiming::pause_ms)
                .collect(),
            baseline_pauses: baseline_pauses(&history.customer_messages, fault.baseline)
                .into_values()
                .collect(),
            pauses: pauses.map(|(session, pause)| (relation(session), pause)).collect(),
            failures: failures.map(|failure| (relation(failure.session), failure.reason.clone())).collect(),
            unreconnected_clients: returns.iter().filter(|at| at.is_none()).count(),
            last_reconnection_ms: last.map_or(0.0, |at| (**at - window.from) as f64 / 1e3),
            reconnections: reconnections.count(),
            fault,
        }
    }

    /// The pause of each session of a group. It is infinite if a message was never acknowledged.
    pub fn pauses(&self, group: Group) -> impl Iterator<Item = f64> {
        self.pauses.iter().filter(move |(relation, _)| group.contains(*relation)).map(|(_, pause)| *pause)
    }

    /// The reason of each failed request of a group.
    pub fn failures(&self, group: Group) -> impl Iterator<Item = &str> {
        let failures = self.failures.iter().filter(move |(relation, _)| group.contains(*relation));
        failures.map(|(_, reason)| reason.as_str())
    }

    /// The percentiles of a group's pauses.
    #[must_use]
    pub fn percentiles(&self, group: Group) -> Percentiles {
        pooled_percentiles(&[self], group)
    }
}

/// The percentiles of a group's pauses over several rounds.
#[must_use]
pub fn pooled_percentiles(rounds: &[&Impact], group: Group) -> Percentiles {
    Percentiles::of(rounds.iter().flat_map(|round| round.pauses(group)))
}

/// The percentiles of the baselines. A window that consecutive rounds share counts once.
#[must_use]
pub fn pooled_baseline(rounds: &[&Impact]) -> Percentiles {
    let windows = rounds.chunk_by(|one, next| one.fault.baseline == next.fault.baseline);
    Percentiles::of(windows.flat_map(|shared| &shared[0].baseline_pauses).copied())
}
