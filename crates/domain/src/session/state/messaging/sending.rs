//! The state of the rules for sending on a channel.

use holdfast_base::codec::Row;
use holdfast_base::types::{Audience, Role, Seq};

use crate::session::Session;
use crate::session::event::{Actor, EventKind, Notice, SendHistory};

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct SendingState {
    /// Set in a conversation on a channel.
    #[store(1)]
    pub(crate) send_history: Option<Box<SendHistory>>,
    #[store(2)]
    pub(crate) opted_out: bool,
    /// The latest message that is a template.
    #[store(3, default)]
    pub(crate) last_template_seq: Seq,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChannelSender {
    Agent,
    /// A flow or a bot.
    Automatic,
    ApiKey,
}

impl Session {
    /// What the next conversation of the thread inherits.
    #[must_use]
    pub fn send_history(&self) -> SendHistory {
        self.messaging.sending.send_history.as_deref().copied().unwrap_or_default()
    }

    /// Whether the customer has opted out of messages on the channel.
    #[must_use]
    pub const fn is_opted_out(&self) -> bool {
        self.messaging.sending.opted_out
    }

    /// The sender of an event that goes to the channel; `None` for any other event.
    pub(crate) fn channel_sender(
        &self,
        by: &Actor,
        audience: Audience,
        what: &EventKind,
    ) -> Option<ChannelSender> {
        let customer = self.channel_party()?;
        let is_content = matches!(
            what,
            EventKind::Message { .. } | EventKind::Notice(Notice::File { .. } | Notice::Url(_))
        );
        let is_sent = is_content
            && (audience == Audience::All || audience == Audience::Only(customer))
            && *by != Actor::Party(customer)
            && what.meta().is_none_or(|meta| !meta.is_from_channel() && meta.skip_reason.is_none());
        is_sent.then(|| self.sender_kind(by))
    }

    pub(crate) fn sender_kind(&self, by: &Actor) -> ChannelSender {
        match by {
            Actor::Party(party) => match self.present_party(*party).map(|here| here.party.role) {
                Some(Role::Agent | Role::Supervisor) => ChannelSender::Agent,
                Some(Role::Bot | Role::Flow) => ChannelSender::Automatic,
                Some(Role::Customer | Role::System) | None => ChannelSender::ApiKey,
            },
            Actor::Staff(_) => ChannelSender::Agent,
            Actor::Integration(_) => ChannelSender::ApiKey,
            Actor::System => ChannelSender::Automatic,
        }
    }
}
