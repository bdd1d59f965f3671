//! The fixture: real members in one process, each with its own directory, connected by channels or loopback
//! TCP.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use holdfast_cluster::contract::{Fixture, Replica, TIMEOUT, poll_delay};
use holdfast_cluster::transport::local::Network;
use holdfast_cluster::transport::tcp::Tcp;
use holdfast_cluster::transport::{BoxFuture, Peer, Transport};
use holdfast_cluster::{Cluster, Config, OpenError};
use holdfast_testkit::ports::ReservedPort;
use parking_lot::Mutex;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

#[derive(Clone)]
pub enum TransportKind {
    /// In-process channels, which support partitions.
    Local(Network),
    /// TCP on loopback.
    Tcp,
}

pub struct Members {
    kind: TransportKind,
    slots: Vec<Slot>,
    configure: fn(Config) -> Config,
}

struct Slot {
    dir: TempDir,
    address: Mutex<String>,
    /// The reserved port, if the members use TCP.
    port: Option<ReservedPort>,
    running: Mutex<Option<Running>>,
}

struct Running {
    cluster: Cluster,
    listening: Option<JoinHandle<()>>,
}

impl Members {
    /// Creates `size` stopped members.
    pub fn new(kind: TransportKind, size: usize) -> Self {
        let slot = |at| Slot {
            dir: tempfile::tempdir().unwrap(),
            address: Mutex::new(format!("m{at}")),
            port: None,
            running: Mutex::default(),
        };
        let on_tcp = |slot: Slot| {
            let port = ReservedPort::loopback();
            Slot { address: Mutex::new(port.address().to_string()), port: Some(port), ..slot }
        };
        let slots = (0..size).map(slot);
        let slots =
            if matches!(kind, TransportKind::Tcp) { slots.map(on_tcp).collect() } else { slots.collect() };
        Self { kind, slots, configure: |config| config }
    }

    pub fn with_config(self, configure: fn(Config) -> Config) -> Self {
        Self { configure, ..self }
    }

    /// Bootstraps the first member, and joins all others.
    pub async fn bootstrapped(self, shards: u16) -> Self {
        let this = self.bootstrapped_alone(shards).await;
        for at in 1..this.slots.len() {
            this.start_member(at).await;
            this.cluster(at).join(&[this.peer(0)], TIMEOUT).await.unwrap();
        }
        this
    }

    /// Bootstraps the first member, and leaves the others stopped.
    pub async fn bootstrapped_alone(self, shards: u16) -> Self {
        self.start_member(0).await;
        self.cluster(0).bootstrap(7, shards, TIMEOUT).await.unwrap();
        self
    }

    /// Numbers the addresses from `first`, so that several groups can share a network.
    pub fn numbered_from(self, first: usize) -> Self {
        for (at, slot) in self.slots.iter().enumerate() {
            *slot.address.lock() = format!("m{}", first + at);
        }
        self
    }

    pub async fn all_voters(self) -> Self {
        for at in 1..self.slots.len() {
            let name = self.cluster(at).name().clone();
            self.cluster(0).promote(&name, TIMEOUT).await.unwrap();
        }
        let all = self.slots.len();
        self.wait_until("all are voters", || {
            (0..all).all(|at| self.cluster(at).status().voters.len() == all)
        })
        .await;
        self
    }

    /// A running member.
    pub fn cluster(&self, at: usize) -> Cluster {
        self.slots[at].running.lock().as_ref().expect("the member should be running").cluster.clone()
    }

    pub fn peer(&self, at: usize) -> Peer {
        Peer { name: None, address: self.slots[at].address.lock().clone() }
    }

    pub fn dir(&self, at: usize) -> PathBuf {
        self.slots[at].dir.path().to_owned()
    }

    pub fn wipe_disk(&self, at: usize) {
        for entry in std::fs::read_dir(self.dir(at)).unwrap() {
            std::fs::remove_file(entry.unwrap().path()).unwrap();
        }
    }

    pub async fn wait_until(&self, what: &str, condition: impl Fn() -> bool) {
        let waiting = async {
            while !condition() {
                poll_delay().await;
            }
        };
        let arrived = tokio::time::timeout(TIMEOUT, waiting).await;
        let states: Vec<_> = (0..self.slots.len()).filter_map(|at| self.status(at)).collect();
        assert!(arrived.is_ok(), "timed out waiting until {what}: {states:#?}");
    }

    fn status(&self, at: usize) -> Option<holdfast_cluster::Status> {
        self.slots[at].running.lock().as_ref().map(|running| running.cluster.status())
    }

