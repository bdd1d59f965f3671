//! Low-level WebSocket handling: accepting, writing with a deadline, and closing with a code.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::response::Response;
use futures_util::{FutureExt as _, SinkExt as _, StreamExt as _};
use holdfast_base::limits::{
    CLOSE_WITHIN, SOCKET_GATHER_BYTES, SOCKET_READ_BYTES, SOCKET_WRITE_BYTES, WIRE_BYTES, WRITE_WITHIN,
};

use crate::auth::bearer::PROTOCOL;
use crate::http::unread::Account;
use crate::policy::ApiState;

/// Why the server ends a socket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The client should reconnect and resume after the last event that it received.
    Resume,
    /// The token is expired, invalid or revoked.
    Token,
    /// The session is over.
    Over,
    /// The client violated the protocol.
    Protocol,
    /// The client is gone already.
    Gone,
}

impl End {
    const fn frame(self) -> Option<(u16, &'static str)> {
        match self {
            Self::Resume => Some((4000, "resume")),
            Self::Token => Some((4001, "token expired or wrong")),
            Self::Over => Some((4002, "session over")),
            Self::Protocol => Some((4003, "protocol error")),
            Self::Gone => None,
        }
    }
}

/// Accepts a WebSocket and passes it to `serve`. The buffer sizes are chosen to keep an idle socket small.
///
/// The socket's task starts only after the upgrade response is sent, but the socket already counts as open
/// before that response. A shutdown that begins before the task starts therefore still waits until the client
/// has been told to resume elsewhere.
pub fn accept<F: Future<Output = ()> + Send + 'static>(
    upgrade: WebSocketUpgrade,
    state: Arc<ApiState>,
    serve: impl FnOnce(WebSocket, Arc<ApiState>) -> F + Send + 'static,
) -> Response {
    let open = state.streams.sockets.join();
    upgrade
        .protocols([PROTOCOL])
        .read_buffer_size(SOCKET_READ_BYTES)
        .write_buffer_size(SOCKET_GATHER_BYTES)
        .max_write_buffer_size(SOCKET_WRITE_BYTES)
        .max_message_size(WIRE_BYTES)
        .max_frame_size(WIRE_BYTES)
        .on_upgrade(move |socket| Account::default().scope(serve(socket, state)).map(move |()| drop(open)))
}

/// Writes all frames and flushes once. A client that does not read them in time is disconnected.
pub async fn write(socket: &mut WebSocket, frames: &mut Vec<Message>, state: &ApiState) -> Result<(), End> {
    let account = Account::current();
    if account.is_evicted() {
        return Err(End::Resume);
    }
    if frames.is_empty() {
        return Ok(());
    }
    let bytes = frames.iter().map(|frame| if let Message::Text(text) = frame { text.len() } else { 0 }).sum();
    let all = async {
        for frame in frames.drain(..) {
            socket.feed(frame).await?;
        }
        socket.flush().await
    };
    let mut all = std::pin::pin!(all);
    // The kernel usually accepts the whole write immediately, and then no timer is needed.
    if let Some(done) = all.as_mut().now_or_never() {
        return done.map_err(|_| End::Gone);
    }
    let _charge = account.charge(bytes);
    tokio::select! {
        // The client was evicted to free memory. A close frame would only queue behind the unread frames, so
        // do not send one. The future is boxed to keep idle sockets small.
        () = Box::pin(account.evicted()) => Err(End::Gone),
        done = all => done.map_err(|_| End::Gone),
        () = state.runtime.sleep(Duration::from_millis(WRITE_WITHIN)) => {
            crate::http::meter::shed("slow_reader");
            Err(End::Resume)
        }
    }
}

/// Sends the close frame, and briefly waits for the client's close frame, so that the close code is not lost.
pub async fn close(socket: &mut WebSocket, end: End, state: &ApiState) {
    let Some((code, reason)) = end.frame() else {
        return;
    };
    let reason = Utf8Bytes::from(reason);
    let handshake = async {
        if socket.send(Message::Close(Some(CloseFrame { code, reason }))).await.is_err() {
            return;
        }
        while let Some(Ok(_)) = socket.next().await {}
    };
    tokio::select! {
        () = handshake => {}
        () = state.runtime.sleep(Duration::from_millis(CLOSE_WITHIN)) => {}
    }
}
