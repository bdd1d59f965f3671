//! The events and inputs of an agent's working day, and their field numbers (see [`holdfast_base::codec`]). A stored
//! field number has one meaning across all kinds.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{
    AgentId, Alert, ConsultInvitation, MessageId, ReservationId, ReservationTerms, Seq, SessionId, Time,
};

use crate::session::event::{ReservationCommand, UnknownEvent};
use crate::session::input::ReservationReply;

/// One entry of an agent's journal, which lasts from the first sign-in to the last sign-out, 24 hours at
/// most.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgentEvent {
    /// Position, counted from 1 without gaps.
    pub seq: Seq,
    /// The later of the owner's clock and the previous event's time.
    pub at: Time,
    /// The id of the request that caused it; set only on the request's first event.
    pub request_id: Option<MessageId>,
    pub kind: AgentEventKind,
}

/// The payload of an event. The reserved keys hold the other fields of [`AgentEvent`].
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 1, reserved(2, 3))]
pub enum AgentEventKind {
    /// Always event 1, with the reservations and external work that the previous journal still had.
    #[store(1)]
    Opened {
        #[store(10)] agent: AgentId,
        #[store(11)] #[show] held: BTreeMap<ReservationId, HeldReservation>,
        #[store(180, default)] work: BTreeMap<String, ExternalWork>,
    },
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
    State {
        #[store(16)] ready: bool,
        #[store(17)] reason: Option<String>,
        /// Who changed it, if not the agent: `system`, `agent:NAME` or `key:NAME`.
        #[store(181, default)] #[show] changed_by: Option<String>,
    },
    /// Capacity was reserved for a session until the offer's deadline.
    #[store(5)]
    Reserved {
        #[store(18)] reservation: ReservationId,
        #[store(19)] session: SessionId,
        #[store(20)] #[show] queue: String,
        #[store(21)] deadline: Time,
        #[store(182, default)] terms: ReservationTerms,
    },
    /// The session confirmed the reservation and made the offer.
    #[store(6)]
    Offered { #[store(18)] reservation: ReservationId },
    #[store(7)]
    Engaged { #[store(18)] reservation: ReservationId },
    #[store(8)]
    Released {
        #[store(18)] reservation: ReservationId,
        #[store(22)] reason: ReleaseReason,
        #[store(183, default)] is_offer_missed: bool,
        #[store(184, default)] cooldown_until: Option<Time>,
    },
    /// The working day ended. The journal is archived, and the next one starts with `held`.
    #[store(9)]
    Ended { #[store(11)] #[show] held: BTreeMap<ReservationId, HeldReservation> },
    /// External work began or was renewed.
    #[store(180)]
    BusySet { #[store(185)] work: String, #[store(186)] #[show] details: ExternalWork },
    /// External work was ended or, if `expired`, not renewed in time.
    #[store(181)]
    BusyEnded { #[store(185)] work: String, #[store(187)] expired: bool },
    /// An event of a newer release. It does not affect the state.
    #[store(0, skip)]
    Unknown(UnknownEvent),
}

impl AgentEventKind {
    /// A release without a missed offer or a cooldown.
    #[must_use]
    pub const fn released(reservation: ReservationId, reason: ReleaseReason) -> Self {
        Self::Released { reservation, reason, is_offer_missed: false, cooldown_until: None }
    }
}

/// A reservation in an agent's journal. Key 1 holds its id, and checkpoints add key 6.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct HeldReservation {
    #[row(2)]
    pub session: SessionId,
    #[row(3)]
    pub queue: String,
    #[row(4)]
    pub offer_deadline: Time,
    #[row(5)]
    pub stage: Stage,
    #[store(180, default)]
    #[peer(180, default)]
    pub terms: ReservationTerms,
}

impl HeldReservation {
    /// The reservation without its reasons, which only an open offer needs.
    #[must_use]
    pub fn without_reasons(mut self) -> Self {
        self.terms.reasons = None;
        self
    }
}

/// Work in another system that takes capacity. Key 1 holds its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct ExternalWork {
    #[row(2)]
    pub weight: u32,
    #[row(3)]
    pub expires_at: Time,
}

/// A request to reserve capacity for a pull or a warm transfer. The agent only has to be signed in.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Pull {
    #[peer(1)]
    pub session: SessionId,
    #[peer(2)]
    pub request_id: MessageId,
    /// The conversation's current or last queue.
    #[peer(3)]
    pub queue: String,
    #[peer(4)]
    pub weight: u32,
    /// The number of conversations of this weight by which the agent may exceed their capacity.
    #[peer(5)]
    pub overload_allowance: u32,
}

/// An alert for an agent's connections. It is never stored.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct WorkbinAlert {
    #[peer(1)]
    pub session: SessionId,
    #[peer(2)]
    pub alert: Alert,
    #[peer(3)]
    pub nick: Option<String>,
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
pub enum ReleaseReason {
    #[store(0)] BySession,
    #[store(1)] Denied,
}

/// An input of the agent's state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AgentInput {
    /// A request from the agent or an admin.
    Request {
        id: MessageId,
        act: AgentAct,
    },
    /// The matchmaker's proposal. It is rejected if the agent is not ready or has no capacity.
    Reserve {
        reservation: ReservationId,
        session: SessionId,
        queue: String,
        deadline: Time,
        terms: ReservationTerms,
    },
    /// A session's command. `missed` marks the release of an offer that timed out.
    SessionCommand {
        reservation: ReservationId,
        command: ReservationCommand,
        missed: bool,
    },
    /// A session invites this agent by name. A rejection is answered with `GaveUp`.
    Invite {
        session: SessionId,
        invitation: ConsultInvitation,
    },
    /// A session alerts this agent. It is answered with `Absent` if no device is signed in.
    Alert(WorkbinAlert),
    SessionReply {
        reservation: ReservationId,
        reply: ReservationReply,
    },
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
    #[peer(3)]
    SetReady { #[peer(5)] ready: bool, #[peer(6)] reason: Option<String> },
    /// A supervisor or an API key sets the state; `by` is its name in the audit log.
    #[peer(180)]
    ForceState { #[peer(5)] ready: bool, #[peer(6)] reason: Option<String>, #[peer(180)] #[show] by: String },
    /// Sets or renews external work for `ttl_ms` milliseconds. By default it takes all capacity.
    #[peer(181)]
    SetBusy { #[peer(181)] work: String, #[peer(182)] weight: Option<u32>, #[peer(183)] ttl_ms: u64 },
    #[peer(182)]
    EndBusy { #[peer(181)] work: String },
    /// The time in its receipt is the reservation's deadline, by the wall clock.
    #[peer(183)]
    Pull(#[peer(184)] #[show] Pull),
}
