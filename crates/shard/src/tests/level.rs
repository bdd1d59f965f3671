//! An event above the cluster's storage level is never stored. No valid configuration produces one, so these
//! tests store a custom flow at level 1: its second question is a structured message, which requires level 2.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::codec::Row;
use holdfast_conversation::session::Refusal;
use holdfast_conversation::session::input::Act;
use holdfast_shard_api::api::RequestError;
use holdfast_store::store::rows::embedded::disk::Disk;
use holdfast_store::store::rows::embedded::{Options, open_at};
use holdfast_store::store::rows::{Rows, Table};

use super::harness::{Clock, Node, accepted, center, customer, live, session};

const FLOW: &str = r#"
[[flow.main]]
step = "name"
ask = "What is your name?"
within = "5s"
[[flow.main]]
step = "topic"
ask = "What is it about?"
choices = ["Order", "Other"]
[[flow.main]]
step = "agent"
queue = "support"
"#;

fn center_with_flow() -> String {
    center().replace("[service.support]\n", "[service.support]\nflow = \"main\"\n") + FLOW
}

/// A node at level 1, with a session that waits for the answer to the first question.
async fn start(clock: &Arc<Clock>) -> Node {
    let options = Options { reserve_bytes: 0, die: Arc::new(|_| ()), ..Options::new("unused") };
    let store = open_at(Box::new(Disk::new()), options).unwrap();
    let version_1 = (Bytes::from_static(b"center"), Bytes::copy_from_slice(&1_u64.to_be_bytes()));
    store.compare_and_set(Table::Config, version_1, None, center_with_flow().into()).await.unwrap();
    let node = Node::on(store, clock).await.unwrap();
    assert_eq!(node.router.center().level, 1);
    accepted(&node.create(session(1)).await);
    node
}

async fn highest_stored_level(node: &Node) -> u32 {
    node.all(session(1)).await.unwrap().iter().map(|event| event.what.level()).max().unwrap()
}

#[test]
fn an_act_above_the_level_is_rejected_whole_until_the_level_rises() {
    live(async {
        let node = start(&Clock::new()).await;
        let before = node.all(session(1)).await.unwrap();
        let answer = ("m1", None, "Kim");
        let rejected = node.say(&customer(), session(1), answer).await;
        assert_eq!(rejected, Err(Refusal::LevelTooLow { required: 2 }.into()));
        assert_eq!(node.all(session(1)).await.unwrap(), before);

        node.router.apply_center(1, center_with_flow()).await.unwrap();
        let (_, is_duplicate) = accepted(&node.say(&customer(), session(1), answer).await);
        assert!(!is_duplicate);
        assert_eq!(highest_stored_level(&node).await, 2);
    });
}

#[test]
fn a_timer_above_the_level_quarantines_the_session() {
    live(async {
        let clock = Clock::new();
        let node = start(&clock).await;
        clock.advance(6_000);
        let customer = customer();
        let typing = || ("t", None, Act::Typing { on: false, preview: None });
        let quarantined = async {
            while node.ask(&customer, session(1), typing()).await != Err(RequestError::Quarantined) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(10), quarantined).await.expect("the question times out");
        assert_eq!(highest_stored_level(&node).await, 0);
    });
}
