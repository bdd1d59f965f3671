//! Rule 20: a shard's active list and wake-up list. Their rows are inserted and deleted with timestamps made
//! of the epoch and a counter, so a later epoch always wins without a clock.
//!
//! Cassandra scans a tombstone for every deleted row, so a list keyed by journal id would slow down as
//! journals end. An active-list row is instead keyed by its *position*, the epoch and counter at which it was
//! written. Tombstones then collect at the low end, and the **mark**, a row that sorts first, tells readers
//! where to start. These rules ensure that a successor still finds every journal:
//!
//! - *Rows.* A journal may have several rows, and one is enough for a successor to find it. Each position is
//!   written only once, by the owner in that position's epoch.
//! - *Deletes.* An owner may delete a row, or move the mark beyond it, only after a replacement is stored: a
//!   higher row of the same journal, its wake-up or its record. A higher row or a wake-up also needs a clean
//!   fence check that began after it was stored. That check proves that the replacement was on a quorum
//!   before this owner's fence, so every successor finds the replacement, whichever list it reads first.
//! - *Marks.* An owner moves the mark only after reading the whole list from the previous mark. It never
//!   moves the mark beyond a row that is still being written, and never moves it back. The mark's write
//!   timestamp contains the owner's epoch.
//! - *Later epochs.* An owner that finds a position or mark of a later epoch has been evicted.
//! - *Wake-ups.* That list's mark is a time before which no wake-up is pending. An evicted owner with a fast
//!   clock could write one that is too high. Each owner therefore overwrites the mark before or together with
//!   its first wake-up write. The new mark is no higher than the mark that the owner read. If a new wake-up
//!   would be due before the mark, the owner postpones it to the mark's time.
//!
//! An evicted owner's late active-list mark is harmless: it hides only positions of its own and earlier
//! epochs. Either that owner saw such a row and stored a replacement as described under *Deletes*, or no
//! acknowledgement depended on the row. A lost or late mark only makes a read longer. A deleted row that
//! reappears is either below the mark or overridden by the record (rule 17).

use std::collections::BTreeMap;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::{JournalId, Time};
use minicbor::Encoder;

use super::{Epoch, Unreadable, decode_fields, keys};
use crate::rows::{Mutation, Table};

/// The counter has 22 bits. Before it overflows, the worker releases the shard to itself to get a new epoch.
pub const COUNTER_MAX: u32 = (1 << 22) - 1;

const MARK_VERSION: u8 = 1;

/// Tombstones are counted in ranges of this many positions.
const POSITIONS_PER_CHUNK: u32 = 64;

/// A write timestamp: `generation (20 bits) | epoch counter (21) | k (22)`.
#[must_use]
pub fn stamp(epoch: Epoch, list_counter: u32) -> i64 {
    let generation = i64::from(epoch.generation() & 0xf_ffff);
    let counter = i64::from(epoch.counter() & 0x1f_ffff);
    (generation << 43) | (counter << 22) | i64::from(list_counter.min(COUNTER_MAX))
}

/// The position of an active-list row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ListPosition {
    pub epoch: Epoch,
    pub counter: u32,
}

/// The logical clock from which a shard's worker takes timestamps and positions during one epoch.
#[derive(Clone, Debug)]
pub struct ListClock {
    epoch: Epoch,
    counter: u32,
}

impl ListClock {
    /// A new worker's counter.
    #[must_use]
    pub fn new(epoch: Epoch) -> Self {
        Self { epoch, counter: 0 }
    }

    /// The next timestamp; grows with every insert or delete of this epoch.
    pub fn next_stamp(&mut self) -> i64 {
        self.counter += 1;
        stamp(self.epoch, self.counter)
    }

    /// The timestamp for an amended record's head. Like [`Self::next_stamp`], it grows with each call. It
    /// comes from the upper half of the epoch's counter range, so it is higher than the timestamps of earlier
    /// heads, which use a seq as their counter.
    pub fn next_high_stamp(&mut self) -> i64 {
        self.counter += 2;
        stamp(self.epoch, COUNTER_MAX / 2 + self.counter / 2)
    }

    /// Allocates the position and timestamp of a new active-list row.
    pub fn allocate_position(&mut self) -> (ListPosition, i64) {
        let timestamp = self.next_stamp();
        (ListPosition { epoch: self.epoch, counter: self.counter }, timestamp)
    }

    /// The lowest position that has not been allocated.
    #[must_use]
    pub fn next_position(&self) -> ListPosition {
        ListPosition { epoch: self.epoch, counter: self.counter + 1 }
    }

    /// Whether the counter is almost exhausted, so that the shard needs a new epoch.
    #[must_use]
    pub fn is_nearly_exhausted(&self) -> bool {
        self.counter > COUNTER_MAX - 4096
    }

