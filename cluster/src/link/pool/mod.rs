//! The connection pool: a persistent connection for calls to each peer, and pipes on demand. It reports link
//! states for the detector to interpret, and never retries a call.

mod backoff;
mod keep;
mod state;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use arc_swap::ArcSwap;
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::calls::{CallError, NotSent, Subscription};
use super::dial::{DialError, Dialer};
use super::limits;
use super::pipe::Pipe;
use super::tasks::TaskGroup;
use super::tunnel::{self, Tunnel};
use super::words::{Addressee, ConnectionKind, Peer, PeerId, PipeLane};

use keep::PeerLink;
pub use state::{LinkState, Observer};

/// Why a pipe or tunnel could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    #[error("no such peer")]
    UnknownPeer,
    #[error(transparent)]
    Dial(#[from] DialError),
}

type PeerLinks = BTreeMap<Arc<str>, Arc<PeerLink>>;

/// The links to all known peers.
pub struct Links {
    dialer: Dialer,
    observer: Observer,
    by_name: ArcSwap<PeerLinks>,
    update_lock: Mutex<()>,
    tunnel_hellos: Semaphore,
    tasks: TaskGroup,
}

impl Links {
    /// Creates an empty pool. `observer` is called synchronously for every state change, in order for each
    /// peer, and must not block.
    #[must_use]
    pub fn new(dialer: Dialer, observer: Observer) -> Arc<Self> {
        Arc::new(Self {
            dialer,
            observer,
            by_name: ArcSwap::default(),
            update_lock: Mutex::new(()),
            tunnel_hellos: Semaphore::new(limits::CONCURRENT_TUNNEL_HELLOS),
            tasks: TaskGroup::default(),
        })
    }

    /// Replaces the set of peers, ignoring this node and any beyond [`limits::PEERS_MAX`]. A new incarnation at
    /// the same address keeps its link. New links run on the current runtime.
    pub fn set_peers(&self, peers: &[Peer]) {
        let _changing = self.update_lock.lock();
        let old = self.by_name.load_full();
        let own = &self.dialer.identity().name;
        let wanted = peers.iter().filter(|peer| peer.name != *own).take(limits::PEERS_MAX);
        let links: PeerLinks =
            wanted.map(|peer| (Arc::clone(&peer.name), self.reuse_or_start(&old, peer))).collect();
        for (name, former) in old.iter() {
            if !links.get(name).is_some_and(|links| Arc::ptr_eq(links, former)) {
                former.close();
            }
        }
        self.by_name.store(Arc::new(links));
    }

    fn reuse_or_start(&self, old: &PeerLinks, peer: &Peer) -> Arc<PeerLink> {
        if let Some(former) = old.get(&peer.name).filter(|former| former.addr() == peer.addr) {
            former.update_incarnation(peer.incarnation);
            return Arc::clone(former);
        }
        let link = PeerLink::new(peer, self.dialer.clone(), Arc::clone(&self.observer), self.tasks.child());
        link.start();
        link
    }

    /// Calls a peer; see [`super::Calls::call`].
    pub async fn call(
        &self,
        peer: &str,
        method: u16,
        body: Bytes,
        time_limit: Duration,
    ) -> Result<Bytes, CallError> {
        let calls = self.get(peer).and_then(|kept| kept.client());
        let Some(calls) = calls else {
            super::counters::increment(&self.dialer.counters().calls_not_sent);
            return Err(NotSent::NoLink.into());
        };
        calls.call(method, body, time_limit).await
    }

    /// Opens a stream of items from a peer.
    pub fn open_stream(&self, peer: &str, method: u16, body: Bytes) -> Result<Subscription, NotSent> {
        let calls = self.get(peer).and_then(|kept| kept.client());
        calls.ok_or(NotSent::NoLink)?.open_stream(method, body)
    }

    /// One attempt to open a pipe to a peer.
    pub async fn open_pipe(&self, peer: &str, lane: PipeLane) -> Result<Pipe, ConnectError> {
        let link = self.get(peer).ok_or(ConnectError::UnknownPeer)?;
        link.open_pipe(lane).await
    }

    /// Makes one attempt to open a tunnel from this edge to a node.
    pub async fn open_tunnel(&self, peer: &str) -> Result<Tunnel, ConnectError> {
        let _turn = self.tunnel_hellos.acquire().await;
        let link = self.get(peer).ok_or(ConnectError::UnknownPeer)?;
        let to = Addressee::Node(peer.to_owned());
        let connection = self.dialer.dial(link.addr(), to, ConnectionKind::Tunnel).await?;
        Ok(tunnel::open(connection).map_err(DialError::Io)?)
    }

    /// Reconnects to a peer without waiting for any backoff. Call it when that peer has connected to this
    /// node.
    pub fn reconnect_now(&self, peer: &str) {
        if let Some(link) = self.get(peer) {
            link.nudge();
        }
    }

    /// Waits until the link to a peer is up. Returns false if the peer is unknown or is removed meanwhile.
    pub async fn wait_until_up(&self, peer: &str) -> bool {
        match self.get(peer) {
            Some(link) => link.wait_until_up().await,
            None => false,
        }
    }

    /// The state of each link.
    #[must_use]
    pub fn states(&self) -> Vec<(PeerId, LinkState)> {
        self.by_name.load().values().map(|kept| (kept.id(), kept.state())).collect()
    }

    /// Closes all links, and waits for their tasks.
    pub async fn stop(&self) {
        self.set_peers(&[]);
        self.tasks.stop().await;
    }

    fn get(&self, peer: &str) -> Option<Arc<PeerLink>> {
        self.by_name.load().get(peer).cloned()
    }
}

impl std::fmt::Debug for Links {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Links").field("states", &self.states()).finish_non_exhaustive()
    }
}
