//! The listeners. Each listener accepts connections on one address, and has its own routes, TLS configuration
//! and connection limit. At shutdown, a listener drains its connections.

mod body;
mod connection;
mod files;
mod pace;
mod response;
#[cfg(test)]
mod tests;
mod tls;
pub(super) mod tunnel;

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
pub use connection::ConnectionStream;
pub(super) use connection::REQUEST_ID_HEADER;
use connection::{Connection, ConnectionSlot};
pub(super) use files::OpenFileLimit;
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use socket2::{Domain, Protocol, Socket, Type};
pub use tls::{MutualTls, ReloadableTls, Tls, TlsError};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use crate::settings::ListenerConfig;

/// The handler of a listener's connections.
#[derive(Clone)]
pub enum ConnectionHandler {
    Http(Router),
    /// A handler for a custom protocol on the raw connection.
    Raw(Arc<dyn Fn(ConnectionStream, SocketAddr) -> holdfast_shard_api::BoxFuture<()> + Send + Sync>),
}

/// The shutdown signals of a listener.
#[derive(Clone, Debug, Default)]
pub struct ShutdownTokens {
    /// Stops accepting connections, and lets pending requests finish.
    pub graceful: CancellationToken,
    /// Closes the remaining connections.
    pub forced: CancellationToken,
}

/// Why a listener cannot be bound.
#[derive(Debug, thiserror::Error)]
pub enum ListenError {
    /// The address is in use, or does not belong to this machine.
    #[error("listen.{name}.address: cannot listen on {address}: {error}")]
    Bind {
        /// The listener's name.
        name: &'static str,
        address: SocketAddr,
        error: std::io::Error,
    },
    /// The certificate or key is unusable.
    #[error("listen.{name}.tls_certificate, listen.{name}.tls_key: {error}")]
    Tls {
        /// The listener's name.
        name: &'static str,
        error: TlsError,
    },
}

/// A bound listener.
pub struct Listener {
    name: &'static str,
    socket: TcpListener,
    address: SocketAddr,
    tls: Option<Arc<Tls>>,
    max_connections: u32,
    slots: Arc<Semaphore>,
    /// Limits how many connections beyond `max_connections` may stay open while the listener sends them an
    /// error.
    rejection_slots: Arc<Semaphore>,
}

impl Listener {
    /// Binds the address. Connections wait in the backlog until [`Listener::serve`] runs.
    pub fn bind(name: &'static str, config: &ListenerConfig) -> Result<Self, ListenError> {
        let tls = match (&config.tls_certificate, &config.tls_key) {
            (Some(certificate), Some(key)) => {
                let tls =
                    Tls::open(name, certificate, key).map_err(|error| ListenError::Tls { name, error })?;
                Some(Arc::new(tls))
            }
            _ => None,
        };
        let bind = || {
            let socket = TcpListener::from_std(bind_socket(config.address)?)?;
            Ok((socket.local_addr()?, socket))
        };
        let (address, socket) =
            bind().map_err(|error| ListenError::Bind { name, address: config.address, error })?;
        let max_connections = u32::try_from(config.connections).unwrap_or(u32::MAX);
        let slots = Arc::new(Semaphore::new(max_connections as usize));
        let rejection_slots = Arc::new(Semaphore::new(limits::REJECTED_CONNECTIONS_MAX));
        Ok(Self { name, socket, address, tls, max_connections, slots, rejection_slots })
    }

    /// Returns the raw socket, for a caller that runs its own accept loop.
    #[must_use]
    pub fn into_socket(self) -> TcpListener {
        self.socket
    }

    /// The bound address. If the configured port was 0, the address has the port that the system chose.
    #[must_use]
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// The bound address as a URL.
    #[must_use]
    pub fn url(&self) -> String {
        // The URL is for local clients. This machine may have no IPv6, so replace `[::]` with 127.0.0.1.
        let is_wildcard = self.address.ip() == IpAddr::from(Ipv6Addr::UNSPECIFIED);
        let host = if is_wildcard { Ipv4Addr::LOCALHOST.into() } else { self.address.ip() };
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        format!("{scheme}://{}", SocketAddr::new(host, self.address.port()))
    }

