//! The inputs of a session, and their field numbers between nodes (see [`holdfast_base::codec`]). A field number has
//! one meaning across all acts.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{
    AgentId, Audience, MessageId, PartyId, ReservationId, ReservationTerms, Role, Seq, Time,
};

use crate::session::content::RichPart;
use crate::session::event::{
    ActionCommand, Actor, AfterLeave, AttachmentFailed, AttachmentStored, BotProposal, ChannelEvent, Consult,
    ContactIdentified, Correction, DeliveryRecorded, DeliveryTarget, Event, FollowUpResolved,
    MessageRedacted, Notice, Park, Pull, RemoveDeliveryTarget, ReservationCommand, SessionInit,
    StartOnChannel, TagChange, TransferTo, WholeEmail,
};

/// An input of the session's state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    Request(ActRequest),
    Agent(FromAgent),
    /// The wake-up that [`super::Session::next_wake`] requested, or an earlier one.
    Clock,
}

/// An act with its sender and idempotency data.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ActRequest {
    /// The sender, as authenticated by the edge.
    #[peer(1)]
    pub by: Actor,
    /// Chosen by the sender. A retry with the same id and content returns the original result.
    #[peer(5)]
    pub id: MessageId,
    /// The last event that the sender knew at the first attempt (protocol rule 9).
    #[peer(6)]
    pub known_seq: Option<Seq>,
    #[peer(7, flatten)]
    pub act: Act,
}

