//! Bayeux 1.0, as far as clients of this API speak it: what each message is answered. Holds no poll open: that is for whoever carries the
//! messages.

use std::net::IpAddr;
use std::sync::Arc;

use serde_json::{Map, Value, json};

use super::chats::{self, Line};
use super::clients::Client;
use crate::edge::ApiState;
use crate::limits::POLL_SECONDS;

/// Messages of one request.
const MESSAGES: usize = 64;
/// Clients look for exactly this text.
const UNKNOWN: &str = "402::Unknown client";

/// What a message comes to.
pub enum Reply {
    /// An answer.
    Now(Value),
    /// An answer that may wait until there is news.
    Poll(Poll),
}

/// A poll.
pub struct Poll {
    /// Whose.
    pub client: Arc<Client>,
    /// Whether it wants an answer at once.
    pub at_once: bool,
    answer: Map<String, Value>,
}

impl Poll {
    /// Its answer, with the number of the answers that the client has had.
    pub fn answer(mut self, batch: u64) -> Value {
        if self.client.has_ended() {
            return unknown(self.answer);
        }
        if self.client.acknowledges() {
            self.answer.insert("ext".into(), json!({"ack": batch}));
        }
        self.answer.insert("successful".into(), true.into());
        self.answer.insert("advice".into(), advice());
        Value::Object(self.answer)
    }
}

fn advice() -> Value {
    json!({"reconnect": "retry", "interval": 0, "timeout": POLL_SECONDS * 1_000})
}

/// The messages of a request: a list, or one alone.
pub fn messages(text: &[u8]) -> Option<Vec<Value>> {
    let messages = match serde_json::from_slice(text).ok()? {
        Value::Array(messages) => messages,
        one @ Value::Object(_) => vec![one],
        _ => return None,
    };
    (messages.len() <= MESSAGES && messages.iter().all(Value::is_object)).then_some(messages)
}

/// The id of whoever sent messages.
pub fn sender(messages: &[Value]) -> Option<&str> {
    messages.iter().find_map(|message| message["clientId"].as_str())
}

/// Whether a client begins with these messages.
pub fn begins(messages: &[Value]) -> bool {
    messages.iter().any(|message| message["channel"] == "/meta/handshake")
}

/// Answers one message.
pub async fn hear(shared: &Arc<ApiState>, message: &Value, address: Option<IpAddr>) -> Reply {
    let channel = message["channel"].as_str().unwrap_or_default();
    let mut answer = Map::new();
    answer.insert("channel".into(), channel.into());
    if !message["id"].is_null() {
        answer.insert("id".into(), message["id"].clone());
    }
    if channel == "/meta/handshake" {
        return Reply::Now(handshake(shared, message, answer));
    }
    if channel.is_empty() {
        return Reply::Now(failed(answer, "400::channel_missing"));
    }
    let known = message["clientId"].as_str().and_then(|id| shared.comet.find(id));
    let Some(client) = known.filter(|client| !client.has_ended()) else {
        return Reply::Now(unknown(answer));
    };
    match channel {
        "/meta/connect" => return connect(shared, client, message, answer),
        "/meta/disconnect" => shared.comet.forget(&client),
        "/meta/subscribe" | "/meta/unsubscribe" => {
            answer.insert("subscription".into(), message["subscription"].clone());
        }
        _ => {
            if let Some(service) = channel.strip_prefix("/service/chatV2/") {
                let line = Line { client, channel: channel.to_owned() };
                chats::publish(shared, &line, (service, &message["data"]), address).await;
            }
        }
    }
    answer.insert("successful".into(), true.into());
    Reply::Now(Value::Object(answer))
}

fn connect(shared: &ApiState, client: Arc<Client>, message: &Value, answer: Map<String, Value>) -> Reply {
    if let Some(batch) = message["ext"]["ack"].as_u64() {
        client.received(batch);
    }
    let at_once = message["advice"]["timeout"] == 0;
    if client.may_have_missed(at_once) {
        shared.comet.forget(&client);
        return Reply::Now(unknown(answer));
    }
    Reply::Poll(Poll { client, at_once, answer })
}

fn handshake(shared: &ApiState, message: &Value, mut answer: Map<String, Value>) -> Value {
    let wanted = &message["ext"]["ack"];
    let acknowledges = *wanted == true || wanted["enabled"] == true;
    let Some(client) = shared.comet.begin(&*shared.runtime, acknowledges) else {
        return failed(answer, "503::too_many_clients");
    };
    answer.insert("successful".into(), true.into());
    answer.insert("version".into(), "1.0".into());
    answer.insert("minimumVersion".into(), "1.0".into());
    answer.insert("clientId".into(), client.id.clone().into());
    answer
        .insert("supportedConnectionTypes".into(), json!(["websocket", "long-polling", "callback-polling"]));
    answer.insert("advice".into(), advice());
    if acknowledges {
        answer.insert("ext".into(), json!({"ack": true}));
    }
    Value::Object(answer)
}

fn failed(mut answer: Map<String, Value>, error: &str) -> Value {
    answer.insert("successful".into(), false.into());
    answer.insert("error".into(), error.into());
    Value::Object(answer)
}

/// The client begins anew at once.
fn unknown(mut answer: Map<String, Value>) -> Value {
    answer.insert("advice".into(), json!({"reconnect": "handshake", "interval": 0}));
    failed(answer, UNKNOWN)
}
