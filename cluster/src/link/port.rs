//! Accepts peer connections, authenticates them, and passes each to the service for its kind. Unauthenticated
//! connections have their own, lower limit.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use arc_swap::ArcSwapOption;
use parking_lot::Mutex;
use rustls::ServerConfig;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::{Instant, timeout};
use tokio_rustls::TlsAcceptor;
use tokio_util::either::Either;

use super::calls::{self, Handler, ServerState};
use super::counters::{LinkCounters, increment};
use super::hello::{HelloError, Identity, TlsFault, handshake_as_acceptor};
use super::limits;
use super::pipe::{Pipe, PipeHandler};
use super::tasks::TaskGroup;
use super::tunnel::{self, TunnelHandler};
use super::wire::{Connection, Socket, expect_tls, is_encrypted, unauthenticated_wire};
use super::words::{ConnectionKind, PeerId};

/// A callback that gets an authenticated peer and its source address.
pub type OnPeerConnected = Arc<dyn Fn(&PeerId, IpAddr) + Send + Sync>;

/// The handlers for each connection kind. The handshake rejects a connection whose kind has no handler.
#[derive(Clone, Default)]
pub struct Services {
    pub call_handler: Option<Arc<dyn Handler>>,
    pub edge_handler: Option<Arc<dyn Handler>>,
    pub tunnel_handler: Option<TunnelHandler>,
    pub pipe_handler: Option<Arc<dyn PipeHandler>>,
    /// Called whenever a node connects, which shows that it is up even if dialing it has failed. Must not
    /// block.
    pub on_connected: Option<OnPeerConnected>,
    pub heartbeat_connections: Option<mpsc::Sender<Connection>>,
}

impl Services {
    fn serves(&self, lane: ConnectionKind) -> bool {
        match lane {
            ConnectionKind::Calls => self.call_handler.is_some(),
            ConnectionKind::Beats => self.heartbeat_connections.is_some(),
            ConnectionKind::Pipe(_) => self.pipe_handler.is_some(),
            ConnectionKind::Edge => self.edge_handler.is_some(),
            ConnectionKind::Tunnel => self.tunnel_handler.is_some(),
        }
    }
}

/// The peer port of this node.
pub struct Port {
    identity: Arc<Identity>,
    services: Services,
    tls: ArcSwapOption<ServerConfig>,
    counters: Arc<LinkCounters>,
    handshake_permits: Arc<Semaphore>,
    connection_permits: Arc<Semaphore>,
    call_permits: Arc<Semaphore>,
    /// Edges have separate limits for connections and calls, so that they cannot starve nodes.
    edge_permits: Arc<Semaphore>,
    edge_call_permits: Arc<Semaphore>,
    tunnel_permits: Semaphore,
    /// The number of connections per edge. An edge briefly has two while it discovers the cluster.
    edge_connections: Mutex<BTreeMap<Arc<str>, usize>>,
    last_warning_at: Mutex<Option<Instant>>,
    tasks: TaskGroup,
}

impl Port {
    /// Creates a port. A TLS configuration, if given, should require client certificates.
    #[must_use]
    pub fn new(
        identity: Arc<Identity>,
        services: Services,
        tls: Option<Arc<ServerConfig>>,
        counters: Arc<LinkCounters>,
    ) -> Arc<Self> {
        Arc::new(Self {
            identity,
            services,
            tls: ArcSwapOption::from(tls),
            counters,
            handshake_permits: Arc::new(Semaphore::new(limits::UNAUTHENTICATED_MAX)),
            connection_permits: Arc::new(Semaphore::new(limits::INCOMING_CONNECTIONS_MAX)),
            call_permits: Arc::new(Semaphore::new(limits::CONCURRENT_CALLS_MAX)),
            edge_permits: Arc::new(Semaphore::new(limits::EDGE_CONNECTIONS_MAX)),
            edge_call_permits: Arc::new(Semaphore::new(limits::CONCURRENT_EDGE_CALLS_MAX)),
            tunnel_permits: Semaphore::new(limits::TUNNELS_MAX),
            edge_connections: Mutex::default(),
            last_warning_at: Mutex::default(),
            tasks: TaskGroup::default(),
        })
    }

