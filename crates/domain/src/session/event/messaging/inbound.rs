//! The act that brings an event from a channel into its conversation.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{MessageId, Seq, SessionId, Time};

use super::{Envelope, MediaRef, ReceiptStatus, SendHistory, UndeliveredReason};
use crate::session::content::Answer;
use crate::session::event::{Reopened, SessionInit};

/// Bytes of text in one provider message. It is stored in as many events as it needs.
pub const CHANNEL_TEXT_BYTES_MAX: usize = 512 * 1024;
/// Bytes of an address, a provider's id or the location of a file, and of the further data that goes with it.
pub const CHANNEL_OPAQUE_BYTES_MAX: usize = 4_096;
/// Files in one provider message. With its text and the effects of rules, they fit one decision.
pub const CHANNEL_FILES_MAX: usize = 128;
/// Files in an email that staff send.
pub const EMAIL_FILES_MAX: usize = 32;
/// Characters of a reaction.
pub const CHANNEL_EMOJI_CHARS_MAX: usize = 32;

/// Something that a provider reported. The request's id is derived from the provider's.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ChannelEvent {
    #[peer(1)]
    #[show]
    pub channel: String,
    /// The address to reply to, exactly as the provider wrote it.
    #[peer(2)]
    pub reply_address: String,
    #[peer(3, default)]
    pub provider_id: String,
    #[peer(4)]
    pub provider_sent_at: Option<Time>,
    /// The customer's name in the provider's profile.
    #[peer(5)]
    pub nick: Option<String>,
    /// Facts that the adapter needs for replies.
    #[peer(6)]
    pub facts: BTreeMap<String, String>,
    /// Creates the conversation if it does not exist.
    #[peer(7)]
    pub init: Option<Box<SessionInit>>,
    /// Whether the owner searches for the id beyond those in memory.
    #[peer(8)]
    pub searches_stored_events: bool,
    /// Whether the address is opted out after this event.
    #[peer(9)]
    pub opted_out: bool,
    #[peer(10)]
    pub kind: ChannelEventKind,
    /// Whether the node has searched the earlier conversations of the thread for the id.
    #[peer(11)]
    pub is_thread_searched: bool,
    /// Whether the node submits it again after [`Redirect::SendInFlight`].
    #[peer(12)]
    pub retries_after_sending: bool,
    /// When `opted_out` got its value. It grows with every change.
    #[peer(13, default)]
    pub consent_changed_at: Time,
    /// Userdata that describes the customer's entry point. An empty value removes its key.
    #[peer(150)]
    pub data: BTreeMap<String, String>,
    /// The owner fills this in.
    #[peer(skip)]
    pub referenced_message: Option<ReferencedMessage>,
}

impl ChannelEvent {
    /// An event without an address and without any of the optional fields.
    #[must_use]
    pub fn new(channel: &str, kind: ChannelEventKind) -> Self {
        Self {
            channel: channel.to_owned(),
            reply_address: String::new(),
            provider_id: String::new(),
            provider_sent_at: None,
            nick: None,
            facts: BTreeMap::new(),
            init: None,
            searches_stored_events: false,
            opted_out: false,
            kind,
            is_thread_searched: false,
            retries_after_sending: false,
            consent_changed_at: Time(0),
            data: BTreeMap::new(),
            referenced_message: None,
        }
    }
}

