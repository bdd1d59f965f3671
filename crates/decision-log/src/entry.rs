//! A decision, its name and its receipt. All three are part of the storage format.

use std::fmt;

use bytes::Bytes;
use holdfast_base::codec::{Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{ContactId, MessageId, PartyId, Seq, SessionId, Time};
use holdfast_domain::contact::EntryId;
use holdfast_domain::session::event::{CharRange, TargetId, TargetKind};
use holdfast_store::rows::{Mutation, Table};

const VERSION: u8 = 1;

/// An entry of the log.
#[rustfmt::skip]
#[derive(Clone, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum Decision {
    /// A node has started, or is still running. It shows that the log belongs to the store.
    #[store(1)]
    Started {
        #[store(2)] node: String,
        /// Those of [`Self::Erased`] below level 7. Release 0.6.0 rejects that variant, and ignores this.
        #[store(20, level = 7)] traces: Vec<ErasureTrace>,
    },
    #[store(2)] RowChanged { #[store(3)] change: RowChange },
    #[store(3)] Redacted { #[store(4)] redaction: Redaction },
    /// A customer stopped a conversation's emails or push notifications.
    #[store(4)]
    Unsubscribed { #[store(5)] session: SessionId, #[store(6)] kind: TargetKind, #[store(7)] target: TargetId },
    /// The channel event `id` unsent the message `target`. Both ids are hashes.
    #[store(5)]
    Unsent {
        #[store(5)] session: SessionId,
        #[store(8)] channel: String,
        #[store(9)] id: MessageId,
        #[store(10)] target: MessageId,
    },
    /// The file that event `seq` shared under `key` was deleted.
    #[store(6)]
    FileRemoved {
        #[store(5)] session: SessionId,
        #[store(11)] seq: Seq,
        #[store(12)] key: u128,
        /// `None` if release 0.6.0 logged it, which does not identify the content.
        #[store(17, level = 7)] thread: Option<SessionId>,
        /// As [`Redaction::fingerprints`], for the content of a received file.
        #[store(18, level = 7)] fingerprints: Bytes,
        #[store(19, level = 7)] merged: Vec<MergedThread>,
    },
    #[store(7)]
    ContactChanged {
        #[store(13)] contact: ContactId,
        #[store(14)] author: String,
        #[store(15)] change: ContactChange,
    },
    #[store(8)] PartyRemoved { #[store(5)] session: SessionId, #[store(16)] party: PartyId },
    /// The conversation was closed because its customer was blocked.
    #[store(9)] ClosedByBlock { #[store(5)] session: SessionId },
    /// What an erasure has left to recognize a conversation's messages and content. A repetition cannot
    /// compute it from a backup that lacks them.
    #[store(10, level = 7)] Erased { #[store(20)] traces: Vec<ErasureTrace> },
}

/// A row of `channel_addresses`. It has only keyed hashes, ids and times.
#[derive(Clone, PartialEq, Eq, Row)]
pub struct ErasureTrace {
    #[store(1)]
    partition: Bytes,
    #[store(2)]
    clustering: Bytes,
    #[store(3)]
    value: Bytes,
    #[store(4)]
    timestamp: u64,
}

impl ErasureTrace {
    pub(super) fn from_put(mutation: Mutation) -> Option<Self> {
        let Mutation::Put { table: Table::ChannelAddresses, partition, clustering, value, timestamp } =
            mutation
        else {
            return None;
        };
        Some(Self { partition, clustering, value, timestamp: timestamp.cast_unsigned() })
    }

    pub(super) fn to_put(&self) -> Mutation {
        let Self { partition, clustering, value, timestamp } = self.clone();
        let timestamp = timestamp.cast_signed();
        Mutation::Put { table: Table::ChannelAddresses, partition, clustering, value, timestamp }
    }
}

/// A change to a contact. It holds none of the contact's values, because erasure does not reach the log.
#[rustfmt::skip]
#[derive(Clone, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum ContactChange {
    /// The names of attributes and tags, and the hashes of identifiers.
    #[store(1)]
    Removed {
        #[store(2)] attributes: Vec<String>,
        #[store(3)] identifiers: Vec<String>,
        #[store(4)] tags: Vec<String>,
    },
    #[store(2)] NoteDeleted { #[store(5)] note: EntryId },
    #[store(3)] Merged { #[store(6)] member: ContactId },
    #[store(4)] Split { #[store(6)] member: ContactId },
    #[store(5)] Linked { #[store(7)] session: SessionId },
    /// Without `until`, the block was lifted. `visitor` is a hash of whom it applies to.
    #[store(6)]
    Blocked { #[store(8)] unit: String, #[store(9)] visitor: String, #[store(10)] until: Option<Time> },
    /// The address for replies changed. The log has only a hash of the new one, so a restore stops using any
    /// other. Release 0.6.0 logs no hash.
    #[store(7)] Readdressed { #[store(7)] session: SessionId, #[store(11, level = 7)] address_hash: String },
}

/// A successful compare-and-set, or a stored article.
#[derive(Clone, PartialEq, Eq, Row)]
pub struct RowChange {
    #[store(1)]
    pub table: LoggedTable,
    #[store(2)]
    pub partition: Bytes,
    #[store(3)]
    pub clustering: Bytes,
    #[store(4)]
    pub value: Bytes,
    /// The fingerprint of the previous value; `None` if there was no row.
    #[store(5)]
    pub previous_fingerprint: Option<u64>,
}

/// The tables that have decisions.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum LoggedTable {
    #[store(1)] Config,
    #[store(2)] ChannelAddresses,
    #[store(3)] Privacy,
}

