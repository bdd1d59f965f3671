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
pub enum Broken {
    #[error("the other side closed the pipe")]
    Closed,
    /// The connection failed, or a write timed out.
    #[error("the pipe broke: {0}")]
    Io(#[from] io::Error),
    /// The frame exceeds [`limits::FRAME_BYTES`]. This is the only error that leaves the pipe usable.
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
    pub fn rehome(&mut self) -> io::Result<()> {
        self.0.rehome()
    }

    /// Sends and flushes one frame. If the future is dropped, the frame may or may not be sent.
    pub async fn send(&mut self, frame: Bytes) -> Result<(), Broken> {
        self.feed(frame).await?;
        self.flush().await
    }

    /// Buffers a frame for the next flush.
    pub async fn feed(&mut self, frame: Bytes) -> Result<(), Broken> {
        if frame.len() > limits::FRAME_BYTES {
            return Err(Broken::TooLarge(frame.len()));
        }
        within(self.0.wire.feed(frame)).await
    }

    /// Sends the buffered frames.
    pub async fn flush(&mut self) -> Result<(), Broken> {
        within(SinkExt::<Bytes>::flush(&mut self.0.wire)).await
    }

    /// Receives the next frame. Cancel safe.
    pub async fn recv(&mut self) -> Result<Bytes, Broken> {
        match self.0.wire.next().await {
            // A peer drops a pipe without ending its TLS session first.
            Some(Err(error)) if error.kind() == io::ErrorKind::UnexpectedEof => Err(Broken::Closed),
            Some(frame) => Ok(frame?.freeze()),
            None => Err(Broken::Closed),
        }
    }
}

/// Applies the write timeout, as a backstop for the shorter TCP user timeout.
async fn within(write: impl Future<Output = io::Result<()>>) -> Result<(), Broken> {
    let late = |_| Broken::Io(io::ErrorKind::TimedOut.into());
    Ok(timeout(limits::WRITE_WITHIN, write).await.map_err(late)??)
}

/// Serves incoming pipes.
pub trait PipeHandler: Send + Sync + 'static {
    /// Serves one pipe until it fails. The future is dropped when the port stops.
    fn serve(&self, from: PeerId, lane: PipeLane, pipe: Pipe) -> BoxFuture<'_, ()>;
}
