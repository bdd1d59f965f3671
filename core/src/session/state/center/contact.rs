//! What a session knows about its contact.

use crate::codec::Row;
use crate::session::event::Identified;
use crate::types::AgentId;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ContactState {
    /// The contact directory's latest result.
    #[store(1)]
    pub(crate) link: Option<Box<Identified>>,
    /// The human agent who was assigned last.
    #[store(2)]
    pub(crate) last_agent: Option<AgentId>,
}
