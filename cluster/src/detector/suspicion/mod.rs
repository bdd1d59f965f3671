//! Decides which incarnations are suspected, as a pure function of heartbeats, link changes and ticks. It
//! evicts no node itself, and withdraws a suspicion when heartbeats resume.
//!
//! A peer is suspected *immediately* if its link was up, and now its port is closed or its host unreachable.
//!
//! It is suspected *after a timeout* of [`limits::HEARTBEAT_TIMEOUT_MIN`], or [`limits::TIMEOUT_GAP_FACTOR`] times the p99 of its
//! recent heartbeat gaps if that is longer. A suspicion is a *false alarm* if heartbeats resume within the
//! longest possible timeout. Each false alarm doubles the peer's timeout, up to a limit. Time during which
//! this node itself was stalled does not count.
//!
//! A token bucket limits how often timeouts cause a suspicion, so that an overload does not move all work to
//! a few nodes. The outage of a whole zone costs one token. Neither history nor an empty bucket delays a
//! suspicion beyond [`limits::HEARTBEAT_TIMEOUT_MAX`].

mod subject;
#[cfg(test)]
mod tests;
mod tokens;
mod zones;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::limits;
use crate::link::{LinkState, PeerId};

use subject::WatchedPeer;
use tokens::EvictionBudget;
use zones::Zones;

/// The minimum heartbeat timeout in round trips. It gives TCP time to retransmit several times.
const TIMEOUT_ROUND_TRIPS: u32 = 25;

/// A point in time, as the duration since the detector began.
pub type Moment = Duration;

/// Why an incarnation should be evicted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SuspicionReason {
    PortClosed,
    Unreachable,
    TimedOut,
    /// It has sent no heartbeat since this node learned of it.
    NoHeartbeat,
}

impl SuspicionReason {
    /// The label in logs and metrics.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::PortClosed => "port_closed",
            Self::Unreachable => "unreachable",
            Self::TimedOut => "silent",
            Self::NoHeartbeat => "never_heard",
        }
    }
}

/// What the detector found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    Evict {
        peer: PeerId,
        reason: SuspicionReason,
    },
    /// The peer is alive, and no longer needs to be evicted.
    Withdraw {
        peer: PeerId,
    },
}

#[derive(Clone, Copy, Debug)]
struct FalseAlarms {
    count: u32,
    last_at: Moment,
}

/// The detector's state.
#[derive(Debug, Default)]
pub struct DetectorState {
    peers: BTreeMap<u64, WatchedPeer>,
    /// Suspects that are no longer watched, each with a deadline. A heartbeat that arrives by then means that
    /// the suspicion was a false alarm.
    evicted_suspects: BTreeMap<u64, (Arc<str>, Moment)>,
    unwatched_links_up: BTreeSet<u64>,
    false_alarms: BTreeMap<Arc<str>, FalseAlarms>,
    budget: EvictionBudget,
    zones: Zones,
    round_trip: Duration,
    last_active: Moment,
    total_stall: Duration,
    longest_gap: Duration,
    longest_stall: Duration,
}

