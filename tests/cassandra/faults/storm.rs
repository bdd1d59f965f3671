//! Breaks connections repeatedly under many writers. Every write is eventually stored once, and a rejected
//! write is never stored.

use bytes::Bytes;
use futures_util::future::join_all;
use holdfast_store::rows::contract::put;
use holdfast_store::rows::{Table, WriteError};

use super::fixture::{Fixture, within_a_minute, write_once};
use crate::proxy::{Action, Hits, Matcher};

const WRITERS: u8 = 16;
const ROWS: u8 = 40;
const CUTS: usize = 12;
const REQUESTS_BETWEEN_CUTS: usize = 15;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeated_disconnects_lose_no_writes() {
    let Some(fixture) = Fixture::new().await else { return };
    // Requests trigger the cuts, so that they meet writes on a machine of any speed.
    let mut cuts = Vec::new();
    for proxy in &fixture.proxies {
        for (cut, action) in (1..=CUTS).zip([Action::Cut, Action::ForwardThenCut].into_iter().cycle()) {
            cuts.push(proxy.add_rule(
                Matcher::non_system_statements(),
                (cut * REQUESTS_BETWEEN_CUTS, 1),
                action,
            ));
        }
    }
    let keys = (0..WRITERS).map(|writer| fixture.unique_key(&format!("storm/{writer}"))).collect::<Vec<_>>();
    let retries =
        within_a_minute("all writers", join_all(keys.iter().map(|key| write_with_retries(&fixture, key))))
            .await;
    let retries = retries.into_iter().sum::<usize>();
    cuts.iter().for_each(Hits::remove_rule);
    assert!(retries > 0, "the broken connections should cause retries");
    for key in keys {
        let rows = fixture.rows(Table::Journal, &key).await;
        let expected = (0..ROWS).map(|row| Bytes::from(vec![row])).collect::<Vec<_>>();
        let found = rows.into_iter().map(|row| row.clustering).collect::<Vec<_>>();
        assert_eq!(found, expected, "every row is stored exactly once");
    }
}

/// Writes rows sequentially, retrying each until it is stored. Returns the number of retries.
async fn write_with_retries(fixture: &Fixture, partition: &Bytes) -> usize {
    let mut retries = 0;
    for row in 0..ROWS {
        let row = [put(Table::Journal, partition, &[row], b"row")];
        loop {
            match write_once(&fixture.store, &row).await {
                Ok(()) => break,
                Err(WriteError::Unknown(_) | WriteError::Rejected(_)) => retries += 1,
            }
        }
    }
    retries
}
