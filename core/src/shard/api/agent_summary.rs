//! The state of an agent, as the owner of the agent's journal reports it.

use std::collections::BTreeMap;

use crate::agent::event::{ExternalWork, Held};
use crate::agent::{AgentRefusal, Load};
use crate::codec::Row;
use crate::types::{Purpose, ReservationId, Seq, SessionId};

/// The state of an agent.
#[derive(Clone, Debug, Default, PartialEq, Row)]
pub struct AgentSummary {
    /// The last published event of the current day; 0 before the first sign-in.
    #[peer(1)]
    pub seq: Seq,
    /// The signed-in devices.
    #[peer(2)]
    pub devices: Vec<String>,
    #[peer(3)]
    pub ready: bool,
    #[peer(4)]
    pub reason: Option<String>,
    #[peer(5)]
    pub capacity: u32,
    #[peer(6)]
    pub held: BTreeMap<ReservationId, Held>,
    /// External work by name.
    #[peer(180)]
    pub work: BTreeMap<String, ExternalWork>,
}

impl AgentSummary {
    /// The weights of all reservations and external work.
    #[must_use]
    pub fn load(&self) -> Load {
        Load::of(self.held.values(), &self.work)
    }

    /// Checks whether the agent could be invited to a consult of this weight now. It reserves nothing.
    ///
    /// # Errors
    /// The agent is signed out or has no capacity.
    pub fn admits(&self, session: SessionId, weight: u32) -> Result<(), AgentRefusal> {
        if self.devices.is_empty() {
            return Err(AgentRefusal::NotSignedIn);
        }
        self.load().admit(self.capacity, session, weight, Purpose::Consult(Seq(0)))
    }
}
