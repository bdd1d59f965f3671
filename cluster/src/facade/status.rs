//! A member's status, for operators and metrics.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use super::Cluster;
use super::propose::ProposeError;
use crate::ownership::{Answer, NodeName};

/// A snapshot of a member's state and counters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The member's id.
    pub member: u64,
    /// The current Raft term.
    pub term: u64,
    /// The leader, as far as this member knows.
    pub leader: Option<NodeName>,
    /// Whether this member is the leader.
    pub leads: bool,
    /// Whether this member votes.
    pub votes: bool,
    pub voters: Vec<NodeName>,
    /// Whether a change of voters is in progress. Until it ends, commits may also need a majority of the
    /// old voters.
    pub changing: bool,
    /// The nodes that receive the log without voting.
    pub learners: Vec<NodeName>,
    /// The last entry of its log.
    pub last_log: u64,
    /// The last entry that it knows to be committed.
    pub committed: u64,
    /// The last entry applied to its map.
    pub applied: u64,
    /// The last entry included in its snapshot.
    pub snapshot: u64,
    /// How many entries each other member lacks; known to the leader only.
    pub lag: BTreeMap<NodeName, u64>,
    /// Milliseconds since a quorum last responded; known to the leader only.
    pub quorum_silent_ms: Option<u64>,
    /// This node's proposals with a definite result, including rejections.
    pub proposals_answered: u64,
    /// Proposals that the map rejected.
    pub proposals_refused: u64,
    /// Proposals with an unknown outcome.
    pub proposals_unknown: u64,
    /// Proposals that reached no leader.
    pub proposals_unsent: u64,
    /// Proposals that were not sent because too many were pending.
    pub proposals_busy: u64,
    /// The fatal error, such as a disk failure, that stopped the member. The member must then be restarted.
    pub failed: Option<String>,
}

/// Counts of proposals.
#[derive(Debug, Default)]
pub(super) struct Counters {
    answered: AtomicU64,
    refused: AtomicU64,
    unknown: AtomicU64,
    unsent: AtomicU64,
    pub(super) busy: AtomicU64,
}

impl Counters {
    pub(super) fn add(counter: &AtomicU64) {
        counter.fetch_add(1, Relaxed);
    }

    pub(super) fn count(&self, outcome: &Result<Answer, ProposeError>) {
        match outcome {
            Ok(_) => Self::add(&self.answered),
            Err(ProposeError::Rejected(_)) => {
                Self::add(&self.answered);
                Self::add(&self.refused);
            }
            Err(ProposeError::Unknown) => Self::add(&self.unknown),
            Err(ProposeError::NoLeader) => Self::add(&self.unsent),
            Err(ProposeError::Busy) => Self::add(&self.busy),
        }
    }
}

impl Cluster {
    /// This member's current status.
    #[must_use]
    pub fn status(&self) -> Status {
        let members = self.core.members();
        let named = |votes: bool| {
            let of = members.iter().filter(move |member| member.votes == votes);
            of.filter_map(|member| member.peer.name.clone()).collect()
        };
        let lags = members.iter().filter(|member| member.id != self.core.me());
        let lag = lags.filter_map(|member| member.peer.name.clone().zip(member.lag)).collect();
        let leader = self.core.leader();
        let me = self.core.me();
        Status {
            leads: leader.as_ref().is_some_and(|(id, _)| *id == me),
            leader: leader.and_then(|(_, peer)| peer.name),
            votes: members.iter().any(|member| member.id == me && member.votes),
            voters: named(true),
            learners: named(false),
            lag,
            applied: self.map().applied,
            proposals_answered: self.counters.answered.load(Relaxed),
            proposals_refused: self.counters.refused.load(Relaxed),
            proposals_unknown: self.counters.unknown.load(Relaxed),
            proposals_unsent: self.counters.unsent.load(Relaxed),
            proposals_busy: self.counters.busy.load(Relaxed),
            ..self.core.status()
        }
    }
}
