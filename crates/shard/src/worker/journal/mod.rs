//! A journal in memory: its state machine, and the state around it that must survive a panic of the machine.
//! This module performs no I/O, and does not run inputs through the state machine.

mod gauge;
mod state;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use gauge::OpenJournalGauge;
use holdfast_base::limits;
use holdfast_base::types::routing::{Availability, RoutingRequest};
use holdfast_base::types::{AgentId, JournalId, MessageId, PartyId, ReservationId, Seq, SessionId, Time};
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::agent::{AgentDay, DevicePresence};
use holdfast_domain::session::event::{Actor, Event, EventKind, MessageRedacted, ReservationCommand};
use holdfast_domain::session::input::{Act, ActRequest, FromAgent, ReservationReply};
use holdfast_domain::session::redaction::Redactions;
use holdfast_domain::session::{OutboundId, Presence, Reader, Session};
use holdfast_domain::stored;
use holdfast_runtime::oneshot;
use holdfast_shard_api::messages::{Query, Reply, ToAgent, ToSession};
use holdfast_shard_api::{AgentSummary, Mailbox, Principal, Receipt, RequestError, Summary};
use holdfast_store::journal::adopt::Adopted;
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::epoch_start::Chain;
use holdfast_store::journal::ids::RecentIds;
use holdfast_store::journal::lists::ListPosition;
use holdfast_store::journal::window::{PublishWindow, WriteProgress};
use holdfast_store::rows::Batch;
pub(super) use state::{JournalState, Journals, Stage, StageTrigger};

use crate::worker::JournalKey;
use crate::worker::archive::{FeedStatus, HeadStatus};
use crate::worker::effects::action::ActionRun;
use crate::worker::effects::delivery::Deliveries;
use crate::worker::effects::routing::Registrations;
use crate::worker::read::UnmaskedTexts;

/// The state machine of a journal.
#[derive(Debug)]
pub enum Machine {
    Session(Box<Session>, Presence),
    Agent(Box<AgentDay>, DevicePresence),
}

impl Machine {
    /// The state, as a checkpoint or record stores it.
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(1024);
        match self {
            Self::Session(session, _) => stored::encode_session(session, &mut out),
            Self::Agent(day, _) => stored::encode_agent(day, &mut out),
        }
        out
    }
}

/// An event of either kind of journal.
#[derive(Clone, Debug)]
pub enum JournalEvent {
    Session(Arc<Event>),
    Agent(Arc<AgentEvent>),
}

/// A recent event.
#[derive(Clone, Debug)]
pub struct RecentEvent {
    pub seq: Seq,
    pub item: JournalEvent,
    pub bytes: usize,
}

/// What happens once an event is published.
#[derive(Debug)]
pub enum AfterPublish {
    /// A caller gets its result.
    Reply(Reply, Result<Receipt, RequestError>),
    /// An agent's journal gets a session's reply.
    ToAgent(AgentId, ReservationId, ReservationReply),
    /// A session gets the reply of an agent's journal.
    ToSession(SessionId, FromAgent),
    /// A caller gets the state as it was when the request arrived, now that this state is published.
    Summary(oneshot::Sender<Result<Summary, RequestError>>, Box<Result<Summary, RequestError>>),
    /// Like `Summary`, for an agent's journal.
    AgentSummary(oneshot::Sender<Result<AgentSummary, RequestError>>, AgentSummary),
    /// The matchmaker learns that a reservation was granted.
    Reserved(ReservationId),
}

/// A connection that follows the journal.
#[derive(Debug)]
pub struct Follower {
    pub mailbox: Mailbox,
    /// Who follows the session. For an agent's journal, this is always the system principal.
    pub principal: Principal,
    pub attached_seq: Seq,
    /// What it may see; only for a session.
    pub reader: Option<Reader>,
    /// The party that counts as connected while this follower is attached.
    pub party: Option<PartyId>,
    /// The device that counts as connected while this follower is attached.
    pub device: Option<String>,
}

impl Follower {
    /// Records that its party has connected.
    pub fn record_connected(&self, presence: &mut Presence, now: Time) {
        match self.party {
            Some(party) if self.principal.is_in_background => presence.on_background_connected(party),
            Some(party) => presence.on_connected(party, now),
            None => {}
        }
    }

