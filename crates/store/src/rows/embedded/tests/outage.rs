//! Disk errors: the store recovers from a full disk without losing writes, and exits after a failed sync.

use std::sync::atomic::AtomicUsize;

use super::disk::Disk;
use super::powercut::options;
use super::*;
use crate::rows::contract::put;
use crate::rows::{Batch, Rows, Table, WriteError, WriteRejection};

fn batch(i: u16) -> Batch {
    let value = vec![7; 4_000];
    Batch { mutations: vec![put(Table::Journal, &b"p".to_vec().into(), &i.to_be_bytes(), &value)] }
}

#[tokio::test]
async fn a_write_that_finds_no_space_is_stored_when_space_returns() {
    let disk = Disk::new();
    let store = open_at(Box::new(disk.clone()), options()).unwrap();
    disk.set_capacity(Some(1 << 20));
    let writes: Vec<_> = (0..600).map(|i| store.write(batch(i))).collect();
    while store.stats().outages.load(Ordering::Relaxed) == 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(store.input_rejection(), Some(WriteRejection::Full));
    disk.set_capacity(None);
    for write in writes {
        assert_eq!(write.await, Ok(()));
    }
    assert_eq!(fixture(&store).rows_of(Table::Journal, &b"p".to_vec().into()).await.len(), 600);
    while store.input_rejection().is_some() {
        tokio::task::yield_now().await;
    }
    assert!(store.stats().reopens.load(Ordering::Relaxed) > 0);
}

#[tokio::test]
async fn a_failed_sync_ends_the_process() {
    let disk = Disk::new();
    let deaths = Arc::new(AtomicUsize::new(0));
    let count = deaths.clone();
    let die: super::super::FatalHandler = Arc::new(move |_| {
        count.fetch_add(1, Ordering::Relaxed);
    });
    let store = open_at(Box::new(disk.clone()), Options { on_fatal: die, ..options() }).unwrap();
    // The write is the first access, its sync the second.
    disk.die_after(2);
    let write = store.write(batch(1));
    while deaths.load(Ordering::Relaxed) == 0 {
        tokio::task::yield_now().await;
    }
    store.close();
    assert!(matches!(write.await, Err(WriteError::Unknown(_))));
}
