//! The act that brings an event from a channel into its conversation.

use std::collections::BTreeMap;

use super::{DeliveryReason, MediaRef, ReceiptStatus};
use crate::codec::{Redacted, Row};
use crate::session::content::Answer;
use crate::session::event::SessionInit;
use crate::types::{MessageId, Seq, Time};

/// Something that a provider reported. The request's id is derived from the provider's.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ChannelEvent {
    /// The configured channel.
    #[peer(1)]
    #[show]
    pub channel: String,
    /// The address to reply to, exactly as the provider wrote it.
    #[peer(2)]
    pub address: String,
    #[peer(3, default)]
    pub provider_id: String,
    /// The provider's time.
    #[peer(4)]
    pub sent_at: Option<Time>,
    /// The customer's name in the provider's profile.
    #[peer(5)]
    pub nick: Option<String>,
    /// Facts that the adapter needs for replies.
    #[peer(6)]
    pub facts: BTreeMap<String, String>,
    /// Creates the conversation if it does not exist.
    #[peer(7)]
    pub birth: Option<Box<SessionInit>>,
    /// Whether the owner searches for the id beyond those in memory.
    #[peer(8)]
    pub search_all: bool,
    /// Whether the address is opted out after this event.
    #[peer(9)]
    pub opted_out: bool,
    #[peer(10)]
    pub kind: ChannelEventKind,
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
    Reaction { #[peer(5)] of: MessageId, #[peer(6)] emoji: Option<String> },
    #[peer(4)]
    Edit { #[peer(5)] of: MessageId, #[peer(3)] text: String },
    #[peer(5)]
    Unsend { #[peer(5)] of: MessageId },
    /// A message of the business. It is ours if it has a correlation or a known id.
    #[peer(6)]
    Echo { #[peer(2)] message: ChannelMessage, #[peer(7)] correlation: Option<Correlation> },
    #[peer(7)]
    Receipt(#[peer(8)] ChannelReceipt),
    #[peer(8)]
    Typing { #[peer(9)] on: bool },
    /// Only `ChannelEvent::opted_out` changed.
    #[peer(9)]
    Consent,
}

/// The content of one provider message.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct ChannelMessage {
    /// The text or caption; empty if there are only files.
    #[peer(1, default)]
    pub text: String,
    #[peer(2)]
    pub files: Vec<MediaRef>,
    /// The message that it quotes.
    #[peer(3)]
    pub reply_to: Option<MessageId>,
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
    pub of: Option<MessageId>,
    #[peer(3)]
    pub correlation: Option<Correlation>,
    /// It covers all messages that were sent until this time.
    #[peer(4)]
    pub watermark: Option<Time>,
    /// Set if it failed.
    #[peer(5)]
    pub reason: Option<DeliveryReason>,
    /// The provider's error code.
    #[peer(6)]
    #[show]
    pub code: Option<String>,
}
