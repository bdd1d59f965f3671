//! Rules 14 to 17: archiving. Any owner that knows the record to be stored may delete the journal's
//! partitions and its active-list row, in either order. The model does not track which replicas hold the
//! record or a list row. Each is a single key, so the possible results of a read depend only on whether its
//! write is unsent, in flight or stored.

use holdfast_store::journal::lists::stamp;

use super::Act;
use super::adoption::epoch;
use super::config::{Break, JournalModel, MessageKind};
use super::state::{OwnerPhase, State, TOMBSTONE_BITS, tombstone_item};

impl JournalModel {
    /// Whether every read of the active list that begins now finds the session.
    pub fn is_surely_listed(&self, s: &State) -> bool {
        let rows = |kind: usize, state_min: u8, k: u32| {
            (0..self.owner_count)
                .filter(move |e| s.list_row_states[kind][usize::from(*e)] >= state_min)
                .map(move |e| stamp(epoch(e), k))
                .max()
        };
        match (rows(0, 2, 1), rows(1, 1, 2)) {
            (None, _) => false,
            (Some(listed), deleted) => deleted.is_none_or(|deleted| deleted < listed),
        }
    }

    pub fn archiving_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        if !self.with_lifecycle || self.is_direct_reader(e) {
            return;
        }
        let owner = s.owner_at(e);
        let closed =
            owner.items.as_slice().iter().any(|item| self.kind(s.row(*item).msg) == MessageKind::Close);
        let published = owner.published_seq == owner.items.len || self.has_break(Break::EarlyRecord);
        let wrote = s.record_writers & (1 << e) != 0;
        if owner.phase == OwnerPhase::Open && closed && published && !wrote {
            out.push(Act::SendRecord(e));
        }
        if !wrote && owner.phase != OwnerPhase::FoundRecord {
            return;
        }
        if s.list_row_states[1][usize::from(e)] == 0 {
            out.push(Act::Unlist(e));
        }
        let next = (0..3).find(|part| s.sent_items & (1 << tombstone_item(*part)) == 0);
        if let Some(part) = next.filter(|_| !s.is_purged) {
            let picks = self.pick_count(s, s.sent_items & TOMBSTONE_BITS);
            out.extend((0..picks).map(|pick| Act::Delete { e, part, pick }));
        }
    }

    /// Stores the record, and then sends the delete of the active-list row. An owner that found an existing
    /// record stores it again.
    pub fn unlist(&self, s: &mut State, e: u8) {
        self.store_record(s, e);
        s.list_row_states[1][usize::from(e)] = 1;
    }

    fn store_record(&self, s: &mut State, e: u8) {
        let found = s.owner_at(e).phase == OwnerPhase::FoundRecord && s.record_writers & (1 << e) == 0;
        if !(found && self.has_break(Break::FoundRecordTrusted)) {
            s.record_state = 2;
        }
    }

    /// Stores the record and all earlier deletes, and then sends the delete of the next partition.
    pub fn delete_partition(&self, s: &mut State, e: u8, part: u8, pick: u32) {
        if !self.has_break(Break::EarlyDelete) {
            self.store_record(s, e);
        }
        self.store_on_quorums(s, s.sent_items & TOMBSTONE_BITS, pick);
        s.sent_items |= 1 << tombstone_item(part);
    }
}
