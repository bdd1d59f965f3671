//! What can be asked of whoever owns a journal, what comes back, and the ports behind which owners, other nodes and the agreement on the
//! map stand. Never finds an owner: [`super::router`] does. Never knows a wire format.

pub mod access;
pub mod messages;
pub mod nodes;
pub mod outbound;
pub mod overview;
pub mod ownership;
pub mod place;
pub mod queues;
pub mod request;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use futures_util::future::join;

use crate::agent::event::{AgentAct, AgentEvent};
use crate::center::{Center, FilesSent, Person, StaffRole};
use crate::runtime::{mpsc, watch};
use crate::session::RecordState;
use crate::session::event::{Actor, Event};
use crate::session::input::ActRequest;
use crate::session::refusal::Refusal;
use crate::types::{AgentId, MessageId, PartyId, ReservationId, Role, Seq, SessionId, Time};
use request::{Request, Response};

/// What a change came to. Given only when it is published (promise P1).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// The input's first event; the current seq when it changed nothing.
    pub seq: Seq,
    /// That event's time.
    pub at: Time,
    /// Whether the same input had been accepted before.
    pub repeated: bool,
    /// The party that a join or create made.
    pub party: Option<PartyId>,
    /// In how many places the input was masked.
    pub masked: u32,
}

/// Why the router has no result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RequestError {
    /// The session's machine said no; nothing was stored.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The agent's machine said no; nothing was stored.
    #[error(transparent)]
    AgentRefused(#[from] crate::agent::AgentRefusal),
    /// No answer within the deadline: it may be stored now, later or never. Ask again under the same id.
    #[error("outcome unknown; retry with the same id")]
    Unknown,
    /// Not accepted, because a bound is reached.
    #[error("overloaded; retry in {retry_ms} ms")]
    Busy {
        /// When to try again.
        retry_ms: u64,
    },
    /// Not accepted, because the store is below its reserve of free space.
    #[error("the store is full")]
    Full,
    /// Too far behind to attach; page first.
    #[error("the reader is behind; page through the earlier events first")]
    Behind,
    /// The session's machine failed; its published events can still be read.
    #[error("this session is quarantined")]
    Quarantined,
    /// The node is starting or stopping.
    #[error("this node is starting or stopping")]
    Closing,
}

/// Who reads, as the edge has verified it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Principal {
    /// The party, staff member or integration.
    pub by: Actor,
    /// Staff and integrations: what they may do. Empty for customers.
    pub roles: Vec<StaffRole>,
    /// Staff and integrations: the units they see. Ignored for customers.
    pub units: Vec<String>,
}

/// What comes out of the router to one connection, in order.
#[derive(Clone, Debug)]
pub enum Delivery {
    /// The result of [`SessionRouter::submit`], by the tag that was given there.
    Answer {
        /// The connection's own number for the request.
        tag: u64,
        /// What came of it.
        result: Result<Receipt, RequestError>,
    },
    /// A published event that this connection may see.
    Event {
        /// Which session.
        session: SessionId,
        /// The event.
        event: Arc<Event>,
    },
    /// Somebody types. Never stored.
    Typing {
        /// Which session.
        session: SessionId,
        /// Who.
        party: PartyId,
        /// Began or ended.
        on: bool,
        /// The text so far; absent unless the reader is staff.
        preview: Option<Arc<str>>,
    },
    /// What a mask hid in a message, for staff who are in the conversation.
    Original {
        /// Which session.
        session: SessionId,
        /// The message.
        original: Original,
    },
    /// This session's stream ended here.
    Ended {
        /// Which session.
        session: SessionId,
        /// Whether the client should come back and resume, or the session is over.
        resume: bool,
    },
    /// A published event of an agent's own journal.
    Agent(Arc<AgentEvent>),
    /// The stream of an agent's journal ended here, for its owner has ended: attach again.
    AgentEnded,
}

/// The text of a message before something was hidden in it. Never stored.
#[derive(Clone, PartialEq, Eq)]
pub struct Original {
    /// Which event.
    pub seq: Seq,
    /// When whoever shows it must forget it.
    pub until: Time,
    /// The text.
    pub text: Arc<str>,
}