/// What a provider reported. Messages are named by the ids that are derived from the provider's.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum ChannelEventKind {
    #[peer(1)]
    Message(#[peer(2)] ChannelMessage),
    /// The customer pressed a button or submitted a form; `text` is its readable form.
    #[peer(2)]
    Choice { #[peer(3)] text: String, #[peer(4)] answer: Answer },
    /// Without an emoji, it removes the earlier reaction.
    #[peer(3)]
    Reaction { #[peer(5)] message_id: MessageId, #[peer(6)] emoji: Option<String> },
    #[peer(4)]
    Edit { #[peer(5)] message_id: MessageId, #[peer(3)] text: String },
    #[peer(5)]
    Unsend { #[peer(5)] message_id: MessageId },
    /// A message of the business. It is ours if it has a correlation or a known id.
    #[peer(6)]
    Echo { #[peer(2)] message: ChannelMessage, #[peer(7)] correlation: Option<Correlation> },
    #[peer(7)]
    Receipt(#[peer(8)] ChannelReceipt),
    #[peer(8)]
    Typing { #[peer(9)] is_typing: bool },
    /// Only `ChannelEvent::opted_out` changed, or the address, nick or data if the event has them.
    #[peer(9)]
    Consent,
    /// Asks whether the conversation has an event with the request's id.
    #[peer(10)]
    FindDuplicate,
    #[peer(11)]
    CheckOpen,
    /// Makes a closed conversation final, before the next one is created.
    #[peer(12)]
    Supersede,
}

/// The content of one provider message.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct ChannelMessage {
    /// The text or caption; empty if there are only files.
    #[peer(1, default)]
    pub text: String,
    #[peer(2)]
    pub files: Vec<MediaRef>,
    #[peer(3)]
    pub reply_to: Option<MessageId>,
    #[peer(4)]
    pub envelope: Option<Box<Envelope>>,
}

/// The event and part that a correlation id names.
#[derive(Clone, Copy, Redacted, PartialEq, Eq, Row)]
pub struct Correlation {
    #[peer(1)]
    pub seq: Seq,
    #[peer(2, default)]
    pub part: u32,
}

/// A provider's receipt, which names its message in at least one of three ways.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ChannelReceipt {
    #[peer(1)]
    pub status: ReceiptStatus,
    #[peer(2)]
    pub message_id: Option<MessageId>,
    #[peer(3)]
    pub correlation: Option<Correlation>,
    /// It covers all messages that were sent until this time.
    #[peer(4)]
    pub watermark: Option<Time>,
    /// Set if it failed.
    #[peer(5)]
    pub reason: Option<UndeliveredReason>,
    #[peer(6)]
    #[show]
    pub error_code: Option<String>,
    /// How often a message that fails in this way is sent again.
    #[peer(140, default)]
    pub retries_max: u32,
}

/// The message that an event refers to, as the owner found it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReferencedMessage {
    pub seq: Seq,
    /// The further events that store the same provider message.
    pub extra_events: u32,
    pub is_from_customer: bool,
}

/// Why a conversation did not take a channel event, and where the node must turn.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum Redirect {
    /// The message is old enough to be a duplicate of one in this earlier conversation.
    #[peer(1)]
    CheckPrevious(#[peer(2)] SessionId),
    /// The conversation is closed, but could still accept a message until it is superseded.
    #[peer(2)]
    Closed,
    /// It will never accept a message again. Its successor inherits this.
    #[peer(3)]
    UseSuccessor { #[peer(3)] reopened: Reopened, #[peer(4, default)] history: SendHistory },
    /// It does not know the message, which may be in the `previous` conversation, or in a later one if it is
    /// not the last.
    #[peer(4)]
    NotFound { #[peer(2)] previous: Option<SessionId>, #[peer(5)] is_last: bool },
    /// The response to a request in flight may bring the unknown id.
    #[peer(5)]
    SendInFlight,
    /// As `UseSuccessor`, but the message belongs to the thread of the conversation that this one was merged into.
    #[peer(6)]
    Merged { #[peer(2)] into: SessionId, #[peer(3)] reopened: Reopened, #[peer(4, default)] history: SendHistory },
}

impl ChannelEventKind {
    /// Whether it creates a conversation if none is open.
    #[must_use]
    pub const fn starts_session(&self) -> bool {
        matches!(self, Self::Message(_) | Self::Choice { .. } | Self::Echo { correlation: None, .. })
    }

    /// Whether it can change a message of a conversation that has stopped.
    #[must_use]
    pub const fn may_follow_stop(&self) -> bool {
        matches!(self, Self::Receipt(_) | Self::Echo { .. } | Self::Edit { .. } | Self::Unsend { .. })
    }

    /// Whether a stored event with its id makes it a duplicate. The other kinds describe a state.
    #[must_use]
    pub const fn is_deduplicated(&self) -> bool {
        !matches!(self, Self::Typing { .. } | Self::Consent | Self::CheckOpen | Self::Supersede)
    }

    /// The id of the message that it quotes or is about, unless a correlation id is enough.
    #[must_use]
    pub fn referenced_id(&self) -> Option<&MessageId> {
        match self {
            Self::Message(message) | Self::Echo { message, .. } => message.reply_to.as_ref(),
            Self::Reaction { message_id, .. }
            | Self::Edit { message_id, .. }
            | Self::Unsend { message_id } => Some(message_id),
            Self::Receipt(receipt) => receipt
                .message_id
                .as_ref()
                .filter(|_| receipt.correlation.is_none() || receipt.retries_max > 0),
            Self::Choice { .. }
            | Self::Typing { .. }
            | Self::Consent
            | Self::FindDuplicate
            | Self::CheckOpen
            | Self::Supersede => None,
        }
    }
}

/// The id of a further event of the provider message `id`, counted from 1.
#[must_use]
pub fn extra_event_id(id: &MessageId, index: usize) -> MessageId {
    MessageId(format!("{}.{index}", id.0))
}

not_redacted!(ReferencedMessage);
