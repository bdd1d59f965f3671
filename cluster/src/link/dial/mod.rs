//! Opens outgoing connections: name resolution, TCP, TLS and the handshake, with timeouts. It tries the
//! peer's last known IP address and then its host name, and leaves further retries to the caller.

mod holdback;
mod whereabouts;

use std::io::{self, ErrorKind};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use arc_swap::ArcSwap;
use rustls::ClientConfig;
use rustls::pki_types::ServerName;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_util::either::Either;

use crate::link::counters::{LinkCounters, increment};
use crate::link::hello::{HelloError, Identity, TlsFault, handshake_as_dialer};
use crate::link::limits;
use crate::link::pipe::Pipe;
use crate::link::wire::{Connection, Io, Socket, unauthenticated_wire};
use crate::link::words::{Addressee, ConnectionKind, PipeLane};

use holdback::HelloBackoff;
use whereabouts::KnownAddresses;

/// Why a connection attempt failed.
#[derive(Debug, thiserror::Error)]
pub enum DialError {
    #[error("the port is closed")]
    PortClosed,
    #[error("the host is unreachable")]
    Unreachable,
    /// The attempt timed out, or this node's network is down.
    #[error("no response: {0}")]
    TimedOut(String),
    /// No attempt was made, because a recent handshake with this peer was rejected.
    #[error("the last handshake was rejected ({why}); backing off for {} ms", .wait.as_millis())]
    BackingOff {
        /// The remaining backoff.
        wait: Duration,
        /// The last handshake's error.
        why: Arc<str>,
    },
    #[error("connection failed: {0}")]
    Io(io::Error),
    #[error(transparent)]
    Hello(#[from] HelloError),
}

impl DialError {
    fn from_connect(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::ConnectionRefused => Self::PortClosed,
            ErrorKind::HostUnreachable => Self::Unreachable,
            ErrorKind::TimedOut | ErrorKind::NetworkUnreachable | ErrorKind::NetworkDown => {
                Self::TimedOut(error.to_string())
            }
            _ => Self::Io(error),
        }
    }

    /// Whether the handshake was rejected, so that an immediate retry would fail too.
    #[must_use]
    pub const fn is_rejection(&self) -> bool {
        match self {
            Self::Hello(error) => error.is_rejection(),
            Self::BackingOff { .. } => true,
            Self::PortClosed | Self::Unreachable | Self::TimedOut(_) | Self::Io(_) => false,
        }
    }
}

/// The client TLS configuration, which can be replaced at runtime.
#[derive(Debug)]
pub struct DialerTls {
    config: ArcSwap<ClientConfig>,
    name: Option<ServerName<'static>>,
}

impl DialerTls {
    /// If `name` is given, every peer's certificate must be valid for it. Otherwise, the certificate must be
    /// valid for the host in the peer's address.
    #[must_use]
    pub fn new(config: Arc<ClientConfig>, name: Option<ServerName<'static>>) -> Arc<Self> {
        Arc::new(Self { config: ArcSwap::from(config), name })
    }

    /// Sets the configuration for future connections.
    pub fn replace(&self, config: Arc<ClientConfig>) {
        self.config.store(config);
    }

    async fn wrap(&self, socket: Socket, addr: &str) -> io::Result<Io> {
        let name = match &self.name {
            Some(name) => name.clone(),
            None => host(addr).to_owned().try_into().map_err(|_| io::Error::from(ErrorKind::InvalidInput))?,
        };
        let connector = TlsConnector::from(self.config.load_full());
        Ok(Either::Right(connector.connect(name, socket).await?.into()))
    }
}

/// Classifies a TLS handshake error. An invalid host name counts as a connection failure, not as a TLS
/// rejection.
fn classify_tls_error(error: io::Error) -> DialError {
    match TlsFault::from_io_error(&error) {
        Some(fault) => HelloError::Tls(fault).into(),
        None => DialError::Io(error),
    }
}

/// The host of `host:port`, without the brackets of an IPv6 address.
fn host(addr: &str) -> &str {
    let host = addr.rsplit_once(':').map_or(addr, |(host, _)| host);
    host.trim_start_matches('[').trim_end_matches(']')
}

/// Connects to peers.
#[derive(Clone, Debug)]
pub struct Dialer {
    identity: Arc<Identity>,
    tls: Option<Arc<DialerTls>>,
    counters: Arc<LinkCounters>,
    backoff: Arc<HelloBackoff>,
    known_addresses: Arc<KnownAddresses>,
}

