//! The requests that can be sent to the owner of a journal, and their results. The `#[peer(..)]` attributes
//! give the field numbers that are used between nodes (see [`holdfast_base::codec`]). This crate also
//! defines the traits that reach owners and other nodes, and that describe shard ownership. The router in the
//! crate `holdfast-shard` finds the owner for each request.
//!
//! Callers depend on this crate, so an edit of a worker does not recompile them. It imports the layers up to
//! `store`. Start at [`SessionRouter`]. [`wire`] is the encoding between nodes, and [`background`] reads any
//! journal for a background job.

pub mod access;
pub mod background;
pub mod backlog;
pub mod capacity;
pub mod contacts;
mod corrections;
pub mod health;
mod mailbox;
pub mod messages;
pub mod messaging;
pub mod nodes;
pub mod outbound;
pub mod overview;
pub mod ownership;
pub mod parking;
pub mod place;
mod principal;
pub mod queues;
pub mod request;
pub mod staffing;
pub mod wire;

// The derive macros expand to `crate::codec`.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures_util::future::join;
use holdfast_base::codec;
use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{AgentId, MessageId, PartyId, ReservationId, Role, Seq, SessionId, Time};
pub use holdfast_config::center::version::VersionedText;
use holdfast_config::center::version::{ForceLevel, Provenance, VersionInfo, VersionSource};
use holdfast_config::center::{Center, FilesSent, SsoUser, StaffRole};
use holdfast_domain::agent::event::{AgentAct, AgentEvent, Pull, WorkbinAlert};
use holdfast_domain::contact::{ChangeRequest, ChangeResult, ContactRequest};
use holdfast_domain::session::RecordState;
use holdfast_domain::session::event::{Actor, Event};
#[doc(inline)]
pub use holdfast_domain::session::idempotency::Receipt;
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::watch;
use holdfast_store::contacts::ContactReader;
pub use holdfast_store::rows::BoxFuture;
pub use mailbox::{Mailbox, MailboxMeter};
use request::{Request, Response};
pub use staffing::AgentSummary;

