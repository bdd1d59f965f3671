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

pub use config::JournalModel;
pub use state::State;

use config::Break;
use owners::Entry;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// An owner stores the fences of all evicted predecessors (rule 4).
    Fence(u8),
    /// An owner stores the fences that its version of the ownership map requires.
    FenceAll {
        e: u8,
        fences: u8,
    },
    /// A command is committed to the ownership log.
    Commit(Entry),
    /// The items in `arriving_items` arrive at replica `replica`, which then responds to a read of one table.
    Read {
        e: u8,
        replica: u8,
        arriving_items: u64,
    },
    ReadRecord {
        e: u8,
        seen: bool,
    },
    /// Mutation: the journal is created without reading.
    Create(u8),
    /// A client sends a message. `after` is the last event that it knew at its first attempt.
    Send {
        e: u8,
        msg: u8,
        after: u8,
    },
    /// The events up to `upto` reach the quorums that `pick` selects, and a fence check begins.
    BeginCheck {
        e: u8,
        upto: u8,
        pick: u32,
    },
    /// The fence check returns clean. `pick` is used only by the mutation that checks before storing.
    CheckClean {
        e: u8,
        pick: u32,
    },
    /// The owner stops its worker and releases the shard.
    Release(u8),
    /// The journal is unloaded and read again in the same epoch.
    Reload(u8),
    /// The state machine panics. In-flight events continue, but no new ones are sent.
    Quarantine(u8),
    /// Mutation: the worker forgets its window and continues in its epoch.
    Restart(u8),
    SendCheckpoint(u8),
    SendRecord(u8),
    /// The record is stored, and the delete of the active-list row is sent.
    Unlist(u8),
    /// The earlier deletes are stored, and the delete of the next partition is sent.
    Delete {
        e: u8,
        part: u8,
        pick: u32,
    },
    /// The tombstones are purged, so late rows can reappear.
    Purge,
    /// Mutation: a fence is deleted.
    LoseFence(u8),
    TakeGeneration(u8),
    /// A generation stores the fences (row 0) of its predecessors.
    FenceGenerations(u8),
    RaiseFencedBelow(u8),
    /// Mutation: a replica loses all its data.
    WipeReplica(u8),
}

impl Model for JournalModel {
    type State = State;
    type Action = Act;

    fn init_states(&self) -> Vec<State> {
        vec![self.initial_state()]
    }

    fn actions(&self, s: &State, out: &mut Vec<Act>) {
        self.generation_acts(s, out);
        self.map_acts(s, out);
        for e in (0..self.owner_count).filter(|e| self.is_granted(s, *e)) {
            if s.is_reading(e) && self.is_generation_ready(s, e) {
                self.reading_acts(s, e, out);
            } else if !s.is_reading(e) && !self.must_wait(s, e) && self.can_act(s, e) {
                self.open_acts(s, e, out);
                self.archiving_acts(s, e, out);
            }
            if self.with_handover && self.may_release(s, e) {
                out.push(Act::Release(e));
            }
            if self.has_break(Break::FencesVanish) && s.fences & (1 << e) != 0 {
                out.push(Act::LoseFence(e));
            }
        }
        if self.has_break(Break::ReplicaForgets) && !s.has_wiped_replica {
            out.extend((0..3).map(Act::WipeReplica));
        }
        if self.with_purge && !s.is_purged && s.sent_items & state::TOMBSTONE_BITS != 0 {
            out.push(Act::Purge);
        }
    }

    fn next_state(&self, s: &State, act: Act) -> Option<State> {
        let mut next = s.clone();
        self.step(&mut next, act);
        if !self.has_break(Break::ReplicaForgets) {
            next.replicate_quorum_items(self);
        }
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        properties::all(self)
    }
}

impl JournalModel {
    fn step(&self, s: &mut State, act: Act) {
        match act {
            Act::Fence(e) => self.fence_predecessors(s, e),
            Act::FenceAll { e, fences } => {
                s.fences |= fences;
                s.owner_mut(e).has_fenced = true;
            }
            Act::Commit(entry) => self.commit(s, entry),
            Act::Read { e, replica, arriving_items } => self.read_replica(s, e, replica, arriving_items),
            Act::ReadRecord { e, seen } => self.read_record(s, e, seen),
            Act::Create(e) => self.create_unread(s, e),
            Act::Send { e, msg, after } => self.send(s, e, msg, after),
            Act::BeginCheck { e, upto, pick } => self.begin_check(s, e, upto, pick),
            Act::CheckClean { e, pick } => self.finish_clean_check(s, e, pick),
            Act::Release(e) => {
                s.released_epochs |= 1 << e;
                s.highest_granted = s.highest_granted.max(e);
                if !self.continues_after_release() {
                    s.owner_mut(e).checking_seq = state::NONE;
                }
            }
            Act::Reload(e) => self.reload(s, e),
            Act::Restart(e) => self.restart(s, e),
            Act::Quarantine(e) => s.owner_mut(e).is_quarantined = true,
            Act::SendCheckpoint(e) => self.send_checkpoint(s, e),
            Act::SendRecord(e) => {
                s.record_state = s.record_state.max(1);
                s.record_writers |= 1 << e;
            }
            Act::Unlist(e) => self.unlist(s, e),
            Act::Delete { e, part, pick } => self.delete_partition(s, e, part, pick),
            Act::Purge => {
                s.is_purged = true;
                s.sent_items &= !state::TOMBSTONE_BITS;
                s.replica_items.iter_mut().for_each(|on| *on &= !state::TOMBSTONE_BITS);
            }
            Act::TakeGeneration(_) | Act::FenceGenerations(_) | Act::RaiseFencedBelow(_) => {
                self.generation_step(s, act)
            }
            Act::LoseFence(e) => s.fences &= !(1 << e),
            Act::WipeReplica(r) => {
                s.has_wiped_replica = true;
                s.replica_items[usize::from(r)] = 0;
            }
        }
    }
}
