//! Builds the takeover log's entries from map changes and from the progress that workers report. It performs
//! no I/O, takes the time from its caller, and keeps a bounded number of entries.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_ownership::{Epoch, Incarnation, Map, Shard, ShardOwnership, State};

use super::takeover::{Phases, TakeoverEntry, TakeoverKind};

/// A point in time, by the wall clock and by the monotonic clock.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClockReading {
    pub time: Time,
    pub monotonic: Duration,
}

#[derive(Debug)]
struct OpenEntry {
    entry: TakeoverEntry,
    began: Duration,
    last_gained_at: Duration,
    /// The gained shards that this node still owns.
    gained_shards: BTreeMap<Shard, (Epoch, RecoveryStage)>,
    /// Whether [`Takeovers::take_finished`] has returned it.
    is_logged: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum RecoveryStage {
    Granted,
    Fenced,
    Read,
}

/// The entries, and the state from which new ones are derived.
#[derive(Debug, Default)]
pub(super) struct Takeovers {
    entries: VecDeque<OpenEntry>,
    /// Incarnations that this node suspects, and that the map still shows as active.
    suspected_at: BTreeMap<Incarnation, ClockReading>,
    previous_map: Option<Arc<Map>>,
}

impl Takeovers {
    pub(super) fn record_suspicion(&mut self, incarnation: Incarnation, now: ClockReading) {
        if self.suspected_at.len() < limits::OWNER_CHANGES_KEPT_MAX {
            self.suspected_at.entry(incarnation).or_insert(now);
        }
    }

    pub(super) fn drop_suspicion(&mut self, incarnation: Incarnation) {
        self.suspected_at.remove(&incarnation);
    }

    /// Records the changes since the previous map. `me` is this node's incarnation.
    pub(super) fn record_map(&mut self, map: &Arc<Map>, me: Option<Incarnation>, now: ClockReading) {
        let Some(before) = self.previous_map.replace(map.clone()) else { return };
        if Arc::ptr_eq(&before, map) {
            return;
        }
        for (incarnation, _) in before.incarnations().iter().filter(|(_, info)| info.state.can_own_shards()) {
            if !map.state(*incarnation).is_some_and(State::can_own_shards) {
                self.record_takeover(*incarnation, &before, map, now);
            }
        }
        self.suspected_at.retain(|incarnation, _| map.state(*incarnation).is_some_and(State::can_own_shards));
        for (shard, current) in map.shards() {
            let former = before.ownership(shard).unwrap_or_default();
            if former != current {
                self.record_move(shard, former, current, &before, me, now);
            }
        }
    }

    fn record_takeover(&mut self, incarnation: Incarnation, before: &Map, map: &Map, now: ClockReading) {
        let began = self.suspected_at.remove(&incarnation);
        let found_here = began.is_some();
        let began = began.unwrap_or(now);
        let mut entry = new_entry(TakeoverKind::Takeover, before, incarnation, began.time);
        entry.is_detected_here = found_here;
        entry.reason = map.incarnations().get(&incarnation).and_then(|info| info.ended);
        entry.phases.map_updated = Some(now.monotonic.saturating_sub(began.monotonic));
        self.push_entry(entry, began.monotonic, now.monotonic);
    }

    fn record_move(
        &mut self,
        shard: Shard,
        former: ShardOwnership,
        current: ShardOwnership,
        before: &Map,
        me: Option<Incarnation>,
        now: ClockReading,
    ) {
        for open in &mut self.entries {
            open.gained_shards.remove(&shard);
        }
        let Some(loser) = former.owner.filter(|owner| Some(*owner) != current.owner) else { return };
        let is_gained = me.is_some() && current.owner == me;
        let lost =
            |open: &OpenEntry| open.entry.incarnation == loser && open.entry.kind == TakeoverKind::Takeover;
        let at = match self.entries.iter().rposition(lost) {
            Some(at) => at,
            None if is_gained => self.handover_index(before, loser, now),
            None => return,
        };
        let Some(open) = self.entries.get_mut(at) else { return };
        open.entry.moved_shards += 1;
        if is_gained {
            open.gain(shard, current.epoch, now.monotonic);
        }
    }

    /// Returns the index of the ongoing handover from `former_owner`, creating an entry if needed.
    fn handover_index(&mut self, before: &Map, former_owner: Incarnation, now: ClockReading) -> usize {
        let is_ongoing = |open: &OpenEntry| {
            let same = open.entry.incarnation == former_owner && open.entry.kind == TakeoverKind::HandOver;
            same && !open.is_logged && !open.is_quiet(now.monotonic)
        };
        if let Some(at) = self.entries.iter().rposition(is_ongoing) {
            return at;
        }
        let entry = new_entry(TakeoverKind::HandOver, before, former_owner, now.time);
        self.push_entry(entry, now.monotonic, now.monotonic);
        self.entries.len() - 1
    }