impl DetectorState {
    /// Creates a detector without peers.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Replaces the watched peers by those that are up in the map, ignoring incarnation 0. The list is empty
    /// if this node itself is not up.
    pub fn set_peers(&mut self, peers: &[PeerId], now: Moment) {
        let wanted = |incarnation: &u64| peers.iter().any(|peer| peer.incarnation == *incarnation);
        let gone: Vec<WatchedPeer> =
            self.peers.extract_if(.., |key, _| !wanted(key)).map(|(_, gone)| gone).collect();
        for watched in gone {
            if watched.is_linked() {
                // Remember that the link is up. If this node was evicted, it watches the same peers after it
                // rejoins, but their links are not reported again.
                self.remember_link_up(watched.peer.incarnation);
            }
            match watched.suspicion {
                // An empty list means that this node itself was evicted. Its suspicion evicted no peer, so
                // the token is refunded.
                Some(_) if peers.is_empty() => self.budget.refund(watched.eviction_token),
                // A longer timeout would not have prevented this eviction, so it is not a false alarm even if
                // the process restarts quickly.
                Some(SuspicionReason::PortClosed) | None => {}
                Some(
                    SuspicionReason::Unreachable | SuspicionReason::TimedOut | SuspicionReason::NoHeartbeat,
                ) => {
                    let until = watched.latest_deadline();
                    self.evicted_suspects.insert(watched.peer.incarnation, (watched.peer.name, until));
                }
            }
        }
        while self.evicted_suspects.len() > limits::HISTORY_ENTRIES_MAX {
            self.evicted_suspects.pop_first();
        }
        let (since, min_timeout) = (self.running_time(now), self.min_timeout());
        for peer in peers.iter().filter(|peer| peer.incarnation != 0).take(limits::WATCHED_PEERS_MAX) {
            let was_up = self.unwatched_links_up.remove(&peer.incarnation);
            let fresh = || WatchedPeer::new(peer.clone(), since, was_up, min_timeout);
            self.peers.entry(peer.incarnation).or_insert_with(fresh);
        }
    }

    /// Sets the round-trip time for the peers that are added from now on.
    pub(super) fn set_round_trip(&mut self, round_trip: Duration) {
        self.round_trip = round_trip;
    }

    fn min_timeout(&self) -> Duration {
        (self.round_trip * TIMEOUT_ROUND_TRIPS)
            .clamp(limits::HEARTBEAT_TIMEOUT_MIN, limits::HEARTBEAT_TIMEOUT_MAX)
    }

    /// Sets the zone of every node by name, including this one's.
    pub(super) fn set_zones(&mut self, own_name: &str, zones: BTreeMap<String, String>) {
        self.zones.set(own_name, zones);
    }

    /// Records a heartbeat.
    pub fn on_heartbeat(&mut self, peer: &PeerId, now: Moment) -> Option<Finding> {
        self.record_stall(now);
        let now = self.running_time(now);
        let Some(watched) = self.peers.get_mut(&peer.incarnation) else {
            // The peer was evicted, but is alive.
            let (name, _) =
                self.evicted_suspects.remove(&peer.incarnation).filter(|(_, until)| now <= *until)?;
            self.record_false_alarm(name, now);
            return None;
        };
        let is_false_alarm = watched.suspicion.is_some() && now <= watched.latest_deadline();
        self.longest_gap = self.longest_gap.max(watched.record_beat(now));
        if watched.may_be_stale_beat(now) {
            return None;
        }
        watched.suspicion.take()?;
        let peer = watched.peer.clone();
        self.budget.refund(watched.eviction_token.take());
        if is_false_alarm {
            self.record_false_alarm(Arc::clone(&peer.name), now);
        }
        Some(Finding::Withdraw { peer })
    }

    /// Records a change of the link to a peer.
    pub fn on_link_change(&mut self, peer: &PeerId, state: LinkState, now: Moment) -> Option<Finding> {
        let now = self.running_time(now);
        let Some(watched) = self.peers.get_mut(&peer.incarnation) else {
            self.on_unwatched_link_change(peer.incarnation, state);
            return None;
        };
        let reason = watched.on_link_change(state, now)?;
        watched.suspicion.is_none().then(|| watched.mark_suspected(reason))
    }

    fn on_unwatched_link_change(&mut self, incarnation: u64, state: LinkState) {
        if state == LinkState::Connected {
            self.remember_link_up(incarnation);
        } else {
            self.unwatched_links_up.remove(&incarnation);
        }
    }

    fn remember_link_up(&mut self, incarnation: u64) {
        self.unwatched_links_up.insert(incarnation);
        while self.unwatched_links_up.len() > limits::HISTORY_ENTRIES_MAX {
            self.unwatched_links_up.pop_first();
        }
    }

