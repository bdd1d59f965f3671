//! What a node accepts from messaging providers, in a form that is the same for all of them, and what it
//! knows about an address. `shard/src/router/inbound` implements it.

use std::collections::BTreeMap;

use holdfast_base::codec::Redacted;
use holdfast_base::types::{Seq, SessionId, Time};
use holdfast_domain::session::content::Answer;
use holdfast_domain::session::event::{Envelope, MediaRef, ReceiptStatus, SessionInit, UndeliveredReason};
use holdfast_store::addresses::AddressError;
pub use holdfast_store::addresses::{AddressFlags, Block};

use crate::{BoxFuture, RequestError};

/// One event of a provider.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct InboundEvent {
    /// The customer's addresses, exactly as the provider wrote them; for an echo or a receipt, the
    /// recipient's. The first is the provider's primary id. Replies go to the first phone number, or else to
    /// the primary id.
    pub addresses: Vec<String>,
    /// The provider's id of this event; empty if it has none. An edit, an unsend, a reaction or a receipt may
    /// repeat the id of its target.
    pub provider_id: String,
    /// The provider's time.
    pub sent_at: Option<Time>,
    /// The name in the customer's profile.
    pub nick: Option<String>,
    /// Facts that the adapter needs for replies. They are stored with the message.
    pub reply_facts: BTreeMap<String, String>,
    /// Userdata that describes the customer's entry point. An empty value removes its key.
    pub data: BTreeMap<String, String>,
    pub kind: InboundKind,
}

/// What happened. A `target` or `reply_to` is the provider's id of a message in either direction.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq)]
pub enum InboundKind {
    /// The customer wrote. Locations, contact cards and orders arrive as text.
    Message(InboundMessage),
    /// The customer pressed a button or submitted a form, and `text` is the readable form of that. An entry of
    /// `answer.picked` is an item's id, or `#N` for the choice at position N, counted from 0.
    Choice { text: String, answer: Answer },
    /// A message that Holdfast cannot show, with the provider's name for its kind.
    Unsupported(String),
    /// A message of the business that the provider reports back. It is ours if it has a correlation id or a
    /// known provider id.
    Echo { message: InboundMessage, correlation: Option<CorrelationId> },
    /// A reaction to a message. If `emoji` is `None`, the earlier reaction is removed.
    Reaction { target: String, emoji: Option<String> },
    /// An edit of a message. `revision` is the number of the edit, if the provider reports one.
    Edit { target: String, text: String, revision: Option<u64> },
    Unsend { target: String },
    Receipt(InboundReceipt),
    Typing(bool),
    /// Only the event's `nick` or `data` is new. It changes an open conversation, and never starts one.
    Profile,
    /// The provider's opt-out signal. SMS keywords are recognized in messages.
    OptOut,
    OptIn,
    /// The event's addresses replace these.
    AddressChanged { previous: Vec<String> },
}

/// The content of one message. The text is empty if there are only files.
#[derive(Clone, Redacted, Default, PartialEq, Eq)]
pub struct InboundMessage {
    pub text: String,
    pub files: Vec<MediaRef>,
    pub reply_to: Option<String>,
    /// The headers of an email.
    pub envelope: Option<Box<Envelope>>,
}

/// A provider's receipt, which names its message in at least one of three ways.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct InboundReceipt {
    pub status: ReceiptStatus,
    pub target: Option<String>,
    pub correlation: Option<CorrelationId>,
    /// It covers all messages that were sent until this time.
    pub covers_until: Option<Time>,
    /// Set if it failed.
    pub reason: Option<UndeliveredReason>,
    pub error_code: Option<String>,
    /// How often a message that fails in this way is sent again.
    pub retries_max: u32,
}

/// The correlation id `SESSION.SEQ.PART` of a request to a provider.
#[derive(Clone, Copy, Redacted, PartialEq, Eq)]
pub struct CorrelationId {
    pub session: SessionId,
    pub seq: Seq,
    pub part: u32,
}

