//! Rewrites of a stopped and of a running store.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;

use super::TempStore;
use super::disk::Disk;
use crate::reading;
use crate::rows::embedded::{CompactError, OpenError, RewriteError, StoreFiles, compact, open_at};
use crate::rows::{Batch, Mutation, Rows, Table};

const PARTITION: Bytes = Bytes::from_static(b"p");

fn put(key: &str, value: &str, timestamp: i64) -> Mutation {
    let clustering = key.to_owned().into();
    let value = value.to_owned().into();
    Mutation::Put { table: Table::Contacts, partition: PARTITION, clustering, value, timestamp }
}

impl TempStore {
    async fn write(&self, mutations: Vec<Mutation>) {
        self.open().write(Batch { mutations }).await.unwrap();
    }

    async fn values(&self) -> Vec<Bytes> {
        let rows = reading::partition(&*self.open(), Table::Contacts, PARTITION, Bytes::new()).await.unwrap();
        rows.into_iter().map(|row| row.value).collect()
    }

    /// Whether any file holds the text. Blocks of zeros are skipped, because the log is large.
    fn files_contain(&self, text: &str) -> bool {
        std::fs::read_dir(self.dir.path()).unwrap().any(|file| {
            let bytes = std::fs::read(file.unwrap().path()).unwrap();
            let mut used = bytes.chunks(4096).filter(|block| **block != [0; 4096]);
            used.any(|block| String::from_utf8_lossy(block).contains(text))
        })
    }
}

#[tokio::test]
async fn compaction_keeps_live_rows_and_no_deleted_byte() {
    let home = TempStore::new();
    assert!(matches!(compact(home.options(), &mut |_, _| ()), Err(CompactError::NoStore(_))));
    home.write(vec![put("a", "kept", 5), put("b", "canary", 1), put("canary", "", 1)]).await;
    let delete = Mutation::Delete {
        table: Table::Contacts,
        partition: PARTITION,
        clustering: "canary".into(),
        timestamp: 2,
    };
    home.write(vec![put("b", "replaced", 2), delete]).await;
    assert!(home.files_contain("canary"));
    let running = home.open();
    assert!(matches!(
        compact(home.options(), &mut |_, _| ()),
        Err(CompactError::Open(OpenError::Locked { .. }))
    ));
    drop(running);

    let interrupted =
        catch_unwind(AssertUnwindSafe(|| compact(home.options(), &mut |_, _| panic!("interrupted"))));
    let draft = home.dir.path().join("store.redb.new");
    assert!(interrupted.is_err() && draft.exists());
    assert_eq!(home.values().await, ["kept", "replaced"]);
    assert!(!draft.exists());

    let mut reported = Vec::new();
    let compacted = compact(home.options(), &mut |copied, total| reported.push((copied, total))).unwrap();
    assert_eq!((compacted.rows, reported), (2, vec![(2, 2)]));
    assert!(home.files_contain("kept") && !home.files_contain("canary"));
    // The timestamps have survived, and the log works again.
    home.write(vec![put("a", "older", 4), put("c", "new", 1)]).await;
    assert_eq!(home.values().await, ["kept", "replaced", "new"]);
}

#[tokio::test]
async fn a_rewrite_keeps_the_changes_that_arrive_before_and_behind_its_position() {
    let home = TempStore::new();
    let key = |number: usize| format!("{number:03}");
    home.write((0..30).map(|number| put(&key(number), "canary", 1)).collect()).await;
    let store = home.open();
    let mut expected = vec!["first".to_owned(); 30];
    store.write(Batch { mutations: (0..30).map(|n| put(&key(n), "first", 2)).collect() }).await.unwrap();
    let rewriting = store.clone();
    let rewriter = std::thread::Builder::new().spawn(move || rewriting.rewrite()).unwrap();
    // Long values end laps, so that flushes alternate with the copy.
    for round in (3..10_000).take_while(|_| !rewriter.is_finished()) {
        let number = round * 7 % 30;
        expected[number] = format!("{round}{}", " ".repeat(300_000));
        let mutations = vec![put(&key(number), &expected[number], i64::try_from(round).unwrap())];
        store.write(Batch { mutations }).await.unwrap();
    }
    rewriter.join().unwrap().unwrap();
    assert!(!home.files_contain("canary"));
    drop(store);
    assert!(home.values().await == expected);
}

#[tokio::test]
async fn a_rewrite_that_would_fill_the_disk_does_not_begin() {
    let disk = Disk::new();
    let store = open_at(Box::new(disk.clone()), super::powercut::options()).unwrap();
    disk.set_capacity(Some(usize::try_from(disk.database_bytes().unwrap()).unwrap() * 3 / 2));
    assert!(matches!(store.rewrite(), Err(RewriteError::NoSpace(_))));
    store.write(Batch { mutations: vec![put("a", "kept", 1)] }).await.unwrap();
    disk.set_capacity(None);
    store.rewrite().unwrap();
    assert_eq!(reading::partition(&*store, Table::Contacts, PARTITION, Bytes::new()).await.unwrap().len(), 1);
}

#[tokio::test]
async fn a_failed_sync_of_the_draft_ends_only_the_rewrite() {
    let (disk, deaths) = (Disk::new(), Arc::new(AtomicUsize::new(0)));
    let mut options = super::powercut::options();
    let counted = deaths.clone();
    options.on_fatal = Arc::new(move |_| _ = counted.fetch_add(1, Ordering::SeqCst));
    let store = open_at(Box::new(disk.clone()), options).unwrap();
    disk.fail_draft_syncs(true);
    assert!(store.rewrite().is_err());
    store.write(Batch { mutations: vec![put("a", "kept", 1)] }).await.unwrap();
    disk.fail_draft_syncs(false);
    store.rewrite().unwrap();
    assert_eq!(reading::partition(&*store, Table::Contacts, PARTITION, Bytes::new()).await.unwrap().len(), 1);
    assert_eq!(deaths.load(Ordering::SeqCst), 0);
}
