//! A fault-injecting proxy between the driver and a real server. It parses enough of the native protocol to
//! identify each request's statement, and applies the test's rules. All other traffic is forwarded.
//!
//! Each server has its own proxy. See [`start_proxies`] for how the driver is made to use all of them.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

use holdfast_testkit::ports::ReservedPort;
use parking_lot::Mutex;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::{AbortHandle, JoinSet};
use tokio_util::sync::CancellationToken;

mod body;
mod fault;
mod frame;
mod late;
mod link;
mod order;
mod rules;
#[cfg(test)]
mod tests;

pub use fault::Fault;
pub use late::HeldRequests;
pub use order::Shuffle;
pub use rules::{Action, Matcher};

use rules::Rules;

/// Starts a proxy on each server's IP address. All proxies listen on the same port, because the driver uses
/// its contact point's port for every peer that it discovers.
pub async fn start_proxies(servers: &[SocketAddr]) -> Vec<Proxy> {
    for _ in 0..100 {
        if let Ok(proxies) = start_on_one_port(servers).await {
            return proxies;
        }
    }
    panic!("no port is free on all of {servers:?}");
}

async fn start_on_one_port(servers: &[SocketAddr]) -> io::Result<Vec<Proxy>> {
    let mut proxies = Vec::<Proxy>::new();
    for server in servers {
        let port = proxies.first().map_or(0, |first| first.address().port());
        proxies.push(Proxy::start(SocketAddr::new(server.ip(), port), *server).await?);
    }
    Ok(proxies)
}

struct Shared {
    server: SocketAddr,
    rules: Mutex<Rules>,
    frozen: watch::Sender<bool>,
    /// Closes the current connections.
    cut_token: Mutex<CancellationToken>,
    accepted_connections: watch::Sender<usize>,
}

impl Shared {
    async fn wait_until_thawed(&self) {
        let _ = self.frozen.subscribe().wait_for(|frozen| !*frozen).await;
    }
}

/// A running proxy. Stops when dropped.
pub struct Proxy {
    shared: Arc<Shared>,
    port: ReservedPort,
    listening: Option<AbortHandle>,
    tasks: JoinSet<()>,
}

impl Proxy {
    /// Listens on `address` and forwards to `server`.
    async fn start(address: SocketAddr, server: SocketAddr) -> io::Result<Self> {
        let port = ReservedPort::at(address)?;
        let listener = TcpListener::bind(port.address()).await?;
        let frozen = watch::Sender::new(false);
        let made = watch::Sender::new(0);
        let rules = Mutex::default();
        let cut = Mutex::default();
        let shared = Arc::new(Shared { server, rules, frozen, cut_token: cut, accepted_connections: made });
        let mut proxy = Self { shared, port, listening: None, tasks: JoinSet::new() };
        proxy.listen(listener);
        Ok(proxy)
    }

    pub fn address(&self) -> SocketAddr {
        self.port.address()
    }

    pub fn server_address(&self) -> SocketAddr {
        self.shared.server
    }

    /// Applies `action` to every matching request.
    pub fn always(&self, matcher: Matcher, action: Action) -> Hits {
        self.add_rule(matcher, (0, usize::MAX), action)
    }

    /// Applies `action` to the next matching request.
    pub fn once(&self, matcher: Matcher, action: Action) -> Hits {
        self.add_rule(matcher, (0, 1), action)
    }

    /// Ignores the first `skip` matching requests, then applies `action` to the next `times`.
    pub fn add_rule(&self, matcher: Matcher, (skip, times): (usize, usize), action: Action) -> Hits {
        let given = self.shared.rules.lock().add(matcher, skip, times, action);
        Hits { count: given.hits, is_removed: given.is_removed }
    }

    /// Simulates a suspended process: connections stay open, but nothing is relayed.
    pub fn set_frozen(&self, frozen: bool) {
        self.shared.frozen.send_replace(frozen);
    }

    /// Closes all connections and keeps listening.
    pub fn cut(&self) {
        std::mem::take(&mut *self.shared.cut_token.lock()).cancel();
    }

    /// Closes all connections and stops listening.
    pub fn close(&mut self) {
        if let Some(listening) = self.listening.take() {
            listening.abort();
        }
        self.cut();
    }

    pub async fn reopen(&mut self) {
        let listener = loop {
            // The listener that was aborted may not have been dropped yet.
            match TcpListener::bind(self.address()).await {
                Ok(listener) => break listener,
                Err(_) => tokio::task::yield_now().await,
            }
        };
        self.listen(listener);
    }

    /// Counts accepted connections.
    pub fn connections(&self) -> Hits {
        Hits { count: self.shared.accepted_connections.subscribe(), is_removed: Arc::default() }
    }

    fn listen(&mut self, listener: TcpListener) {
        let shared = Arc::clone(&self.shared);
        self.listening = Some(self.tasks.spawn(accept(listener, shared)));
    }
}

async fn accept(listener: TcpListener, shared: Arc<Shared>) {
    let mut links = JoinSet::new();
    while let Ok((client, _)) = listener.accept().await {
        shared.accepted_connections.send_modify(|made| *made += 1);
        let (cut, shared) = (shared.cut_token.lock().clone(), Arc::clone(&shared));
        links.spawn(async move {
            tokio::select! {
                () = cut.cancelled() => {}
                // Tests observe connection errors through the client.
                _ = link::serve(client, shared) => {}
            }
        });
        while links.try_join_next().is_some() {}
    }
}

/// A counter that a test can wait for.
#[derive(Clone, Debug)]
pub struct Hits {
    count: watch::Receiver<usize>,
    is_removed: Arc<AtomicBool>,
}

impl Hits {
    pub fn count(&self) -> usize {
        *self.count.borrow()
    }

    pub fn remove_rule(&self) {
        self.is_removed.store(true, Relaxed);
    }

    #[track_caller]
    pub fn wait_for(&mut self, count: usize) -> impl Future<Output = ()> {
        let caller = std::panic::Location::caller();
        async move {
            let reached = self.count.wait_for(|hits| *hits >= count);
            let reached = tokio::time::timeout(HIT_TIMEOUT, reached).await.map(|reached| reached.is_ok());
            assert_eq!(reached, Ok(true), "{caller}: waited for {count} hits");
        }
    }
}

/// How long a test waits for a request that it expects.
const HIT_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(20);
