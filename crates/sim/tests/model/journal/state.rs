//! The journal model's state. Its hash ignores the identities of replicas and messages, which merges
//! symmetric states.
//!
//! Everything that a replica can hold is an *item* with its own bit: 16 events, 4 epoch starts, 16
//! checkpoints, and the tombstones of two segments and the `heads` partition. To keep the state space small,
//! an item arrives at a replica only when a read could observe it, or when an owner waits for it to reach a
//! quorum. An item on a quorum is copied to the third replica, unless a half-finished read could observe the
//! difference.

use std::hash::{Hash, Hasher};

use super::config::{Break, Journal, Kind, Order};
use super::owners::Log;

/// The maximum number of owners.
pub const OWNERS: usize = 4;
/// The maximum number of events per epoch.
pub const SLOTS: usize = 4;
/// The maximum length of a journal.
pub const SEQS: usize = 6;
/// The maximum number of messages.
pub const MESSAGES: usize = 5;
/// The absent value of a `u8` field.
pub const NONE: u8 = 0xff;

const EPOCH_START: u8 = 16;
const CHECKPOINT: u8 = 20;
const TOMB: u8 = 36;
/// The bits of the tombstones for the two segments and the `heads` partition.
pub const TOMBS: u64 = 0b111 << TOMB;
const JOURNAL: u64 = 0xffff | 0b11 << TOMB;
const HEADS: u64 = 0xf_ffff << EPOCH_START | 0b100 << TOMB;

/// The item of an epoch start.
pub const fn epoch_start_item(e: u8) -> u8 {
    EPOCH_START + e
}

/// The item of a checkpoint.
pub const fn checkpoint_item(e: u8, seq: u8) -> u8 {
    CHECKPOINT + e * SLOTS as u8 + seq - 1
}

/// The item of a tombstone. Parts 0 and 1 are the segments, and part 2 is the `heads` partition.
pub const fn tomb_item(part: u8) -> u8 {
    TOMB + part
}

/// The segment of a seq. The first holds two events.
pub const fn segment(seq: u8) -> u8 {
    if seq <= 2 { 0 } else { 1 }
}

/// An event row. Its epoch is its item number divided by `SLOTS`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Row {
    /// 0 for an unused slot.
    pub seq: u8,
    /// The message's index.
    pub msg: u8,
    /// The number of later rows that belong to the same decision.
    pub more: u8,
    /// Its watermark.
    pub watermark: u8,
}

/// An epoch start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct EpochStartRow {
    /// The last adopted seq of each epoch, or 0 if it has none.
    pub chain: [u8; OWNERS],
    pub watermark: u8,
}

/// A sequence of event items.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct List {
    pub items: [u8; SEQS],
    pub len: u8,
}

impl List {
    /// The items.
    pub fn get(&self) -> &[u8] {
        &self.items[..usize::from(self.len)]
    }

    /// Appends an item.
    pub fn push(&mut self, item: u8) {
        self.items[usize::from(self.len)] = item;
        self.len += 1;
    }
}

/// An owner's progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    /// It has not finished reading.
    #[default]
    Waiting,
    /// It has read the journal and adopted its events.
    Open,
    /// It found the record.
    Over,
    /// It stopped because it found a later epoch or a damaged journal.
    Ended,
}

/// The owner of one epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Owner {
    pub phase: Phase,
    /// It has stored its predecessors' fences.
    pub fenced: bool,
    /// The replica responses that it has received: two per table.
    pub step: u8,
    /// The replica that responded first to the current read.
    pub first: u8,
    /// The items that it has read.
    pub seen: u64,
    /// It read the record before the journal, and found none.
    pub missed: bool,
    /// The rows that it adopted, followed by those that it wrote.
    pub list: List,
    /// How many of them are adopted.
    pub adopted: u8,
    /// Adopted rows up to and including this seq are final.
    pub watermark: u8,
    /// The items of its claim: the epoch start and the rewritten rows.
    pub claim: u64,
    /// The last published seq.
    pub published: u8,
    /// The last seq that the fence check in flight covers, or `NONE`.
    pub fence_check: u8,
    /// Whether it accepts no further messages.
    pub quarantined: bool,
    /// The events that it had published before a restart in this epoch.
    pub past: List,
}

