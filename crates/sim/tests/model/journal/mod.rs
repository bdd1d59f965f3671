//! The journal model: successive owners and three replicas, where a sent row may reach any replica at any
//! time, or never. It has no clock. [`state`] defines the store, and an owner's steps are defined, in order,
//! in [`reading`], [`adoption`], [`acting`] and [`ending`].
//!
//! Throughout, `e` is the index of an owner and its epoch, and `s` is the state.

mod acting;
mod adoption;
mod bounds;
mod breaks;
mod config;
mod ending;
mod owners;
mod properties;
mod reading;
mod state;
mod trace;

use stateright::{Model, Property};

pub use config::Journal;
pub use state::State;

use config::Break;
use owners::Entry;

/// One transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// An owner stores the fences of all evicted predecessors (rule 4).
    Fence(u8),
    /// An owner stores the fences that its version of the ownership map requires.
    FenceAll { e: u8, fences: u8 },
    /// A command is committed to the ownership log.
    Agree(Entry),
    /// The items in `land` arrive at replica `on`, which then responds to a read of one table.
    Read { e: u8, on: u8, land: u64 },
    /// The quorum read of the record.
    Record { e: u8, seen: bool },
    /// Mutation: the journal is created without reading.
    Create(u8),
    /// A client sends a message. `after` is the last event that it knew at its first attempt.
    Send { e: u8, msg: u8, after: u8 },
    /// The events up to `upto` reach the quorums that `pick` selects, and a fence check begins.
    BeginCheck { e: u8, upto: u8, pick: u32 },
    /// The fence check returns clean. `pick` is used only by the mutation that checks before storing.
    Clean { e: u8, pick: u32 },
    /// The owner stops its worker and releases the shard.
    Release(u8),
    /// The journal is unloaded and read again in the same epoch.
    Reload(u8),
    /// The state machine panics. In-flight events continue, but no new ones are sent.
    Quarantine(u8),
    /// Mutation: the worker forgets its window and continues in its epoch.
    Restart(u8),
    /// A checkpoint is sent.
    Save(u8),
    /// The record is sent.
    SendRecord(u8),
    /// The record is stored, and the delete of the active-list row is sent.
    Unlist(u8),
    /// The earlier deletes are stored, and the delete of the next partition is sent.
    Delete { e: u8, part: u8, pick: u32 },
    /// The tombstones are purged, so late rows can reappear.
    Purge,
    /// Mutation: a fence is deleted.
    Vanish(u8),
    /// The next generation's number is taken.
    TakeGeneration(u8),
    /// A generation stores the fences (row 0) of its predecessors.
    FenceGenerations(u8),
    /// A generation raises `fenced_below`.
    RaiseFencedBelow(u8),
    /// Mutation: a replica loses all its data.
    Forget(u8),
}

impl Model for Journal {
    type State = State;
    type Action = Act;

    fn init_states(&self) -> Vec<State> {
        vec![self.first()]
    }

    fn actions(&self, s: &State, out: &mut Vec<Act>) {
        self.generation_acts(s, out);
        self.map_acts(s, out);
        for e in (0..self.owners).filter(|e| self.is_granted(s, *e)) {
            if s.waits(e) && self.is_generation_ready(s, e) {
                self.reading_acts(s, e, out);
            } else if !s.waits(e) && !self.must_wait(s, e) && self.acts_still(s, e) {
                self.open_acts(s, e, out);
                self.ending_acts(s, e, out);
            }
            if self.handover && self.may_release(s, e) {
                out.push(Act::Release(e));
            }
            if self.has(Break::FencesVanish) && s.fences & (1 << e) != 0 {
                out.push(Act::Vanish(e));
            }
        }
        if self.has(Break::ReplicaForgets) && !s.forgot {
            out.extend((0..3).map(Act::Forget));
        }
        if self.purge && !s.purged && s.sent & state::TOMBS != 0 {
            out.push(Act::Purge);
        }
    }

    fn next_state(&self, s: &State, act: Act) -> Option<State> {
        let mut next = s.clone();
        self.step(&mut next, act);
        if !self.has(Break::ReplicaForgets) {
            next.settle(self);
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::all(self)
    }
}

impl Journal {
    fn step(&self, s: &mut State, act: Act) {
        match act {
            Act::Fence(e) => self.fence(s, e),
            Act::FenceAll { e, fences } => {
                s.fences |= fences;
                s.owner(e).fenced = true;
            }
            Act::Agree(entry) => self.agree(s, entry),
            Act::Read { e, on, land } => self.read(s, e, on, land),
            Act::Record { e, seen } => self.read_record(s, e, seen),
            Act::Create(e) => self.create(s, e),
            Act::Send { e, msg, after } => self.send(s, e, msg, after),
            Act::BeginCheck { e, upto, pick } => self.fence_check(s, e, upto, pick),
            Act::Clean { e, pick } => self.clean(s, e, pick),
            Act::Release(e) => {
                s.released |= 1 << e;
                s.granted = s.granted.max(e);
                if !self.goes_on_after_release() {
                    s.owner(e).fence_check = state::NONE;
                }
            }
            Act::Reload(e) => self.reload(s, e),
            Act::Restart(e) => self.restart(s, e),
            Act::Quarantine(e) => s.owner(e).quarantined = true,
            Act::Save(e) => self.save(s, e),
            Act::SendRecord(e) => {
                s.record = s.record.max(1);
                s.writers |= 1 << e;
            }
            Act::Unlist(e) => self.unlist(s, e),
            Act::Delete { e, part, pick } => self.delete(s, e, part, pick),
            Act::Purge => {
                s.purged = true;
                s.sent &= !state::TOMBS;
                s.on.iter_mut().for_each(|on| *on &= !state::TOMBS);
            }
            Act::TakeGeneration(_) | Act::FenceGenerations(_) | Act::RaiseFencedBelow(_) => {
                self.generation_step(s, act)
            }
            Act::Vanish(e) => s.fences &= !(1 << e),
            Act::Forget(r) => {
                s.forgot = true;
                s.on[usize::from(r)] = 0;
            }
        }
    }
}
