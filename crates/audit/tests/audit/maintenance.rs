//! Expiry, and moving entries to another store.

use holdfast_audit::{Class, Entry, Event, Filter, Outcome, contains, expire, restore};
use holdfast_base::types::Time;
use holdfast_store::rows::doubles::Fault;

use crate::support::{DAY_MS, HOUR_MS, MARCH_1_MS, Node, session};

/// An entry of each class about one conversation: at the end of February, and in the first two hours of March.
async fn node_with_entries() -> Node {
    let node = Node::start();
    for time in [MARCH_1_MS - 1, MARCH_1_MS, MARCH_1_MS + HOUR_MS] {
        node.set_time(time);
        for class in [Class::Change, Class::Access] {
            node.log.record(class, &Event::new("agent:sue", "test").object(session(1)), Outcome::Done);
        }
    }
    node.log.flush().await.unwrap();
    node
}

async fn copies(node: &Node) -> Vec<Entry> {
    node.query_all(&Filter { object: Some(session(1).to_string()), ..Filter::default() }, 10).await
}

#[tokio::test(start_paused = true)]
async fn only_periods_that_have_ended_expire_with_their_copies() {
    let node = node_with_entries().await;
    assert_eq!(expire(&*node.store, Time(MARCH_1_MS - 1)).await, Ok(0));
    assert_eq!(expire(&*node.store, Time(MARCH_1_MS + HOUR_MS + 1)).await, Ok(3));
    let left = node.all().await;
    let times: Vec<_> = left.iter().map(|entry| (entry.class, entry.at.0 - MARCH_1_MS)).collect();
    assert_eq!(times, [(Class::Access, HOUR_MS), (Class::Change, HOUR_MS), (Class::Change, 0)]);
    assert_eq!(copies(&node).await, left);
    for (cutoff, deleted) in [(HOUR_MS + HOUR_MS / 4, 1), (DAY_MS - 1, 0), (DAY_MS, 2)] {
        assert_eq!(expire(&*node.store, Time(MARCH_1_MS + cutoff)).await, Ok(deleted));
    }
}

#[tokio::test(start_paused = true)]
async fn an_expiry_that_is_interrupted_anywhere_leaves_no_row_after_the_next() {
    let april = Time(MARCH_1_MS + 31 * DAY_MS);
    // Five periods take three writes each.
    for writes in 0..15 {
        let node = node_with_entries().await;
        node.store.fault_after_writes(writes, Fault::Fail);
        assert!(expire(&*node.store, april).await.is_err());
        node.store.clear_faults();
        expire(&*node.store, april).await.unwrap();
        assert_eq!(node.live_rows(), 0, "interrupted after {writes} writes");
    }
}

#[tokio::test(start_paused = true)]
async fn restored_entries_equal_the_exported_ones_and_a_second_run_adds_nothing() {
    let source = node_with_entries().await;
    let target = Node::start();
    let exported = source.all().await;
    let read: Vec<_> = exported.iter().map(|entry| Entry::from_bytes(&entry.to_bytes()).unwrap()).collect();
    assert_eq!(contains(&*target.store, &read[0]).await, Ok(false));
    for _ in 0..2 {
        restore(&*target.store, &read).await.unwrap();
        assert_eq!(target.live_rows(), source.live_rows());
    }
    assert_eq!(contains(&*target.store, &read[0]).await, Ok(true));
    assert_eq!((target.all().await, copies(&target).await), (exported.clone(), exported));
}
