//! Replaces Raft with one linearizable log that uses the production `apply`. It may lose its leader, be slow,
//! leave outcomes unknown and show nodes a stale map, but never loses or reorders entries.

mod seat;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_ownership::{
    Command, Incarnation, Map, NodeName, Outcome, Rejection, Shard, State as IncarnationState, View, apply,
};
use holdfast_runtime::watch;
use parking_lot::Mutex;

pub use self::seat::LogClient;
use crate::coverage::Coverage;
use crate::world::{Gate, Rng, World};

/// A shared handle to the log.
#[derive(Clone)]
pub struct Log(Arc<Inner>);

struct Inner {
    world: World,
    rng: Rng,
    coverage: Coverage,
    state: Mutex<State>,
}

struct State {
    view: Arc<View>,
    client_views: BTreeMap<u64, Arc<MapView>>,
    client_count: u64,
    leaderless_until: u64,
    /// `unknown_per_mille` is the rate of unknown outcomes, and `stale_per_mille` is the rate of delayed map
    /// updates. Both are per thousand.
    unknown_per_mille: u64,
    stale_per_mille: u64,
    ownership_changes: u64,
    owned_since: BTreeMap<u16, u64>,
}

/// One process's view of the map.
struct MapView {
    view: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
    partition: Gate,
}

impl Log {
    pub fn bootstrap(world: &World, rng: &Rng, coverage: &Coverage, generation: u32, shards: u16) -> Self {
        let mut map = Map::default();
        let founded = apply(&mut map, &Command::Found { generation, shards }, 1);
        assert_eq!(founded, Ok(Outcome::Done), "bootstrapping a new map should succeed");
        let state = State {
            view: Arc::new(View { map: Arc::new(map), applied_index: 1 }),
            client_views: BTreeMap::new(),
            client_count: 0,
            leaderless_until: 0,
            unknown_per_mille: 0,
            stale_per_mille: 0,
            ownership_changes: 0,
            owned_since: BTreeMap::new(),
        };
        let world = world.clone();
        let rng = rng.fork();
        let coverage = coverage.clone();
        Self(Arc::new(Inner { world, rng, coverage, state: Mutex::new(state) }))
    }

    pub fn lose_leader(&self, pause: Duration) {
        let until = self.0.world.now() + u64::try_from(pause.as_nanos()).unwrap_or(0);
        let mut state = self.0.state.lock();
        state.leaderless_until = state.leaderless_until.max(until);
    }

    /// Sets the rates of unknown outcomes and delayed map updates, per thousand.
    pub fn set_fault_rates(&self, unknown_per_mille: u64, stale_per_mille: u64) {
        let mut state = self.0.state.lock();
        (state.unknown_per_mille, state.stale_per_mille) = (unknown_per_mille, stale_per_mille);
    }

    pub fn ownership_changes(&self) -> u64 {
        self.0.state.lock().ownership_changes
    }

    pub fn map(&self) -> Arc<Map> {
        self.0.state.lock().view.map.clone()
    }

    /// A node's incarnation, unless it is evicted.
    pub fn incarnation_of(&self, node: &str) -> Option<Incarnation> {
        let map = self.map();
        let incarnation = map.nodes().get(&NodeName::from(node))?.incarnation;
        map.state(incarnation).is_some_and(IncarnationState::can_own_shards).then_some(incarnation)
    }

    pub fn epoch(&self, shard: u16) -> u64 {
        self.map().ownership(Shard(shard)).map_or(0, |holding| holding.epoch.0)
    }

    pub fn owned_since(&self, shard: u16) -> u64 {
        self.0.state.lock().owned_since.get(&shard).copied().unwrap_or_default()
    }

    /// Commits a command now. Nodes see it after a delay.
    pub fn apply(&self, command: &Command) -> Result<Outcome, Rejection> {
        let mut state = self.0.state.lock();
        let index = state.view.applied_index + 1;
        let mut map = Map::clone(&state.view.map);
        let answer = apply(&mut map, command, index);
        let moved = map.shards().zip(state.view.map.shards()).filter(|(now, before)| now != before);
        let moved: Vec<u16> = moved.map(|((shard, _), _)| shard.0).collect();
        state.ownership_changes += moved.len() as u64;
        let now = self.0.world.now();
        state.owned_since.extend(moved.into_iter().map(|shard| (shard, now)));
        let view = Arc::new(View { map: Arc::new(map), applied_index: index });
        state.view = view.clone();
        let seats = state.client_views.clone();
        let stale_per_mille = state.stale_per_mille;
        drop(state);
        self.0.world.trace_line(&format!("log {index}: {command}: {answer:?}"));
        for map_view in seats.into_values() {
            let late = self.0.rng.per_mille(stale_per_mille);
            let wait = if late { self.0.rng.between(50_000, 3_000_000) } else { self.0.rng.below(3_000) };
            self.notify(map_view, view.clone(), wait);
        }
        answer
    }

    fn notify(&self, map_view: Arc<MapView>, view: Arc<View>, micros: u64) {
        let log = self.clone();
        self.0.world.run_after(Duration::from_micros(micros), move || {
            if map_view.partition.is_closed() {
                // Retry until the partition heals.
                log.notify(map_view.clone(), view, 100_000);
                return;
            }
            map_view.advance_to(&view);
        });
    }
}

impl MapView {
    fn advance_to(&self, view: &Arc<View>) {
        let mut now = self.view.lock();
        if view.applied_index <= now.applied_index {
            return;
        }
        *now = view.clone();
        drop(now);
        self.changed.send_replace(view.applied_index);
    }
}
