//! A later release was here for a while, and its rows are still there: the conversations in which it wrote go on.

use std::sync::Arc;

use holdfast::store::journal::row::Stored;
use holdfast::store::journal::{Epoch, claim};
use holdfast::store::rows::embedded::{self, Options};
use holdfast::store::rows::{Batch, Rows};
use holdfast::types::{JournalId, Seq, SessionId};

use super::super::support::customer::texts;
use super::super::support::{Customer, Node};

/// An event of kind 254 with a field 99 that everybody may see, as a later release would store it.
const EVENT: [u8; 11] = [1, 0xbf, 0x01, 0x18, 254, 0x02, 0x05, 0x18, 99, 0x01, 0xff];

#[tokio::test]
async fn a_conversation_in_which_a_later_release_wrote_goes_on() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before").await.good();
    let last = customer.events().await.last().and_then(|event| event["seq"].as_u64()).expect("a seq");
    node.kill();
    let id = JournalId::Session(SessionId::parse(&customer.session).expect("an id"));
    let store: Arc<dyn Rows> = embedded::open(Options::new(node.data())).expect("the store opens");
    // The first start of a node is generation 1, and its workers' epoch the first of that.
    let row = claim::put_event(&id, Epoch::new(1, 1), Seq(last + 1), &Stored::new(Seq(last), 0, &EVENT));
    store.write(Batch { mutations: vec![row] }).await.expect("it is written");
    drop(store);

    node.start_again().await;
    customer.send("m2", "after").await.good();
    let events = customer.events().await;
    let later = events.iter().find(|event| event["seq"] == last + 1).expect("it has its place");
    assert_eq!(later["type"], "later");
    let said: Vec<String> = texts(&events).iter().map(ToString::to_string).collect();
    assert!(said.ends_with(&["before".into(), "after".into()]), "{said:?}");
}
