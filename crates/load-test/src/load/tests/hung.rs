//! Tests how load clients react to a hung node and to a hung store.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use super::fake::{FakeCluster, Faults};
use super::options;
use crate::clock::Clock;
use crate::load::run::Run;
use crate::load::{
    Content, Options, Pace, Report, Transport, check_file, close_history, progress, run_with_helpers,
};
use holdfast_base::limits::LOAD_POLL_INTERVAL;

const CUSTOMERS: u64 = 4;
const AGENTS: u64 = 2;

/// Forwards connections to a node. It suspends those whose number is below `hangs_below`.
struct Proxy {
    url: String,
    accepted: Arc<AtomicU64>,
    hangs_below: watch::Sender<u64>,
}

impl Proxy {
    async fn start(node: &str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let accepted = Arc::new(AtomicU64::new(0));
        let (hangs_below, limit) = watch::channel(0);
        let node = node.trim_start_matches("http://").to_owned();
        let count = Arc::clone(&accepted);
        Clock::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                Clock::spawn(forward(client, node.clone(), count.fetch_add(1, Relaxed), limit.clone()));
            }
        });
        Self { url, accepted, hangs_below }
    }
}

async fn forward(mut client: TcpStream, node: String, number: u64, mut limit: watch::Receiver<u64>) {
    let mut node = TcpStream::connect(node).await.unwrap();
    let _ = (client.set_nodelay(true), node.set_nodelay(true));
    let mut copy = std::pin::pin!(tokio::io::copy_bidirectional(&mut client, &mut node));
    while limit.wait_for(|below| number >= *below).await.is_ok() {
        tokio::select! {
            biased;
            _ = limit.changed() => {}
            _ = &mut copy => return,
        }
    }
}

async fn wait_until(description: &str, condition: impl Fn() -> bool) {
    let wait = async {
        while !condition() {
            Clock::sleep(LOAD_POLL_INTERVAL).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), wait).await.expect(description);
}

/// Runs a load test whose customers have several sends pending, and applies `fault` once all are sending.
async fn run_with_fault(
    fake: &FakeCluster,
    change: impl FnOnce(&mut Options),
    fault: impl AsyncFnOnce(&Run),
) -> Report {
    let folder = tempfile::tempdir().unwrap();
    let mut options = options(fake, &folder);
    options.content = Content::Synthetic { text_bytes: 20, sends_in_flight: 3, active_sessions: usize::MAX };
    (options.pace, options.duration) = (Pace::Rate(100.0), Some(Duration::from_secs(3_600)));
    (options.total_sessions, options.thresholds) = (CUSTOMERS as usize, CUSTOMERS.into());
    change(&mut options);
    let run = Arc::new(Run::new(options.clone()).unwrap());
    let script = async {
        wait_until("all are sending", || {
            run.sessions.iter().all(|talk| talk.last_planned_at.load(Relaxed) > 0)
        })
        .await;
        fault(&run).await;
        let acked = run.counts.acked.load(Relaxed);
        wait_until("sends continue", || run.counts.acked.load(Relaxed) > acked + 20).await;
        run.stop_sending();
    };
    let (played, ()) = futures_util::join!(run_with_helpers(&run), script);
    played.unwrap();
    close_history(run).await.unwrap();
    let report = check_file(&options.history_path, options.thresholds).unwrap();
    assert!(report.verdict.is_ok(), "{} {:#?}", report.verdict, report.findings);
    report
}

/// Suspends the connections with numbers less than `below` until the given number of clients have
/// reconnected. It then resumes them, so the node receives the old sends late.
async fn hang_until_reconnected(run: &Run, proxy: &Proxy, below: u64, clients: u64) {
    proxy.hangs_below.send_replace(below);
    wait_until("the clients switch connections", || run.counts.second_used.load(Relaxed) >= clients).await;
    proxy.hangs_below.send_replace(0);
}

#[tokio::test]
async fn clients_of_a_hung_node_move_without_duplicates_or_reordering() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let proxy = Proxy::start(&fake.urls()[0]).await;
    let change = |options: &mut Options| {
        options.urls.insert(0, proxy.url.clone());
        options.staff_urls.insert(0, proxy.url.clone());
    };
    // Half of the clients connect through the proxy first.
    let fault = async |run: &Run| {
        hang_until_reconnected(run, &proxy, u64::MAX, u64::midpoint(CUSTOMERS, AGENTS)).await
    };
    let report = run_with_fault(&fake, change, fault).await;
    assert!(report.verdict.retried >= CUSTOMERS / 2, "{}", report.verdict);
}

#[tokio::test]
async fn behind_one_address_a_second_connection_that_hangs_too_is_replaced() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let proxy = Proxy::start(&fake.urls()[0]).await;
    let fault = async |run: &Run| {
        hang_until_reconnected(run, &proxy, proxy.accepted.load(Relaxed) + CUSTOMERS, CUSTOMERS).await;
        assert!(run.counts.second_opened.load(Relaxed) >= 2 * CUSTOMERS);
    };
    run_with_fault(&fake, |options| options.urls = vec![proxy.url.clone()], fault).await;
}

#[tokio::test]
async fn customers_without_a_websocket_leave_a_hung_node_too() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let proxy = Proxy::start(&fake.urls()[0]).await;
    let change = |options: &mut Options| {
        options.urls.insert(0, proxy.url.clone());
        options.transport = Transport::Poll;
        // Concurrent requests have no order.
        options.content =
            Content::Synthetic { text_bytes: 20, sends_in_flight: 1, active_sessions: usize::MAX };
    };
    run_with_fault(&fake, change, async |run: &Run| {
        hang_until_reconnected(run, &proxy, u64::MAX, CUSTOMERS / 2).await
    })
    .await;
}

#[tokio::test]
async fn a_hung_store_moves_no_client() {
    let fake = FakeCluster::start(2, Faults::NONE).await;
    let fault = async |run: &Run| {
        fake.set_store_hangs(true);
        // Wait for several pings per customer. Pings are one idle timeout apart, so a client that wrongly
        // suspects the node has enough time to open a second connection.
        wait_until("the customers ping", || fake.pings_behind_sends() >= 4 * CUSTOMERS).await;
        fake.set_store_hangs(false);
        assert!(progress::second_connections_line(&run.counts).ends_with(", used 0"));
    };
    let report = run_with_fault(&fake, |_| {}, fault).await;
    assert_eq!((report.verdict.retried, fake.sockets_opened()), (0, CUSTOMERS + AGENTS));
}

#[tokio::test]
async fn a_hung_store_moves_no_polling_customer_behind_one_address() {
    let fake = FakeCluster::start(1, Faults::NONE).await;
    let change = |options: &mut Options| {
        options.transport = Transport::Poll;
        options.content =
            Content::Synthetic { text_bytes: 20, sends_in_flight: 1, active_sessions: usize::MAX };
    };
    let fault = async |run: &Run| {
        fake.set_store_hangs(true);
        wait_until("each customer probes twice", || fake.pings_behind_sends() >= 2 * CUSTOMERS).await;
        assert_eq!(run.counts.second_used.load(Relaxed), 0);
        fake.set_store_hangs(false);
    };
    run_with_fault(&fake, change, fault).await;
}
