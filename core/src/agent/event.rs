//! The events and inputs of an agent's working day, and their field numbers (see [`crate::codec`]). A stored
//! field number has one meaning across all kinds.

use std::collections::BTreeMap;

use crate::codec::{Redacted, Row};
use crate::session::event::{ReservationCommand, UnknownEvent};
use crate::session::input::ReservationReply;
use crate::types::{AgentId, MessageId, ReservationId, Seq, SessionId, Time};

/// One entry of an agent's journal, which lasts from the first sign-in to the last sign-out, 24 hours at
/// most.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentEvent {
    /// Position, counted from 1 without gaps.
    pub seq: Seq,
    /// The later of the owner's clock and the previous event's time.
    pub at: Time,
    /// The id of the request that caused it; set only on the request's first event.
    pub id: Option<MessageId>,
    pub what: AgentEventKind,
}

/// The payload of an event. The reserved keys hold the other fields of [`AgentEvent`].
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 1, reserved(2, 3))]
pub enum AgentEventKind {
    /// Always event 1, with the reservations that the previous journal still held.
    #[store(1)]
    Opened { #[store(10)] agent: AgentId, #[store(11)] #[show] held: BTreeMap<ReservationId, Held> },
    /// A device signed in, with the agent's configured capacity and queues.
    #[store(2)]
    SignedIn {
        #[store(12)] #[show] device: String,
        #[store(13)] capacity: u32,
        #[store(14)] #[show] queues: Vec<String>,
    },
    /// A device signed out or, if `absent`, was not seen for too long.
    #[store(3)]
    SignedOut { #[store(12)] #[show] device: String, #[store(15)] absent: bool },
    /// The agent became ready for offers or not ready, with a reason of up to 64 characters.
    #[store(4)]
    State { #[store(16)] ready: bool, #[store(17)] reason: Option<String> },
    /// Capacity was reserved for a session until the offer's deadline.
    #[store(5)]
    Reserved {
        #[store(18)] reservation: ReservationId,
        #[store(19)] session: SessionId,
        #[store(20)] #[show] queue: String,
        #[store(21)] deadline: Time,
    },
    /// The session confirmed the reservation and made the offer.
    #[store(6)]
    Offered { #[store(18)] reservation: ReservationId },
    /// The offer was accepted.
    #[store(7)]
    Engaged { #[store(18)] reservation: ReservationId },
    #[store(8)]
    Released { #[store(18)] reservation: ReservationId, #[store(22)] why: ReleaseWhy },
    /// The working day ended. The journal is archived, and the next one starts with `held`.
    #[store(9)]
    Ended { #[store(11)] #[show] held: BTreeMap<ReservationId, Held> },
    /// An event of a newer release. It does not affect the state.
    #[store(0, skip)]
    Unknown(UnknownEvent),
}

/// A reservation in an agent's journal. Key 1 holds its id, and checkpoints add key 6.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Held {
    #[row(2)]
    pub session: SessionId,
    #[row(3)]
    pub queue: String,
    /// When the offer expires.
    #[row(4)]
    pub deadline: Time,
    #[row(5)]
    pub stage: Stage,
}

/// The stage of a reservation.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum Stage {
    /// The session has not replied yet.
    #[row(0)] Reserved,
    #[row(1)] Offered,
    /// The offer was accepted.
    #[row(2)] Engaged,
}

/// Why a reservation was released.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ReleaseWhy {
    /// The session released it.
    #[store(0)] Session,
    /// The session denied it.
    #[store(1)] Denied,
}

/// An input of the agent's state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentInput {
    /// A request from the agent or an admin.
    Request { id: MessageId, act: AgentAct },
    /// The matchmaker's proposal. It is rejected if the agent is not ready or has no capacity.
    Reserve { reservation: ReservationId, session: SessionId, queue: String, deadline: Time },
    /// A session's command.
    Errand { reservation: ReservationId, errand: ReservationCommand },
    /// A session's reply.
    Told { reservation: ReservationId, answer: ReservationReply },
    /// The wake-up that `next_wake` requested, or an earlier one.
    Clock,
}

/// A requested change to an agent's state.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum AgentAct {
    /// The device's name has up to 64 characters. Capacity and queues come from the configuration.
    #[peer(1)]
    SignIn { #[peer(2)] device: String, #[peer(3)] capacity: u32, #[peer(4)] #[show] queues: Vec<String> },
    #[peer(2)]
    SignOut { #[peer(2)] device: String },
    /// Sets whether the agent is ready for offers.
    #[peer(3)]
    State { #[peer(5)] ready: bool, #[peer(6)] reason: Option<String> },
}