    /// Skips ahead until [`Self::is_nearly_exhausted`] holds.
    pub fn exhaust(&mut self) {
        self.counter = self.counter.max(COUNTER_MAX - 4095);
    }
}

/// Lists a journal as active.
#[must_use]
pub fn list(shard: u16, id: &JournalId, (position, timestamp): (ListPosition, i64)) -> Mutation {
    Mutation::Put {
        table: Table::ActiveSessions,
        partition: keys::shard(shard),
        clustering: keys::active(position, id),
        value: Bytes::from_static(&[1]),
        timestamp,
    }
}

/// Deletes one of a journal's active-list rows.
#[must_use]
pub fn unlist(shard: u16, id: &JournalId, position: ListPosition, timestamp: i64) -> Mutation {
    Mutation::Delete {
        table: Table::ActiveSessions,
        partition: keys::shard(shard),
        clustering: keys::active(position, id),
        timestamp,
    }
}

/// Stores the wake-up time of a journal that becomes dormant.
#[must_use]
pub fn put_wakeup(shard: u16, due: Time, id: &JournalId, timestamp: i64) -> Mutation {
    Mutation::Put {
        table: Table::Wakeups,
        partition: keys::shard(shard),
        clustering: keys::wakeup(due, id),
        value: Bytes::from_static(&[1]),
        timestamp,
    }
}

/// Deletes a wake-up.
#[must_use]
pub fn delete_wakeup(shard: u16, due: Time, id: &JournalId, timestamp: i64) -> Mutation {
    Mutation::Delete {
        table: Table::Wakeups,
        partition: keys::shard(shard),
        clustering: keys::wakeup(due, id),
        timestamp,
    }
}

/// Sets the position at which reads of the active list start.
#[must_use]
pub fn mark_active(shard: u16, from: ListPosition, timestamp: i64) -> Mutation {
    mark(Table::ActiveSessions, shard, &keys::position(from), timestamp)
}

/// Sets the time at which reads of the wake-up list start.
#[must_use]
pub fn mark_wakeups(shard: u16, from: Time, timestamp: i64) -> Mutation {
    mark(Table::Wakeups, shard, &from.0.to_be_bytes(), timestamp)
}

fn mark(table: Table, shard: u16, from: &[u8], timestamp: i64) -> Mutation {
    let mut value = vec![MARK_VERSION];
    Encoder::new(&mut value).map(1).and_then(|e| e.u8(0)?.bytes(from)).expect("writing to a Vec cannot fail");
    Mutation::Put {
        table,
        partition: keys::shard(shard),
        clustering: Bytes::new(),
        value: value.into(),
        timestamp,
    }
}

/// Decodes a mark into the clustering key at which reads start.
///
/// # Errors
/// The value is damaged or has a newer version.
pub fn read_mark(value: &[u8]) -> Result<Bytes, Unreadable> {
    let mut from = Bytes::new();
    decode_fields("mark", MARK_VERSION, value, 0..1, |key, decoder| {
        if key == 0 {
            from = Bytes::copy_from_slice(decoder.bytes()?);
        }
        Ok(key == 0)
    })?;
    Ok(from)
}

#[derive(Clone, Debug)]
struct ActiveRow {
    id: JournalId,
    /// Its journal is leaving the list, and must not be relisted.
    is_ending: bool,
}

/// An owner's in-memory copy of its shard's active list.
#[derive(Clone, Debug)]
pub struct ActiveList {
    epoch: Epoch,
    /// The rows that readers must still find, including those being written. They limit how far the mark can
    /// advance.
    rows: BTreeMap<ListPosition, ActiveRow>,
    /// The positions of each journal, in ascending order.
    positions: BTreeMap<JournalId, Vec<ListPosition>>,
    /// The number of deleted rows above the mark, per `POSITIONS_PER_CHUNK` of positions.
    tombstones: BTreeMap<ListPosition, usize>,
    mark: ListPosition,
    /// Whether the whole stored list was read and decoded. The mark may move only then.
    is_complete: bool,
    recent_deletes: u32,
}

impl ActiveList {
    /// An empty list, before the stored one is read.
    #[must_use]
    pub fn new(epoch: Epoch) -> Self {
        Self {
            epoch,
            rows: BTreeMap::new(),
            positions: BTreeMap::new(),
            tombstones: BTreeMap::new(),
            mark: ListPosition::default(),
            is_complete: false,
            recent_deletes: 0,
        }
    }

    /// Adds the rows that were read from `mark` onward. `is_complete` means that all of them could be
    /// decoded. Rows of this epoch are skipped: they are already known, and may have been deleted during the
    /// read.
    pub fn add_stored_rows(
        &mut self,
        mark: ListPosition,
        rows: &[(ListPosition, JournalId)],
        is_complete: bool,
    ) {
        self.mark = mark;
        self.is_complete = is_complete;
        let own = self.epoch;
        rows.iter()
            .filter(|(position, _)| position.epoch < own)
            .for_each(|(position, id)| self.insert(*position, id));
    }

