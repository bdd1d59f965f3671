//! A listener: one address, one set of routes, its own TLS and its own bound on connections. Accepts, serves and drains;
//! never knows what the routes do.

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
use socket2::{Domain, Protocol, Socket, Type};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;

use super::config::ListenerConfig;
use crate::limits;
use crate::metrics;
use crate::runtime::Runtime;

pub use connection::Io;
pub use tls::{Mutual, Renew, Tls, TlsError};

pub(super) use connection::REQUEST_ID;
use connection::{Connection, Counted};
pub(super) use files::Files;

/// What answers on a listener.
#[derive(Clone)]
pub enum App {
    /// HTTP routes.
    Http(Router),
    /// A protocol of its own on the bare connection.
    Raw(Arc<dyn Fn(Io, SocketAddr) -> crate::shard::api::Wait<()> + Send + Sync>),
}

/// How a listener is told to end.
#[derive(Clone, Debug, Default)]
pub struct Closing {
    /// Accept nothing new; finish what is asked.
    pub gently: CancellationToken,
    /// Cut what is left.
    pub now: CancellationToken,
}

/// Why a listener cannot open.
#[derive(Debug, thiserror::Error)]
pub enum ListenError {
    /// The address is taken, or not ours.
    #[error("listen.{name}.address: cannot listen on {address}: {error}")]
    Bind {
        /// Which listener.
        name: &'static str,
        /// Where.
        address: SocketAddr,
        /// What the system said.
        error: std::io::Error,
    },
    /// Certificate or key cannot be used.
    #[error("listen.{name}.tls_certificate, listen.{name}.tls_key: {error}")]
    Tls {
        /// Which listener.
        name: &'static str,
        /// What is wrong.
        error: TlsError,
    },
}

/// One open listener.
pub struct Listener {
    name: &'static str,
    socket: TcpListener,
    address: SocketAddr,
    tls: Option<Arc<Tls>>,
    limit: u32,
    places: Arc<Semaphore>,
    /// Places of those who are told that there is no place.
    away: Arc<Semaphore>,
}

impl Listener {
    /// Opens the address; connections wait until [`Listener::serve`].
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
            let socket = TcpListener::from_std(open(config.address)?)?;
            Ok((socket.local_addr()?, socket))
        };
        let (address, socket) =
            bind().map_err(|error| ListenError::Bind { name, address: config.address, error })?;
        let limit = u32::try_from(config.connections).unwrap_or(u32::MAX);
        let [places, away] =
            [limit as usize, limits::TURNED_AWAY].map(|count| Arc::new(Semaphore::new(count)));
        Ok(Self { name, socket, address, tls, limit, places, away })
    }

    /// The bare socket, for whoever serves it in another way.
    #[must_use]
    pub fn into_socket(self) -> TcpListener {
        self.socket
    }

    /// Where it listens, with the port that the system chose.
    #[must_use]
    pub const fn address(&self) -> SocketAddr {
        self.address
    }

    /// The same as a URL.
    #[must_use]
    pub fn url(&self) -> String {
        // Whoever reads it is on this machine, where nothing needs to be reachable by IPv6.
        let everywhere = self.address.ip() == IpAddr::from(Ipv6Addr::UNSPECIFIED);
        let host = if everywhere { Ipv4Addr::LOCALHOST.into() } else { self.address.ip() };
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        format!("{scheme}://{}", SocketAddr::new(host, self.address.port()))
    }

    /// Its TLS, to read the files again.
    #[must_use]
    pub fn tls(&self) -> Option<Arc<Tls>> {
        self.tls.clone()
    }

    /// Accepts and serves until told to close, then waits for the open connections, WebSockets included.
    pub async fn serve(self, app: App, runtime: Arc<dyn Runtime>, closing: Closing) {
        loop {
            let accepted = tokio::select! {
                biased;
                () = closing.gently.cancelled() => break,
                accepted = self.socket.accept() => accepted,
            };
            match accepted {
                Ok(accepted) => self.admit(accepted, &app, &runtime, &closing),
                Err(error) => {
                    tracing::warn!(listener = self.name, %error, "failed to accept a connection");
                    runtime.sleep(Duration::from_millis(limits::ACCEPT_PAUSE_MS)).await;
                }
            }
        }
        drop(self.socket);
        tokio::select! {
            _all = self.places.acquire_many(self.limit) => {}
            () = closing.now.cancelled() => {}
        }
    }

    fn admit(
        &self,
        (stream, peer): (TcpStream, SocketAddr),
        app: &App,
        runtime: &Arc<dyn Runtime>,
        closing: &Closing,
    ) {
        let place = Arc::clone(&self.places).try_acquire_owned().ok();
        let is_full = place.is_none();
        let counted = match place.or_else(|| Arc::clone(&self.away).try_acquire_owned().ok()) {
            Some(place) if is_full => Counted::away(place),
            Some(place) => Counted::new(self.name, place),
            None => {
                metrics::shed("connections");
                // Whoever speaks TLS could not read it.
                let told = self.tls.is_none().then(|| stream.try_write(connection::full().as_bytes()));
                return drop(told);
            }
        };
        let connection = Connection {
            name: self.name,
            stream,
            // A socket for both kinds of addresses shows the old ones in new clothes.
            peer: SocketAddr::new(peer.ip().to_canonical(), peer.port()),
            tls: self.tls.as_ref().map(|tls| tls.acceptor()),
            counted,
            few: self.limit as usize / limits::KEEP_ALIVE_FREE,
            closing: closing.clone(),
        };
        if is_full {
            metrics::shed("connections");
            return runtime.spawn(Box::pin(connection.turn_away(Arc::clone(runtime))));
        }
        metrics::listeners().accepted.with_label_values(&[self.name]).inc();
        runtime.spawn(Box::pin(connection.run(app.clone(), Arc::clone(runtime))));
    }
}

/// Listens at an address. That of every IPv6 address is for IPv4, too, and for IPv4 alone on a machine without the other.
pub(super) fn open(address: SocketAddr) -> std::io::Result<std::net::TcpListener> {
    let everywhere = address.ip() == IpAddr::from(Ipv6Addr::UNSPECIFIED);
    let listen = |address: SocketAddr| -> std::io::Result<std::net::TcpListener> {
        let socket = Socket::new(Domain::for_address(address), Type::STREAM, Some(Protocol::TCP))?;
        if everywhere && address.is_ipv6() {
            socket.set_only_v6(false)?;
        }
        socket.set_reuse_address(true)?;
        socket.set_nonblocking(true)?;
        socket.bind(&address.into())?;
        socket.listen(limits::LISTEN_BACKLOG)?;
        Ok(socket.into())
    };
    match listen(address) {
        Err(error) if everywhere && error.kind() != std::io::ErrorKind::AddrInUse => {
            listen((Ipv4Addr::UNSPECIFIED, address.port()).into()).map_err(|_| error)
        }
        opened => opened,
    }
}
