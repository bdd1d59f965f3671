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
const SESSIONS: u64 = 12;

/// After a restart, the node still has every acknowledged message and detects duplicates. An ended session
/// leaves only its record.
#[test]
fn acknowledged_messages_survive_restart() {
    let Some(points) = contact_points() else { return };
    let run = harness::Run::new(points);
    let all: Vec<_> = (1..=SESSIONS).map(|number| run.session(number)).collect();
    let before = run.live(async |node| {
        for id in &all {
            surely(async || node.create(*id).await).await;
            surely(async || node.say(*id, "m1", "hello").await).await;
        }
        let (last, _) = surely(async || node.say(all[0], "m2", "is anybody there?").await).await;
        (node.generation, last)
    });
    run.live(async |node| {
        assert!(node.generation > before.0, "each start takes a new generation");
        for id in &all {
            let (_, repeated) = surely(async || node.say(*id, "m1", "hello").await).await;
            assert!(repeated, "a retry is recognized as a duplicate");
        }
        assert_eq!(
            surely(async || node.say(all[0], "m2", "is anybody there?").await).await,
            (before.1, true)
        );
        assert_eq!(node.texts(all[0]).await, ["hello", "is anybody there?"]);
        surely(async || node.say(all[1], "m3", "and now").await).await;
        for id in &all {
            surely(async || node.ask(customer(), *id, "bye", Act::Close).await).await;
        }
    });
    // The next node completes any unfinished archiving.
    run.live(async |node| {
        for id in &all {
            let proof = recorded(&node, *id).await;
            let removed = gone(&node, *id).await;
            assert!(proof > Seq(0) && removed, "only the record remains");
            assert_eq!(node.page(*id).await.phase, Phase::Stopped);
        }
        assert_eq!(node.texts(all[1]).await, ["hello", "and now"]);
        let (_, repeated) = surely(async || node.say(all[1], "m3", "and now").await).await;
        assert!(repeated, "a duplicate is also recognized after archiving");
    });
}

/// A new generation takes over from a running node, which then reports neither success nor definite failure.
#[test]
fn fenced_node_acknowledges_nothing() {
    let Some(points) = contact_points() else { return };
    let run = harness::Run::new(points);
    let id = run.session(1);
    run.live(async |old| {
        surely(async || old.create(id).await).await;
        surely(async || old.say(id, "m1", "before").await).await;
        let new = run.node().await;
        let stale = old.say(id, "m2", "between").await;
        assert_eq!(stale, Err(RequestError::Unknown), "a fenced node reports an unknown outcome");
        while !old.gave_up() {
            // The node responds to pending requests before it gives up.
            old.pause(Duration::from_millis(5)).await;
        }
        let (seq, _) = surely(async || new.say(id, "m2", "between").await).await;
        assert_eq!(new.texts(id).await, ["before", "between"], "the message is stored exactly once");
        assert_eq!(surely(async || new.say(id, "m2", "between").await).await, (seq, true));
        surely(async || new.ask(customer(), id, "bye", Act::Close).await).await;
        recorded(&new, id).await;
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
            let pace = CheckPace { in_flight, ..CheckPace::default() };
            let (rate, p50, fence_checks) = harness::runtime().block_on(async {
                let node = run.node_with(pace).await;
                let before = holdfast_metrics::shard().fence_checks.get();
                let sends =
                    (1..=customers).map(|number| sends(&node, run.session(number), Duration::from_secs(4)));
                let mut took: Vec<_> =
                    futures_util::future::join_all(sends).await.into_iter().flatten().collect();
                took.sort_unstable();
                let fence_checks = holdfast_metrics::shard().fence_checks.get() - before;
                (took.len() / 4, took[took.len() / 2], fence_checks / 4)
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
async fn sends(node: &Node, id: SessionId, time: Duration) -> Vec<Duration> {
    accepted(&node.create(id).await);
    let began = Instant::now();
    let mut took = Vec::new();
    while began.elapsed() < time {
        let sent = Instant::now();
        accepted(
            &node
                .say(id, &format!("m{}", took.len()), "a message of ordinary length, as people write them")
                .await,
        );
        took.push(sent.elapsed());
    }
    took
}

/// Expects success. Returns the seq, and whether the command was a duplicate.
#[track_caller]
pub fn accepted(answer: &harness::Answer) -> (Seq, bool) {
    let receipt = answer.as_ref().unwrap_or_else(|error| panic!("the command failed: {error}"));
    (receipt.seq, receipt.repeated)
}

/// Attempts per command, because busy servers can time out.
const TRIES: usize = 5;

/// Retries with the same id while the outcome is unknown, as a client does.
pub async fn answered(ask: impl AsyncFn() -> harness::Answer) -> harness::Answer {
    for _ in 1..TRIES {
        match ask().await {
            Err(RequestError::Unknown) => {}
            answer => return answer,
        }
    }
    ask().await
}

/// Like [`answered`], but expects success.
pub async fn surely(ask: impl AsyncFn() -> harness::Answer) -> (Seq, bool) {
    accepted(&answered(ask).await)
}

/// Waits for the record, and returns its last seq.
pub async fn recorded(node: &Node, id: SessionId) -> Seq {
    let id = JournalId::Session(id);
    loop {
        if let Ok(Some(reading::Proof::Record(proof))) = reading::proof(&*node.rows, &id).await {
            return proof.last;
        }
        node.pause(Duration::from_millis(20)).await;
    }
}

/// Waits until the journal is deleted and the session is unlisted.
pub async fn gone(node: &Node, id: SessionId) -> bool {
    let journal = JournalId::Session(id);
    let shard = holdfast_shard_api::place::shard_of_session(id, Harness::SHARDS);
    for _ in 0..500 {
        let read = reading::open(&*node.rows, &journal).await;
        let listed = reading::active(&*node.rows, shard).await;
        if let (Ok((read, _)), Ok(listed)) = (read, listed) {
            let listed = listed.rows.iter().any(|(_, listed)| *listed == journal);
            if read.epoch_starts.is_empty() && read.rows.is_empty() && !listed {
                return node.rows.admits().is_none();
            }
        }
        node.pause(Duration::from_millis(20)).await;
    }
    false
}
