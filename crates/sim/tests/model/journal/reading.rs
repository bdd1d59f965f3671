//! Rules 4 and 5: fencing and reading. A quorum read is two replica responses at different times. Before
//! each, any subset of the in-flight rows may arrive at that replica.

use super::Act;
use super::config::{Break, JournalModel, ReadOrder};
use super::state::{
    EPOCH_EVENTS_MAX, NONE, OwnerPhase, State, TOMBSTONE_BITS, checkpoint_item, epoch_start_item, table_items,
};

impl JournalModel {
    /// The enabled actions of an owner that has not adopted the journal yet.
    pub fn reading_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        let early = self.has_break(Break::EarlyRead);
        if !owner.has_fenced && (owner.response_count == 0 || early && owner.response_count <= 2) {
            match self.node_count {
                0 => out.push(Act::Fence(e)),
                _ => self.fence_acts(s, e, out),
            }
        }
        if !(owner.has_fenced || early && owner.response_count < 2) {
            return;
        }
        if self.has_break(Break::CreateUnread) && owner.response_count == 0 && !self.is_surely_listed(s) {
            out.push(Act::Create(e));
        }
        let first =
            self.has_break(Break::RecordReadFirst) && owner.response_count == 0 && !owner.missed_record;
        if self.with_lifecycle && (owner.response_count == 4 || first) {
            self.record_acts(s, e, out);
        } else if owner.response_count < 4 {
            // An owner may also read the record early. That read has an effect only if it finds the record,
            // so only that case is modeled.
            if self.with_lifecycle
                && owner.response_count == 0
                && s.record_state > 0
                && !self.is_direct_reader(e)
            {
                out.push(Act::ReadRecord { e, seen: true });
            }
            self.read_acts(s, e, out);
        }
    }

    fn record_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        if s.record_state < 2 {
            out.push(Act::ReadRecord { e, seen: false });
        }
        if s.record_state > 0 {
            out.push(Act::ReadRecord { e, seen: true });
        }
    }

    fn table_of_step(&self, step: u8) -> u64 {
        table_items(usize::from(step / 2) ^ usize::from(self.read_order == ReadOrder::JournalFirst))
    }

    fn read_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        let table = self.table_of_step(owner.response_count);
        for replica in
            (0..3).filter(|replica| owner.response_count.is_multiple_of(2) || *replica != owner.first_replica)
        {
            // Symmetry reduction: only one of several identical replicas is tried.
            let twin = |r: u8| {
                s.replica_items[usize::from(r)] == s.replica_items[usize::from(replica)]
                    && s.owners.iter().all(|other| other.first_replica != r && other.first_replica != replica)
            };
            if (0..replica).any(twin) {
                continue;
            }
            // Rows of later epochs are omitted: seeing one would only stop this owner, and the model already
            // lets an owner stop at any time.
            let pending = s.sent_items
                & table
                & !s.replica_items[usize::from(replica)]
                & !owner.seen_items
                & self.visible_items(e);
            let mut arriving_items = pending;
            loop {
                out.push(Act::Read { e, replica, arriving_items });
                if arriving_items == 0 {
                    break;
                }
                arriving_items = (arriving_items - 1) & pending;
            }
        }
    }

    /// The items that this owner or an earlier one can write, and the tombstones, as a bit set.
    fn visible_items(&self, e: u8) -> u64 {
        if self.is_direct_reader(e) || self.has_break(Break::NewerCheckpointUsed) {
            return u64::MAX;
        }
        let points =
            (0..=e).flat_map(|of| (1..=EPOCH_EVENTS_MAX as u8).map(move |seq| 1 << checkpoint_item(of, seq)));
        let rows = (1_u64 << (u32::from(e + 1) * EPOCH_EVENTS_MAX as u32)) - 1;
        TOMBSTONE_BITS | rows | points.sum::<u64>() | (0..=e).map(|of| 1 << epoch_start_item(of)).sum::<u64>()
    }

    /// Rule 4: owner `e` fences every evicted predecessor.
    pub fn fence_predecessors(&self, s: &mut State, e: u8) {
        let evicted: u8 = (0..e)
            .filter(|i| s.released_epochs & (1 << i) == 0 && self.is_same_generation(e, *i))
            .map(|i| 1 << i)
            .sum();
        let last = if self.has_break(Break::FenceLastOnly) { 1 << (e - 1) } else { 0xff };
        s.fences |= evicted & last;
        if self.with_handover {
            s.highest_granted = s.highest_granted.max(e);
        }
        s.owner_mut(e).has_fenced = true;
    }

    pub fn read_replica(&self, s: &mut State, e: u8, replica: u8, arriving_items: u64) {
        let table = self.table_of_step(s.owner_at(e).response_count);
        s.replica_items[usize::from(replica)] |= arriving_items;
        let answer = s.replica_items[usize::from(replica)] & table;
        let owner = s.owner_mut(e);
        owner.seen_items |= answer;
        owner.response_count += 1;
        if owner.response_count % 2 == 1 {
            owner.first_replica = replica;
            return;
        }
        let first = std::mem::replace(&mut owner.first_replica, NONE);
        let seen = owner.seen_items & table;
        let ended = owner.response_count == 4;
        if self.with_read_repair {
            s.replica_items[usize::from(first)] |= seen;
            s.replica_items[usize::from(replica)] |= seen;
        }
        let unrecorded = !self.with_lifecycle
            || self.has_break(Break::NoRecordRead)
            || self.has_break(Break::RecordReadFirst);
        if ended && (unrecorded || self.is_direct_reader(e)) {
            self.adopt_now(s, e);
        }
    }

    /// Reads the record in one step. The read always finds a stored record, but may miss one whose write is
    /// still in flight.
    pub fn read_record(&self, s: &mut State, e: u8, seen: bool) {
        if seen {
            if self.with_read_repair {
                s.record_state = 2;
            }
            let owner = s.owner_mut(e);
            (owner.phase, owner.seen_items, owner.response_count) = (OwnerPhase::FoundRecord, 0, 0);
        } else if s.owner_at(e).response_count == 4 {
            self.adopt_now(s, e);
        } else {
            s.owner_mut(e).missed_record = true;
        }
    }

    /// Mutation: opens the journal as empty without reading it.
    pub fn create_unread(&self, s: &mut State, e: u8) {
        self.open_empty(s, e);
    }
}
