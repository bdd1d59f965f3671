//! Compaction, on real files.

use std::panic::{AssertUnwindSafe, catch_unwind};

use bytes::Bytes;

use super::TempStore;
use crate::store::reading;
use crate::store::rows::embedded::{CompactError, OpenError, compact};
use crate::store::rows::{Batch, Mutation, Rows, Table};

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
    fn has_bytes(&self, text: &str) -> bool {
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
    assert!(home.has_bytes("canary"));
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
    assert!(home.has_bytes("kept") && !home.has_bytes("canary"));
    // The timestamps have survived, and the log works again.
    home.write(vec![put("a", "older", 4), put("c", "new", 1)]).await;
    assert_eq!(home.values().await, ["kept", "replaced", "new"]);
}
