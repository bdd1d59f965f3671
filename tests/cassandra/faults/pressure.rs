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

use super::fixture::{Fixture, within_a_minute, write_once};

const WRITE_BYTES: usize = 64 << 10;

/// Maximum latency while another replica is available. A speculative retry starts within half a second.
const LATENCY_MAX: Duration = Duration::from_millis(1_500);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn frozen_servers_cause_back_pressure_with_bounded_memory() {
    let Some(fixture) = Fixture::new().await else { return };
    let stats = fixture.store.stats();
    // Use many partitions, as a real node does: the append window bounds the backlog of a single one.
    let keys = (0..256).map(|_| fixture.unique_key("frozen")).collect::<Vec<_>>();
    fixture.proxies.iter().for_each(|proxy| proxy.set_frozen(true));
    let opened = stats.circuit_openings.load(Relaxed);
    let value = vec![7; WRITE_BYTES];
    let large = |row: usize| put(Table::Journal, &keys[row % keys.len()], &row.to_be_bytes(), &value);
    let mut waiting = Vec::new();
    // A caller that checks admission stops at the soft limit.
    while fixture.store.input_rejection().is_none() {
        let mutations = vec![large(waiting.len())];
        waiting.push(fixture.store.write(Batch { mutations }));
        let held = stats.pending_bytes.load(Relaxed);
        assert!(held <= limits::CASSANDRA_PENDING_BYTES_MAX, "{held} bytes are held");
        tokio::task::yield_now().await;
    }
    eprintln!("{} writes of {WRITE_BYTES} bytes were accepted", waiting.len());
    assert_eq!(fixture.store.input_rejection(), Some(WriteRejection::Busy));
    // A caller that skips the admission check is rejected at the hard limit.
    let mut pushed = Vec::new();
    for row in 0..2 * limits::CASSANDRA_PENDING_BYTES_MAX as usize / WRITE_BYTES {
        let mutations = vec![large(1 << 32 | row)];
        pushed.push(fixture.store.write(Batch { mutations }));
        assert!(
            stats.pending_bytes.load(Relaxed) <= limits::CASSANDRA_PENDING_BYTES_MAX + WRITE_BYTES as i64 * 2
        );
    }
    // Poll both sets of writes together. Some writes progress only while their caller polls them, and they
    // block later writes to the same partition.
    let answers = join(join_all(pushed), join_all(waiting));
    let (outcomes, waited) = within_a_minute("failing the writes to frozen servers", answers).await;
    assert!(outcomes.iter().all(Result::is_err), "nothing is stored");
    assert!(
        outcomes.contains(&Err(WriteError::Rejected(WriteRejection::Busy))),
        "writes beyond the hard limit are rejected"
    );
    let unknown = waited.iter().filter(|outcome| matches!(outcome, Err(WriteError::Unknown(_)))).count();
    assert_eq!(unknown, waited.len(), "sent writes have an unknown outcome");
    within_a_minute("opening the circuit breaker", async {
        while stats.circuit_openings.load(Relaxed) == opened {
            tokio::task::yield_now().await;
        }
    })
    .await;
    assert_eq!(fixture.store.input_rejection(), Some(WriteRejection::Busy), "new input is rejected");
    fixture.proxies.iter().for_each(|proxy| proxy.set_frozen(false));
    within_a_minute("reconnecting", fixture.store.wait_until_available()).await;
    fixture.write_until_stored(&[put(Table::Journal, &fixture.unique_key("thawed"), b"k", b"v")]).await;
    within_a_minute("freeing the write capacity", async {
        while stats.pending_bytes.load(Relaxed) > 0 || fixture.store.input_rejection().is_some() {
            tokio::task::yield_now().await;
        }
    })
    .await;
    assert_eq!(
        (stats.pending_batches.load(Relaxed), stats.queued_groups.load(Relaxed)),
        (0, 0),
        "no write remains held or queued"
    );
    assert!(!stats.circuit_open.load(Relaxed), "the circuit is closed");
}

/// The original write and its retry both arrive, and produce one row.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn write_to_frozen_servers_is_stored_once() {
    let Some(fixture) = Fixture::new().await else { return };
    let key = fixture.unique_key("thaw");
    fixture.proxies.iter().for_each(|proxy| proxy.set_frozen(true));
    let row = |number: u8| [put(Table::Journal, &key, &[number], b"row")];
    let outcomes = join_all((0..20).map(async |number| write_once(&fixture.store, &row(number)).await)).await;
    assert!(outcomes.iter().all(|outcome| matches!(outcome, Err(WriteError::Unknown(_)))), "{outcomes:?}");
    fixture.proxies.iter().for_each(|proxy| proxy.set_frozen(false));
    for number in 0..20 {
        fixture.write_until_stored(&row(number)).await;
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
        let key = fixture.unique_key("one of three");
        let mut longest = Duration::ZERO;
        for number in 0..300_u32 {
            if number == 50 {
                frozen.set_frozen(true);
            }
            let began = Instant::now();
            let row = [put(Table::Journal, &key, &number.to_be_bytes(), b"row")];
            assert_eq!(write_once(&fixture.store, &row).await, Ok(()), "send {number}");
            longest = longest.max(began.elapsed());
        }
        frozen.set_frozen(false);
        eprintln!("{}: longest send {longest:?}", frozen.server_address());
        assert!(longest < LATENCY_MAX, "a send took {longest:?}");
        assert_eq!(fixture.store.input_rejection(), None);
    }
}