    /// Records that its party has disconnected, after it was sent the events up to `sent`.
    pub fn record_disconnected(&self, presence: &mut Presence, sent: Seq, now: Time) {
        match self.party {
            Some(party) if self.principal.is_in_background => presence.on_background_disconnected(party, now),
            Some(party) => {
                presence.mark_sent(party, sent);
                presence.on_disconnected(party, now);
            }
            None => {}
        }
    }
}

/// An input for a journal.
#[derive(Debug)]
pub enum PendingInput {
    Session(ToSession),
    Agent(ToAgent),
}

impl PendingInput {
    /// An act that the worker itself requests, and whose result it does not wait for.
    pub fn internal(by: Actor, id: MessageId, act: Act) -> Self {
        let principal = Principal::from_actor(Actor::System);
        Self::Session(ToSession::Act(principal, ActRequest { by, id, known_seq: None, act }, Reply::Nobody))
    }

    /// Sends an error to the caller, if one is waiting.
    pub fn reject(self, error: RequestError) {
        match self {
            Self::Session(ToSession::Act(_, _, reply)) | Self::Agent(ToAgent::Act(_, _, reply)) => {
                reply.send(Err(error));
            }
            Self::Session(ToSession::Query(_, query)) => query.reject(error),
            Self::Agent(ToAgent::Summary(reply)) => drop(reply.send(Err(error))),
            Self::Agent(ToAgent::Attach(_, _, reply)) => drop(reply.send(Err(error))),
            // These inputs need no error: state machines resend messages that get no response, and a closed
            // connection expects no response.
            Self::Session(ToSession::Agent(..) | ToSession::Detach(_))
            | Self::Agent(
                ToAgent::Command(..) | ToAgent::Reserve(..) | ToAgent::Reply(..) | ToAgent::Detach(_),
            ) => {}
        }
    }

    /// Whether it may change its journal.
    pub const fn is_change(&self) -> bool {
        match self {
            Self::Session(ToSession::Act(..) | ToSession::Agent(..))
            | Self::Agent(
                ToAgent::Act(..) | ToAgent::Command(..) | ToAgent::Reserve(..) | ToAgent::Reply(..),
            ) => true,
            Self::Session(ToSession::Query(..) | ToSession::Detach(_))
            | Self::Agent(ToAgent::Summary(_) | ToAgent::Attach(..) | ToAgent::Detach(_)) => false,
        }
    }

    /// Whether this kind of input comes from reconnecting clients. Thousands of these arrive during a
    /// takeover.
    pub fn is_from_reconnect(&self) -> bool {
        match self {
            Self::Session(input) => self.is_attach_only() || matches!(input, ToSession::Detach(_)),
            Self::Agent(_) => !self.is_change(),
        }
    }

    /// Whether it only attaches a follower to a session.
    pub fn is_attach_only(&self) -> bool {
        matches!(self, Self::Session(ToSession::Query(_, Query::Attach { .. })))
    }
}

/// A write that is retried with the same bytes until its outcome is known.
#[derive(Debug)]
pub struct WriteInFlight {
    pub batch: Batch,
    /// Its first and last event; it has none if `first > last`.
    pub events: (Seq, Seq),
    pub has_claim: bool,
    pub list_position: Option<ListPosition>,
    /// When it was first sent, by the monotonic clock of the runtime.
    pub first_sent_at: u64,
    pub retries: u32,
}

/// The subject of a message to another component.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NoteTopic {
    /// To the matchmaker: a session's request for an agent, or an agent's availability.
    Matchmaker,
    /// To the matchmaker: a request to consult any agent of a queue.
    Consult(Seq),
    /// To an agent's journal.
    Command(ReservationId, ReservationCommand),
    /// To the journal of an agent who is invited to a consult.
    Invite(ReservationId),
    /// To the journal of an agent whose workbin or inbox holds the session, about one event.
    Alert(Seq, AgentId),
    /// To a session, about one reservation.
    Reservation(SessionId, Option<ReservationId>),
    /// To a session from which the agent's journal has not heard for a long time.
    LivenessCheck(SessionId, Option<ReservationId>),
}

