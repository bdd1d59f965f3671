//! Tests that every row that was acknowledged or read survives power failures and process kills under load.
//!
//! The test steps the writer and the readers on one thread, so a seed reproduces a run exactly.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::FutureExt;
use parking_lot::Mutex;

use super::disk::{Disk, SeededRng};
use super::history::{History, RowKey, WriteId};
use crate::rows::contract::{delete_at, put_at, whole_partition};
use crate::rows::embedded::writer::{Step, Writer};
use crate::rows::embedded::{Embedded, Options, Shared, flusher, reader};
use crate::rows::{Batch, BoxFuture, Mutation, Page, Rows, Table, WriteError};

const PARTITIONS: u64 = 3;
const TABLES: [Table; 2] = [Table::Journal, Table::ActiveSessions];

pub(super) fn options() -> Options {
    Options { reserve_bytes: 0, cache_bytes: 1 << 20, on_fatal: Arc::new(|_| ()), ..Options::new("unused") }
}

type PendingWrites = Vec<(BoxFuture<Result<(), WriteError>>, Vec<WriteId>)>;

type SeenPartition = (Table, u8, BTreeMap<u8, u64>);

struct Run {
    disk: Disk,
    rng: SeededRng,
    history: History,
    /// Incremented for each write, and used as both the row's value and its timestamp.
    clock: u64,
    /// Acknowledged writes and power failures (`power_cuts`) are counted to verify that the run was not
    /// trivial.
    acked_writes: u64,
    power_cuts: u64,
}

struct Process {
    store: Arc<Embedded>,
    writer: Writer,
}

impl Run {
    fn new(seed: u64) -> Self {
        Self {
            disk: Disk::new(),
            rng: SeededRng::new(seed),
            history: History::default(),
            clock: 0,
            acked_writes: 0,
            power_cuts: 0,
        }
    }

    /// Starts a process. Returns `None` if it dies while opening the store.
    fn start(&mut self) -> Result<Option<Process>, String> {
        let options = Options { manual_stepping: true, ..options() };
        match Shared::open(Box::new(self.disk.clone()), options) {
            Ok((shared, wal)) => {
                // Mark the store as closing, so that it does not retry forever after the disk fails.
                *shared.closing.0.lock() = true;
                let writer = Writer::new(shared.clone(), wal);
                Ok(Some(Process { store: Arc::new(Embedded { shared, threads: Mutex::default() }), writer }))
            }
            Err(_) if self.disk.is_dead() => Ok(None),
            Err(e) => Err(format!("cannot open the store: {e}")),
        }
    }

    /// Runs one process until it dies, and verifies what the next one recovers.
    fn crash_and_verify(&mut self) -> Result<(), String> {
        let accesses = 1 + self.rng.below(120);
        self.disk.die_after(accesses);
        if let Some(mut process) = self.start()? {
            self.run_until_death(&mut process)?;
        }
        self.crash();
        let process = loop {
            // Recovery itself may be interrupted, repeatedly.
            if self.rng.one_in(4) {
                self.disk.die_after(1 + self.rng.below(30));
            }
            match self.start()? {
                Some(process) => break process,
                None => self.crash(),
            }
        };
        self.verify_all(&process)?;
        self.history.discard_lost_writes();
        self.disk.kill();
        Ok(())
    }

    fn crash(&mut self) {
        if self.rng.one_in(4) {
            return self.disk.kill();
        }
        self.power_cuts += 1;
        self.disk.cut_power(&mut self.rng);
    }

    fn run_until_death(&mut self, process: &mut Process) -> Result<(), String> {
        while !self.disk.is_dead() {
            let mut waiting = PendingWrites::new();
            for _ in 0..=self.rng.below(6) {
                let (batch, sent) = self.batch();
                waiting.push((process.store.write(batch), sent));
            }
            let seen = self.read_on_log_access(process);
            let step = process.writer.step();
            self.disk.set_log_hook(None);
            // Varies the flusher's speed. The writer also runs a flusher step itself instead of waiting for a
            // flush.
            if self.rng.one_in(3) && !process.store.shared.handover.is_flushed() {
                flusher::step_or_close(&process.store.shared);
            }
            for (table, partition, found) in std::mem::take(&mut *seen.lock()) {
                self.history.check_read(table, partition, &found)?;
            }
            self.collect(waiting, step)?;
            if self.rng.one_in(3) && !self.disk.is_dead() {
                self.verify_partition(process)?;
            }
        }
        Ok(())
    }

    /// Reads one partition before each access to the log, to detect writes that become visible too early.
    fn read_on_log_access(&mut self, process: &Process) -> Arc<Mutex<Vec<SeenPartition>>> {
        let seen = Arc::new(Mutex::new(Vec::new()));
        let (table, partition) = self.partition();
        let store = process.store.clone();
        let out = seen.clone();
        let disk = self.disk.clone();
        self.disk.set_log_hook(Some(Box::new(move || {
            if let Some(found) = read(&store, table, partition).filter(|_| !disk.is_dead()) {
                out.lock().push((table, partition, found));
            }
        })));
        seen
    }

