//! Checks that confirmed writes are immediately visible, also with many concurrent clients.

use bytes::Bytes;
use futures_util::future::join_all;

use super::{Fixture, put, row};
use crate::rows::Table;

const ROWS_PER_WRITER: u16 = 20;
const WRITERS: u16 = 100;
const PARTITION_ROW_COUNTS: [u16; 7] = [0, 1, 7, 63, 64, 65, 300];

/// A read that begins after a write's success finds the row.
pub async fn read_your_writes(fixture: &Fixture) {
    let partition = fixture.partition("own");
    for i in 0..50_u16 {
        let key = i.to_be_bytes();
        let value = format!("value {i}");
        fixture.write(vec![put(Table::Journal, &partition, &key, value.as_bytes())]).await;
        let rows = fixture.rows_of(Table::Journal, &partition).await;
        assert_eq!(
            rows.last(),
            Some(&row(&key, value.as_bytes())),
            "a read returns the row that was just stored"
        );
    }
}

/// Concurrent writers to a few partitions each read their own writes, and no row is lost.
pub async fn many_writers(fixture: &Fixture) {
    join_all((0..WRITERS).map(|writer| write_and_read(fixture, writer))).await;
    let mut total = 0;
    for i in 0..10 {
        total += fixture.rows_of(Table::Journal, &numbered_partition(fixture, i)).await.len();
    }
    assert_eq!(total, usize::from(ROWS_PER_WRITER * WRITERS), "every writer's rows are stored");
}

/// Concurrent readers of small and large partitions each get exactly their own rows, in order.
pub async fn many_readers(fixture: &Fixture) {
    let name = |rows: u16| fixture.partition(&format!("readers {rows}"));
    for rows in PARTITION_ROW_COUNTS {
        let puts = (0..rows).map(|i| put(Table::Journal, &name(rows), &i.to_be_bytes(), &rows.to_be_bytes()));
        fixture.write(puts.collect()).await;
    }
    let readers = (0..WRITERS).map(|reader| async move {
        let rows = PARTITION_ROW_COUNTS[usize::from(reader) % PARTITION_ROW_COUNTS.len()];
        let found = fixture.rows_of(Table::Journal, &name(rows)).await;
        let expected = (0..rows).map(|i| row(&i.to_be_bytes(), &rows.to_be_bytes()));
        assert_eq!(found, expected.collect::<Vec<_>>(), "reader {reader} of {rows} rows");
    });
    join_all(readers).await;
}

async fn write_and_read(fixture: &Fixture, writer: u16) {
    let partition = numbered_partition(fixture, writer % 10);
    for i in 0..ROWS_PER_WRITER {
        let key = [writer.to_be_bytes(), i.to_be_bytes()].concat();
        fixture.write(vec![put(Table::Journal, &partition, &key, &key)]).await;
        let rows = fixture.rows_of(Table::Journal, &partition).await;
        let found = rows.iter().filter(|row| row.clustering.starts_with(&writer.to_be_bytes())).count();
        assert_eq!(found, usize::from(i) + 1, "writer {writer} should read back all of its rows");
    }
}

fn numbered_partition(fixture: &Fixture, number: u16) -> Bytes {
    fixture.partition(&format!("many {number}"))
}
