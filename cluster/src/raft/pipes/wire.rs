//! The messages between members: a greeting, then requests and replies. Each frame is a version byte and a
//! postcard value. An invalid frame closes its pipe.

use bytes::Bytes;
use openraft::raft::{TransferLeaderRequest, VoteRequest, VoteResponse};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::limits;
use crate::ownership::{Command, NodeName, Outcome, Rejection};
use crate::raft::types::{LogId, SnapshotMeta, Types, Vote};
use crate::transport::{BrokenPipe, Peer};

/// The wire format version. A frame with any other version closes the pipe.
const WIRE_VERSION: u8 = 1;

/// The first frame of every pipe. Addresses can be reassigned, so the receiver disconnects if the greeting
/// names a different member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Greeting {
    /// The cluster of the sender; none before its first join.
    pub cluster: Option<u128>,
    /// The intended member, or `None` for any member at the address.
    pub to: Option<u64>,
    pub purpose: Purpose,
}

/// What follows a greeting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Purpose {
    /// Entries and heartbeats, with replies in request order.
    Appends,
    /// One snapshot.
    Snapshot,
    /// Numbered calls, with responses in any order.
    Calls,
}

/// The header of a snapshot. The snapshot's data follows in separate frames.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SnapshotHead {
    /// The leader's vote.
    pub vote: Vote,
    pub meta: SnapshotMeta,
    /// How many bytes follow.
    pub bytes: u64,
}

/// A request for a vote. openraft's own type names the leader that transfers its leadership, which releases up
/// to 0.5.0 can neither send nor decode.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WireVoteRequest {
    pub vote: Vote,
    pub last_log_id: Option<LogId>,
    /// Whether the voter should ignore the lease of its leader.
    pub is_transfer: bool,
}

impl From<VoteRequest<Types>> for WireVoteRequest {
    fn from(VoteRequest { vote, last_log_id, leadership_transfer_from }: VoteRequest<Types>) -> Self {
        Self { vote, last_log_id, is_transfer: leadership_transfer_from.is_some() }
    }
}

/// A call.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Request {
    Vote(WireVoteRequest),
    PreVote(WireVoteRequest),
    /// A leadership transfer.
    Transfer(TransferLeaderRequest<Types>),
    Ask(LeaderRequest),
}

/// The response to a call.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Response {
    /// The response to a vote or pre-vote request.
    Vote(VoteResponse<Types>),
    /// The leadership transfer was received.
    Transfer,
    Leader(LeaderReply),
    /// The member has stopped.
    Stopped,
}

/// A request that only the leader can execute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LeaderRequest {
    /// Append a command.
    Propose(Command),
    /// Add a learner, or update a member's address.
    Admit { member: u64, peer: Peer },
    /// Make this node a voter.
    Promote(NodeName),
    /// Remove this node from the membership.
    Remove(NodeName),
    /// Transfer leadership to this node.
    Transfer(NodeName),
}

/// The result of a request to the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LeaderReply {
    /// The command was committed and applied.
    Proposed {
        /// Its log index.
        index: u64,
        reply: Result<Outcome, Rejection>,
    },
    /// The node is now a member.
    Admitted {
        /// The cluster's id.
        cluster: u128,
    },
    Done,
    /// Nothing was done. The sender should retry, using the given leader if there is one.
    Elsewhere(Option<(u64, Peer)>),
    /// The request was rejected.
    Impossible(String),
    /// The request may have been executed, or may still be.
    Unknown,
}

/// Encodes a frame, and checks its size.
pub fn encode(value: &impl Serialize) -> Result<Bytes, BrokenPipe> {
    let mut frame = vec![WIRE_VERSION];
    postcard::to_extend(value, &mut frame).map_err(|error| BrokenPipe(error.to_string()))?;
    if frame.len() > limits::FRAME_BYTES_MAX {
        return Err(BrokenPipe(format!("a frame of {} bytes", frame.len())));
    }
    Ok(frame.into())
}

/// Decodes a frame, and checks its version.
pub fn decode<T: DeserializeOwned>(frame: &[u8]) -> Result<T, BrokenPipe> {
    match frame.split_first() {
        Some((&WIRE_VERSION, body)) => {
            postcard::from_bytes(body).map_err(|error| BrokenPipe(error.to_string()))
        }
        Some((version, _)) => Err(BrokenPipe(format!("a frame of version {version}"))),
        None => Err(BrokenPipe("an empty frame".to_owned())),
    }
}
