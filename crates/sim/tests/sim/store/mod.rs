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
use self::replica::{Part, Replica};
use self::witness::Witness;
use crate::breaks::{Break, Breaks};
use crate::coverage::Coverage;
use crate::world::{Rng, World};

/// The number of copies of every row.
pub const REPLICAS: usize = 3;
/// The number of replicas that must confirm an operation.
pub const QUORUM: usize = 2;

/// Set by `HOLDFAST_SIM_ENCRYPTED`. The key is fixed, so that a seed reproduces a run.
static CIPHER: LazyLock<Option<RowCipher>> = LazyLock::new(|| {
    std::env::var_os("HOLDFAST_SIM_ENCRYPTED").and(Key::from_bytes(&[7; 32])).as_ref().map(RowCipher::new)
});

/// The plaintext of a stored value.
fn decrypted(key: RowKey<'_>, value: &Bytes) -> Bytes {
    CIPHER.as_ref().map_or_else(
        || value.clone(),
        |cipher| cipher.decrypt(key, value).expect("the stored row should decrypt"),
    )
}

/// The store.
#[derive(Clone)]
pub struct Store(Arc<Inner>);

struct Inner {
    world: World,
    rng: Rng,
    breaks: Breaks,
    state: Mutex<State>,
}

struct State {
    replicas: [Replica; REPLICAS],
    down: [bool; REPLICAS],
    /// Hinted handoff: the writes to replay when a replica returns.
    hints: [Vec<Mutation>; REPLICAS],
    fault_rates: FaultRates,
    /// Whether all requests time out.
    is_silent: bool,
    witness: Witness,
    /// For each active list: when each read began, and the rows that were on a quorum then.
    readings: BTreeMap<Bytes, Vec<(u64, BTreeSet<Bytes>)>>,
}

impl Store {
    /// An empty store without faults.
    pub fn new(world: &World, (rng, breaks): (&Rng, Breaks), coverage: &Coverage) -> Self {
        let state = State {
            replicas: Default::default(),
            down: [false; REPLICAS],
            hints: Default::default(),
            fault_rates: FaultRates::CALM,
            is_silent: false,
            witness: Witness::new(coverage.clone()),
            readings: BTreeMap::new(),
        };
        let world = world.clone();
        let rng = rng.fork();
        Self(Arc::new(Inner { world, rng, breaks, state: Mutex::new(state) }))
    }

    /// Sets the fault rates.
    pub fn fault_rates(&self, fault_rates: FaultRates) {
        self.0.state.lock().fault_rates = fault_rates;
    }

    /// Stops or restarts a replica. At most one may be down, so an attempt to stop a second one does nothing
    /// and returns false.
    pub fn down(&self, replica: usize, down: bool) -> bool {
        let mut state = self.0.state.lock();
        if down && state.down.contains(&true) {
            return false;
        }
        if !down && state.down[replica] {
            state.witness.replica_back();
        }
        state.down[replica] = down;
        if !down {
            let hints = std::mem::take(&mut state.hints[replica]);
            hints.into_iter().for_each(|mutation| state.land(replica, mutation));
        } else if self.0.breaks.is(Break::Forgets) {
            state.replicas[replica].forget(&self.0.rng);
        }
        true
    }

    /// Starts or ends a complete outage.
    pub fn silence(&self, silent: bool) {
        self.0.state.lock().is_silent = silent;
    }

    /// Ends all faults.
    pub fn heal(&self) {
        self.silence(false);
        for replica in 0..REPLICAS {
            self.down(replica, false);
        }
        self.fault_rates(FaultRates::CALM);
    }

    /// Mutation: deletes all fences after a second, as a TTL would.
    fn forget_fences(&self) {
        let store = self.clone();
        self.0.world.after(Duration::from_secs(1), move || {
            store.0.state.lock().replicas.iter_mut().for_each(|replica| replica.vanish(Table::Fences));
        });
    }

    /// A partition's live rows, merged from all replicas.
    pub fn all(&self, table: Table, partition: &Bytes) -> Vec<(Bytes, Bytes)> {
        let state = self.0.state.lock();
        let mut part = Part::default();
        for replica in &state.replicas {
            part.merge(replica.partition(table, partition).cloned().unwrap_or_default());
        }
        let live = part.cells.into_iter().filter_map(|(key, cell)| Some((key, cell.value?)));
        live.map(|(key, value)| (key.clone(), decrypted((table, &partition[..], &key[..]), &value))).collect()
    }

    /// The keys of a table's live rows, merged from all replicas.
    pub fn table(&self, table: Table) -> Vec<(Bytes, Bytes)> {
        let state = self.0.state.lock();
        let keys = state.replicas.iter().flat_map(|replica| replica.table(table).map(|(key, _)| key.clone()));
        let keys: BTreeSet<Bytes> = keys.collect();
        drop(state);
        keys.into_iter()
            .flat_map(|key| self.all(table, &key).into_iter().map(move |(row, _)| (key.clone(), row)))
            .collect()
    }

    /// Finds the first read of the active list that began no earlier than `after`, and returns whether the
    /// row was stored on a quorum when that read began.
    pub fn was_read(&self, (partition, row): &(Bytes, Bytes), after: u64) -> bool {
        let state = self.0.state.lock();
        let readings = state.readings.get(partition).into_iter().flatten();
        readings.skip_while(|(at, _)| *at < after).take(1).any(|(_, rows)| rows.contains(row))
    }

    /// Gives access to the witness.
    pub fn witness<T>(&self, inspect: impl FnOnce(&mut Witness) -> T) -> T {
        inspect(&mut self.0.state.lock().witness)
    }
}

impl State {
    /// Applies a mutation to a replica.
    fn land(&mut self, replica: usize, mutation: Mutation) {
        self.witness.lands(&self.replicas[replica], &mutation);
        self.replicas[replica].land(mutation);
    }

    /// At the start of a read of an active list, records the rows that it must find.
    fn begins(&mut self, now: u64, slice: &Slice) {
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
        self.readings.entry(slice.partition.clone()).or_default().push((now, rows));
    }

    fn read(&self, replica: usize, slice: &Slice) -> Option<Part> {
        (!self.down[replica]).then(|| self.replicas[replica].read(slice))
    }
}