impl Owner {
    /// Stops the owner, keeping its published events for the invariants.
    pub fn end(&mut self) {
        (self.phase, self.seen, self.step, self.fence_check) = (Phase::Ended, 0, 0, NONE);
    }
}

/// The progress of starting generations (trace F8).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Generations {
    /// The last number that was taken.
    pub taken: u8,
    /// Per generation, the `fenced_below` that it read.
    pub base: [u8; OWNERS],
    /// Generations that have stored their fences.
    pub fenced: u8,
    /// Generations that have tried to raise `fenced_below`.
    pub raised: u8,
    /// `fenced_below` of the cluster's row.
    pub below: u8,
    /// Per generation, the buckets in which its row 0 is stored.
    pub zero: [u8; OWNERS],
}

/// The state of the store and all owners.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct State {
    /// The events, in `SLOTS` slots per epoch.
    pub rows: [Row; OWNERS * SLOTS],
    /// The epoch starts.
    pub epoch_starts: [EpochStartRow; OWNERS],
    /// The items that have been sent.
    pub sent: u64,
    /// Items on each replica.
    pub on: [u64; 3],
    pub owners: [Owner; OWNERS],
    /// Fences that are stored, by epoch.
    pub fences: u8,
    pub generations: Generations,
    pub log: Log,
    /// Epochs that were released.
    pub released: u8,
    /// The highest epoch that is known to be assigned.
    pub granted: u8,
    /// Each message's `after` at its first attempt.
    pub after: [u8; MESSAGES],
    /// Per message, its kind.
    pub kinds: [u8; MESSAGES],
    /// The state of each epoch's active-list insert (first array) and delete (second array): 0 not sent, 1
    /// sent, 2 stored.
    pub listed: [[u8; OWNERS]; 2],
    /// The record: 0 not sent, 1 sent, 2 stored.
    pub record: u8,
    /// The owners that have sent the record.
    pub writers: u8,
    /// A replica has lost its data.
    pub forgot: bool,
    /// Tombstones are purged.
    pub purged: bool,
    /// A journal was found damaged.
    pub damaged: bool,
    /// An acknowledged event was found to be missing or different.
    pub changed: bool,
}

impl State {
    /// The owner of epoch `e`, for modification.
    pub fn owner(&mut self, e: u8) -> &mut Owner {
        &mut self.owners[usize::from(e)]
    }

    /// The owner of epoch `e`.
    pub fn of(&self, e: u8) -> &Owner {
        &self.owners[usize::from(e)]
    }

    /// A row by its item.
    pub fn row(&self, item: u8) -> &Row {
        &self.rows[usize::from(item)]
    }

    /// Whether an owner has adopted the journal and is still running.
    pub fn is_open(&self, e: u8) -> bool {
        self.of(e).phase == Phase::Open
    }

    /// Whether an owner has published all its events, and has no check in flight.
    pub fn is_quiet(&self, e: u8) -> bool {
        let owner = self.of(e);
        self.is_open(e)
            && owner.published == owner.list.len
            && owner.fence_check == NONE
            && owner.published > 0
    }

    /// Whether an owner has published a new event.
    pub fn answers(&self, e: u8) -> bool {
        self.of(e).published > self.of(e).adopted
    }

    /// Whether an owner has released the shard.
    pub fn is_released(&self, e: u8) -> bool {
        self.released & (1 << e) != 0
    }

    /// Whether an owner has not finished reading.
    pub fn waits(&self, e: u8) -> bool {
        self.of(e).phase == Phase::Waiting
    }

    /// Items on at least two replicas.
    pub fn quorum(&self) -> u64 {
        let [a, b, c] = self.on;
        a & b | a & c | b & c
    }

    /// The items that an owner has published.
    pub fn published(&self, e: u8) -> &[u8] {
        let owner = self.of(e);
        &owner.list.items[..usize::from(owner.published)]
    }

