//! The trait for the replicated map of shard owners. The server implements the trait with Raft
//! (`holdfast-cluster`). Tests and simulations have their own implementations.

use std::sync::Arc;

pub use holdfast_ownership::View;
use holdfast_ownership::{Command, Outcome};
use holdfast_runtime::watch;

use crate::BoxFuture;

/// The outcome of a proposal is unknown. Proposals are idempotent, so a retry is safe.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the ownership map did not respond: {0}")]
pub struct ProposalUnknown(pub String);

/// The replicated log of changes to the ownership map.
pub trait OwnershipLog: Send + Sync + 'static {
    /// The latest map that this node knows.
    fn view(&self) -> Arc<View>;

    /// Subscribes to a counter that grows with every change of the map.
    fn changed(&self) -> watch::Receiver<u64>;

    /// Proposes a change. If the command is rejected, the map stays unchanged, and the rejection is returned
    /// as an `Outcome`, not as an error.
    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>>;

    /// Whether this node has lost contact with the Raft quorum. Such a node cannot commit proposals. Defaults
    /// to `false`.
    fn lacks_quorum(&self) -> bool {
        false
    }

    /// The percentage of its peers' recent packets that this node lost.
    fn loss_percent(&self) -> u32 {
        0
    }
}