/// The last message on a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteContent {
    /// The topic has only one possible message.
    Once,
    RequestAgent(Box<RoutingRequest>),
    Announce(Availability),
    ToSession(FromAgent),
}

/// An open journal.
#[derive(Debug)]
pub struct OpenJournal {
    pub id: JournalId,
    /// Its state, including in-flight events.
    pub machine: Machine,
    pub window: PublishWindow,
    pub recent_ids: RecentIds,
    /// Which epoch each seq belongs to, in-flight events included.
    pub chain: Chain,
    /// The events adopted from the store. They are kept here until the claim is sent.
    pub adopted: Option<Adopted>,
    /// The most recently published events, followed by all events in flight.
    pub recent: VecDeque<RecentEvent>,
    pub recent_bytes: usize,
    /// Whether `recent` began at a checkpoint or dropped events, and no earlier event was read since.
    pub lacks_earlier_events: bool,
    /// The unmasked text of recent messages, for staff.
    pub unmasked: UnmaskedTexts,
    pub followers: Vec<Follower>,
    pub after_publish: VecDeque<(Seq, AfterPublish)>,
    /// Inputs that wait for room in the window or for the claim.
    pub held_inputs: VecDeque<PendingInput>,
    /// In-flight writes, by ticket.
    pub writes_in_flight: BTreeMap<u64, WriteInFlight>,
    /// States that become checkpoints when their seq is published.
    pub staged_checkpoints: VecDeque<Checkpoint>,
    pub checkpoint_seq: Seq,
    pub wake_at: Option<Time>,
    pub last_used_at: Time,
    /// Milliseconds by which the journal's clock is ahead of the worker's. The journal's clock starts at the
    /// wall-clock time or the time of the last event, whichever is later, and then runs monotonically.
    pub clock_offset: i64,
    pub head_status: HeadStatus,
    pub feed: FeedStatus,
    /// Counts it in the metrics, and records whether it is quarantined.
    pub gauge: OpenJournalGauge,
    /// Whether old rows are being searched for a message id. No later input is decided until that ends.
    pub is_searching_id: bool,
    pub stage: Stage,
    /// The last message on each topic and its time, to pace resending.
    pub last_notes: BTreeMap<NoteTopic, (Time, NoteContent)>,
    /// Whether the matchmaker may have it listed as waiting or available.
    pub is_announced: bool,
    pub registrations: Registrations,
    pub running_downloads: Vec<Seq>,
    pub is_identifying: bool,
    pub outbound_in_flight: Option<OutboundId>,
    /// The last turn that a bot accepted with status 202.
    pub deferred_turn: Option<OutboundId>,
    pub deliveries: Deliveries,
    pub action_run: ActionRun,
}

impl OpenJournal {
    /// A journal without events.
    pub(super) fn new(id: JournalId, window: PublishWindow, last_used_at: Time, clock_offset: i64) -> Self {
        let now = last_used_at.shifted(clock_offset);
        let machine = match &id {
            JournalId::Session(id) => {
                let session = Session::new(*id);
                let presence = Presence::starting_at(now);
                Machine::Session(Box::new(session), presence)
            }
            JournalId::Agent(agent, run) => {
                let day = AgentDay::new(agent.clone(), *run);
                let presence = DevicePresence::for_day(now, &day);
                Machine::Agent(Box::new(day), presence)
            }
        };
        Self {
            id,
            machine,
            window,
            recent_ids: RecentIds::default(),
            chain: Vec::new(),
            adopted: None,
            recent: VecDeque::new(),
            recent_bytes: 0,
            lacks_earlier_events: false,
            unmasked: Default::default(),
            followers: Vec::new(),
            after_publish: VecDeque::new(),
            held_inputs: VecDeque::new(),
            writes_in_flight: BTreeMap::new(),
            staged_checkpoints: VecDeque::new(),
            checkpoint_seq: Seq(0),
            wake_at: None,
            last_used_at,
            clock_offset,
            head_status: HeadStatus::default(),
            feed: FeedStatus::default(),
            gauge: OpenJournalGauge::new(),
            is_searching_id: false,
            stage: Stage::Active,
            last_notes: BTreeMap::new(),
            is_announced: false,
            registrations: Registrations::default(),
            running_downloads: Vec::new(),
            is_identifying: false,
            outbound_in_flight: None,
            deferred_turn: None,
            deliveries: Deliveries::default(),
            action_run: ActionRun::None,
        }
    }

