//! The keys of a service whose conversations stay open for days.

use crate::center::reader::Section;
use crate::center::reader::formats::{Duration, Flag, HOUR_MS, MINUTE_MS, Reference, SECOND_MS, TITLE};

const DAY_MS: u64 = 24 * HOUR_MS;
/// How far ahead a parked conversation may be due, in milliseconds.
pub const PARK_FOR_MAX_MS: u64 = 30 * DAY_MS;
pub(super) const IDLE_ALERT_AFTER_MS: u64 = DAY_MS;
pub(super) const IDLE_CLOSE_AFTER_MS: u64 = 6 * DAY_MS;

/// Asynchronous chat. Durations are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Asynchronous {
    /// Keeps conversations open while the customer is away, and allows snoozing. `idle_alert_after` and
    /// `idle_close_after` then default to 24 hours and 6 days.
    #[key(Flag, name = "async", group = Asynchronous)]
    pub enabled: bool,
    /// The default time until a snoozed conversation is due.
    #[key(Duration(SECOND_MS..=PARK_FOR_MAX_MS), default = DAY_MS, group = Asynchronous)]
    pub park_for: u64,
    /// How long the agent has to resume a conversation that a customer woke in their personal folder, before
    /// it is routed.
    #[key(Duration(0..=HOUR_MS), group = Asynchronous)]
    pub alert_for: u64,
    /// How long a woken conversation waits for the agent who had it.
    #[key(Duration(0..=DAY_MS), default = 2 * MINUTE_MS, group = Asynchronous)]
    pub wake_prefer_for: u64,
    /// The step of the service's flow at which a woken conversation continues. By default it returns to its
    /// last queue.
    #[key(TITLE, group = Asynchronous)]
    pub wake_step: Option<String>,
    /// How long after the close a customer may continue the thread in a new conversation. `0s` disables it.
    #[key(Duration(0..=366 * DAY_MS), default = 30 * DAY_MS, group = Asynchronous)]
    pub reopen_within: u64,
    /// Emails unread messages, with a link to the conversation, to a web customer who has left. It requires
    /// `async`, a public URL, and `[mail]` or a mailbox.
    #[key(Flag, group = Asynchronous)]
    pub resume_email: bool,
    /// The mailbox for replies to this service's emails, which also sends them without `[mail]`. By default
    /// its own, or one of the same brand.
    #[key(Reference("channel"), group = Asynchronous)]
    pub email_channel: Option<String>,
}

impl Asynchronous {
    /// Whether customers can reopen closed conversations.
    #[must_use]
    pub const fn allows_reopening(&self) -> bool {
        self.enabled && self.reopen_within > 0
    }
}
