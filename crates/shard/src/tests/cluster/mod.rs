//! Tests of takeovers in a cluster. The next owner must have every acknowledged message exactly once and in
//! order. That owner must also respond to pending requests and continue subscriptions.

mod claims;
mod collaboration;
mod configuration;
mod cuts;
mod edges;
mod fleet;
mod followers;
mod listed;
mod offers;
mod outbound;
mod overview;
mod people;
mod recovery;
mod store_link;
mod takeovers;

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::types::{MessageId, SessionId};
use holdfast_domain::session::event::Event;
use holdfast_shard_api::outbound::{NoOutbound, OutboundPort};
use holdfast_shard_api::{RequestError, StaffRouter};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};
use parking_lot::Mutex;

use self::fleet::{Fleet, Member};
use super::harness::{self, Node, center_with_agents};

fn memory_store() -> Arc<Embedded> {
    let options = Options {
        reserve_bytes: 0,
        cache_bytes: 1 << 20,
        on_fatal: Arc::new(|_| ()),
        ..Options::new("unused")
    };
    open_at(Box::new(Disk::new()), options).expect("the store must open on an empty disk")
}

/// Starts a cluster with nodes of these names, and applies the test configuration.
async fn start_fleet(names: &[&str]) -> (Fleet, Arc<Embedded>, Vec<Member>) {
    start_fleet_with(names, Arc::new(NoOutbound)).await
}

async fn start_fleet_with(
    names: &[&str],
    outbound: Arc<dyn OutboundPort>,
) -> (Fleet, Arc<Embedded>, Vec<Member>) {
    let store = memory_store();
    let mut fleet = Fleet::bootstrap(store.clone()).await;
    fleet.outbound = outbound;
    let mut members = Vec::new();
    for name in names {
        members.push(fleet.join(name).await);
    }
    let nodes = names.len();
    fleet.wait_for_counts(|shares| shares.len() == nodes && is_balanced(shares)).await;
    members[0]
        .router
        .apply_center(0, center_with_agents())
        .await
        .expect("the configuration must be accepted");
    for member in &members {
        while member.router.center().version == 0 {
            tokio::task::yield_now().await;
        }
    }
    (fleet, store, members)
}

/// Whether the shard counts differ by at most one.
fn is_balanced(shares: &BTreeMap<String, usize>) -> bool {
    let most = shares.values().max();
    let least = shares.values().min();
    most.zip(least).is_some_and(|(most, least)| most - least <= 1)
}

/// Wraps a cluster node for the single-node helpers.
fn node_of(member: &Member, store: &Arc<Embedded>) -> Node {
    Node { router: member.router.clone(), store: store.clone() }
}

/// The acknowledged messages, each with its session, id and seq.
#[derive(Clone, Default)]
struct AckedMessages(Arc<Mutex<Vec<(SessionId, String, u64)>>>);

impl AckedMessages {
    async fn wait_for_more(&self, count: usize) {
        let before = self.0.lock().len();
        while self.0.lock().len() < before + count {
            tokio::task::yield_now().await;
        }
    }

    fn record(&self, session: SessionId, id: &str, seq: u64) {
        self.0.lock().push((session, id.to_owned(), seq));
    }

    /// Asserts that the journals have no gaps, and that each acknowledged message appears exactly once, at
    /// the seq with which it was acknowledged.
    async fn assert_stored_once(&self, node: &Node, sessions: &[SessionId]) {
        for session in sessions {
            let events = node.events(*session).await.expect("the read should succeed");
            let seqs: Vec<u64> = events.iter().map(|event| event.seq.0).collect();
            assert_eq!(seqs, (1..=seqs.len() as u64).collect::<Vec<_>>(), "expected no gaps or duplicates");
            let at = |id: &str| -> Vec<u64> {
                let is = |event: &&Arc<Event>| event.request_id == Some(MessageId(id.to_owned()));
                events.iter().filter(is).map(|event| event.seq.0).collect()
            };
            for (_, id, seq) in self.0.lock().iter().filter(|(of, ..)| of == session) {
                assert_eq!(
                    at(id),
                    vec![*seq],
                    "{id} of {session}: must appear once, at its acknowledged seq"
                );
            }
        }
    }
}

/// Sends `count` messages to each session through each node, and runs the future `meanwhile` concurrently.
async fn send_through_all(
    members: &[Member],
    store: &Arc<Embedded>,
    sessions: &[SessionId],
    count: u64,
    acked: &AckedMessages,
    meanwhile: impl Future<Output = ()>,
) {
    let all = members.iter().zip((0_u64..).step_by(1_000)).flat_map(|(member, from)| {
        sessions.iter().map(move |id| {
            send_messages(member.router.clone(), store.clone(), *id, from, count, acked.clone())
        })
    });
    futures_util::future::join(futures_util::future::join_all(all), meanwhile).await;
}

/// Sends `count` messages one after another. Retries each message until it is acknowledged, and records the
/// acknowledgement in `acked`.
async fn send_messages(
    router: Arc<dyn StaffRouter>,
    store: Arc<Embedded>,
    session: SessionId,
    from: u64,
    count: u64,
    acked: AckedMessages,
) {
    let node = Node { router, store };
    for number in from..from + count {
        let id = format!("m{number}");
        loop {
            match node.send_text(&harness::customer(), session, (&id, None, &id)).await {
                Ok(receipt) => {
                    acked.record(session, &id, receipt.seq.0);
                    break;
                }
                Err(RequestError::Unknown | RequestError::Busy { .. }) => {}
                Err(error) => panic!("{id}: {error}"),
            }
        }
    }
}

/// Runs a test on two threads, with a time limit.
fn run_test(test: impl Future<Output = ()>) {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .expect("the runtime must start");
    let limit = std::time::Duration::from_secs(120);
    runtime
        .block_on(async { tokio::time::timeout(limit, test).await.expect("the test must finish in time") });
}
