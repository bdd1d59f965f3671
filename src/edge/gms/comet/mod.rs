//! CometD: what happens in a conversation comes to the client without a question, by long polling, by callbacks or over a WebSocket. What is
//! kept for a client lives on one node and may be lost with it: the client is told, and its conversations go on from where it stands.

mod chats;
mod clients;
mod protocol;
mod relay;
mod socket;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::FromRequestParts as _;
use axum::extract::ws::WebSocketUpgrade;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, header};
use axum::response::{IntoResponse, Response};
use serde_json::Value;

use self::clients::Client;
use self::protocol::{Poll, Reply};
use super::upstream;
use crate::center::Center;
use crate::edge::ApiState;
use crate::edge::http::Address;
use crate::edge::live::socket::sized;
use crate::edge::refusals::{Code, Problem};
use crate::limits::POLL_SECONDS;

pub use clients::Clients;
pub use relay::{Relay, answer_relayed};

/// Whether a path is one of CometD's: clients may write what they send behind it.
pub fn is_comet(rest: &str) -> bool {
    matches!(
        rest.trim_end_matches('/'),
        "cometd" | "cometd/handshake" | "cometd/connect" | "cometd/disconnect"
    )
}

/// Answers a request, or has the old server answer it.
pub async fn answer(
    shared: &Arc<ApiState>,
    (center, rest): (&Center, &str),
    mut parts: Parts,
    body: Bytes,
) -> Response {
    let old = upstream::of(center, None);
    let Ok(Address(address)) = Address::from_request_parts(&mut parts, shared).await;
    if parts.headers.contains_key(header::UPGRADE) {
        // Whoever may have to go on to another server comes by polls: clients fall back to them by themselves.
        return if old.is_some() {
            Problem::from(Code::NoRoute).into_response()
        } else {
            upgrade(shared, parts, address).await
        };
    }
    let (text, callback) = match said(&parts, &body) {
        Ok(said) => said,
        Err(problem) => return problem.into_response(),
    };
    let Some(messages) = protocol::messages(&text) else {
        let detail = "The body is a JSON list of messages.";
        return Problem { detail: detail.into(), ..Code::MalformedJson.into() }.into_response();
    };
    if let Some(old) = old {
        let is_there = match protocol::sender(&messages) {
            Some(id) => !Clients::is_ours(id),
            None => protocol::begins(&messages) && upstream::begins_there(shared, old),
        };
        if is_there {
            return upstream::forward(old, rest, &parts, body).await.into_response();
        }
    }
    let answers = match relay::ask(shared, &messages, address).await {
        Some(answers) => answers,
        None => hear(shared, &messages, address).await,
    };
    written(&answers, callback, protocol::begins(&messages), &parts)
}

async fn upgrade(shared: &Arc<ApiState>, mut parts: Parts, address: Option<IpAddr>) -> Response {
    match WebSocketUpgrade::from_request_parts(&mut parts, shared).await {
        Ok(upgrade) => {
            let shared = Arc::clone(shared);
            sized(upgrade).on_upgrade(move |socket| socket::serve(shared, socket, address))
        }
        Err(_) => Problem::from(Code::NotUpgrade).into_response(),
    }
}

/// The answers to the messages of a request; with a poll among them it waits for news.
async fn hear(shared: &Arc<ApiState>, messages: &[Value], address: Option<IpAddr>) -> Vec<String> {
    let mut answers: Vec<String> = Vec::new();
    let mut poll = None;
    for message in messages {
        match protocol::hear(shared, message, address).await {
            Reply::Now(answer) => answers.push(answer.to_string()),
            Reply::Poll(asked) => poll = Some(asked),
        }
    }
    if let Some(poll) = poll {
        wait(shared, poll, !answers.is_empty(), &mut answers).await;
    }
    answers
}

