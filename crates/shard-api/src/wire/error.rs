//! The errors that one node returns to another. A rejection keeps all its details.

use holdfast_base::codec::{Decoded, Keys, Peer, Row, nested};
use holdfast_base::types::Seq;
use holdfast_domain::session::Rejection;
use holdfast_store::journal::Epoch;

use super::{Fields, KIND_KEY, Writer};
use crate::RequestError;

/// Why a request to another node failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeerError {
    /// An error for the client.
    #[error(transparent)]
    Rejected(#[from] RequestError),
    /// The node does not own the shard in the newest epoch that it knows. The caller retries at the owner
    /// with the same id, because the request may have been stored before the node lost the shard.
    #[error("this node does not own it in epoch {}", .epoch.0)]
    NotOwner { epoch: Epoch },
    /// The caller has seen more events than this node has published, and retries at the current owner.
    #[error("this node has published only up to {seq}")]
    Stale { seq: Seq },
}

/// For a caller that has no time left to retry.
impl From<PeerError> for RequestError {
    fn from(error: PeerError) -> Self {
        match error {
            PeerError::Rejected(error) => error,
            PeerError::NotOwner { .. } => Self::Unknown,
            PeerError::Stale { seq } => Self::Rejected(Rejection::StaleOwner { known_seq: seq }),
        }
    }
}

nested!(Peer: PeerError);

/// Adds the kinds 9 and 10 to those of [`RequestError`].
impl Row<Peer> for PeerError {
    const KEYS: Keys = RequestError::KEYS.union(Keys::of(&[4, 5]));

    fn write(&self, row: &mut Writer<'_>) {
        match self {
            Self::Rejected(error) => row.flatten(error),
            Self::NotOwner { epoch } => {
                row.u64(KIND_KEY, 9);
                row.put(4, epoch);
            }
            Self::Stale { seq } => {
                row.u64(KIND_KEY, 10);
                row.put(5, seq);
            }
        }
    }

    fn read(row: &Fields<'_>) -> Decoded<Self> {
        Ok(match row.get::<u64>(KIND_KEY)? {
            9 => Self::NotOwner { epoch: row.get(4)? },
            10 => Self::Stale { seq: row.get(5)? },
            _ => Self::Rejected(row.flatten()?),
        })
    }
}
