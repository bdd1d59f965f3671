//! Tunnels carry an edge's raw bytes over a dedicated connection, so that large transfers do not delay calls.

use std::io;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use tokio::io::{AsyncRead, AsyncWrite};

use super::limits;
use super::wire::{Connection, set_stall_timeout};

/// A bidirectional byte stream.
pub trait Duplex: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Duplex for T {}

/// One end of a tunnel. The dialer sends first.
pub type Tunnel = Box<dyn Duplex>;

/// Serves one tunnel until it closes.
pub type TunnelHandler = Arc<dyn Fn(Tunnel) -> BoxFuture<'static, ()> + Send + Sync>;

pub(super) fn open(connection: Connection) -> io::Result<Tunnel> {
    let parts = connection.wire.into_parts();
    if !parts.read_buf.is_empty() {
        return Err(io::Error::new(
            io::ErrorKind::InvalidData,
            "the other side sent data before the handshake finished",
        ));
    }
    set_stall_timeout(&parts.io, limits::TUNNEL_STALL_TIMEOUT)?;
    Ok(Box::new(parts.io))
}
