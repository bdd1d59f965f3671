//! The model's parameters: bounds, optional features and mutations.

/// The events that a message produces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    Single,
    /// One decision of two events.
    Double,
    /// The conversation's last event.
    Close,
}

/// Which of the two reads of rule 5 comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadOrder {
    HeadsFirst,
    JournalFirst,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Break {
    /// Rule 4: no fence is written.
    NoFence,
    /// Rule 4: only the previous owner is fenced.
    FenceLastOnly,
    /// Rule 4: the fences are taken from a map that predates the shard's assignment.
    StaleMap,
    /// Rule 4: a fence is reported before it is stored.
    FencedEarly,
    /// Rule 5: the first of the two reads may begin before the fences are stored.
    EarlyRead,
    /// Rule 11: events are published as soon as they are stored, without a fence check.
    NoFenceCheck,
    /// Rule 11: the fence check begins before the writes are stored.
    EarlyFenceCheck,
    /// Rule 6: there are no epoch starts, and each seq is taken from its highest epoch.
    NoEpochStart,
    /// Rule 7: the epoch start is deferred until the owner's first new event.
    LazyEpochStart,
    /// Rule 8: publishing does not wait for the epoch start.
    HeadsNotAwaited,
    /// Rule 8: publishing does not wait for the rewritten rows.
    JournalNotAwaited,
    /// Rule 8: adopted events are published without a fence check.
    AdoptedNotChecked,
    /// Rule 13: an owner publishes its in-flight events after its release.
    ReleaseThenFinish,
    /// Rule 1: the shard moves without an eviction or a release.
    MovedLive,
    /// Trace F7: a worker that lost its memory continues in its epoch.
    RestartInEpoch,
    /// Rule 9: adopted events are not searched for a message id.
    NoIdSearch,
    /// The store deletes fences.
    FencesVanish,
    /// Trace F11: a replica loses acknowledged writes.
    ReplicaForgets,
    /// Trace F6: a direct reader of the store shows events above the watermark.
    ReaderShowsAll,
    /// Rule 14: the first acknowledgement does not wait for the active-list row.
    ListNotAwaited,
    /// Rule 16: the record is written and the session unlisted before its last event is published.
    EarlyRecord,
    /// Rule 16: the journal is deleted before the record is stored.
    EarlyDelete,
    /// Rule 16: an owner that finds a record deletes the journal without storing the record again.
    FoundRecordTrusted,
    /// Rule 5: the record is not read.
    NoRecordRead,
    /// Rule 5: the record is read before the journal.
    RecordReadFirst,
    /// Rule 15: an unlisted session is created without being read.
    CreateUnread,
    /// Rule 19: a newer owner's checkpoint is used.
    NewerCheckpointUsed,
    /// Rule 19: a checkpoint includes unpublished events.
    UnpublishedCheckpoint,
    /// Rule 9: adopted rows do not count in the window.
    AdoptedNotCounted,
    /// Rule 9: an id that is not in the window counts as new.
    NoPaging,
    /// Rule 9: a retry carries a newer `after`.
    AfterRenewed,
    /// Rule 9: a sender may overstate `after`, and an owner with fewer events accepts it.
    StaleAccepts,
    /// Rule 12: a client is told that it is ahead, based on a fence check that began before its request.
    AheadByEarlierCheck,
    /// Rule 9: the search for an old id also matches ghosts.
    PagingOffChain,
    /// Rule 6: an incomplete decision is adopted.
    TornAdopted,
    /// Part of a decision is published.
    HalfPublished,
    /// An incomplete decision is dropped even below the watermark.
    TornDroppedAnywhere,
    /// Trace F8: `fenced_below` is raised before the fences are stored.
    RaiseFirst,
    /// Trace F8: a generation assigns shards and reads before the fences are stored.
    GrantFirst,
    /// Trace F8: a generation waits for the fences to be stored before it writes, but not before it reads.
    ReadFirst,
    /// Trace F8: only one bucket is fenced.
    OneBucket,
    /// Trace F8: only the previous generation is fenced.
    LastGeneration,
    /// Rule 3: an old incarnation's worker continues, using the fence checks of the node's new one.
    OldIncarnation,
}

#[derive(Clone, Debug)]
pub struct JournalModel {
    /// The number of successive owners, at most 4.
    pub owner_count: u8,
    /// The number of nodes in the ownership map, which runs the production code. With 0, owners take over
    /// without a map.
    pub node_count: u8,
    /// The kind of each message. Equal kinds must be adjacent.
    pub kinds: Vec<MessageKind>,
    pub read_order: ReadOrder,
    /// Whether reads perform Cassandra's `BLOCKING` read repair.
    pub with_read_repair: bool,
    /// Whether an owner may release the shard at any point.
    pub with_handover: bool,
    /// Whether the active list and archiving are modeled.
    pub with_lifecycle: bool,
    /// Whether tombstones may be purged before late rows arrive.
    pub with_purge: bool,
    /// Whether adopted rows above the watermark are written again.
    pub rewrites_adopted: bool,
    pub unpublished_max: Option<u8>,
    pub id_window: Option<u8>,
    pub with_checkpoints: bool,
    /// Whether the last owner is instead a direct reader of the store, which shows events up to the
    /// watermark.
    pub with_direct_reader: bool,
    /// Whether sessions are unloaded and loaded again in one epoch.
    pub with_reload: bool,
    /// Whether the state machine may panic, which quarantines the journal.
    pub with_quarantine: bool,
    /// Two owners that are incarnations of the same node.
    pub same_node: Option<(u8, u8)>,
    /// Each owner's generation. If empty, all have the same.
    pub generations: Vec<u8>,
    pub breaks: Vec<Break>,
    /// The properties to check, or all if empty.
    pub checked_properties: Vec<&'static str>,
}

impl JournalModel {
    /// The basic protocol with `singles` one-event messages and no optional features.
    pub fn basic(owner_count: u8, singles: usize) -> Self {
        Self {
            owner_count,
            node_count: 0,
            kinds: vec![MessageKind::Single; singles],
            read_order: ReadOrder::HeadsFirst,
            with_read_repair: false,
            with_handover: false,
            with_lifecycle: false,
            with_purge: false,
            rewrites_adopted: true,
            unpublished_max: None,
            id_window: None,
            with_checkpoints: false,
            with_direct_reader: false,
            with_reload: false,
            with_quarantine: false,
            same_node: None,
            generations: Vec::new(),
            breaks: Vec::new(),
            checked_properties: Vec::new(),
        }
    }

    pub fn with_breaks(mut self, breaks: &[Break]) -> Self {
        self.breaks.extend_from_slice(breaks);
        self
    }

    pub fn with(mut self, set: impl FnOnce(&mut Self)) -> Self {
        set(&mut self);
        self
    }

    /// Adds a closing message, and enables the active list and archiving.
    pub fn with_archiving(mut self) -> Self {
        self.kinds.push(MessageKind::Close);
        self.with_lifecycle = true;
        self
    }

    pub fn has_break(&self, rule: Break) -> bool {
        self.breaks.contains(&rule)
    }

    pub fn is_direct_reader(&self, e: u8) -> bool {
        self.with_direct_reader && e + 1 == self.owner_count
    }
}
