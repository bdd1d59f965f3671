//! The load generator for both the node and the baseline. Each customer has one session and one WebSocket,
//! and waits for the acknowledgement of each message before sending the next.

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use futures_util::{SinkExt as _, StreamExt as _, TryStreamExt as _, stream};
use serde::Deserialize;
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::{WebSocketStream, client_async};

use crate::spread::Latencies;

const WARM_UP: Duration = Duration::from_secs(2);
/// The time until all sessions are open counts toward the CPU time per send.
const CONCURRENT_OPENS: usize = 20;

#[derive(Deserialize)]
struct CreatedSession {
    session: String,
    token: String,
}

/// A frame from the server. Only the response to a message has either of these fields.
#[derive(Deserialize)]
struct Frame {
    ack: Option<serde_json::Value>,
    refused: Option<serde_json::Value>,
}

/// Sends messages for `seconds` after the warm-up, and prints the results as JSON.
#[expect(clippy::disallowed_methods, reason = "a benchmark uses real time and tasks")]
pub async fn run(url: &str, sessions: u64, seconds: u64, bytes: usize) -> Result<()> {
    let opening = stream::iter(0..sessions).map(|number| open_session(url, number));
    let customers: Vec<_> = opening.buffer_unordered(CONCURRENT_OPENS).try_collect().await?;
    let began = Instant::now() + WARM_UP;
    let time = Duration::from_secs(seconds);
    let mut tasks = JoinSet::new();
    for customer in customers {
        let text = "x".repeat(bytes);
        tasks.spawn(async move { send_messages(customer, &text, began, time).await });
    }
    let mut total = Latencies::new();
    let mut sends = 0;
    while let Some(done) = tasks.join_next().await {
        let (latencies, count) = done??;
        total.merge(&latencies);
        sends += count;
    }
    let mut result = total.to_json(time);
    result["sends"] = sends.into();
    println!("{result}");
    Ok(())
}

async fn open_session(url: &str, number: u64) -> Result<WebSocketStream<TcpStream>> {
    let body = serde_json::json!({ "service": "default", "nick": format!("Customer {number}") });
    let response = reqwest::Client::new().post(format!("{url}/v1/sessions")).json(&body).send().await?;
    let status = response.status();
    let text = response.text().await?;
    ensure!(status.is_success(), "the server rejected a new session: {text}");
    let created: CreatedSession = serde_json::from_str(&text)?;
    let host = url.strip_prefix("http://").context("the URL must start with http://")?;
    let stream = TcpStream::connect(host).await?;
    stream.set_nodelay(true)?;
    let mut request =
        format!("ws://{host}/v1/sessions/{}/ws?from=0", created.session).into_client_request()?;
    let bearer = format!("holdfast.v1, bearer.{}", created.token);
    request.headers_mut().insert("sec-websocket-protocol", bearer.parse()?);
    Ok(client_async(request, stream).await?.0)
}

#[expect(clippy::disallowed_methods, reason = "a benchmark uses real time and tasks")]
/// Sends messages until the time is up. Returns the latencies that were measured after the warm-up, and the
/// total number of messages sent.
async fn send_messages(
    mut socket: WebSocketStream<TcpStream>,
    text: &str,
    began: Instant,
    time: Duration,
) -> Result<(Latencies, u64)> {
    let mut latencies = Latencies::new();
    let mut number = 0_u64;
    loop {
        let sent = Instant::now();
        if sent > began + time {
            break;
        }
        let frame =
            format!("{{\"op\":\"send\",\"id\":\"m{number}\",\"text\":\"{text}\",\"after\":{number}}}");
        socket.send(Message::text(frame)).await?;
        wait_for_ack(&mut socket).await?;
        if sent > began {
            latencies.record(sent.elapsed());
        }
        number += 1;
    }
    Ok((latencies, number))
}

async fn wait_for_ack(socket: &mut WebSocketStream<TcpStream>) -> Result<()> {
    loop {
        let message = socket.next().await.context("the connection ended")??;
        let Message::Text(text) = message else { continue };
        let frame: Frame = serde_json::from_str(&text)?;
        ensure!(frame.refused.is_none(), "the server rejected a message: {text}");
        if frame.ack.is_some() {
            return Ok(());
        }
    }
}
