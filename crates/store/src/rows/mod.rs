//! The storage interface, which is independent of the protocol. Its implementations are [`embedded`] (redb),
//! the server's Cassandra module and the simulation's quorum store. The first two pass the checks in
//! [`contract`].
//!
//! A table is a set of partitions, and a partition's rows are sorted by the bytes of their clustering keys. A
//! successful write is durable. After an unknown outcome, the caller retries with the same bytes.

use std::cmp::Ordering;
use std::future::Future;
use std::pin::Pin;

use bytes::Bytes;

pub mod contract;
pub mod damage;
#[cfg(any(test, feature = "test-util"))]
pub mod doubles;
pub mod embedded;
pub mod fences;
mod layer;

pub use layer::{ReadMethod, RowsLayer};

/// A boxed future, so that the traits that return it are object safe.
pub type BoxFuture<T> = Pin<Box<dyn Future<Output = T> + Send + 'static>>;

/// The tables of the journal protocol, see `cql/schema.cql`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Table {
    /// The cluster row, and the key row of an encrypted store. Changed by [`Rows::compare_and_set`] only.
    Cluster,
    /// `(generation, bucket) / incarnation`: the evicted incarnations.
    Fences,
    /// `(journal) / epoch`: the epoch starts, and the checkpoint under the empty clustering key.
    Heads,
    /// `(journal, segment) / epoch, seq`: the events.
    Journal,
    /// `(shard) / position, journal`: the active list, whose journals a new owner opens.
    ActiveSessions,
    /// `(shard) / due, journal`: the wake-up times of dormant journals.
    Wakeups,
    /// `(journal)`: the record's head, a summary that is maintained from the journal's creation.
    RecordHeads,
    /// `(journal) / part`: archived journals. Part 0 is written last, and marks a record as complete.
    Records,
    /// `(index name and value) / time descending, journal`: lists of records, derived from published events.
    RecordIndex,
    /// `(kind) / version`: versioned configuration.
    Config,
    /// `(kind of row, id) / depends on the kind`: the rows of the contact directory.
    Contacts,
    /// `(workbin) / due, session, seq`: the conversations that are parked in a workbin.
    Workbins,
    /// `(hash of channel and address) / flags or latest`: an address's flags and latest conversation.
    ChannelAddresses,
    /// `(channel, hour) / part`: parts of long SMS messages that wait for the others.
    SmsParts,
    /// `(quarter hour) / time, subject, seq, state`: the change feed.
    Changes,
    /// `(kind of row, id) / depends on the kind`: summaries, intervals and rollups for reports.
    Statistics,
    /// `(kind of row, id) / depends on the kind`: legal holds, erasure requests and the state of retention.
    /// Changed by [`Rows::compare_and_set`] only.
    Privacy,
    /// `(kind of entry, period or object) / time, id`: the audit log. Each row is written once.
    Audit,
}

impl Table {
    /// Every table, in the order of the schema.
    pub const ALL: [Self; 18] = [
        Self::Cluster,
        Self::Fences,
        Self::Heads,
        Self::Journal,
        Self::ActiveSessions,
        Self::Wakeups,
        Self::RecordHeads,
        Self::Records,
        Self::RecordIndex,
        Self::Config,
        Self::Contacts,
        Self::Workbins,
        Self::ChannelAddresses,
        Self::SmsParts,
        Self::Changes,
        Self::Statistics,
        Self::Privacy,
        Self::Audit,
    ];

    /// Its name in the schema, which is also part of the format of encrypted rows.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Fences => "fences",
            Self::Heads => "heads",
            Self::Journal => "journal",
            Self::ActiveSessions => "active_sessions",
            Self::Wakeups => "wakeups",
            Self::RecordHeads => "record_heads",
            Self::Records => "records",
            Self::RecordIndex => "record_index",
            Self::Config => "config",
            Self::Contacts => "contacts",
            Self::Workbins => "workbins",
            Self::ChannelAddresses => "channel_addresses",
            Self::SmsParts => "sms_parts",
            Self::Changes => "changes",
            Self::Statistics => "statistics",
            Self::Privacy => "privacy",
            Self::Audit => "audit",
        }
    }

    /// Whether rows can be overwritten, so that timestamps must be compared. The other tables' rows are
    /// immutable. `Records` is an exception: a redaction overwrites its rows, yet this returns false. That is
    /// safe because the embedded store applies writes in order and never receives a delayed write from an
    /// earlier owner.
    #[must_use]
    pub const fn is_overwritable(self) -> bool {
        !matches!(self, Self::Journal | Self::Fences | Self::Records)
    }
}

