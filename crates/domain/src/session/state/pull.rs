//! What a session remembers of a transfer to a flow step.

use holdfast_base::codec::Row;
use holdfast_base::types::AgentId;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct PullState {
    /// The agent whom the next `queue` step prefers.
    #[store(1)]
    pub(crate) return_to: Option<AgentId>,
}
