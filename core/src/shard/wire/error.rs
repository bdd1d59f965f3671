//! Why there is no result: what the router says, and what only one node says to another. Never loses a refusal's content.

use super::parts::refusal::{get_agent_refusal, get_refusal, put_agent_refusal, put_refusal};
use crate::session::Refusal;
use crate::shard::api::RequestError;
use crate::store::codec::fields::{DecodeError, Fields, Writer};
use crate::store::journal::Epoch;
use crate::types::Seq;

const KIND: u64 = 1;
const REFUSAL: u64 = 2;
const RETRY_MS: u64 = 3;
const EPOCH: u64 = 4;
const SEQ: u64 = 5;

/// Why another node has no result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeerError {
    /// The owner's router says so; so does the edge's.
    #[error(transparent)]
    Refused(#[from] RequestError),
    /// Not, not yet or no longer the owner: look at the map and ask again under the same id. What was asked may be stored all
    /// the same, if the node lost the shard meanwhile.
    #[error("this node does not own it in epoch {}", .epoch.0)]
    NotOwner {
        /// The newest epoch of the shard that the node knows.
        epoch: Epoch,
    },
    /// The edge has seen more of the session than this node has published: look at the map and ask again.
    #[error("this node has published only up to {seq}")]
    Stale {
        /// What it has published.
        seq: Seq,
    },
}

/// For an edge that has run out of time to ask again.
impl From<PeerError> for RequestError {
    fn from(why: PeerError) -> Self {
        match why {
            PeerError::Refused(error) => error,
            PeerError::NotOwner { .. } => Self::Unknown,
            PeerError::Stale { seq } => Self::Refused(Refusal::Stale { known: seq }),
        }
    }
}

/// Writes it as a row.
pub fn put_why(row: &mut Writer<'_>, why: &PeerError) {
    row.u64(KIND, kind(why));
    match why {
        PeerError::Refused(RequestError::Refused(refusal)) => {
            row.nested(REFUSAL, |row| put_refusal(row, refusal))
        }
        PeerError::Refused(RequestError::AgentRefused(refusal)) => {
            row.nested(REFUSAL, |row| put_agent_refusal(row, *refusal));
        }
        PeerError::Refused(RequestError::Busy { retry_ms }) => row.u64(RETRY_MS, *retry_ms),
        PeerError::NotOwner { epoch } => row.u64(EPOCH, epoch.0),
        PeerError::Stale { seq } => row.u64(SEQ, seq.0),
        PeerError::Refused(_) => {}
    }
}

const fn kind(why: &PeerError) -> u64 {
    match why {
        PeerError::Refused(RequestError::Refused(_)) => 1,
        PeerError::Refused(RequestError::AgentRefused(_)) => 2,
        PeerError::Refused(RequestError::Unknown) => 3,
        PeerError::Refused(RequestError::Busy { .. }) => 4,
        PeerError::Refused(RequestError::Full) => 5,
        PeerError::Refused(RequestError::Behind) => 6,
        PeerError::Refused(RequestError::Quarantined) => 7,
        PeerError::Refused(RequestError::Closing) => 8,
        PeerError::NotOwner { .. } => 9,
        PeerError::Stale { .. } => 10,
    }
}

/// Reads what [`put_why`] wrote.
///
/// # Errors
/// A refusal of a later release, or a damaged row.
pub fn get_why(row: &Fields<'_>) -> Result<PeerError, DecodeError> {
    Ok(PeerError::Refused(match row.u64(KIND)? {
        1 => RequestError::Refused(get_refusal(&row.nested(REFUSAL)?)?),
        2 => RequestError::AgentRefused(get_agent_refusal(&row.nested(REFUSAL)?)?),
        3 => RequestError::Unknown,
        4 => RequestError::Busy { retry_ms: row.u64(RETRY_MS)? },
        5 => RequestError::Full,
        6 => RequestError::Behind,
        7 => RequestError::Quarantined,
        8 => RequestError::Closing,
        9 => return Ok(PeerError::NotOwner { epoch: Epoch(row.u64(EPOCH)?) }),
        10 => return Ok(PeerError::Stale { seq: Seq(row.u64(SEQ)?) }),
        value => return Err(DecodeError::Unknown { field: KIND, value }),
    }))
}
