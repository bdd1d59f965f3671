//! Pipes carry ordered frames over a dedicated connection, so other traffic cannot delay them. The caller is
//! responsible for matching responses to requests, and for reconnecting.

use std::io;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::{SinkExt, StreamExt as _};
use tokio::time::timeout;

use super::limits;
use super::wire::Connection;
use super::words::{PeerId, PipeLane};

/// Why an operation on a pipe failed.
#[derive(Debug, thiserror::Error)]
pub enum PipeError {
    #[error("the other side closed the pipe")]
    Closed,
    /// The connection failed, or a write timed out.
    #[error("the pipe broke: {0}")]
    Io(#[from] io::Error),
    /// The frame exceeds [`limits::FRAME_BYTES_MAX`]. This is the only error that leaves the pipe usable.
    #[error("a frame of {0} bytes is too large")]
    TooLarge(usize),
}

/// A bidirectional channel of ordered frames.
#[derive(Debug)]
pub struct Pipe(Connection);

impl Pipe {
    pub(crate) const fn new(connection: Connection) -> Self {
        Self(connection)
    }

    /// The authenticated peer.
    #[must_use]
    pub const fn peer(&self) -> &PeerId {
        self.0.peer()
    }

    /// Moves the socket to the current runtime. After an error, the pipe is unusable.
    pub fn move_to_current_runtime(&mut self) -> io::Result<()> {
        self.0.move_to_current_runtime()
    }

    /// Sends and flushes one frame. If the future is dropped, the frame may or may not be sent.
    pub async fn send(&mut self, frame: Bytes) -> Result<(), PipeError> {
        self.feed(frame).await?;
        self.flush().await
    }

    /// Buffers a frame for the next flush.
    pub async fn feed(&mut self, frame: Bytes) -> Result<(), PipeError> {
        if frame.len() > limits::FRAME_BYTES_MAX {
            return Err(PipeError::TooLarge(frame.len()));
        }
        with_write_timeout(self.0.wire.feed(frame)).await
    }

    /// Sends the buffered frames.
    pub async fn flush(&mut self) -> Result<(), PipeError> {
        with_write_timeout(SinkExt::<Bytes>::flush(&mut self.0.wire)).await
    }

    /// Receives the next frame. Cancel safe.
    pub async fn recv(&mut self) -> Result<Bytes, PipeError> {
        match self.0.wire.next().await {
            // A peer drops a pipe without ending its TLS session first.
            Some(Err(error)) if error.kind() == io::ErrorKind::UnexpectedEof => Err(PipeError::Closed),
            Some(frame) => Ok(frame?.freeze()),
            None => Err(PipeError::Closed),
        }
    }
}

/// Applies the write timeout, as a backstop for the shorter TCP user timeout.
async fn with_write_timeout(write: impl Future<Output = io::Result<()>>) -> Result<(), PipeError> {
    let late = |_| PipeError::Io(io::ErrorKind::TimedOut.into());
    Ok(timeout(limits::WRITE_TIMEOUT, write).await.map_err(late)??)
}

/// Serves incoming pipes.
pub trait PipeHandler: Send + Sync + 'static {
    /// Serves one pipe until it fails. The future is dropped when the port stops.
    fn serve(&self, from: PeerId, lane: PipeLane, pipe: Pipe) -> BoxFuture<'_, ()>;
}
