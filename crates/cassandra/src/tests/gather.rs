//! Tests of `RowCollector`: how it applies a slice's limits, and where it resumes after a range is rejected.

use bytes::Bytes;
use holdfast_base::limits::{CASSANDRA_PAGE_BYTES, CASSANDRA_PAGE_ROWS};
use holdfast_store::rows::contract::{row, whole_partition};
use holdfast_store::rows::{Slice, Table};

use crate::read::RowCollector;

fn slice() -> Slice {
    whole_partition(Table::Journal, &Bytes::from_static(b"p"))
}

#[test]
fn an_extra_row_shows_that_more_follow() {
    let mut collector = RowCollector::new(&Slice { limit: 2, ..slice() });
    assert_eq!(collector.page_size(), 3, "the page size should be the limit plus one");
    collector.push(row(b"1", b"v"));
    collector.push(row(b"2", b"v"));
    assert!(!collector.is_full, "rows up to the limit fit");
    collector.push(row(b"3", b"v"));
    assert!(collector.is_full && collector.rows.len() == 2, "a row beyond the limit is dropped");
}

#[test]
fn a_record_of_two_parts_takes_one_request() {
    assert_eq!(RowCollector::new(&Slice { table: Table::Records, ..slice() }).page_size(), 3);
}

#[test]
fn pages_follow_the_size_of_the_rows() {
    let mut collector = RowCollector::new(&slice());
    assert_eq!(collector.page_size(), 1_025, "1,024 rows of 1 KiB, plus one extra row");
    collector.push(row(b"1", &vec![0; CASSANDRA_PAGE_BYTES]));
    assert_eq!(collector.page_size(), 2, "large rows come in small pages");
    let small = RowCollector::new(&Slice { bytes_max: 10, ..slice() });
    assert_eq!(small.page_size(), 2, "a small byte limit gives a small page");
    let mut tiny = RowCollector::new(&slice());
    tiny.push(row(b"1", b""));
    assert_eq!(
        tiny.page_size(),
        i32::try_from(CASSANDRA_PAGE_ROWS).expect("the limit fits in i32"),
        "the page size is capped"
    );
}

#[test]
fn the_unread_part_starts_after_the_last_row() {
    let range = Slice { from: Bytes::from_static(b"b"), to: Some(Bytes::from_static(b"d")), ..slice() };
    let mut collector = RowCollector::new(&range);
    assert_eq!(collector.unread_range(&range), (range.from.clone(), range.to.clone()), "nothing was read");
    collector.push(row(b"a", b"of an earlier range"));
    assert_eq!(
        collector.unread_range(&range),
        (range.from.clone(), range.to.clone()),
        "rows of an earlier range are ignored"
    );
    collector.push(row(b"c", b""));
    assert_eq!(collector.unread_range(&range), (Bytes::from_static(b"c\0"), range.to.clone()), "forward");
    let back = Slice { reverse: true, ..range.clone() };
    let mut collector = RowCollector::new(&back);
    collector.push(row(b"c", b""));
    assert_eq!(
        collector.unread_range(&back),
        (range.from.clone(), Some(Bytes::from_static(b"c"))),
        "backward"
    );
}
