//! A connection's byte stream: TCP with optional TLS, socket options, and moving a socket between runtimes.

mod connection;
mod gate;

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use socket2::{SockRef, TcpKeepalive};
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt as _, ReadBuf, ReadHalf, WriteHalf};
use tokio::net::TcpStream;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::time::timeout;
use tokio_rustls::TlsStream;
use tokio_util::either::Either;

use super::limits;

use gate::{Gated, PartitionGate};

pub use connection::Connection;
pub(crate) use connection::{Wire, is_encrypted, unauthenticated_wire};
pub use gate::isolate_for;

pub(crate) type Io = Either<Socket, TlsStream<Socket>>;
pub(crate) type IoReadHalf = Either<Gated<OwnedReadHalf>, ReadHalf<TlsStream<Socket>>>;
pub(crate) type IoWriteHalf = Either<Gated<OwnedWriteHalf>, WriteHalf<TlsStream<Socket>>>;

/// A TCP stream that can move to another runtime, even when wrapped in TLS. The stream is `None` after a
/// failed move.
#[derive(Debug)]
pub(crate) struct Socket(Option<TcpStream>, PartitionGate);

impl Socket {
    /// Disables Nagle's algorithm, and enables keepalives and the user timeout to detect a dead peer.
    pub(crate) fn new(stream: TcpStream) -> io::Result<Self> {
        stream.set_nodelay(true)?;
        let socket = SockRef::from(&stream);
        let probes = TcpKeepalive::new()
            .with_time(limits::KEEP_ALIVE_INTERVAL)
            .with_interval(limits::KEEP_ALIVE_INTERVAL)
            .with_retries(limits::KEEP_ALIVE_PROBES);
        socket.set_tcp_keepalive(&probes)?;
        set_user_timeout(&stream, limits::TCP_USER_TIMEOUT)?;
        Ok(Self(Some(stream), PartitionGate::default()))
    }

    /// Waits for the first byte without consuming it. Returns 0 at the end of the stream.
    pub(crate) async fn peek(&self) -> io::Result<u8> {
        let stream = self.0.as_ref().ok_or(io::ErrorKind::NotConnected)?;
        let mut first = [0];
        stream.peek(&mut first).await?;
        Ok(first[0])
    }

    fn stream(&mut self) -> io::Result<Pin<&mut TcpStream>> {
        self.0.as_mut().map(Pin::new).ok_or_else(|| io::ErrorKind::NotConnected.into())
    }

    fn take(&mut self) -> io::Result<TcpStream> {
        self.0.take().ok_or_else(|| io::ErrorKind::NotConnected.into())
    }

    fn move_to_current_runtime(&mut self) -> io::Result<()> {
        let stream = self.take()?.into_std()?;
        *self = Self(Some(TcpStream::from_std(stream)?), PartitionGate::default());
        Ok(())
    }
}

/// The first byte of a TLS handshake or alert. The length prefix of a peer handshake always starts with 0.
const TLS_FIRST_BYTES: [u8; 2] = [22, 21];
/// A fatal TLS `handshake_failure` alert.
const HANDSHAKE_FAILURE: [u8; 7] = [21, 3, 3, 0, 2, 2, 40];

/// Whether the peer sends TLS on a plain connection. Waits for its first byte.
pub(crate) async fn begins_with_tls(io: &Io) -> io::Result<bool> {
    match io {
        Either::Left(socket) => Ok(TLS_FIRST_BYTES.contains(&socket.peek().await?)),
        Either::Right(_) => Ok(false),
    }
}

/// Whether the peer starts a TLS handshake. If it is silent or sends anything else, it gets an alert, from
/// which it learns that TLS is required.
pub(crate) async fn expect_tls(socket: &mut Socket) -> io::Result<bool> {
    let first = timeout(limits::FIRST_BYTE_TIMEOUT, socket.peek()).await;
    if let Ok(first) = first
        && TLS_FIRST_BYTES.contains(&first?)
    {
        return Ok(true);
    }
    socket.write_all(&HANDSHAKE_FAILURE).await?;
    socket.shutdown().await?;
    Ok(false)
}

pub(crate) fn move_to_current_runtime(io: &mut Io) -> io::Result<()> {
    match io {
        Either::Left(socket) => socket.move_to_current_runtime(),
        Either::Right(tls) => tls.get_mut().0.move_to_current_runtime(),
    }
}

/// Makes the connection fail if the peer accepts no data for this long.
pub(crate) fn set_stall_timeout(io: &Io, time_limit: Duration) -> io::Result<()> {
    let socket = match io {
        Either::Left(socket) => socket,
        Either::Right(tls) => tls.get_ref().0,
    };
    set_user_timeout(socket.0.as_ref().ok_or(io::ErrorKind::NotConnected)?, time_limit)
}

#[cfg(target_os = "linux")]
fn set_user_timeout(stream: &TcpStream, time_limit: Duration) -> io::Result<()> {
    SockRef::from(stream).set_tcp_user_timeout(Some(time_limit))
}

#[cfg(not(target_os = "linux"))]
fn set_user_timeout(_: &TcpStream, _: Duration) -> io::Result<()> {
    Ok(())
}

pub(crate) fn split(io: Io) -> io::Result<(IoReadHalf, IoWriteHalf)> {
    Ok(match io {
        Either::Left(mut socket) => {
            let (reading, writing) = socket.take()?.into_split();
            (Either::Left(Gated::new(reading)), Either::Left(Gated::new(writing)))
        }
        Either::Right(tls) => {
            let (reading, writing) = tokio::io::split(tls);
            (Either::Right(reading), Either::Right(writing))
        }
    })
}

impl AsyncRead for Socket {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        ready!(self.1.poll(cx));
        self.stream()?.poll_read(cx, buf)
    }
}

impl AsyncWrite for Socket {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        ready!(self.1.poll(cx));
        self.stream()?.poll_write(cx, buf)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.stream()?.poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.stream()?.poll_shutdown(cx)
    }
}
