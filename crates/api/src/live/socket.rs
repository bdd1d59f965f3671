//! Low-level WebSocket handling: accepting, writing with a deadline, and closing with a code.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, Utf8Bytes, WebSocket, WebSocketUpgrade};
use axum::response::Response;
use futures_util::{FutureExt as _, SinkExt as _, StreamExt as _};
use holdfast_base::limits::{
    REQUEST_BYTES_MAX, SOCKET_CLOSE_TIMEOUT_MS, SOCKET_READ_BUFFER_BYTES, SOCKET_UNSENT_BYTES_MAX,
    SOCKET_WRITE_BUFFER_BYTES, SOCKET_WRITE_TIMEOUT_MS,
};

use crate::auth::bearer::SUBPROTOCOL;
use crate::http::unread::Account;
use crate::policy::ApiState;

/// Why the server ends a socket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseCause {
    /// The client should reconnect and resume after the last event that it received.
    Reconnect,
    /// The token is expired, invalid or revoked.
    InvalidToken,
    SessionEnded,
    ProtocolViolation,
    ClientGone,
}

impl CloseCause {
    const fn frame(self) -> Option<(u16, &'static str)> {
        match self {
            Self::Reconnect => Some((4000, "resume")),
            Self::InvalidToken => Some((4001, "token expired or wrong")),
            Self::SessionEnded => Some((4002, "session over")),
            Self::ProtocolViolation => Some((4003, "protocol error")),
            Self::ClientGone => None,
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
    let open = state.streams.sockets.track();
    upgrade
        .protocols([SUBPROTOCOL])
        .read_buffer_size(SOCKET_READ_BUFFER_BYTES)
        .write_buffer_size(SOCKET_WRITE_BUFFER_BYTES)
        .max_write_buffer_size(SOCKET_UNSENT_BYTES_MAX)
        .max_message_size(REQUEST_BYTES_MAX)
        .max_frame_size(REQUEST_BYTES_MAX)
        .on_upgrade(move |socket| Account::default().scope(serve(socket, state)).map(move |()| drop(open)))
}

/// Writes all frames and flushes once. A client that does not read them in time is disconnected.
pub async fn write(
    socket: &mut WebSocket,
    frames: &mut Vec<Message>,
    state: &ApiState,
) -> Result<(), CloseCause> {
    let account = Account::current();
    if account.is_evicted() {
        return Err(CloseCause::Reconnect);
    }
    if frames.is_empty() {
        return Ok(());
    }
    let bytes = frames.iter().map(|frame| if let Message::Text(text) = frame { text.len() } else { 0 }).sum();
    let write_all = async {
        for frame in frames.drain(..) {
            socket.feed(frame).await?;
        }
        socket.flush().await
    };
    let mut write_all = std::pin::pin!(write_all);
    // The kernel usually accepts the whole write immediately, and then no timer is needed.
    if let Some(done) = write_all.as_mut().now_or_never() {
        return done.map_err(|_| CloseCause::ClientGone);
    }
    let _charge = account.charge(bytes);
    tokio::select! {
        // The client was evicted to free memory. A close frame would only queue behind the unread frames, so
        // do not send one. The future is boxed to keep idle sockets small.
        () = Box::pin(account.evicted()) => Err(CloseCause::ClientGone),
        done = write_all => done.map_err(|_| CloseCause::ClientGone),
        () = state.runtime.sleep(Duration::from_millis(SOCKET_WRITE_TIMEOUT_MS)) => {
            crate::http::meter::count_shed("slow_reader");
            Err(CloseCause::Reconnect)
        }
    }
}

/// Sends the close frame, and briefly waits for the client's close frame, so that the close code is not lost.
pub async fn close(socket: &mut WebSocket, cause: CloseCause, state: &ApiState) {
    let Some((code, reason)) = cause.frame() else {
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
        () = state.runtime.sleep(Duration::from_millis(SOCKET_CLOSE_TIMEOUT_MS)) => {}
    }
}
