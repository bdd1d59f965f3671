//! Checks of range reads (order, bounds, limits, direction and sizes) and of partition deletes.

use bytes::Bytes;

use super::{Fixture, delete_at, put, row, whole_partition};
use crate::rows::{Batch, Mutation, Row, Slice, Table};

/// The largest tested value, which is the size of a record part.
const BIG_VALUE_BYTES: usize = 1 << 20;

/// Rows are sorted by the bytes of their clustering keys, regardless of write order.
pub async fn order(fixture: &Fixture) {
    let partition = fixture.partition("order");
    let keys: [&[u8]; 7] = [b"b", b"", b"\xff\xff", b"a", b"\x00", b"ab", b"\xff"];
    for key in keys {
        fixture.write(vec![put(Table::Journal, &partition, key, key)]).await;
    }
    let mut sorted = keys;
    sorted.sort_unstable();
    let expected: Vec<Row> = sorted.iter().map(|key| row(key, key)).collect();
    assert_eq!(
        fixture.rows_of(Table::Journal, &partition).await,
        expected,
        "rows are sorted by their key bytes"
    );
}

/// `from` is inclusive, `to` is exclusive, and both may name keys that are not there.
pub async fn bounds(fixture: &Fixture) {
    let partition = fixture.partition("bounds");
    fill(fixture, &partition, 10).await;
    let cases: [(u8, Option<u8>, std::ops::Range<u8>); 6] = [
        (0, None, 0..10),
        (3, None, 3..10),
        (3, Some(7), 3..7),
        (3, Some(3), 3..3),
        (7, Some(3), 0..0),
        (9, Some(200), 9..10),
    ];
    for (from, to, expected) in cases {
        for reverse in [false, true] {
            let from = Bytes::from(vec![from]);
            let to = to.map(|to| Bytes::from(vec![to]));
            let page = fixture
                .read(Slice { from, to, reverse, ..whole_partition(Table::Journal, &partition) })
                .await;
            let mut keys: Vec<u8> = expected.clone().collect();
            if reverse {
                keys.reverse();
            }
            assert_eq!(keys_of(&page.rows), keys, "the slice {expected:?}, reverse {reverse}");
            assert!(!page.has_more, "`more` should be false for {expected:?}");
        }
    }
}

/// A row or byte limit ends the page and sets `more`, but at least one row is returned.
pub async fn limits(fixture: &Fixture) {
    let partition = fixture.partition("limits");
    fill(fixture, &partition, 10).await;
    // Each row has one byte of key and one of value.
    let cases: [(usize, usize, u8, bool); 6] = [
        (4, 1_000, 4, true),
        (10, 1_000, 10, false),
        (11, 1_000, 10, false),
        (100, 1, 1, true),
        (100, 7, 3, true),
        (100, 20, 10, false),
    ];
    for (limit, bytes, count, more) in cases {
        let page = fixture
            .read(Slice { limit, bytes_max: bytes, ..whole_partition(Table::Journal, &partition) })
            .await;
        assert_eq!(keys_of(&page.rows), (0..count).collect::<Vec<_>>(), "limit {limit}, bytes {bytes}");
        assert_eq!(page.has_more, more, "wrong `more` flag with limit {limit}, bytes {bytes}");
    }
}

/// A reverse read starts at the largest key, and applies the limit in that order.
pub async fn reverse(fixture: &Fixture) {
    let partition = fixture.partition("reverse");
    fill(fixture, &partition, 10).await;
    let page =
        fixture.read(Slice { limit: 3, reverse: true, ..whole_partition(Table::Journal, &partition) }).await;
    assert_eq!((keys_of(&page.rows), page.has_more), (vec![9, 8, 7], true), "the last three rows");
    let to = Some(Bytes::from_static(&[2]));
    let page = fixture
        .read(Slice { limit: 3, to, reverse: true, ..whole_partition(Table::Journal, &partition) })
        .await;
    assert_eq!(
        (keys_of(&page.rows), page.has_more),
        (vec![1, 0], false),
        "keys below 2, in descending order"
    );
}

