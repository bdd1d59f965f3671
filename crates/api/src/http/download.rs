//! A response body that a task produces piece by piece. It ends with an error unless the task finishes it, so a
//! failure midway never looks like a complete file.

use std::io::{self, Write};
use std::sync::Arc;
use std::time::Duration;

use axum::BoxError;
use axum::body::{Body, HttpBody as _};
use axum::http::header;
use axum::response::{IntoResponse as _, Response};
use futures_util::stream;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_runtime::Runtime;
use tokio::sync::mpsc;

use super::limiter::LimiterPermit;

/// A download is aborted if the client takes longer than this for one piece.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);
const PIECE_BYTES: usize = 64 << 10;
/// A response of up to this size is sent whole, and needs no turn while the client reads it.
const UNSTREAMED_BYTES_MAX: usize = 1 << 20;

/// The producing end of a download.
pub struct BodySender {
    /// `None` marks the end.
    pieces: mpsc::Sender<Option<Vec<u8>>>,
    runtime: Arc<dyn Runtime>,
}

impl BodySender {
    /// A sender and its body.
    pub fn channel(runtime: Arc<dyn Runtime>) -> (Self, Body) {
        let (pieces, receiver) = mpsc::channel::<Option<Vec<u8>>>(1);
        let body = Body::from_stream(stream::try_unfold(receiver, |mut receiver| async move {
            let piece = receiver.recv().await.ok_or_else(|| StreamError::from("the export is incomplete"))?;
            Ok::<_, StreamError>(piece.map(|piece| (piece, receiver)))
        }));
        (Self { pieces, runtime }, body)
    }

    /// Returns false if the client has disconnected or stopped reading.
    pub async fn send(&self, bytes: &[u8]) -> bool {
        for piece in bytes.chunks(PIECE_BYTES) {
            if !self.send_piece(Some(piece.to_vec())).await {
                return false;
            }
        }
        !self.pieces.is_closed()
    }

    /// Sends the last bytes, and completes the body.
    pub async fn finish(self, bytes: &[u8]) -> bool {
        self.send(bytes).await && self.send_piece(None).await
    }

    async fn send_piece(&self, piece: Option<Vec<u8>>) -> bool {
        tokio::select! {
            biased;
            sent = self.pieces.send(piece) => sent.is_ok(),
            () = self.runtime.sleep(STALL_TIMEOUT) => false,
        }
    }
}

impl LimiterPermit {
    /// Runs `produce` on another thread, no faster than the client reads. A failure within the first
    /// [`UNSTREAMED_BYTES_MAX`] is an ordinary error, and a later one aborts the body.
    pub async fn stream(
        self,
        runtime: &Arc<dyn Runtime>,
        produce: impl FnOnce(&mut BodyWriter) -> io::Result<()> + Send + 'static,
    ) -> Result<Body, Problem> {
        let (blocks, mut rest) = mpsc::channel(1);
        let mut writer = BodyWriter { buffer: Vec::new(), blocks, _permit: self.clone() };
        runtime.spawn_blocking(Box::new(move || {
            if let Err(error) = produce(&mut writer).and_then(|()| writer.send(Block::Last))
                && !writer.blocks.is_closed()
            {
                tracing::error!(%error, "cannot write a response");
            }
        }));
        let first = match rest.recv().await.ok_or(Code::Internal)? {
            Block::Last(whole) => return Ok(whole.into()),
            Block::More(first) => first,
        };
        Ok(self.spawn(runtime, |sender| forward(first, rest, sender)))
    }

    /// Keeps the turn until a large, complete response is sent. In one piece it would count against the budget
    /// for unread output, which would then disconnect clients that are reading.
    pub(super) async fn send_in_pieces(
        self,
        runtime: &Arc<dyn Runtime>,
        response: Response,
    ) -> Result<Response, Problem> {
        if response.body().size_hint().exact().is_none_or(|bytes| bytes <= UNSTREAMED_BYTES_MAX as u64) {
            return Ok(response);
        }
        let (mut parts, body) = response.into_parts();
        let bytes = axum::body::to_bytes(body, usize::MAX).await.map_err(|_| Code::Internal)?;
        parts.headers.insert(header::CONTENT_LENGTH, bytes.len().into());
        let body = self.spawn(runtime, |sender| async move { sender.finish(&bytes).await });
        Ok(Response::from_parts(parts, body))
    }

    /// Sends from a separate task, so that a client that stops reading loses its turn.
    fn spawn<F>(self, runtime: &Arc<dyn Runtime>, send: impl FnOnce(BodySender) -> F) -> Body
    where
        F: Future<Output = bool> + Send + 'static,
    {
        let (sender, body) = BodySender::channel(runtime.clone());
        let sending = send(sender);
        runtime.spawn(Box::pin(async move {
            sending.await;
            drop(self);
        }));
        body
    }
}

pub(crate) fn json_response(body: Body) -> Response {
    ([(header::CONTENT_TYPE, "application/json")], body).into_response()
}

enum Block {
    More(Vec<u8>),
    Last(Vec<u8>),
}

async fn forward(mut bytes: Vec<u8>, mut rest: mpsc::Receiver<Block>, sender: BodySender) -> bool {
    while sender.send(&bytes).await {
        match rest.recv().await {
            Some(Block::More(next)) => bytes = next,
            Some(Block::Last(last)) => return sender.finish(&last).await,
            None => break,
        }
    }
    false
}

/// A write blocks while the client is behind, and fails once the response is aborted.
pub struct BodyWriter {
    buffer: Vec<u8>,
    blocks: mpsc::Sender<Block>,
    /// The thread outlives a request whose client disconnects.
    _permit: LimiterPermit,
}

impl BodyWriter {
    fn send(&mut self, block: fn(Vec<u8>) -> Block) -> io::Result<()> {
        // A simulated runtime has no other thread, so a response that is sent whole must not block.
        let sent = self.blocks.try_send(block(std::mem::take(&mut self.buffer)));
        let sent = sent.or_else(|unsent| self.blocks.blocking_send(unsent.into_inner()));
        sent.map_err(|_| io::ErrorKind::BrokenPipe.into())
    }
}

impl Write for BodyWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.buffer.extend_from_slice(bytes);
        if self.buffer.len() > UNSTREAMED_BYTES_MAX { self.send(Block::More) } else { Ok(()) }
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The error type of body streams.
pub type StreamError = BoxError;

#[cfg(test)]
mod tests {
    use holdfast_runtime::SystemRuntime;

    use super::*;

    #[tokio::test]
    async fn a_body_that_is_not_finished_is_an_error() {
        for is_finished in [true, false] {
            let (sender, body) = BodySender::channel(SystemRuntime::start());
            let produce =
                async move { sender.send(b"rows").await && is_finished && sender.finish(b"").await };
            let (sent, received) = tokio::join!(produce, axum::body::to_bytes(body, 100));
            assert_eq!((sent, received.is_ok()), (is_finished, is_finished));
        }
    }
}
