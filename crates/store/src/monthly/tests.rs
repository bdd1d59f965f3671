//! Tests of monthly lists and their quarter-hour buckets, using the embedded store.

use std::collections::BTreeSet;
use std::sync::Arc;

use holdfast_base::types::{JournalId, SessionId, Time};

use super::*;
use crate::journal::record::{self, index_key, index_partition};
use crate::rows::Batch;
use crate::rows::embedded::disk::Disk;
use crate::rows::embedded::{Embedded, Options, open_at};

/// 2026-02-02T02:45:00Z, the start of a quarter hour.
const START: Time = Time(1_770_000_300_000);
const MONTH: &str = "2026-02";
const ID: JournalId = JournalId::Session(SessionId([7; 16]));

fn store() -> Arc<Embedded> {
    let options = Options { reserve_bytes: 0, on_fatal: Arc::new(|_| ()), ..Options::new("unused") };
    open_at(Box::new(Disk::new()), options).unwrap()
}

fn entry(list: &str, at: Time) -> Mutation {
    record::put_index_row(list, MONTH, at, &ID, 1)
}

/// A writer for which the list `all` is busy.
fn busy_writer() -> ListWriter {
    let writer = ListWriter::default();
    let entries = vec![entry("all", START); BUSY_WRITES_PER_DAY as usize];
    assert_eq!(writer.route_to_buckets(entries.clone()), entries);
    writer
}

/// The keys of the list `all` in a range, read in pages.
async fn listed_keys(rows: &dyn Rows, from: Bytes, to: Option<Bytes>, limit: usize) -> Vec<Bytes> {
    let mut found = Vec::new();
    let mut next = Some(from);
    while let Some(from) = next {
        let table = Table::RecordIndex;
        let partition = index_partition("all", MONTH);
        let to = to.clone();
        let slice = Slice { table, partition, from, to, limit, bytes_max: usize::MAX, reverse: false };
        let page = read(rows, slice).await.unwrap();
        assert!(page.rows.len() <= limit);
        found.extend(page.rows.into_iter().map(|row| row.clustering));
        next = page.next_key;
    }
    found
}

#[test]
fn the_keys_of_a_pointer_and_its_bucket_never_change() {
    let placed = busy_writer().route_to_buckets([entry("all", START.plus(5))]);
    let keys: Vec<(&[u8], &[u8])> = placed
        .iter()
        .filter_map(|mutation| match mutation {
            Mutation::Put { partition, clustering, .. } => Some((&partition[..], &clustering[..])),
            Mutation::Delete { .. } | Mutation::DeletePartition { .. } => None,
        })
        .collect();
    let pointer = b"\xff\xff\xfe\x63\xe3\xb5\x0c\x80";
    let bucket = [&b"all\x002026-02\x00"[..], pointer].concat();
    let key = index_key(START.plus(5), &ID);
    assert_eq!(keys, [(&b"all\x002026-02"[..], &pointer[..]), (&bucket[..], &key[..])]);
}

#[test]
fn a_busy_list_is_detected_among_many_rare_ones_which_get_no_pointers() {
    let writer = ListWriter::default();
    let mut is_busy = false;
    for number in 0..3 * TRACKED_LISTS_MAX {
        assert_eq!(writer.route_to_buckets([entry(&format!("contact#{number}"), START)]).len(), 1);
        is_busy = writer.route_to_buckets([entry("all", START)]).len() == 2;
    }
    assert!(is_busy);
}

#[test]
fn a_list_that_is_quiet_on_every_day_gets_no_buckets() {
    let writer = ListWriter::default();
    for day in 0..4 {
        let entries = vec![entry("all", START.plus(day * 96 * BUCKET_SPAN_MS)); BUSY_WRITES_PER_DAY as usize];
        assert_eq!(writer.route_to_buckets(entries.clone()), entries);
    }
}