/// The redacted part of one event, without its text.
#[derive(Clone, PartialEq, Eq, Row)]
pub struct Redaction {
    #[store(1)]
    pub session: SessionId,
    #[store(2)]
    pub seq: Seq,
    /// The event's time. After a restore, another event may have the same seq.
    #[store(3)]
    pub at: Time,
    #[store(4)]
    pub fields: Vec<String>,
    #[store(5)]
    pub ranges: Vec<CharRange>,
    #[store(6, level = 7)]
    pub thread: Option<SessionId>,
    /// Keyed hashes of the texts. An email that the backup lacks is read again, and must not restore them.
    #[store(7, default, level = 7)]
    pub fingerprints: bytes::Bytes,
    #[store(8, level = 7)]
    pub merged: Vec<MergedThread>,
}

/// A thread that is merged with a decision's own. A restore may undo the merge, so that email goes there again.
#[derive(Clone, Copy, PartialEq, Eq, Row)]
pub struct MergedThread {
    #[store(1)]
    pub thread: SessionId,
    /// Its latest conversation, with which the fingerprints expire.
    #[store(2)]
    pub session: SessionId,
}

impl LoggedTable {
    /// `None` if changes of this partition are not logged.
    pub(super) fn for_partition(table: Table, partition: &[u8]) -> Option<Self> {
        let logged = [Self::Config, Self::ChannelAddresses, Self::Privacy]
            .into_iter()
            .find(|own| own.table() == table)?;
        let has_decisions = match logged {
            // An embedding pass names vectors, which are not logged and can be computed again.
            Self::Config => {
                !partition.strip_prefix(b"\xff").unwrap_or(partition).starts_with(b"knowledge-vectors")
            }
            Self::ChannelAddresses => true,
            Self::Privacy => holdfast_privacy::has_decisions(partition),
        };
        has_decisions.then_some(logged)
    }

    pub(super) const fn table(self) -> Table {
        match self {
            Self::Config => Table::Config,
            Self::ChannelAddresses => Table::ChannelAddresses,
            Self::Privacy => Table::Privacy,
        }
    }
}

pub(super) fn fingerprint(value: &[u8]) -> u64 {
    xxhash_rust::xxh3::xxh3_64(value)
}

impl Decision {
    /// The stored form, before encryption.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// Reads the stored form.
    pub fn from_bytes(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }
}

/// The unique name of an entry. Names sort by time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryName {
    pub at: Time,
    /// When the writer's store was last restored, or 0. It distinguishes a store from its restored copies.
    pub restored_at: Time,
    pub random: u128,
}

impl fmt::Display for EntryName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}-{:032x}", self.at.0, self.restored_at.0, self.random)
    }
}

impl EntryName {
    /// `None` for any other file.
    pub fn parse(text: &str) -> Option<Self> {
        let (at, rest) = text.split_once('-')?;
        let (restored_at, random) = rest.split_once('-')?;
        let random = u128::from_str_radix(random, 16).ok()?;
        Some(Self { at: Time(at.parse().ok()?), restored_at: Time(restored_at.parse().ok()?), random })
    }

    /// The UTC date, which names the entry's folder and its receipt's partition.
    pub fn day(&self) -> String {
        let instant = jiff::Timestamp::from_millisecond(self.at.0.cast_signed()).unwrap_or_default();
        instant.strftime("%Y-%m-%d").to_string()
    }

    /// The row that says that the store has this decision. It is in `audit`, which a backup copies first.
    pub fn receipt(&self, timestamp: i64) -> Mutation {
        Mutation::Put {
            table: Table::Audit,
            partition: receipts_partition(&self.day()),
            clustering: self.to_string().into(),
            value: Bytes::from_static(&[VERSION]),
            timestamp,
        }
    }
}

pub(super) fn receipts_partition(day: &str) -> Bytes {
    format!("decisions:{day}").into()
}

pub(super) const MARKER_PARTITION: Bytes = Bytes::from_static(b"decisions");

/// Whether a partition describes the store's decision log.
#[must_use]
pub fn is_log_row(table: Table, partition: &[u8]) -> bool {
    table == Table::Audit && (partition == MARKER_PARTITION || partition.starts_with(b"decisions:"))
}

/// The row that says that the store has a log, and when a node last served it. It follows an entry, so an empty
/// log has then been lost.
pub(super) fn last_served_row(now: Time) -> Mutation {
    Mutation::Put {
        table: Table::Audit,
        partition: MARKER_PARTITION,
        clustering: Bytes::from_static(b"logged"),
        value: Bytes::copy_from_slice(&now.0.to_be_bytes()),
        timestamp: now.0.cast_signed(),
    }
}
