//! A member's status, for operators and metrics.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use super::Cluster;
use super::propose::ProposeError;
use crate::ownership::{NodeName, Outcome};

/// A snapshot of a member's state and counters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    pub member_id: u64,
    pub term: u64,
    /// The leader, as far as this member knows.
    pub leader: Option<NodeName>,
    pub is_leader: bool,
    pub is_voter: bool,
    pub voters: Vec<NodeName>,
    /// Whether a change of voters is in progress. Until it ends, commits may also need a majority of the
    /// old voters.
    pub is_changing_voters: bool,
    pub learners: Vec<NodeName>,
    pub last_log_index: u64,
    pub committed_index: u64,
    pub applied_index: u64,
    pub snapshot_index: u64,
    /// How many entries each other member lacks; known to the leader only.
    pub lag: BTreeMap<NodeName, u64>,
    /// Milliseconds since a quorum last responded; known to the leader only.
    pub quorum_silent_ms: Option<u64>,
    /// This node's proposals with a definite result, including rejections.
    pub proposals_decided: u64,
    pub proposals_rejected: u64,
    pub proposals_unknown: u64,
    /// Proposals that reached no leader.
    pub proposals_unsent: u64,
    /// Proposals that were not sent because too many were pending.
    pub proposals_busy: u64,
    /// The fatal error, such as a disk failure, that stopped the member. The member must then be restarted.
    pub fatal_error: Option<String>,
}

#[derive(Debug, Default)]
pub(super) struct ProposalCounters {
    decided: AtomicU64,
    rejected: AtomicU64,
    unknown: AtomicU64,
    unsent: AtomicU64,
    pub(super) busy: AtomicU64,
}

impl ProposalCounters {
    pub(super) fn increment(counter: &AtomicU64) {
        counter.fetch_add(1, Relaxed);
    }

    pub(super) fn count(&self, outcome: &Result<Outcome, ProposeError>) {
        match outcome {
            Ok(_) => Self::increment(&self.decided),
            Err(ProposeError::Rejected(_)) => {
                Self::increment(&self.decided);
                Self::increment(&self.rejected);
            }
            Err(ProposeError::Unknown) => Self::increment(&self.unknown),
            Err(ProposeError::NoLeader) => Self::increment(&self.unsent),
            Err(ProposeError::Busy) => Self::increment(&self.busy),
        }
    }
}

impl Cluster {
    /// This member's current status.
    #[must_use]
    pub fn status(&self) -> Status {
        let members = self.core.members();
        let named = |votes: bool| {
            let of = members.iter().filter(move |member| member.is_voter == votes);
            of.filter_map(|member| member.peer.name.clone()).collect()
        };
        let lags = members.iter().filter(|member| member.id != self.core.member_id());
        let lag = lags.filter_map(|member| member.peer.name.clone().zip(member.lag)).collect();
        let leader = self.core.leader();
        let me = self.core.member_id();
        Status {
            is_leader: leader.as_ref().is_some_and(|(id, _)| *id == me),
            leader: leader.and_then(|(_, peer)| peer.name),
            is_voter: members.iter().any(|member| member.id == me && member.is_voter),
            voters: named(true),
            learners: named(false),
            lag,
            applied_index: self.map().applied_index,
            proposals_decided: self.counters.decided.load(Relaxed),
            proposals_rejected: self.counters.rejected.load(Relaxed),
            proposals_unknown: self.counters.unknown.load(Relaxed),
            proposals_unsent: self.counters.unsent.load(Relaxed),
            proposals_busy: self.counters.busy.load(Relaxed),
            ..self.core.status()
        }
    }
}
