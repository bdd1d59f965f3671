//! Breaks connections repeatedly under many writers. Every write is eventually stored once, and a rejected
//! write is never stored.

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{join, join_all};
use holdfast::store::rows::contract::put;
use holdfast::store::rows::{Table, WriteError};

use super::fixture::{Fixture, in_time, write};

const WRITERS: u8 = 16;
const ROWS: u8 = 40;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_disconnects_lose_no_writes() {
    let Some(fixture) = Fixture::new().await else { return };
    let (done, mut over) = tokio::sync::watch::channel(false);
    let writing = async {
        let keys = (0..WRITERS).map(|writer| fixture.key(&format!("storm/{writer}"))).collect::<Vec<_>>();
        let repeats = in_time("all writers", join_all(keys.iter().map(|key| writer(&fixture, key)))).await;
        done.send_replace(true);
        (keys, repeats.into_iter().sum::<usize>())
    };
    let breaking = async {
        let mut storms = 0;
        while tokio::time::timeout(Duration::from_millis(80), over.wait_for(|over| *over)).await.is_err() {
            fixture.proxies.iter().for_each(crate::proxy::Proxy::cut);
            storms += 1;
            if storms == 12 {
                break;
            }
        }
        storms
    };
    let ((keys, repeats), storms) = join(writing, breaking).await;
    eprintln!("{repeats} retries after {storms} rounds of disconnects");
    assert!(repeats > 0, "the broken connections should cause retries");
    for key in keys {
        let rows = fixture.rows(Table::Journal, &key).await;
        let expected = (0..ROWS).map(|row| Bytes::from(vec![row])).collect::<Vec<_>>();
        let found = rows.into_iter().map(|row| row.clustering).collect::<Vec<_>>();
        assert_eq!(found, expected, "every row is stored exactly once");
    }
}

/// Writes rows sequentially, retrying each until it is stored. Returns the number of retries.
async fn writer(fixture: &Fixture, partition: &Bytes) -> usize {
    let mut repeats = 0;
    for row in 0..ROWS {
        let row = [put(Table::Journal, partition, &[row], b"row")];
        loop {
            match write(&fixture.store, &row).await {
                Ok(()) => break,
                Err(WriteError::Unknown(_) | WriteError::Refused(_)) => repeats += 1,
            }
        }
    }
    repeats
}
