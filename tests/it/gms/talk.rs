//! A conversation between a GMS client and an agent.

use serde_json::{Value, json};

use super::super::support::{Agent, Node};
use super::{Chat, check, node, texts_of, types};

#[tokio::test]
async fn the_client_receives_messages_and_typing_and_its_chat_survives_a_crash() {
    let mut node = node().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.ready().await;
    let (mut chat, _) = Chat::begin(&node).await;
    ann.accept(&mut desk, &chat.id).await;
    let joined = chat.await_event("ParticipantJoined").await;
    let last = joined["messages"].as_array().and_then(|all| all.last()).expect("a message");
    assert_eq!(last["from"]["type"], "Agent", "{joined}");

    let typing = json!({"op": "typing", "session": chat.id, "on": true});
    assert!(desk.send(&typing).await);
    assert_eq!(chat.await_event("TypingStarted").await["messages"][0]["from"]["type"], "Agent");
    assert!(types(&chat.does("refresh", &[]).await).is_empty(), "typing must be reported only once");
    ann.say(&mut desk, &chat.id, ("a1", "Let me look.")).await;
    let response = chat.does("refresh", &[]).await;
    assert_eq!(
        (types(&response), texts_of(&response)),
        (vec!["Message", "TypingStopped"], vec!["Let me look."])
    );

    choices(&ann, &mut chat).await;
    let before = chat.clone();
    assert_eq!(texts_of(&chat.does("send", &[("message", "Thank you")]).await), ["Thank you"]);
    node.kill();
    node.start_again().await;
    check_retries(&node, &mut chat, before).await;
    let ended = ann.request("POST", &format!("/v1/sessions/{}/close", chat.id)).json(&json!({})).send().await;
    ended.good();
    let over = chat.does("refresh", &[]).await;
    assert_eq!(over["chatEnded"], true, "{over}");
}

/// Checks that quick replies arrive as a JSON string in the event attributes, where widgets expect that
/// string.
async fn choices(ann: &Agent, chat: &mut Chat) {
    let items = json!([{"id": "y", "title": "Yes"}, {"id": "n", "title": "No"}]);
    let asked = json!({"text": "Today?", "content": {"type": "quick_replies", "items": items}});
    ann.request("POST", &format!("/v1/sessions/{}/messages", chat.id)).json(&asked).send().await.good();
    let response = chat.does("refresh", &[]).await;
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
    assert_eq!(texts_of(&before.clone().does("send", &[("message", "Thank you")]).await), ["Thank you"]);
    assert_eq!(
        texts_of(&before.does("send", &[("message", "Thank you!")]).await),
        ["Thank you", "Thank you!"]
    );
    for _ in 0..2 {
        check(&chat.raw("send", &[("message", "yes")]).await.good());
    }
    let all = chat.raw("refresh", &[("transcriptPosition", "1")]).await.good();
    let talk: Vec<&str> = texts_of(&all).into_iter().filter(|text| !text.starts_with("Welcome")).collect();
    assert_eq!(talk, ["Let me look.", "Today?", "Thank you", "Thank you!", "yes", "yes"]);
    let native = super::super::support::customer::texts(&chat.native(node).events().await);
    assert_eq!(texts_of(&all), native);
}
