//! The state of a session, and its field numbers in a checkpoint (see [`holdfast_base::codec`]). It is derived from
//! events only, and holds no transcript.

pub(crate) mod action;
pub(crate) mod consult;
pub(crate) mod contact;
pub(crate) mod corrections;
pub(crate) mod deadlines;
pub(crate) mod deferral;
mod excerpt;
mod flow;
mod head;
pub(crate) mod inbox;
pub(crate) mod messaging;
pub(crate) mod park;
pub(crate) mod pull;
mod routing;
pub(crate) mod tags;

pub use excerpt::{Excerpt, Preview, one_line_excerpt};
pub(crate) use flow::{BotState, CustomStep, FlowState};
pub use head::{Head, RecordState};
pub(crate) use routing::{AcceptedOffer, GuessedAssignee, Offer, PendingCommand, QueueEntry, RoutingState};

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, Audience, PartyId, ReservationId, Role, Seq, SessionId, Time};
use holdfast_config::center::FilesSent;

use crate::session::content::Question;
use crate::session::event::{Actor, AfterLeave, CloseReason, Party, SessionInit};
use crate::session::follow_up::FollowUpState;
use crate::session::waiting::Waits;

/// The phase of an interaction.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum Phase {
    #[row(0)] NotCreated,
    #[row(1)] Online,
    /// The chat has ended; wrap-up and post-processing continue.
    #[row(2)] Offline,
    #[row(3)] Stopped,
}

/// The state of one session. `encode_session` writes the idle times and the custom step to the reserved keys.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(reserved(30, 31, 32, 33))]
pub struct Session {
    #[store(1)]
    pub(crate) id: SessionId,
    #[store(2)]
    pub(crate) seq: Seq,
    #[store(3)]
    pub(crate) last_event_at: Time,
    #[store(4)]
    pub(crate) phase: Phase,
    /// The initial data, without the userdata, which is in `data`.
    #[store(5)]
    pub(crate) init: Option<Box<SessionInit>>,
    #[store(6)]
    pub(crate) created_at: Time,
    #[store(7)]
    pub(crate) next_party_id: u32,
    #[store(8)]
    #[show]
    pub(crate) present: Vec<PresentParty>,
    /// The parties that left most recently, which determines who may still read.
    #[store(9)]
    #[show]
    pub(crate) past_parties: VecDeque<PastParty>,
    #[store(10)]
    pub(crate) has_had_customer: bool,
    #[store(11)]
    pub(crate) data: BTreeMap<String, String>,
    #[store(12)]
    #[show]
    pub(crate) routing: RoutingState,
    #[store(13)]
    #[show]
    pub(crate) flow: Option<FlowState>,
    /// What the last party to leave requested; valid only while that is the latest event.
    #[store(14)]
    pub(crate) after_leave: AfterLeave,
    /// The time of the last message or change of parties.
    #[store(15)]
    pub(crate) last_activity_at: Time,
    #[store(16)]
    pub(crate) idle_close_at: Option<Time>,
    #[store(17, flatten)]
    #[show]
    pub(crate) closed: Option<ChatEnd>,
    #[store(19)]
    pub(crate) stopped: Option<(Time, Seq)>,
    /// The latest question with choices or fields that the customer was shown.
    #[store(26)]
    pub(crate) question: Option<Box<Question>>,
    #[store(21, flatten)]
    pub(crate) totals: HeadTotals,
    /// The most recent uploaded files that are not deleted.
    #[store(28)]
    #[show]
    pub(crate) files: VecDeque<SharedFile>,
    /// The idle times that the flow set for this chat.
    #[store(skip)]
    #[show]
    pub(crate) idle_times: IdleTimes,
    #[store(60, default)]
    #[show]
    pub(crate) contact: contact::ContactState,
    #[store(61, default)]
    #[show]
    pub(crate) consults: consult::ConsultState,
    #[store(62, default)]
    #[show]
    pub(crate) pull: pull::PullState,
    #[store(63, default)]
    #[show]
    pub(crate) park: park::ParkState,
    #[store(64, default)]
    #[show]
    pub(crate) tags: tags::TagState,
    #[store(65, default)]
    #[show]
    pub(crate) deadlines: deadlines::DeadlineState,
    #[store(70, default)]
    #[show]
    pub(crate) messaging: messaging::MessagingState,
    #[store(100, default)]
    #[show]
    pub(crate) follow_up: FollowUpState,
    #[store(130, default)]
    #[show]
    pub(crate) inbox: inbox::InboxState,
    #[store(139, default)]
    pub(crate) excerpt: Option<Box<excerpt::ExcerptState>>,
    #[store(140, default)]
    #[show]
    pub(crate) waits: Waits,
    #[store(160, default)]
    #[show]
    pub(crate) corrections: Option<Box<corrections::CorrectionState>>,
    #[store(180, default)]
    #[show]
    pub(crate) actions: Option<Box<action::ActionState>>,
}

