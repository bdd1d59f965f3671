//! The act of taking a conversation without an offer.

use crate::codec::{Row, not_redacted};
use crate::types::{AgentId, ReservationId, Time};

/// A request to assign a conversation at once: a pull, a takeover or a warm transfer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Pull {
    /// The agent who the caller believes has the conversation.
    #[peer(1)]
    pub from: Option<AgentId>,
    /// The colleague who gets it in a warm transfer. Otherwise the caller gets it.
    #[peer(2)]
    pub to: Option<AgentId>,
    /// Without a reservation, the session only checks the request.
    #[peer(3)]
    pub reservation: Option<PullReservation>,
}

/// The capacity that an agent's journal holds for a pull.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct PullReservation {
    #[peer(1)]
    pub id: ReservationId,
    /// The session rejects the pull from this time on.
    #[peer(2)]
    pub deadline: Time,
}

not_redacted!(Pull);
