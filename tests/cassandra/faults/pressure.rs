//! Back pressure from frozen servers: memory stays bounded, new input is rejected, the circuit breaker opens,
//! and the store recovers when they resume. One frozen replica of three does not block writes.

use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{join, join_all};
use holdfast_base::limits;
use holdfast_store::rows::contract::put;
use holdfast_store::rows::{Batch, Rows, Table, WriteError, WriteRejection};
use tokio::time::Instant;

use super::fixture::{Fixture, in_time, write};

/// Bytes per write.
const WRITE_BYTES: usize = 64 << 10;

/// Maximum latency while another replica is available. A speculative retry starts within half a second.
const MAX_LATENCY: Duration = Duration::from_millis(1_500);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn frozen_servers_cause_back_pressure_with_bounded_memory() {
    let Some(fixture) = Fixture::new().await else { return };
    let stats = fixture.store.stats();
    // Use many partitions, as a real node does: the append window bounds the backlog of a single one.
    let keys = (0..256).map(|_| fixture.key("frozen")).collect::<Vec<_>>();
    fixture.proxies.iter().for_each(|proxy| proxy.freeze(true));
    let opened = stats.circuit_opened.load(Relaxed);
    let value = vec![7; WRITE_BYTES];
    let large = |row: usize| put(Table::Journal, &keys[row % keys.len()], &row.to_be_bytes(), &value);
    let mut waiting = Vec::new();
    // A caller that checks admission stops at the soft limit.
    while fixture.store.admits().is_none() {
        let mutations = vec![large(waiting.len())];
        waiting.push(fixture.store.write(Batch { mutations }));
        let held = stats.held_bytes.load(Relaxed);
        assert!(held <= limits::CASSANDRA_HELD_BYTES, "{held} bytes are held");
        tokio::task::yield_now().await;
    }
    eprintln!("{} writes of {WRITE_BYTES} bytes were accepted", waiting.len());
    assert_eq!(fixture.store.admits(), Some(WriteRejection::Busy));
    // A caller that skips the admission check is rejected at the hard limit.
    let mut pushed = Vec::new();
    for row in 0..2 * limits::CASSANDRA_HELD_BYTES as usize / WRITE_BYTES {
        let mutations = vec![large(1 << 32 | row)];
        pushed.push(fixture.store.write(Batch { mutations }));
        assert!(stats.held_bytes.load(Relaxed) <= limits::CASSANDRA_HELD_BYTES + WRITE_BYTES as i64 * 2);
    }
    // Poll both sets of writes together. Some writes progress only while their caller polls them, and they
    // block later writes to the same partition.
    let answers = join(join_all(pushed), join_all(waiting));
    let (outcomes, waited) = in_time("failing the writes to frozen servers", answers).await;
    assert!(outcomes.iter().all(Result::is_err), "nothing is stored");
    assert!(
        outcomes.contains(&Err(WriteError::Rejected(WriteRejection::Busy))),
        "writes beyond the hard limit are rejected"
    );
    let unknown = waited.iter().filter(|outcome| matches!(outcome, Err(WriteError::Unknown(_)))).count();
    assert_eq!(unknown, waited.len(), "sent writes have an unknown outcome");
    in_time("opening the circuit breaker", async {
        while stats.circuit_opened.load(Relaxed) == opened {
            tokio::task::yield_now().await;
        }
    })
    .await;
    assert_eq!(fixture.store.admits(), Some(WriteRejection::Busy), "new input is rejected");
    fixture.proxies.iter().for_each(|proxy| proxy.freeze(false));
    in_time("reconnecting", fixture.store.reachable()).await;
    fixture.store_at_last(&[put(Table::Journal, &fixture.key("thawed"), b"k", b"v")]).await;
    in_time("freeing the write capacity", async {
        while stats.held_bytes.load(Relaxed) > 0 || fixture.store.admits().is_some() {
            tokio::task::yield_now().await;
        }
    })
    .await;
    assert_eq!(
        (stats.held.load(Relaxed), stats.queued.load(Relaxed)),
        (0, 0),
        "no write remains held or queued"
    );
    assert!(!stats.circuit_open.load(Relaxed), "the circuit is closed");
}

/// The original write and its retry both arrive, and produce one row.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_to_frozen_servers_is_stored_once() {
    let Some(fixture) = Fixture::new().await else { return };
    let key = fixture.key("thaw");
    fixture.proxies.iter().for_each(|proxy| proxy.freeze(true));
    let row = |number: u8| [put(Table::Journal, &key, &[number], b"row")];
    let outcomes = join_all((0..20).map(async |number| write(&fixture.store, &row(number)).await)).await;
    assert!(outcomes.iter().all(|outcome| matches!(outcome, Err(WriteError::Unknown(_)))), "{outcomes:?}");
    fixture.proxies.iter().for_each(|proxy| proxy.freeze(false));
    for number in 0..20 {
        fixture.store_at_last(&row(number)).await;
    }
    let found = fixture.rows(Table::Journal, &key).await;
    let expected = (0..20).map(|number| Bytes::from(vec![number])).collect::<Vec<_>>();
    assert_eq!(found.into_iter().map(|row| row.clustering).collect::<Vec<_>>(), expected);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_frozen_server_of_three_does_not_block_requests() {
    let Some(fixture) = Fixture::new().await else { return };
    if fixture.proxies.len() < 3 {
        eprintln!("\n!!! SKIPPED: needs three servers\n");
        return;
    }
    for frozen in &fixture.proxies {
        let key = fixture.key("one of three");
        let mut longest = Duration::ZERO;
        for number in 0..300_u32 {
            if number == 50 {
                frozen.freeze(true);
            }
            let began = Instant::now();
            let row = [put(Table::Journal, &key, &number.to_be_bytes(), b"row")];
            assert_eq!(write(&fixture.store, &row).await, Ok(()), "send {number}");
            longest = longest.max(began.elapsed());
        }
        frozen.freeze(false);
        eprintln!("{}: longest send {longest:?}", frozen.server());
        assert!(longest < MAX_LATENCY, "a send took {longest:?}");
        assert_eq!(fixture.store.admits(), None);
    }
}
