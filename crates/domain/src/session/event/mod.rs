//! The events of a conversation and their stored field numbers (see [`holdfast_base::codec`]).
//!
//! Every later release reads them, so fields are added but never changed. An older release ignores a kind
//! that it does not know: a new kind that affects the conversation's behavior needs a `level`. A field number
//! has one meaning across all kinds.

mod action;
mod assignment;
mod consult;
mod contact;
mod correction;
mod deadlines;
mod follow_up;
mod inbox;
mod messaging;
mod park;
mod pull;
mod tags;

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::routing::{MatchReasons, Requirements};
use holdfast_base::types::{
    AgentId, AssignedVia, Audience, MessageId, PartyId, ReservationId, Role, Seq, Time,
};

use crate::session::content::RichPart;
pub use action::*;
pub use assignment::*;
pub use consult::*;
pub use contact::*;
pub use correction::*;
pub use deadlines::*;
pub use follow_up::*;
pub use inbox::*;
pub use messaging::*;
pub use park::*;
pub use pull::*;
pub use tags::*;

/// One entry of a session's journal.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct Event {
    /// Position, counted from 1 without gaps.
    pub seq: Seq,
    /// The later of the owner's clock and the previous event's time.
    pub at: Time,
    pub by: Actor,
    pub audience: Audience,
    /// The id of the request that caused it; set only on the request's first event.
    pub request_id: Option<MessageId>,
    pub masked_count: u32,
    pub kind: EventKind,
}

