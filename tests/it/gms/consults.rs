//! A GMS client sees nothing of a consult.

use serde_json::json;

use super::super::support::Agent;
use super::super::support::node::{Plan, center};
use super::{Chat, texts_of, types};

#[tokio::test]
async fn a_consultants_name_messages_and_typing_are_hidden() {
    let sections = "[gms]\n[queue.pool]\nunit = \"demo\"\npull = true\n";
    let node = Plan::new().center(&format!("{}\n{sections}", center())).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let mut desk = ann.ready().await;
    let mut bens_desk = ben.socket().await.expect("a socket");
    let (mut chat, _) = Chat::begin(&node).await;
    let session = chat.id.clone();
    ann.accept(&mut desk, &session).await;
    chat.await_event("ParticipantJoined").await;

    assert!(desk.send(&json!({"op": "consult", "session": session, "agent": "ben"})).await);
    let reservation = bens_desk.find(|frame| frame["offer"].get("reservation").cloned()).await;
    assert!(bens_desk.send(&json!({"op": "accept", "session": session, "reservation": reservation})).await);
    bens_desk.find(|frame| (frame["event"]["type"] == "consult_accepted").then_some(())).await;
    ben.say(&mut bens_desk, &session, ("b1", "Offer a refund.")).await;
    assert!(bens_desk.send(&json!({"op": "typing", "session": session, "on": true})).await);
    desk.find(|frame| frame.get("typing").map(drop)).await;
    let answer = chat.does("refresh", &[]).await;
    assert!(types(&answer).is_empty(), "{answer}");

    assert!(bens_desk.send(&json!({"op": "leave", "id": "bye", "session": session})).await);
    bens_desk.ack("bye").await;
    ann.say(&mut desk, &session, ("a1", "You get a refund.")).await;
    let answer = chat.does("refresh", &[]).await;
    assert_eq!((types(&answer), texts_of(&answer)), (vec!["Message"], vec!["You get a refund."]));
    let all = chat.raw("refresh", &[("transcriptPosition", "1")]).await.text;
    assert!(!all.contains("\"Ben\"") && !all.contains("Offer a refund"), "{all}");
}