/// How an event was acknowledged. The provider must not send it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InboundAck {
    /// The event took effect in this conversation or, with `None`, only in the address's flags.
    Stored(Option<SessionId>),
    Duplicate(SessionId),
    Dropped(DropReason),
}

/// Why an event was not stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropReason {
    Blocked,
    /// The event refers to a conversation or message that does not exist, or has no effect because the
    /// conversation has stopped.
    Unmatched,
    /// It has no valid address or no content, the session rejects it permanently, or a restore has left it
    /// unknown whether it was erased.
    Rejected,
    /// The event was sent before the end of a conversation that has since been erased.
    Erased,
}

/// What follows for an email from its sender's spam mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpamStatus {
    NeverMarked,
    /// The mark was cleared or has expired, or the email continues an open conversation.
    Admitted,
    Diverted,
}

/// The state of an address's thread.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ThreadState {
    Open(SessionId),
    /// No conversation is open, and this one may be created.
    Next(NextSession),
}

/// A conversation that does not exist yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NextSession {
    pub session: SessionId,
    /// With `channel` and `reopened` filled in, and the system as its creator.
    pub init: Box<SessionInit>,
}

/// The inbound side of channels. Every method fails with `Rejection::NoChannel` for a name that is not
/// configured. After any other error, retry.
pub trait ChannelInbox {
    /// Stores an event, and counts its outcome. The caller submits the events of one address one at a time.
    fn receive(&self, channel: &str, event: InboundEvent) -> BoxFuture<Result<InboundAck, RequestError>>;

    /// The flags of an address, including those of its alternative form.
    fn address_flags(&self, channel: &str, address: &str) -> BoxFuture<Result<AddressFlags, RequestError>>;

    /// Blocks the addresses of one customer, or with `None` lifts their block.
    fn set_block(
        &self,
        channel: &str,
        addresses: &[String],
        block: Option<Block>,
    ) -> BoxFuture<Result<(), RequestError>>;

    /// Sets or clears the opt-out of an address, for example after a provider rejected a message.
    fn set_opted_out(
        &self,
        channel: &str,
        address: &str,
        opted_out: bool,
    ) -> BoxFuture<Result<(), RequestError>>;

    /// The open conversation of a customer. Changes nothing.
    fn find_open_session(
        &self,
        channel: &str,
        addresses: &[String],
    ) -> BoxFuture<Result<Option<SessionId>, RequestError>>;

    /// Returns the address's open conversation. If none is open, marks the last conversation as superseded
    /// and returns the next one to create. `topic` selects an email thread.
    fn prepare_thread(
        &self,
        channel: &str,
        address: &str,
        topic: Option<&str>,
    ) -> BoxFuture<Result<ThreadState, RequestError>>;

    /// Counts the automatic email with this id once, and returns whether its recipient's limit allows it.
    /// `None` stands for an agent's email, which resets the count.
    fn count_email(
        &self,
        channel: &str,
        recipient: &str,
        id: Option<u64>,
    ) -> BoxFuture<Result<bool, RequestError>>;

    /// Whether staff have marked the sender of this email as a spammer. Changes nothing.
    fn spam_status(&self, channel: &str, email: &InboundEvent)
    -> BoxFuture<Result<SpamStatus, RequestError>>;

    /// Clears the spam mark of an email thread's sender.
    fn clear_spam_mark(&self, channel: &str, address: &str) -> BoxFuture<Result<(), RequestError>>;

    /// Records that the conversation from [`Self::prepare_thread`] was created. That also clears the
    /// spam mark of its address.
    fn record_session(&self, created: &NextSession) -> BoxFuture<Result<(), RequestError>>;
}

impl From<AddressError> for RequestError {
    fn from(error: AddressError) -> Self {
        tracing::debug!(
            %error,
            "could not access the rows of a channel address"
        );
        Self::Unknown
    }
}