impl std::fmt::Debug for Original {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Original({:?}, {} bytes, until {:?})", self.seq, self.text.len(), self.until)
    }
}

/// One connection's way in: cheap to clone, handed to the router with each request.
#[derive(Clone, Debug)]
pub struct Mailbox {
    to: mpsc::Sender<Delivery>,
    overflow: Arc<AtomicBool>,
    number: u64,
}

/// Numbers of mailboxes: never given twice in the life of a process.
static NUMBERS: AtomicU64 = AtomicU64::new(1);

impl Mailbox {
    /// A mailbox for one connection and the end that the connection reads.
    #[must_use]
    pub fn open(places: usize) -> (Self, mpsc::Receiver<Delivery>) {
        let (to, from) = mpsc::channel(places);
        let number = NUMBERS.fetch_add(1, Ordering::Relaxed);
        (Self { to, overflow: Arc::new(AtomicBool::new(false)), number }, from)
    }

    /// The connection's number in this process.
    #[must_use]
    pub fn number(&self) -> u64 {
        self.number
    }

    /// Puts a delivery in; `false` means that the connection is gone or too slow, and gets nothing any more.
    pub fn put(&self, delivery: Delivery) -> bool {
        if self.overflow.load(Ordering::Relaxed) {
            return false;
        }
        match self.to.try_send(delivery) {
            Ok(()) => true,
            Err(mpsc::error::TrySendError::Full(_)) => {
                self.overflow.store(true, Ordering::Relaxed);
                false
            }
            Err(mpsc::error::TrySendError::Closed(_)) => false,
        }
    }

    /// Whether both are ways into the same connection.
    #[must_use]
    pub fn is(&self, other: &Self) -> bool {
        self.to.same_channel(&other.to)
    }

    /// Whether the connection is gone.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.to.is_closed()
    }

    /// Whether something did not fit: the connection must tell its client to resume.
    #[must_use]
    pub fn overflowed(&self) -> bool {
        self.overflow.load(Ordering::Relaxed)
    }
}

/// Somebody whose words a reader is shown, or who is here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voice {
    /// Who.
    pub party: PartyId,
    /// What they are.
    pub role: Role,
    /// How they are called now, or were last.
    pub nick: String,
    /// Whether they are here.
    pub is_here: bool,
    /// Whether they type.
    pub types: bool,
}

/// A part of a session's events, as one reader sees it.
#[derive(Clone, Debug, PartialEq)]
pub struct EventPage {
    /// Events above the asked seq that the reader may see.
    pub events: Vec<Arc<Event>>,
    /// Where to go on: everything at or below was looked at.
    pub next: Seq,
    /// Whether more is published above `next`.
    pub more: bool,
    /// How the session stands.
    pub phase: crate::session::Phase,
    /// Who is here and who wrote these events, as far as the reader may know them. A node of the first release names nobody. Who serves is
    /// told the names of those who have left only where the page or the latest events say them.
    pub voices: Vec<Voice>,
}

/// How a session stands, for one reader.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    /// The projection that is also the record's head.
    pub head: crate::session::Head,
    /// Parties that are present and that the reader may see.
    pub parties: Vec<crate::session::event::Party>,
    /// Last published seq.
    pub seq: Seq,
    /// Place in line from 1, while waiting in a queue.
    pub position: Option<u32>,
    /// Userdata as it stands, for staff; a node of the first release tells none.
    pub data: BTreeMap<String, String>,
    /// What its customers have sent in files.
    pub files: FilesSent,
    /// Whether the flow is waiting for the customer's answer. Earlier releases never set it.
    pub asks: bool,
}

/// How an agent stands.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AgentSummary {
    /// Last published seq of the current day, 0 when not signed in today.
    pub seq: Seq,
    /// Devices signed in.
    pub devices: Vec<String>,
    /// Whether offers may come.
    pub ready: bool,
    /// The reason given.
    pub reason: Option<String>,
    /// How many at once.
    pub capacity: u32,
    /// Reservations with their session, queue, deadline and whether they are in use.
    pub held: BTreeMap<ReservationId, crate::agent::event::Held>,
}

