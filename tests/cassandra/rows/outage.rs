//! The store can start before Cassandra, and reconnects by itself after an outage.

use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_cassandra::options::Options;
use holdfast_cassandra::{Cassandra, no_check};
use holdfast_runtime::SystemRuntime;
use holdfast_store::rows::contract::{put, whole_partition};
use holdfast_store::rows::{Batch, FenceKey, Rows, Table, WriteError, WriteRejection};

use super::wire::TcpRelay;
use crate::{contact_points, keyspace};

const STEP_TIMEOUT: Duration = Duration::from_secs(30);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn recovers_from_outage() {
    let Some(points) = contact_points() else { return };
    let prepared = keyspace::shared_keyspace(points.clone()).await;
    if keyspace::server_count(&prepared).await > 1 {
        eprintln!("\n!!! SKIPPED: needs a single server, because the relay disconnects only one\n");
        return;
    }
    let wire = TcpRelay::disconnected(&points[0]).await;
    let options = Options { contact_points: vec![wire.address.clone()], ..prepared };
    let store = Cassandra::open(SystemRuntime::start(), options, no_check());

    assert_eq!(
        store.input_rejection(),
        Some(WriteRejection::Busy),
        "input is rejected until there is a session"
    );
    assert!(store.unavailable_reason().is_some(), "the store reports why it is unavailable");
    assert_unavailable(&store).await;

    wire.open_relay();
    with_timeout("connecting", store.wait_until_available()).await;
    assert_eq!(
        (store.input_rejection(), store.unavailable_reason()),
        (None, None),
        "the store should be available"
    );
    let partition = Bytes::from(format!("outage/{:032x}", SystemRuntime::start().random()));
    let batch = |key: &[u8]| Batch { mutations: vec![put(Table::Journal, &partition, key, b"row")] };
    assert_eq!(store.write(batch(b"before")).await, Ok(()));

    wire.cut();
    with_timeout(
        "opening the circuit breaker",
        wait_until(|| store.input_rejection() == Some(WriteRejection::Busy)),
    )
    .await;
    assert_unavailable(&store).await;
    assert!(
        store.stats().circuit_openings.load(std::sync::atomic::Ordering::Relaxed) >= 1,
        "the opening of the circuit breaker is counted"
    );

    // Writes may fail until the store has reconnected, so the test retries.
    wire.open_relay();
    let stored =
        with_timeout("retrying the write", async { while store.write(batch(b"after")).await.is_err() {} });
    stored.await;
    let page =
        store.read(whole_partition(Table::Journal, &partition)).await.expect("reads should work again");
    assert_eq!(page.rows.len(), 2, "the rows from before and after the outage should both exist");
    store.close();
    assert_eq!(store.input_rejection(), Some(WriteRejection::Closing));
    let refused = store.write(batch(b"late")).await;
    assert_eq!(refused, Err(WriteError::Rejected(WriteRejection::Closing)), "a closed store rejects writes");
}

/// Checks that requests fail quickly, and that writes are reported as definitely not stored.
async fn assert_unavailable(store: &Cassandra) {
    let partition = Bytes::from_static(b"outage");
    let timeout = Duration::from_millis(limits::CASSANDRA_SESSION_WAIT_MS) + Duration::from_secs(1);
    let mutations = vec![put(Table::Journal, &partition, b"never", b"row")];
    let write = store.write(Batch { mutations });
    let read = store.read(whole_partition(Table::Journal, &partition));
    let fence_check = store.check_fence(FenceKey { generation: 1, number: 1 });
    let answers = tokio::time::timeout(timeout, async { tokio::join!(write, read, fence_check) }).await;
    let (write, read, fence_check) = answers.expect("requests should fail quickly during an outage");
    assert_eq!(write, Err(WriteError::Rejected(WriteRejection::Busy)), "the write should be rejected");
    assert!(read.is_err() && fence_check.is_err(), "reads and fence checks fail");
}

async fn wait_until(holds: impl Fn() -> bool) {
    while !holds() {
        #[expect(clippy::disallowed_methods, reason = "the test polls the condition")]
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

async fn with_timeout<T>(description: &str, wait: impl Future<Output = T>) -> T {
    match tokio::time::timeout(STEP_TIMEOUT, wait).await {
        Ok(value) => value,
        Err(_) => panic!("{description} timed out"),
    }
}