    fn collect(&mut self, waiting: PendingWrites, step: Step) -> Result<(), String> {
        for (response, sent) in waiting {
            match response.now_or_never() {
                Some(Ok(())) => {
                    self.acked_writes += 1;
                    sent.into_iter().for_each(|sent| self.history.record_acked(sent));
                }
                Some(Err(_)) if step == Step::Stop => {}
                Some(Err(e)) => return Err(format!("a running store failed a write: {e}")),
                None => return Err("a write has no response after the writer's step".into()),
            }
        }
        Ok(())
    }

    fn partition(&mut self) -> (Table, u8) {
        (TABLES[self.rng.index(2)], u8::try_from(self.rng.below(PARTITIONS)).unwrap())
    }

    fn batch(&mut self) -> (Batch, Vec<WriteId>) {
        let mut mutations = Vec::new();
        let mut sent = Vec::new();
        for _ in 0..=self.rng.below(3) {
            let (table, partition) = self.partition();
            let at = (table, partition, u8::try_from(self.rng.below(40)).unwrap());
            match self.rng.below(20) {
                0 => {
                    for key in self.history.keys(table, partition) {
                        sent.push(self.history.record_sent((table, partition, key), None));
                    }
                    mutations.push(Mutation::DeletePartition { table, partition: vec![partition].into() });
                }
                1..=4 => sent.push(self.delete(at, &mut mutations)),
                _ => sent.push(self.put(at, &mut mutations)),
            }
        }
        (Batch { mutations }, sent)
    }

    fn put(&mut self, at: RowKey, mutations: &mut Vec<Mutation>) -> WriteId {
        self.clock += 1;
        let padding = if self.rng.one_in(30) { self.rng.below(20_000) } else { self.rng.below(400) };
        let mut value = self.clock.to_be_bytes().to_vec();
        value.resize(8 + usize::try_from(padding).unwrap(), 7);
        let stamped = (&value[..], i64::try_from(self.clock).unwrap());
        mutations.push(put_at(at.0, &vec![at.1].into(), &[at.2], stamped));
        self.history.record_sent(at, Some(self.clock))
    }

    fn delete(&mut self, at: RowKey, mutations: &mut Vec<Mutation>) -> WriteId {
        self.clock += 1;
        mutations.push(delete_at(at.0, &vec![at.1].into(), &[at.2], i64::try_from(self.clock).unwrap()));
        self.history.record_sent(at, None)
    }

    fn verify_partition(&mut self, process: &Process) -> Result<(), String> {
        let (table, partition) = self.partition();
        match read(&process.store, table, partition) {
            Some(found) => self.history.check_read(table, partition, &found),
            None if self.disk.is_dead() => Ok(()),
            None => Err("a running store did not respond to a read".into()),
        }
    }

    fn verify_all(&mut self, process: &Process) -> Result<(), String> {
        self.disk.die_after(u64::MAX);
        for table in TABLES {
            for partition in 0..PARTITIONS {
                let partition = u8::try_from(partition).unwrap();
                let found = read(&process.store, table, partition).ok_or("read failed after restart")?;
                self.history.check_read(table, partition, &found)?;
            }
        }
        Ok(())
    }
}

fn read(store: &Arc<Embedded>, table: Table, partition: u8) -> Option<BTreeMap<u8, u64>> {
    let response = store.read(whole_partition(table, &vec![partition].into()));
    reader::step(&store.shared, Some(std::time::Duration::ZERO));
    response.now_or_never()?.ok().map(|page| values(&page))
}

pub(super) fn values(page: &Page) -> BTreeMap<u8, u64> {
    let value = |bytes: &[u8]| u64::from_be_bytes(bytes[..8].try_into().unwrap());
    page.rows.iter().map(|row| (row.clustering[0], value(&row.value))).collect()
}

/// Runs `rounds` successive processes on one disk.
fn run(seed: u64, rounds: u64, break_it: impl Fn(&Disk)) -> Result<Run, String> {
    let mut run = Run::new(seed);
    drop(run.start()?);
    run.disk.kill();
    break_it(&run.disk);
    for round in 0..rounds {
        run.crash_and_verify().map_err(|e| format!("seed {seed}, round {round}: {e}"))?;
    }
    Ok(run)
}

#[test]
fn a_thousand_power_failures_lose_nothing() {
    let mut acked = 0;
    let mut cuts = 0;
    for seed in 0..60 {
        let run = run(seed, 20, |_| ()).unwrap_or_else(|e| panic!("{e}"));
        acked += run.acked_writes;
        cuts += run.power_cuts;
    }
    assert!(acked > 20_000 && cuts >= 1_000, "only {acked} acknowledged writes and {cuts} power failures");
}

#[test]
fn a_skipped_log_sync_is_detected() {
    assert!((0..20).any(|seed| run(seed, 20, |disk| disk.ignore_syncs(true)).is_err()));
}

#[test]
fn a_skipped_database_sync_is_detected() {
    assert!((0..20).any(|seed| run(seed, 20, |disk| disk.ignore_syncs(false)).is_err()));
}
