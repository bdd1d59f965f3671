//! A new owner's reads of the lists. A read sees every write that was stored when it began, and may see any
//! that was sent before it ended.

use holdfast_store::journal::Epoch;
use holdfast_store::journal::lists::stamp;

use super::state::{EPOCH_WRITES_MAX, OWNERS_MAX, State, Write, WriteKind, position};
use super::{Act, Break, ListModel};

impl ListModel {
    /// Computes a write's timestamp with the production code. `Break::ClockStamps` simulates clock skew by
    /// giving later owners lower timestamps.
    pub fn stamp(&self, e: u8, write: &Write) -> i64 {
        let clock = if self.has_break(Break::ClockStamps) { OWNERS_MAX as u8 - e } else { e };
        stamp(Epoch::new(1, u32::from(clock) + 1), u32::from(write.stamp_counter))
    }

    /// Whether an instantaneous read may find the row, and whether it may miss it.
    fn may_find_or_miss(&self, s: &State, put: WriteKind, delete: WriteKind) -> (bool, bool) {
        let best = |kind, stored: bool| {
            let writes = s.writes_of_kind(kind).filter(|(_, _, write)| write.is_stored || !stored);
            writes.map(|(e, _, write)| self.stamp(e, write)).max().unwrap_or(0)
        };
        (best(put, false) > best(delete, true), best(put, true) <= best(delete, false))
    }

    pub fn reading_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        if !owner.has_fenced {
            out.push(Act::Fence(e));
            return;
        }
        if owner.is_evicted {
            return;
        }
        if !owner.has_read_wakeup {
            let (may, may_not) = self.may_find_or_miss(s, WriteKind::Wakeup, WriteKind::DeleteWakeup);
            out.extend(may.then_some(Act::ReadWakeup { e, found: true }));
            out.extend(may_not.then_some(Act::ReadWakeup { e, found: false }));
        }
        match owner.read_progress {
            0 => {
                out.push(Act::ReadMark { e, mark: 0 });
                // A mark is the stored position at which reads start. No owner waits until its mark is
                // stored, so a read may return any mark that was sent.
                out.extend(
                    s.writes_of_kind(WriteKind::Mark)
                        .map(|(_, _, mark)| Act::ReadMark { e, mark: mark.mark_position }),
                );
            }
            1 => self.row_acts(s, e, out),
            _ => {}
        }
    }

    fn row_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        if !self.with_positions {
            let newest =
                s.writes_of_kind(WriteKind::ListRow).max_by_key(|(of, _, write)| self.stamp(*of, write));
            let seen = newest.map(|(of, at, _)| 1_u32 << position(of, at));
            let sure = |of: u8, at: usize| owner.stored_before_read[usize::from(of)] & (1 << at) != 0;
            let best = s
                .writes_of_kind(WriteKind::ListRow)
                .filter(|(of, at, _)| sure(*of, *at))
                .map(|(of, _, w)| self.stamp(of, w))
                .max();
            let deleted = s
                .writes_of_kind(WriteKind::Unlist)
                .map(|(of, _, write)| self.stamp(of, write))
                .max()
                .unwrap_or(0);
            out.extend(seen.map(|seen| Act::ReadRows { e, seen }));
            if best.unwrap_or(0) <= deleted {
                out.push(Act::ReadRows { e, seen: 0 });
            }
            return;
        }
        let mut must = 0_u32;
        let mut may = 0_u32;
        for (of, at, _) in
            s.writes_of_kind(WriteKind::ListRow).filter(|(of, at, _)| position(*of, *at) >= owner.mark)
        {
            let deleted = s.deleted_rows[usize::from(of)] & (1 << at) != 0;
            let sure = owner.stored_before_read[usize::from(of)] & (1 << at) != 0;
            let set = if sure && !deleted { &mut must } else { &mut may };
            *set |= 1 << position(of, at);
        }
        let mut seen = may;
        loop {
            out.push(Act::ReadRows { e, seen: seen | must });
            if seen == 0 {
                break;
            }
            seen = (seen - 1) & may;
        }
    }

    pub fn read_mark(&self, s: &mut State, e: u8, mark: u8) {
        let mut sure = [0; OWNERS_MAX];
        for (of, at, _) in s.writes_of_kind(WriteKind::ListRow).filter(|(_, _, write)| write.is_stored) {
            sure[usize::from(of)] |= 1 << at;
        }
        let owner = s.owner_mut(e);
        (owner.read_progress, owner.mark, owner.stored_before_read) = (1, mark, sure);
        owner.is_evicted = mark >= position(e + 1, 0);
    }

    pub fn read_rows(&self, s: &mut State, e: u8, seen: u32) {
        let own = s.owner_at(e).known_rows[usize::from(e)];
        let owner = s.owner_mut(e);
        (owner.read_progress, owner.stored_before_read) = (2, [0; OWNERS_MAX]);
        owner.found_active = seen != 0;
        for (of, known) in owner.known_rows.iter_mut().enumerate() {
            *known |= ((seen >> (of * EPOCH_WRITES_MAX)) & 0xff) as u8;
        }
        owner.known_rows[usize::from(e)] = own;
        owner.is_evicted = (seen >> position(e, EPOCH_WRITES_MAX)) != 0;
        if owner.confirmed_write > 0 {
            self.delete_superseded(s, e);
        }
    }
}
