//! The fixture: real members in one process, each with its own directory, connected by channels or loopback
//! TCP.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use holdfast_cluster::contract::{Agreement, Fixture, WAIT, a_moment};
use holdfast_cluster::transport::local::Network;
use holdfast_cluster::transport::tcp::Tcp;
use holdfast_cluster::transport::{BoxFuture, Peer, Transport};
use holdfast_cluster::{Cluster, Config, OpenError};
use holdfast_testkit::ports::Reserved;
use parking_lot::Mutex;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

/// How members reach each other.
#[derive(Clone)]
pub enum Wire {
    /// In-process channels, which support partitions.
    Local(Network),
    /// TCP on loopback.
    Tcp,
}

/// The members.
pub struct Members {
    wire: Wire,
    slots: Vec<Slot>,
    configure: fn(Config) -> Config,
}

struct Slot {
    dir: TempDir,
    address: Mutex<String>,
    /// The reserved port, if the members use TCP.
    port: Option<Reserved>,
    running: Mutex<Option<Running>>,
}

struct Running {
    cluster: Cluster,
    listening: Option<JoinHandle<()>>,
}

impl Members {
    /// Creates `size` stopped members.
    pub fn new(wire: Wire, size: usize) -> Self {
        let slot = |at| Slot {
            dir: tempfile::tempdir().unwrap(),
            address: Mutex::new(format!("m{at}")),
            port: None,
            running: Mutex::default(),
        };
        let on_tcp = |slot: Slot| {
            let port = Reserved::loopback();
            Slot { address: Mutex::new(port.address().to_string()), port: Some(port), ..slot }
        };
        let slots = (0..size).map(slot);
        let slots = if matches!(wire, Wire::Tcp) { slots.map(on_tcp).collect() } else { slots.collect() };
        Self { wire, slots, configure: |config| config }
    }

    /// Customizes every member's settings.
    pub fn configured(self, configure: fn(Config) -> Config) -> Self {
        Self { configure, ..self }
    }

    /// Bootstraps the first member, and joins all others.
    pub async fn founded(self, shards: u16) -> Self {
        let this = self.founded_by_one(shards).await;
        for at in 1..this.slots.len() {
            this.open(at).await;
            this.cluster(at).join(&[this.peer(0)], WAIT).await.unwrap();
        }
        this
    }

    /// Bootstraps the first member, and leaves the others stopped.
    pub async fn founded_by_one(self, shards: u16) -> Self {
        self.open(0).await;
        self.cluster(0).bootstrap(7, shards, WAIT).await.unwrap();
        self
    }

    /// Numbers the addresses from `first`, so that several groups can share a network.
    pub fn named_from(self, first: usize) -> Self {
        for (at, slot) in self.slots.iter().enumerate() {
            *slot.address.lock() = format!("m{}", first + at);
        }
        self
    }

    /// Promotes all members to voters.
    pub async fn all_vote(self) -> Self {
        for at in 1..self.slots.len() {
            let name = self.cluster(at).name().clone();
            self.cluster(0).promote(&name, WAIT).await.unwrap();
        }
        let all = self.slots.len();
        self.until("all are voters", || (0..all).all(|at| self.cluster(at).status().voters.len() == all))
            .await;
        self
    }

    /// A running member.
    pub fn cluster(&self, at: usize) -> Cluster {
        self.slots[at].running.lock().as_ref().expect("the member should be running").cluster.clone()
    }

    /// A member's address.
    pub fn peer(&self, at: usize) -> Peer {
        Peer { name: None, address: self.slots[at].address.lock().clone() }
    }

    /// The directory of a member.
    pub fn dir(&self, at: usize) -> PathBuf {
        self.slots[at].dir.path().to_owned()
    }

    /// Empties the disk of a stopped member.
    pub fn wipe(&self, at: usize) {
        for entry in std::fs::read_dir(self.dir(at)).unwrap() {
            std::fs::remove_file(entry.unwrap().path()).unwrap();
        }
    }

    /// Polls until `condition` holds.
    pub async fn until(&self, what: &str, condition: impl Fn() -> bool) {
        let waiting = async {
            while !condition() {
                a_moment().await;
            }
        };
        let arrived = tokio::time::timeout(WAIT, waiting).await;
        let states: Vec<_> = (0..self.slots.len()).filter_map(|at| self.status(at)).collect();
        assert!(arrived.is_ok(), "timed out waiting until {what}: {states:#?}");
    }