    /// Sets the TLS configuration for future connections.
    pub fn replace_tls(&self, tls: Arc<ServerConfig>) {
        self.tls.store(Some(tls));
    }

    /// Accepts connections in the background until [`Port::stop`].
    pub fn serve(self: &Arc<Self>, listener: TcpListener) {
        let port = Arc::clone(self);
        self.tasks.spawn(async move {
            loop {
                match listener.accept().await {
                    Ok((stream, from)) => port.admit(stream, from),
                    Err(error) => {
                        tracing::warn!(listener = "peer", %error, "a connection could not be accepted");
                        pause().await;
                    }
                }
            }
        });
    }

    /// Closes the port and every connection that it accepted, and waits for their tasks.
    pub async fn stop(&self) {
        self.tasks.stop().await;
    }

    fn admit(self: &Arc<Self>, stream: TcpStream, from: SocketAddr) {
        increment(&self.counters.accepted);
        let permits = (
            Arc::clone(&self.handshake_permits).try_acquire_owned(),
            Arc::clone(&self.connection_permits).try_acquire_owned(),
        );
        let (Ok(handshake), Ok(permit)) = permits else {
            return increment(&self.counters.crowded_out);
        };
        let port = Arc::clone(self);
        self.tasks.spawn(async move {
            match port.authenticate(stream, handshake).await {
                Ok(connection) => {
                    let is_clear_text = !is_encrypted(&connection.wire);
                    tokio::select! {
                        () = port.serve_connection(connection, from.ip(), permit) => {}
                        () = port.identity.encryption_required.cancelled(), if is_clear_text => {}
                    }
                }
                Err(error) => port.record_rejection(&error, from),
            }
        });
    }

    /// Performs the TLS and peer handshakes, holding a permit for an unauthenticated connection meanwhile.
    async fn authenticate(
        &self,
        stream: TcpStream,
        _handshake: OwnedSemaphorePermit,
    ) -> Result<Connection, HelloError> {
        let mut socket = Socket::new(stream)?;
        let hello = async {
            let io = match self.tls.load_full() {
                Some(_) if !expect_tls(&mut socket).await? => return Err(TlsFault::PeerLacksTls.into()),
                Some(tls) => Either::Right(
                    TlsAcceptor::from(tls).accept(socket).await.map_err(handshake_error)?.into(),
                ),
                None => Either::Left(socket),
            };
            handshake_as_acceptor(unauthenticated_wire(io), &self.identity, |lane| self.services.serves(lane))
                .await
        };
        timeout(limits::HELLO_TIMEOUT, hello).await.unwrap_or(Err(HelloError::TimedOut))
    }

    /// Counts a failed handshake. Misconfigurations are logged as warnings, rate-limited so that a client
    /// cannot flood the log.
    fn record_rejection(&self, error: &HelloError, from: SocketAddr) {
        increment(match error {
            HelloError::ProofRejected => &self.counters.refused_secret,
            HelloError::Rejected(_) => &self.counters.refused_named,
            HelloError::Tls(_) => &self.counters.refused_tls,
            _ => &self.counters.broken_hellos,
        });
        let address = from.ip();
        if matches!(error, HelloError::ProofRejected | HelloError::Tls(_)) && self.should_warn() {
            tracing::warn!(listener = "peer", %address, %error, "a peer handshake was rejected");
        } else {
            tracing::debug!(listener = "peer", %address, %error, "a peer handshake failed");
        }
    }

    fn should_warn(&self) -> bool {
        let mut last = self.last_warning_at.lock();
        let is_time = last.is_none_or(|last| last.elapsed() >= limits::REJECTION_LOG_INTERVAL);
        if is_time {
            *last = Some(Instant::now());
        }
        is_time
    }

