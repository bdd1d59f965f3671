//! Reply deadlines: keys that both a queue and a service may have.

use crate::center::reader::Section;
use crate::center::reader::formats::{Choice, Duration, HOUR_MS, SECOND_MS};

pub(in crate::center) const DEADLINE_FORMAT: Duration = Duration(SECOND_MS..=30 * 24 * HOUR_MS);

/// How long a customer may wait for an agent's reply, in milliseconds of opening hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Section)]
pub struct ReplyDeadlines {
    /// Time from entering the queue to an agent's first reply, in opening hours. A queue's value overrides
    /// the service's.
    #[key(DEADLINE_FORMAT, group = Deadlines)]
    pub first_reply: Option<u64>,
    /// Time from a later customer message to the agent's reply, in opening hours. A queue's value overrides
    /// the service's.
    #[key(DEADLINE_FORMAT, group = Deadlines)]
    pub next_reply: Option<u64>,
    /// What a missed reply deadline does: `alert` (the default) alerts the agent and supervisors, and
    /// `requeue` also gives the conversation to another agent.
    #[key(Choice(&[("alert", OnMissedDeadline::Alert), ("requeue", OnMissedDeadline::Requeue)]), group = Deadlines)]
    pub on_missed: Option<OnMissedDeadline>,
}

/// The consequence of a missed reply deadline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnMissedDeadline {
    /// The agent and supervisors are alerted.
    #[default]
    Alert,
    /// The conversation also returns to its queue.
    Requeue,
}

impl ReplyDeadlines {
    /// Fills in the keys that are not set.
    #[must_use]
    pub fn or(self, fallback: Self) -> Self {
        Self {
            first_reply: self.first_reply.or(fallback.first_reply),
            next_reply: self.next_reply.or(fallback.next_reply),
            on_missed: self.on_missed.or(fallback.on_missed),
        }
    }
}
