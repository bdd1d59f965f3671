//! Rule 4: tracks the fences that must be stored before each newly assigned shard is read. Performs no I/O.

use std::collections::BTreeSet;

use holdfast_ownership::{Epoch, Incarnation, Map, Shard};

/// An assigned shard whose worker may not start yet.
#[derive(Clone, Debug, PartialEq, Eq)]
struct WaitingShard {
    shard: Shard,
    epoch: Epoch,
    missing_fences: BTreeSet<Incarnation>,
}

/// This node's fence writes, and the shards that wait for them.
#[derive(Debug, Default)]
pub(super) struct Fences {
    /// The evicted incarnations whose fence writes are in flight.
    writes_in_flight: BTreeSet<Incarnation>,
    stored: BTreeSet<Incarnation>,
    waiting: Vec<WaitingShard>,
}

impl Fences {
    /// Registers a shard that `map` assigns to this node, and returns the fence writes to start. The shard
    /// waits for the fences of all evicted incarnations in that map, not only that of its last owner (trace
    /// F1).
    pub(super) fn on_granted(&mut self, shard: Shard, epoch: Epoch, map: &Map) -> Vec<Incarnation> {
        let missing_fences: BTreeSet<Incarnation> =
            map.unfenced().filter(|incarnation| !self.stored.contains(incarnation)).collect();
        let new = missing_fences.difference(&self.writes_in_flight).copied().collect();
        self.writes_in_flight.extend(&missing_fences);
        self.waiting.retain(|known| known.shard != shard);
        self.waiting.push(WaitingShard { shard, epoch, missing_fences });
        new
    }

    pub(super) fn on_stored(&mut self, incarnation: Incarnation) {
        self.writes_in_flight.remove(&incarnation);
        self.stored.insert(incarnation);
        for waiting in &mut self.waiting {
            waiting.missing_fences.remove(&incarnation);
        }
    }

    pub(super) fn take_ready(&mut self) -> Vec<(Shard, Epoch)> {
        let ready: Vec<_> =
            self.waiting.extract_if(.., |waiting| waiting.missing_fences.is_empty()).collect();
        ready.into_iter().map(|waiting| (waiting.shard, waiting.epoch)).collect()
    }

    pub(super) fn is_waiting(&self, shard: Shard, epoch: Epoch) -> bool {
        self.waiting.iter().any(|waiting| waiting.shard == shard && waiting.epoch == epoch)
    }

    /// Stops tracking the stored fences that the map no longer lists as pending.
    pub(super) fn prune_stored(&mut self, map: &Map) {
        let unfenced: BTreeSet<Incarnation> = map.unfenced().collect();
        self.stored.retain(|incarnation| unfenced.contains(incarnation));
    }
}
