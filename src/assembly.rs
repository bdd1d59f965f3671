//! Runs a node or an edge: binds the listeners, builds the backend with [`BackendBuilder`], serves, and shuts down in
//! order within a deadline.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use holdfast_shard_api::BoxFuture;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::addresses;
use crate::exit::Exit;
use crate::lifecycle::{Lifecycle, Phase, Signals, reload_certificates};
use crate::listeners::{ConnectionHandler, ListenError, Listener, MutualTls, ReloadableTls, ShutdownTokens};
use crate::ops::{AdminBackend, Ops, ReadinessCheck, drill};
use crate::settings::{ListenerConfig, Role, Settings};

/// The backend's routes, readiness check and shutdown steps.
pub struct BuiltBackend {
    pub public_routes: Router,
    /// `None` on an edge, which serves only customers.
    pub internal: Option<InternalInterfaces>,
    pub readiness_check: ReadinessCheck,
    /// Tells HTTP clients to use another node, while the router still serves their requests.
    pub redirect_clients: ShutdownStep,
    /// Stops accepting input, tells streaming clients to resume elsewhere, and waits for the workers.
    pub drain: ShutdownStep,
    /// Closes the store. Always called last, even if the drain did not finish.
    pub close: ShutdownStep,
}

/// The staff and admin interfaces of a node.
pub struct InternalInterfaces {
    pub staff_routes: Router,
    pub ops: AdminBackend,
}

/// The bound peer socket and its TLS configuration. Only a clustered backend serves it.
pub struct PeerSocket {
    /// `None` on an edge, which accepts no peer connections.
    pub socket: Option<TcpListener>,
    pub tls: Option<Arc<MutualTls>>,
}

/// Builds the backend of a process: its store, shards and routes.
pub trait BackendBuilder: Send {
    /// Completes when the process can serve. Until then it reports what it is waiting for to the
    /// [`Lifecycle`], for the probes.
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        context: (Lifecycle, PeerSocket),
    ) -> BoxFuture<anyhow::Result<BuiltBackend>>;
}

