//! Tests of opening and closing the store, and of the errors that operators may see.

use super::*;
use crate::rows::contract::{put, row};
use crate::rows::embedded::OpenError;
use crate::rows::{Batch, FenceKey, FenceState, Mutation, Rows, Table, WriteError, WriteRejection};

#[tokio::test]
async fn stored_rows_survive_a_close() {
    let home = TempStore::new();
    let partition = b"p".to_vec().into();
    let store = home.open();
    fixture(&store).write(vec![put(Table::Journal, &partition, b"k", b"v")]).await;
    store.fence(FenceKey { generation: 3, number: 4 }).await.unwrap();
    store.close();
    drop(store);
    let store = home.open();
    assert_eq!(fixture(&store).rows_of(Table::Journal, &partition).await, [row(b"k", b"v")]);
    assert_eq!(store.check_fence(FenceKey { generation: 3, number: 4 }).await, Ok(FenceState::Fenced));
}

#[tokio::test]
async fn a_close_drains_the_queue_and_rejects_later_writes() {
    let home = TempStore::new();
    let store = home.open();
    let partition = b"p".to_vec().into();
    let batch = |i: u16| Batch { mutations: vec![put(Table::Journal, &partition, &i.to_be_bytes(), b"v")] };
    let waiting: Vec<_> = (0..1_000).map(|i| store.write(batch(i))).collect();
    store.close();
    for answer in waiting {
        assert_eq!(answer.await, Ok(()));
    }
    assert_eq!(store.write(batch(1)).await, Err(WriteError::Rejected(WriteRejection::Closing)));
    drop(store);
    assert_eq!(fixture(&home.open()).rows_of(Table::Journal, &partition).await.len(), 1_000);
}

#[test]
fn a_lock_error_names_the_holding_process() {
    let home = TempStore::new();
    let _first = home.open();
    let error = open(home.options()).unwrap_err();
    assert!(
        matches!(&error, OpenError::Locked { pid, .. } if *pid == std::process::id().to_string()),
        "{error}"
    );
}

#[test]
fn a_damaged_file_is_named_and_kept() {
    for damage in [&b""[..], b"not a store at all", &[7; 100_000]] {
        let home = TempStore::new();
        home.open().close();
        let file = home.dir.path().join("store.redb");
        std::fs::write(&file, damage).unwrap();
        let error = open(home.options()).unwrap_err();
        assert!(matches!(error, OpenError::Damaged { .. }), "{error:?}");
        assert!(error.to_string().contains("restore a backup"), "{error}");
        assert_eq!(std::fs::read(&file).unwrap(), damage, "nothing was overwritten");
    }
}

#[tokio::test]
async fn below_the_reserve_input_is_rejected_but_writes_succeed() {
    let home = TempStore::new();
    let store = open(Options { reserve_bytes: u64::MAX, ..home.options() }).unwrap();
    let batch = Batch { mutations: vec![put(Table::Journal, &b"p".to_vec().into(), b"k", b"v")] };
    assert_eq!(store.write(batch).await, Ok(()));
    assert_eq!(store.input_rejection(), Some(WriteRejection::Full), "the write refreshed the free space");
    let deletes = vec![Mutation::DeletePartition { table: Table::Journal, partition: b"p".to_vec().into() }];
    assert_eq!(store.write(Batch { mutations: deletes }).await, Ok(()));
}
