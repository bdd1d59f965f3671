//! A journal that cannot be replayed is quarantined without affecting other sessions. The quarantined
//! session's published events stay readable, and new messages get `503 quarantined`. A metric counts the
//! quarantined sessions.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, claim, keys};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Mutation, Rows, Table};

use super::super::support::customer::texts;
use super::super::support::http::http_request;
use super::super::support::wait::until;
use super::super::support::{Customer, Node};

/// The kind of corruption that is written after the last event.
#[derive(Clone, Copy, Debug)]
enum Corruption {
    /// A well-formed row with an undecodable event.
    Event,
    /// A malformed row.
    Row,
    EpochStart,
}

#[tokio::test]
async fn an_undecodable_event_affects_no_other_session() {
    check_isolation(Corruption::Event, 0).await;
}

#[tokio::test]
async fn a_damaged_row_affects_no_other_session() {
    check_isolation(Corruption::Row, 1).await;
}

#[tokio::test]
async fn a_damaged_epoch_start_affects_no_other_session() {
    check_isolation(Corruption::EpochStart, 1).await;
}

/// Corrupts one session, and checks the node over three restarts. From a damaged journal, the node serves an
/// event only if a later row marks that event as final. The last events may therefore be missing.
/// `max_missing` is the maximum number of missing events.
async fn check_isolation(corruption: Corruption, max_missing: usize) {
    let mut node = Node::start().await;
    let mut others = Vec::new();
    for _ in 0..8 {
        others.push(Customer::create(&node, "support").await);
    }
    let victim = Customer::create(&node, "support").await;
    for customer in others.iter().chain([&victim]) {
        customer.send("m1", "before").await.ok_json();
    }
    let published = victim.events().await;
    let last = published.last().and_then(|event| event["seq"].as_u64()).expect("a seq");
    node.kill();
    write_corrupt_row(&node, &victim.session, corruption, last).await;

    // After every restart, the node reads the corrupt journal again and must keep running.
    for round in 0..3 {
        node.start_and_wait().await;
        for customer in &others {
            let sent = customer.send(&format!("r{round}"), "after").await.ok_json();
            assert_eq!(sent["repeated"], false);
            assert_eq!(customer.send("m1", "before").await.ok_json()["repeated"], true);
            assert_eq!(
                texts(&customer.events().await).iter().filter(|text| *text == "after").count(),
                round + 1
            );
        }
        let rejected = victim.send(&format!("r{round}"), "after").await;
        assert_eq!(
            (rejected.status, rejected.error_code().as_str()),
            (503, "quarantined"),
            "{corruption:?}: {}",
            rejected.text
        );
        let page = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        assert!(page.lines().any(|line| line == "holdfast_sessions_quarantined 1"), "{corruption:?}: {page}");
        let seen = until("the published events", || async {
            let seen = victim.events().await;
            (seen.len() + max_missing >= published.len()).then_some(seen)
        });
        let seen = seen.await;
        assert_eq!(seen, published[..seen.len()]);
        if round == 1 {
            assert!(node.stop().await.success(), "a graceful stop must not wait for the quarantined session");
        } else {
            node.kill();
        }
    }
}

/// Writes the corrupt row after event `last`. The node must not be running.
async fn write_corrupt_row(node: &Node, session: &str, corruption: Corruption, last: u64) {
    let id = JournalId::Session(SessionId::parse(session).expect("an id"));
    // Write the row in the epoch that the killed node used. On a node's first start, every shard has
    // generation 1 and epoch counter 1.
    let epoch = Epoch::new(1, 1);
    let next = Seq(last + 1);
    let store: Arc<dyn Rows> = embedded::open(Options::new(node.data_dir())).expect("the store must open");
    let unreadable = StoredEvent::new(Seq(last), 0, b"\x01 no event of any release");
    let mut mutation = claim::put_event(&id, epoch, next, &unreadable);
    match (&mut mutation, corruption) {
        (Mutation::Put { value, .. }, Corruption::Row) => *value = Bytes::from_static(b"\xff no row"),
        (Mutation::Put { table, partition, clustering, value, .. }, Corruption::EpochStart) => {
            *table = Table::Heads;
            *partition = keys::journal(&id).into();
            *clustering = keys::epoch_start(Epoch::new(1, 2));
            *value = Bytes::from_static(b"\xff no cut");
        }
        _ => {}
    }
    let batch = Batch { mutations: vec![mutation] };
    store.write(batch).await.expect("the write should succeed");
}