/// Why a request failed.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error, Row)]
#[peer(tag = 1)]
pub enum RequestError {
    /// The session rejected the request, and nothing was stored.
    #[error(transparent)]
    #[peer(1)]
    Rejected(#[peer(2)] #[from] Rejection),
    /// The agent's journal rejected the request, and nothing was stored.
    #[error(transparent)]
    #[peer(2)]
    AgentRejected(#[peer(2)] #[from] holdfast_domain::agent::AgentRejection),
    /// No response arrived within the deadline. The change may already be stored, may be stored later, or may
    /// never be stored.
    #[error("outcome unknown; retry with the same id")]
    #[peer(3)]
    Unknown,
    /// The request was not accepted, because a limit has been reached.
    #[error("overloaded; retry in {retry_ms} ms")]
    #[peer(4)]
    Busy { #[peer(3)] retry_ms: u64 },
    /// The request was not accepted, because the store's free space is below its reserve.
    #[error("the store is full")]
    #[peer(5)]
    StoreFull,
    #[error("the reader is behind; page through the earlier events first")]
    #[peer(6)]
    ReaderBehind,
    /// The session's state machine has failed. The published events can still be read.
    #[error("this session is quarantined")]
    #[peer(7)]
    Quarantined,
    #[error("this node is starting or stopping")]
    #[peer(8)]
    Closing,
}

/// The caller of a request, as authenticated by the API layer.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Principal {
    #[peer(1)]
    pub by: Actor,
    /// Empty for customers.
    #[peer(5)]
    pub roles: Vec<StaffRole>,
    /// The organizational units that a staff member or an integration may see.
    #[peer(6)]
    pub units: Vec<String>,
    #[peer(7)]
    pub is_in_background: bool,
}

/// What the router delivers to one connection, in order.
#[derive(Clone, Redacted)]
pub enum Delivery {
    /// The result of the [`SessionRouter::submit`] call with this tag.
    ActResult {
        tag: u64,
        #[show]
        result: Result<Receipt, RequestError>,
    },
    /// A published event that this connection may see.
    Event {
        session: SessionId,
        event: Arc<Event>,
    },
    /// A typing indicator. It is never stored. Only staff get the preview.
    Typing {
        session: SessionId,
        party: PartyId,
        agent: Option<Box<AgentId>>,
        is_typing: bool,
        preview: Option<Arc<str>>,
    },
    /// The unmasked text of a message, for staff in the conversation.
    Unmasked {
        session: SessionId,
        original: UnmaskedText,
    },
    /// The session's stream ended. If `resume` is true, the client should attach again. Otherwise the session
    /// is over.
    Ended {
        session: SessionId,
        resume: bool,
    },
    AgentEvent(#[show] Arc<AgentEvent>),
    /// An alert that a parked conversation in the agent's workbin needs attention again. A workbin is a list
    /// of conversations to return to. This delivery is repeated for as long as the alert lasts.
    WorkbinAlert(Box<WorkbinAlert>),
    /// The stream of the agent's journal ended because the journal's owner stopped. The caller must attach
    /// again.
    AgentEnded,
}

/// The text of a message before masking. Never stored.
#[derive(Clone, Redacted, PartialEq, Eq)]
pub struct UnmaskedText {
    pub seq: Seq,
    /// When the client must discard the text.
    pub expires_at: Time,
    pub text: Arc<str>,
}

/// A party that is present in the session, or that wrote one of the events on a page.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct PartyInfo {
    #[peer(1)]
    pub party: PartyId,
    #[peer(2)]
    pub role: Role,
    /// The current or last nickname.
    #[peer(3)]
    pub nick: String,
    #[peer(4)]
    pub is_present: bool,
    #[peer(5)]
    pub is_typing: bool,
}

/// A range of a session's events, filtered for one reader.
#[derive(Clone, Debug, PartialEq)]
pub struct EventPage {
    pub events: Vec<Arc<Event>>,
    /// The seq after which the next page starts. This page covers every event up to and including this seq,
    /// but omits the events that the reader may not see.
    pub next: Seq,
    pub has_more: bool,
    pub phase: holdfast_domain::session::Phase,
    /// The parties that the reader may know about. For a
    /// former party, staff get the name only if it appears in this page or in the session's latest events.
    pub parties: Vec<PartyInfo>,
}

/// The state of a session, filtered for one reader.
#[derive(Clone, Redacted, PartialEq)]
pub struct Summary {
    pub head: holdfast_domain::session::Head,
    /// The parties that are in the session and that the reader may see.
    pub parties: Vec<holdfast_domain::session::event::Party>,
    /// The last published event.
    pub seq: Seq,
    /// Details such as the assigned agent and the open consults. Only staff receive this field, and nodes of
    /// earlier releases do not send it.
    #[show]
    pub staffing: staffing::Staffing,
    /// The session's queue position, counted from 1. `None` unless the session is waiting.
    pub position: Option<u32>,
    /// The estimated wait in seconds. The owner does not send this field; [`SessionRouter::summary`] gets the
    /// value with a separate request.
    pub wait_s: Option<u32>,
    /// The userdata (the session's key-value data). Only staff receive this field, and nodes of the first
    /// release do not send it.
    pub data: BTreeMap<String, String>,
    /// The number and total size of the files that customers have sent.
    #[show]
    pub files_sent: FilesSent,
    /// Whether the flow is waiting for the customer's answer.
    pub awaits_answer: bool,
    /// How the customer will get a reply. This field is set only while the chat is open.
    #[show]
    pub reply_outlook: Option<holdfast_domain::session::ReplyOutlook>,
    /// The customer details that are needed to continue this conversation in a new conversation. Only staff
    /// receive this field, and only once the chat has closed.
    #[show]
    pub recipient: Option<holdfast_domain::session::Recipient>,
    /// The [`holdfast_domain::session::address_hash`] of the customer's email address.
    pub address_hash: Option<u64>,
    /// The precomputed [`Self::identity_hash`]. Edges receive this hash instead of the identity. Nodes of
    /// earlier releases do not send this field.
    pub subject_hash: Option<String>,
}

impl Summary {
    /// The customer's language, as far as the reader may see it; empty if it is unknown.
    #[must_use]
    pub fn language(&self) -> &str {
        holdfast_domain::session::language::resolve(&self.data, &self.head.contact_attributes)
    }

    /// Returns the 64-bit FNV-1a hash of the signed identity's subject, or an empty string if the session has
    /// no identity. The chat widget must compute the same hash. SHA-256 is not an option, because browsers do
    /// not offer it to pages that use plain HTTP.
    #[must_use]
    pub fn identity_hash(&self) -> Option<String> {
        // The unit is empty only in a summary that was sent to an edge.
        if self.head.unit.is_empty() {
            return self.subject_hash.clone();
        }
        let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        let hash = |subject: &str| format!("{:016x}", subject.bytes().fold(0xcbf2_9ce4_8422_2325, step));
        Some(self.head.signed_subject.as_deref().map(hash).unwrap_or_default())
    }
}

/// The filters and paging parameters for listing conversation records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordQuery {
    /// Matches conversations that started at or after this time.
    pub from: Option<Time>,
    /// Matches conversations that started before this time.
    pub to: Option<Time>,
    /// An agent who took part.
    pub agent: Option<AgentId>,
    pub service: Option<String>,
    /// The last queue that the conversation was in.
    pub queue: Option<String>,
    pub disposition: Option<String>,
    /// The states to match. An empty list matches any state.
    pub states: Vec<RecordState>,
    /// The contact attributes to match, as pairs of name and value.
    pub contact: Vec<(String, String)>,
    /// Additional matches for the filters in [`Self::contact`]. A conversation's record may lack an attribute
    /// that the linked contact has. The caller therefore looks up the contacts that match each filter, and
    /// lists their conversations here. The key is the filter, and the value holds the start time and session
    /// id of each conversation.
    pub linked_matches: BTreeMap<(String, String), BTreeSet<(Time, SessionId)>>,
    /// A channel or webhook to which a delivery has failed.
    pub undelivered: Option<String>,
    /// The page size, 1 to 500.
    pub limit: usize,
    /// The cursor that was returned with the previous page.
    pub cursor: Option<String>,
}

/// One page of records, newest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecordPage {
    pub heads: Vec<(SessionId, holdfast_domain::session::Head)>,
    pub cursor: Option<String>,
    /// The link rows that were read with the heads. A record without an entry has an unread link.
    pub links: BTreeMap<SessionId, Option<holdfast_domain::contact::Link>>,
}

