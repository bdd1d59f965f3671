//! The order of writes when a record already exists.

use std::sync::Arc;

use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_runtime::SystemRuntime;
use holdfast_store::journal::record::{RecordHead, delete_journal};
use holdfast_store::journal::{Epoch, lists};
use holdfast_store::rows::doubles::FaultyRows;
use holdfast_store::rows::embedded::{Options, open};
use holdfast_store::rows::{Batch, Mutation, Rows};

use super::{Archiver, Listing, RecordSource};

const ID: JournalId = JournalId::Session(SessionId([7; 16]));

fn record_head() -> RecordHead {
    RecordHead { part_count: 1, last_seq: Seq(3), state: b"state".to_vec() }
}

/// Runs the archiver on a store that already has the rows in `before`, and returns the archiver's writes.
async fn run_archiver(before: Vec<Mutation>, record: RecordSource) -> Vec<Mutation> {
    let folder = tempfile::tempdir().expect("a folder for the store");
    let inner = open(Options { reserve_bytes: 0, ..Options::new(folder.path()) }).expect("a new store");
    if !before.is_empty() {
        assert_eq!(inner.write(Batch { mutations: before }).await, Ok(()));
    }
    let rows = Arc::new(FaultyRows::new(inner));
    let place = lists::ListPosition { epoch: Epoch::new(1, 1), counter: 1 };
    let archiver = Archiver {
        rows: rows.clone(),
        runtime: SystemRuntime::start(),
        status: Default::default(),
        shard: 0,
        id: ID,
        chain: vec![(Epoch::new(1, 1), Seq(3))],
        last_seq: Seq(3),
        record,
        listing: Listing::default(),
        list_deletes: vec![lists::unlist(0, &ID, place, 2)],
    };
    archiver.run().await;
    rows.written()
}

/// The expected writes, in order: the record's unchanged head (part 0), the deletes of the journal's rows,
/// and the delete of its active-list row.
fn expected_writes() -> Vec<Mutation> {
    let (segments, heads) = delete_journal(&ID, Seq(3));
    let place = lists::ListPosition { epoch: Epoch::new(1, 1), counter: 1 };
    let mut order = vec![record_head().put(&ID)];
    order.extend(segments);
    order.extend([heads, lists::unlist(0, &ID, place, 2)]);
    order
}

#[tokio::test]
async fn a_record_that_was_found_is_stored_again_before_anything_is_deleted() {
    // The record's writer may have failed after reaching only one replica, and a read of the other two would
    // then find nothing.
    let written =
        run_archiver(vec![record_head().put(&ID)], RecordSource::Existing(Box::new(record_head()))).await;
    assert_eq!(written, expected_writes());
}

#[tokio::test]
async fn archiving_continues_from_the_record_if_the_journal_is_deleted_concurrently() {
    // A previous owner archived the journal and was evicted. That owner's deletes arrive while the new owner
    // builds the record again.
    let written =
        run_archiver(vec![record_head().put(&ID)], RecordSource::New(b"other".to_vec(), Default::default()))
            .await;
    assert_eq!(written, expected_writes());
}
