//! The act of taking a conversation without an offer.

use holdfast_base::codec::{Row, not_redacted};
use holdfast_base::types::{AgentId, ReservationId, Time};

use crate::session::event::{Consult, Correction, StartOnChannel, TransferTo};
use crate::session::input::Act;

/// A request to assign a conversation at once: a pull, a takeover or a warm transfer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct Pull {
    /// The agent who the caller believes has the conversation.
    #[peer(1)]
    pub expected_agent: Option<AgentId>,
    /// The colleague who gets it in a warm transfer. Otherwise the caller gets it.
    #[peer(2)]
    pub transfer_to: Option<AgentId>,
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

/// The capacity that a valid request needs from an agent's journal.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct CapacityDemand {
    #[peer(1)]
    pub agent: AgentId,
    /// The conversation's queue, which the agent need not serve.
    #[peer(2)]
    pub queue: String,
    #[peer(3)]
    pub weight: u32,
    /// By how many conversations the agent's capacity may be exceeded.
    #[peer(4)]
    pub overload_allowance: u32,
}

not_redacted!(Pull, PullReservation);

impl Act {
    /// Whether the session may reply to this act with a [`CapacityDemand`].
    #[must_use]
    pub const fn may_need_capacity(&self) -> bool {
        matches!(
            self,
            Self::Pull(_)
                | Self::Consult(_)
                | Self::StartOnChannel(_)
                | Self::Correct(Correction::Reopen { .. })
                | Self::Transfer { target: TransferTo::Agent(_) }
        )
    }

    /// The act to send once its [`CapacityDemand`] is met. A consult needs no reservation.
    #[must_use]
    pub fn with_capacity(self, reservation: Option<PullReservation>) -> Self {
        match self {
            Self::Pull(pull) => Self::Pull(Pull { reservation, ..pull }),
            Self::Transfer { target: TransferTo::Agent(to) } => {
                Self::Pull(Pull { expected_agent: None, transfer_to: Some(to), reservation })
            }
            Self::Consult(consult) => Self::Consult(Consult { is_agent_available: true, ..consult }),
            Self::StartOnChannel(start) => {
                Self::StartOnChannel(Box::new(StartOnChannel { reservation, ..*start }))
            }
            Self::Correct(Correction::Reopen { mut start, tags }) => {
                start.reservation = reservation;
                Self::Correct(Correction::Reopen { start, tags })
            }
            other => other,
        }
    }
}
