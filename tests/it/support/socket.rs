//! A WebSocket client that connects as the web pages do. Every read has a timeout. The client sends no frames
//! on its own.

use futures_util::{SinkExt as _, StreamExt as _};
use serde_json::Value;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::tungstenite::http::Request;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream};

use super::wait::WAIT_TIMEOUT;

pub struct Socket {
    stream: WebSocketStream<MaybeTlsStream<TcpStream>>,
}

#[derive(Clone, Debug)]
pub enum SocketRead {
    Frame(Value),
    /// The server closed the socket with this code. The code is 0 if the connection was lost.
    Closed(u16),
}

pub fn upgrade_request(url: &str, token: &str) -> Request<()> {
    let mut request = url.replacen("http", "ws", 1).into_client_request().expect("a URL");
    let protocols = format!("holdfast.v1, bearer.{token}");
    request.headers_mut().insert("sec-websocket-protocol", protocols.parse().expect("a header"));
    request
}

impl Socket {
    /// Connects. Returns `None` if the server is unreachable or rejects the token.
    pub async fn open(url: &str, token: &str) -> Option<Self> {
        let (stream, _) = tokio_tungstenite::connect_async(upgrade_request(url, token)).await.ok()?;
        Some(Self { stream })
    }

    /// Connects with a tiny receive buffer. The server's writes then block soon after the client stops
    /// reading.
    pub async fn open_with_tiny_buffer(url: &str, token: &str) -> Self {
        let address = url.trim_start_matches("http://").split('/').next().unwrap_or_default();
        let narrow = tokio::net::TcpSocket::new_v4().expect("a socket");
        narrow.set_recv_buffer_size(4096).expect("a small buffer");
        let stream = narrow.connect(address.parse().expect("an address")).await.expect("a connection");
        let stream = MaybeTlsStream::Plain(stream);
        let (stream, _) =
            tokio_tungstenite::client_async(upgrade_request(url, token), stream).await.expect("a WebSocket");
        Self { stream }
    }

    /// Sends a frame. Returns `false` if the connection is gone.
    pub async fn send(&mut self, frame: &Value) -> bool {
        self.stream.send(Message::text(frame.to_string())).await.is_ok()
    }

    pub async fn next(&mut self) -> SocketRead {
        tokio::time::timeout(WAIT_TIMEOUT, self.read()).await.expect("expected a frame before the timeout")
    }

    async fn read(&mut self) -> SocketRead {
        loop {
            match self.stream.next().await {
                Some(Ok(Message::Text(text))) => {
                    return SocketRead::Frame(serde_json::from_str(&text).expect("frames must be JSON"));
                }
                Some(Ok(Message::Close(frame))) => {
                    return SocketRead::Closed(frame.map_or(0, |frame| frame.code.into()));
                }
                Some(Ok(_)) => {}
                Some(Err(_)) | None => return SocketRead::Closed(0),
            }
        }
    }

    /// Skips frames until the closure `wanted` returns a value, and returns that value.
    pub async fn find<T>(&mut self, mut wanted: impl FnMut(&Value) -> Option<T>) -> T {
        loop {
            match self.next().await {
                SocketRead::Frame(frame) => {
                    if let Some(found) = wanted(&frame) {
                        return found;
                    }
                }
                SocketRead::Closed(code) => {
                    panic!("the socket closed with code {code} before the expected frame arrived")
                }
            }
        }
    }

    /// Skips frames until the socket closes, and returns the close code.
    pub async fn close_code(&mut self) -> u16 {
        loop {
            if let SocketRead::Closed(code) = self.next().await {
                return code;
            }
        }
    }

    pub async fn wait_joined(&mut self, role: &str) -> Value {
        let is_join =
            |frame: &Value| frame["event"]["type"] == "joined" && frame["event"]["party"]["role"] == role;
        self.find(|frame| is_join(frame).then(|| frame["event"].clone())).await
    }

    pub async fn wait_message(&mut self, text: &str) -> Value {
        let is_message =
            |frame: &Value| frame["event"]["type"] == "message" && frame["event"]["text"] == text;
        self.find(|frame| is_message(frame).then(|| frame["event"].clone())).await
    }

    /// Waits for the acknowledgement of a message, and returns the message's `seq`.
    pub async fn wait_ack(&mut self, id: &str) -> u64 {
        self.find(|frame| {
            assert!(frame["refused"]["id"] != id, "{frame}");
            (frame["ack"]["id"] == id).then(|| frame["ack"]["seq"].as_u64().expect("a seq"))
        })
        .await
    }
}