    /// Checks all peers for timeouts; call it every [`limits::TICK_INTERVAL`].
    pub fn tick(&mut self, now: Moment) -> Vec<Finding> {
        self.record_stall(now);
        let now = self.running_time(now);
        self.false_alarms
            .retain(|_, false_alarm| now.saturating_sub(false_alarm.last_at) < limits::FALSE_ALARM_TTL);
        self.budget.refill(self.peers.len(), now);
        let mut overdue = Vec::new();
        for watched in self.peers.values().filter(|watched| watched.suspicion.is_none()) {
            let false_alarms =
                self.false_alarms.get(&watched.peer.name).map_or(0, |false_alarm| false_alarm.count);
            self.longest_gap = self.longest_gap.max(watched.silence(now));
            let Some(reason) = watched.timeout_reason(now, false_alarms) else { continue };
            overdue.push((watched.peer.incarnation, reason));
        }
        overdue
            .into_iter()
            .filter_map(|(incarnation, reason)| self.suspect_within_budget(incarnation, reason, now))
            .collect()
    }

    fn suspect_within_budget(
        &mut self,
        incarnation: u64,
        reason: SuspicionReason,
        now: Moment,
    ) -> Option<Finding> {
        let is_covered = self.zones.is_outage_charged(self.peers.get(&incarnation)?, &self.peers);
        let watched = self.peers.get_mut(&incarnation)?;
        if !is_covered && now.saturating_sub(watched.silent_since()) <= limits::HEARTBEAT_TIMEOUT_MAX {
            watched.eviction_token = Some(self.budget.take()?);
            self.zones.charge(watched, now);
        }
        Some(watched.mark_suspected(reason))
    }

    /// The current suspects, by incarnation.
    #[must_use]
    pub fn suspects(&self) -> BTreeMap<u64, (PeerId, SuspicionReason)> {
        let suspected = |watched: &WatchedPeer| Some((watched.peer.clone(), watched.suspicion?));
        self.peers.iter().filter_map(|(key, watched)| Some((*key, suspected(watched)?))).collect()
    }

    /// The longest heartbeat gap and the longest stall of this node since the last call.
    pub fn take_longest_gap_and_stall(&mut self) -> (Duration, Duration) {
        (std::mem::take(&mut self.longest_gap), std::mem::take(&mut self.longest_stall))
    }

    /// The percentage of packets that this node loses: the lower median over its peers, so that one lossy peer
    /// does not count.
    #[must_use]
    pub fn loss_percent(&self, now: Moment) -> u32 {
        let now = self.running_time(now);
        let mut each: Vec<u32> = self.peers.values().map(|watched| watched.losses.percent(now)).collect();
        each.sort_unstable();
        each.get(each.len().saturating_sub(1) / 2).copied().unwrap_or(0)
    }

    /// The longest current timeout of any peer.
    #[must_use]
    pub fn longest_timeout(&self) -> Duration {
        let false_alarms =
            |name: &Arc<str>| self.false_alarms.get(name).map_or(0, |false_alarm| false_alarm.count);
        let each = self.peers.values().map(|watched| watched.timeout(false_alarms(&watched.peer.name)));
        each.max().unwrap_or(self.min_timeout())
    }

    /// Records a stall of this node if much more than one tick interval has passed since the last call.
    fn record_stall(&mut self, now: Moment) {
        let late = now.saturating_sub(self.last_active);
        self.last_active = self.last_active.max(now);
        if late > limits::STALL_THRESHOLD {
            let stall = late.saturating_sub(limits::TICK_INTERVAL);
            self.total_stall += stall;
            self.longest_stall = self.longest_stall.max(stall);
        }
    }

    /// `now`, excluding this node's stalls.
    const fn running_time(&self, now: Moment) -> Moment {
        now.saturating_sub(self.total_stall)
    }

    fn record_false_alarm(&mut self, name: Arc<str>, now: Moment) {
        let false_alarm = self.false_alarms.entry(name).or_insert(FalseAlarms { count: 0, last_at: now });
        *false_alarm =
            FalseAlarms { count: (false_alarm.count + 1).min(limits::TIMEOUT_DOUBLINGS_MAX), last_at: now };
        while self.false_alarms.len() > limits::HISTORY_ENTRIES_MAX {
            self.false_alarms.pop_first();
        }
    }
}
