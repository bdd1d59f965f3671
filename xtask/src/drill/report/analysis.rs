//! Combines a round's fault, the load history and the node logs into per-round figures. Pure.

use super::long_pauses::LongPauses;
use crate::drill::observe::cpu_pressure::CpuPressure;
use crate::drill::observe::history::History;
use crate::drill::observe::logs::{EVICTION_PROPOSED, Entry, JOINED};
use crate::drill::observe::window::{Span, UnixMicros, baseline_pauses, delayed_acks, fault_pauses};
use crate::drill::scene::round::Round;

/// The longest pause of each session, grouped by the session's relation to the victims.
#[derive(Debug, Clone, Default)]
pub struct Roles {
    /// Owned by a victim, with the client connected to another node.
    pub owner: Vec<f64>,
    /// The client is connected to a victim, whichever node is the owner.
    pub edge: Vec<f64>,
    pub others: Vec<f64>,
}

/// How the clients of the victims reconnected.
#[derive(Debug, Clone)]
pub struct Reconnects {
    /// Clients that were connected to a victim.
    pub clients: usize,
    /// How many of them reconnected.
    pub returned: usize,
    /// When the last one did, in milliseconds after the fault.
    pub last_ms: f64,
}

/// The figures of one round. Each list of pauses has the longest pause of each session, in milliseconds.
/// Points in time are milliseconds after the start of the fault.
#[derive(Debug, Clone)]
pub struct RoundAnalysis {
    pub round: Round,
    /// Pauses in the window before the fault.
    pub baseline: Vec<f64>,
    /// Pauses of all sessions during the fault window.
    pub pauses: Vec<f64>,
    pub roles: Roles,
    pub kept_connection: Vec<f64>,
    pub reconnected: Vec<f64>,
    /// Pauses of sessions that a victim owned or that lost their connection.
    pub affected: Vec<f64>,
    /// Pauses of the unaffected sessions.
    pub others: Vec<f64>,
    /// Failed requests of the unaffected sessions.
    pub failed_of_others: usize,
    /// The first acknowledgement on a victim's shard after the map changed.
    pub first_moved_ack: Option<f64>,
    /// Failed requests by reason.
    pub failures: Vec<(String, usize)>,
    /// The time and reason of the first eviction proposal.
    pub proposed: Option<(f64, String)>,
    /// Distinct nodes whose eviction was proposed.
    pub evictions: usize,
    /// The first and last acknowledgement of a delayed message.
    pub delayed_acks: Option<(f64, f64)>,
    pub reconnects: Reconnects,
    pub long: LongPauses,
    /// When the first victim rejoined as a new incarnation.
    pub rejoined: Option<f64>,
}

impl RoundAnalysis {
    pub fn of(round: &Round, (history, entries): (&History, &[Entry]), pressure: &CpuPressure) -> Self {
        let baseline = baseline_pauses(&history.messages, round.quiet);
        let pauses = fault_pauses(&history.messages, round.fault);
        let has_reconnected = |session: &u32| {
            history.reconnections.iter().any(|(other, at)| other == session && round.fault.contains(*at))
        };
        let owned = |session: &u32| {
            let owner = history.shards.get(session).and_then(|shard| round.owners.owner(*shard));
            owner.is_some_and(|owner| round.victims.contains(&owner))
        };
        let is_other = |session: &u32| !owned(session) && !has_reconnected(session);
        let select = |filter: &dyn Fn(&u32) -> bool| -> Vec<f64> {
            pauses.iter().filter(|(session, _)| filter(session)).map(|(_, pause)| *pause).collect()
        };
        let longest = baseline.values().copied().fold(0.0, f64::max);
        let span = Span { from: round.fault.from, to: round.settled.max(round.fault.to) };
        let proposals: Vec<&Entry> = entries
            .iter()
            .filter(|entry| entry.message == EVICTION_PROPOSED && span.contains(entry.at))
            .collect();
        let is_rejoin = |entry: &&Entry| {
            entry.message == JOINED && span.contains(entry.at) && round.victims.first() == Some(&entry.node)
        };
        let failed = history.failures.iter().filter(|failure| round.fault.contains(failure.at));
        let at_victim = |session: &u32| round.has_client_at_victim(*session);
        Self {
            round: round.clone(),
            roles: Roles {
                owner: select(&|session| owned(session) && !at_victim(session)),
                edge: select(&at_victim),
                others: select(&|session| !owned(session) && !at_victim(session)),
            },
            kept_connection: select(&|session| !has_reconnected(session)),
            reconnected: select(&has_reconnected),
            affected: select(&|session| !is_other(session)),
            others: select(&is_other),
            failed_of_others: failed.filter(|failure| is_other(&failure.session)).count(),
            first_moved_ack: first_moved_ack(round, history, &owned).map(|at| offset_ms(span, at)),
            failures: failures(history, round.fault),
            proposed: proposals.first().map(|entry| (offset_ms(span, entry.at), entry.reason.clone())),
            evictions: distinct_peers(&proposals),
            delayed_acks: delayed_acks(&history.messages, round.fault, longest),
            reconnects: reconnects(round, history),
            long: LongPauses::of(&history.messages, round.fault, pressure),
            rejoined: entries.iter().find(is_rejoin).map(|entry| offset_ms(span, entry.at)),
            baseline: baseline.into_values().collect(),
            pauses: pauses.into_values().collect(),
        }
    }

    /// The number of failed requests.
    pub fn failed(&self) -> usize {
        self.failures.iter().map(|(_, count)| count).sum()
    }

    /// Converts a time to milliseconds after the start of the fault.
    pub fn since_fault(&self, at: Option<UnixMicros>) -> Option<f64> {
        at.map(|at| offset_ms(self.round.fault, at))
    }
}

fn offset_ms(span: Span, at: UnixMicros) -> f64 {
    at.saturating_sub(span.from) as f64 / 1e3
}

fn distinct_peers(proposals: &[&Entry]) -> usize {
    let mut peers: Vec<&str> = proposals.iter().map(|entry| entry.peer.as_str()).collect();
    peers.sort_unstable();
    peers.dedup();
    peers.len()
}

fn first_moved_ack(round: &Round, history: &History, owned: &dyn Fn(&u32) -> bool) -> Option<UnixMicros> {
    let changed = round.map_changed?;
    let owned = history.messages.iter().filter(|message| owned(&message.session));
    owned.filter_map(|message| message.acknowledged).filter(|at| *at >= changed).min()
}

fn reconnects(round: &Round, history: &History) -> Reconnects {
    let clients = history.shards.keys().filter(|session| round.has_client_at_victim(**session)).count();
    let mut first = std::collections::BTreeMap::new();
    for (session, at) in &history.reconnections {
        if round.has_client_at_victim(*session) && round.fault.contains(*at) {
            let earliest = first.entry(*session).or_insert(*at);
            *earliest = (*earliest).min(*at);
        }
    }
    let last_ms = first.values().max().map_or(0.0, |at| offset_ms(round.fault, *at));
    Reconnects { clients, returned: first.len(), last_ms }
}

fn failures(history: &History, span: Span) -> Vec<(String, usize)> {
    let mut counts = std::collections::BTreeMap::<&str, usize>::new();
    for failure in history.failures.iter().filter(|failure| span.contains(failure.at)) {
        *counts.entry(&failure.reason).or_default() += 1;
    }
    counts.into_iter().map(|(reason, count)| (reason.to_owned(), count)).collect()
}