    pub async fn start_member(&self, at: usize) {
        let listener = self.bind(at).await;
        let address = self.slots[at].address.lock().clone();
        let config = (self.configure)(Config::new(&format!("n{at}"), &address));
        let transport: Arc<dyn Transport> = match &self.kind {
            TransportKind::Local(network) => network.transport(&address),
            TransportKind::Tcp => Tcp::transport(),
        };
        let cluster = open_when_unlocked(&self.dir(at), &config, &transport).await;
        let listening = listener.map(|listener| tokio::spawn(listen(listener, cluster.clone())));
        if let TransportKind::Local(network) = &self.kind {
            let serving = cluster.clone();
            network.listen(&address, Arc::new(move |pipe, _| drop(tokio::spawn(serving.serve(None, pipe)))));
        }
        *self.slots[at].running.lock() = Some(Running { cluster, listening });
    }

    async fn bind(&self, at: usize) -> Option<TcpListener> {
        Some(TcpListener::bind(self.slots[at].port.as_ref()?.address()).await.unwrap())
    }

    pub async fn stop_member(&self, at: usize) {
        let address = self.slots[at].address.lock().clone();
        let Some(running) = self.slots[at].running.lock().take() else { return };
        if let TransportKind::Local(network) = &self.kind {
            network.kill(&address);
        }
        if let Some(listening) = running.listening {
            listening.abort();
            let _ = listening.await;
        }
        running.cluster.stop().await;
    }

    /// Drops all frames to a member. Its own frames still arrive over existing pipes.
    pub fn drop_one_way(&self, at: usize) {
        let TransportKind::Local(network) = &self.kind else {
            panic!("this fixture does not support partitions")
        };
        let address = |at: usize| self.slots[at].address.lock().clone();
        for other in (0..self.slots.len()).filter(|other| *other != at) {
            network.drop_one_way(&address(at), &address(other));
        }
    }

    pub async fn stop_all(&self) {
        for at in 0..self.slots.len() {
            self.stop_member(at).await;
        }
    }
}

async fn listen(listener: TcpListener, cluster: Cluster) {
    loop {
        let pipe = Tcp::accept(&listener).await.unwrap();
        tokio::spawn(cluster.serve(None, pipe));
    }
}

async fn open_when_unlocked(
    dir: &std::path::Path,
    config: &Config,
    transport: &Arc<dyn Transport>,
) -> Cluster {
    let began = tokio::time::Instant::now();
    loop {
        match Cluster::open(dir, config.clone(), transport.clone()).await {
            Ok(cluster) => return cluster,
            Err(OpenError::InUse(_)) if began.elapsed() < TIMEOUT => poll_delay().await,
            Err(error) => panic!("{error}"),
        }
    }
}

impl Fixture for Members {
    fn size(&self) -> usize {
        self.slots.len()
    }

    fn member(&self, at: usize) -> Option<Arc<dyn Replica>> {
        let running = self.slots[at].running.lock();
        running.as_ref().map(|running| Arc::new(running.cluster.clone()) as Arc<dyn Replica>)
    }

    /// The leader with the highest term, because a replaced leader may not have noticed yet.
    fn leader(&self) -> Option<usize> {
        let known = (0..self.slots.len()).filter_map(|at| Some((self.status(at)?, at)));
        known.filter(|(status, _)| status.is_leader).max_by_key(|(status, _)| status.term).map(|(_, at)| at)
    }

    fn kill(&self, at: usize) -> BoxFuture<'_, ()> {
        Box::pin(self.stop_member(at))
    }

    fn start(&self, at: usize) -> BoxFuture<'_, ()> {
        Box::pin(self.start_member(at))
    }

    fn can_partition(&self) -> bool {
        matches!(self.kind, TransportKind::Local(_))
    }

    fn isolate(&self, at: usize) {
        let TransportKind::Local(network) = &self.kind else {
            panic!("this fixture does not support partitions")
        };
        let all: Vec<String> = self.slots.iter().map(|slot| slot.address.lock().clone()).collect();
        let others: Vec<&str> = all.iter().map(String::as_str).collect();
        network.isolate(&all[at], &others);
    }

    fn heal(&self) {
        if let TransportKind::Local(network) = &self.kind {
            network.heal();
        }
    }
}

pub fn format_times(times: &[Duration]) -> String {
    let mut millis: Vec<u128> = times.iter().map(Duration::as_millis).collect();
    millis.sort_unstable();
    format!("{millis:?} ms, median {}", millis[millis.len() / 2])
}
