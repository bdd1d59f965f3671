//! `[queue.NAME]`: where conversations wait for agents.

use crate::center::reader::Section;
use crate::center::reader::formats::{Duration, Integer, Reference, SECOND, TITLE};
use crate::limits;

/// A queue. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Queue {
    /// The unit that owns the queue.
    #[key(Reference("unit"), required)]
    pub unit: String,
    /// Display name. By default the name of the table.
    #[key(TITLE)]
    pub title: Option<String>,
    /// Time that an agent has to accept an offer.
    #[key(Duration(SECOND..=limits::OFFER_TIMEOUT_MAX), default = 30 * SECOND, always)]
    pub offer_timeout: u64,
    /// Maximum number of waiting conversations. Beyond it, new chats are closed with the service's
    /// `texts.full`.
    #[key(Integer(1..=limits::QUEUE_LIMIT_MAX), default = 1_000, always)]
    pub limit: u32,
    /// An agent who serves several queues is offered customers from the one with the highest priority first.
    #[key(Integer(-1_000_000..=1_000_000), always)]
    pub priority: i32,
}
