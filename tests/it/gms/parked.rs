//! GMS clients in an asynchronous service.

use serde_json::json;

use super::{Chat, NodePlan, center, event_types, post_form};
use crate::support::Agent;

const CENTER: &str = r#"
[gms]
async = "gms-later"
[service.gms-later]
unit = "demo"
queue = "support"
async = true
"#;

#[tokio::test]
async fn parking_shows_as_the_agent_leaving_and_only_a_message_wakes_the_chat() {
    let node = NodePlan::new().center(&format!("{}{CENTER}", center())).start().await;
    let base = format!("{}/genesys/2/chat/support", node.public_url());
    let begun =
        post_form(&base, &[("nickname", "Ada"), ("userData[GCTI_Chat_AsyncMode]", "true")]).await.ok_json();
    let text = |name: &str| begun[name].as_str().expect(name).to_owned();
    let id = text("chatId");
    let user = text("userId");
    let key = text("secureKey");
    let alias = text("alias");
    let mut chat = Chat { base, id, user, key, alias, next_position: 1 };
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let path = format!("/v1/sessions/{}", chat.id);
    let park = async || ann.request("POST", &format!("{path}/park")).json(&json!({})).send().await.ok_json();
    let head = async || ann.request("GET", &path).send().await.ok_json()["head"].clone();

    ann.accept(&mut desk, &chat.id).await;
    chat.call("refresh", &[]).await;
    park().await;
    let answer = chat.call("refresh", &[]).await;
    assert_eq!((event_types(&answer), &answer["chatEnded"]), (vec!["ParticipantLeft"], &json!(false)));
    for operation in ["refresh", "startTyping", "stopTyping"] {
        assert_eq!(chat.call(operation, &[]).await["chatEnded"], false);
    }
    assert_eq!(head().await["parked"]["workbin"], "agent:ann");

    chat.call("send", &[("message", "Any news?")]).await;
    ann.accept(&mut desk, &chat.id).await;
    chat.await_event("ParticipantJoined").await;
    park().await;
    chat.call_unchecked("disconnect", &[]).await.ok_json();
    let ended = head().await;
    assert!(ended["ended"].is_string() && ended["parked"].is_null(), "{ended}");
}
