//! How offers and assignments end, and what an agent's journal is told.

use holdfast_base::codec::Row;

/// Why an offer ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum OfferEnd {
    #[store(0)] Declined,
    #[store(1)] TimedOut,
    /// The session no longer needs an agent.
    #[store(2)] Withdrawn,
    /// The agent signed out or gave up the reservation.
    #[store(3)] AgentGone,
}

/// Why an agent's assignment ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ConcludeReason {
    #[store(0)] Done,
    #[store(1)] Transferred,
    /// The agent left the session or was removed.
    #[store(2)] AgentLeft,
    /// `wrap_up_max` or `post_max` expired.
    #[store(3)] TimedOut,
    #[store(60)] Parked,
}

/// A session's command to an agent's journal, retried until it is acknowledged.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum ReservationCommand {
    /// The offer was accepted, so the reservation is in use.
    #[row(0)] Engage,
    #[row(1)] Release,
}