/// What an asker wants of the list of records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordQuery {
    /// Started at or after.
    pub from: Option<Time>,
    /// Started before.
    pub to: Option<Time>,
    /// An agent who took part.
    pub agent: Option<AgentId>,
    /// The service.
    pub service: Option<String>,
    /// The queue in which it waited last.
    pub queue: Option<String>,
    /// How it is filed.
    pub disposition: Option<String>,
    /// The states that it may be in; any when there is none.
    pub states: Vec<RecordState>,
    /// Contact attributes, each with its value.
    pub contact: Vec<(String, String)>,
    /// At most this many, 1 to 500.
    pub limit: usize,
    /// Where the page before ended.
    pub cursor: Option<String>,
}

/// One page of records, newest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecordPage {
    /// The heads.
    pub heads: Vec<(SessionId, crate::session::Head)>,
    /// Where to go on.
    pub cursor: Option<String>,
}

/// What the router does for everybody, and all that it does for customers. A trait object so that a simulation and a remote
/// owner can stand behind it too.
pub trait SessionRouter: Send + Sync + 'static {
    /// The configuration in force now.
    fn center(&self) -> Arc<Center>;

    /// Ends when another version of it is in force than this one; never where nobody needs to know.
    fn renewed(&self, _known: u64) -> Wait<()> {
        Box::pin(std::future::pending())
    }

    /// Revoked staff tokens; `None` in a process that serves only customers.
    fn access(&self) -> Option<&access::Access> {
        None
    }

    /// Asks the owner, and the next owner the same under the same ids, until there is an answer or the deadline.
    fn send(&self, request: Request) -> Wait<Result<Response, RequestError>>;

    /// Asks for a change and waits for its publication.
    fn ask(
        &self,
        who: Principal,
        session: SessionId,
        ask: ActRequest,
    ) -> Wait<Result<Receipt, RequestError>> {
        let sent = self.send(Request::Change { who, session, ask });
        Box::pin(async move { sent.await?.into_receipt() })
    }

    /// Asks for a change; the answer comes to the mailbox under `tag`, in the order of the requests per session.
    fn submit(&self, who: Principal, session: SessionId, ask: ActRequest, reply: (Mailbox, u64));

    /// Streams published events above `from` to the mailbox until the connection is gone, beginning with those that are
    /// already there. While attached the reader's party counts as connected.
    /// Answers with the published seq; [`RequestError::Behind`] when more lies between than the owner keeps in memory:
    /// fetch it with [`SessionRouter::page`] first, which the reader paces itself, then attach.
    fn attach(
        &self,
        who: Principal,
        session: SessionId,
        from: Seq,
        to: Mailbox,
    ) -> Wait<Result<Seq, RequestError>>;

    /// Ends what [`SessionRouter::attach`] began.
    fn detach(&self, session: SessionId, to: &Mailbox);

    /// The stream has ended by itself: whatever was kept for it goes.
    fn stream_ended(&self, _session: SessionId, _to: &Mailbox) {}

    /// Events above `from`, at most `limit`, of a live session or a sealed record.
    fn page(
        &self,
        who: Principal,
        session: SessionId,
        from: Seq,
        limit: usize,
    ) -> Wait<Result<EventPage, RequestError>> {
        let sent = self.send(Request::Page { who, session, from, limit });
        Box::pin(async move { sent.await?.into_page() })
    }

    /// How the session stands.
    fn summary(&self, who: Principal, session: SessionId) -> Wait<Result<Summary, RequestError>> {
        let sent = self.send(Request::Summary { who, session });
        let position = self.send(Request::QueuePosition { session });
        Box::pin(async move {
            let (summary, position) = join(sent, position).await;
            let mut summary = summary?.into_summary()?;
            summary.position = position.and_then(Response::into_position).ok().flatten();
            Ok(summary)
        })
    }
}

