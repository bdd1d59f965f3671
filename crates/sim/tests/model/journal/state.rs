//! The journal model's state. Its hash ignores the identities of replicas and messages, which merges
//! symmetric states.
//!
//! Everything that a replica can hold is an *item* with its own bit: 16 events, 4 epoch starts, 16
//! checkpoints, and the tombstones of two segments and the `heads` partition. To keep the state space small,
//! an item arrives at a replica only when a read could observe it, or when an owner waits for it to reach a
//! quorum. An item on a quorum is copied to the third replica, unless a half-finished read could observe the
//! difference.

use std::hash::{Hash, Hasher};

use super::config::{Break, JournalModel, MessageKind, ReadOrder};
use super::owners::Log;

pub const OWNERS_MAX: usize = 4;
pub const EPOCH_EVENTS_MAX: usize = 4;
pub const JOURNAL_EVENTS_MAX: usize = 6;
pub const MESSAGES_MAX: usize = 5;
/// The absent value of a `u8` field.
pub const NONE: u8 = 0xff;

const EPOCH_START_BASE: u8 = 16;
const CHECKPOINT_BASE: u8 = 20;
const TOMBSTONE_BASE: u8 = 36;
/// The bits of the tombstones for the two segments and the `heads` partition.
pub const TOMBSTONE_BITS: u64 = 0b111 << TOMBSTONE_BASE;
const JOURNAL_BITS: u64 = 0xffff | 0b11 << TOMBSTONE_BASE;
const HEADS_BITS: u64 = 0xf_ffff << EPOCH_START_BASE | 0b100 << TOMBSTONE_BASE;

pub const fn epoch_start_item(e: u8) -> u8 {
    EPOCH_START_BASE + e
}

pub const fn checkpoint_item(e: u8, seq: u8) -> u8 {
    CHECKPOINT_BASE + e * EPOCH_EVENTS_MAX as u8 + seq - 1
}

/// The item of a tombstone. Parts 0 and 1 are the segments, and part 2 is the `heads` partition.
pub const fn tombstone_item(part: u8) -> u8 {
    TOMBSTONE_BASE + part
}

/// The segment of a seq. The first holds two events.
pub const fn segment(seq: u8) -> u8 {
    if seq <= 2 { 0 } else { 1 }
}

