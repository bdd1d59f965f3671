//! The state of the rules for sending on a channel.

use crate::codec::Row;
use crate::session::Session;
use crate::session::event::SendHistory;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct SendingState {
    /// Set in a conversation on a channel.
    #[store(1)]
    pub(crate) history: Option<Box<SendHistory>>,
    #[store(2)]
    pub(crate) opted_out: bool,
}

impl Session {
    /// What the next conversation of the thread inherits.
    #[must_use]
    pub fn send_history(&self) -> SendHistory {
        self.messaging.sending.history.as_deref().copied().unwrap_or_default()
    }

    /// Whether the customer has opted out of messages on the channel.
    #[must_use]
    pub const fn is_opted_out(&self) -> bool {
        self.messaging.sending.opted_out
    }
}