/// What a request says, and the function that is called with the answer, where pages cannot ask in another way.
fn said(parts: &Parts, body: &Bytes) -> Result<(Vec<u8>, Option<String>), Problem> {
    if parts.method == Method::GET {
        let query = form_urlencoded::parse(parts.uri.query().unwrap_or_default().as_bytes());
        let (mut message, mut callback) = (Vec::new(), None);
        for (name, value) in query {
            match name.as_ref() {
                "message" => message = value.into_owned().into_bytes(),
                "jsonp" => callback = Some(value.into_owned()),
                _ => {}
            }
        }
        let is_name = |name: &String| {
            (1..=128).contains(&name.len())
                && name.bytes().all(|b| b.is_ascii_alphanumeric() || b"_$.".contains(&b))
        };
        return match callback.filter(is_name) {
            Some(callback) => Ok((message, Some(callback))),
            None => Err(Problem::field(Code::MalformedQuery, "jsonp", "the name of a function is wanted")),
        };
    }
    if parts.method != Method::POST {
        return Err(Code::WrongMethod.into());
    }
    let kind =
        parts.headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or_default();
    if kind.starts_with("application/x-www-form-urlencoded") {
        let mut fields = form_urlencoded::parse(body);
        let message = fields.find(|(name, _)| name == "message").map(|(_, value)| value.into_owned());
        return Ok((message.unwrap_or_default().into_bytes(), None));
    }
    Ok((body.to_vec(), None))
}

/// Closes a poll also when its client hangs up.
struct Open<'a>(&'a Client, &'a ApiState);

impl Drop for Open<'_> {
    fn drop(&mut self) {
        self.0.closed(&*self.1.runtime);
    }
}

/// Waits for news as long as a poll may, then adds what there is and the poll's answer.
async fn wait(shared: &Arc<ApiState>, poll: Poll, at_once: bool, answers: &mut Vec<String>) {
    let client = Arc::clone(&poll.client);
    let number = client.opened();
    let _open = Open(&client, shared);
    let mut news = client.news();
    let come = async {
        while !client.has_news() && client.is_newest(number) && !client.has_ended() {
            // Its sender lives as long as the client.
            let _ = news.changed().await;
        }
    };
    if !poll.at_once && !at_once {
        tokio::select! {
            biased;
            () = come => {}
            () = shared.runtime.sleep(Duration::from_secs(POLL_SECONDS)) => {}
            () = shared.streams.ended() => {}
        }
    }
    // An older poll gives way, and takes nothing with it.
    let (messages, batch) = if client.is_newest(number) { client.take() } else { (Vec::new(), 0) };
    answers.extend(messages);
    answers.push(poll.answer(batch).to_string());
}

fn written(answers: &[String], callback: Option<String>, begins: bool, parts: &Parts) -> Response {
    let list = format!("[{}]", answers.join(","));
    let (kind, body) = match callback {
        Some(callback) => ("text/javascript; charset=utf-8", format!("/**/{callback}({list});")),
        None => ("application/json; charset=utf-8", list),
    };
    let mut response = ([(header::CONTENT_TYPE, HeaderValue::from_static(kind))], body).into_response();
    let cookies = parts.headers.get(header::COOKIE).and_then(|cookies| cookies.to_str().ok());
    if begins && !cookies.unwrap_or_default().contains("BAYEUX_BROWSER=") {
        // Some clients want one. It proves nothing, and nothing is looked up by it.
        let cookie = HeaderValue::from_static("BAYEUX_BROWSER=any; Path=/; HttpOnly");
        response.headers_mut().insert(header::SET_COOKIE, cookie);
    }
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_may_say_what_is_sent() {
        for path in ["cometd", "cometd/", "cometd/handshake", "cometd/connect"] {
            assert!(is_comet(path), "{path}");
        }
        assert!(!is_comet("cometd/other") && !is_comet("2/chat/s"));
    }

    #[test]
    fn a_poll_over_a_callback_names_a_function() {
        let asked = |uri: &str| {
            let (parts, ()) = axum::http::Request::get(uri).body(()).unwrap().into_parts();
            said(&parts, &Bytes::new()).map(|(_, callback)| callback)
        };
        assert_eq!(asked("/c?jsonp=jQuery_1.f&message=%5B%5D"), Ok(Some("jQuery_1.f".into())));
        assert_eq!(asked("/c?jsonp=alert(1)//&message=%5B%5D").unwrap_err().code, Code::MalformedQuery);
        assert!(protocol::messages(b"{\"channel\":\"/meta/connect\"}").is_some_and(|one| one.len() == 1));
        assert!(protocol::messages(b"[1]").is_none());
    }
}
