//! A journal that is open in memory: its machine and everything around it that must outlive a panic of the machine.
//! Never performs IO and never decides what an input means.

mod gauge;
mod state;

use gauge::OpenGauge;
pub(super) use state::{JournalState, Journals, Stage, Trigger};

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use crate::agent::event::AgentEvent;
use crate::agent::{AgentDay, DevicePresence};
use crate::limits;
use crate::routing::Seek;
use crate::runtime::oneshot;
use crate::session::event::{Actor, Event, ReservationCommand};
use crate::session::input::{Act, ActRequest, FromAgent, ReservationReply};
use crate::session::{Asked, Presence, Reader, Session};
use crate::shard::api::messages::{Query, Reply, ToAgent, ToSession};
use crate::shard::api::{AgentSummary, Mailbox, Principal, Receipt, RequestError, Summary};
use crate::shard::worker::Key;
use crate::shard::worker::archive::Projection;
use crate::shard::worker::read::Originals;
use crate::store::codec;
use crate::store::journal::adopt::Adopted;
use crate::store::journal::checkpoint::Checkpoint;
use crate::store::journal::epoch_start::Chain;
use crate::store::journal::ids::Ids;
use crate::store::journal::lists::ListPosition;
use crate::store::journal::window::{Part, Window};
use crate::store::rows::Batch;
use crate::types::{AgentId, JournalId, MessageId, PartyId, ReservationId, Seq, SessionId, Time};

/// The machine of a journal.
#[derive(Debug)]
pub enum Machine {
    /// A conversation.
    Session(Box<Session>, Presence),
    /// An agent's day.
    Agent(Box<AgentDay>, DevicePresence),
}

impl Machine {
    /// The state, as a checkpoint or record stores it.
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(1024);
        match self {
            Self::Session(session, _) => codec::encode_session(session, &mut out),
            Self::Agent(day, _) => codec::encode_agent(day, &mut out),
        }
        out
    }
}

/// An event as it goes to readers.
#[derive(Clone, Debug)]
pub enum Item {
    /// Of a session.
    Session(Arc<Event>),
    /// Of an agent's journal.
    Agent(Arc<AgentEvent>),
}

/// One of the last events.
#[derive(Clone, Debug)]
pub struct Recent {
    /// Its place.
    pub seq: Seq,
    /// Itself.
    pub item: Item,
    /// Bytes it holds, about.
    pub bytes: usize,
}

/// What happens once an event is published.
#[derive(Debug)]
pub enum AfterPublish {
    /// A caller gets its result.
    Reply(Reply, Result<Receipt, RequestError>),
    /// An agent's journal gets a session's answer.
    Told(AgentId, ReservationId, ReservationReply),
    /// A session gets an agent's answer.
    Answer(SessionId, FromAgent),
    /// Somebody gets the state as it was when asked, now that it is published.
    Summary(oneshot::Sender<Result<Summary, RequestError>>, Box<Result<Summary, RequestError>>),
    /// The same of an agent.
    AgentSummary(oneshot::Sender<Result<AgentSummary, RequestError>>, AgentSummary),
    /// The matchmaker gets an agent's answer.
    Reserved(ReservationId),
}

/// A connection that follows the journal.
#[derive(Debug)]
pub struct Follower {
    /// Its way in.
    pub to: Mailbox,
    /// As whom, for a session; a device's name otherwise.
    pub who: Principal,
    /// What it had heard when it came.
    pub known: Seq,
    /// What it may see; a session's only.
    pub reader: Option<Reader>,
    /// The party that counts as connected while this follows.
    pub party: Option<PartyId>,
    /// The device that counts as connected while this follows.
    pub device: Option<String>,
}

/// Something that waits until the journal can take it.
#[derive(Debug)]
pub enum PendingInput {
    /// For a session.
    Session(ToSession),
    /// For an agent.
    Agent(ToAgent),
}

impl PendingInput {
    /// An act that the worker itself requests, and whose result it does not wait for.
    pub fn internal(by: Actor, id: MessageId, act: Act) -> Self {
        let who = Principal { by: Actor::System, roles: Vec::new(), units: Vec::new() };
        Self::Session(ToSession::Act(who, ActRequest { by, id, after: None, act }, Reply::Nobody))
    }

