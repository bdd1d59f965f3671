//! Plays the middleware of an `open` channel: posts a customer's message, and receives the reply.

use std::io::{BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use aws_lc_rs::hmac;
use holdfast_testkit::api::Api;
use holdfast_testkit::config::Config;
use holdfast_testkit::http::read_head;
use serde_json::{Value, json};

use super::{Args, eventually};

/// The key of the channel's secret in the chart's `secrets.secretName`.
pub const SECRET_NAME: &str = "channel";
pub const CHANNEL_SECRET: &str = "a-public-secret-for-the-channel-of-the-test";
const CUSTOMER: &str = "visitor-1";
const REPLY: &str = "It ships today.";
/// The longest request that the middleware reads, and how long it waits for it.
const BODY_BYTES_MAX: u64 = 1 << 16;
const READ_TIMEOUT: Duration = Duration::from_secs(10);

/// The channel, with a queue that has no agents.
pub(super) fn configuration(provider: SocketAddr) -> String {
    let tables =
        Config::for_unit("load").queue("messages", "").service("messages", "messages", "async = true").text();
    format!(
        "{tables}\n[channel.partner]\nkind = \"open\"\nservice = \"messages\"\nurl = \"http://{provider}/\"\n\
         signature = \"genesys-cloud\"\nsecret = \"file:{SECRET_NAME}\"\n"
    )
}

pub(super) fn round_trip(args: &Args, staff: &Api) -> anyhow::Result<String> {
    let listener = TcpListener::bind(args.provider).context("the middleware cannot listen")?;
    listener.set_nonblocking(true)?;
    let message =
        json!({"text": "Where is my order?", "channel": {"messageId": "m-1", "from": {"id": CUSTOMER}}});
    let key = hmac::Key::new(hmac::HMAC_SHA256, CHANNEL_SECRET.as_bytes());
    let tag = hmac::sign(&key, message.to_string().as_bytes());
    let signature = format!("sha256={}", hex::encode(tag));
    let headers = [("x-hub-signature-256", signature.as_str())];
    let public = Api::new(vec![args.public], "");
    let response = public.call("POST", "/channels/partner", (&headers, Some(&message.to_string())))?;
    ensure!(response.status == 200, "the webhook was rejected: {} {}", response.status, response.body);

    let session =
        eventually(|| staff.sessions("&service=messages")?.pop().context("the message has no conversation"))?;
    staff.act(&session, "messages", &json!({"id": "reply", "text": REPLY}))?;
    eventually(|| {
        let received = receive(&listener.accept().context("no request has arrived")?.0)?;
        let is_reply = received["text"] == REPLY && received["channel"]["to"]["id"] == CUSTOMER;
        ensure!(is_reply, "the last request is not the reply: {received}");
        Ok(())
    })?;
    staff.act(&session, "close", &json!({"id": "close"}))?;
    Ok("a signed webhook started a conversation, and the reply reached the provider".to_owned())
}

/// Accepts one request, and returns its body.
fn receive(mut stream: &TcpStream) -> anyhow::Result<Value> {
    stream.set_read_timeout(Some(READ_TIMEOUT))?;
    let mut reader = BufReader::new(stream);
    let head = read_head(&mut reader)?.to_lowercase();
    let length =
        head.lines().find_map(|line| line.strip_prefix("content-length:")?.trim().parse::<u64>().ok());
    let mut body = Vec::new();
    reader.take(length.context("the request has no length")?.min(BODY_BYTES_MAX)).read_to_end(&mut body)?;
    stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\nconnection: close\r\n\r\n")?;
    Ok(serde_json::from_slice(&body)?)
}