/// The idle times of one chat, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct IdleTimes {
    pub(crate) alert_after_ms: Option<u64>,
    pub(crate) close_after_ms: Option<u64>,
    /// Whether the current silence has had its second alert.
    pub(crate) has_alerted_twice: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct PresentParty {
    #[store(1)]
    pub(crate) party: Party,
    #[store(2)]
    pub(crate) joined_at: Time,
    #[store(3)]
    pub(crate) away_since: Option<Time>,
    #[store(4)]
    pub(crate) read_seq: Seq,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct PastParty {
    #[store(1)]
    pub(crate) id: PartyId,
    #[store(2)]
    pub(crate) role: Role,
    #[store(3)]
    pub(crate) agent: Option<AgentId>,
    #[store(4)]
    pub(crate) audience: Audience,
    /// The last event that a customer who left may read; `None` if the customer stayed until the chat closed.
    #[store(6)]
    pub(crate) readable_until: Option<Seq>,
    /// The highest read receipt since it left.
    #[store(7, default)]
    pub(crate) late_read_seq: Seq,
    #[store(8, default)]
    pub(crate) late_receipts: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct ChatEnd {
    #[store(17)]
    pub(crate) at: Time,
    #[store(18)]
    pub(crate) reason: CloseReason,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub(crate) struct HeadTotals {
    #[store(21)]
    pub(crate) agents: Vec<AgentId>,
    #[store(22)]
    pub(crate) disposition: Option<String>,
    #[store(23)]
    pub(crate) message_count: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct SharedFile {
    /// The event that shared it.
    #[store(1)]
    pub(crate) seq: Seq,
    #[store(2)]
    pub(crate) by: Actor,
    #[store(5)]
    pub(crate) audience: Audience,
    #[store(7)]
    pub(crate) bytes: u64,
    /// Whether a customer sent it, so that it counts against the limits.
    #[store(8)]
    pub(crate) is_from_customer: bool,
}

impl Session {
    /// A session without events.
    #[must_use]
    pub fn new(id: SessionId) -> Self {
        Self {
            id,
            seq: Seq(0),
            last_event_at: Time(0),
            phase: Phase::NotCreated,
            init: None,
            created_at: Time(0),
            next_party_id: 1,
            present: Vec::new(),
            past_parties: VecDeque::new(),
            has_had_customer: false,
            data: BTreeMap::new(),
            routing: RoutingState::default(),
            flow: None,
            after_leave: AfterLeave::Keep,
            last_activity_at: Time(0),
            idle_close_at: None,
            closed: None,
            stopped: None,
            question: None,
            totals: HeadTotals::default(),
            files: VecDeque::new(),
            idle_times: IdleTimes::default(),
            contact: contact::ContactState::default(),
            consults: consult::ConsultState::default(),
            pull: pull::PullState::default(),
            park: park::ParkState::default(),
            tags: tags::TagState::default(),
            deadlines: deadlines::DeadlineState::default(),
            messaging: messaging::MessagingState::default(),
            follow_up: FollowUpState::default(),
            inbox: inbox::InboxState::default(),
            excerpt: None,
            waits: Waits::default(),
            corrections: None,
            actions: None,
        }
    }

    /// Whether it waits in a queue.
    #[must_use]
    pub const fn is_in_queue(&self) -> bool {
        self.routing.is_waiting
    }

    /// Whether an event after `seq` changed the excerpt.
    #[must_use]
    pub fn excerpt_changed_after(&self, seq: Seq) -> bool {
        self.excerpt.as_ref().is_some_and(|excerpt| excerpt.changed_seq > seq)
    }

    /// The parties that have left, with their roles and agents.
    pub fn past_parties(&self) -> impl Iterator<Item = (PartyId, Role, Option<&AgentId>)> {
        self.past_parties.iter().map(|past| (past.id, past.role, past.agent.as_ref()))
    }

    /// What the channel's provider reported about the customer's address.
    #[must_use]
    pub fn channel_facts(&self) -> BTreeMap<String, String> {
        self.messaging.delivery.outbox.as_deref().map(|outbox| outbox.facts.clone()).unwrap_or_default()
    }

    /// The session's id.
    #[must_use]
    pub const fn id(&self) -> SessionId {
        self.id
    }

    /// The latest event.
    #[must_use]
    pub const fn seq(&self) -> Seq {
        self.seq
    }

    /// The time of the latest event.
    #[must_use]
    pub const fn last_event_at(&self) -> Time {
        self.last_event_at
    }

    /// The current phase.
    #[must_use]
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// The configuration version that was active at creation; 0 before it.
    #[must_use]
    pub fn config_version(&self) -> u64 {
        self.init.as_ref().map_or(0, |init| init.config_version)
    }

    /// The service; empty before creation.
    #[must_use]
    pub fn service(&self) -> &str {
        self.init.as_ref().map_or("", |init| &init.service)
    }

    /// The closed conversation to which staff have replied with this one.
    #[must_use]
    pub fn replied_session(&self) -> Option<SessionId> {
        let init = self.init.as_ref().filter(|init| init.creator == Actor::System)?;
        init.reopened.as_ref().map(|reopened| reopened.predecessor)
    }

    /// The unit; empty before creation.
    #[must_use]
    pub fn unit(&self) -> &str {
        self.init.as_ref().map_or("", |init| &init.unit)
    }

    /// The queue that it is waiting in.
    #[must_use]
    pub fn queue(&self) -> Option<&str> {
        self.routing
            .queue_entry
            .as_ref()
            .filter(|_| self.routing.is_waiting)
            .map(|entry| entry.queue.as_str())
    }

    /// The current or last queue.
    #[must_use]
    pub fn last_queue(&self) -> Option<&str> {
        self.routing.queue_entry.as_ref().map(|entry| entry.queue.as_str())
    }

    /// When it was created.
    #[must_use]
    pub const fn created_at(&self) -> Time {
        self.created_at
    }

    /// The queue that it is waiting in, and since when.
    #[must_use]
    pub fn queue_and_wait_start(&self) -> Option<(&str, Time)> {
        self.queue().map(|queue| (queue, self.routing.unassigned_since))
    }

    /// The assigned agent and the reservation.
    #[must_use]
    pub fn assignment(&self) -> Option<(&AgentId, ReservationId)> {
        self.routing.assignment.as_ref().map(|work| (&work.agent, work.reservation))
    }

    /// The agent, reservation and deadline of the open offer.
    #[must_use]
    pub fn current_offer(&self) -> Option<(&AgentId, ReservationId, Time)> {
        self.routing.offer.as_ref().map(|offer| (&offer.agent, offer.reservation, offer.deadline))
    }

    /// The current userdata.
    #[must_use]
    pub const fn data(&self) -> &BTreeMap<String, String> {
        &self.data
    }

    /// The present parties, and whether each is away.
    pub fn parties(&self) -> impl Iterator<Item = (&Party, bool)> {
        self.present.iter().map(|here| (&here.party, here.away_since.is_some()))
    }

    /// The present party of an agent or supervisor.
    #[must_use]
    pub fn party_of(&self, agent: &AgentId) -> Option<PartyId> {
        self.present.iter().find(|here| here.party.agent.as_ref() == Some(agent)).map(|here| here.party.id)
    }

    /// The latest question with choices or fields that the customer was shown.
    #[must_use]
    pub fn question(&self) -> Option<&Question> {
        self.question.as_deref()
    }

    /// The totals of the customers' files that are not deleted.
    #[must_use]
    pub fn files_sent(&self) -> FilesSent {
        self.files.iter().filter(|file| file.is_from_customer).fold(FilesSent::default(), |sent, file| {
            FilesSent { count: sent.count + 1, bytes: sent.bytes.saturating_add(file.bytes) }
        })
    }

    pub(crate) fn present_party(&self, party: PartyId) -> Option<&PresentParty> {
        self.present.iter().find(|here| here.party.id == party)
    }

    pub(crate) fn has_customer(&self) -> bool {
        self.present.iter().any(|here| here.party.role == Role::Customer)
    }

    pub(crate) fn has_serving_party_except(&self, excluded: Option<PartyId>) -> bool {
        self.present.iter().any(|here| Some(here.party.id) != excluded && here.is_serving())
    }

    /// Whether the customer has yet to join a session that somebody else created.
    pub(crate) const fn awaits_customer(&self) -> bool {
        matches!(self.phase, Phase::Online) && !self.has_had_customer
    }

    /// Whether no party that keeps a session open is present.
    pub(crate) fn has_no_parties_left(&self) -> bool {
        let is_served = self.present.iter().any(|here| here.is_serving() && !here.is_bot_agent());
        !self.awaits_customer() && !self.has_customer() && (!is_served || self.inbox().is_some())
    }
}

impl PresentParty {
    /// Whether this is an agent or supervisor who is visible to the customer.
    pub(crate) fn is_serving(&self) -> bool {
        (matches!(self.party.role, Role::Agent | Role::Supervisor) || self.is_bot_agent())
            && self.party.audience == Audience::All
    }

    /// Whether this is a bot that signed in as an agent.
    pub(crate) const fn is_bot_agent(&self) -> bool {
        matches!(self.party.role, Role::Bot) && self.party.agent.is_some()
    }

    /// Whether this is a person, who can be absent.
    pub(crate) const fn is_person(&self) -> bool {
        matches!(self.party.role, Role::Customer | Role::Agent | Role::Supervisor)
    }
}