    /// Sends an error to the caller, if one is waiting.
    pub fn reject(self, error: RequestError) {
        match self {
            Self::Session(ToSession::Act(_, _, reply)) | Self::Agent(ToAgent::Act(_, _, reply)) => {
                reply.give(Err(error));
            }
            Self::Session(ToSession::Query(_, query)) => query.refuse(error),
            Self::Agent(ToAgent::Summary(reply)) => drop(reply.send(Err(error))),
            Self::Agent(ToAgent::Attach(_, _, reply)) => drop(reply.send(Err(error))),
            // State machines resend what got no response, and a closed connection needs none.
            Self::Session(ToSession::Agent(..) | ToSession::Detach(_))
            | Self::Agent(
                ToAgent::Errand(..) | ToAgent::Reserve(..) | ToAgent::Told(..) | ToAgent::Detach(_),
            ) => {}
        }
    }

    /// Whether it may change its journal.
    pub const fn is_change(&self) -> bool {
        match self {
            Self::Session(ToSession::Act(..) | ToSession::Agent(..))
            | Self::Agent(
                ToAgent::Act(..) | ToAgent::Errand(..) | ToAgent::Reserve(..) | ToAgent::Told(..),
            ) => true,
            Self::Session(ToSession::Query(..) | ToSession::Detach(_))
            | Self::Agent(ToAgent::Summary(_) | ToAgent::Attach(..) | ToAgent::Detach(_)) => false,
        }
    }

    /// Whether it only wants to hear what others say.
    pub fn only_follows(&self) -> bool {
        matches!(self, Self::Session(ToSession::Query(_, Query::Attach { .. })))
    }
}

/// A write whose outcome is not known yet: repeated, same bytes, until it is.
#[derive(Debug)]
pub struct WriteInFlight {
    /// The bytes.
    pub batch: Batch,
    /// The own events in it, first and last; empty when `first > last`.
    pub events: (Seq, Seq),
    /// Whether the claim is in it.
    pub claim: bool,
    /// Where the active row in it lies, if one is.
    pub list: Option<ListPosition>,
    /// When it was first sent, by the monotonic clock of the runtime.
    pub sent: u64,
    /// How often it was sent again.
    pub tries: u32,
}

/// What a journal says things to others about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NoteTopic {
    /// To the matchmaker: what is sought, or who is there.
    Matchmaker,
    /// To an agent's journal.
    Errand(ReservationId, ReservationCommand),
    /// To a session.
    Tell(SessionId),
    /// To a session whose agent's journal has heard nothing of it for long.
    Check(SessionId),
}

/// What was said last about a topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteContent {
    /// There is only one thing to say.
    Once,
    /// What is sought.
    Seek(Seek),
    /// Who is there: queues, free capacity, idle since.
    Announce(Vec<String>, u32, Time),
    /// What an agent's journal told a session.
    Told(FromAgent),
}

/// An open journal.
#[derive(Debug)]
pub struct OpenJournal {
    /// Which.
    pub id: JournalId,
    /// Its machine, in-flight events included.
    pub machine: Machine,
    /// What is in flight.
    pub window: Window,
    /// Message ids of the last events.
    pub ids: Ids,
    /// Which epoch each seq belongs to, in-flight events included.
    pub chain: Chain,
    /// What was read, until the claim is sent.
    pub adopted: Option<Adopted>,
    /// The last published and all in-flight events.
    pub recent: VecDeque<Recent>,
    /// Their bytes.
    pub recent_bytes: usize,
    /// What masks hid of the last messages, for staff.
    pub originals: Originals,
    /// Who follows.
    pub followers: Vec<Follower>,
    /// What waits for a seq to be published, in order.
    pub due: VecDeque<(Seq, AfterPublish)>,
    /// What waits for room or for the claim.
    pub held: VecDeque<PendingInput>,
    /// Writes under way, by ticket.
    pub flights: BTreeMap<u64, WriteInFlight>,
    /// States that become checkpoints when their seq is published.
    pub states: VecDeque<Checkpoint>,
    /// The seq of the last checkpoint made.
    pub checkpoint: Seq,
    /// The earliest wake-up asked for.
    pub wake: Option<Time>,
    /// When it was last used.
    pub used: Time,
    /// Milliseconds that its own time is ahead of its worker's: it begins with the time of day, never before its last event, and then
    /// goes on at one pace.
    pub ahead: i64,
    /// What lists of records know of it.
    pub projection: Projection,
    /// Whether its machine failed, and that it is counted.
    pub gauge: OpenGauge,
    /// Whether old rows are being read for a message id: until that is known, no later input is decided.
    pub searching: bool,
    /// Whether it is on its way out of memory.
    pub stage: Stage,
    /// What was said to others and when, so that it is repeated and not flooded.
    pub sent: BTreeMap<NoteTopic, (Time, NoteContent)>,
    /// Whether the matchmaker may think that it seeks or is there.
    pub announced: bool,
    /// What is being asked of a system outside.
    pub outside: Option<Asked>,
    /// The last turn that a bot accepted with status 202.
    pub deferred: Option<Asked>,
}

