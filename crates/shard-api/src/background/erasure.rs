//! The operations of erasure, and what they need from the rest of the node. The caller decides what is erased
//! and checks legal holds. Every operation is idempotent: after an error, call it again.

use std::sync::Arc;

use holdfast_base::codec::Row;
use holdfast_base::types::{ContactId, JournalId, SessionId, Time};
use holdfast_domain::contact::{ContactErasure, ErasureResult, SessionFacts};
use holdfast_domain::session::Head;
use holdfast_store::erasure::{Marker, Stub};
use holdfast_store::rows::{ReadError, Table};

use crate::contacts::DirectoryError;
use crate::{BoxFuture, RequestError};

/// The state of a conversation after [`Eraser::stop`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopOutcome {
    /// Its record is stored, and can be aggregated.
    Archived,
    /// It cannot be replayed, so it has no record and no statistics. It can be erased.
    Quarantined,
    /// It has no events; an interrupted import may have left other rows. It can be erased.
    Empty,
    /// It has a marker. Its erasure may be unfinished.
    Erased,
}

/// Asks a journal's owner to erase it.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ErasureRequest {
    #[peer(1)]
    pub journal: JournalId,
    /// The marker and the stub of an import.
    #[peer(2)]
    pub marker: Option<Marker>,
    #[peer(3)]
    pub stub: Option<Stub>,
    /// See [`Eraser::erase_as_of`].
    #[peer(4)]
    pub requested_at: Option<Time>,
}

/// The result of [`Eraser::purge_search`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchPurged {
    /// The nodes whose index holds no erased text any more, or that have no index.
    pub purged_nodes: Vec<String>,
    /// The nodes that are up but did not finish in time. They continue by themselves.
    pub pending_nodes: Vec<String>,
}

/// Erases conversations, agents' days and contacts. It may be used on any node.
pub trait Eraser: Send + Sync + 'static {
    /// Ends an open conversation at once, and waits until it is archived.
    fn stop(&self, session: SessionId) -> BoxFuture<Result<StopOutcome, RequestError>>;

    /// Removes from a conversation's contact what only that conversation supplied.
    fn withdraw_values(&self, conversation: SessionFacts) -> BoxFuture<Result<(), DirectoryError>>;

    /// Erases a conversation with its files and its contact link, or an agent's day. Fails with
    /// `Rejection::SessionOpen` for a conversation that must be stopped first, and for an agent's current or
    /// newest archived day.
    fn erase(&self, journal: JournalId) -> BoxFuture<Result<Marker, RequestError>> {
        self.erase_as_of(journal, None)
    }

    /// Like [`Self::erase`], for a request. If the store was restored since `requested_at`, the stub does not
    /// get the time of this repetition (rule E8).
    fn erase_as_of(
        &self,
        journal: JournalId,
        requested_at: Option<Time>,
    ) -> BoxFuture<Result<Marker, RequestError>>;

    /// Like [`Self::erase`], for a marker from another store. The marker and the stub are used unless this store
    /// has its own record or marker.
    fn import_marker(
        &self,
        journal: JournalId,
        marker: Marker,
        stub: Option<Head>,
    ) -> BoxFuture<Result<Marker, RequestError>>;

    /// Erases a contact and all contacts that are merged with it, but none of their conversations.
    fn erase_contact(&self, request: ContactErasure) -> BoxFuture<Result<ErasureResult, DirectoryError>>;

    /// The tables in which an erased journal has rows that it should not have, or lacks its marker or stub.
    /// [`Self::erase`] repairs them.
    fn remnants(&self, journal: JournalId) -> BoxFuture<Result<Vec<Table>, ReadError>>;

    /// Like [`Self::remnants`], including rows that only one replica has. Fails while any replica is down.
    fn remnants_on_any_replica(&self, journal: JournalId) -> BoxFuture<Result<Vec<Table>, ReadError>>;

    /// Whether an erased contact has rows other than its empty profiles and the history of the conversations
    /// in `keep`. [`Self::erase_contact`] deletes them.
    fn has_contact_remnants(
        &self,
        contact: ContactId,
        keep: Vec<SessionId>,
    ) -> BoxFuture<Result<bool, ReadError>>;

    /// Has the search indexer of every reachable node process all erasures so far and rewrite its segments.
    /// Each node also drops its cached board.
    fn purge_search(&self) -> BoxFuture<SearchPurged>;
}

/// Tells whether a legal hold covers a conversation.
pub trait Holds: Send + Sync + 'static {
    /// Reads the current holds. After an error, the caller must delete nothing.
    fn is_held(&self, session: SessionId) -> BoxFuture<Result<bool, ReadError>>;
}

/// What erasures need on each node besides the store.
pub struct ErasurePorts {
    pub node_name: String,
    pub files: Arc<dyn FileDeleter>,
    pub index: Arc<dyn IndexPurger>,
}

/// A node's access to the file store, for the owners of erased conversations.
pub trait FileDeleter: Send + Sync + 'static {
    /// Deletes the copy with this key, and returns whether it is known to be gone.
    fn delete(&self, session: SessionId, key: u128) -> BoxFuture<bool>;
}

/// A node's search index.
pub trait IndexPurger: Send + Sync + 'static {
    /// Completes when the index's files hold no text that was erased before the call.
    fn purge(&self) -> BoxFuture<()>;
}
