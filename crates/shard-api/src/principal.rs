//! What a [`Principal`] says about its caller.

use holdfast_base::types::{AgentId, PartyId};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::event::Actor;

use crate::Principal;

impl Principal {
    /// A caller without roles or units.
    #[must_use]
    pub const fn from_actor(by: Actor) -> Self {
        Self::in_units(by, Vec::new())
    }

    /// A caller without roles.
    #[must_use]
    pub const fn in_units(by: Actor, units: Vec<String>) -> Self {
        Self { by, roles: Vec::new(), units, is_in_background: false }
    }

    /// A customer whose client follows the conversation without showing it, as a closed widget does. They
    /// are still notified of the messages that it receives.
    #[must_use]
    pub fn in_background(party: PartyId) -> Self {
        Self { by: Actor::Party(party), roles: Vec::new(), units: Vec::new(), is_in_background: true }
    }

    /// Whether the caller may read what supervisors may.
    #[must_use]
    pub fn is_supervisor(&self) -> bool {
        self.roles.contains(&StaffRole::Supervisor) || self.roles.contains(&StaffRole::Admin)
    }

    /// The account, unless it reads as a supervisor.
    #[must_use]
    pub fn non_supervisor_agent(&self) -> Option<&AgentId> {
        let Actor::Staff(agent) = &self.by else { return None };
        (!self.is_supervisor()).then_some(agent)
    }
}
