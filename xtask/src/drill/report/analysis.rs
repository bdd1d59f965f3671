//! Combines a round's fault, the load history and the node logs into per-round figures. Pure.

use holdfast_drill_analysis::impact::{Fault, Impact, Victims};

use super::long_pauses::LongPauses;
use crate::drill::observe::cpu_pressure::CpuPressure;
use crate::drill::observe::history::History;
use crate::drill::observe::logs::{EVICTION_PROPOSED_LOG, Entry, JOINED_LOG, WITHDRAWAL_LOG};
use crate::drill::observe::window::{Span, UnixMicros, delayed_ack_range_ms};
use crate::drill::scene::round::Round;

/// The impact of one round, and a timeline that explains it. Points in time are milliseconds after the start
/// of the fault.
#[derive(Debug, Clone)]
pub struct RoundAnalysis {
    pub round: Round,
    pub impact: Impact,
    /// The first acknowledgement on a victim's shard after the map changed.
    pub first_moved_ack_ms: Option<f64>,
    /// The time and reason of the first eviction proposal.
    pub first_proposal: Option<(f64, String)>,
    /// The first and last acknowledgement of a delayed message.
    pub delayed_acks_ms: Option<(f64, f64)>,
    pub long_pauses: LongPauses,
    /// When the first victim rejoined as a new incarnation.
    pub rejoined_ms: Option<f64>,
}

impl RoundAnalysis {
    pub fn of(round: &Round, history: &History, entries: &[Entry], pressure: &CpuPressure) -> Self {
        let span = Span { from: round.fault_window.from, to: round.settled_at.max(round.fault_window.to) };
        let logged = |message: &'static str| {
            entries.iter().filter(move |entry| entry.message == message && span.contains(entry.at))
        };
        let proposals: Vec<&Entry> = logged(EVICTION_PROPOSED_LOG).collect();
        let rejoin = logged(JOINED_LOG).find(|entry| round.victims.first() == Some(&entry.node));
        let fault = Fault {
            baseline: round.baseline,
            window: round.fault_window,
            victims: Victims::new(&round.victims, round.owners_before.by_shard(), &round.home_nodes),
            heartbeat_timeout_ms: round.suspect_after_ms,
            evictions: distinct_peers(&proposals) + logged(WITHDRAWAL_LOG).count(),
            has_rejoined: rejoin.is_some(),
            second_connections: round.second_connections,
        };
        let impact = Impact::measure(fault, history);
        let longest = impact.baseline_pauses.iter().copied().fold(0.0, f64::max);
        Self {
            round: round.clone(),
            first_moved_ack_ms: first_moved_ack(round, history, &impact.fault.victims)
                .map(|at| offset_ms(span, at)),
            first_proposal: proposals.first().map(|entry| (offset_ms(span, entry.at), entry.reason.clone())),
            delayed_acks_ms: delayed_ack_range_ms(&history.customer_messages, round.fault_window, longest),
            long_pauses: LongPauses::sum_over(&history.customer_messages, round.fault_window, pressure),
            rejoined_ms: rejoin.map(|entry| offset_ms(span, entry.at)),
            impact,
        }
    }

    pub fn ms_since_fault(&self, at: Option<UnixMicros>) -> Option<f64> {
        at.map(|at| offset_ms(self.round.fault_window, at))
    }
}

fn offset_ms(span: Span, at: UnixMicros) -> f64 {
    at.saturating_sub(span.from) as f64 / 1e3
}

fn distinct_peers(proposals: &[&Entry]) -> usize {
    let mut peers: Vec<&str> = proposals.iter().map(|entry| entry.evicted_peer.as_str()).collect();
    peers.sort_unstable();
    peers.dedup();
    peers.len()
}

fn first_moved_ack(round: &Round, history: &History, victims: &Victims) -> Option<UnixMicros> {
    let changed = round.map_changed_at?;
    let owned =
        history.customer_messages.iter().filter(|message| victims.owned_session(history, message.session));
    owned.filter_map(|message| message.acknowledged_at).filter(|at| *at >= changed).min()
}
