//! Why an agent's journal rejects an act. `api-types` maps each reason to an API error; the
//! matchmaker reads those of `Reserve`.

use holdfast_base::codec::Row;
use holdfast_base::codec::interned::get_field_name;

/// A rejection. Nothing was stored, and a retry is rejected again unless the state changes.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error, Row)]
#[peer(tag = 1)]
pub enum AgentRejection {
    /// The caller must write `Opened` first.
    #[error("the working day has not begun")]
    #[peer(1)]
    NotOpen,
    /// The caller must use the next day's journal.
    #[error("the working day is over")]
    #[peer(2)]
    Ended,
    #[error("this agent or device is not signed in")]
    #[peer(3)]
    NotSignedIn,
    /// The agent accepts no offers, or none from this queue.
    #[error("the agent is not available")]
    #[peer(4)]
    NotReady,
    #[error("the agent has no free capacity")]
    #[peer(5)]
    AtCapacity,
    #[error("the offer's deadline has passed or is too far away")]
    #[peer(6)]
    BadDeadline,
    #[error("this reservation has ended")]
    #[peer(7)]
    Over,
    /// This reservation id belongs to another session, or the session has another one here.
    #[error("the reservation conflicts with an existing one")]
    #[peer(8)]
    Conflict,
    #[error("too many devices are signed in; the limit is {limit}")]
    #[peer(9)]
    TooManyDevices { #[peer(3)] limit: usize },
    /// A field is empty, too long, or has control characters.
    #[error("{field}: {requirement}")]
    #[peer(10)]
    Malformed { #[peer(2, get = get_field_name)] field: &'static str, #[peer(4)] requirement: &'static str },
    /// The act would store an event that some node's release cannot read.
    #[error("this requires storage level {required}")]
    #[peer(11)]
    LevelTooLow { #[peer(8)] required: u32 },
    #[error("the agent has too many entries of external work; the limit is {limit}")]
    #[peer(180)]
    TooMuchWork { #[peer(3)] limit: usize },
}