    /// How many edges are connected now.
    #[must_use]
    pub fn edge_count(&self) -> usize {
        self.edge_connections.lock().len()
    }

    fn server_state(&self, handler: &Arc<dyn Handler>, permits: &Arc<Semaphore>) -> ServerState {
        ServerState {
            handler: Arc::clone(handler),
            call_permits: Arc::clone(permits),
            counters: Arc::clone(&self.counters),
            tasks: self.tasks.clone(),
        }
    }

    async fn serve_connection(&self, connection: Connection, at: IpAddr, _permit: OwnedSemaphorePermit) {
        increment(&self.counters.welcomed);
        let from = connection.peer.clone();
        let services = &self.services;
        if connection.kind == ConnectionKind::Edge {
            return self.serve_edge(connection).await;
        }
        if connection.kind == ConnectionKind::Tunnel {
            return self.serve_tunnel(connection).await;
        }
        if let Some(on_connected) = &services.on_connected {
            on_connected(&from, at);
        }
        match (
            connection.kind,
            &services.call_handler,
            &services.pipe_handler,
            &services.heartbeat_connections,
        ) {
            (ConnectionKind::Calls, Some(handler), _, _) => {
                calls::serve(connection, &self.server_state(handler, &self.call_permits)).await;
            }
            (ConnectionKind::Pipe(lane), _, Some(handler), _) => {
                handler.serve(from, lane, Pipe::new(connection)).await
            }
            // The connection is closed if the detector's queue is full.
            (ConnectionKind::Beats, _, _, Some(beats)) => drop(beats.try_send(connection)),
            _ => {}
        }
    }

    async fn serve_tunnel(&self, connection: Connection) {
        let Ok(_permit) = self.tunnel_permits.try_acquire() else {
            return increment(&self.counters.crowded_out);
        };
        if let (Some(serve), Ok(tunnel)) = (&self.services.tunnel_handler, tunnel::open(connection)) {
            serve(tunnel).await;
        }
    }

    async fn serve_edge(&self, connection: Connection) {
        let Some(handler) = &self.services.edge_handler else { return };
        let Ok(_permit) = Arc::clone(&self.edge_permits).try_acquire_owned() else {
            return increment(&self.counters.crowded_out);
        };
        let _here = EdgeGuard::new(&self.edge_connections, &connection.peer.name);
        calls::serve(connection, &self.server_state(handler, &self.edge_call_permits)).await;
    }
}

/// Counts an edge's connection until it is dropped.
struct EdgeGuard<'a> {
    counts: &'a Mutex<BTreeMap<Arc<str>, usize>>,
    name: Arc<str>,
}

impl<'a> EdgeGuard<'a> {
    fn new(counts: &'a Mutex<BTreeMap<Arc<str>, usize>>, name: &Arc<str>) -> Self {
        *counts.lock().entry(Arc::clone(name)).or_default() += 1;
        Self { counts, name: Arc::clone(name) }
    }
}

impl Drop for EdgeGuard<'_> {
    fn drop(&mut self) {
        let mut counts = self.counts.lock();
        let left = counts.get(&self.name).map_or(0, |count| count - 1);
        match left {
            0 => drop(counts.remove(&self.name)),
            left => drop(counts.insert(Arc::clone(&self.name), left)),
        }
    }
}

impl std::fmt::Debug for Port {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Port").field("identity", &self.identity).finish_non_exhaustive()
    }
}

#[expect(clippy::disallowed_methods, reason = "peer connections use the real clock")]
async fn pause() {
    tokio::time::sleep(limits::ACCEPT_RETRY_DELAY).await;
}

/// Classifies a TLS handshake error. A connection that ends during the handshake is not a TLS rejection: a
/// peer abandons its handshake whenever the request that needed the connection times out.
fn handshake_error(error: std::io::Error) -> HelloError {
    TlsFault::from_io_error(&error).map_or(HelloError::Io(error), HelloError::Tls)
}