    /// Copies items on a quorum to all replicas, unless a half-finished read could observe the difference.
    pub fn settle(&mut self, config: &Journal) {
        let done = |e: u8| !self.waits(e) && !config.reload && !config.has(Break::RestartInEpoch);
        if (0..config.owners).all(done) {
            // No further read will happen.
            self.on = [self.sent; 3];
            return;
        }
        let quorum = self.quorum();
        let half = [0, 1].map(|table| self.half_read(config, table));
        for (table, half) in [HEADS, JOURNAL].into_iter().zip(half) {
            if !half {
                self.on.iter_mut().for_each(|on| *on |= quorum & table);
            }
        }
    }

    fn half_read(&self, config: &Journal, table: usize) -> bool {
        let owners = &self.owners[..usize::from(config.owners)];
        let step = 2 * usize::from((config.order == Order::JournalFirst) ^ (table == 1)) + 1;
        owners.iter().any(|owner| owner.phase == Phase::Waiting && usize::from(owner.step) == step)
    }

    /// Whether a read of the item's table is half done.
    pub fn may_tell(&self, config: &Journal, item: u8) -> bool {
        self.half_read(config, usize::from(JOURNAL & (1 << item) != 0))
    }

    fn columns(&self) -> [(u64, u8); 3] {
        let firsts = |r: u8| (0..).zip(&self.owners).filter(move |(_, owner)| owner.first == r);
        let mut columns =
            [0, 1, 2].map(|r: u8| (self.on[usize::from(r)], firsts(r).map(|(e, _)| 1 << e).sum()));
        columns.sort_unstable();
        columns
    }

    /// Renumbers the messages for hashing. The messages of each kind are numbered in order of first
    /// occurrence.
    fn names(&self) -> [u8; MESSAGES] {
        let mut names = [NONE; MESSAGES];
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
pub fn items(table: usize) -> u64 {
    [HEADS, JOURNAL][table]
}

impl Hash for State {
    fn hash<H: Hasher>(&self, to: &mut H) {
        self.columns().hash(to);
        let names = self.names();
        for row in &self.rows {
            let name = if row.seq > 0 { names[usize::from(row.msg)] } else { 0 };
            to.write_u32(u32::from_be_bytes([row.seq, name, row.more, row.watermark]));
        }
        for owner in &self.owners {
            Owner { first: 0, ..*owner }.hash(to);
        }
        let mut after = [0, 1, 2, 3, 4].map(|msg: usize| (names[msg], self.after[msg]));
        after.sort_unstable();
        (self.epoch_starts, self.sent, after, self.listed).hash(to);
        (self.fences, self.released, self.granted, self.record, self.writers).hash(to);
        (self.generations, self.log).hash(to);
        (self.forgot, self.purged, self.damaged, self.changed).hash(to);
    }
}

impl Journal {
    /// The initial state, in which the first owner has found an empty journal.
    pub fn first(&self) -> State {
        let mut first = State {
            rows: [Row::default(); OWNERS * SLOTS],
            epoch_starts: [EpochStartRow::default(); OWNERS],
            sent: 0,
            on: [0; 3],
            owners: [Owner { fence_check: NONE, first: NONE, ..Owner::default() }; OWNERS],
            fences: 0,
            generations: Generations::default(),
            log: self.joined(),
            released: 0,
            granted: 0,
            after: [NONE; MESSAGES],
            kinds: [0; MESSAGES],
            listed: [[0; OWNERS]; 2],
            record: 0,
            writers: 0,
            forgot: false,
            purged: false,
            damaged: false,
            changed: false,
        };
        for (place, kind) in first.kinds.iter_mut().zip(&self.kinds) {
            *place = *kind as u8;
        }
        first.owner(0).fenced = true;
        for e in 1..self.owners {
            first.owner(e).fenced = self.has(Break::NoFence) || self.is_reader(e);
        }
        self.empty(&mut first, 0);
        first
    }

    /// A message's kind.
    pub fn kind(&self, msg: u8) -> Kind {
        self.kinds[usize::from(msg)]
    }
}