/// What the router does for those who serve, beside that. A process that serves customers alone has no such router.
pub trait StaffRouter: SessionRouter + access::Accounts {
    /// Asks an agent's journal for a change and waits for its publication.
    fn ask_agent(&self, agent: AgentId, id: MessageId, act: AgentAct) -> Wait<Result<Receipt, RequestError>> {
        let sent = self.send(Request::ChangeAgent { agent, id, act });
        Box::pin(async move { sent.await?.into_receipt() })
    }

    /// Streams the published events of an agent's journal to the mailbox, beginning with the state as it is: the caller
    /// asks [`StaffRouter::agent`] after attaching. While attached the device counts as connected.
    fn attach_agent(&self, agent: AgentId, device: String, to: Mailbox) -> Wait<Result<(), RequestError>>;

    /// Ends what [`StaffRouter::attach_agent`] began.
    fn detach_agent(&self, agent: &AgentId, to: &Mailbox);

    /// How an agent stands.
    fn agent(&self, agent: AgentId) -> Wait<Result<AgentSummary, RequestError>> {
        let sent = self.send(Request::AgentSummary { agent });
        Box::pin(async move { sent.await?.into_agent() })
    }

    /// Lists records, open ones included, that the asker's units may see.
    fn records(&self, who: Principal, query: RecordQuery) -> Wait<Result<RecordPage, RequestError>>;

    /// Checks and stores a new version of the configuration; `base` is the version it was made from.
    fn apply_center(&self, base: u64, text: String) -> Wait<Result<u64, ApplyError>>;

    /// The text of one version of the configuration, the one in force for `None`.
    fn center_text(&self, version: Option<u64>) -> Wait<Result<Option<(u64, String)>, RequestError>>;

    /// The standard responses in force, as text: whoever asks reads it, and has read what it applies.
    fn responses(&self) -> Arc<Document>;

    /// Stores a new version of the standard responses; `base` is the version it was made from.
    fn apply_responses(&self, base: u64, text: String) -> Wait<Result<u64, ApplyError>>;

    /// The text of one version of the standard responses.
    fn responses_text(&self, version: u64) -> Wait<Result<Option<String>, RequestError>>;

    /// Writes down who somebody is who signed in by an identity provider, so that they are an agent on every node.
    fn put_person(&self, agent: AgentId, person: Person) -> Wait<Result<(), RequestError>>;

    /// Whether an agent is known by an identity provider alone, and stands in no file.
    fn is_person(&self, agent: &AgentId) -> bool;

    /// Looks for a configuration that was applied, or people who signed in, on other nodes just now.
    fn look_for_center(&self) -> Wait<()>;

    /// How many wait in each queue and whether somebody serves it, as the matchmaker saw it last.
    fn queues(&self) -> BTreeMap<String, crate::shard::api::queues::QueueNow>;

    /// How conversations and agents of all nodes stand. It is looked for, once a second, while somebody follows.
    fn overview(&self) -> watch::Receiver<crate::shard::api::overview::Seen>;

    /// Whether this node is the one that does what only one has to: two at once do no harm.
    fn keeps_house(&self) -> bool {
        true
    }

    /// The cluster's secret, from which tokens are signed; the same on every node.
    fn secret(&self) -> [u8; 32];
}

/// One version of a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    /// Counts up from 1; 0 is the empty one.
    pub version: u64,
    /// What it says.
    pub text: Arc<str>,
}

/// A future that the router hands out.
pub type Wait<T> = crate::store::rows::Pending<T>;

/// Why a configuration was not taken.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ApplyError {
    /// It does not parse or does not hold together; one line per finding.
    #[error("{}", .0.join("\n"))]
    Invalid(Vec<String>),
    /// Somebody applied another version in between.
    #[error("version {current} is now active: fetch it, compare, and apply again")]
    Conflict {
        /// The version in force.
        current: u64,
    },
    /// The store gave no certain answer.
    #[error(transparent)]
    Request(#[from] RequestError),
}
