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
use super::tasks::Tasks;
use super::tunnel::{self, Tunnel};
use super::words::{Addressee, ConnectionKind, Peer, PeerId, PipeLane};

use keep::PeerLink;
pub use state::{LinkState, Observer};

/// Why a pipe or tunnel could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    /// The peer was not passed to `set_peers`.
    #[error("no such peer")]
    NoPeer,
    /// The attempt failed.
    #[error(transparent)]
    Dial(#[from] DialError),
}

type PeerLinks = BTreeMap<Arc<str>, Arc<PeerLink>>;

/// The links to all known peers.
pub struct Links {
    dialer: Dialer,
    observer: Observer,
    kept: ArcSwap<PeerLinks>,
    changing: Mutex<()>,
    tunnel_hellos: Semaphore,
    tasks: Tasks,
}

impl Links {
    /// Creates an empty pool. `observer` is called synchronously for every state change, in order for each
    /// peer, and must not block.
    #[must_use]
    pub fn new(dialer: Dialer, observer: Observer) -> Arc<Self> {
        Arc::new(Self {
            dialer,
            observer,
            kept: ArcSwap::default(),
            changing: Mutex::new(()),
            tunnel_hellos: Semaphore::new(limits::TUNNEL_HELLOS),
            tasks: Tasks::default(),
        })
    }

    /// Replaces the set of peers, ignoring this node and any beyond [`limits::PEERS`]. A new incarnation at
    /// the same address keeps its link. New links run on the current runtime.
    pub fn set_peers(&self, peers: &[Peer]) {
        let _changing = self.changing.lock();
        let old = self.kept.load_full();
        let own = &self.dialer.identity().name;
        let wanted = peers.iter().filter(|peer| peer.name != *own).take(limits::PEERS);
        let kept: PeerLinks = wanted.map(|peer| (Arc::clone(&peer.name), self.keep(&old, peer))).collect();
        for (name, former) in old.iter() {
            if !kept.get(name).is_some_and(|kept| Arc::ptr_eq(kept, former)) {
                former.drop_link();
            }
        }
        self.kept.store(Arc::new(kept));
    }

    fn keep(&self, old: &PeerLinks, peer: &Peer) -> Arc<PeerLink> {
        if let Some(former) = old.get(&peer.name).filter(|former| former.addr() == peer.addr) {
            former.update_incarnation(peer.incarnation);
            return Arc::clone(former);
        }
        let kept = PeerLink::new(peer, self.dialer.clone(), Arc::clone(&self.observer), self.tasks.child());
        kept.start();
        kept
    }

    /// Calls a peer; see [`super::Calls::call`].
    pub async fn call(
        &self,
        peer: &str,
        method: u16,
        body: Bytes,
        within: Duration,
    ) -> Result<Bytes, CallError> {
        let calls = self.kept(peer).and_then(|kept| kept.calls());
        let Some(calls) = calls else {
            super::counters::count(&self.dialer.counters().calls_not_sent);
            return Err(NotSent::NoLink.into());
        };
        calls.call(method, body, within).await
    }

    /// Opens a stream of items from a peer.
    pub fn open(&self, peer: &str, method: u16, body: Bytes) -> Result<Subscription, NotSent> {
        let calls = self.kept(peer).and_then(|kept| kept.calls());
        calls.ok_or(NotSent::NoLink)?.open(method, body)
    }

    /// One attempt to open a pipe to a peer.
    pub async fn connect(&self, peer: &str, lane: PipeLane) -> Result<Pipe, ConnectError> {
        let kept = self.kept(peer).ok_or(ConnectError::NoPeer)?;
        kept.pipe(lane).await
    }

    /// Makes one attempt to open a tunnel from this edge to a node.
    pub async fn tunnel(&self, peer: &str) -> Result<Tunnel, ConnectError> {
        let _turn = self.tunnel_hellos.acquire().await;
        let kept = self.kept(peer).ok_or(ConnectError::NoPeer)?;
        let to = Addressee::Node(peer.to_owned());
        let connection = self.dialer.dial(kept.addr(), to, ConnectionKind::Tunnel).await?;
        Ok(tunnel::open(connection).map_err(DialError::Failed)?)
    }

    /// Reconnects to a peer without waiting for any backoff. Call it when that peer has connected to this
    /// node.
    pub fn nudge(&self, peer: &str) {
        if let Some(kept) = self.kept(peer) {
            kept.nudge();
        }
    }

    /// Waits until the link to a peer is up. Returns false if the peer is unknown or is removed meanwhile.
    pub async fn connected(&self, peer: &str) -> bool {
        match self.kept(peer) {
            Some(kept) => kept.connected().await,
            None => false,
        }
    }

    /// The state of each link.
    #[must_use]
    pub fn states(&self) -> Vec<(PeerId, LinkState)> {
        self.kept.load().values().map(|kept| (kept.id(), kept.state())).collect()
    }

    /// Closes all links, and waits for their tasks.
    pub async fn stop(&self) {
        self.set_peers(&[]);
        self.tasks.stop().await;
    }

    fn kept(&self, peer: &str) -> Option<Arc<PeerLink>> {
        self.kept.load().get(peer).cloned()
    }
}

impl std::fmt::Debug for Links {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Links").field("states", &self.states()).finish_non_exhaustive()
    }
}
