//! The port to the agreement on the map. The real one is the crate `holdfast-cluster`; tests and simulations have others.

use std::sync::Arc;

pub use holdfast_ownership::View;
use holdfast_ownership::{Answer, Command};

use crate::api::Wait;
use crate::runtime::watch;

/// The outcome of a proposal is not known; proposing it again adds nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the ownership map did not respond: {0}")]
pub struct ProposalUnknown(pub String);

/// The agreement on the map.
pub trait OwnershipLog: Send + Sync + 'static {
    /// The map, as new as this node knows it.
    fn view(&self) -> Arc<View>;

    /// Sees a number that grows with every change of the map.
    fn changed(&self) -> watch::Receiver<u64>;

    /// Proposes a change. What the map refuses is an answer that changes nothing.
    fn propose(&self, command: Command) -> Wait<Result<Answer, ProposalUnknown>>;

    /// Whether this node hears no majority of those who vote, so that nothing it proposes is agreed on. Whoever cannot tell says no.
    fn is_alone(&self) -> bool {
        false
    }
}
