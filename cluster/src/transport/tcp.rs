//! Length-prefixed frames over plain TCP. It has no authentication, and is only for tests on loopback.

use std::io;
use std::sync::Arc;

use bytes::{Buf, Bytes, BytesMut};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

use super::{BoxFuture, BrokenPipe, Lane, Peer, Pipe, Transport, Unreachable};
use crate::limits;

/// Connects to addresses of the form `host:port`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tcp;

impl Tcp {
    /// This transport as a trait object.
    #[must_use]
    pub fn transport() -> Arc<dyn Transport> {
        Arc::new(Self)
    }

    /// Accepts the next pipe.
    ///
    /// # Errors
    /// The listener or the new socket failed.
    pub async fn accept(listener: &TcpListener) -> io::Result<Box<dyn Pipe>> {
        let (stream, _) = listener.accept().await?;
        Ok(Box::new(Framed::new(stream)?))
    }
}

impl Transport for Tcp {
    fn connect<'a>(&'a self, to: &'a Peer, _lane: Lane) -> BoxFuture<'a, Result<Box<dyn Pipe>, Unreachable>> {
        Box::pin(async move {
            let connected = TcpStream::connect(&to.address).await.and_then(Framed::new);
            let unreachable =
                |error: io::Error| Unreachable { to: to.address.clone(), why: error.to_string() };
            connected.map(|pipe| Box::new(pipe) as Box<dyn Pipe>).map_err(unreachable)
        })
    }
}

struct Framed {
    stream: TcpStream,
    /// Received bytes that have not been returned as frames yet.
    buffer: BytesMut,
}

impl Framed {
    fn new(stream: TcpStream) -> io::Result<Self> {
        stream.set_nodelay(true)?;
        Ok(Self { stream, buffer: BytesMut::new() })
    }

    fn take_frame(&mut self) -> Result<Option<Bytes>, BrokenPipe> {
        let Some(prefix) = self.buffer.first_chunk::<4>() else { return Ok(None) };
        let length = u32::from_be_bytes(*prefix) as usize;
        if length > limits::FRAME_BYTES_MAX {
            return Err(BrokenPipe(format!("a frame of {length} bytes")));
        }
        if self.buffer.len() < 4 + length {
            return Ok(None);
        }
        self.buffer.advance(4);
        Ok(Some(self.buffer.split_to(length).freeze()))
    }
}

fn broken(error: io::Error) -> BrokenPipe {
    BrokenPipe(error.to_string())
}

impl Pipe for Framed {
    fn send(&mut self, frame: Bytes) -> BoxFuture<'_, Result<(), BrokenPipe>> {
        Box::pin(async move {
            let length = u32::try_from(frame.len()).map_err(|_| BrokenPipe("a frame too long".to_owned()))?;
            let mut whole = BytesMut::with_capacity(4 + frame.len());
            whole.extend_from_slice(&length.to_be_bytes());
            whole.extend_from_slice(&frame);
            self.stream.write_all(&whole).await.map_err(broken)
        })
    }

    fn recv(&mut self) -> BoxFuture<'_, Result<Bytes, BrokenPipe>> {
        Box::pin(async move {
            loop {
                if let Some(frame) = self.take_frame()? {
                    return Ok(frame);
                }
                if self.stream.read_buf(&mut self.buffer).await.map_err(broken)? == 0 {
                    return Err(BrokenPipe("closed".to_owned()));
                }
            }
        })
    }
}
