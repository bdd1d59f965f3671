//! Connects a CometD client to the upstream GMS server during a migration.
//!
//! A handshake does not reveal which chat a client will resume, so every Bayeux session is held here and each
//! message is routed by its `secureKey`. For the first message that belongs upstream, the bridge opens a
//! session there on the client's behalf and passes on whatever that session receives. If it fails, the
//! client's own session ends too, and the client resumes as after a node failure. Never retries a publish.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use holdfast_api_types::errors::Problem;
use holdfast_base::limits::RESEND_INTERVAL_MS;
use serde_json::{Value, json};
use tokio::sync::{Mutex, Semaphore, SemaphorePermit};

use super::clients::Client;
use super::envelope;
use super::protocol::CHAT_CHANNEL_PREFIX;
use crate::http::forward::without_hop_by_hop;
use crate::http::meter;
use crate::policy::ApiState;
use crate::routes::RouteState;
use crate::routes::gms::{operations, upstream};

/// Upstream sessions of this process. Each holds one outbound connection.
static SESSION_PERMITS: Semaphore = Semaphore::const_new(10_000);
/// Shortest and longest pause after a poll that brought nothing, in milliseconds.
const POLL_BACKOFF_RANGE_MS: (u64, u64) = (50, 10_000);

/// A client's upstream sessions, by server URL.
#[derive(Debug, Default)]
pub struct UpstreamSessions(Mutex<BTreeMap<String, Arc<Session>>>);

#[derive(Debug)]
struct Session {
    url: String,
    headers: HeaderMap,
    client_id: String,
    _permit: SemaphorePermit<'static>,
}

/// The headers and the `ext` field of the client's handshake, which are reused for the upstream handshake.
type Credentials = (Vec<(String, String)>, Value);

/// Serializes the credentials of a handshake.
pub fn encode_credentials(headers: &HeaderMap, handshake: &Value) -> String {
    let mut headers = without_hop_by_hop(headers);
    for name in [header::ACCEPT, header::ACCEPT_ENCODING, header::CONTENT_TYPE] {
        headers.remove(name);
    }
    let headers = headers.iter().filter_map(|(name, value)| Some((name.as_str(), value.to_str().ok()?)));
    let mut ext = handshake["ext"].as_object().cloned().unwrap_or_default();
    // Acknowledgements are between the client and this node.
    ext.remove("ack");
    json!([headers.collect::<Vec<_>>(), ext]).to_string()
}

fn secure_key(message: &Value) -> &str {
    message["data"]["secureKey"].as_str().unwrap_or_default()
}

/// Whether any message carries a key that Holdfast issued.
pub fn has_local_key(state: &ApiState, messages: &[Value]) -> bool {
    messages.iter().any(|message| !upstream::owns_key(state, secure_key(message)))
}

/// The URL of the upstream server that must handle a publish or a subscription; `None` if Holdfast handles
/// it.
pub fn upstream_url(state: &ApiState, channel: &str, message: &Value) -> Option<String> {
    let center = state.center();
    let first = upstream::for_service(&center, None)?;
    let is_local = |name: &Value| name.as_str().is_none_or(|name| name.starts_with(CHAT_CHANNEL_PREFIX));
    let server = match (channel.strip_prefix(CHAT_CHANNEL_PREFIX), &message["subscription"]) {
        (Some(service), _) if message["data"]["operation"] != "requestChat" => {
            let server = upstream::for_service(&center, Some(service)).unwrap_or(first);
            upstream::owns_key(state, secure_key(message)).then_some(server)
        }
        (Some(service), _) if operations::resolve_service(&center, service, false).is_some() => {
            upstream::for_service(&center, Some(service))
                .filter(|server| upstream::starts_upstream(state, server))
        }
        // Services and channels that this server does not know may exist on the upstream server.
        _ if !channel.starts_with("/meta/") => Some(first),
        (_, Value::Array(names)) => (!names.iter().all(is_local)).then_some(first),
        (_, name) => (!is_local(name)).then_some(first),
    };
    server.map(|server| server.url.clone())
}

/// Sends a message upstream and returns that server's reply to it.
pub async fn forward(
    state: &Arc<ApiState>,
    client: &Arc<Client>,
    url: &str,
    channel: &str,
    message: &Value,
) -> Result<Value, Problem> {
    let session = get_or_open_session(state, client, url, Some(channel)).await?;
    let mut reply = session.exchange(client, message.clone()).await?.0;
    if reply["error"].as_str().is_some_and(|error| error.starts_with("402")) {
        RouteState::get_or_init(state).comet_clients.remove(client);
    }
    if let Some(id) = reply.get_mut("clientId") {
        *id = client.id.as_str().into();
    }
    Ok(reply)
}

/// Opens the upstream session in advance. Version 1 of the API pushes to the user that a handshake names in
/// its `gms_user` header, without any publish.
pub fn open_for_user(state: &Arc<ApiState>, client: &Arc<Client>) {
    let Some(url) = upstream::for_service(&state.center(), None).map(|server| server.url.clone()) else {
        return;
    };
    let own = Arc::clone(state);
    let client = Arc::clone(client);
    // After a failure, the first message that needs the session tries again and reports the error.
    state.runtime.spawn(Box::pin(async move { drop(get_or_open_session(&own, &client, &url, None).await) }));
}

