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
use holdfast_base::limits::{POLL_SECONDS, WIRE_BYTES};
use holdfast_config::center::Center;
pub use relay::{Relay, answer_relayed};

use self::clients::Client;
use self::protocol::{Caller, Messages, Poll, Reply};
use super::upstream;
use crate::http::buffer;
use crate::live::socket::accept;
use crate::policy::{Address, ApiState};
use crate::routes::RouteState;

/// Whether a path is a CometD endpoint. Clients may append the message type.
pub fn is_comet(rest: &str) -> bool {
    matches!(
        rest.trim_end_matches('/'),
        "cometd" | "cometd/handshake" | "cometd/connect" | "cometd/disconnect"
    )
}

/// Handles a request.
pub async fn answer(
    state: &Arc<ApiState>,
    (center, rest): (&Center, &str),
    mut parts: Parts,
    body: Body,
) -> Result<Response, Problem> {
    let old = upstream::of(center, None);
    let Ok(Address(address)) = Address::from_request_parts(&mut parts, state).await;
    if parts.headers.contains_key(header::UPGRADE) {
        // Reject WebSockets if there is an upstream server, because the bridge needs the headers and cookies
        // of a polling handshake. Clients then fall back to polling.
        return if old.is_some() { Err(Code::NotFound.into()) } else { upgrade(state, parts, address).await };
    }
    let body = buffer::read(body, WIRE_BYTES).await?;
    let envelope = envelope::open(&parts, &body)?;
    // Parsed messages are much larger than their text, so they are dropped before every long wait.
    let mut messages = protocol::messages(&envelope.text)?;
    let begins = protocol::begins(&messages.list);
    let is_foreign = !begins && protocol::sender(&messages.list).is_some_and(|id| !Clients::is_ours(id));
    // Forward requests for a session that the upstream server created, unless they refer to a Holdfast chat.
    if let Some(old) = old.filter(|_| is_foreign && !bridge::has_local_key(state, &messages.list)) {
        drop(messages);
        return upstream::forward(old, rest, &parts, body).await;
    }
    if let Some(request) = relay::Request::of(state, &messages.list, address) {
        drop(messages);
        if let Some(answers) = request.send(state).await {
            return Ok(envelope::response(&answers, envelope.callback, None));
        }
        messages = protocol::messages(&envelope.text)?;
    }
    let cookie = begins.then(|| envelope::identify_browser(&mut parts.headers, state.runtime.random()));
    let answers = dispatch(state, messages, Caller { address, headers: old.map(|_| &parts.headers) }).await;
    let mut response = envelope::response(&answers, envelope.callback, cookie.flatten());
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
async fn dispatch(state: &Arc<ApiState>, messages: Messages, caller: Caller<'_>) -> Vec<String> {
    let mut answers: Vec<String> = Vec::new();
    let mut poll = None;
    for message in &messages.list {
        match protocol::dispatch(state, message, caller).await {
            Reply::Now(answer) => answers.push(answer.to_string()),
            Reply::Poll(asked) => poll = Some(asked),
        }
    }
    drop(messages);
    if let Some(poll) = poll {
        wait(state, poll, !answers.is_empty(), &mut answers).await;
    }
    answers
}

/// Marks a poll as closed when dropped, which also covers a client that disconnects.
struct Open<'a>(&'a Client, &'a ApiState);

impl Drop for Open<'_> {
    fn drop(&mut self) {
        self.0.closed(&*self.1.runtime);
    }
}

/// Waits for messages until the poll times out, then appends them and the poll's response to `answers`.
async fn wait(state: &Arc<ApiState>, poll: Poll, at_once: bool, answers: &mut Vec<String>) {
    let client = Arc::clone(&poll.client);
    let number = client.opened();
    let _open = Open(&client, state);
    let mut news = client.news();
    let come = async {
        while !client.has_news() && client.is_newest(number) && !client.has_ended() {
            // This cannot fail, because `client` owns the watch channel's sender.
            let _ = news.changed().await;
        }
    };
    if !poll.at_once && !at_once {
        tokio::select! {
            biased;
            () = come => {}
            () = state.runtime.sleep(Duration::from_secs(POLL_SECONDS)) => {}
            // End the session, because after a successful reply the client would immediately poll this node
            // again.
            () = state.streams.ended() => RouteState::of(state).comet.forget(&client),
        }
    }
    // A poll that a newer one has replaced returns no messages.
    let (messages, batch) = if client.is_newest(number) { client.take() } else { (Vec::new(), 0) };
    answers.extend(messages);
    answers.push(poll.answer(batch).to_string());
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
        assert!(protocol::messages(b"{\"channel\":\"/meta/connect\"}").is_ok_and(|one| one.list.len() == 1));
        assert!(protocol::messages(b"[1]").is_err());
    }
}
