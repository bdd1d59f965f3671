//! CometD frame by frame, as clients of other makers send them: lone messages, no ids, callbacks, a node that knows nobody.

use serde_json::{Value, json};

use super::super::support::http::ask;
use super::super::support::{Node, Socket};
use super::{check, node, types};

const CHANNEL: &str = "/service/chatV2/Customer Support";

/// A client that polls.
pub(super) struct Client {
    pub url: String,
    pub id: String,
}

impl Client {
    pub async fn begin(node: &Node) -> Self {
        let mut client = Self { url: format!("{}/genesys/cometd", node.public()), id: String::new() };
        let hello = json!({"channel": "/meta/handshake", "version": "1.0", "supportedConnectionTypes": ["long-polling"]});
        // One message alone, without an id, to the path that the JavaScript client takes.
        let answers = client.raw("/handshake", &hello).await;
        assert_eq!((&answers[0]["successful"], answers[0].get("id")), (&json!(true), None), "{answers}");
        client.id = answers[0]["clientId"].as_str().expect("an id").to_owned();
        client
    }

    pub async fn raw(&self, path: &str, messages: &Value) -> Value {
        ask("POST", &format!("{}{path}", self.url)).json(messages).send().await.good()
    }

    pub async fn publish(&self, data: Value) {
        let message = json!({"channel": CHANNEL, "id": "7", "clientId": self.id, "data": data});
        let answers = self.raw("/", &json!([message])).await;
        assert_eq!(answers, json!([{"channel": CHANNEL, "id": "7", "successful": true}]));
    }

    /// Polls until there is data.
    pub async fn data(&self) -> Value {
        loop {
            let poll = json!([{"channel": "/meta/connect", "connectionType": "long-polling", "id": 9, "clientId": self.id}]);
            let answers = self.raw("/connect", &poll).await;
            let answers = answers.as_array().expect("a list");
            let last = answers.last().expect("the poll's own answer");
            assert_eq!(
                (&last["channel"], &last["id"], &last["successful"]),
                (&json!("/meta/connect"), &json!(9), &json!(true))
            );
            if let Some(message) = answers.iter().find(|message| message["channel"] == CHANNEL) {
                check(&message["data"]);
                return message["data"].clone();
            }
        }
    }
}

#[tokio::test]
async fn a_client_that_a_node_does_not_know_begins_anew_and_misses_nothing() {
    let mut node = node().await;
    let client = Client::begin(&node).await;
    client
        .publish(json!({"operation": "requestChat", "nickname": "Ada", "userData": {"Tier": "gold"}}))
        .await;
    let begun = client.data().await;
    assert_eq!(types(&begun)[0], "ParticipantJoined");
    let key = &begun["secureKey"];
    client.publish(json!({"operation": "sendMessage", "message": "Hello", "secureKey": key})).await;
    let heard = client.data().await;
    assert_eq!(heard["messages"][0]["text"], "Hello", "{heard}");
    node.kill();
    node.start_again().await;
    let poll = json!({"channel": "/meta/connect", "id": "1", "clientId": client.id, "connectionType": "long-polling"});
    let answers = client.raw("", &poll).await;
    let unknown = json!([{"channel": "/meta/connect", "id": "1", "successful": false, "error": "402::Unknown client",
        "advice": {"reconnect": "handshake", "interval": 0}}]);
    assert_eq!(answers, unknown);
    let client = Client::begin(&node).await;
    let from = begun["nextPosition"].clone();
    client
        .publish(json!({"operation": "requestNotifications", "secureKey": key, "transcriptPosition": from}))
        .await;
    let again = client.data().await;
    assert_eq!(again["messages"], heard["messages"], "under the same numbers");
    client.publish(json!({"operation": "refresh", "secureKey": key, "transcriptPosition": -1})).await;
    assert_eq!(client.data().await["messages"], heard["messages"], "the newest");
    client.publish(json!({"operation": "refresh", "secureKey": "nobody's"})).await;
    assert_eq!(client.data().await["errors"][0]["code"], 404);
    client.publish(json!({"operation": "disconnect", "secureKey": key})).await;
    assert_eq!(client.data().await["chatEnded"], true);
}

#[tokio::test]
async fn pages_that_cannot_ask_otherwise_poll_by_callback_and_others_over_a_websocket() {
    let node = node().await;
    let hello = "%5B%7B%22channel%22%3A%22%2Fmeta%2Fhandshake%22%7D%5D";
    let url = format!("{}/genesys/cometd?jsonp=jQuery1&message={hello}", node.public());
    let answer = ask("GET", &url).send().await;
    assert!(
        answer.kind.starts_with("text/javascript") && answer.text.starts_with("/**/jQuery1([{"),
        "{}",
        answer.text
    );
    assert_eq!(
        ask("GET", &format!("{}/genesys/cometd?jsonp=alert(1)&message={hello}", node.public()))
            .send()
            .await
            .status,
        400
    );

    let mut socket =
        Socket::open(&format!("{}/genesys/cometd", node.public()), "none").await.expect("a socket");
    assert!(socket.send(&json!([{"channel": "/meta/handshake", "id": "1"}])).await);
    let id = socket.find(|frames| frames[0]["clientId"].as_str().map(ToOwned::to_owned)).await;
    assert!(socket.send(&json!([{"channel": "/meta/connect", "id": "2", "clientId": id}])).await);
    let data = json!({"operation": "requestChat", "firstName": "Ada", "lastName": "Lee"});
    assert!(socket.send(&json!([{"channel": CHANNEL, "id": "3", "clientId": id, "data": data}])).await);
    let begun = socket.find(|frames| {
        (frames[0]["channel"] == CHANNEL).then(|| frames[0]["data"].clone()).filter(Value::is_object)
    });
    assert_eq!(begun.await["messages"][0]["from"]["nickname"], "Ada Lee");
}

#[tokio::test]
async fn a_client_whose_poll_was_lost_with_a_message_in_it_begins_anew() {
    let node = node().await;
    let client = Client::begin(&node).await;
    let at_once = json!({"channel": "/meta/connect", "clientId": client.id, "advice": {"timeout": 0}});
    assert_eq!(client.raw("", &at_once).await[0]["successful"], true, "the first poll of every client");
    client.publish(json!({"operation": "requestChat", "nickname": "Ada"})).await;
    client.data().await;
    assert_eq!(client.raw("", &at_once).await[0]["error"], "402::Unknown client");
}
