//! The ports for background work: a source of journals on every node, and jobs that run on one node at a time.

pub mod erasure;
pub mod import;
pub mod scan;
pub mod supplied;

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_base::types::{AgentId, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::Event;
use holdfast_runtime::Runtime;
use holdfast_store::revisions::Watch;
use holdfast_store::rows::{ReadError, Rows, Table};
use holdfast_store::status::StatusCell;

pub use self::scan::{Scan, ScanPage, ScanPages};
use crate::{BoxFuture, RecordQuery};

/// All published events of a journal, for every audience.
#[derive(Clone, Debug, PartialEq)]
pub struct Journal<E> {
    /// In order from event 1, without gaps; never empty.
    pub events: Vec<E>,
    /// Whether the events come from the record, so that no more will follow.
    pub is_archived: bool,
}

impl Journal<Event> {
    /// The conversation's state after its last event.
    #[must_use]
    pub fn replay(&self, id: SessionId) -> Session {
        let mut session = Session::new(id);
        self.events.iter().for_each(|event| session.apply(event));
        session
    }
}

/// Why a journal or a configuration version was not read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SourceError {
    /// The store or the journal's owner did not respond. A later attempt may succeed.
    #[error("temporarily unavailable: {0}")]
    Unavailable(String),
    /// The journal is damaged, quarantined or too large. A consumer logs its id and continues.
    #[error("unreadable: {0}")]
    Unreadable(String),
}

impl From<ReadError> for SourceError {
    fn from(error: ReadError) -> Self {
        if error.is_damage() { Self::Unreadable(error.0) } else { Self::Unavailable(error.0) }
    }
}

/// The result of a read; `None` if the journal or version does not exist, or the journal is erased.
pub type SourceResult<T> = BoxFuture<Result<Option<T>, SourceError>>;

/// Reads any journal from any node. It checks no permissions, does not load dormant journals, and does not
/// keep open ones in memory. A result has at least the events that were published before the call, unless an
/// evicted owner responded; a consumer that knows a later event reads again.
pub trait JournalSource: Send + Sync + 'static {
    fn rows(&self) -> Arc<dyn Rows>;

    /// Watches partitions of `config` or `privacy`, so that polling them is free while they do not change.
    fn watch(&self, _table: Table, _partitions: &[&[u8]]) -> Watch {
        Watch::default()
    }

    fn runtime(&self) -> Arc<dyn Runtime>;

    fn center(&self) -> Arc<Center>;

    /// The node's copy of the signing keys and of the state of the last restore.
    fn status(&self) -> StatusCell {
        StatusCell::default()
    }

    /// Completes when a background job may take its next step. It waits while the node is short of capacity.
    fn yield_to_chats(&self) -> BoxFuture<()> {
        Box::pin(async {})
    }

    /// Completes when no node serves a page of a list that it read before the call.
    fn invalidate_lists(&self) -> BoxFuture<()> {
        Box::pin(async {})
    }

    /// One version of the configuration; `None` also if it cannot be parsed. Recently used ones are cached.
    fn center_version(&self, version: u64) -> SourceResult<Arc<Center>>;

    /// Every agent of any configuration version or of single sign-on. The first call parses all versions.
    fn agents(&self) -> BoxFuture<Result<BTreeSet<AgentId>, SourceError>>;

    /// A conversation, whether open, dormant or archived, with its redactions applied. One of more than 32 MiB
    /// is unreadable, so prefer [`Self::scan`].
    fn session_journal(&self, id: SessionId) -> SourceResult<Journal<Event>>;

    /// The same for a conversation of any size.
    fn scan(&self, id: SessionId) -> SourceResult<Scan> {
        let read = self.session_journal(id);
        Box::pin(async move { Ok(read.await?.map(|journal| Scan::of_journal(id, journal))) })
    }

    /// Like [`Self::scan`], but one read cheaper for a conversation that is in its owner's memory. It may count
    /// as open while it is being archived, so the caller must also follow the change feed.
    fn scan_open(&self, id: SessionId) -> SourceResult<Scan> {
        self.scan(id)
    }

    /// One of an agent's working days, which are counted from 1.
    fn agent_day(&self, agent: AgentId, run: u32) -> SourceResult<Journal<AgentEvent>>;
}

/// A job's right to write, for one epoch of the contact directory's shard.
pub trait Lease: Send + Sync + 'static {
    /// A write timestamp above those of all earlier epochs and all earlier calls (rule 20). An epoch has four
    /// million. When they run out, the call never completes and the job restarts in a new epoch.
    fn stamp(&self) -> BoxFuture<i64>;

    /// Completes after a clean fence check that began after the call (rule 10), and never on an evicted node.
    /// It first waits like [`JournalSource::yield_to_chats`].
    fn confirm(&self) -> BoxFuture<()>;
}

/// Work that runs on the owner of the contact directory's shard, in a task of its own.
pub trait MaintenanceJob: Send + Sync + 'static {
    /// Starts the job after the fences are stored (rule 4). The future is dropped at any await before the shard
    /// is released (rule 13), and the release waits for that, so it must not compute for long between awaits.
    /// After a panic the job is started again.
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()>;
}

/// Spares a filtered record list the heads that cannot match.
pub trait RecordFilter: Send + Sync + 'static {
    /// Those of the listed conversations that are known to have ended with another queue, state or disposition
    /// than the query asks for. One that is unknown or still open is never among them, so lag omits no record.
    fn excluded(&self, query: &RecordQuery, listed: &[(Time, SessionId)]) -> BoxFuture<BTreeSet<SessionId>>;
}

/// A node's support for background work.
pub trait Background {
    /// Reads journals, configuration versions and the store.
    fn journals(&self) -> Arc<dyn JournalSource>;

    /// Erases journals and contacts.
    fn eraser(&self) -> Arc<dyn erasure::Eraser>;

    /// Gives erasures access to this node's files and search index. Only the first call has an effect.
    fn set_erasure_ports(&self, ports: erasure::ErasurePorts);

    /// Lets record lists use this node's search index. Only the first call has an effect.
    fn set_record_filter(&self, _filter: Arc<dyn RecordFilter>) {}

    /// Registers a job. Every node registers the same jobs when it starts.
    fn register_job(&self, job: Arc<dyn MaintenanceJob>);
}
