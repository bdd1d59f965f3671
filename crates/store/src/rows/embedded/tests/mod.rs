//! Tests of the embedded store through `Rows`.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::{Embedded, Options, disk, open, open_at};
use crate::rows::contract::{self, Fixture};

mod basics;
mod compaction;
mod history;
mod model;
mod outage;
mod powercut;
mod threads;

struct TempStore {
    dir: tempfile::TempDir,
}

impl TempStore {
    fn new() -> Self {
        Self { dir: tempfile::tempdir().unwrap() }
    }

    fn options(&self) -> Options {
        Options { reserve_bytes: 0, cache_bytes: 16 << 20, ..Options::new(self.dir.path()) }
    }

    fn open(&self) -> Arc<Embedded> {
        open(self.options()).unwrap()
    }
}

fn fixture(store: &Arc<Embedded>) -> Fixture {
    Fixture { rows: store.clone(), key_prefix: "run".into() }
}

#[tokio::test]
async fn the_store_passes_the_rows_contract() {
    let home = TempStore::new();
    contract::run_all(&fixture(&home.open())).await;
}

/// The log is tiny here, so reads hit unflushed changes, changes being flushed and the database.
#[tokio::test]
async fn the_store_passes_the_rows_contract_across_laps() {
    let store = open_at(Box::new(disk::Disk::new()), powercut::options()).unwrap();
    contract::run_all(&fixture(&store)).await;
    assert!(store.stats().checkpoints.load(Ordering::Relaxed) > 10);
}
