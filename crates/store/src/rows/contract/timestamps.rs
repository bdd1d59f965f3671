//! Checks of conflict resolution by the caller's write timestamps.

use super::{Fixture, delete_at, put_at, row};
use crate::rows::Table;

/// The higher timestamp wins in either order of arrival, for both puts and deletes.
pub async fn higher_timestamp_wins(fixture: &Fixture) {
    for table in Table::ALL.into_iter().filter(|table| table.is_overwritable() && *table != Table::Cluster) {
        let partition = fixture.partition("larger");
        fixture.write(vec![put_at(table, &partition, b"k", (b"five", 5))]).await;
        fixture.write(vec![put_at(table, &partition, b"k", (b"three", 3))]).await;
        assert_eq!(
            fixture.rows_of(table, &partition).await,
            [row(b"k", b"five")],
            "{table:?}: an older put is ignored"
        );
        fixture.write(vec![delete_at(table, &partition, b"k", 4)]).await;
        assert_eq!(
            fixture.rows_of(table, &partition).await,
            [row(b"k", b"five")],
            "{table:?}: an older delete is ignored"
        );
        fixture.write(vec![put_at(table, &partition, b"k", (b"six", 6))]).await;
        assert_eq!(
            fixture.rows_of(table, &partition).await,
            [row(b"k", b"six")],
            "{table:?}: a newer put wins"
        );
        fixture.write(vec![delete_at(table, &partition, b"k", 7)]).await;
        assert_eq!(fixture.rows_of(table, &partition).await, [], "{table:?}: a newer delete wins");
        fixture.write(vec![put_at(table, &partition, b"k", (b"eight", 8))]).await;
        assert_eq!(
            fixture.rows_of(table, &partition).await,
            [row(b"k", b"eight")],
            "{table:?}: a newer put restores the row"
        );
    }
}

/// At equal timestamps, a delete wins over a put. Of two puts, the larger value wins, unless the store is
/// encrypted.
pub async fn equal_timestamps(fixture: &Fixture) {
    let partition = fixture.partition("equal");
    for values in [[b"aa", b"bb"], [b"bb", b"aa"]] {
        for value in values {
            fixture.write(vec![put_at(Table::ActiveSessions, &partition, values[0], (value, 5))]).await;
        }
    }
    let rows = fixture.rows_of(Table::ActiveSessions, &partition).await;
    let larger = [row(b"aa", b"bb"), row(b"bb", b"bb")];
    assert!(fixture.rows.is_encrypted() || rows == larger, "the larger value wins in either order: {rows:?}");
    fixture.write(vec![delete_at(Table::ActiveSessions, &partition, b"aa", 5)]).await;
    let left = fixture.rows_of(Table::ActiveSessions, &partition).await;
    assert_eq!(left, rows[1..], "a delete of the same timestamp wins");
}

/// Writes are idempotent, also in tables that keep no timestamps.
pub async fn writes_are_idempotent(fixture: &Fixture) {
    let partition = fixture.partition("repeats");
    for table in [Table::Journal, Table::Records, Table::Heads, Table::Wakeups] {
        for _ in 0..3 {
            fixture.write(vec![put_at(table, &partition, b"k", (b"once", 9))]).await;
        }
        assert_eq!(
            fixture.rows_of(table, &partition).await,
            [row(b"k", b"once")],
            "{table:?}: puts should be idempotent"
        );
    }
    for _ in 0..2 {
        fixture.write(vec![delete_at(Table::Wakeups, &partition, b"k", 10)]).await;
        assert_eq!(fixture.rows_of(Table::Wakeups, &partition).await, [], "deletes should be idempotent");
    }
}
