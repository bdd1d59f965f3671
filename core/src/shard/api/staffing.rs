//! Who works on a session, as its summary tells staff.

use crate::codec::Row;
use crate::session::{Level, OpenConsult, Reader, Session};
use crate::types::AgentId;

/// The assigned agent and the invited colleagues.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Staffing {
    #[peer(1)]
    pub assigned: Option<AgentId>,
    #[peer(2)]
    pub consults: Vec<OpenConsult>,
}

impl Staffing {
    /// What the reader may know; nothing for a customer.
    #[must_use]
    pub fn of(session: &Session, reader: &Reader) -> Self {
        if reader.level() == Level::Customer {
            return Self::default();
        }
        let assigned = session.assigned().map(|(agent, _)| agent.clone());
        Self { assigned, consults: session.consults().to_vec() }
    }
}
