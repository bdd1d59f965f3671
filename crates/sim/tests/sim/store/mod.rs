//! A store with three replicas and only the guarantees that the protocol assumes. A successful write is on
//! two replicas, and a read asks two at different times. A write may arrive late, in part or on one replica
//! only, and its outcome may stay unknown. Acknowledged data is lost only if a test deliberately breaks that
//! guarantee.
//!
//! | Module | Purpose |
//! |---|---|
//! | `replica` | One replica's rows and tombstones |
//! | `fault_rates` | Fault rates |
//! | `quorum` | Quorum writes and reads |
//! | `port` | One process's connection |
//! | `witness` | Detects the situations that a run must cover |

pub mod fault_rates;
pub mod port;
mod quorum;
mod replica;
pub mod witness;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use bytes::Bytes;
use holdfast_encryption::keys::Key;
use holdfast_encryption::rows::{RowCipher, RowKey};
use holdfast_store::rows::{Mutation, Slice, Table};
use parking_lot::Mutex;

use self::fault_rates::FaultRates;
use self::replica::{PartitionCopy, Replica};
use self::witness::Witness;
use crate::breaks::{ActiveBreak, Break};
use crate::coverage::Coverage;
use crate::world::{Rng, World};

pub const REPLICAS: usize = 3;
pub const QUORUM: usize = 2;

/// Set by `HOLDFAST_SIM_ENCRYPTED`. The key is fixed, so that a seed reproduces a run.
static CIPHER: LazyLock<Option<RowCipher>> = LazyLock::new(|| {
    std::env::var_os("HOLDFAST_SIM_ENCRYPTED").and(Key::from_bytes(&[7; 32])).as_ref().map(RowCipher::new)
});

fn decrypted(key: RowKey<'_>, value: &Bytes) -> Bytes {
    CIPHER.as_ref().map_or_else(
        || value.clone(),
        |cipher| cipher.decrypt(key, value).expect("the stored row should decrypt"),
    )
}

#[derive(Clone)]
pub struct Store(Arc<Inner>);

struct Inner {
    world: World,
    rng: Rng,
    breaks: ActiveBreak,
    state: Mutex<State>,
}

struct State {
    replicas: [Replica; REPLICAS],
    down: [bool; REPLICAS],
    /// Hinted handoff: the writes to replay when a replica returns.
    hints: [Vec<Mutation>; REPLICAS],
    fault_rates: FaultRates,
    /// Whether all requests time out.
    is_unavailable: bool,
    witness: Witness,
    /// For each active list: when each read began, and the rows that were on a quorum then.
    list_reads: BTreeMap<Bytes, Vec<(u64, BTreeSet<Bytes>)>>,
}

impl Store {
    pub fn new(world: &World, rng: &Rng, breaks: ActiveBreak, coverage: &Coverage) -> Self {
        let state = State {
            replicas: Default::default(),
            down: [false; REPLICAS],
            hints: Default::default(),
            fault_rates: FaultRates::NONE,
            is_unavailable: false,
            witness: Witness::new(coverage.clone()),
            list_reads: BTreeMap::new(),
        };
        let world = world.clone();
        let rng = rng.fork();
        Self(Arc::new(Inner { world, rng, breaks, state: Mutex::new(state) }))
    }

    pub fn set_fault_rates(&self, fault_rates: FaultRates) {
        self.0.state.lock().fault_rates = fault_rates;
    }

    /// Stops or restarts a replica. At most one may be down, so an attempt to stop a second one does nothing
    /// and returns false.
    pub fn set_replica_down(&self, replica: usize, down: bool) -> bool {
        let mut state = self.0.state.lock();
        if down && state.down.contains(&true) {
            return false;
        }
        if !down && state.down[replica] {
            state.witness.record_replica_up();
        }
        state.down[replica] = down;
        if !down {
            let hints = std::mem::take(&mut state.hints[replica]);
            hints.into_iter().for_each(|mutation| state.apply(replica, mutation));
        } else if self.0.breaks.is(Break::ReplicaForgets) {
            state.replicas[replica].lose_half(&self.0.rng);
        }
        true
    }

