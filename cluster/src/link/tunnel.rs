//! A tunnel: after the hello of an edge, bytes in both directions without frames, so that what is large holds up no call. Never knows what
//! they mean.

use std::io;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use tokio::io::{AsyncRead, AsyncWrite};

use super::limits;
use super::wire::{Connection, may_stall};

/// Bytes in both directions.
pub trait Duplex: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Duplex for T {}

/// One end of a tunnel. The side that dialed speaks first.
pub type Tunnel = Box<dyn Duplex>;

/// What serves a tunnel to its end.
pub type TunnelHandler = Arc<dyn Fn(Tunnel) -> BoxFuture<'static, ()> + Send + Sync>;

pub(super) fn open(connection: Connection) -> io::Result<Tunnel> {
    let parts = connection.wire.into_parts();
    if !parts.read_buf.is_empty() {
        return Err(io::Error::new(
            io::ErrorKind::InvalidData,
            "the other side sent data before the handshake finished",
        ));
    }
    may_stall(&parts.io, limits::TUNNEL_STALLED)?;
    Ok(Box::new(parts.io))
}