    fn push_entry(&mut self, entry: TakeoverEntry, began: Duration, last_gained_at: Duration) {
        if self.entries.len() == limits::OWNER_CHANGES_KEPT_MAX {
            self.entries.pop_front();
        }
        self.entries.push_back(OpenEntry {
            entry,
            began,
            last_gained_at,
            gained_shards: BTreeMap::new(),
            is_logged: false,
        });
    }

    /// Records that the fences that a gained shard waited for are stored, and that its worker is starting.
    pub(super) fn record_fenced(&mut self, shard: Shard, epoch: Epoch, now: ClockReading) {
        if let Some(open) = self.entry_for(shard, epoch) {
            open.reach(shard, RecoveryStage::Fenced, now.monotonic);
        }
    }

    pub(super) fn record_list_read(
        &mut self,
        shard: Shard,
        epoch: Epoch,
        sessions: usize,
        now: ClockReading,
    ) {
        if let Some(open) = self.entry_for(shard, epoch) {
            open.entry.sessions += sessions;
            open.reach(shard, RecoveryStage::Read, now.monotonic);
        }
    }

    pub(super) fn record_first_ack(&mut self, shard: Shard, epoch: Epoch, now: ClockReading) {
        if let Some(open) = self.entry_for(shard, epoch) {
            let since = now.monotonic.saturating_sub(open.began);
            open.entry.phases.first_ack.get_or_insert(since);
        }
    }

    fn entry_for(&mut self, shard: Shard, epoch: Epoch) -> Option<&mut OpenEntry> {
        let has =
            |open: &&mut OpenEntry| open.gained_shards.get(&shard).is_some_and(|(found, _)| *found == epoch);
        self.entries.iter_mut().rev().find(has)
    }

    /// Returns the entries that are complete or have timed out, each only once.
    pub(super) fn take_finished(&mut self, now: ClockReading) -> Vec<TakeoverEntry> {
        let due = self.entries.iter_mut().filter(|open| !open.is_logged && open.is_settled(now.monotonic));
        due.map(|open| {
            open.is_logged = true;
            open.entry.clone()
        })
        .collect()
    }

    /// All entries, oldest first.
    pub(super) fn entries(&self) -> Vec<TakeoverEntry> {
        self.entries.iter().map(|open| open.entry.clone()).collect()
    }
}

impl OpenEntry {
    fn gain(&mut self, shard: Shard, epoch: Epoch, now: Duration) {
        self.gained_shards.insert(shard, (epoch, RecoveryStage::Granted));
        self.entry.gained_shards += 1;
        self.last_gained_at = now;
        // These phases end only when all shards have passed them, and the new shard has not yet.
        let Phases { fenced, lists_read: read, .. } = &mut self.entry.phases;
        (*fenced, *read) = (None, None);
    }

    fn reach(&mut self, shard: Shard, stage: RecoveryStage, now: Duration) {
        self.gained_shards.entry(shard).and_modify(|(_, reached)| *reached = stage);
        let all = self.gained_shards.values().map(|(_, stage)| *stage).min();
        let since = now.saturating_sub(self.began);
        // A handover needs no fence, so only a takeover has this phase.
        if all >= Some(RecoveryStage::Fenced) && self.entry.kind == TakeoverKind::Takeover {
            self.entry.phases.fenced.get_or_insert(since);
        }
        if all >= Some(RecoveryStage::Read) {
            self.entry.phases.lists_read.get_or_insert(since);
        }
    }

    /// Whether no shard was gained recently.
    fn is_quiet(&self, now: Duration) -> bool {
        now.saturating_sub(self.last_gained_at) >= Duration::from_millis(limits::HANDOVER_GROUPING_MS)
    }

    fn is_settled(&self, now: Duration) -> bool {
        let phases = &self.entry.phases;
        let waits = Duration::from_millis(limits::TAKEOVER_LOG_WAIT_MS);
        if now.saturating_sub(self.last_gained_at) >= waits {
            return true;
        }
        match self.entry.kind {
            TakeoverKind::Takeover => {
                self.entry.gained_shards == 0 || (phases.lists_read.is_some() && phases.first_ack.is_some())
            }
            TakeoverKind::HandOver => self.is_quiet(now) && phases.first_ack.is_some(),
        }
    }
}

fn new_entry(kind: TakeoverKind, before: &Map, incarnation: Incarnation, at: Time) -> TakeoverEntry {
    let node = before.incarnations().get(&incarnation).map(|info| info.node.clone());
    TakeoverEntry {
        kind,
        former_owner: node.unwrap_or_else(|| "".into()),
        incarnation,
        reason: None,
        is_detected_here: false,
        began_at: at,
        moved_shards: 0,
        gained_shards: 0,
        sessions: 0,
        phases: Phases::default(),
    }
}
