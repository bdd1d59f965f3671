//! The buckets of busy record lists, on the Cassandra adapter.

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::SystemRuntime;
use holdfast_store::journal::record::{index_key, index_partition, put_index_row};
use holdfast_store::monthly::{self, BUCKET_SPAN_MS, BUSY_WRITES_PER_DAY, ListWriter};
use holdfast_store::rows::contract::whole_partition;
use holdfast_store::rows::{Batch, Rows, Slice, Table};

use crate::{contact_points, keyspace};

/// 2026-02-02T02:45:00Z, the start of a quarter hour.
const START: Time = Time(1_770_000_300_000);
const MONTH: &str = "2026-02";
const ID: JournalId = JournalId::Session(SessionId([7; 16]));

/// A month's keys starting at `from`, read in pages of `limit`.
async fn keys(rows: &dyn Rows, month: &Bytes, from: Bytes, limit: usize) -> Vec<Bytes> {
    let mut found = Vec::new();
    let mut next = Some(from);
    while let Some(from) = next {
        let slice = Slice { from, limit, ..whole_partition(Table::RecordIndex, month) };
        let page = monthly::read(rows, slice).await.expect("the read should succeed");
        found.extend(page.rows.into_iter().map(|row| row.clustering));
        next = page.next_key;
    }
    found
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_list_that_became_busy_is_read_in_order_and_its_entries_can_be_deleted() {
    let Some(points) = contact_points() else { return };
    let options = keyspace::shared_keyspace(points).await;
    let runtime = SystemRuntime::start();
    let list = format!("{:032x}", runtime.random());
    let store = Cassandra::open(runtime, options, no_check());
    store.wait_until_available().await;
    let writer = ListWriter::default();
    let month = index_partition(&list, MONTH);
    let entry = |at: &Time| put_index_row(&list, MONTH, *at, &ID, 1);

    // Three entries in each of 20 quarter hours. The first 20 entries go to the month's partition and the
    // last 45 to buckets, so five are in both.
    let times: Vec<Time> = (0..60).map(|third| START.plus(third * BUCKET_SPAN_MS / 3)).collect();
    let quiet = writer.route_to_buckets(times[..20].iter().map(entry));
    writer.route_to_buckets(vec![entry(&START); BUSY_WRITES_PER_DAY as usize]);
    for mutations in [quiet, writer.route_to_buckets(times[15..].iter().map(entry))] {
        store.write(Batch { mutations }).await.expect("the write should succeed");
    }
    let stored =
        store.read(whole_partition(Table::RecordIndex, &month)).await.expect("the read should succeed");
    assert_eq!(stored.rows.len(), 20 + 15, "the early entries, and one pointer for each bucket");

    let mut expected: Vec<Bytes> = times.iter().rev().map(|at| index_key(*at, &ID)).collect();
    for (skipped, limit) in [(0, 500), (0, 7), (31, 2)] {
        let from = if skipped == 0 { Bytes::new() } else { expected[skipped].clone() };
        assert_eq!(keys(&*store, &month, from, limit).await, expected[skipped..], "pages of {limit}");
    }

    // One entry is only in the month, one in both places, and one only in its bucket.
    for key in [3, 17, 40].map(|number| index_key(times[number], &ID)) {
        expected.retain(|kept| *kept != key);
        let mutations =
            monthly::deletes(&*store, month.clone(), None, key, 2).await.expect("the lookups should succeed");
        store.write(Batch { mutations }).await.expect("the deletes should succeed");
    }
    assert_eq!(keys(&*store, &month, Bytes::new(), 7).await, expected);
}