impl OpenJournal {
    /// A journal in which nothing has happened yet.
    pub(super) fn new(id: JournalId, window: Window, (used, ahead): (Time, i64)) -> Self {
        let now = used.moved(ahead);
        let machine = match &id {
            JournalId::Session(id) => {
                let session = Session::new(*id);
                let presence = Presence::opened(now);
                Machine::Session(Box::new(session), presence)
            }
            JournalId::Agent(agent, run) => {
                let day = AgentDay::new(agent.clone(), *run);
                let presence = DevicePresence::opened(now, &day);
                Machine::Agent(Box::new(day), presence)
            }
        };
        Self {
            id,
            machine,
            window,
            ids: Ids::default(),
            chain: Vec::new(),
            adopted: None,
            recent: VecDeque::new(),
            recent_bytes: 0,
            originals: Default::default(),
            followers: Vec::new(),
            due: VecDeque::new(),
            held: VecDeque::new(),
            flights: BTreeMap::new(),
            states: VecDeque::new(),
            checkpoint: Seq(0),
            wake: None,
            used,
            ahead,
            projection: Projection::default(),
            gauge: OpenGauge::new(),
            searching: false,
            stage: Stage::Active,
            sent: BTreeMap::new(),
            announced: false,
            outside: None,
            deferred: None,
        }
    }

    pub(super) fn soften(&mut self, now: Time) {
        match &mut self.machine {
            Machine::Session(_, presence) => *presence = Presence::opened(now),
            Machine::Agent(day, presence) => *presence = DevicePresence::opened(now, day),
        }
    }

    /// Its key in the worker.
    pub fn key(&self) -> Key {
        Key::of(&self.id)
    }

    /// Whether no write of this owner is unpublished.
    pub fn is_settled(&self) -> bool {
        self.window.is_still() || self.window.claimed() == Part::Missing
    }

    /// Notes an event that was just decided or adopted.
    pub fn remember(&mut self, seq: Seq, item: Item, bytes: usize) {
        self.recent_bytes += bytes;
        self.recent.push_back(Recent { seq, item, bytes });
    }

    /// Forgets published events past the bound on memory.
    pub fn trim(&mut self) {
        let published = self.window.published();
        while self.recent.len() > limits::RECENT_EVENTS || self.recent_bytes > limits::RECENT_BYTES {
            match self.recent.front() {
                Some(first) if first.seq <= published && self.recent.len() > 1 => {
                    self.recent_bytes -= first.bytes;
                    self.recent.pop_front();
                }
                _ => break,
            }
        }
    }

    /// A recent event.
    #[must_use]
    pub fn recent_at(&self, seq: Seq) -> Option<&Recent> {
        let first = self.recent.front()?.seq;
        let place = usize::try_from(seq.0.checked_sub(first.0)?).ok()?;
        self.recent.get(place)
    }

    /// Whether everything above `from` is in memory.
    #[must_use]
    pub fn recent_covers(&self, from: Seq) -> bool {
        from >= self.window.published() || self.recent.front().is_some_and(|first| first.seq <= from.next())
    }

    /// Up to where readers are served: what is published, and of a quarantined journal what its machine has understood.
    #[must_use]
    pub fn readable(&self) -> Seq {
        let published = self.window.published();
        let understood = || self.recent.back().map_or(self.checkpoint, |recent| recent.seq);
        if self.gauge.is_quarantined() { understood().min(published) } else { published }
    }

    /// The session's state; `None` for an agent's journal.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        match &self.machine {
            Machine::Session(session, _) => Some(session),
            Machine::Agent(..) => None,
        }
    }

    /// Whether it may leave memory as far as the protocol and its users go.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        self.is_settled()
            && self.followers.is_empty()
            && self.due.is_empty()
            && self.held.is_empty()
            && self.flights.is_empty()
            && !self.searching
            && !self.gauge.is_quarantined()
    }
}
