//! The nightly export, over several nights.

use std::collections::{BTreeMap, BTreeSet};
use std::future::{pending, ready};
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicUsize};

use holdfast_runtime::Runtime as _;
use holdfast_runtime::paused::PausedClock;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{Lease, MaintenanceJob as _};
use holdfast_statistics::export::{ExportLocation, NightlyExport};
use holdfast_store::changes::ChangeState;
use parking_lot::Mutex;

use super::world::{HISTORY_END, History, JournalOverride, World};

const HOUR: u64 = 3_600_000;

/// A location in memory, which is also the job's lease.
#[derive(Default)]
struct MemoryLocation {
    files: Mutex<BTreeMap<String, Vec<u8>>>,
    written_dates: Mutex<BTreeSet<String>>,
    is_down: AtomicBool,
    is_fenced: AtomicBool,
    /// Failed requests, and fence checks that never ended.
    failures: AtomicUsize,
    stamp: AtomicI64,
}

impl ExportLocation for MemoryLocation {
    fn name(&self) -> &str {
        "memory"
    }

    fn put(&self, path: &str, content: Vec<u8>) -> BoxFuture<Result<(), String>> {
        if self.is_down.load(SeqCst) {
            self.failures.fetch_add(1, SeqCst);
            return Box::pin(ready(Err("unavailable".to_owned())));
        }
        self.written_dates
            .lock()
            .extend(path.split('/').nth(1).map(|folder| folder.replace("date=2026-", "")));
        self.files.lock().insert(path.to_owned(), content);
        Box::pin(ready(Ok(())))
    }

    fn list(&self, folder: &str) -> BoxFuture<Result<Vec<String>, String>> {
        let files = self.files.lock();
        let names = files.keys().filter_map(|path| Some(path.strip_prefix(folder)?[1..].to_owned()));
        Box::pin(ready(Ok(names.collect())))
    }

    fn delete(&self, path: &str) -> BoxFuture<Result<(), String>> {
        self.files.lock().remove(path);
        Box::pin(ready(Ok(())))
    }
}

impl Lease for MemoryLocation {
    fn stamp(&self) -> BoxFuture<i64> {
        Box::pin(ready(self.stamp.fetch_add(1, SeqCst) + 1))
    }

    fn confirm(&self) -> BoxFuture<()> {
        if !self.is_fenced.load(SeqCst) {
            return Box::pin(ready(()));
        }
        self.failures.fetch_add(1, SeqCst);
        Box::pin(pending())
    }
}

/// Moves the clock to some hours after the end of the history, and brings the statistics up to date.
async fn advance_and_catch_up(world: &mut World, hours: u32) {
    world.clock = PausedClock::starting_at(HISTORY_END.plus(u64::from(hours) * HOUR));
    let _task = world.start(hours + 1);
    world.catch_up().await;
}

/// Runs a new job until the condition holds, and returns the dates that it wrote.
async fn run_export(world: &World, folder: &Arc<MemoryLocation>, is_done: impl Fn() -> bool) -> Vec<String> {
    let job = NightlyExport::new(Arc::new(world.clone()), folder.clone()).run(folder.clone());
    tokio::select! {
        () = job => panic!("the job ended"),
        () = world.clock.wait_until("the export", async || is_done()) => {}
    }
    std::mem::take(&mut *folder.written_dates.lock()).into_iter().collect()
}

#[tokio::test(start_paused = true)]
async fn the_nightly_export_catches_up_and_rewrites_only_changed_days() {
    let mut world = History::generate().await.world();
    let folder = Arc::<MemoryLocation>::default();
    let age = || holdfast_metrics::reports().export_age.get();
    let is_current = || (1..60).contains(&age());
    let late = world.sessions()[0];
    world.overrides.lock().insert(late, JournalOverride::OpenFirstHalf);

    // It is 00:50 on 5 March in Berlin, so 4 March is not due yet. A day without rows has files too.
    advance_and_catch_up(&mut world, 0).await;
    assert_eq!(run_export(&world, &folder, is_current).await, ["03-03"]);
    assert_eq!((folder.files.lock().len(), age()), (8, 0));

    // Two nights later: an evicted node changes nothing, and an unavailable location is retried.
    advance_and_catch_up(&mut world, 27).await;
    let stale = "conversations/date=2026-03-04/part-7.parquet";
    folder.files.lock().insert(stale.to_owned(), Vec::new());
    folder.is_fenced.store(true, SeqCst);
    assert!(run_export(&world, &folder, || folder.failures.load(SeqCst) == 1).await.is_empty());
    folder.is_fenced.store(false, SeqCst);
    folder.is_down.store(true, SeqCst);
    assert!(
        run_export(&world, &folder, || folder.failures.load(SeqCst) > 3 && age() > 26 * 3_600)
            .await
            .is_empty()
    );
    folder.is_down.store(false, SeqCst);
    assert_eq!(run_export(&world, &folder, is_current).await, ["03-04", "03-05"]);
    assert!(!folder.files.lock().contains_key(stale));
    assert!(folder.files.lock().contains_key("chat_session_fact/date=2026-03-04/_SUCCESS"));
    assert!(run_export(&world, &folder, is_current).await.is_empty(), "a successor repeats nothing");

    // A conversation of 4 March is counted late.
    let conversations = || folder.files.lock()["conversations/date=2026-03-04/part-0.parquet"].clone();
    let before = conversations();
    world.overrides.lock().clear();
    world.announce(late, ChangeState::Archived, world.clock.now()).await;
    advance_and_catch_up(&mut world, 51).await;
    let written = run_export(&world, &folder, is_current).await;
    assert!(
        written.iter().any(|date| date == "03-04") && written.iter().any(|date| date == "03-06"),
        "{written:?}"
    );
    assert!(!written.iter().any(|date| date == "03-03"), "{written:?}");
    assert_ne!(conversations(), before);
}