/// The router's operations for all callers, including customers. Callers use the router as a trait object, so
/// that the implementation can be local, remote or simulated.
pub trait SessionRouter: Send + Sync + 'static {
    fn center(&self) -> Arc<Center>;

    /// Completes when the active configuration version differs from `_known`. The default implementation
    /// never completes.
    fn center_changed(&self, _known: u64) -> BoxFuture<()> {
        Box::pin(std::future::pending())
    }

    /// Revoked staff tokens; `None` in a process that serves only customers.
    fn access(&self) -> Option<&access::Access> {
        None
    }

    /// Sends a request to the shard's owner. If the owner changes, the request is retried at the new owner
    /// until a response arrives or the deadline passes.
    fn send(&self, request: Request) -> BoxFuture<Result<Response, RequestError>>;

    /// Performs an act and waits until it is published.
    fn act(
        &self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
    ) -> BoxFuture<Result<Receipt, RequestError>> {
        let sent = self.send(Request::Change { principal, session, request });
        Box::pin(async move { sent.await?.into_receipt() })
    }

    /// Reserves an agent's capacity so that the agent can pull a conversation (take it without an offer).
    /// Returns the reservation and its wall-clock deadline. A retry returns the same two values.
    fn reserve_pull(
        &self,
        agent: AgentId,
        pull: Pull,
    ) -> BoxFuture<Result<(ReservationId, Time), RequestError>> {
        let reservation = pull.reservation_id(&agent);
        let id = MessageId(reservation.to_string());
        let act = AgentAct::Pull(pull);
        let sent = self.send(Request::ChangeAgent { agent, id, act });
        Box::pin(async move { Ok((reservation, sent.await?.into_receipt()?.at)) })
    }

    /// Performs an act without waiting. `reply` is a pair: the mailbox that receives the result, and a tag
    /// that identifies the result there. The results for one session arrive in the order of the requests.
    fn submit(&self, principal: Principal, session: SessionId, request: ActRequest, reply: (Mailbox, u64));

    /// Streams the published events after `from` to the mailbox until the connection closes. The reader's
    /// party counts as connected for as long as the stream lasts.
    ///
    /// Returns the seq of the last published event. Fails with [`RequestError::ReaderBehind`] if the owner no
    /// longer has all the requested events in memory. The reader must then catch up with
    /// [`SessionRouter::page`] and attach again.
    fn attach(
        &self,
        principal: Principal,
        session: SessionId,
        from: Seq,
        mailbox: Mailbox,
    ) -> BoxFuture<Result<Seq, RequestError>>;

    /// Ends a subscription that [`SessionRouter::attach`] started.
    fn detach(&self, session: SessionId, mailbox: &Mailbox);

    /// Frees the resources of a stream that ended without a call to [`SessionRouter::detach`].
    fn stream_ended(&self, _session: SessionId, _to: &Mailbox) {}

    /// Reads up to `limit` events after `from`. The session may be open or archived.
    fn page(
        &self,
        principal: Principal,
        session: SessionId,
        from: Seq,
        limit: usize,
    ) -> BoxFuture<Result<EventPage, RequestError>> {
        let sent = self.send(Request::Page { principal, session, from, limit });
        Box::pin(async move { sent.await?.into_page() })
    }

    fn summary(&self, principal: Principal, session: SessionId) -> BoxFuture<Result<Summary, RequestError>> {
        let sent = self.send(Request::Summary { principal, session });
        let position = self.send(Request::QueuePosition { session });
        Box::pin(async move {
            let (summary, position) = join(sent, position).await;
            let mut summary = summary?.into_summary()?;
            (summary.position, summary.wait_s) =
                position.and_then(Response::into_position).unwrap_or_default();
            Ok(summary)
        })
    }
}

