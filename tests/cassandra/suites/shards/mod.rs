//! Real shard workers on Cassandra: crashes followed by a new generation, and a node that is fenced while
//! running.

pub mod harness;

use std::time::{Duration, Instant};

use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_domain::session::Phase;
use holdfast_domain::session::input::Act;
use holdfast_shard::fence::CheckPace;
use holdfast_shard_api::RequestError;
use holdfast_store::reading;
use holdfast_store::rows::Rows as _;

use self::harness::{Harness, Node, customer};
use crate::contact_points;

/// The number of sessions in a run. It exceeds the number of shards, so some sessions share a shard.
const SESSIONS_PER_RUN: u64 = 12;

/// After a restart, the node still has every acknowledged message and detects duplicates. An ended session
/// leaves only its record.
#[test]
fn acknowledged_messages_survive_restart() {
    let Some(points) = contact_points() else { return };
    let run = harness::Run::new(points);
    let all: Vec<_> = (1..=SESSIONS_PER_RUN).map(|number| run.session_id(number)).collect();
    let before = run.with_running_node(async |node| {
        for id in &all {
            retry_until_accepted(async || node.create_session(*id).await).await;
            retry_until_accepted(async || node.send_text(*id, "m1", "hello").await).await;
        }
        let (last, _) =
            retry_until_accepted(async || node.send_text(all[0], "m2", "is anybody there?").await).await;
        (node.generation, last)
    });
    run.with_running_node(async |node| {
        assert!(node.generation > before.0, "each start takes a new generation");
        for id in &all {
            let (_, repeated) = retry_until_accepted(async || node.send_text(*id, "m1", "hello").await).await;
            assert!(repeated, "a retry is recognized as a duplicate");
        }
        assert_eq!(
            retry_until_accepted(async || node.send_text(all[0], "m2", "is anybody there?").await).await,
            (before.1, true)
        );
        assert_eq!(node.customer_texts(all[0]).await, ["hello", "is anybody there?"]);
        retry_until_accepted(async || node.send_text(all[1], "m3", "and now").await).await;
        for id in &all {
            retry_until_accepted(async || node.submit(customer(), *id, "bye", Act::Close).await).await;
        }
    });
    // The next node completes any unfinished archiving.
    run.with_running_node(async |node| {
        for id in &all {
            let proof = wait_for_record(&node, *id).await;
            let removed = wait_until_deleted(&node, *id).await;
            assert!(proof > Seq(0) && removed, "only the record remains");
            assert_eq!(node.first_page(*id).await.phase, Phase::Stopped);
        }
        assert_eq!(node.customer_texts(all[1]).await, ["hello", "and now"]);
        let (_, repeated) =
            retry_until_accepted(async || node.send_text(all[1], "m3", "and now").await).await;
        assert!(repeated, "a duplicate is also recognized after archiving");
    });
}

/// A new generation takes over from a running node, which then reports neither success nor definite failure.
#[test]
fn fenced_node_acknowledges_nothing() {
    let Some(points) = contact_points() else { return };
    let run = harness::Run::new(points);
    let id = run.session_id(1);
    run.with_running_node(async |old| {
        retry_until_accepted(async || old.create_session(id).await).await;
        retry_until_accepted(async || old.send_text(id, "m1", "before").await).await;
        let new = run.start_node().await;
        let stale = old.send_text(id, "m2", "between").await;
        assert_eq!(stale, Err(RequestError::Unknown), "a fenced node reports an unknown outcome");
        while !old.has_requested_exit() {
            // The node responds to pending requests before it gives up.
            old.pause(Duration::from_millis(5)).await;
        }
        let (seq, _) = retry_until_accepted(async || new.send_text(id, "m2", "between").await).await;
        assert_eq!(new.customer_texts(id).await, ["before", "between"], "the message is stored exactly once");
        assert_eq!(
            retry_until_accepted(async || new.send_text(id, "m2", "between").await).await,
            (seq, true)
        );
        retry_until_accepted(async || new.submit(customer(), id, "bye", Act::Close).await).await;
        wait_for_record(&new, id).await;
    });
}