/// Orders two values with equal timestamps; the greater wins. In a test build, `HOLDFAST_REVERSE_TIES` reverses
/// the order, which shows whether anything relies on it.
#[must_use]
pub fn tie_break<T: Ord>(a: T, b: T) -> Ordering {
    #[cfg(any(test, feature = "test-util"))]
    let (a, b) = if *doubles::REVERSE_TIES { (b, a) } else { (a, b) };
    a.cmp(&b)
}

/// One change. The larger timestamp wins; at equal timestamps a delete wins, then the larger stored value.
/// Encryption does not keep the order of values, so callers must not rely on which of two such puts wins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mutation {
    Put {
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        value: Bytes,
        /// Write timestamp, by protocol rule 20. Only the pointer rows of a unit's lists in `Workbins` use
        /// the wall clock.
        timestamp: i64,
    },
    Delete {
        table: Table,
        partition: Bytes,
        clustering: Bytes,
        timestamp: i64,
    },
    /// Delete a whole partition, regardless of timestamps. The caller must not write to it afterwards,
    /// because such a row may or may not survive.
    DeletePartition {
        table: Table,
        partition: Bytes,
    },
}

/// Mutations that are sent together. They need not be applied atomically, and on Cassandra they are not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    /// They may be applied in any order.
    pub mutations: Vec<Mutation>,
}

/// Why a write did not report success.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    /// It may be stored now, later or never. Retry with the same bytes.
    #[error("outcome unknown: {0}")]
    Unknown(String),
    /// Nothing was written and nothing will be.
    #[error("rejected: {0}")]
    Rejected(WriteRejection),
}

/// Why a store rejected a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WriteRejection {
    #[error("free space is below the reserve")]
    Full,
    /// Too much is in flight; try later.
    #[error("too many writes in flight")]
    Busy,
    #[error("the store is closing")]
    Closing,
}

/// Why a read failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("read failed: {0}")]
pub struct ReadError(pub String);

/// A range of one partition, in clustering order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slice {
    pub table: Table,
    pub partition: Bytes,
    /// First clustering key that may be returned.
    pub from: Bytes,
    /// Exclusive end; `None` reads to the partition's end.
    pub to: Option<Bytes>,
    /// At most this many rows, 1 to 10,000.
    pub limit: usize,
    /// The limit on the bytes of keys and values. The first row is returned even if it is larger.
    pub bytes_max: usize,
    /// Largest clustering key first.
    pub reverse: bool,
}

/// A row as it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub clustering: Bytes,
    pub value: Bytes,
}

/// The result of reading a [`Slice`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    pub rows: Vec<Row>,
    pub has_more: bool,
}

/// Identifies the incarnation that is fenced or checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FenceKey {
    /// The number taken at the cluster's bootstrap, or at a single node's start.
    pub generation: u32,
    /// The incarnation, or 0 for the whole generation.
    pub number: u64,
}

/// The result of a fence check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FenceState {
    Clean,
    /// The incarnation was evicted, and must stop all its workers (rule 11).
    Fenced,
}

/// What [`Rows::compare_and_set`] found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SwapOutcome {
    /// The row had the expected content and has the new one now.
    Won,
    /// The row has this content (`None`: it is absent), and nothing was changed.
    Lost(Option<Bytes>),
}

/// A store. Every method may be called from any task, and concurrent writes may be applied in any order.
/// A wrapper that changes only some calls implements [`RowsLayer`] instead.
pub trait Rows: Send + Sync + 'static {
    /// Returns the reason for rejecting new input, or `None` if the store can accept it. This does no I/O. An
    /// owner calls it before deciding an input, because the resulting write cannot be abandoned.
    fn input_rejection(&self) -> Option<WriteRejection>;

    /// Whether values are encrypted at rest. A wrapper must forward the call to its inner store.
    fn is_encrypted(&self) -> bool {
        false
    }

    /// Writes a batch; `Ok` means durable.
    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>>;

    /// Reads a slice, at quorum: it sees every write that reported success before the read began.
    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>>;

    /// Like [`Self::read`], but also finds rows that only one replica has, and makes them visible to later
    /// reads. Fails while any replica is down. The default suits a store without replicas; a wrapper must
    /// forward the call to its inner store.
    fn read_all_replicas(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.read(slice)
    }

    /// Like [`Self::read`], but never through Paxos, so it may miss a compare-and-set that has not reported
    /// success. A wrapper must forward the call to its inner store.
    fn read_committed(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.read(slice)
    }

    /// Protocol rule 10: reads the fences of the incarnation and its generation. An error does not count as
    /// clean.
    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>>;

    /// Protocol rule 4: stores the fence of an incarnation; number 0 fences the whole generation.
    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>>;

    /// Atomically replaces a row if it has the `expected` value, where `None` means absent. It is never used
    /// on the message path.
    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>>;
}
