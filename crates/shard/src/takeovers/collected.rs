//! Builds the takeover log's entries from map changes and from the progress that workers report. It performs
//! no I/O, takes the time from its caller, and keeps a bounded number of entries.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::Time;
use holdfast_ownership::{Epoch, Incarnation, Map, Shard, ShardOwnership, State};

use super::takeover::{Phases, SeenTakeover, TakeoverKind};

/// A point in time, by the wall clock and by the monotonic clock.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClockReading {
    pub time: Time,
    pub ticks: Duration,
}

/// An entry that may still change.
#[derive(Debug)]
struct Open {
    entry: SeenTakeover,
    began: Duration,
    /// When this node last gained a shard of this entry.
    grew: Duration,
    /// The gained shards that this node still owns.
    gained: BTreeMap<Shard, (Epoch, Stage)>,
    /// Whether [`Takeovers::settled`] has returned it.
    is_logged: bool,
}

/// The recovery progress of a gained shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Granted,
    Fenced,
    Read,
}

/// The entries, and the state from which new ones are derived.
#[derive(Debug, Default)]
pub(super) struct Takeovers {
    entries: VecDeque<Open>,
    /// Incarnations that this node suspects, and that the map still shows as active.
    found: BTreeMap<Incarnation, ClockReading>,
    before: Option<Arc<Map>>,
}

impl Takeovers {
    /// Records when this node first suspected an incarnation.
    pub(super) fn found(&mut self, incarnation: Incarnation, now: ClockReading) {
        if self.found.len() < limits::CHRONICLE {
            self.found.entry(incarnation).or_insert(now);
        }
    }

    /// Drops a suspicion that was wrong, or that no longer requires an eviction.
    pub(super) fn withdrawn(&mut self, incarnation: Incarnation) {
        self.found.remove(&incarnation);
    }

    /// Records the changes since the previous map. `me` is this node's incarnation.
    pub(super) fn saw(&mut self, map: &Arc<Map>, me: Option<Incarnation>, now: ClockReading) {
        let Some(before) = self.before.replace(map.clone()) else { return };
        if Arc::ptr_eq(&before, map) {
            return;
        }
        for (incarnation, _) in before.incarnations().iter().filter(|(_, info)| info.state.owns()) {
            if !map.state(*incarnation).is_some_and(State::owns) {
                self.takeover(*incarnation, &before, map, now);
            }
        }
        self.found.retain(|incarnation, _| map.state(*incarnation).is_some_and(State::owns));
        for (shard, holding) in map.shards() {
            let former = before.holding(shard).unwrap_or_default();
            if former != holding {
                self.moved(shard, former, holding, &before, me, now);
            }
        }
    }

    fn takeover(&mut self, incarnation: Incarnation, before: &Map, map: &Map, now: ClockReading) {
        let began = self.found.remove(&incarnation);
        let found_here = began.is_some();
        let began = began.unwrap_or(now);
        let mut entry = entry(TakeoverKind::Takeover, (before, incarnation), began.time);
        entry.found_here = found_here;
        entry.why = map.incarnations().get(&incarnation).and_then(|info| info.ended);
        entry.phases.deposed = Some(now.ticks.saturating_sub(began.ticks));
        self.begin(entry, began.ticks, now.ticks);
    }

    /// Records a change of a shard's owner or epoch.
    fn moved(
        &mut self,
        shard: Shard,
        former: ShardOwnership,
        holding: ShardOwnership,
        before: &Map,
        me: Option<Incarnation>,
        now: ClockReading,
    ) {
        for open in &mut self.entries {
            open.gained.remove(&shard);
        }
        let Some(loser) = former.owner.filter(|owner| Some(*owner) != holding.owner) else { return };
        let comes = me.is_some() && holding.owner == me;
        let lost = |open: &Open| open.entry.incarnation == loser && open.entry.what == TakeoverKind::Takeover;
        let at = match self.entries.iter().rposition(lost) {
            Some(at) => at,
            None if comes => self.hand_over(before, loser, now),
            None => return,
        };
        let Some(open) = self.entries.get_mut(at) else { return };
        open.entry.shards += 1;
        if comes {
            open.gain(shard, holding.epoch, now.ticks);
        }
    }

    /// Returns the index of the ongoing handover from `giver`, creating an entry if needed.
    fn hand_over(&mut self, before: &Map, giver: Incarnation, now: ClockReading) -> usize {
        let goes_on = |open: &Open| {
            let same = open.entry.incarnation == giver && open.entry.what == TakeoverKind::HandOver;
            same && !open.is_logged && !open.is_quiet(now.ticks)
        };
        if let Some(at) = self.entries.iter().rposition(goes_on) {
            return at;
        }
        let entry = entry(TakeoverKind::HandOver, (before, giver), now.time);
        self.begin(entry, now.ticks, now.ticks);
        self.entries.len() - 1
    }