/// Prints acknowledgement latency for different numbers of concurrent fence checks. Only asserts that every
/// message is acknowledged.
#[test]
#[ignore = "takes a minute; `cargo xtask test --long` runs it alone, on one server"]
fn measure_concurrent_fence_checks() {
    let Some(points) = contact_points() else { return };
    for (round, in_flight) in [(0, 1), (0, 2), (0, 4), (1, 1), (1, 2), (1, 4)] {
        for customers in [1, 100] {
            let run = harness::Run::new(points.clone());
            let pace = CheckPace { in_flight_max: in_flight, ..CheckPace::default() };
            let (rate, p50, fence_checks) = harness::runtime().block_on(async {
                let node = run.start_node_with(pace).await;
                let before = holdfast_metrics::shard().fence_checks.get();
                let sends = (1..=customers)
                    .map(|number| measure_sends(&node, run.session_id(number), Duration::from_secs(4)));
                let mut latencies: Vec<_> =
                    futures_util::future::join_all(sends).await.into_iter().flatten().collect();
                latencies.sort_unstable();
                let fence_checks = holdfast_metrics::shard().fence_checks.get() - before;
                (latencies.len() / 4, latencies[latencies.len() / 2], fence_checks / 4)
            });
            eprintln!(
                "round {round}, {in_flight} in flight, {customers} customers: {rate} sends/s, p50 {p50:?}, \
                 {fence_checks} fence checks/s"
            );
        }
    }
}

/// Sends messages sequentially for `time`, and returns their latencies.
#[expect(clippy::disallowed_methods, reason = "the test measures real elapsed time")]
async fn measure_sends(node: &Node, id: SessionId, time: Duration) -> Vec<Duration> {
    expect_accepted(&node.create_session(id).await);
    let began = Instant::now();
    let mut latencies = Vec::new();
    while began.elapsed() < time {
        let sent = Instant::now();
        expect_accepted(
            &node
                .send_text(
                    id,
                    &format!("m{}", latencies.len()),
                    "a message of ordinary length, as people write them",
                )
                .await,
        );
        latencies.push(sent.elapsed());
    }
    latencies
}

/// Expects success. Returns the seq, and whether the command was a duplicate.
#[track_caller]
pub fn expect_accepted(result: &harness::CommandResult) -> (Seq, bool) {
    let receipt = result.as_ref().unwrap_or_else(|error| panic!("the command failed: {error}"));
    (receipt.seq, receipt.is_duplicate)
}

/// Attempts per command, because busy servers can time out.
const ATTEMPTS_MAX: usize = 5;

/// Retries with the same id while the outcome is unknown, as a client does.
pub async fn retry_while_unknown(send: impl AsyncFn() -> harness::CommandResult) -> harness::CommandResult {
    for _ in 1..ATTEMPTS_MAX {
        match send().await {
            Err(RequestError::Unknown) => {}
            result => return result,
        }
    }
    send().await
}

pub async fn retry_until_accepted(send: impl AsyncFn() -> harness::CommandResult) -> (Seq, bool) {
    expect_accepted(&retry_while_unknown(send).await)
}

/// Waits for the record, and returns its last seq.
pub async fn wait_for_record(node: &Node, id: SessionId) -> Seq {
    let id = JournalId::Session(id);
    loop {
        if let Ok(Some(reading::EndProof::Record(proof))) = reading::end_proof(&*node.rows, &id).await {
            return proof.last_seq;
        }
        node.pause(Duration::from_millis(20)).await;
    }
}

/// Waits until the journal is deleted and the session is unlisted.
pub async fn wait_until_deleted(node: &Node, id: SessionId) -> bool {
    let journal = JournalId::Session(id);
    let shard = holdfast_shard_api::place::shard_of_session(id, Harness::SHARDS);
    for _ in 0..500 {
        let read = reading::open(&*node.rows, &journal).await;
        let listed = reading::active_list(&*node.rows, shard).await;
        if let (Ok((read, _)), Ok(listed)) = (read, listed) {
            let listed = listed.rows.iter().any(|(_, listed)| *listed == journal);
            if read.epoch_starts.is_empty() && read.rows.is_empty() && !listed {
                return node.rows.input_rejection().is_none();
            }
        }
        node.pause(Duration::from_millis(20)).await;
    }
    false
}
