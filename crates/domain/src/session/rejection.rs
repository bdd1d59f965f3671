//! Why a session rejects an act. `api-types` maps each reason to an API error.

use holdfast_base::codec::Row;
use holdfast_base::codec::interned::get_field_name;
use holdfast_base::types::Seq;
use holdfast_config::center::FileRejection;

use crate::session::event::{CapacityDemand, Redirect};

/// A rejection. Nothing was stored, and a retry is rejected again unless the state changes.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error, Row)]
#[peer(tag = 1)]
pub enum Rejection {
    #[error("there is no such session")]
    #[peer(1)]
    NoSession,
    #[error("this creation key already names another session")]
    #[peer(2)]
    AlreadyCreated,
    #[error("the caller is not in this session")]
    #[peer(3)]
    NotInSession,
    #[error("this role may not do that")]
    #[peer(4)]
    NotAllowed,
    #[error("the chat is closed")]
    #[peer(5)]
    Closed,
    #[error("the interaction is over")]
    #[peer(6)]
    Stopped,
    #[error("this message id was used before with other content")]
    #[peer(7)]
    IdReused,
    /// A size, length or count exceeds its limit. `field` is the name that the API uses.
    #[error("{field} is over its limit of {limit}")]
    #[peer(8)]
    TooLarge { #[peer(2, get = get_field_name)] field: &'static str, #[peer(3)] limit: u64 },
    /// A field is empty, has control characters, or is not an allowed value.
    #[error("{field}: {requirement}")]
    #[peer(9)]
    Malformed { #[peer(2, get = get_field_name)] field: &'static str, #[peer(4)] requirement: &'static str },
    #[error("this key belongs to a name space that the caller may not write")]
    #[peer(10)]
    WrongNamespace,
    #[error("there is no such party in this session")]
    #[peer(11)]
    NoParty,
    #[error("there is no such offer, or it has ended")]
    #[peer(12)]
    NoOffer,
    #[error("the caller has no assignment in this session")]
    #[peer(13)]
    NotAssigned,
    #[error("there is no such queue or agent")]
    #[peer(14)]
    UnknownTarget,
    #[error("the service has no such disposition")]
    #[peer(15)]
    NoDisposition,
    #[error("too many events; wait {retry_ms} ms")]
    #[peer(16)]
    TooFast { #[peer(5)] retry_ms: u64 },
    /// The owner knows fewer events than the sender does.
    #[error("this owner knows only up to {known_seq}")]
    #[peer(17)]
    StaleOwner { #[peer(6)] known_seq: Seq },
    #[error("this session was restored to an earlier state: it ends before what the caller knows")]
    #[peer(18)]
    LostInRestore,
    #[error(transparent)]
    #[peer(24)]
    File(#[peer(flatten)] #[from] FileRejection),
    #[error("there is no such file, or it is deleted")]
    #[peer(25)]
    NoFile,
    #[error("somebody else has used this invitation")]
    #[peer(19)]
    InvitationUsed,
    /// The act would store an event that some node's release cannot read.
    #[error("this requires storage level {required}")]
    #[peer(26)]
    LevelTooLow { #[peer(8)] required: u32 },
    #[error("another agent has the conversation")]
    #[peer(60)]
    AlreadyAssigned,
    #[error("this colleague or queue is already invited")]
    #[peer(61)]
    AlreadyInvited,
    /// The request is valid, and must be sent again with capacity. Clients never get this.
    #[error("the agent's capacity must be reserved first")]
    #[peer(200)]
    NeedsCapacity(#[peer(200)] Box<CapacityDemand>),
    #[error("there is no such consult")]
    #[peer(62)]
    NoConsult,
    #[error("the service is not asynchronous")]
    #[peer(63)]
    NotAsync,
    #[error("the customer has written since the last event that the caller knows")]
    #[peer(64)]
    UnreadMessages,
    #[error("the conversation is still open")]
    #[peer(65)]
    SessionOpen,
    #[error("the conversation can no longer be reopened")]
    #[peer(66)]
    ReopenExpired,
    #[error("there is no such tag")]
    #[peer(67)]
    NoTag,
    #[error("the channel's reply window is closed or its quota is used up")]
    #[peer(70)]
    ReplyWindowClosed,
    #[error("the customer has opted out of messages on this channel")]
    #[peer(71)]
    OptedOut,
    #[error("the conversation is not on a configured channel")]
    #[peer(72)]
    NoChannel,
    #[error("the channel has no such template")]
    #[peer(73)]
    NoTemplate,
    #[error("there is no such message")]
    #[peer(74)]
    NoMessage,
    #[error("the delivery of this message has not failed")]
    #[peer(75)]
    NotFailed,
    #[error("the message can no longer be retracted")]
    #[peer(76)]
    RetractExpired,
    #[error("a message to a channel cannot be retracted")]
    #[peer(77)]
    AlreadySent,
    #[error("the customer has no identifier")]
    #[peer(78)]
    NoIdentifier,
    #[error("a colleague has replied since the last event that the caller knows")]
    #[peer(130)]
    AlreadyAnswered,
    #[error("the conversation has closed, so it is too late for that")]
    #[peer(160)]
    AlreadyClosed,
    #[error("there is no such action")]
    #[peer(180)]
    NoAction,
    /// `problem` quotes no value.
    #[error("{problem}")]
    #[peer(181)]
    InvalidArguments { #[peer(180)] problem: String },
    #[error("an action of this conversation has not ended")]
    #[peer(182)]
    ActionOpen,
    #[error("a person must first record the outcome of an earlier action")]
    #[peer(183)]
    ActionUnresolved,
    #[error("this action does not wait for that decision")]
    #[peer(184)]
    NoProposal,
    #[error("a file is still being uploaded")]
    #[peer(210)]
    UploadRunning,
    #[error("the conversation was erased")]
    #[peer(244)]
    Erased,
    /// Only the node that submits a channel event gets this.
    #[error("the event belongs to another conversation")]
    #[peer(240)]
    Redirect(#[peer(240)] Box<Redirect>),
}