    fn status(&self, at: usize) -> Option<holdfast_cluster::Status> {
        self.slots[at].running.lock().as_ref().map(|running| running.cluster.status())
    }

    /// Starts a member and its listener.
    pub async fn open(&self, at: usize) {
        let listener = self.bind(at).await;
        let address = self.slots[at].address.lock().clone();
        let config = (self.configure)(Config::new(&format!("n{at}"), &address));
        let transport: Arc<dyn Transport> = match &self.wire {
            Wire::Local(network) => network.transport(&address),
            Wire::Tcp => Tcp::transport(),
        };
        let cluster = opened(&self.dir(at), &config, &transport).await;
        let listening = listener.map(|listener| tokio::spawn(listen(listener, cluster.clone())));
        if let Wire::Local(network) = &self.wire {
            let serving = cluster.clone();
            network.listen(&address, Arc::new(move |pipe, _| drop(tokio::spawn(serving.serve(None, pipe)))));
        }
        *self.slots[at].running.lock() = Some(Running { cluster, listening });
    }

    /// Binds the member's reserved port.
    async fn bind(&self, at: usize) -> Option<TcpListener> {
        Some(TcpListener::bind(self.slots[at].port.as_ref()?.address()).await.unwrap())
    }

    /// Stops a member.
    pub async fn close(&self, at: usize) {
        let address = self.slots[at].address.lock().clone();
        let Some(running) = self.slots[at].running.lock().take() else { return };
        if let Wire::Local(network) = &self.wire {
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
        let Wire::Local(network) = &self.wire else { panic!("this fixture does not support partitions") };
        let address = |at: usize| self.slots[at].address.lock().clone();
        for other in (0..self.slots.len()).filter(|other| *other != at) {
            network.drop_one_way(&address(at), &address(other));
        }
    }

    /// Stops all members.
    pub async fn end(&self) {
        for at in 0..self.slots.len() {
            self.close(at).await;
        }
    }
}

async fn listen(listener: TcpListener, cluster: Cluster) {
    loop {
        let pipe = Tcp::accept(&listener).await.unwrap();
        tokio::spawn(cluster.serve(None, pipe));
    }
}

/// Opens a directory, waiting until the previous member has unlocked it.
async fn opened(dir: &std::path::Path, config: &Config, transport: &Arc<dyn Transport>) -> Cluster {
    let began = tokio::time::Instant::now();
    loop {
        match Cluster::open(dir, config.clone(), transport.clone()).await {
            Ok(cluster) => return cluster,
            Err(OpenError::InUse(_)) if began.elapsed() < WAIT => a_moment().await,
            Err(error) => panic!("{error}"),
        }
    }
}

impl Fixture for Members {
    fn size(&self) -> usize {
        self.slots.len()
    }

    fn member(&self, at: usize) -> Option<Arc<dyn Agreement>> {
        let running = self.slots[at].running.lock();
        running.as_ref().map(|running| Arc::new(running.cluster.clone()) as Arc<dyn Agreement>)
    }

    /// The leader with the highest term, because a replaced leader may not have noticed yet.
    fn leader(&self) -> Option<usize> {
        let known = (0..self.slots.len()).filter_map(|at| Some((self.status(at)?, at)));
        known.filter(|(status, _)| status.leads).max_by_key(|(status, _)| status.term).map(|(_, at)| at)
    }

    fn kill(&self, at: usize) -> BoxFuture<'_, ()> {
        Box::pin(self.close(at))
    }

    fn start(&self, at: usize) -> BoxFuture<'_, ()> {
        Box::pin(self.open(at))
    }

    fn can_cut(&self) -> bool {
        matches!(self.wire, Wire::Local(_))
    }

    fn cut_off(&self, at: usize) {
        let Wire::Local(network) = &self.wire else { panic!("this fixture does not support partitions") };
        let all: Vec<String> = self.slots.iter().map(|slot| slot.address.lock().clone()).collect();
        let others: Vec<&str> = all.iter().map(String::as_str).collect();
        network.isolate(&all[at], &others);
    }

    fn heal(&self) {
        if let Wire::Local(network) = &self.wire {
            network.heal();
        }
    }
}

/// Formats durations and their median.
pub fn shown(times: &[Duration]) -> String {
    let mut millis: Vec<u128> = times.iter().map(Duration::as_millis).collect();
    millis.sort_unstable();
    format!("{millis:?} ms, median {}", millis[millis.len() / 2])
}