    /// The listener's TLS configuration, for reloading the certificate.
    #[must_use]
    pub fn tls(&self) -> Option<Arc<Tls>> {
        self.tls.clone()
    }

    /// Accepts and serves connections until shutdown. Then waits for the open connections, including
    /// WebSockets, to close.
    pub async fn serve(self, app: ConnectionHandler, runtime: Arc<dyn Runtime>, shutdown: ShutdownTokens) {
        loop {
            let accepted = tokio::select! {
                biased;
                () = shutdown.graceful.cancelled() => break,
                accepted = self.socket.accept() => accepted,
            };
            match accepted {
                Ok((stream, peer)) => self.admit(stream, peer, &app, &runtime, &shutdown),
                Err(error) => {
                    tracing::warn!(listener = self.name, %error, "failed to accept a connection");
                    runtime.sleep(Duration::from_millis(limits::ACCEPT_PAUSE_MS)).await;
                }
            }
        }
        drop(self.socket);
        tokio::select! {
            _all = self.slots.acquire_many(self.max_connections) => {}
            () = shutdown.forced.cancelled() => {}
        }
    }

    fn admit(
        &self,
        stream: TcpStream,
        peer: SocketAddr,
        app: &ConnectionHandler,
        runtime: &Arc<dyn Runtime>,
        shutdown: &ShutdownTokens,
    ) {
        let slot = Arc::clone(&self.slots).try_acquire_owned().ok();
        let is_full = slot.is_none();
        let connection_slot =
            match slot.or_else(|| Arc::clone(&self.rejection_slots).try_acquire_owned().ok()) {
                Some(slot) if is_full => ConnectionSlot::rejected(slot),
                Some(slot) => ConnectionSlot::new(self.name, slot),
                None => {
                    holdfast_metrics::count_shed("connections");
                    // All rejection slots are in use too. Write the error without waiting, and close the
                    // connection. Write nothing on a TLS listener, because a TLS client cannot read plain
                    // text.
                    let written = self
                        .tls
                        .is_none()
                        .then(|| stream.try_write(connection::over_limit_response().as_bytes()));
                    return drop(written);
                }
            };
        let connection = Connection {
            name: self.name,
            stream,
            // A dual-stack socket reports IPv4 peers as IPv4-mapped IPv6 addresses.
            peer: SocketAddr::new(peer.ip().to_canonical(), peer.port()),
            tls: self.tls.as_ref().map(|tls| tls.acceptor()),
            slot: connection_slot,
            min_free_slots: self.max_connections as usize / limits::NEARLY_FULL_DIVISOR,
            shutdown: shutdown.clone(),
        };
        if is_full {
            holdfast_metrics::count_shed("connections");
            return runtime.spawn(Box::pin(connection.reject(Arc::clone(runtime))));
        }
        holdfast_metrics::listeners().accepted_connections.with_label_values(&[self.name]).inc();
        runtime.spawn(Box::pin(connection.run(app.clone(), Arc::clone(runtime))));
    }
}

/// Binds a listening socket. `[::]` accepts IPv4 too, and falls back to `0.0.0.0` on a machine without IPv6.
pub(super) fn bind_socket(address: SocketAddr) -> std::io::Result<std::net::TcpListener> {
    let is_wildcard = address.ip() == IpAddr::from(Ipv6Addr::UNSPECIFIED);
    let listen = |address: SocketAddr| -> std::io::Result<std::net::TcpListener> {
        let socket = Socket::new(Domain::for_address(address), Type::STREAM, Some(Protocol::TCP))?;
        if is_wildcard && address.is_ipv6() {
            socket.set_only_v6(false)?;
        }
        socket.set_reuse_address(true)?;
        socket.set_nonblocking(true)?;
        socket.bind(&address.into())?;
        socket.listen(limits::LISTEN_BACKLOG)?;
        Ok(socket.into())
    };
    match listen(address) {
        Err(error) if is_wildcard && error.kind() != std::io::ErrorKind::AddrInUse => {
            listen((Ipv4Addr::UNSPECIFIED, address.port()).into()).map_err(|_| error)
        }
        opened => opened,
    }
}
