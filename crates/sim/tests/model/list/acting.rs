//! An owner's actions: listing, acknowledging, dormancy, waking, archiving and moving the *mark*, the stored
//! position at which reads of the active list start.

use super::state::{Kind, Need, OWNERS, Residency, State, WRITES, Write, place};
use super::{Act, Break, List};

impl List {
    pub fn acting_acts(&self, s: &State, e: u8, out: &mut Vec<Act>) {
        let owner = s.of(e);
        if owner.deposed {
            return;
        }
        let clean = s.fences & (1 << e) == 0;
        let room = s.count(e) < self.writes;
        if owner.fence_check {
            out.push(Act::Clean { e, ack: true });
            if owner.residency != Residency::GoingDormant {
                out.push(Act::Clean { e, ack: false });
            }
        } else if clean && owner.residency != Residency::Idle {
            out.push(Act::BeginCheck(e));
        }
        if matches!(owner.residency, Residency::Idle | Residency::Awake) && room && !owner.fence_check {
            out.push(Act::List(e));
        }
        if self.has(Break::RelyOnFormer) && owner.residency == Residency::Idle && owner.found_active {
            out.push(Act::Rely(e));
        }
        if self.has(Break::DeleteWithoutLook)
            && matches!(owner.residency, Residency::Listing | Residency::GoingDormant)
            && !owner.fence_check
        {
            out.push(Act::Clean { e, ack: false });
        }
        if owner.residency == Residency::Awake && !owner.fence_check {
            out.extend(room.then_some(Act::GoingDormant(e)));
            let knows = owner.found_wake || s.all(Kind::Wake).any(|(of, _, _)| of == e);
            out.extend((room && knows).then_some(Act::Forget(e)));
            out.extend((owner.need == Need::Awake).then_some(Act::Close(e)));
        }
        if owner.residency == Residency::GoingDormant && !owner.fence_check {
            out.push(Act::Cancel(e));
        }
        let read = owner.rows_read == 2 || self.has(Break::MarkUnread);
        if self.places && room && read && self.mark(s, e) > owner.mark {
            out.push(Act::Mark(e));
        }
    }

    /// The highest position at which reads may safely start: that of the first live row that the owner knows,
    /// or the next free position if it knows none.
    fn mark(&self, s: &State, e: u8) -> u8 {
        let owner = s.of(e);
        let known = (0..OWNERS as u8).flat_map(|of| (0..WRITES).map(move |at| (of, at)));
        let alive = known.filter(|(of, at)| owner.known[usize::from(*of)] & (1 << at) != 0);
        let passes =
            |of: u8| if of == e { self.has(Break::MarkPassesOwn) } else { self.has(Break::MarkPassesFound) };
        let lowest = alive.filter(|(of, _)| !passes(*of)).map(|(of, at)| place(of, at)).min();
        lowest.unwrap_or(place(e, s.count(e) + 1))
    }

    fn write(&self, s: &mut State, e: u8, kind: Kind, to: u8) {
        let at = s.count(e);
        let writes = &mut s.writes[usize::from(e)];
        let per_session = self.has(Break::CounterPerSession);
        // Under the mutation, the counter restarts when the session is unloaded.
        let from =
            (0..at).rev().find(|at| per_session && writes[*at].kind == Kind::Unlist).map_or(0, |at| at + 1);
        writes[at] = Write { kind, to, k: (at - from) as u8 + 1, stored: false };
    }

    pub fn act(&self, s: &mut State, act: Act) {
        match act {
            Act::List(e) => {
                let at = s.count(e);
                self.write(s, e, Kind::List, 0);
                let owner = s.owner(e);
                owner.residency = Residency::Listing;
                owner.known[usize::from(e)] |= 1 << at;
            }
            Act::Rely(e) => s.owner(e).residency = Residency::Awake,
            Act::BeginCheck(e) => self.fence_check(s, e),
            Act::Clean { e, ack } => self.clean(s, e, ack),
            Act::GoingDormant(e) => {
                self.write(s, e, Kind::Wake, 0);
                let owner = s.owner(e);
                owner.residency = Residency::GoingDormant;
                if owner.need == Need::Awake {
                    owner.need = Need::Dormant;
                }
                if self.has(Break::LastDeleteEarly) {
                    owner.need = Need::Awake;
                    self.unlist(s, e);
                }
            }
            Act::Cancel(e) => s.owner(e).residency = Residency::Awake,
            Act::Forget(e) => self.write(s, e, Kind::Woken, 0),
            Act::Close(e) => {
                s.over = true;
                self.unlist(s, e);
            }
            Act::Mark(e) => {
                let to = self.mark(s, e);
                self.write(s, e, Kind::Mark, to);
                s.owner(e).mark = to;
            }
            Act::Fence(_) | Act::ReadMark { .. } | Act::ReadRows { .. } | Act::ReadWake { .. } => {}
        }
    }

    /// Stores the pending row or wake-up, and begins a fence check.
    fn fence_check(&self, s: &mut State, e: u8) {
        let kind = match s.of(e).residency {
            Residency::Listing if !self.has(Break::AckBeforeRow) => Kind::List,
            Residency::GoingDormant => Kind::Wake,
            _ => Kind::Nothing,
        };
        let writes = &mut s.writes[usize::from(e)];
        if kind != Kind::Nothing
            && let Some(last) = writes.iter_mut().rfind(|write| write.kind == kind)
        {
            last.stored = true;
        }
        s.owner(e).fence_check = true;
    }

    fn clean(&self, s: &mut State, e: u8, ack: bool) {
        let has_checked = std::mem::replace(&mut s.owner(e).fence_check, false);
        if !has_checked {
            // Mutation: proceed once the write is stored, without a fence check.
            self.fence_check(s, e);
            s.owner(e).fence_check = false;
        }
        match s.of(e).residency {
            Residency::GoingDormant => {
                let owner = s.owner(e);
                owner.residency = Residency::Idle;
                if has_checked && !self.has(Break::LastDeleteEarly) {
                    // The session now counts as dormant, so a successor may find it in either the active list
                    // or the wake-up list.
                    owner.need = Need::Dormant;
                }
                self.unlist(s, e);
            }
            _ => {
                let owner = s.owner(e);
                if owner.residency == Residency::Listing {
                    let own = owner.known[usize::from(e)];
                    owner.settled = 8 - own.leading_zeros() as u8;
                }
                owner.residency = Residency::Awake;
                if ack && has_checked {
                    owner.need = Need::Awake;
                }
                self.supersede(s, e);
            }
        }
    }

    /// Deletes all of the session's rows that this owner knows.
    fn unlist(&self, s: &mut State, e: u8) {
        if !self.places {
            if s.count(e) < WRITES {
                self.write(s, e, Kind::Unlist, 0);
            }
            s.owner(e).known = [0; OWNERS];
            return;
        }
        for of in 0..OWNERS {
            s.deleted[of] |= s.of(e).known[of];
        }
        s.owner(e).known = [0; OWNERS];
        s.owner(e).settled = 0;
    }

    /// Deletes the rows that are superseded, because a newer row is stored and a later fence check was clean.
    pub fn supersede(&self, s: &mut State, e: u8) {
        let settled = s.of(e).settled;
        if !self.places || settled == 0 {
            return;
        }
        let own = 1_u8 << (settled - 1);
        for of in 0..=usize::from(e) {
            let old = s.of(e).known[of] & if of == usize::from(e) { own - 1 } else { 0xff };
            s.deleted[of] |= old;
            s.owner(e).known[of] &= !old;
        }
    }
}
