//! The load clients' connections. Every transport returns received data as WebSocket text frames, and reports
//! a lost connection once. The caller reconnects and retries.

mod http;
mod monitor;
pub(super) mod owners;
pub(super) mod rest;
mod socket;
pub(super) mod watchdog;
pub(super) mod wire;

use tokio_tungstenite::tungstenite::Utf8Bytes;

pub(super) use http::HttpLink;
pub(super) use monitor::{Connecting, Monitor, MonitorEvent};
pub(super) use socket::SocketLink;

#[derive(Debug)]
pub(super) enum ReadOutcome {
    Frame(Utf8Bytes),
    /// The connection failed: reconnect and resume.
    Lost,
    SessionEnded,
    TokenRejected,
}

#[derive(Debug)]
pub(super) enum ConnectFailure {
    Temporary,
    SessionEnded,
    TokenRejected,
}

impl ConnectFailure {
    /// Classifies the HTTP status of a failed attempt.
    pub fn from_status(status: u16) -> Self {
        match status {
            401 | 403 => Self::TokenRejected,
            404 | 410 => Self::SessionEnded,
            _ => Self::Temporary,
        }
    }
}

/// The operations that a [`Monitor`] requires of a connection.
pub(super) trait Connection {
    /// Sends what is queued, and returns the next frame. Cancel safe.
    fn next(&mut self) -> impl Future<Output = ReadOutcome> + Send;
    /// Requests a pong, which a node sends without using its store.
    fn ping(&mut self);
    /// How many requests that expect an acknowledgement were sent since the last call.
    fn take_write_count(&mut self) -> u32;
}

/// A customer's connection.
pub(super) enum Link {
    /// Both directions on a WebSocket.
    Socket(Box<SocketLink>),
    /// HTTP requests for sending, and server-sent events or long polling for receiving.
    Http(HttpLink),
}

impl Link {
    /// The connection number that the history records for sends: the WebSocket's, or 0 for HTTP.
    pub fn send_connection_number(&self) -> u32 {
        match self {
            Self::Socket(socket) => socket.connection_number,
            Self::Http(_) => 0,
        }
    }

    /// The connection number that the history records for received events.
    pub fn connection_number(&self) -> u32 {
        match self {
            Self::Socket(socket) => socket.connection_number,
            Self::Http(http) => http.connection_number,
        }
    }

    /// Sends a message: a frame on a socket, the body of a request otherwise.
    pub fn send(&mut self, text: String) {
        match self {
            Self::Socket(socket) => socket.write(text),
            Self::Http(http) => http.post("messages", text),
        }
    }

    /// Sends a close request with this id.
    pub fn close_session(&mut self, id: &str) {
        match self {
            Self::Socket(socket) => socket.write(wire::to_json(&wire::Op::Close { id })),
            Self::Http(http) => http.post("close", format!("{{\"id\":\"{id}\"}}")),
        }
    }
}

impl Connection for Link {
    async fn next(&mut self) -> ReadOutcome {
        match self {
            Self::Socket(socket) => socket.next().await,
            Self::Http(http) => http.next().await,
        }
    }

    fn ping(&mut self) {
        match self {
            Self::Socket(socket) => socket.ping(),
            Self::Http(http) => http.ping(),
        }
    }

    fn take_write_count(&mut self) -> u32 {
        match self {
            Self::Socket(socket) => socket.take_write_count(),
            Self::Http(http) => http.take_write_count(),
        }
    }
}