#[tokio::test]
async fn any_range_is_read_in_order_wherever_its_entries_are() {
    let rows = store();
    let writer = busy_writer();
    let mut mutations = Vec::new();
    let mut all = BTreeSet::new();
    let times = (0..40).flat_map(|quarter| {
        [0, 1, 9, BUCKET_SPAN_MS - 1].map(|ms| START.plus(quarter * BUCKET_SPAN_MS + ms))
    });
    for (at, number) in times.zip(0_u32..) {
        // Write each entry to the month's partition, to a bucket, or to both. The last quarter hours have no
        // bucket.
        let in_month = number % 3 != 0 || number >= 140;
        let in_bucket = number % 3 != 1 && number < 140;
        mutations.extend(in_month.then(|| entry("all", at)));
        mutations.extend(writer.route_to_buckets(in_bucket.then(|| entry("all", at))));
        all.insert(index_key(at, &ID));
    }
    rows.write(Batch { mutations }).await.unwrap();
    let at = |millis: u64| Bytes::copy_from_slice(&(!START.plus(millis).0).to_be_bytes());
    let starts =
        [Bytes::new(), Bytes::from_static(&[0xff]), at(30 * BUCKET_SPAN_MS), at(30 * BUCKET_SPAN_MS - 1)];
    for from in starts.into_iter().chain([key_after(&index_key(START.plus(20 * BUCKET_SPAN_MS + 9), &ID))]) {
        for to in
            [None, Some(at(BUCKET_SPAN_MS - 1)), Some(at(BUCKET_SPAN_MS + 5)), Some(at(35 * BUCKET_SPAN_MS))]
        {
            let is_wanted = |key: &&Bytes| **key >= from && to.as_ref().is_none_or(|to| *key < to);
            let expected: Vec<Bytes> = all.iter().filter(is_wanted).cloned().collect();
            for limit in [1, 7, 500] {
                let found = listed_keys(&*rows, from.clone(), to.clone(), limit).await;
                assert_eq!(found, expected, "from {from:?} to {to:?} in pages of {limit}");
            }
        }
    }
}

#[tokio::test]
async fn a_busy_month_gets_tombstones_only_for_the_entries_that_it_holds() {
    let (rows, (month, clear)) = (store(), (index_partition("all", MONTH), index_partition("clear", MONTH)));
    let bucketed = START;
    let both = START.plus(1);
    let quiet = START.plus(BUCKET_SPAN_MS);
    let mut mutations = busy_writer().route_to_buckets([entry("all", bucketed), entry("all", both)]);
    mutations.extend([entry("all", both), entry("all", quiet)]);
    rows.write(Batch { mutations }).await.unwrap();
    for (at, count, left) in [(bucketed, 1, 2), (both, 2, 1), (quiet, 2, 0)] {
        let mutations =
            deletes(&*rows, month.clone(), Some(clear.clone()), index_key(at, &ID), 2).await.unwrap();
        assert_eq!(mutations.len(), count);
        rows.write(Batch { mutations }).await.unwrap();
        assert_eq!(listed_keys(&*rows, Bytes::new(), None, 1).await.len(), left);
    }
}

#[tokio::test]
async fn a_clear_text_list_gets_a_tombstone_only_if_it_has_the_entry() {
    let rows = store();
    let clear = index_partition("clear", MONTH);
    rows.write(Batch { mutations: vec![entry("clear", START)] }).await.unwrap();
    for at in [START, START.plus(1)] {
        let mutations =
            deletes(&*rows, index_partition("hashed", MONTH), Some(clear.clone()), index_key(at, &ID), 2)
                .await
                .unwrap();
        let is_clear =
            |it: &Mutation| matches!(it, Mutation::Delete { partition, .. } if *partition == clear);
        assert_eq!(mutations.iter().any(is_clear), at == START);
    }
}

#[test]
fn a_lasting_delete_covers_the_entry_wherever_it_is_written_next() {
    let deletes = super::deletes_in_both_partitions(index_partition("all", MONTH), &index_key(START, &ID), 2);
    for writer in [busy_writer(), ListWriter::default()] {
        let Some(Mutation::Put { table, partition, clustering, .. }) =
            writer.route_to_buckets([entry("all", START)]).pop()
        else {
            panic!("the last mutation should be the entry's put")
        };
        assert!(deletes.contains(&Mutation::Delete { table, partition, clustering, timestamp: 2 }));
    }
}
