//! What a provider's webhook reports. The types serialize so that tests can compare and print them.

use serde::{Deserialize, Serialize};

use super::{Address, AddressScheme, FailureReason, Response, Time};

/// The content of one webhook request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InboundBatch {
    /// The response to send once every event is acknowledged.
    pub response: Response,
    pub events: Vec<InboundEvent>,
}

/// One thing that happened on a channel.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct InboundEvent {
    /// The provider's id of the business account; empty for the channel that received the request.
    pub account: String,
    /// The customer's current addresses, the provider's primary id first. Empty only for `Ignored`.
    pub addresses: Vec<Address>,
    /// The same in every redelivery, and different for every other event. For a message or an echo it is the
    /// id that quotes and receipts name; for other kinds the adapter adds the kind and time.
    pub provider_id: String,
    pub sent_at: Option<Time>,
    pub profile: Profile,
    pub kind: InboundKind,
}

impl InboundEvent {
    /// An event that is only counted.
    #[must_use]
    pub fn ignored(account: &str, reason: IgnoreReason) -> Self {
        Self {
            account: account.to_owned(),
            addresses: Vec::new(),
            provider_id: String::new(),
            sent_at: None,
            profile: Profile::default(),
            kind: InboundKind::Ignored(reason),
        }
    }

    /// Where replies go: the phone number if the event has one, and otherwise the primary id.
    #[must_use]
    pub fn reply_address(&self) -> Option<&Address> {
        self.addresses
            .iter()
            .find(|address| address.scheme == AddressScheme::Phone)
            .or(self.addresses.first())
    }

    /// Every address under which the customer's thread may be known, current ones first.
    pub fn known_addresses(&self) -> impl Iterator<Item = &Address> {
        let previous = match &self.kind {
            InboundKind::AddressChanged { previous } => previous.as_slice(),
            _ => &[],
        };
        self.addresses.iter().chain(previous)
    }
}

/// What the provider says about the customer.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct Profile {
    pub name: Option<String>,
    pub username: Option<String>,
    /// A language tag, such as `pt-BR`.
    pub locale: Option<String>,
    /// What the customer's device can display, in the adapter's own notation.
    pub device: Option<String>,
    /// How the customer came to write this message.
    pub entry: Option<Box<EntryPoint>>,
}

/// The advertisement, link or button that led to a message.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct EntryPoint {
    /// The provider's word for it, such as `ad`.
    pub kind: Option<String>,
    /// The id of the advertisement, post or product.
    pub id: Option<String>,
    /// The parameter that the business put into its link or QR code.
    pub reference: Option<String>,
    pub title: Option<String>,
    pub text: Option<String>,
    pub url: Option<String>,
    /// Apple's routing parameters.
    pub intent: Option<String>,
    pub group: Option<String>,
}

impl EntryPoint {
    /// The value for [`Profile::entry`]; `None` if no field is set.
    pub(crate) fn non_empty(self) -> Option<Box<Self>> {
        (self != Self::default()).then(|| Box::new(self))
    }
}

/// The kinds of events. A `target` is the provider's id of an earlier message.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum InboundKind {
    Message(InboundMessage),
    /// A message from the business to the customer, sent by us or by another application.
    Echo(Echo),
    Receipt(Receipt),
    /// Without an emoji, the reaction was removed.
    Reaction {
        target: String,
        emoji: Option<String>,
    },
    Edit {
        target: String,
        text: String,
    },
    Delete {
        target: String,
    },
    Typing(bool),
    /// Only the event's profile is new: the customer's name, or a link that they followed without writing.
    Profile,
    /// The customer blocked the business, left, or sent a stop keyword.
    OptOut,
    OptIn,
    /// The customer has new addresses, which are in the event.
    AddressChanged {
        previous: Vec<Address>,
    },
    /// A message that is stored as "Unsupported message (KIND)".
    Unsupported {
        kind: String,
    },
    /// Content that expires in seconds. The server runs [`Job::Resolve`](super::Job::Resolve) with this event
    /// before it responds, and submits the result instead.
    Deferred {
        locator: String,
    },
    /// Counted and not stored.
    Ignored(IgnoreReason),
}

/// Why an event is not stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum IgnoreReason {
    /// A notice about the account, or an event that has no meaning for a conversation.
    Notice,
    /// A group chat or a broadcast channel.
    Group,
    /// The body is authentic, but cannot be read or names no customer.
    Malformed,
}

/// A message. Locations, contact cards and orders are already readable text.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct InboundMessage {
    /// The text, a file's caption, or the title of the chosen button. Empty only if there are files.
    pub text: String,
    pub files: Vec<MediaRef>,
    /// The provider's id of the quoted message.
    pub reply_to: Option<String>,
    pub answer: Option<Answer>,
}

impl InboundMessage {
    /// A message with only text.
    pub fn text(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }
}

/// An answer to one of our structured messages. If it does not fit the question, only the text counts.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// The `seq` of the question.
    pub question: u64,
    pub picked: Vec<ChosenItem>,
    /// The id and value of each form field.
    pub values: Vec<(String, String)>,
}

/// A chosen item.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ChosenItem {
    Id(String),
    /// The index among the question's choices, from 0, where the id is too long for a button payload.
    Position(usize),
}

/// A message from the business, as the provider reports it.
#[derive(Clone, Default, PartialEq, Eq, Serialize)]
pub struct Echo {
    pub message: InboundMessage,
    /// Our correlation id. Without one the echo can still be ours: match it by provider id, then by text.
    pub correlation: Option<String>,
}

/// The status of messages that we sent.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct Receipt {
    pub target: ReceiptTarget,
    pub status: ReceiptStatus,
    /// Our correlation id, `SESSION.SEQ.PART`, if the provider returns it.
    pub correlation: Option<String>,
}

/// The messages that a receipt covers.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ReceiptTarget {
    /// The provider's id of one message.
    Message(String),
    /// Every message sent up to this time.
    Watermark(Time),
}

/// How far a message got.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ReceiptStatus {
    /// The provider accepted it. This only confirms a send.
    Sent,
    Delivered,
    Read,
    Failed(FailureReason),
}

/// A file that is still at the provider.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MediaRef {
    /// What the adapter needs for the download: an id, a URL or JSON with a key. Never shown in the API.
    pub locator: String,
    pub kind: MediaKind,
    pub name: Option<String>,
    /// The media type that the provider claims, without parameters.
    pub mime: Option<String>,
    pub size: Option<u64>,
}

impl MediaRef {
    /// A file whose kind follows from the media type that the provider claims, which may be empty.
    #[must_use]
    pub fn from_media_type(locator: String, content_type: &str) -> Self {
        let mime = content_type.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
        let kind = match mime.split('/').next() {
            Some("image") => MediaKind::Image,
            Some("video") => MediaKind::Video,
            Some("audio") => MediaKind::Audio,
            _ => MediaKind::File,
        };
        Self { locator, kind, mime: (!mime.is_empty()).then_some(mime), ..Self::default() }
    }
}

/// How the provider presents a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MediaKind {
    Image,
    Video,
    Audio,
    Voice,
    Sticker,
    #[default]
    File,
}

redacted_debug!(InboundEvent, Profile, EntryPoint, InboundKind, InboundMessage, Answer, ChosenItem, Echo);
redacted_debug!(Receipt, ReceiptTarget, MediaRef);
