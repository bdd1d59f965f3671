//! How chats and Bayeux sessions end, with the service defaults of `holdfast init`.

use rustix::process::Signal;
use serde_json::{Value, json};

use super::comet::Client;
use super::{Chat, NodePlan, center, message_texts, post_form};
use crate::support::http::http_request;
use crate::support::node::API_KEY;
use crate::support::wait::{WAIT_TIMEOUT, until};
use crate::support::{Agent, Customer, Node};

const TABLES: &str = r#"
[service_defaults]
inbox = false
[gms]
service = { "Customer Support" = "night" }
[hours.never]
zone = "UTC"
open = []
[service.night]
unit = "demo"
queue = "support"
hours = "never"
timers = { absent_after = "1s" }
"#;
const QUESTION: &str = "Where is my parcel?";
const REPLY: &str = "It comes tomorrow.";

async fn start() -> Node {
    NodePlan::new().center(&format!("{}{TABLES}", center())).start().await
}

fn chat_of(node: &Node, begun: &Value) -> Chat {
    let base = format!("{}/genesys/2/chat/night", node.public_url());
    let text = |name: &str| begun[name].as_str().expect(name).to_owned();
    let id = text("chatId");
    let user = text("userId");
    let key = text("secureKey");
    let alias = text("alias");
    Chat { base, id, user, key, alias, next_position: 1 }
}

async fn leave_by_rest(node: &Node) -> Chat {
    let url = format!("{}/genesys/2/chat/night", node.public_url());
    let mut chat = chat_of(node, &post_form(&url, &[("nickname", "Ada")]).await.ok_json());
    chat.call("send", &[("message", QUESTION)]).await;
    chat
}

async fn leave_by_comet(node: &Node) -> (Client, Chat) {
    let client = Client::handshake(node).await;
    client.publish(json!({"operation": "requestChat", "nickname": "Ada"})).await;
    let chat = chat_of(node, &client.poll_data().await);
    client.publish(json!({"operation": "sendMessage", "message": QUESTION, "secureKey": chat.key})).await;
    (client, chat)
}

/// Polls until a notification has `chatEnded`.
async fn wait_for_end(client: &Client) {
    let poll = json!({"channel": "/meta/connect", "clientId": client.id});
    let has_ended = |replies: Value| {
        replies.as_array().into_iter().flatten().any(|reply| reply["data"]["chatEnded"] == true)
    };
    let ended = async { while !has_ended(client.post("", &poll).await) {} };
    tokio::time::timeout(WAIT_TIMEOUT, ended).await.expect("chatEnded");
}

async fn read_as_staff(node: &Node, path: &str) -> Value {
    http_request("GET", &format!("{}/v1/sessions/{path}", node.staff_url()))
        .bearer(API_KEY)
        .send()
        .await
        .ok_json()
}

/// An agent is offered the chat, replies and concludes it.
async fn serve_as_agent(node: &Node, session: &str) {
    let ann = Agent::sign_in(node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, session).await;
    ann.send_text(&mut desk, session, "m1", REPLY).await;
    ann.request("POST", &format!("/v1/sessions/{session}/conclude")).json(&json!({})).send().await.ok_json();
}

async fn assert_ended_without_survey(node: &Node, chat: &mut Chat) {
    let last = chat.call("refresh", &[]).await;
    assert_eq!(last["chatEnded"], true);
    assert_eq!(message_texts(&last).last(), Some(&REPLY), "{last}");
    assert_eq!(read_as_staff(node, &chat.id).await.get("asks"), None);
}

#[tokio::test]
async fn a_rest_client_gets_no_survey() {
    let node = start().await;
    let mut chat = leave_by_rest(&node).await;
    serve_as_agent(&node, &chat.id).await;
    assert_ended_without_survey(&node, &mut chat).await;
}

#[tokio::test]
async fn a_cometd_client_gets_no_survey() {
    let node = start().await;
    let (client, mut chat) = leave_by_comet(&node).await;
    tokio::join!(serve_as_agent(&node, &chat.id), wait_for_end(&client));
    assert_ended_without_survey(&node, &mut chat).await;
}

#[tokio::test]
async fn a_left_message_stays_queued_after_a_rest_disconnect() {
    let node = start().await;
    let mut chat = leave_by_rest(&node).await;
    assert_eq!(chat.call("disconnect", &[]).await["chatEnded"], true);
    assert_eq!(read_as_staff(&node, &chat.id).await["state"], "online");

    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &chat.id).await;
    ann.send_text(&mut desk, &chat.id, "m1", REPLY).await;
    chat.call("disconnect", &[]).await;
    assert_eq!(chat.call("refresh", &[]).await["chatEnded"], true, "after the reply, the customer leaves");
}

#[tokio::test]
async fn a_left_message_stays_queued_after_a_cometd_disconnect() {
    let node = start().await;
    let (client, chat) = leave_by_comet(&node).await;
    client.publish(json!({"operation": "disconnect", "secureKey": chat.key})).await;
    wait_for_end(&client).await;
    assert_eq!(read_as_staff(&node, &chat.id).await["state"], "online");
    let path = format!("{}/events?from=0", chat.id);
    until("the customer to be away", || async {
        let page = read_as_staff(&node, &path).await;
        page["events"].as_array()?.iter().any(|event| event["type"] == "away").then_some(())
    })
    .await;
    serve_as_agent(&node, &chat.id).await;
}

#[tokio::test]
async fn the_public_leave_keeps_a_left_message_only_with_keep() {
    let node = start().await;
    for (then, stays) in [("keep", true), ("close_if_no_agent", false), ("close", false)] {
        let customer = Customer::create_with(&node, &json!({"service": "night", "text": QUESTION})).await;
        customer.request("POST", "/leave").json(&json!({"id": "bye", "then": then})).send().await.ok_json();
        let status = read_as_staff(&node, &customer.session).await;
        assert_eq!(status["state"] == "online", stays, "{then}: {status}");
    }
}

#[tokio::test]
async fn a_draining_node_rejects_handshakes_with_a_retry_interval() {
    let node = start().await;
    let url = format!("{}/genesys/cometd", node.public_url());
    // An open event stream keeps the node draining.
    let customer = Customer::create(&node, "support").await;
    let events = customer.request("GET", "/events?from=0").header("accept", "text/event-stream");
    let mut stream = events.open_stream().await;
    let mut received = String::from_utf8_lossy(&stream.next_chunk().await).into_owned();
    node.signal(Signal::TERM);
    while !received.contains("event: resume") {
        received.push_str(&String::from_utf8_lossy(&stream.next_chunk().await));
    }

    let (status, headers, body) =
        http_request("POST", &url).json(&json!({"channel": "/meta/handshake"})).send_raw().await;
    let replies: Value = serde_json::from_slice(&body).expect("JSON");
    assert_eq!((status, &replies[0]["successful"]), (200, &json!(false)), "{replies}");
    assert_eq!(replies[0]["advice"], json!({"reconnect": "handshake", "interval": 1000}));
    assert_eq!(headers["connection"], "close");
}
