//! An owner's actions: listing, acknowledging, dormancy, waking, archiving and moving the *mark*, the stored
//! position at which reads of the active list start.

use super::state::{
    EPOCH_WRITES_MAX, OWNERS_MAX, RequiredListing, Residency, State, Write, WriteKind, position,
};
use super::{Act, Break, ListModel};

impl ListModel {
    pub fn acting_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.owner_at(e);
        if owner.is_evicted {
            return;
        }
        let clean = s.stored_fences & (1 << e) == 0;
        let may_write = s.write_count(e) < self.writes_max;
        if owner.is_checking {
            out.push(Act::CheckClean { e, ack: true });
            if owner.residency != Residency::GoingDormant {
                out.push(Act::CheckClean { e, ack: false });
            }
        } else if clean && owner.residency != Residency::Idle {
            out.push(Act::BeginCheck(e));
        }
        if matches!(owner.residency, Residency::Idle | Residency::Awake) && may_write && !owner.is_checking {
            out.push(Act::SendListRow(e));
        }
        if self.has_break(Break::RelyOnPredecessor)
            && owner.residency == Residency::Idle
            && owner.found_active
        {
            out.push(Act::RelyOnPredecessor(e));
        }
        if self.has_break(Break::DeleteWithoutCheck)
            && matches!(owner.residency, Residency::Listing | Residency::GoingDormant)
            && !owner.is_checking
        {
            out.push(Act::CheckClean { e, ack: false });
        }
        if owner.residency == Residency::Awake && !owner.is_checking {
            out.extend(may_write.then_some(Act::SendWakeup(e)));
            let knows = owner.found_wakeup || s.writes_of_kind(WriteKind::Wakeup).any(|(of, _, _)| of == e);
            out.extend((may_write && knows).then_some(Act::DeleteWakeup(e)));
            out.extend((owner.required_listing == RequiredListing::ActiveList).then_some(Act::Close(e)));
        }
        if owner.residency == Residency::GoingDormant && !owner.is_checking {
            out.push(Act::CancelDormancy(e));
        }
        let read = owner.read_progress == 2 || self.has_break(Break::MarkUnread);
        if self.with_positions && may_write && read && self.safe_mark(s, e) > owner.mark {
            out.push(Act::SendMark(e));
        }
    }

    /// The highest position at which reads may safely start: that of the first live row that the owner knows,
    /// or the next free position if it knows none.
    fn safe_mark(&self, s: &State, e: u8) -> u8 {
        let owner = s.owner_at(e);
        let known = (0..OWNERS_MAX as u8).flat_map(|of| (0..EPOCH_WRITES_MAX).map(move |at| (of, at)));
        let alive = known.filter(|(of, at)| owner.known_rows[usize::from(*of)] & (1 << at) != 0);
        let passes = |of: u8| {
            if of == e {
                self.has_break(Break::MarkPassesOwn)
            } else {
                self.has_break(Break::MarkPassesFound)
            }
        };
        let lowest = alive.filter(|(of, _)| !passes(*of)).map(|(of, at)| position(of, at)).min();
        lowest.unwrap_or(position(e, s.write_count(e) + 1))
    }

    fn send_write(&self, s: &mut State, e: u8, kind: WriteKind, to: u8) {
        let at = s.write_count(e);
        let writes = &mut s.writes[usize::from(e)];
        let per_session = self.has_break(Break::CounterPerSession);
        // Under the mutation, the counter restarts when the session is unloaded.
        let from = (0..at)
            .rev()
            .find(|at| per_session && writes[*at].kind == WriteKind::Unlist)
            .map_or(0, |at| at + 1);
        writes[at] =
            Write { kind, mark_position: to, stamp_counter: (at - from) as u8 + 1, is_stored: false };
    }

    pub fn apply_act(&self, s: &mut State, act: Act) {
        match act {
            Act::SendListRow(e) => {
                let at = s.write_count(e);
                self.send_write(s, e, WriteKind::ListRow, 0);
                let owner = s.owner_mut(e);
                owner.residency = Residency::Listing;
                owner.known_rows[usize::from(e)] |= 1 << at;
            }
            Act::RelyOnPredecessor(e) => s.owner_mut(e).residency = Residency::Awake,
            Act::BeginCheck(e) => self.begin_check(s, e),
            Act::CheckClean { e, ack } => self.finish_clean_check(s, e, ack),
            Act::SendWakeup(e) => {
                self.send_write(s, e, WriteKind::Wakeup, 0);
                let owner = s.owner_mut(e);
                owner.residency = Residency::GoingDormant;
                if owner.required_listing == RequiredListing::ActiveList {
                    owner.required_listing = RequiredListing::EitherList;
                }
                if self.has_break(Break::LastDeleteEarly) {
                    owner.required_listing = RequiredListing::ActiveList;
                    self.unlist(s, e);
                }
            }
            Act::CancelDormancy(e) => s.owner_mut(e).residency = Residency::Awake,
            Act::DeleteWakeup(e) => self.send_write(s, e, WriteKind::DeleteWakeup, 0),
            Act::Close(e) => {
                s.is_archived = true;
                self.unlist(s, e);
            }
            Act::SendMark(e) => {
                let to = self.safe_mark(s, e);
                self.send_write(s, e, WriteKind::Mark, to);
                s.owner_mut(e).mark = to;
            }
            Act::Fence(_) | Act::ReadMark { .. } | Act::ReadRows { .. } | Act::ReadWakeup { .. } => {}
        }
    }

    /// Stores the pending row or wake-up, and begins a fence check.
    fn begin_check(&self, s: &mut State, e: u8) {
        let kind = match s.owner_at(e).residency {
            Residency::Listing if !self.has_break(Break::AckBeforeRow) => WriteKind::ListRow,
            Residency::GoingDormant => WriteKind::Wakeup,
            _ => WriteKind::Unused,
        };
        let writes = &mut s.writes[usize::from(e)];
        if kind != WriteKind::Unused
            && let Some(last) = writes.iter_mut().rfind(|write| write.kind == kind)
        {
            last.is_stored = true;
        }
        s.owner_mut(e).is_checking = true;
    }

    fn finish_clean_check(&self, s: &mut State, e: u8, ack: bool) {
        let has_checked = std::mem::replace(&mut s.owner_mut(e).is_checking, false);
        if !has_checked {
            // Mutation: proceed once the write is stored, without a fence check.
            self.begin_check(s, e);
            s.owner_mut(e).is_checking = false;
        }
        match s.owner_at(e).residency {
            Residency::GoingDormant => {
                let owner = s.owner_mut(e);
                owner.residency = Residency::Idle;
                if has_checked && !self.has_break(Break::LastDeleteEarly) {
                    // The session now counts as dormant, so a successor may find it in either the active list
                    // or the wake-up list.
                    owner.required_listing = RequiredListing::EitherList;
                }
                self.unlist(s, e);
            }
            _ => {
                let owner = s.owner_mut(e);
                if owner.residency == Residency::Listing {
                    let own = owner.known_rows[usize::from(e)];
                    owner.confirmed_write = 8 - own.leading_zeros() as u8;
                }
                owner.residency = Residency::Awake;
                if ack && has_checked {
                    owner.required_listing = RequiredListing::ActiveList;
                }
                self.delete_superseded(s, e);
            }
        }
    }

    /// Deletes all of the session's rows that this owner knows.
    fn unlist(&self, s: &mut State, e: u8) {
        if !self.with_positions {
            if s.write_count(e) < EPOCH_WRITES_MAX {
                self.send_write(s, e, WriteKind::Unlist, 0);
            }
            s.owner_mut(e).known_rows = [0; OWNERS_MAX];
            return;
        }
        for of in 0..OWNERS_MAX {
            s.deleted_rows[of] |= s.owner_at(e).known_rows[of];
        }
        s.owner_mut(e).known_rows = [0; OWNERS_MAX];
        s.owner_mut(e).confirmed_write = 0;
    }

    /// Deletes the rows that are superseded, because a newer row is stored and a later fence check was clean.
    pub fn delete_superseded(&self, s: &mut State, e: u8) {
        let settled = s.owner_at(e).confirmed_write;
        if !self.with_positions || settled == 0 {
            return;
        }
        let own = 1_u8 << (settled - 1);
        for of in 0..=usize::from(e) {
            let old = s.owner_at(e).known_rows[of] & if of == usize::from(e) { own - 1 } else { 0xff };
            s.deleted_rows[of] |= old;
            s.owner_mut(e).known_rows[of] &= !old;
        }
    }
}