impl Dialer {
    /// A dialer that introduces itself as `identity`.
    #[must_use]
    pub fn new(identity: Arc<Identity>, tls: Option<Arc<DialerTls>>, counters: Arc<LinkCounters>) -> Self {
        Self { identity, tls, counters, backoff: Arc::default(), known_addresses: Arc::default() }
    }

    /// Records that a node connected from `at`. That address is tried before its host name, which may be
    /// stale.
    pub fn record_address(&self, name: &Arc<str>, at: IpAddr) {
        self.known_addresses.record(name, at);
    }

    /// This node's identity.
    #[must_use]
    pub const fn identity(&self) -> &Arc<Identity> {
        &self.identity
    }

    /// The counters that this dialer updates.
    #[must_use]
    pub const fn counters(&self) -> &Arc<LinkCounters> {
        &self.counters
    }

    /// Makes one attempt to reach `to` at `addr` (`host:port`), unless a backoff is active.
    pub async fn dial(
        &self,
        addr: &str,
        to: Addressee,
        kind: ConnectionKind,
    ) -> Result<Connection, DialError> {
        if let Some((wait, reason)) = self.backoff.remaining(addr, &to, kind) {
            return Err(DialError::BackingOff { wait, why: reason });
        }
        let dialed = self.dial_any_address(addr, to.clone(), kind).await;
        match &dialed {
            Ok(_) => self.backoff.clear(addr, &to, kind),
            Err(DialError::Hello(reason)) if reason.is_rejection() => {
                self.backoff.record_rejection(addr, &to, kind, reason)
            }
            Err(_) => {}
        }
        increment(match &dialed {
            Ok(_) => &self.counters.dialed,
            Err(error) if error.is_rejection() => &self.counters.hellos_refused,
            Err(_) => &self.counters.dials_failed,
        });
        dialed
    }

    /// The remaining backoff after a rejected handshake with this peer.
    #[must_use]
    pub fn remaining_backoff(&self, addr: &str, to: &Addressee, kind: ConnectionKind) -> Option<Duration> {
        self.backoff.remaining(addr, to, kind).map(|(wait, _)| wait)
    }

    /// Clears the backoff, for example because the peer has connected to this node.
    pub fn clear_backoff(&self, addr: &str, to: &Addressee, kind: ConnectionKind) {
        self.backoff.clear(addr, to, kind);
    }

    /// One attempt to open a pipe.
    pub async fn open_pipe(&self, addr: &str, to: Addressee, lane: PipeLane) -> Result<Pipe, DialError> {
        Ok(Pipe::new(self.dial(addr, to, ConnectionKind::Pipe(lane)).await?))
    }

    async fn dial_any_address(
        &self,
        addr: &str,
        to: Addressee,
        kind: ConnectionKind,
    ) -> Result<Connection, DialError> {
        if let Some(known) = self.known_addresses.preferred_address(addr, &to) {
            let found = self.connect(addr, &known.to_string(), to.clone(), kind).await;
            if found.is_ok() {
                return found;
            }
            self.known_addresses.remove(&to);
        }
        self.connect(addr, addr, to, kind).await
    }

    /// Connects to `target`, and verifies the certificate against `addr`.
    async fn connect(
        &self,
        addr: &str,
        target: &str,
        to: Addressee,
        kind: ConnectionKind,
    ) -> Result<Connection, DialError> {
        let connected = timeout(limits::CONNECT_TIMEOUT, TcpStream::connect(target)).await;
        let late = |_| DialError::TimedOut(format!("{} ms", limits::CONNECT_TIMEOUT.as_millis()));
        let stream = connected.map_err(late)?.map_err(DialError::from_connect)?;
        let socket = Socket::new(stream).map_err(DialError::Io)?;
        let hello = async {
            let io = match &self.tls {
                Some(tls) => tls.wrap(socket, addr).await.map_err(classify_tls_error)?,
                None => Either::Left(socket),
            };
            Ok(handshake_as_dialer(unauthenticated_wire(io), &self.identity, to, kind).await?)
        };
        timeout(limits::HELLO_TIMEOUT, hello).await.unwrap_or(Err(DialError::Hello(HelloError::TimedOut)))
    }
}

#[cfg(test)]
mod tests {
    //! Address parsing.

    use super::host;

    #[test]
    fn the_host_of_an_address_is_found() {
        assert_eq!(host("node-1.peers:7400"), "node-1.peers");
        assert_eq!(host("[::1]:7400"), "::1");
        assert_eq!(host("10.0.0.1:7400"), "10.0.0.1");
    }
}
