//! The basic end-to-end test: a customer and an agent chat, the node is killed, and the conversation
//! continues.

use serde_json::json;

use crate::support::customer::texts;
use crate::support::{Agent, Customer, Node};

#[tokio::test]
async fn a_conversation_survives_a_kill() {
    let mut node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let customer = Customer::create(&node, "support").await;
    let session = customer.session.clone();
    ann.accept(&mut desk, &session).await;

    let mut page = customer.socket(0).await.expect("a socket");
    page.wait_joined("agent").await;
    assert!(page.send(&json!({"op": "send", "id": "c1", "text": "My parcel is late."})).await);
    page.wait_ack("c1").await;
    assert_eq!(desk.wait_message("My parcel is late.").await["by"], customer.party);
    let me = ann.request("GET", "/v1/agents/me").send().await.ok_json();
    assert_eq!((&me["state"], &me["busy"]), (&json!("ready"), &json!(1)), "{me}");
    ann.send_text(&mut desk, &session, "a1", "Let me look.").await;
    let seen = page.wait_message("Let me look.").await["seq"].as_u64().expect("a seq");

    node.kill();
    node.start_and_wait().await;
    // Retry an acknowledged message with its id, as a client would after a lost response. The message must
    // not be stored twice.
    let repeated = customer.send("c1", "My parcel is late.").await.ok_json();
    assert_eq!(repeated["repeated"], true);

    let mut page = customer.socket(seen).await.expect("a socket");
    let mut desk = ann.socket().await.expect("a socket");
    assert!(page.send(&json!({"op": "send", "id": "c2", "text": "Any news?"})).await);
    page.wait_ack("c2").await;
    desk.wait_message("Any news?").await;
    ann.send_text(&mut desk, &session, "a2", "It arrives today.").await;
    page.wait_message("It arrives today.").await;

    let stored = texts(&customer.events().await);
    let talk: Vec<&str> =
        stored.iter().map(String::as_str).filter(|text| !text.starts_with("Welcome")).collect();
    assert!(node.stop().await.success());
    assert_eq!(talk, ["My parcel is late.", "Let me look.", "Any news?", "It arrives today."]);
}