    /// Records a row that is stored or about to be sent.
    pub fn insert(&mut self, position: ListPosition, id: &JournalId) {
        if self.rows.insert(position, ActiveRow { id: id.clone(), is_ending: false }).is_none() {
            let positions = self.positions.entry(id.clone()).or_default();
            positions.insert(positions.partition_point(|known| *known < position), position);
        }
    }

    /// The journal's latest position in this epoch, if it has one.
    #[must_use]
    pub fn own_position(&self, id: &JournalId) -> Option<ListPosition> {
        self.positions(id).last().copied().filter(|position| position.epoch == self.epoch)
    }

    /// The journal's positions, in ascending order.
    #[must_use]
    pub fn positions(&self, id: &JournalId) -> &[ListPosition] {
        self.positions.get(id).map_or(&[], Vec::as_slice)
    }

    /// Removes the journal's rows below `replacement`, and returns them for deletion. The row at
    /// `replacement` must be stored and covered by a fence check.
    pub fn remove_replaced(&mut self, id: &JournalId, replacement: ListPosition) -> Vec<ListPosition> {
        let positions = self.positions(id);
        let old = positions[..positions.partition_point(|known| *known < replacement)].to_vec();
        self.remove_rows(id, &old);
        old
    }

    /// Removes all of the journal's rows, and returns them for deletion. Its record or wake-up must have
    /// replaced them.
    pub fn remove_all(&mut self, id: &JournalId) -> Vec<ListPosition> {
        let all = self.positions(id).to_vec();
        self.remove_rows(id, &all);
        all
    }

    /// The journal's rows that `flag_ending` has not flagged, such as those found or written after it was
    /// called.
    #[must_use]
    pub fn unended_rows(&self, id: &JournalId) -> Vec<ListPosition> {
        let ends = |position: &ListPosition| self.rows.get(position).is_some_and(|row| row.is_ending);
        self.positions(id).iter().copied().filter(|position| !ends(position)).collect()
    }

    /// Excludes the rows of an ending journal from relisting, and returns them. The mark cannot advance past
    /// them until they are removed.
    pub fn flag_ending(&mut self, id: &JournalId) -> Vec<ListPosition> {
        let all = self.positions(id).to_vec();
        for position in &all {
            self.rows.entry(*position).and_modify(|row| row.is_ending = true);
        }
        all
    }

    /// Up to `count` journals from the start of the list that should get a new row. A journal qualifies if
    /// its row is from an earlier epoch, or if that row prevents the mark from skipping many tombstones.
    #[must_use]
    pub fn entries_to_relist(&self, count: usize) -> Vec<JournalId> {
        let tombstone_count: usize = self.tombstones.values().sum();
        let crowded = tombstone_count > limits::ACTIVE_LIST_TOMBSTONES_MAX.max(2 * self.rows.len());
        let lowest = self.rows.iter().take(limits::RELIST_CANDIDATES).filter(|(position, row)| {
            (crowded || position.epoch < self.epoch) && !row.is_ending && self.positions(&row.id).len() == 1
        });
        let ids = lowest.map(|(_, row)| row.id.clone()).take(count);
        if self.is_complete { ids.collect() } else { Vec::new() }
    }

    /// Advances the mark if that skips enough tombstones, and returns it. `next` is the next free position.
    pub fn advance_mark(&mut self, next: ListPosition) -> Option<ListPosition> {
        // An empty list gets no further deletes, so its mark advances without waiting for `POSITIONS_PER_CHUNK` deletes.
        if !self.is_complete || (self.recent_deletes < POSITIONS_PER_CHUNK && !self.rows.is_empty()) {
            return None;
        }
        self.recent_deletes = 0;
        let low = self.rows.first_key_value().map_or(next, |(position, _)| *position);
        let behind: usize = self.tombstones.range(..chunk_start(low)).map(|(_, count)| count).sum();
        if behind < limits::ACTIVE_LIST_MARK_STEP_MIN || low <= self.mark {
            return None;
        }
        self.tombstones = self.tombstones.split_off(&chunk_start(low));
        self.mark = low;
        Some(low)
    }

    fn remove_rows(&mut self, id: &JournalId, deleted: &[ListPosition]) {
        for position in deleted {
            self.rows.remove(position);
            *self.tombstones.entry(chunk_start(*position)).or_default() += 1;
            self.recent_deletes += 1;
        }
        if let Some(positions) = self.positions.get_mut(id) {
            positions.retain(|known| !deleted.contains(known));
            if positions.is_empty() {
                self.positions.remove(id);
            }
        }
    }
}

const fn chunk_start(position: ListPosition) -> ListPosition {
    ListPosition {
        epoch: position.epoch,
        counter: position.counter / POSITIONS_PER_CHUNK * POSITIONS_PER_CHUNK,
    }
}
