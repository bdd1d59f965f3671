//! A GMS client sees nothing of a consult.

use serde_json::json;

use super::super::support::Agent;
use super::super::support::node::{NodePlan, center};
use super::{Chat, event_types, message_texts};

#[tokio::test]
async fn a_consultants_name_messages_and_typing_are_hidden() {
    let sections = "[gms]\n[queue.pool]\nunit = \"demo\"\npull = true\n";
    let node = NodePlan::new().center(&format!("{}\n{sections}", center())).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let mut desk = ann.go_ready().await;
    let mut bens_desk = ben.socket().await.expect("a socket");
    let (mut chat, _) = Chat::begin(&node).await;
    let session = chat.id.clone();
    ann.accept(&mut desk, &session).await;
    chat.await_event("ParticipantJoined").await;

    assert!(desk.send(&json!({"op": "consult", "session": session, "agent": "ben"})).await);
    let reservation = bens_desk.find(|frame| frame["offer"].get("reservation").cloned()).await;
    assert!(bens_desk.send(&json!({"op": "accept", "session": session, "reservation": reservation})).await);
    bens_desk.find(|frame| (frame["event"]["type"] == "consult_accepted").then_some(())).await;
    ben.send_text(&mut bens_desk, &session, "b1", "Offer a refund.").await;
    assert!(bens_desk.send(&json!({"op": "typing", "session": session, "on": true})).await);
    desk.find(|frame| frame.get("typing").map(drop)).await;
    let answer = chat.call("refresh", &[]).await;
    assert!(event_types(&answer).is_empty(), "{answer}");

    assert!(bens_desk.send(&json!({"op": "leave", "id": "bye", "session": session})).await);
    bens_desk.wait_ack("bye").await;
    ann.send_text(&mut desk, &session, "a1", "You get a refund.").await;
    let answer = chat.call("refresh", &[]).await;
    assert_eq!((event_types(&answer), message_texts(&answer)), (vec!["Message"], vec!["You get a refund."]));
    let all = chat.call_unchecked("refresh", &[("transcriptPosition", "1")]).await.text;
    assert!(!all.contains("\"Ben\"") && !all.contains("Offer a refund"), "{all}");
}