/// Forwards a client's disconnect to its upstream sessions. The message's `ext` field tells the upstream
/// server where push notifications begin.
pub async fn disconnect(state: &ApiState, client: &Arc<Client>, message: &Value) {
    let sessions = std::mem::take(&mut *client.upstream.0.lock().await);
    for session in sessions.into_values() {
        let client = Arc::clone(client);
        let message = message.clone();
        // If this fails, the upstream session eventually expires.
        state.runtime.spawn(Box::pin(async move { drop(session.exchange(&client, message).await) }));
    }
}

async fn get_or_open_session(
    state: &Arc<ApiState>,
    client: &Arc<Client>,
    url: &str,
    channel: Option<&str>,
) -> Result<Arc<Session>, Problem> {
    let mut sessions = client.upstream.0.lock().await;
    if let Some(session) = sessions.get(url) {
        return Ok(Arc::clone(session));
    }
    let session = Arc::new(Session::open(url, client).await?);
    // Any earlier subscription to this chat channel was handled locally, so subscribe upstream too.
    if let Some(channel) = channel.filter(|channel| channel.starts_with(CHAT_CHANNEL_PREFIX)) {
        session.exchange(client, json!({"channel": "/meta/subscribe", "subscription": channel})).await?;
    }
    sessions.insert(url.to_owned(), Arc::clone(&session));
    let own = Arc::clone(state);
    let client = Arc::clone(client);
    let polled = Arc::clone(&session);
    state.runtime.spawn(Box::pin(async move {
        tokio::select! {
            () = polled.poll(&own, &client) => {}
            () = client.ended() => {}
            () = client.expired(&own) => {}
            () = own.streams.ended() => {}
        }
        RouteState::get_or_init(&own).comet_clients.remove(&client);
    }));
    Ok(session)
}

impl Session {
    async fn open(url: &str, client: &Client) -> Result<Self, Problem> {
        let permit = SESSION_PERMITS
            .try_acquire()
            .map_err(|_| meter::reject_as_busy("connections", RESEND_INTERVAL_MS))?;
        // No credentials were saved if the upstream server was configured after the client's handshake.
        let saved = client.credentials().and_then(|text| serde_json::from_str::<Credentials>(text).ok());
        let (pairs, ext) = saved.unwrap_or_else(|| (Vec::new(), json!({})));
        let parse = |(name, value): (String, String)| {
            Some((HeaderName::try_from(name).ok()?, HeaderValue::try_from(value).ok()?))
        };
        let mut headers: HeaderMap = pairs.into_iter().filter_map(parse).collect();
        merge_cookies(&mut headers, &HeaderMap::new());
        let handshake = json!({"channel": "/meta/handshake", "id": "0", "version": "1.0", "minimumVersion": "1.0",
            "supportedConnectionTypes": ["long-polling"], "ext": ext});
        let (response, replies) = upstream::send_bayeux(url, &headers, &handshake).await?;
        let accepted = replies.iter().find(|reply| reply["successful"] == true);
        let client_id = accepted.and_then(|reply| reply["clientId"].as_str());
        let client_id =
            client_id.ok_or_else(|| upstream::report_failure("it rejected the CometD handshake"))?.to_owned();
        merge_cookies(&mut headers, &response);
        Ok(Self { url: url.to_owned(), headers, client_id, _permit: permit })
    }

    /// Sends one message upstream, and queues any other messages in the response for the client. Returns the
    /// reply, and whether any messages were queued.
    async fn exchange(&self, client: &Client, mut message: Value) -> Result<(Value, bool), Problem> {
        message["clientId"] = self.client_id.as_str().into();
        let (_, received) = upstream::send_bayeux(&self.url, &self.headers, &message).await?;
        let (replies, deliveries): (Vec<_>, Vec<_>) =
            received.into_iter().partition(|received| received["successful"].is_boolean());
        deliveries.iter().for_each(|delivery| client.enqueue(delivery.to_string()));
        let reply = replies.into_iter().find(|reply| reply["channel"] == message["channel"]);
        Ok((
            reply.ok_or_else(|| upstream::report_failure("its response has no Bayeux reply"))?,
            !deliveries.is_empty(),
        ))
    }

    /// Polls until the upstream session ends or a poll fails.
    async fn poll(&self, state: &ApiState, client: &Client) {
        let mut interval = 0;
        for id in 1_u64.. {
            let connect =
                json!({"channel": "/meta/connect", "connectionType": "long-polling", "id": format!("c{id}")});
            let Ok((reply, delivered)) = self.exchange(client, connect).await else { return };
            if reply["successful"] != true
                || reply["advice"]["reconnect"].as_str().is_some_and(|then| then != "retry")
            {
                return;
            }
            interval = reply["advice"]["interval"].as_u64().unwrap_or(interval);
            let shortest = if delivered { 0 } else { POLL_BACKOFF_RANGE_MS.0 };
            state
                .runtime
                .sleep(Duration::from_millis(interval.clamp(shortest, POLL_BACKOFF_RANGE_MS.1)))
                .await;
        }
    }
}

/// Leaves one `Cookie` header with the last value of each cookie, including those that a response sets.
fn merge_cookies(request: &mut HeaderMap, response: &HeaderMap) {
    let set = response.get_all(header::SET_COOKIE).into_iter();
    let set = set.filter_map(|line| line.to_str().ok()?.split(';').next()?.trim().split_once('='));
    let cookies: BTreeMap<_, _> = envelope::cookies(request).chain(set).collect();
    let line = cookies.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("; ");
    if let Some(line) = HeaderValue::try_from(line).ok().filter(|line| !line.is_empty()) {
        request.insert(header::COOKIE, line);
    }
}
