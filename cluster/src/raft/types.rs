//! openraft's type configuration, and aliases for its types.

use serde::{Deserialize, Serialize};

use super::machine::StateMachine;
use crate::ownership::{Command, Outcome, Rejection};
use crate::transport::Peer;

openraft::declare_raft_types!(
    /// Entries are commands of the map, and member ids are random numbers.
    pub Types:
        D = Command,
        R = ApplyResult,
        NodeId = u64,
        Node = Peer,
);

/// The result of applying an entry, or `None` if it is not a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplyResult(pub Option<Result<Outcome, Rejection>>);

/// The running member.
pub type Raft = openraft::Raft<Types, StateMachine>;
/// An entry of the log.
pub type Entry = openraft::alias::EntryOf<Types>;
/// An entry's leader and index.
pub type LogId = openraft::alias::LogIdOf<Types>;
/// A vote.
pub type Vote = openraft::alias::VoteOf<Types>;
/// The voters and learners, and the id of the entry that set them.
pub type StoredMembership = openraft::alias::StoredMembershipOf<Types>;
/// A snapshot's last log id and membership.
pub type SnapshotMeta = openraft::alias::SnapshotMetaOf<Types>;
/// A snapshot with its bytes.
pub type Snapshot = openraft::alias::SnapshotOf<Types, Vec<u8>>;
