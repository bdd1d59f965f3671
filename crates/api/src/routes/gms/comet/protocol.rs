//! Implements the subset of Bayeux 1.0 that GMS clients use. This module computes the reply to each message,
//! and the transport is responsible for holding polls open.

use std::net::IpAddr;
use std::sync::Arc;

use axum::http::HeaderMap;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::LONG_POLL_MAX_SECS;
use serde_json::{Map, Value, json};
use tokio::sync::SemaphorePermit;

use super::bridge;
use super::chats::{self, ClientChannel};
use super::clients::Client;
use crate::http::buffer;
use crate::policy::ApiState;
use crate::routes::RouteState;
use crate::routes::gms::form::json;

const MESSAGES_PER_REQUEST_MAX: usize = 64;
/// The error for an unknown client id. Clients look for exactly this text.
const UNKNOWN_CLIENT_ERROR: &str = "402::Unknown client";
/// How long a client waits after a rejected handshake, in milliseconds.
const HANDSHAKE_RETRY_MS: u64 = 1_000;

/// Prefix of the channels of the chat API; the service name follows.
pub const CHAT_CHANNEL_PREFIX: &str = "/service/chatV2/";

/// The request that carried a message.
#[derive(Clone, Copy)]
pub struct RequestInfo<'a> {
    pub address: Option<IpAddr>,
    /// The request's headers, if an upstream server may need them.
    pub headers: Option<&'a HeaderMap>,
}

/// Parsed messages. They count against the memory budget for request bodies until they are dropped.
pub struct Messages {
    pub list: Vec<Value>,
    pub _memory_permit: SemaphorePermit<'static>,
}

/// The result of handling a message.
pub enum Reply {
    Immediate(Value),
    /// A reply that may wait until there are messages to deliver.
    Poll(Poll),
}

/// A pending `/meta/connect`.
pub struct Poll {
    pub client: Arc<Client>,
    pub is_immediate: bool,
    response: Map<String, Value>,
}

impl Poll {
    /// The reply, with the number of the batch that it delivers.
    pub fn into_reply(mut self, batch: u64) -> Value {
        if self.client.has_ended() {
            return unknown_client_reply(self.response);
        }
        if self.client.acknowledges() {
            self.response.insert("ext".into(), json!({"ack": batch}));
        }
        self.response.insert("successful".into(), true.into());
        self.response.insert("advice".into(), advice());
        Value::Object(self.response)
    }
}

fn advice() -> Value {
    json!({"reconnect": "retry", "interval": 0, "timeout": LONG_POLL_MAX_SECS * 1_000})
}

/// Reserves the memory that is needed to parse `text`.
pub fn reserve(text: &[u8]) -> Result<SemaphorePermit<'static>, Problem> {
    buffer::reserve(json::check_size("body", text)?)
}

/// Parses a request, which is an array of messages or a single message.
pub fn parse_messages(text: &[u8]) -> Result<Messages, Problem> {
    let memory = reserve(text)?;
    let messages = match serde_json::from_slice(text) {
        Ok(Value::Array(messages)) => Some(messages),
        Ok(message) => Some(vec![message]),
        Err(_) => None,
    };
    let messages =
        messages.filter(|all| all.len() <= MESSAGES_PER_REQUEST_MAX && all.iter().all(Value::is_object));
    messages.map(|list| Messages { list, _memory_permit: memory }).ok_or_else(|| {
        let detail = format!(
            "The body must be a Bayeux message or a JSON array of at most {MESSAGES_PER_REQUEST_MAX} of them."
        );
        Problem { detail: detail.into(), ..Code::MalformedJson.into() }
    })
}

/// The client id of the messages' sender.
pub fn sender_id(messages: &[Value]) -> Option<&str> {
    messages.iter().find_map(|message| message["clientId"].as_str())
}

/// Whether the messages include a handshake.
pub fn has_handshake(messages: &[Value]) -> bool {
    messages.iter().any(|message| message["channel"] == "/meta/handshake")
}

