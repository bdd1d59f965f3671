//! An owner's actions: listing, acknowledging, dormancy, waking, archiving and moving the *mark*, the stored
//! position at which reads of the active list start.

use super::state::{
    EPOCH_WRITES_MAX, OWNERS_MAX, RequiredListing, Residency, State, Write, WriteKind, position,
};
use super::{Act, Break, ListModel};

impl ListModel {
    pub fn acting_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        if owner.is_evicted {
            return;
        }
        let clean = s.stored_fences & (1 << e) == 0;
        let room = s.write_count(e) < self.writes_max;
        if owner.is_checking {
            out.push(Act::CheckClean { e, ack: true });
            if owner.residency != Residency::GoingDormant {
                out.push(Act::CheckClean { e, ack: false });
            }
        } else if clean && owner.residency != Residency::Idle {
            out.push(Act::BeginCheck(e));
        }
        if matches!(owner.residency, Residency::Idle | Residency::Awake) && room && !owner.is_checking {
            out.push(Act::SendListRow(e));
        }
        if self.has(Break::RelyOnFormer) && owner.residency == Residency::Idle && owner.found_active {
            out.push(Act::RelyOnFormer(e));
        }
        if self.has(Break::DeleteWithoutCheck)
            && matches!(owner.residency, Residency::Listing | Residency::GoingDormant)
            && !owner.is_checking
        {
            out.push(Act::CheckClean { e, ack: false });
        }
        if owner.residency == Residency::Awake && !owner.is_checking {
            out.extend(room.then_some(Act::SendWakeup(e)));
            let knows = owner.found_wake || s.writes_of_kind(WriteKind::Wakeup).any(|(of, _, _)| of == e);
            out.extend((room && knows).then_some(Act::DeleteWakeup(e)));
            out.extend((owner.need == RequiredListing::ActiveList).then_some(Act::Close(e)));
        }
        if owner.residency == Residency::GoingDormant && !owner.is_checking {
            out.push(Act::CancelDormancy(e));
        }
        let read = owner.read_progress == 2 || self.has(Break::MarkUnread);
        if self.with_positions && room && read && self.safe_mark(s, e) > owner.mark {
            out.push(Act::SendMark(e));
        }
    }

    /// The highest position at which reads may safely start: that of the first live row that the owner knows,
    /// or the next free position if it knows none.
    fn safe_mark(&self, s: &State, e: u8) -> u8 {
        let owner = s.of(e);
        let known = (0..OWNERS_MAX as u8).flat_map(|of| (0..EPOCH_WRITES_MAX).map(move |at| (of, at)));
        let alive = known.filter(|(of, at)| owner.known_rows[usize::from(*of)] & (1 << at) != 0);
        let passes =
            |of: u8| if of == e { self.has(Break::MarkPassesOwn) } else { self.has(Break::MarkPassesFound) };
        let lowest = alive.filter(|(of, _)| !passes(*of)).map(|(of, at)| position(of, at)).min();
        lowest.unwrap_or(position(e, s.write_count(e) + 1))
    }

    fn write(&self, s: &mut State, e: u8, kind: WriteKind, to: u8) {
        let at = s.write_count(e);
        let writes = &mut s.writes[usize::from(e)];
        let per_session = self.has(Break::CounterPerSession);
        // Under the mutation, the counter restarts when the session is unloaded.
        let from = (0..at)
            .rev()
            .find(|at| per_session && writes[*at].kind == WriteKind::Unlist)
            .map_or(0, |at| at + 1);
        writes[at] =
            Write { kind, mark_position: to, stamp_counter: (at - from) as u8 + 1, is_stored: false };
    }

    pub fn act(&self, s: &mut State, act: Act) {
        match act {
            Act::SendListRow(e) => {
                let at = s.write_count(e);
                self.write(s, e, WriteKind::ListRow, 0);
                let owner = s.owner(e);
                owner.residency = Residency::Listing;
                owner.known_rows[usize::from(e)] |= 1 << at;
            }
            Act::RelyOnFormer(e) => s.owner(e).residency = Residency::Awake,
            Act::BeginCheck(e) => self.begin_check(s, e),
            Act::CheckClean { e, ack } => self.clean(s, e, ack),
            Act::SendWakeup(e) => {
                self.write(s, e, WriteKind::Wakeup, 0);
                let owner = s.owner(e);
                owner.residency = Residency::GoingDormant;
                if owner.need == RequiredListing::ActiveList {
                    owner.need = RequiredListing::EitherList;
                }
                if self.has(Break::LastDeleteEarly) {
                    owner.need = RequiredListing::ActiveList;
                    self.unlist(s, e);
                }
            }
            Act::CancelDormancy(e) => s.owner(e).residency = Residency::Awake,
            Act::DeleteWakeup(e) => self.write(s, e, WriteKind::DeleteWakeup, 0),
            Act::Close(e) => {
                s.is_archived = true;
                self.unlist(s, e);
            }
            Act::SendMark(e) => {
                let to = self.safe_mark(s, e);
                self.write(s, e, WriteKind::Mark, to);
                s.owner(e).mark = to;
            }
            Act::Fence(_) | Act::ReadMark { .. } | Act::ReadRows { .. } | Act::ReadWake { .. } => {}
        }
    }

    /// Stores the pending row or wake-up, and begins a fence check.
    fn begin_check(&self, s: &mut State, e: u8) {
        let kind = match s.of(e).residency {
            Residency::Listing if !self.has(Break::AckBeforeRow) => WriteKind::ListRow,
            Residency::GoingDormant => WriteKind::Wakeup,
            _ => WriteKind::Unused,
        };
        let writes = &mut s.writes[usize::from(e)];
        if kind != WriteKind::Unused
            && let Some(last) = writes.iter_mut().rfind(|write| write.kind == kind)
        {
            last.is_stored = true;
        }
        s.owner(e).is_checking = true;
    }

    fn clean(&self, s: &mut State, e: u8, ack: bool) {
        let has_checked = std::mem::replace(&mut s.owner(e).is_checking, false);
        if !has_checked {
            // Mutation: proceed once the write is stored, without a fence check.
            self.begin_check(s, e);
            s.owner(e).is_checking = false;
        }
        match s.of(e).residency {
            Residency::GoingDormant => {
                let owner = s.owner(e);
                owner.residency = Residency::Idle;
                if has_checked && !self.has(Break::LastDeleteEarly) {
                    // The session now counts as dormant, so a successor may find it in either the active list
                    // or the wake-up list.
                    owner.need = RequiredListing::EitherList;
                }
                self.unlist(s, e);
            }
            _ => {
                let owner = s.owner(e);
                if owner.residency == Residency::Listing {
                    let own = owner.known_rows[usize::from(e)];
                    owner.confirmed_write = 8 - own.leading_zeros() as u8;
                }
                owner.residency = Residency::Awake;
                if ack && has_checked {
                    owner.need = RequiredListing::ActiveList;
                }
                self.delete_superseded(s, e);
            }
        }
    }

    /// Deletes all of the session's rows that this owner knows.
    fn unlist(&self, s: &mut State, e: u8) {
        if !self.with_positions {
            if s.write_count(e) < EPOCH_WRITES_MAX {
                self.write(s, e, WriteKind::Unlist, 0);
            }
            s.owner(e).known_rows = [0; OWNERS_MAX];
            return;
        }
        for of in 0..OWNERS_MAX {
            s.deleted_rows[of] |= s.of(e).known_rows[of];
        }
        s.owner(e).known_rows = [0; OWNERS_MAX];
        s.owner(e).confirmed_write = 0;
    }

    /// Deletes the rows that are superseded, because a newer row is stored and a later fence check was clean.
    pub fn delete_superseded(&self, s: &mut State, e: u8) {
        let settled = s.of(e).confirmed_write;
        if !self.with_positions || settled == 0 {
            return;
        }
        let own = 1_u8 << (settled - 1);
        for of in 0..=usize::from(e) {
            let old = s.of(e).known_rows[of] & if of == usize::from(e) { own - 1 } else { 0xff };
            s.deleted_rows[of] |= old;
            s.owner(e).known_rows[of] &= !old;
        }
    }
}