/// The router's additional operations for staff. An edge process has no such router.
pub trait StaffRouter:
    SessionRouter
    + access::Accounts
    + background::Background
    + parking::ParkingLists
    + messaging::replay::WebhookReplay
    + messaging::inbound::ChannelInbox
{
    fn act_as_agent(
        &self,
        agent: AgentId,
        id: MessageId,
        act: AgentAct,
    ) -> BoxFuture<Result<Receipt, RequestError>> {
        let sent = self.send(Request::ChangeAgent { agent, id, act });
        Box::pin(async move { sent.await?.into_receipt() })
    }

    /// Reads the stored events that changed an agent's availability. An agent has one journal per working
    /// day, and this method reads every journal that overlaps `period`.
    fn agent_availability(
        &self,
        agent: AgentId,
        period: (Time, Time),
    ) -> BoxFuture<Result<Vec<AgentEvent>, RequestError>>;

    /// Streams the new events of an agent's journal to the mailbox. The caller reads the current state with
    /// [`StaffRouter::agent_summary`] after attaching. The device counts as connected for as long as the stream
    /// lasts.
    fn attach_agent(
        &self,
        agent: AgentId,
        device: String,
        mailbox: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>>;

    /// Ends a subscription that [`StaffRouter::attach_agent`] started.
    fn detach_agent(&self, agent: &AgentId, mailbox: &Mailbox);

    fn agent_summary(&self, agent: AgentId) -> BoxFuture<Result<AgentSummary, RequestError>> {
        let sent = self.send(Request::AgentSummary { agent });
        Box::pin(async move { sent.await?.into_agent() })
    }

    /// Lists the records of the caller's units, including the records of open conversations.
    fn records(
        &self,
        principal: Principal,
        query: RecordQuery,
    ) -> BoxFuture<Result<RecordPage, RequestError>>;

    /// Reads contacts from the store. The caller must check access rights.
    fn contacts(&self) -> ContactReader;

    /// Asks the contact directory to make a change, and waits until the change is stored.
    fn change_contact(
        &self,
        request: ChangeRequest,
    ) -> BoxFuture<Result<ChangeResult, contacts::DirectoryError>> {
        let sent = self.send(Request::Contact(Box::new(ContactRequest::Change(request))));
        Box::pin(async move { contacts::into_change_result(sent.await?.into_contact()?) })
    }

    /// Validates and stores a new version of the configuration. `base` is the version that the caller edited.
    fn apply_center_as(&self, base: u64, text: String, by: Provenance) -> BoxFuture<Result<u64, ApplyError>>;

    /// Like [`Self::apply_center_as`], forced and without an author.
    fn apply_center(&self, base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>> {
        self.apply_center_as(base, text, Provenance { force: ForceLevel::All, ..Provenance::default() })
    }

    /// Runs this node's own checks on `center`, and returns the errors. `center` must already have passed the
    /// general validation.
    fn check_center(
        &self,
        center: Center,
        source: VersionSource,
    ) -> BoxFuture<Result<Vec<String>, RequestError>>;

    /// Up to `limit` configuration versions whose number is less than `below`, newest first.
    fn center_history(&self, below: u64, limit: usize) -> BoxFuture<Result<Vec<VersionInfo>, RequestError>>;

    /// The text of a configuration version; `None` selects the active version.
    fn center_text(&self, version: Option<u64>) -> BoxFuture<Result<Option<(u64, String)>, RequestError>>;

    /// The active standard responses, as text. The caller is responsible for parsing the text, and for
    /// validating a new version before applying it.
    fn standard_responses(&self) -> Arc<VersionedText>;

    /// Stores a new version of the standard responses. `base` is the version that the caller edited.
    fn apply_responses(&self, base: u64, text: String) -> BoxFuture<Result<u64, ApplyError>>;

    /// The text of one version of the standard responses.
    fn responses_text(&self, version: u64) -> BoxFuture<Result<Option<String>, RequestError>>;

    /// Stores a user who has signed in through single sign-on. Every node then knows the user as an agent.
    fn put_sso_user(&self, agent: AgentId, user: SsoUser) -> BoxFuture<Result<(), RequestError>>;

    /// Whether an agent exists only through single sign-on, and not in the configuration.
    fn is_sso_user(&self, agent: &AgentId) -> bool;

    /// Loads what other nodes have just stored: configuration versions and users of single sign-on.
    fn refresh_center(&self) -> BoxFuture<()>;

    /// The length and staffing of each queue, as last reported by the matchmaker.
    fn queues(&self) -> BTreeMap<String, crate::queues::QueueStatus>;

    /// An overview of the conversations and agents of all nodes. It is refreshed every second while there is
    /// a subscriber.
    fn watch_overview(&self) -> watch::Receiver<crate::overview::OverviewSnapshot>;

    /// Whether this node runs the cluster-wide housekeeping. Two nodes can safely run the housekeeping at the
    /// same time.
    fn runs_housekeeping(&self) -> bool;

    /// The secret that all nodes of the cluster share. The signing keys for tokens are derived from this
    /// secret.
    fn secret(&self) -> [u8; 32];
}

/// Why a configuration was rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ApplyError {
    /// The configuration is invalid. The value has one line per problem.
    #[error("{}", .0.join("\n"))]
    Invalid(Vec<String>),
    /// It would restore revoked access, or discard changes that were made elsewhere. Each has one line.
    #[error("{}", [.restored.as_slice(), .discarded.as_slice()].concat().join("\n"))]
    NeedsForce { restored: Vec<String>, discarded: Vec<String> },
    /// Another version was applied in the meantime.
    #[error("version {current} is now active: fetch it, compare, and apply again")]
    Conflict { current: u64 },
    /// The store failed, or the outcome is unknown.
    #[error(transparent)]
    Request(#[from] RequestError),
}