/// Handles one message.
pub async fn dispatch(state: &Arc<ApiState>, message: &Value, request_info: RequestInfo<'_>) -> Reply {
    let channel = message["channel"].as_str().unwrap_or_default();
    let mut response = reply_to(channel, &message["id"]);
    if channel == "/meta/handshake" {
        return Reply::Immediate(handshake(state, message, request_info, response));
    }
    if channel.is_empty() {
        return Reply::Immediate(error_reply(response, "400::channel_missing"));
    }
    RouteState::get_or_init(state).comet_clients.sweep(state.runtime.monotonic_nanos());
    let known =
        message["clientId"].as_str().and_then(|id| RouteState::get_or_init(state).comet_clients.find(id));
    let Some(client) = known.filter(|client| !client.has_ended()) else {
        return Reply::Immediate(unknown_client_reply(response));
    };
    if let Some(url) = bridge::upstream_url(state, channel, message) {
        let reply = bridge::forward(state, &client, &url, channel, message).await;
        return Reply::Immediate(
            reply.unwrap_or_else(|_| error_reply(response, "503::upstream_unavailable")),
        );
    }
    match channel {
        "/meta/connect" => return connect(state, client, message, response),
        "/meta/disconnect" => {
            bridge::disconnect(state, &client, message).await;
            RouteState::get_or_init(state).comet_clients.remove(&client);
        }
        "/meta/subscribe" | "/meta/unsubscribe" => {
            response.insert("subscription".into(), message["subscription"].clone());
        }
        _ => {
            if let Some(service) = channel.strip_prefix(CHAT_CHANNEL_PREFIX) {
                let client_channel = ClientChannel { client, channel: channel.to_owned() };
                chats::publish(state, &client_channel, service, &message["data"], request_info.address).await;
            }
        }
    }
    response.insert("successful".into(), true.into());
    Reply::Immediate(Value::Object(response))
}

fn reply_to(channel: &str, id: &Value) -> Map<String, Value> {
    let mut response = Map::new();
    response.insert("channel".into(), channel.into());
    // Echo the id only if it is a string or a number. A pending poll keeps the id in memory, and a parsed
    // array or object could be large.
    if id.is_string() || id.is_number() {
        response.insert("id".into(), id.clone());
    }
    response
}

fn connect(state: &ApiState, client: Arc<Client>, message: &Value, response: Map<String, Value>) -> Reply {
    if let Some(batch) = message["ext"]["ack"].as_u64() {
        client.acknowledge(batch);
    }
    let is_immediate = message["advice"]["timeout"] == 0;
    if client.may_have_missed(is_immediate) {
        RouteState::get_or_init(state).comet_clients.remove(&client);
        return Reply::Immediate(unknown_client_reply(response));
    }
    Reply::Poll(Poll { client, is_immediate, response })
}

fn handshake(
    state: &Arc<ApiState>,
    message: &Value,
    request_info: RequestInfo<'_>,
    mut response: Map<String, Value>,
) -> Value {
    if is_unavailable(state) {
        return retry_handshake(response, "503::node_unavailable");
    }
    let wanted = &message["ext"]["ack"];
    let acknowledges = *wanted == true || wanted["enabled"] == true;
    let credentials = request_info.headers.map(|headers| bridge::encode_credentials(headers, message));
    let Some(client) =
        RouteState::get_or_init(state).comet_clients.register(&*state.runtime, acknowledges, credentials)
    else {
        return retry_handshake(response, "503::too_many_clients");
    };
    if request_info.headers.is_some_and(|headers| headers.contains_key("gms_user")) {
        bridge::open_for_user(state, &client);
    }
    response.insert("successful".into(), true.into());
    response.insert("version".into(), "1.0".into());
    response.insert("minimumVersion".into(), "1.0".into());
    response.insert("clientId".into(), client.id.clone().into());
    response
        .insert("supportedConnectionTypes".into(), json!(["websocket", "long-polling", "callback-polling"]));
    response.insert("advice".into(), advice());
    if acknowledges {
        response.insert("ext".into(), json!({"ack": true}));
    }
    Value::Object(response)
}

/// Whether this node is draining or isolated. Such a node would end a new Bayeux session at once.
pub fn is_unavailable(state: &ApiState) -> bool {
    state.streams.requests.is_draining() || state.streams.has_ended()
}

fn retry_handshake(mut response: Map<String, Value>, error: &str) -> Value {
    response.insert("advice".into(), json!({"reconnect": "handshake", "interval": HANDSHAKE_RETRY_MS}));
    error_reply(response, error)
}

fn error_reply(mut response: Map<String, Value>, error: &str) -> Value {
    response.insert("successful".into(), false.into());
    response.insert("error".into(), error.into());
    Value::Object(response)
}

/// The reply that tells an unknown client to handshake again immediately.
fn unknown_client_reply(mut response: Map<String, Value>) -> Value {
    response.insert("advice".into(), json!({"reconnect": "handshake", "interval": 0}));
    error_reply(response, UNKNOWN_CLIENT_ERROR)
}