    fn begin(&mut self, entry: SeenTakeover, began: Duration, grew: Duration) {
        if self.entries.len() == limits::CHRONICLE {
            self.entries.pop_front();
        }
        self.entries.push_back(Open { entry, began, grew, gained: BTreeMap::new(), is_logged: false });
    }

    /// Records that the fences that a gained shard waited for are stored, and that its worker is starting.
    pub(super) fn fenced(&mut self, shard: Shard, epoch: Epoch, now: ClockReading) {
        if let Some(open) = self.of(shard, epoch) {
            open.reach(shard, Stage::Fenced, now.ticks);
        }
    }

    /// The active list of a gained shard was read.
    pub(super) fn read(&mut self, (shard, epoch): (Shard, Epoch), sessions: usize, now: ClockReading) {
        if let Some(open) = self.of(shard, epoch) {
            open.entry.sessions += sessions;
            open.reach(shard, Stage::Read, now.ticks);
        }
    }

    /// Records the first acknowledged change in a gained shard's new epoch.
    pub(super) fn acknowledged(&mut self, shard: Shard, epoch: Epoch, now: ClockReading) {
        if let Some(open) = self.of(shard, epoch) {
            let since = now.ticks.saturating_sub(open.began);
            open.entry.phases.acknowledged.get_or_insert(since);
        }
    }

    fn of(&mut self, shard: Shard, epoch: Epoch) -> Option<&mut Open> {
        let has = |open: &&mut Open| open.gained.get(&shard).is_some_and(|(found, _)| *found == epoch);
        self.entries.iter_mut().rev().find(has)
    }

    /// Returns the entries that are complete or have timed out, each only once.
    pub(super) fn settled(&mut self, now: ClockReading) -> Vec<SeenTakeover> {
        let due = self.entries.iter_mut().filter(|open| !open.is_logged && open.is_settled(now.ticks));
        due.map(|open| {
            open.is_logged = true;
            open.entry.clone()
        })
        .collect()
    }

    /// All entries, oldest first.
    pub(super) fn entries(&self) -> Vec<SeenTakeover> {
        self.entries.iter().map(|open| open.entry.clone()).collect()
    }
}

impl Open {
    fn gain(&mut self, shard: Shard, epoch: Epoch, now: Duration) {
        self.gained.insert(shard, (epoch, Stage::Granted));
        self.entry.gained += 1;
        self.grew = now;
        // These phases end only when all shards have passed them, and the new shard has not yet.
        let Phases { fenced, read, .. } = &mut self.entry.phases;
        (*fenced, *read) = (None, None);
    }

    fn reach(&mut self, shard: Shard, stage: Stage, now: Duration) {
        self.gained.entry(shard).and_modify(|(_, reached)| *reached = stage);
        let all = self.gained.values().map(|(_, stage)| *stage).min();
        let since = now.saturating_sub(self.began);
        // A handover needs no fence, so only a takeover has this phase.
        if all >= Some(Stage::Fenced) && self.entry.what == TakeoverKind::Takeover {
            self.entry.phases.fenced.get_or_insert(since);
        }
        if all >= Some(Stage::Read) {
            self.entry.phases.read.get_or_insert(since);
        }
    }

    /// Whether no shard was gained recently.
    fn is_quiet(&self, now: Duration) -> bool {
        now.saturating_sub(self.grew) >= Duration::from_millis(limits::CHRONICLE_QUIET)
    }

    fn is_settled(&self, now: Duration) -> bool {
        let phases = &self.entry.phases;
        let waits = Duration::from_millis(limits::CHRONICLE_WAIT);
        if now.saturating_sub(self.grew) >= waits {
            return true;
        }
        match self.entry.what {
            TakeoverKind::Takeover => {
                self.entry.gained == 0 || (phases.read.is_some() && phases.acknowledged.is_some())
            }
            TakeoverKind::HandOver => self.is_quiet(now) && phases.acknowledged.is_some(),
        }
    }
}

fn entry(what: TakeoverKind, (before, incarnation): (&Map, Incarnation), at: Time) -> SeenTakeover {
    let node = before.incarnations().get(&incarnation).map(|info| info.node.clone());
    SeenTakeover {
        what,
        node: node.unwrap_or_else(|| "".into()),
        incarnation,
        why: None,
        found_here: false,
        at,
        shards: 0,
        gained: 0,
        sessions: 0,
        phases: Phases::default(),
    }
}
