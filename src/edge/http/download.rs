//! A response body that a task produces piece by piece. It ends with an error unless the task finishes it, so a
//! failure midway never looks like a complete file.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use futures_util::stream;
use tokio::sync::mpsc;

use super::layers::StreamError;
use crate::runtime::Runtime;

/// A download is aborted if the client takes longer than this for one piece.
const STALLED_AFTER: Duration = Duration::from_secs(60);
const PIECE_BYTES: usize = 64 << 10;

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
            if !self.offer(Some(piece.to_vec())).await {
                return false;
            }
        }
        !self.pieces.is_closed()
    }

    /// Sends the last bytes, and completes the body.
    pub async fn finish(self, bytes: &[u8]) -> bool {
        self.send(bytes).await && self.offer(None).await
    }

    async fn offer(&self, piece: Option<Vec<u8>>) -> bool {
        tokio::select! {
            biased;
            sent = self.pieces.send(piece) => sent.is_ok(),
            () = self.runtime.sleep(STALLED_AFTER) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runtime::Real;

    #[tokio::test]
    async fn a_body_that_is_not_finished_is_an_error() {
        for is_finished in [true, false] {
            let (sender, body) = BodySender::channel(Real::start());
            let produce =
                async move { sender.send(b"rows").await && is_finished && sender.finish(b"").await };
            let (sent, received) = tokio::join!(produce, axum::body::to_bytes(body, 100));
            assert_eq!((sent, received.is_ok()), (is_finished, is_finished));
        }
    }
}