/// Empty clustering keys and empty values are valid.
pub async fn empty_keys(fixture: &Fixture) {
    let partition = fixture.partition("empty");
    for table in Table::ALL {
        if table == Table::Fences || table == Table::Cluster {
            continue;
        }
        fixture.write(vec![put(table, &partition, b"", b""), put(table, &partition, b"k", b"")]).await;
        let rows = fixture.rows_of(table, &partition).await;
        assert_eq!(rows, [row(b"", b""), row(b"k", b"")], "empty keys and values in {table:?}");
    }
    assert_eq!(
        fixture.rows_of(Table::Journal, &fixture.partition("nobody")).await,
        [],
        "a missing partition has no rows"
    );
}

/// Partitions and tables are isolated, even if their concatenated keys are equal.
pub async fn partitions_are_isolated(fixture: &Fixture) {
    let short = fixture.partition("apart");
    let long = fixture.partition("apart2");
    fixture
        .write(vec![
            put(Table::Journal, &short, b"2x", b"short"),
            put(Table::Journal, &long, b"x", b"long"),
            put(Table::Heads, &short, b"2x", b"head"),
        ])
        .await;
    assert_eq!(fixture.rows_of(Table::Journal, &short).await, [row(b"2x", b"short")], "the shorter key");
    assert_eq!(fixture.rows_of(Table::Journal, &long).await, [row(b"x", b"long")], "the longer key");
    assert_eq!(fixture.rows_of(Table::Heads, &short).await, [row(b"2x", b"head")], "the other table");
}

/// A value of 1 MiB round-trips, and is returned even if it exceeds the byte limit.
pub async fn big_values(fixture: &Fixture) {
    let partition = fixture.partition("big");
    let value: Vec<u8> =
        (0..BIG_VALUE_BYTES).map(|i| u8::try_from(i % 251).expect("the value is below 251")).collect();
    fixture.write(vec![put(Table::Records, &partition, b"1", &value)]).await;
    fixture.write(vec![put(Table::Records, &partition, b"2", &value)]).await;
    let page = fixture.read(Slice { bytes_max: 1_000, ..whole_partition(Table::Records, &partition) }).await;
    assert!(page.rows == [row(b"1", &value)] && page.has_more, "the page holds only the first large row");
    let rows = fixture.rows_of(Table::Records, &partition).await;
    assert!(rows == [row(b"1", &value), row(b"2", &value)], "both large rows should be read back unchanged");
}

/// A partition delete removes all its rows, affects no other partition, and is idempotent.
pub async fn partition_delete(fixture: &Fixture) {
    let gone = fixture.partition("delete");
    let kept = fixture.partition("delete-not");
    for chunk in 0_u16..6 {
        let puts = (0..1_000).map(|i| put(Table::Journal, &gone, &(chunk * 1_000 + i).to_be_bytes(), b"row"));
        fixture.write(puts.collect()).await;
    }
    fixture.write(vec![put(Table::Journal, &kept, b"k", b"kept")]).await;
    fixture.write(vec![put(Table::Heads, &gone, b"k", b"head")]).await;
    for _ in 0..2 {
        let mutations = vec![Mutation::DeletePartition { table: Table::Journal, partition: gone.clone() }];
        let stored = fixture.rows.write(Batch { mutations }).await;
        assert_eq!(stored, Ok(()), "a partition delete is idempotent");
        assert_eq!(fixture.rows_of(Table::Journal, &gone).await, [], "a deleted partition is empty");
    }
    assert_eq!(
        fixture.rows_of(Table::Journal, &kept).await,
        [row(b"k", b"kept")],
        "other partitions are unaffected"
    );
    assert_eq!(
        fixture.rows_of(Table::Heads, &gone).await,
        [row(b"k", b"head")],
        "other tables are unaffected"
    );
    fixture
        .write(vec![delete_at(Table::Heads, &gone, b"k", 2), delete_at(Table::Heads, &gone, b"no", 2)])
        .await;
    assert_eq!(fixture.rows_of(Table::Heads, &gone).await, [], "row deletes succeed even if a row is absent");
}

async fn fill(fixture: &Fixture, partition: &Bytes, count: u8) {
    let puts = (0..count).map(|i| put(Table::Journal, partition, &[i], b"v"));
    fixture.write(puts.collect()).await;
}

fn keys_of(rows: &[Row]) -> Vec<u8> {
    rows.iter().map(|row| row.clustering[0]).collect()
}
