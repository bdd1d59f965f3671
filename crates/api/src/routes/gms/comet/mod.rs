//! CometD: pushes conversation events to clients by long polling, callback polling or WebSocket. A client's
//! Bayeux session lives on one node and may be lost with it; the client then repeats the handshake and
//! resumes its conversations from its last position.

mod bridge;
mod chats;
mod clients;
pub(super) mod envelope;
pub(super) mod protocol;
mod relay;
mod socket;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::extract::FromRequestParts as _;
use axum::extract::ws::WebSocketUpgrade;
use axum::http::request::Parts;
use axum::http::{HeaderValue, header};
use axum::response::Response;
pub use clients::Clients;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{LONG_POLL_MAX_SECS, REQUEST_BYTES_MAX};
use holdfast_config::center::Center;
pub use relay::{Relay, handle_relayed};

use self::clients::Client;
use self::protocol::{Messages, Poll, Reply, RequestInfo};
use super::upstream;
use crate::http::buffer;
use crate::live::socket::accept;
use crate::policy::{ApiState, ClientAddress};
use crate::routes::RouteState;

/// Whether a path is a CometD endpoint. Clients may append the message type.
pub fn is_comet(rest: &str) -> bool {
    matches!(
        rest.trim_end_matches('/'),
        "cometd" | "cometd/handshake" | "cometd/connect" | "cometd/disconnect"
    )
}

/// Handles a request.
pub async fn handle(
    state: &Arc<ApiState>,
    center: &Center,
    rest: &str,
    mut parts: Parts,
    body: Body,
) -> Result<Response, Problem> {
    let server = upstream::for_service(center, None);
    let Ok(ClientAddress(address)) = ClientAddress::from_request_parts(&mut parts, state).await;
    if parts.headers.contains_key(header::UPGRADE) {
        // Reject WebSockets if there is an upstream server, because the bridge needs the headers and cookies
        // of a polling handshake. Clients then fall back to polling.
        return if server.is_some() {
            Err(Code::NotFound.into())
        } else {
            upgrade(state, parts, address).await
        };
    }
    let body = buffer::read(body, REQUEST_BYTES_MAX).await?;
    let envelope = envelope::extract(&parts, &body)?;
    // Parsed messages are much larger than their text, so they are dropped before every long wait.
    let mut messages = protocol::parse_messages(&envelope.text)?;
    let has_handshake = protocol::has_handshake(&messages.list);
    let is_foreign =
        !has_handshake && protocol::sender_id(&messages.list).is_some_and(|id| !Clients::is_ours(id));
    // Forward requests for a session that the upstream server created, unless they refer to a Holdfast chat.
    if let Some(server) = server.filter(|_| is_foreign && !bridge::has_local_key(state, &messages.list)) {
        drop(messages);
        return upstream::forward(server, rest, &parts, body).await;
    }
    if let Some(request) = relay::Request::for_other_node(state, &messages.list, address) {
        drop(messages);
        if let Some(replies) = request.send(state).await {
            return Ok(envelope::response(&replies, envelope.jsonp_callback, None));
        }
        messages = protocol::parse_messages(&envelope.text)?;
    }
    let cookie =
        has_handshake.then(|| envelope::identify_browser(&mut parts.headers, state.runtime.random()));
    let replies =
        dispatch(state, messages, RequestInfo { address, headers: server.map(|_| &parts.headers) }).await;
    let mut response = envelope::response(&replies, envelope.jsonp_callback, cookie.flatten());
    if protocol::is_unavailable(state) {
        // A new connection lets the load balancer choose another node.
        response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    }
    Ok(response)
}

async fn upgrade(
    state: &Arc<ApiState>,
    mut parts: Parts,
    address: Option<IpAddr>,
) -> Result<Response, Problem> {
    let upgrade =
        WebSocketUpgrade::from_request_parts(&mut parts, state).await.map_err(|_| Code::UpgradeRequired)?;
    Ok(accept(upgrade, Arc::clone(state), move |socket, state| socket::serve(state, socket, address)))
}

/// The replies to the messages of a request. If one of them is a poll, waits for news.
async fn dispatch(state: &Arc<ApiState>, messages: Messages, request_info: RequestInfo<'_>) -> Vec<String> {
    let mut replies: Vec<String> = Vec::new();
    let mut poll = None;
    for message in &messages.list {
        match protocol::dispatch(state, message, request_info).await {
            Reply::Immediate(reply) => replies.push(reply.to_string()),
            Reply::Poll(asked) => poll = Some(asked),
        }
    }
    drop(messages);
    if let Some(poll) = poll {
        wait_for_messages(state, poll, !replies.is_empty(), &mut replies).await;
    }
    replies
}

/// Marks a poll as closed when dropped, which also covers a client that disconnects.
struct OpenPollGuard<'a>(&'a Client, &'a ApiState);

impl Drop for OpenPollGuard<'_> {
    fn drop(&mut self) {
        self.0.record_close(&*self.1.runtime);
    }
}

/// Waits for messages until the poll times out, then appends them and the poll's response to `replies`.
async fn wait_for_messages(state: &Arc<ApiState>, poll: Poll, has_replies: bool, replies: &mut Vec<String>) {
    let client = Arc::clone(&poll.client);
    let number = client.record_open();
    let _open = OpenPollGuard(&client, state);
    let mut wakeup = client.poll_wakeup();
    let arrived = async {
        while !client.has_unsent() && client.is_newest(number) && !client.has_ended() {
            // This cannot fail, because `client` owns the watch channel's sender.
            let _ = wakeup.changed().await;
        }
    };
    if !poll.is_immediate && !has_replies {
        tokio::select! {
            biased;
            () = arrived => {}
            () = state.runtime.sleep(Duration::from_secs(LONG_POLL_MAX_SECS)) => {}
            // End the session, because after a successful reply the client would immediately poll this node
            // again.
            () = state.streams.ended() => RouteState::get_or_init(state).comet_clients.remove(&client),
        }
    }
    // A poll that a newer one has replaced returns no messages.
    let (messages, batch) = if client.is_newest(number) { client.take_batch() } else { (Vec::new(), 0) };
    replies.extend(messages);
    replies.push(poll.into_reply(batch).to_string());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_may_name_the_message_type() {
        for path in ["cometd", "cometd/", "cometd/handshake", "cometd/connect"] {
            assert!(is_comet(path), "{path}");
        }
        assert!(!is_comet("cometd/other") && !is_comet("2/chat/s"));
    }

    #[test]
    fn messages_are_objects_alone_or_in_a_list() {
        assert!(
            protocol::parse_messages(b"{\"channel\":\"/meta/connect\"}").is_ok_and(|one| one.list.len() == 1)
        );
        assert!(protocol::parse_messages(b"[1]").is_err());
    }
}
