//! A simulated disk. At a power failure, each unsynced write may be kept, dropped or torn at a sector
//! boundary. After a process kill, unsynced writes stay readable but are not durable.

use std::io;
use std::sync::Arc;

use parking_lot::Mutex;
use redb::{BackendError, StorageBackend};

use crate::rows::embedded::{OpenError, StoreFiles};

/// The unit of atomic writes.
const SECTOR_BYTES: usize = 512;
/// The size of the write-ahead log in bytes. Each half holds only four pages, so that checkpoints are
/// frequent and some group commits do not fit in one half.
pub const LOG_BYTES: usize = 32 << 10;

/// A seeded random number generator.
#[derive(Clone, Debug)]
pub struct SeededRng(u64);

impl SeededRng {
    /// The same seed gives the same numbers.
    pub fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) ^ 0xD1B5_4A32_D192_ED03)
    }

    /// A number below `bound`.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut x = self.0;
        x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (x ^ (x >> 31)) % bound
    }

    /// True once in `n` calls, on average.
    pub fn one_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }

    /// An index below `bound`.
    pub fn index(&mut self, bound: usize) -> usize {
        usize::try_from(self.below(bound as u64)).expect("the value fits in usize")
    }
}

#[derive(Clone, Debug)]
enum Write {
    Data(u64, Vec<u8>),
    Length(usize),
}

#[derive(Clone, Debug, Default)]
struct FileContent {
    durable: Vec<u8>,
    cached: Vec<u8>,
    pending: Vec<Write>,
    ignores_syncs: bool,
}

impl FileContent {
    fn apply(bytes: &mut Vec<u8>, write: &Write) {
        match write {
            Write::Length(length) => bytes.resize(*length, 0),
            Write::Data(at, data) => {
                let at = usize::try_from(*at).expect("the value fits in usize");
                if bytes.len() < at + data.len() {
                    bytes.resize(at + data.len(), 0);
                }
                bytes[at..at + data.len()].copy_from_slice(data);
            }
        }
    }

    fn write(&mut self, write: Write) {
        Self::apply(&mut self.cached, &write);
        self.pending.push(write);
    }

    fn sync(&mut self) {
        if !self.ignores_syncs {
            for write in self.pending.drain(..) {
                Self::apply(&mut self.durable, &write);
            }
        }
    }

    fn cut_power(&mut self, rng: &mut SeededRng) {
        for write in std::mem::take(&mut self.pending) {
            match (rng.below(3), write) {
                (0, _) => {}
                (1, Write::Data(at, data)) => {
                    let sectors = data.chunks(SECTOR_BYTES).enumerate().filter(|_| rng.one_in(2));
                    for (i, sector) in sectors {
                        let at = at + (i * SECTOR_BYTES) as u64;
                        Self::apply(&mut self.durable, &Write::Data(at, sector.to_vec()));
                    }
                }
                (_, write) => Self::apply(&mut self.durable, &write),
            }
        }
        self.cached = self.durable.clone();
    }
}

/// A hook that runs before each write or sync of the log. Tests use it to check that unsynced writes are
/// invisible.
pub type LogHook = Box<dyn FnMut() + Send>;

#[derive(Default)]
struct State {
    /// The database and the draft of a rewrite, which swap their roles.
    stores: [FileContent; 2],
    database_index: usize,
    /// The index into `stores` whose syncs fail.
    failing_sync_store: Option<usize>,
    log: FileContent,
    accesses_until_death: u64,
    /// The number of the current process. Earlier ones may not write.
    current_process: u64,
    /// The capacity for all files together.
    capacity_bytes: Option<usize>,
    on_death: Option<Arc<tokio::sync::Notify>>,
}

impl State {
    fn file(&mut self, store: Option<usize>) -> &mut FileContent {
        store.map_or(&mut self.log, |store| &mut self.stores[store])
    }

    fn used_bytes(&self) -> usize {
        self.stores.iter().chain([&self.log]).map(|file| file.cached.len()).sum()
    }
}

/// A simulated disk. Clones refer to the same disk.
#[derive(Clone, Default)]
pub struct Disk {
    state: Arc<Mutex<State>>,
    log_hook: Arc<Mutex<Option<LogHook>>>,
}

impl std::fmt::Debug for Disk {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Disk")
    }
}

impl Disk {
    /// An empty disk.
    pub fn new() -> Self {
        let disk = Self::default();
        let mut state = disk.state.lock();
        state.log.durable = vec![0; LOG_BYTES];
        state.log.cached = vec![0; LOG_BYTES];
        state.accesses_until_death = u64::MAX;
        drop(state);
        disk
    }

    fn file(&self, store: Option<usize>) -> File {
        File { disk: self.clone(), store_index: store, process: self.state.lock().current_process }
    }

    /// Makes the process die after this many more accesses.
    pub fn die_after(&self, accesses: u64) {
        self.state.lock().accesses_until_death = accesses;
    }

    /// Whether the disk has stopped working.
    pub fn is_dead(&self) -> bool {
        self.state.lock().accesses_until_death == 0
    }

    /// Notifies when the disk stops working.
    pub fn on_death(&self, notify: Arc<tokio::sync::Notify>) {
        self.state.lock().on_death = Some(notify);
    }

    /// Sets or removes the hook.
    pub fn set_log_hook(&self, hook: Option<LogHook>) {
        *self.log_hook.lock() = hook;
    }

