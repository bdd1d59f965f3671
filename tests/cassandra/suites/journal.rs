//! The journal contract suite on Cassandra, and its size and latency targets.

use std::sync::Arc;
use std::time::{Duration, Instant};

use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::SystemRuntime;
use holdfast_store::contract::{self, Fixture};
use holdfast_store::rows::Rows;

use crate::{contact_points, keyspace};

async fn fixture(full: bool) -> Option<Fixture> {
    let options = keyspace::shared_keyspace(contact_points()?).await;
    let store = Cassandra::open(SystemRuntime::start(), options, no_check());
    store.wait_until_available().await;
    Some(Fixture::reserve(store as Arc<dyn Rows>, full).await)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn contract() {
    let Some(fixture) = fixture(false).await else { return };
    contract::run_all(&fixture).await;
    contract::death::late_writes_lose_to_an_erasure(&fixture.case(28)).await;
    contract::death::late_writes_lose_to_a_rewrite(&fixture.case(31)).await;
}

/// After 100,000 sessions have ended in one shard, a takeover reads the active list within 100 ms.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes a minute; `cargo xtask test --long` runs it alone, on one server"]
async fn active_list_is_fast_after_many_sessions_end() {
    let Some(fixture) = fixture(true).await else { return };
    let case = fixture.case(30);
    contract::lists::skips_tombstones(&case, true).await;
    let mut next = case.owner(9);
    let took = fastest(5, async || drop(next.read_active().await.expect("the read should succeed"))).await;
    eprintln!("reading the active list after 100,000 sessions ended took {took:?}");
    assert!(took <= Duration::from_millis(100), "{took:?}");
}

/// A session of 100,000 events opens in 50 ms, from its checkpoint.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes a minute; `cargo xtask test --long` runs it alone, on one server"]
async fn long_session_opens_quickly() {
    let Some(fixture) = fixture(true).await else { return };
    let case = fixture.case(31);
    contract::sizes::long_journal(&case, true).await;
    let mut next = case.owner(9);
    let id = case.session(1);
    let took = fastest(5, async || drop(next.open(&id).await.expect("the read should succeed"))).await;
    eprintln!("a session of 100,000 events opens in {took:?}");
    assert!(took <= Duration::from_millis(50), "{took:?}");
}

/// A session of 1 GB works, in partitions below 100 MB.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes minutes and 3 GB of disk; `cargo xtask test --long` runs it alone, on one server"]
async fn supports_gigabyte_session() {
    let Some(fixture) = fixture(true).await else { return };
    contract::sizes::large_journal(&fixture.case(29), 1 << 30).await;
}

/// The best of several timings, to exclude noise from other processes.
#[expect(clippy::disallowed_methods, reason = "the test measures real elapsed time")]
async fn fastest(tries: u32, mut act: impl AsyncFnMut()) -> Duration {
    let mut shortest = Duration::MAX;
    for _ in 0..tries {
        let began = Instant::now();
        act().await;
        shortest = shortest.min(began.elapsed());
    }
    shortest
}