    pub(super) fn reset_presence(&mut self, now: Time) {
        match &mut self.machine {
            Machine::Session(_, presence) => *presence = Presence::starting_at(now),
            Machine::Agent(day, presence) => *presence = DevicePresence::for_day(now, day),
        }
    }

    /// Its key in the worker.
    pub fn key(&self) -> JournalKey {
        JournalKey::of(&self.id)
    }

    /// Whether all of this owner's writes are published.
    pub fn is_all_published(&self) -> bool {
        self.window.is_idle() || self.window.claim_progress() == WriteProgress::Missing
    }

    /// Adds an event that was just decided or adopted.
    pub fn push_recent(&mut self, seq: Seq, item: JournalEvent, bytes: usize) {
        if let JournalEvent::Session(event) = &item
            && let EventKind::MessageRedacted(redaction) = &event.kind
        {
            self.redact(redaction);
        }
        self.recent_bytes += bytes;
        self.recent.push_back(RecentEvent { seq, item, bytes });
    }

    /// Removes the text from memory, so that readers of recent events need not apply redactions.
    fn redact(&mut self, redaction: &MessageRedacted) {
        self.unmasked.remove(redaction.seq);
        let redactions = Redactions::from(redaction.clone());
        for recent in &mut self.recent {
            if let JournalEvent::Session(event) = &mut recent.item {
                redactions.apply_shared(std::slice::from_mut(event));
            }
        }
    }

    /// The redactions to apply to events that are read from the journal's rows.
    #[must_use]
    pub fn redactions(&self) -> Redactions {
        self.session().map(Session::redactions).unwrap_or_default()
    }

    /// Drops published events that exceed the memory limit.
    pub fn trim_recent(&mut self) {
        let published = self.window.published();
        while self.recent.len() > limits::RECENT_EVENTS_MAX
            || self.recent_bytes > limits::RECENT_EVENTS_BYTES_MAX
        {
            match self.recent.front() {
                Some(first) if first.seq <= published && self.recent.len() > 1 => {
                    self.recent_bytes -= first.bytes;
                    self.recent.pop_front();
                    self.lacks_earlier_events = true;
                }
                _ => break,
            }
        }
    }

    /// A recent event.
    #[must_use]
    pub fn recent_at(&self, seq: Seq) -> Option<&RecentEvent> {
        let first = self.recent.front()?.seq;
        let index = usize::try_from(seq.0.checked_sub(first.0)?).ok()?;
        self.recent.get(index)
    }

    /// Whether everything above `from` is in memory.
    #[must_use]
    pub fn recent_covers(&self, from: Seq) -> bool {
        from >= self.window.published() || self.recent.front().is_some_and(|first| first.seq <= from.next())
    }

    /// The last event that readers may get. Normally this is the last published event. In a quarantined
    /// journal, it is capped at the last event that the state machine applied.
    #[must_use]
    pub fn readable_seq(&self) -> Seq {
        let published = self.window.published();
        let applied = || self.recent.back().map_or(self.checkpoint_seq, |recent| recent.seq);
        if self.gauge.is_quarantined() { applied().min(published) } else { published }
    }

    /// The session's state; `None` for an agent's journal.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        match &self.machine {
            Machine::Session(session, _) => Some(session),
            Machine::Agent(..) => None,
        }
    }

    /// Whether the outcome of a request would be unknown if this owner ended now.
    pub(super) fn has_unrecorded_request(&self) -> bool {
        self.deliveries.has_unrecorded_request() || !matches!(self.action_run, ActionRun::None)
    }

    /// Whether it has no followers and no work in progress.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.followers.is_empty() && self.has_no_work()
    }

    /// Whether no input, write or delivery is in progress. It may have followers.
    pub(super) fn has_no_work(&self) -> bool {
        self.is_all_published()
            && self.after_publish.is_empty()
            && self.held_inputs.is_empty()
            && self.writes_in_flight.is_empty()
            && !self.is_searching_id
            && !self.deliveries.is_busy()
            && !self.gauge.is_quarantined()
    }
}