    /// Makes syncs report success without taking effect. This applies to the log if `log` is true, and
    /// otherwise to the database.
    pub fn ignore_syncs(&self, log: bool) {
        let mut state = self.state.lock();
        if log {
            state.log.ignores_syncs = true
        } else {
            state.stores.iter_mut().for_each(|store| store.ignores_syncs = true)
        }
    }

    /// Makes the syncs of the file that is now the draft fail, or work again.
    pub fn fail_draft_syncs(&self, fails: bool) {
        let mut state = self.state.lock();
        state.failing_sync_store = fails.then_some(1 - state.database_index);
    }

    /// Limits the available space, in bytes.
    pub fn set_capacity(&self, capacity: Option<usize>) {
        self.state.lock().capacity_bytes = capacity;
    }

    /// Simulates a power failure, which keeps all synced data and a random subset of the unsynced data.
    pub fn cut_power(&self, rng: &mut SeededRng) {
        let mut state = self.state.lock();
        state.stores.iter_mut().for_each(|store| store.cut_power(rng));
        state.log.cut_power(rng);
        state.accesses_until_death = u64::MAX;
        state.current_process += 1;
    }

    /// Simulates a process kill, which preserves the page cache.
    pub fn kill(&self) {
        let mut state = self.state.lock();
        state.accesses_until_death = u64::MAX;
        state.current_process += 1;
    }
}

impl StoreFiles for Disk {
    fn database(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        let database = self.state.lock().database_index;
        Ok(Box::new(self.file(Some(database))))
    }

    fn log(&self) -> Result<Box<dyn StorageBackend>, OpenError> {
        Ok(Box::new(self.file(None)))
    }

    fn free_bytes(&self) -> io::Result<u64> {
        let state = self.state.lock();
        Ok(state
            .capacity_bytes
            .map_or(u64::MAX, |capacity| capacity.saturating_sub(state.used_bytes()) as u64))
    }

    fn name(&self) -> String {
        "the disk in memory".into()
    }

    fn database_bytes(&self) -> io::Result<u64> {
        let state = self.state.lock();
        Ok(state.stores[state.database_index].cached.len() as u64)
    }

    fn create_draft(&self) -> io::Result<Box<dyn StorageBackend>> {
        let draft = 1 - self.state.lock().database_index;
        let file = self.file(Some(draft));
        file.access(|bytes| *bytes = FileContent::default())?;
        Ok(Box::new(file))
    }

    fn install_draft(&self) -> io::Result<()> {
        let directory = self.file(None);
        directory.access(|_| ())?;
        self.state.lock().database_index ^= 1;
        directory.access(|_| ())
    }
}

#[derive(Debug)]
struct File {
    disk: Disk,
    /// An index into `State::stores`; `None` for the log.
    store_index: Option<usize>,
    process: u64,
}

impl File {
    fn access<T>(&self, operation: impl FnOnce(&mut FileContent) -> T) -> io::Result<T> {
        let mut state = self.disk.state.lock();
        if state.current_process != self.process || state.accesses_until_death == 0 {
            return Err(io::Error::other("this process is dead"));
        }
        state.accesses_until_death -= 1;
        if state.accesses_until_death == 0 {
            state.on_death.iter().for_each(|notify| notify.notify_one());
            return Err(io::Error::other("this process has just died"));
        }
        Ok(operation(state.file(self.store_index)))
    }

    /// Runs the hook without the disk's lock, because the hook reads from the disk.
    fn run_log_hook(&self) {
        if self.store_index.is_none() {
            let hook = self.disk.log_hook.lock().take();
            if let Some(mut hook) = hook {
                hook();
                self.disk.log_hook.lock().get_or_insert(hook);
            }
        }
    }

    fn check_capacity(&self, end: usize) -> io::Result<()> {
        let mut state = self.disk.state.lock();
        let growth = end.saturating_sub(state.file(self.store_index).cached.len());
        if state.capacity_bytes.is_some_and(|capacity| growth > 0 && state.used_bytes() + growth > capacity) {
            return Err(io::Error::from(io::ErrorKind::StorageFull));
        }
        Ok(())
    }
}

impl StorageBackend for File {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.disk.state.lock().file(self.store_index).cached.len() as u64)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let mut state = self.disk.state.lock();
        if state.current_process != self.process || state.accesses_until_death == 0 {
            return Err(io::Error::other("this process is dead").into());
        }
        let bytes = &state.file(self.store_index).cached;
        let at = usize::try_from(offset).expect("the value fits in usize");
        let found = bytes.get(at..at + out.len()).ok_or(io::Error::from(io::ErrorKind::UnexpectedEof))?;
        out.copy_from_slice(found);
        Ok(())
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        let len = usize::try_from(len).expect("the value fits in usize");
        self.check_capacity(len)?;
        Ok(self.access(|bytes| bytes.write(Write::Length(len)))?)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        self.run_log_hook();
        if self.store_index.is_some() && self.store_index == self.disk.state.lock().failing_sync_store {
            return Err(io::Error::other("the sync failed").into());
        }
        Ok(self.access(FileContent::sync)?)
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        self.run_log_hook();
        self.check_capacity(usize::try_from(offset).expect("the value fits in usize") + data.len())?;
        Ok(self.access(|bytes| bytes.write(Write::Data(offset, data.to_vec())))?)
    }
}