/// Why a node did not start.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    #[error(transparent)]
    Listen(#[from] ListenError),
    #[error("{0:#}")]
    Build(anyhow::Error),
    /// Installing signal handlers or writing the addresses file failed.
    #[error("{0}")]
    System(#[from] std::io::Error),
}

/// Bound listeners that are not served yet: four on a node, two on an edge.
struct Listeners {
    public: Listener,
    ops: Listener,
    staff: Option<Listener>,
    peer: Option<Listener>,
    peer_tls: Option<Arc<MutualTls>>,
}

impl Listeners {
    fn bind(settings: &Settings) -> Result<Self, ListenError> {
        let listen = &settings.listen;
        let peer_tls = listen.peer_tls().map(MutualTls::open).transpose();
        let peer_tls = peer_tls.map_err(|error| ListenError::Tls { name: "peer", error })?.map(Arc::new);
        // The link layer handles TLS on the peer socket itself.
        let peer = ListenerConfig { tls_certificate: None, tls_key: None, ..listen.peer.clone() };
        let is_node = settings.node.role == Role::Node;
        let of_node = |name, config| is_node.then(|| Listener::bind(name, config)).transpose();
        Ok(Self {
            public: Listener::bind("public", &listen.public)?,
            staff: of_node("staff", &listen.staff)?,
            ops: Listener::bind("ops", &listen.ops)?,
            peer: of_node("peer", &peer)?,
            peer_tls,
        })
    }

    /// The settings with port 0 replaced by the bound ports, which are advertised to other nodes.
    fn with_bound_ports(&self, settings: &Settings) -> Settings {
        let mut bound = settings.clone();
        let listen = &mut bound.listen;
        let own = [Some(&self.public), self.staff.as_ref(), Some(&self.ops)];
        for (config, own) in [&mut listen.public, &mut listen.staff, &mut listen.ops].into_iter().zip(own) {
            own.iter().for_each(|own| config.address.set_port(own.address().port()));
        }
        bound
    }

    fn certificates(&self) -> Vec<Arc<dyn ReloadableTls>> {
        let all = [Some(&self.public), self.staff.as_ref(), Some(&self.ops), self.peer.as_ref()];
        let servers = all.into_iter().flatten().filter_map(Listener::tls);
        let peer_tls = self.peer_tls.clone().map(|peer_tls| peer_tls as Arc<dyn ReloadableTls>);
        servers.map(|tls| tls as Arc<dyn ReloadableTls>).chain(peer_tls).collect()
    }

    fn addresses(&self) -> addresses::Addresses {
        addresses::Addresses {
            public: self.public.url(),
            staff: self.staff.as_ref().map(Listener::url).unwrap_or_default(),
            ops: self.ops.url(),
            peer: self.peer.as_ref().map(|peer| peer.address().to_string()).unwrap_or_default(),
            pid: std::process::id(),
        }
    }
}

/// Runs until a stop signal. Calls `ready` with the addresses once the process accepts traffic.
pub async fn run(
    settings: &Settings,
    builder: Box<dyn BackendBuilder>,
    ready: impl FnOnce(&addresses::Addresses),
) -> Result<Exit, RunError> {
    let runtime = drill::clock::runtime(settings.node.drills);
    let mut signals = Signals::catch()?;
    let listeners = Listeners::bind(settings)?;
    let addresses = listeners.addresses();
    let settings = &listeners.with_bound_ports(settings);
    let certificates = listeners.certificates();
    let version = env!("CARGO_PKG_VERSION");
    let node = &settings.node.name;
    match settings.node.role {
        Role::Node => tracing::info!(version, node, "starting the node"),
        Role::Edge => tracing::info!(version, node, "starting the edge"),
    }
    runtime.spawn_blocking(Box::new(holdfast_integrations::http_client::check_root_certificates));
    let serving = RunningListeners::new(Arc::clone(&runtime));
    let ops = Ops::new(serving.lifecycle.clone(), Arc::clone(&runtime));
    let Listeners { public, staff, ops: ops_listener, peer, peer_tls } = listeners;
    serving.serve(
        ops_listener,
        ConnectionHandler::Http(ops.router(settings.node.role)),
        &serving.ops_shutdown.clone(),
    );

    let inside =
        (serving.lifecycle.clone(), PeerSocket { socket: peer.map(Listener::into_socket), tls: peer_tls });
    let building = builder.build(settings, Arc::clone(&runtime), inside);
    let built = tokio::select! {
        built = building => built.map_err(RunError::Build)?,
        () = signals.wait_for_stop(&certificates) => return Ok(Exit::Success),
    };
    // The directory is now known to be ours, so an existing addresses file was left by a killed process.
    addresses::remove(&settings.store.directory);
    let shutdown = serving.client_shutdown.clone();
    ops.set_readiness_check(built.readiness_check);
    serving.serve(public, ConnectionHandler::Http(built.public_routes), &shutdown);
    if let (Some(listener), Some(InternalInterfaces { staff_routes: staff, ops: inside })) =
        (staff, built.internal)
    {
        ops.enable_admin_routes(inside);
        serving.serve(listener, ConnectionHandler::Http(staff), &shutdown);
    }
    serving.lifecycle.enter(Phase::Ready);
    addresses::write(&settings.store.directory, &addresses)?;
    ready(&addresses);
    serving.watch_certificates(certificates.clone());

    signals.wait_for_stop(&certificates).await;
    let force_stop = CancellationToken::new();
    runtime.spawn(Box::pin(signals.force_on_next_stop(shutdown, force_stop.clone())));
    let exit = serving.stop(settings, (built.redirect_clients, built.drain, built.close), force_stop).await;
    addresses::remove(&settings.store.directory);
    Ok(exit)
}

struct RunningListeners {
    lifecycle: Lifecycle,
    runtime: Arc<dyn Runtime>,
    /// Stops the public and staff listeners.
    client_shutdown: ShutdownTokens,
    /// Stops the ops listener last, so that probes and metrics work during the drain.
    ops_shutdown: ShutdownTokens,
    closed_sender: tokio::sync::mpsc::Sender<()>,
    closed_receiver: tokio::sync::mpsc::Receiver<()>,
}

impl RunningListeners {
    fn new(runtime: Arc<dyn Runtime>) -> Self {
        let (closed_sender, closed_receiver) = tokio::sync::mpsc::channel(4);
        let shutdown = ShutdownTokens::default();
        let last = ShutdownTokens::default();
        Self {
            lifecycle: Lifecycle::default(),
            runtime,
            client_shutdown: shutdown,
            ops_shutdown: last,
            closed_sender,
            closed_receiver,
        }
    }

    fn serve(&self, listener: Listener, app: ConnectionHandler, shutdown: &ShutdownTokens) {
        let runtime = Arc::clone(&self.runtime);
        let ended = self.closed_sender.clone();
        let shutdown = shutdown.clone();
        self.runtime.spawn(Box::pin(async move {
            listener.serve(app, runtime, shutdown).await;
            let _ = ended.send(()).await;
        }));
    }

    /// Reloads the certificate files periodically, so that renewal needs no signal.
    fn watch_certificates(&self, certificates: Vec<Arc<dyn ReloadableTls>>) {
        if certificates.is_empty() {
            return;
        }
        let runtime = Arc::clone(&self.runtime);
        let shutdown = self.client_shutdown.clone();
        self.runtime.spawn(Box::pin(async move {
            while !shutdown.graceful.is_cancelled() {
                runtime.sleep(Duration::from_millis(limits::TLS_RELOAD_MS)).await;
                reload_certificates(&certificates);
            }
        }));
    }

    /// Shuts down in order: fail readiness, wait for the notice period, redirect HTTP clients, stop
    /// accepting, drain, close the connections, stop the ops listener and close the store.
    async fn stop(
        mut self,
        settings: &Settings,
        steps: ShutdownSteps,
        force_stop: CancellationToken,
    ) -> Exit {
        self.lifecycle.enter(Phase::Draining);
        let deadline = self.runtime.sleep(settings.stop.deadline.duration());
        let notice = self.runtime.sleep(settings.stop.notice.duration());
        let (redirect_clients, drain, close) = steps;
        let count = if settings.node.role == Role::Node { 2 } else { 1 };
        let graceful = async {
            tokio::select! {
                () = notice => {}
                () = force_stop.cancelled() => {}
            }
            redirect_clients().await;
            self.client_shutdown.graceful.cancel();
            drain().await;
            let cut = self.runtime.sleep(Duration::from_millis(limits::SHUTDOWN_CLOSE_DELAY_MS));
            tokio::select! {
                () = wait_until_closed(&mut self.closed_receiver, count) => {}
                () = cut => {}
            }
        };
        let exit = tokio::select! {
            () = graceful => Exit::Success,
            () = deadline => Exit::DeadlineExceeded,
            () = force_stop.cancelled() => Exit::Forced,
        };
        self.client_shutdown.forced.cancel();
        self.ops_shutdown.graceful.cancel();
        self.ops_shutdown.forced.cancel();
        close().await;
        self.lifecycle.enter(Phase::Stopped);
        exit
    }
}

/// Waits until `count` listeners have closed all their connections.
async fn wait_until_closed(all: &mut tokio::sync::mpsc::Receiver<()>, count: usize) {
    for _ in 0..count {
        all.recv().await;
    }
}

/// The `redirect_clients`, `drain` and `close` steps of [`BuiltBackend`].
type ShutdownSteps = (ShutdownStep, ShutdownStep, ShutdownStep);

type ShutdownStep = Box<dyn FnOnce() -> BoxFuture<()> + Send>;

/// Creates the data directory, accessible only to its owner.
pub fn create_data_directory(directory: &Path) -> std::io::Result<()> {
    use std::os::unix::fs::DirBuilderExt as _;
    std::fs::DirBuilder::new().recursive(true).mode(0o700).create(directory)
}
