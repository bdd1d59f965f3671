//! Tests that a conversation still works after a rollback, even if a newer release wrote some of the events.

use std::sync::Arc;

use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_store::journal::row::StoredEvent;
use holdfast_store::journal::{Epoch, claim};
use holdfast_store::rows::embedded::{self, Options};
use holdfast_store::rows::{Batch, Rows};

use super::super::support::customer::texts;
use super::super::support::{Customer, Node};

/// A public event of the unknown kind 254 with the unknown field 99, as a later release might store it.
const UNKNOWN_EVENT: [u8; 11] = [1, 0xbf, 0x01, 0x18, 254, 0x02, 0x05, 0x18, 99, 0x01, 0xff];

#[tokio::test]
async fn a_conversation_with_a_later_releases_event_continues() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before").await.ok_json();
    let last = customer.events().await.last().and_then(|event| event["seq"].as_u64()).expect("a seq");
    node.kill();
    let id = JournalId::Session(SessionId::parse(&customer.session).expect("an id"));
    let store: Arc<dyn Rows> = embedded::open(Options::new(node.data_dir())).expect("the store must open");
    // Write the event in the epoch that the killed node used. On a node's first start, every shard has
    // generation 1 and epoch counter 1.
    let row = claim::put_event(
        &id,
        Epoch::new(1, 1),
        Seq(last + 1),
        &StoredEvent::new(Seq(last), 0, &UNKNOWN_EVENT),
    );
    store.write(Batch { mutations: vec![row] }).await.expect("the write should succeed");
    drop(store);

    node.start_and_wait().await;
    customer.send("m2", "after").await.ok_json();
    let events = customer.events().await;
    let later =
        events.iter().find(|event| event["seq"] == last + 1).expect("the unknown event must keep its seq");
    assert_eq!(later["type"], "later");
    let stored: Vec<String> = texts(&events).iter().map(ToString::to_string).collect();
    assert!(stored.ends_with(&["before".into(), "after".into()]), "{stored:?}");
}
