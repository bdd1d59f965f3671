//! A conversation between a GMS client and an agent.

use serde_json::{Value, json};

use super::super::support::{Agent, Node};
use super::{Chat, assert_well_formed, event_types, gms_node, message_texts};

#[tokio::test]
async fn the_client_receives_messages_and_typing_and_its_chat_survives_a_crash() {
    let mut node = gms_node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let (mut chat, _) = Chat::begin(&node).await;
    ann.accept(&mut desk, &chat.id).await;
    let joined = chat.await_event("ParticipantJoined").await;
    let last = joined["messages"].as_array().and_then(|all| all.last()).expect("a message");
    assert_eq!(last["from"]["type"], "Agent", "{joined}");

    let typing = json!({"op": "typing", "session": chat.id, "on": true});
    assert!(desk.send(&typing).await);
    assert_eq!(chat.await_event("TypingStarted").await["messages"][0]["from"]["type"], "Agent");
    assert!(event_types(&chat.call("refresh", &[]).await).is_empty(), "typing must be reported only once");
    ann.send_text(&mut desk, &chat.id, "a1", "Let me look.").await;
    let response = chat.call("refresh", &[]).await;
    assert_eq!(
        (event_types(&response), message_texts(&response)),
        (vec!["Message", "TypingStopped"], vec!["Let me look."])
    );

    check_quick_replies(&ann, &mut chat).await;
    let before = chat.clone();
    assert_eq!(message_texts(&chat.call("send", &[("message", "Thank you")]).await), ["Thank you"]);
    node.kill();
    node.start_and_wait().await;
    check_retries(&node, &mut chat, before).await;
    let ended = ann.request("POST", &format!("/v1/sessions/{}/close", chat.id)).json(&json!({})).send().await;
    ended.ok_json();
    let over = chat.call("refresh", &[]).await;
    assert_eq!(over["chatEnded"], true, "{over}");
}

/// Checks that quick replies arrive as a JSON string in the event attributes, where widgets expect that
/// string.
async fn check_quick_replies(ann: &Agent, chat: &mut Chat) {
    let items = json!([{"id": "y", "title": "Yes"}, {"id": "n", "title": "No"}]);
    let asked = json!({"text": "Today?", "content": {"type": "quick_replies", "items": items}});
    ann.request("POST", &format!("/v1/sessions/{}/messages", chat.id)).json(&asked).send().await.ok_json();
    let response = chat.call("refresh", &[]).await;
    let shown = &response["messages"][0]["eventAttributes"]["structured-content"]["genesys-chat"]["content"];
    let shown: Value =
        serde_json::from_str(shown.as_str().unwrap_or_default()).expect("a string that contains JSON");
    assert_eq!(
        (&shown["contentType"], &shown["content"][1]["text"]),
        (&json!("quick-replies"), &json!("No"))
    );
}

/// Checks how retries are detected. GMS clients send no message ids, so the server compares the text and the
/// transcript position. If both match an earlier message, the new message is a duplicate. The detection must
/// work even after a restart.
async fn check_retries(node: &Node, chat: &mut Chat, mut before: Chat) {
    assert_eq!(message_texts(&before.clone().call("send", &[("message", "Thank you")]).await), ["Thank you"]);
    assert_eq!(
        message_texts(&before.call("send", &[("message", "Thank you!")]).await),
        ["Thank you", "Thank you!"]
    );
    for _ in 0..2 {
        assert_well_formed(&chat.call_unchecked("send", &[("message", "yes")]).await.ok_json());
    }
    let all = chat.call_unchecked("refresh", &[("transcriptPosition", "1")]).await.ok_json();
    let talk: Vec<&str> =
        message_texts(&all).into_iter().filter(|text| !text.starts_with("Welcome")).collect();
    assert_eq!(talk, ["Let me look.", "Today?", "Thank you", "Thank you!", "yes", "yes"]);
    let native = super::super::support::customer::texts(&chat.native_customer(node).events().await);
    assert_eq!(message_texts(&all), native);
}
