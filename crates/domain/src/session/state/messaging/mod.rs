//! The state of the messaging features, one module each. Every session has it, so it must be small when unused.

pub(crate) mod attachments;
pub(crate) mod delivery;
pub(crate) mod email;
pub(crate) mod inbound;
pub(crate) mod moderation;
pub(crate) mod notify;
pub(crate) mod sending;

use holdfast_base::codec::Row;

use crate::session::Session;
use crate::session::event::ChannelOrigin;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct MessagingState {
    #[store(1, default)]
    pub(crate) attachments: attachments::AttachmentState,
    #[store(2, default)]
    pub(crate) delivery: delivery::DeliveryState,
    #[store(3, default)]
    pub(crate) inbound: inbound::InboundState,
    #[store(4, default)]
    pub(crate) moderation: moderation::ModerationState,
    #[store(5, default)]
    pub(crate) notify: notify::NotifyState,
    #[store(6, default)]
    pub(crate) sending: sending::SendingState,
    #[store(7)]
    pub(crate) email: Option<Box<email::EmailState>>,
    /// Kept apart from the userdata, which can be changed and redacted.
    #[store(8, default)]
    pub(crate) forwards: Vec<String>,
}

impl Session {
    /// The conversation's channel; `None` for a web chat.
    #[must_use]
    pub fn channel(&self) -> Option<&ChannelOrigin> {
        self.init.as_ref()?.channel.as_deref()
    }
}