    pub fn set_outage(&self, is_unavailable: bool) {
        self.0.state.lock().is_unavailable = is_unavailable;
    }

    pub fn heal(&self) {
        self.set_outage(false);
        for replica in 0..REPLICAS {
            self.set_replica_down(replica, false);
        }
        self.set_fault_rates(FaultRates::NONE);
    }

    /// Mutation: deletes all fences after a second, as a TTL would.
    fn expire_fences(&self) {
        let store = self.clone();
        self.0.world.run_after(Duration::from_secs(1), move || {
            store.0.state.lock().replicas.iter_mut().for_each(|replica| replica.lose_table(Table::Fences));
        });
    }

    /// A partition's live rows, merged from all replicas.
    pub fn partition_rows(&self, table: Table, partition: &Bytes) -> Vec<(Bytes, Bytes)> {
        let state = self.0.state.lock();
        let mut part = PartitionCopy::default();
        for replica in &state.replicas {
            part.merge(replica.partition(table, partition).cloned().unwrap_or_default());
        }
        let live = part.cells.into_iter().filter_map(|(key, cell)| Some((key, cell.value?)));
        live.map(|(key, value)| (key.clone(), decrypted((table, &partition[..], &key[..]), &value))).collect()
    }

    /// The keys of a table's live rows, merged from all replicas.
    pub fn table_keys(&self, table: Table) -> Vec<(Bytes, Bytes)> {
        let state = self.0.state.lock();
        let keys = state.replicas.iter().flat_map(|replica| replica.table(table).map(|(key, _)| key.clone()));
        let keys: BTreeSet<Bytes> = keys.collect();
        drop(state);
        keys.into_iter()
            .flat_map(|key| {
                self.partition_rows(table, &key).into_iter().map(move |(row, _)| (key.clone(), row))
            })
            .collect()
    }

    /// Finds the first read of the active list that began no earlier than `after`, and returns whether the
    /// row was stored on a quorum when that read began.
    pub fn was_visible_to_read(&self, (partition, row): &(Bytes, Bytes), after: u64) -> bool {
        let state = self.0.state.lock();
        let readings = state.list_reads.get(partition).into_iter().flatten();
        readings.skip_while(|(at, _)| *at < after).take(1).any(|(_, rows)| rows.contains(row))
    }

    pub fn with_witness<T>(&self, inspect: impl FnOnce(&mut Witness) -> T) -> T {
        inspect(&mut self.0.state.lock().witness)
    }
}

impl State {
    fn apply(&mut self, replica: usize, mutation: Mutation) {
        self.witness.record_arrival(&self.replicas[replica], &mutation);
        self.replicas[replica].apply(mutation);
    }

    /// At the start of a read of an active list, records the rows that it must find.
    fn record_list_read(&mut self, now: u64, slice: &Slice) {
        if slice.table != Table::ActiveSessions || slice.from.is_empty() {
            return;
        }
        let mut copies: BTreeMap<&Bytes, usize> = BTreeMap::new();
        for replica in &self.replicas {
            let cells =
                replica.partition(slice.table, &slice.partition).into_iter().flat_map(|part| &part.cells);
            cells
                .filter(|(_, cell)| cell.value.is_some())
                .for_each(|(row, _)| *copies.entry(row).or_default() += 1);
        }
        let rows =
            copies.into_iter().filter(|(_, copies)| *copies >= QUORUM).map(|(row, _)| row.clone()).collect();
        self.list_reads.entry(slice.partition.clone()).or_default().push((now, rows));
    }

    fn read(&self, replica: usize, slice: &Slice) -> Option<PartitionCopy> {
        (!self.down[replica]).then(|| self.replicas[replica].read(slice))
    }
}