/// The author of an event or a request.
#[derive(Clone, Redacted, PartialEq, Eq, PartialOrd, Ord)]
pub enum Actor {
    Party(PartyId),
    /// An agent or supervisor who is not in the session, such as one who concludes it after the chat closed.
    Staff(AgentId),
    /// A program, by the name of its API key.
    Integration(#[show] String),
    /// Timers, the flow and routing.
    System,
}

/// The payload of an event. The reserved keys hold the other fields of [`Event`].
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 1, reserved(2, 3, 4, 5, 6, 7, 8, 35))]
pub enum EventKind {
    /// Always event 1.
    #[store(1)]
    Created(#[store(34)] SessionInit),
    #[store(2)]
    Joined(#[store(10)] Party),
    #[store(3)]
    Left { #[store(11)] party: PartyId, #[store(12)] reason: LeaveReason, #[store(13)] then: AfterLeave },
    /// A party was not seen for `absent_after`.
    #[store(4)]
    Away {
        #[store(11)] party: PartyId,
        /// The last event that was handed to the party.
        #[store(70, default)] seen_seq: Option<Seq>,
    },
    #[store(5)]
    Returned(#[store(11)] PartyId),
    /// A text of 1 byte to 32 KiB.
    #[store(6)]
    Message {
        #[store(14)] text: String,
        #[store(40, default)] rich: Option<Box<RichPart>>,
        #[store(71, default)] meta: Option<Box<MessageMeta>>,
    },
    #[store(7)]
    Notice(#[store(flatten)] Notice),
    #[store(8)]
    UserdataChanged { #[store(22)] set: BTreeMap<String, String>, #[store(23)] removed: Vec<String> },
    /// The flow entered or left a step.
    #[store(9)]
    Step { #[store(24)] #[show] step: String, #[store(flatten)] state: StepState },
    #[store(10)]
    Queued {
        #[store(26)] #[show] queue: String,
        /// Higher is served first.
        #[store(27)] priority: i32,
        /// Kept across offers, so that a decline does not cost the queue position.
        #[store(28)] since: Time,
        #[store(61, default)] requirements: Option<Box<Requirements>>,
    },
    /// The conversation was offered to an agent, whose journal holds the reservation.
    #[store(11)]
    Offered {
        #[store(29)] reservation: ReservationId,
        #[store(30)] agent: AgentId,
        #[store(26)] #[show] queue: String,
        #[store(31)] deadline: Time,
        #[store(62, default)] reasons: Option<Box<MatchReasons>>,
    },
    /// An offer ended without an assignment. The conversation returns to its queue unless it is closed.
    #[store(12)]
    OfferEnded { #[store(29)] reservation: ReservationId, #[store(12)] reason: OfferEnd },
    #[store(13)]
    Assigned {
        #[store(29)] reservation: ReservationId,
        #[store(30)] agent: AgentId,
        #[store(63, default)] via: AssignedVia,
    },
    /// The agent's assignment ended, which frees the reservation.
    #[store(14)]
    Concluded {
        #[store(29)] reservation: ReservationId,
        #[store(30)] agent: AgentId,
        #[store(12)] reason: ConcludeReason,
    },
    #[store(15)]
    Transferred(#[store(flatten)] TransferTo),
    #[store(16)]
    Disposition { #[store(32)] code: String },
    /// A staff note of 1 byte to 32 KiB.
    #[store(17)]
    Note {
        #[store(14)] text: String,
        #[store(130, default)] mentions: Vec<AgentId>,
        #[store(170, default)] envelope: Option<Box<Envelope>>,
    },
    /// Nobody wrote for `idle_alert_after_ms`. The chat closes at `closes_at` unless somebody does.
    #[store(18)]
    IdleAlert { #[store(31)] closes_at: Time },
    /// The chat ended; the interaction continues offline.
    #[store(19)]
    Closed {
        #[store(12)] reason: CloseReason,
        /// The decision fills it in.
        #[store(100, default)] verdict: Option<CloseVerdict>,
    },
    /// The interaction ended and is archived.
    #[store(20)]
    Stopped { #[store(12)] reason: StopReason },
    /// An agent's journal acknowledged a command from the outbox. The audience is always `Nobody`.
    #[store(21)]
    CommandAcknowledged { #[store(29)] reservation: ReservationId, #[store(33)] command: ReservationCommand },
    /// The content of the file that event `file_seq` shared was deleted. Its notice remains.
    #[store(22)]
    FileDeleted { #[store(45)] file_seq: Seq, #[store(12)] reason: DeletionReason },
    #[store(60)]
    Identified(#[store(60)] ContactIdentified),
    #[store(61)]
    ConsultRequested(#[store(60)] ConsultRequested),
    #[store(62)]
    ConsultOffered(#[store(60)] ConsultOffered),
    #[store(63)]
    ConsultOfferEnded(#[store(60)] ConsultOfferEnded),
    #[store(64)]
    ConsultAccepted(#[store(60)] ConsultAccepted),
    #[store(65)]
    ConsultEnded(#[store(60)] ConsultEnded),
    #[store(66)]
    Parked(#[store(60)] Parked),
    #[store(67)]
    Unparked(#[store(60)] Unparked),
    #[store(68)]
    TagsChanged(#[store(60)] TagChange),
    #[store(69)]
    ReplyDeadlineMissed(#[store(60)] ReplyDeadlineMissed),
    #[store(70)]
    DeliveryTargetAdded(#[store(60)] Box<DeliveryTargetAdded>),
    #[store(71)]
    DeliveryTargetRemoved(#[store(60)] DeliveryTargetRemoved),
    #[store(72)]
    DeliveryRecorded(#[store(60)] DeliveryRecorded),
    #[store(73)]
    DeliveryStatus(#[store(60)] DeliveryStatus),
    #[store(74)]
    ResendRequested(#[store(60)] ResendRequested),
    #[store(75)]
    AttachmentPending(#[store(60)] Box<AttachmentPending>),
    #[store(76)]
    AttachmentFailed(#[store(60)] AttachmentFailed),
    #[store(77)]
    Reaction(#[store(60)] Reaction),
    #[store(78)]
    MessageEdited(#[store(60)] MessageEdited),
    #[store(79)]
    MessageDeleted(#[store(60)] MessageDeleted),
    /// This closed conversation accepts no more customer messages, because its thread has moved on.
    #[store(80)]
    Superseded,
    #[store(81)]
    OptOutChanged(#[store(60)] OptOutChanged),
    #[store(100)]
    FollowUpResolved(#[store(60)] FollowUpResolved),
    #[store(130)]
    InboxChanged(#[store(60)] Box<InboxChanged>),
    #[store(131)]
    Seen(#[store(60)] Seen),
    #[store(160)]
    Completing(#[store(60)] CompletionStarted),
    #[store(161)]
    CompletionCanceled,
    #[store(162)]
    Linked(#[store(60)] SessionLinked),
    #[store(170)]
    RuleApplied(#[store(60)] Box<RuleApplied>),
    #[store(180)]
    Action(#[store(60)] Box<ActionEvent>),
    #[store(249)]
    MessageRedacted(#[store(60)] MessageRedacted),
    /// An event of a newer release. It does not affect the state.
    #[store(0, skip)]
    Unknown(UnknownEvent),
}

impl EventKind {
    /// A plain text message.
    #[must_use]
    pub fn message(text: impl Into<String>) -> Self {
        Self::Message { text: text.into(), rich: None, meta: None }
    }

    /// A note without mentions.
    #[must_use]
    pub fn note(text: impl Into<String>) -> Self {
        Self::Note { text: text.into(), mentions: Vec::new(), envelope: None }
    }

    /// The optional facts of a message, a file notice or a pending attachment.
    #[must_use]
    pub fn meta(&self) -> Option<&MessageMeta> {
        match self {
            Self::Message { meta, .. } | Self::Notice(Notice::File { meta, .. }) => meta.as_deref(),
            Self::AttachmentPending(pending) => Some(&pending.meta),
            _ => None,
        }
    }
}

/// The unmodified row of an event that a newer release wrote.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct UnknownEvent(pub Vec<u8>);

/// The initial data of a session.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct SessionInit {
    #[row(1)]
    #[show]
    pub service: String,
    #[row(2)]
    #[show]
    pub unit: String,
    /// The configuration version that was active at creation.
    #[row(3)]
    pub config_version: u64,
    /// The customer's attributes, which the record's head keeps.
    #[row(4)]
    pub contact_attributes: BTreeMap<String, String>,
    #[row(5)]
    pub signed_subject: Option<String>,
    /// `Party(1)` is a customer who joins with event 2.
    #[store(6)]
    #[peer(7)]
    pub creator: Actor,
    #[store(9)]
    #[peer(6)]
    pub data: BTreeMap<String, String>,
    /// Set if it continues a closed conversation.
    #[store(60, default)]
    #[peer(60)]
    pub reopened: Option<Box<Reopened>>,
    /// Set if the customer writes on a messaging channel.
    #[store(70, default)]
    #[peer(70)]
    pub channel: Option<Box<ChannelOrigin>>,
    /// Whether its service has the inbox, whose rows show an excerpt. The decision fills it in.
    #[store(139, default)]
    #[peer(skip)]
    pub has_excerpt: bool,
}

/// A participant, from joining until leaving.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Party {
    #[row(1)]
    pub id: PartyId,
    #[row(2)]
    pub role: Role,
    /// The display name, up to 128 characters.
    #[row(3)]
    pub nick: String,
    /// Set for agents and supervisors.
    #[row(4)]
    pub agent: Option<AgentId>,
    /// Who may see the party and its actions: `All`, `Staff` (coaching) or `Supervisors` (silent monitoring).
    #[row(5)]
    pub audience: Audience,
    /// For an invited customer: identifies the first client to use the invitation. Only the owner needs it.
    #[store(7)]
    #[peer(skip)]
    pub invitation_holder: Option<MessageId>,
}

/// Why a party left.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum LeaveReason {
    #[store(0)] Requested,
    /// It was not seen for `leave_after`.
    #[store(1)] Absent,
    #[store(2)] Removed,
    #[store(3)] ChatClosed,
    #[store(4)] Idle,
    #[store(5)] Transferred,
}

/// What a leaving party wants to happen to the chat.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum AfterLeave {
    #[row(0)] Keep,
    #[row(1)] CloseIfNoAgent,
    #[row(2)] Close,
}

/// Something other than a text that clients display or act on.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 15)]
#[peer(tag = 1)]
pub enum Notice {
    /// A page to open.
    #[row(1)]
    Url(#[store(17)] #[peer(2)] String),
    /// Data for programs: a name of up to 128 characters, and 32 KiB in total.
    #[row(2)]
    Custom { #[store(16)] #[peer(3)] name: String, #[store(17)] #[peer(2)] data: String },
    /// A shared file; `file_id` is its id in the file store.
    #[row(3)]
    File {
        #[store(18)] #[peer(4)] file_id: String,
        #[store(16)] #[peer(3)] name: String,
        #[store(19)] #[peer(5)] bytes: u64,
        #[store(20)] #[peer(6)] mime: String,
        /// Only the session sets it.
        #[store(71, default)] #[peer(skip)] meta: Option<Box<MessageMeta>>,
    },
    #[row(4)]
    NickChanged(#[store(16)] #[peer(3)] String),
    /// The sender has read everything up to this event.
    #[row(5)]
    Read(#[store(21)] #[peer(7)] Seq),
}

/// Who deleted a file.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum DeletionReason {
    #[store(0)] Sender,
    #[store(1)] Staff,
    #[store(2)] Retention,
}

/// The state of a flow step.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub enum StepState {
    BuiltInEntered,
    CustomEntered(Box<StepEntry>),
    Done(String),
}

/// The values that are fixed when a step of a custom flow starts.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct StepEntry {
    #[store(50)]
    #[show]
    pub flow: String,
    /// Milliseconds of silence until the idle alert, for the rest of this chat.
    #[store(51)]
    pub idle_alert_after_ms: Option<u64>,
    /// Milliseconds from the idle alert until the chat closes, for the rest of this chat.
    #[store(52)]
    pub idle_close_after_ms: Option<u64>,
    #[store(53)]
    pub preferred_agent: Option<AgentId>,
    /// The complete outbound request, so that a retry is identical whatever has changed since.
    #[store(54)]
    pub outbound_request: BTreeMap<String, String>,
    /// The step's bot, which joins with the next event.
    #[store(55)]
    pub bot: Option<String>,
}

/// The destination of a transfer.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub enum TransferTo {
    /// This agent gets the first offer, and the agent's queue the next one.
    Agent(AgentId),
    Queue(#[show] String),
    /// A step of the service's flow.
    Step {
        #[show]
        step: String,
        /// Whether the next `queue` step prefers the agent who transferred it.
        returns_to_agent: bool,
    },
}

/// Why the chat ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum CloseReason {
    /// A party or an integration closed it.
    #[store(0)] Requested,
    /// A leaving party requested it.
    #[store(1)] AfterLeave,
    /// No party that keeps a session open remains.
    #[store(2)] NoPartiesLeft,
    #[store(3)] LongestWait,
    /// Nobody wrote after the idle alert.
    #[store(4)] Idle,
    /// The flow closed it, for example outside the opening hours or because the queue is full.
    #[store(5)] Flow,
}

/// Why the interaction ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum StopReason {
    #[store(0)] Done,
    /// `post_max` expired.
    #[store(1)] TimedOut,
}