/// A requested change to a session.
#[rustfmt::skip]
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[peer(tag = 7)]
pub enum Act {
    /// The first input of a web chat.
    #[peer(1)]
    Create {
        #[peer(13)] init: Box<SessionInit>,
        /// The nickname of a customer who joins at once.
        #[peer(14)] customer_nick: Option<String>,
        #[peer(10)] first_message: Option<String>,
    },
    #[peer(2)]
    Join {
        #[peer(15)] role: Role,
        #[peer(16)] nick: String,
        /// Set for agents and supervisors.
        #[peer(17)] agent: Option<AgentId>,
        /// Who may see the party.
        #[peer(11)] audience: Audience,
        /// For an invited customer: identifies the client that uses the invitation. The request then has the
        /// invitation's id, and this is the id that the first release gave the same request.
        #[peer(27)] invitation_holder: Option<MessageId>,
    },
    /// Sends a message. The text of a template is empty, and the session fills it in.
    #[peer(3)]
    Send {
        #[peer(10)] text: String,
        #[peer(28)] rich: Option<Box<RichPart>>,
        #[peer(11)] audience: Audience,
        #[peer(70)] reply_to: Option<Seq>,
    },
    #[peer(4)]
    Notice { #[peer(18)] notice: Notice, #[peer(11)] audience: Audience },
    /// A typing indicator, which is never stored. Only staff see the preview.
    #[peer(5)]
    Typing { #[peer(19)] is_typing: bool, #[peer(10)] preview: Option<String> },
    #[peer(6)]
    ChangeUserdata { #[peer(20)] set: BTreeMap<String, String>, #[peer(21)] remove: Vec<String> },
    #[peer(7)]
    Leave { #[peer(22)] then: AfterLeave },
    #[peer(8)]
    RemoveParty { #[peer(23)] party: PartyId },
    #[peer(9)]
    Close,
    #[peer(10)]
    Accept { #[peer(24)] reservation: ReservationId },
    #[peer(11)]
    Decline { #[peer(24)] reservation: ReservationId },
    /// Ends the sender's assignment, and closes the chat if no other agent is in it.
    #[peer(12)]
    Conclude { #[peer(25)] disposition: Option<String>, #[peer(10)] note: Option<String> },
    #[peer(13)]
    Transfer { #[peer(26)] target: TransferTo },
    #[peer(14)]
    Note { #[peer(10)] text: String },
    #[peer(15)]
    Disposition { #[peer(25)] code: String },
    /// Deletes the content of the file that event `file_seq` shared.
    #[peer(20)]
    RemoveFile { #[peer(32)] file_seq: Seq },
    /// An external system's response to a flow step. A late response has no effect.
    #[peer(25)]
    StepResponse {
        #[peer(50)] step_seq: Seq,
        /// `ok`, `refused` or `timeout`.
        #[peer(51)] result: String,
        #[peer(20)] userdata: BTreeMap<String, String>,
    },
    /// A bot's response to event `seq`. A late response has no effect.
    #[peer(26)]
    BotTurn {
        #[peer(23)] party: PartyId,
        #[peer(50)] seq: Seq,
        /// Ends the bot's step with this result.
        #[peer(51)] step_result: Option<String>,
        #[peer(52)] acts: Vec<BotAct>,
    },
    /// The contact directory's result.
    #[peer(60)]
    Identified(#[peer(60)] Box<ContactIdentified>),
    /// Invites a colleague to a consult or conference.
    #[peer(61)]
    Consult(#[peer(61)] Consult),
    /// Cancels or ends the consult that event `consult_seq` requested.
    #[peer(62)]
    EndConsult { #[peer(62)] consult_seq: Seq },
    #[peer(63)]
    Pull(#[peer(63)] Pull),
    #[peer(64)]
    Park(#[peer(64)] Park),
    #[peer(65)]
    ChangeTags(#[peer(65)] TagChange),
    /// Adds a target, or updates the address of the same one.
    #[peer(70)]
    AddDeliveryTarget(#[peer(71)] Box<DeliveryTarget>),
    #[peer(71)]
    RemoveDeliveryTarget(#[peer(72)] RemoveDeliveryTarget),
    #[peer(72)]
    RecordDelivery(#[peer(73)] DeliveryRecorded),
    #[peer(73)]
    Resend { #[peer(74)] seq: Seq },
    /// May be the first input of a session.
    #[peer(74)]
    ReceiveChannelEvent(#[peer(75)] Box<ChannelEvent>),
    #[peer(75)]
    AttachmentStored(#[peer(76)] Box<AttachmentStored>),
    #[peer(76)]
    AttachmentFailed(#[peer(77)] AttachmentFailed),
    #[peer(77)]
    Retract { #[peer(74)] seq: Seq },
    /// The first input of a session that staff start on a channel.
    #[peer(78)]
    StartOnChannel(#[peer(78)] Box<StartOnChannel>),
    /// Takes a closed conversation off the list "Needs follow-up".
    #[peer(100)]
    ResolveFollowUp(#[peer(100)] FollowUpResolved),
    /// Sends a message to the customer, with options of the inbox.
    #[peer(130)]
    Reply {
        #[peer(10)] text: String,
        #[peer(28)] rich: Option<Box<RichPart>>,
        #[peer(70)] reply_to: Option<Seq>,
        /// The further recipients of an email, separated by commas.
        #[peer(140)] cc: Option<String>,
        /// Whether it is sent even if a colleague has replied since `known_seq`.
        #[peer(141)] ignores_collision: bool,
        /// Replaces `cc`, and in an email also `rich` and `reply_to`.
        #[peer(170)] email: Option<Box<WholeEmail>>,
    },
    /// Adds a note that waits for these colleagues.
    #[peer(131)]
    Mention { #[peer(10)] text: String, #[peer(130)] agents: Vec<AgentId> },
    /// Concludes without a follow-up.
    #[peer(132)]
    Dismiss {
        #[peer(25)] disposition: Option<String>,
        #[peer(10)] note: Option<String>,
        #[peer(131)] is_spam: bool,
    },
    /// Clears the sender's unread mark and mention, up to `known_seq`.
    #[peer(133)]
    MarkSeen,
    /// Sends a notice to the customer, unless a colleague has replied since `known_seq`.
    #[peer(134)]
    GuardedNotice { #[peer(18)] notice: Notice },
    /// The assignment job gives an open conversation to an agent, unless its assignee or queue has changed after
    /// the event `listed_seq`.
    #[peer(135)]
    Assign { #[peer(135)] agent: AgentId, #[peer(136)] listed_seq: Seq },
    /// The file for this message is on its way, or no longer is. It causes no event.
    #[peer(210)]
    UploadStatus { #[peer(210)] message_id: MessageId, #[peer(211)] is_running: bool },
    #[peer(160)]
    Correct(#[peer(160)] Correction),
    #[peer(180)]
    Action(#[peer(180)] ActionCommand),
    #[peer(244)]
    StopForErasure,
    /// Removes text from an event. The state holds no transcript, so the sending node has read that event with
    /// the sender's rights, checked the ranges and the sender's role, and states the event's audience.
    #[peer(249)]
    Redact { #[peer(249)] redaction: MessageRedacted, #[peer(11)] audience: Audience },
}

/// One action in a bot's turn.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub enum BotAct {
    SendText(String),
    /// Sends structured content with its fallback text.
    SendContent(String, Box<RichPart>),
    /// Sets userdata; an empty value removes the key.
    SetUserdata(BTreeMap<String, String>),
    ChangeTags(TagChange),
    /// Proposes an action, after the other acts of the turn. Only the first proposal counts.
    Propose(Box<BotProposal>),
}

impl Act {
    /// A plain text message.
    #[must_use]
    pub fn message(text: impl Into<String>, audience: Audience) -> Self {
        Self::Send { text: text.into(), rich: None, audience, reply_to: None }
    }

    /// The initial data of the session that this act may create.
    #[must_use]
    pub fn session_init(&self) -> Option<&SessionInit> {
        match self {
            Self::Create { init, .. } => Some(init),
            Self::ReceiveChannelEvent(event) => event.init.as_deref(),
            Self::StartOnChannel(start) | Self::Correct(Correction::Reopen { start, .. }) => {
                Some(&start.init)
            }
            _ => None,
        }
    }

    /// See [`Self::session_init`].
    pub fn session_init_mut(&mut self) -> Option<&mut SessionInit> {
        match self {
            Self::Create { init, .. } => Some(init),
            Self::ReceiveChannelEvent(event) => event.init.as_deref_mut(),
            Self::StartOnChannel(start) | Self::Correct(Correction::Reopen { start, .. }) => {
                Some(&mut start.init)
            }
            _ => None,
        }
    }
}

impl ActRequest {
    /// The ids under which this request may already be stored.
    pub fn ids(&self) -> impl Iterator<Item = &MessageId> + Clone {
        let former =
            if let Act::Join { invitation_holder: holder, .. } = &self.act { holder.as_ref() } else { None };
        std::iter::once(&self.id).chain(former)
    }

    /// Whether the event has one of these ids.
    #[must_use]
    pub fn has_id_of(&self, event: &Event) -> bool {
        self.ids().any(|id| event.request_id.as_ref() == Some(id))
    }
}

/// A message from an agent's journal to a session.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1)]
pub enum FromAgent {
    /// A reservation is stored; asks whether the session still needs an agent.
    #[peer(1)]
    Reserved {
        #[peer(2)] reservation: ReservationId,
        #[peer(3)] agent: AgentId,
        #[peer(4)] queue: String,
        #[peer(5)] deadline: Time,
        #[peer(180, default)] terms: ReservationTerms,
    },
    /// The agent gave up the reservation or is gone.
    #[peer(2)]
    GaveUp { #[peer(2)] reservation: ReservationId, #[peer(3)] agent: AgentId },
    /// Asks whether the session still uses the reservation. It is sent only after the deadline, when a
    /// session that does not use it never will.
    #[peer(3)]
    CheckHeld { #[peer(2)] reservation: ReservationId, #[peer(3)] agent: AgentId },
    /// The agent signed out or was signed out by an admin, so another agent must take over.
    #[peer(5)]
    SignedOut { #[peer(2)] reservation: ReservationId, #[peer(3)] agent: AgentId },
    /// The agent's journal has executed and published a command.
    #[peer(4)]
    CommandDone { #[peer(2)] reservation: ReservationId, #[peer(6)] command: ReservationCommand },
    /// The agent is signed out, and did not get the alert for this event. It needs no reply.
    #[peer(180)]
    Absent { #[peer(3)] agent: AgentId, #[peer(181)] alert_seq: Seq },
}

impl FromAgent {
    /// The reservation that the message is about.
    #[must_use]
    pub const fn reservation(&self) -> Option<ReservationId> {
        match self {
            Self::Reserved { reservation, .. }
            | Self::GaveUp { reservation, .. }
            | Self::CheckHeld { reservation, .. }
            | Self::SignedOut { reservation, .. }
            | Self::CommandDone { reservation, .. } => Some(*reservation),
            Self::Absent { .. } => None,
        }
    }
}

/// A session's reply to an agent's journal, sent only after the events that it depends on are published.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ReservationReply {
    /// The reservation is offered or in use.
    #[peer(0)] Held,
    /// The session does not want it.
    #[peer(1)] Denied,
    /// In reply to `CheckHeld` and `SignedOut`: it is neither offered nor in use, and never will be.
    #[peer(2)] NotHeld,
    #[peer(3)] Acknowledged,
}