/// An event row. Its epoch is its item number divided by `EPOCH_EVENTS_MAX`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Row {
    /// 0 for an unused slot.
    pub seq: u8,
    /// The message's index.
    pub msg: u8,
    /// The number of later rows that belong to the same decision.
    pub rest_of_decision: u8,
    pub watermark: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct EpochStartRow {
    /// The last adopted seq of each epoch, or 0 if it has none.
    pub chain: [u8; OWNERS_MAX],
    pub watermark: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ItemList {
    pub items: [u8; JOURNAL_EVENTS_MAX],
    pub len: u8,
}

impl ItemList {
    pub fn as_slice(&self) -> &[u8] {
        &self.items[..usize::from(self.len)]
    }

    pub fn push(&mut self, item: u8) {
        self.items[usize::from(self.len)] = item;
        self.len += 1;
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum OwnerPhase {
    #[default]
    Reading,
    /// It has read the journal and adopted its events.
    Open,
    FoundRecord,
    /// It stopped because it found a later epoch or a damaged journal.
    Ended,
}

/// The owner of one epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Owner {
    pub phase: OwnerPhase,
    /// It has stored its predecessors' fences.
    pub has_fenced: bool,
    /// The replica responses that it has received: two per table.
    pub response_count: u8,
    pub first_replica: u8,
    pub seen_items: u64,
    /// It read the record before the journal, and found none.
    pub missed_record: bool,
    /// The rows that it adopted, followed by those that it wrote.
    pub items: ItemList,
    pub adopted_count: u8,
    /// Adopted rows up to and including this seq are final.
    pub watermark: u8,
    /// The items of its claim: the epoch start and the rewritten rows.
    pub claim_items: u64,
    pub published_seq: u8,
    /// The last seq that the fence check in flight covers, or `NONE`.
    pub checking_seq: u8,
    pub is_quarantined: bool,
    pub published_before_restart: ItemList,
}

impl Owner {
    /// Stops the owner, keeping its published events for the invariants.
    pub fn end(&mut self) {
        (self.phase, self.seen_items, self.response_count, self.checking_seq) =
            (OwnerPhase::Ended, 0, 0, NONE);
    }
}

/// The progress of starting generations (trace F8).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Generations {
    pub last_taken: u8,
    /// Per generation, the `fenced_below` that it read.
    pub read_fenced_below: [u8; OWNERS_MAX],
    /// Generations that have stored their fences.
    pub fenced: u8,
    /// Generations that have tried to raise `fenced_below`.
    pub raised: u8,
    pub fenced_below: u8,
    /// Per generation, the buckets in which its row 0 is stored.
    pub fenced_buckets: [u8; OWNERS_MAX],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct State {
    pub rows: [Row; OWNERS_MAX * EPOCH_EVENTS_MAX],
    pub epoch_starts: [EpochStartRow; OWNERS_MAX],
    pub sent_items: u64,
    pub replica_items: [u64; 3],
    pub owners: [Owner; OWNERS_MAX],
    /// Fences that are stored, by epoch.
    pub fences: u8,
    pub generations: Generations,
    pub log: Log,
    pub released_epochs: u8,
    pub highest_granted: u8,
    /// Each message's `first_after` at its first attempt.
    pub first_after: [u8; MESSAGES_MAX],
    pub kinds: [u8; MESSAGES_MAX],
    /// The state of each epoch's active-list insert (first array) and delete (second array): 0 not sent, 1
    /// sent, 2 stored.
    pub list_row_states: [[u8; OWNERS_MAX]; 2],
    /// The record: 0 not sent, 1 sent, 2 stored.
    pub record_state: u8,
    pub record_writers: u8,
    pub has_wiped_replica: bool,
    /// Tombstones are purged.
    pub is_purged: bool,
    pub found_damage: bool,
    /// An acknowledged event was found to be missing or different.
    pub found_changed_ack: bool,
}

impl State {
    pub fn owner_mut(&mut self, e: u8) -> &mut Owner {
        &mut self.owners[usize::from(e)]
    }

    pub fn owner_at(&self, e: u8) -> &Owner {
        &self.owners[usize::from(e)]
    }

    pub fn row(&self, item: u8) -> &Row {
        &self.rows[usize::from(item)]
    }

    /// Whether an owner has adopted the journal and is still running.
    pub fn is_open(&self, e: u8) -> bool {
        self.owner_at(e).phase == OwnerPhase::Open
    }

    /// Whether an owner has published all its events, and has no check in flight.
    pub fn is_quiet(&self, e: u8) -> bool {
        let owner = self.owner_at(e);
        self.is_open(e)
            && owner.published_seq == owner.items.len
            && owner.checking_seq == NONE
            && owner.published_seq > 0
    }

    pub fn has_published_new(&self, e: u8) -> bool {
        self.owner_at(e).published_seq > self.owner_at(e).adopted_count
    }

    pub fn is_released(&self, e: u8) -> bool {
        self.released_epochs & (1 << e) != 0
    }

    pub fn is_reading(&self, e: u8) -> bool {
        self.owner_at(e).phase == OwnerPhase::Reading
    }

    pub fn quorum_items(&self) -> u64 {
        let [a, b, c] = self.replica_items;
        a & b | a & c | b & c
    }

    pub fn published_items(&self, e: u8) -> &[u8] {
        let owner = self.owner_at(e);
        &owner.items.items[..usize::from(owner.published_seq)]
    }

    /// Copies items on a quorum to all replicas, unless a half-finished read could observe the difference.
    pub fn replicate_quorum_items(&mut self, config: &JournalModel) {
        let done =
            |e: u8| !self.is_reading(e) && !config.with_reload && !config.has_break(Break::RestartInEpoch);
        if (0..config.owner_count).all(done) {
            // No further read will happen.
            self.replica_items = [self.sent_items; 3];
            return;
        }
        let quorum = self.quorum_items();
        let half = [0, 1].map(|table| self.is_table_half_read(config, table));
        for (table, half) in [HEADS_BITS, JOURNAL_BITS].into_iter().zip(half) {
            if !half {
                self.replica_items.iter_mut().for_each(|on| *on |= quorum & table);
            }
        }
    }

    fn is_table_half_read(&self, config: &JournalModel, table: usize) -> bool {
        let owners = &self.owners[..usize::from(config.owner_count)];
        let step = 2 * usize::from((config.read_order == ReadOrder::JournalFirst) ^ (table == 1)) + 1;
        owners
            .iter()
            .any(|owner| owner.phase == OwnerPhase::Reading && usize::from(owner.response_count) == step)
    }

    pub fn is_read_half_done(&self, config: &JournalModel, item: u8) -> bool {
        self.is_table_half_read(config, usize::from(JOURNAL_BITS & (1 << item) != 0))
    }

    fn canonical_replicas(&self) -> [(u64, u8); 3] {
        let firsts = |r: u8| (0..).zip(&self.owners).filter(move |(_, owner)| owner.first_replica == r);
        let mut columns =
            [0, 1, 2].map(|r: u8| (self.replica_items[usize::from(r)], firsts(r).map(|(e, _)| 1 << e).sum()));
        columns.sort_unstable();
        columns
    }

    /// Renumbers the messages for hashing. The messages of each kind are numbered in order of first
    /// occurrence.
    fn canonical_numbers(&self) -> [u8; MESSAGES_MAX] {
        let mut names = [NONE; MESSAGES_MAX];
        let mut next = [0; 3];
        let written = self.rows.iter().filter(|row| row.seq > 0).map(|row| usize::from(row.msg));
        for msg in written {
            if names[msg] == NONE {
                let kind = usize::from(self.kinds[msg]);
                names[msg] = self.kinds[msg] * 8 + next[kind];
                next[kind] += 1;
            }
        }
        names
    }
}

/// The bit set of a table's items. Table 0 is `heads`, and table 1 is `journal`.
pub fn table_items(table: usize) -> u64 {
    [HEADS_BITS, JOURNAL_BITS][table]
}

impl Hash for State {
    fn hash<H: Hasher>(&self, to: &mut H) {
        self.canonical_replicas().hash(to);
        let names = self.canonical_numbers();
        for row in &self.rows {
            let name = if row.seq > 0 { names[usize::from(row.msg)] } else { 0 };
            to.write_u32(u32::from_be_bytes([row.seq, name, row.rest_of_decision, row.watermark]));
        }
        for owner in &self.owners {
            Owner { first_replica: 0, ..*owner }.hash(to);
        }
        let mut after = [0, 1, 2, 3, 4].map(|msg: usize| (names[msg], self.first_after[msg]));
        after.sort_unstable();
        (self.epoch_starts, self.sent_items, after, self.list_row_states).hash(to);
        (self.fences, self.released_epochs, self.highest_granted, self.record_state, self.record_writers)
            .hash(to);
        (self.generations, self.log).hash(to);
        (self.has_wiped_replica, self.is_purged, self.found_damage, self.found_changed_ack).hash(to);
    }
}

impl JournalModel {
    /// The initial state, in which the first owner has found an empty journal.
    pub fn initial_state(&self) -> State {
        let mut first = State {
            rows: [Row::default(); OWNERS_MAX * EPOCH_EVENTS_MAX],
            epoch_starts: [EpochStartRow::default(); OWNERS_MAX],
            sent_items: 0,
            replica_items: [0; 3],
            owners: [Owner { checking_seq: NONE, first_replica: NONE, ..Owner::default() }; OWNERS_MAX],
            fences: 0,
            generations: Generations::default(),
            log: self.initial_log(),
            released_epochs: 0,
            highest_granted: 0,
            first_after: [NONE; MESSAGES_MAX],
            kinds: [0; MESSAGES_MAX],
            list_row_states: [[0; OWNERS_MAX]; 2],
            record_state: 0,
            record_writers: 0,
            has_wiped_replica: false,
            is_purged: false,
            found_damage: false,
            found_changed_ack: false,
        };
        for (place, kind) in first.kinds.iter_mut().zip(&self.kinds) {
            *place = *kind as u8;
        }
        first.owner_mut(0).has_fenced = true;
        for e in 1..self.owner_count {
            first.owner_mut(e).has_fenced = self.has_break(Break::NoFence) || self.is_direct_reader(e);
        }
        self.open_empty(&mut first, 0);
        first
    }

    pub fn kind(&self, msg: u8) -> MessageKind {
        self.kinds[usize::from(msg)]
    }
}
