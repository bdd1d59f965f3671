//! Connections of load clients. All kinds look the same from outside: text frames of the WebSocket protocol come out,
//! sends go in, and a lost connection says so once. Never reconnects and never keeps a message: that is for the caller.

mod http;
mod monitor;
pub(super) mod owners;
pub(super) mod rest;
mod socket;
pub(super) mod watchdog;
pub(super) mod wire;

use tokio_tungstenite::tungstenite::Utf8Bytes;

pub(super) use http::HttpLink;
pub(super) use monitor::{Connecting, Monitor, Turn};
pub(super) use socket::SocketLink;

/// What came out of a connection.
#[derive(Debug)]
pub(super) enum Got {
    /// A text frame.
    Frame(Utf8Bytes),
    /// The connection is gone: connect again and resume.
    Lost,
    /// The server says that the session is over.
    Over,
    /// The server does not accept the token.
    Denied,
}

/// Why there is no connection.
#[derive(Debug)]
pub(super) enum Refusal {
    /// Nobody there, or not now: another attempt may succeed.
    Passing,
    /// The session is over.
    Over,
    /// The token is not accepted.
    Denied,
}

impl Refusal {
    /// What an HTTP status means to somebody who wants to connect.
    pub fn of(status: u16) -> Self {
        match status {
            401 | 403 => Self::Denied,
            404 | 410 => Self::Over,
            _ => Self::Passing,
        }
    }
}

/// What a [`Monitor`] needs of a connection.
pub(super) trait Connection {
    /// Sends what is queued, and returns the next frame. Cancel safe.
    fn next(&mut self) -> impl Future<Output = Got> + Send;
    /// Requests a pong, which a node sends without using its store.
    fn ping(&mut self);
    /// The number of writes since the last call that the server will acknowledge.
    fn take_writes(&mut self) -> u32;
}

/// A customer's connection.
pub(super) enum Link {
    /// Both directions on a WebSocket.
    Socket(Box<SocketLink>),
    /// Requests, and a stream or polls.
    Http(HttpLink),
}

impl Link {
    /// Number of the WebSocket for the history's sends; 0 if sends are requests of their own.
    pub fn carrier(&self) -> u32 {
        match self {
            Self::Socket(socket) => socket.number,
            Self::Http(_) => 0,
        }
    }

    /// Number of the connection for the history's events.
    pub fn number(&self) -> u32 {
        match self {
            Self::Socket(socket) => socket.number,
            Self::Http(http) => http.number,
        }
    }

    /// Sends a message: a frame on a socket, the body of a request otherwise.
    pub fn say(&mut self, text: String) {
        match self {
            Self::Socket(socket) => socket.write(text),
            Self::Http(http) => http.post("messages", text),
        }
    }

    /// Asks for the end of the session, under an id.
    pub fn close_session(&mut self, id: &str) {
        match self {
            Self::Socket(socket) => socket.write(wire::json(&wire::Op::Close { id })),
            Self::Http(http) => http.post("close", format!("{{\"id\":\"{id}\"}}")),
        }
    }
}

impl Connection for Link {
    async fn next(&mut self) -> Got {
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

    fn take_writes(&mut self) -> u32 {
        match self {
            Self::Socket(socket) => socket.take_writes(),
            Self::Http(http) => http.take_writes(),
        }
    }
}
