//! A node with a port, links and a detector, either in this process or in a child that can be killed or
//! frozen.

use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use holdfast_cluster::detector::{Detector, SuspicionReason};
use holdfast_cluster::link::{
    Dialer, DialerTls, Handler, Identity, LinkCounters, Links, Peer, PeerId, Port, Services,
};
use holdfast_testkit::ports::ReservedPort;
use parking_lot::Mutex;
use rustls::ServerConfig;
use tokio::net::TcpListener;

use super::support::{TestHandler, wait_until};

pub struct DetectorNode {
    pub identity: Arc<Identity>,
    pub port: Arc<Port>,
    pub links: Arc<Links>,
    pub detector: Arc<Detector>,
    pub addr: SocketAddr,
    /// The port reservation. `None` in a child [`ChildNode`], whose parent holds the reservation.
    _reserved: Option<ReservedPort>,
}

impl DetectorNode {
    pub async fn start(name: &str, incarnation: u64) -> Self {
        Self::start_with(name, incarnation, None).await
    }

    pub async fn start_with(
        name: &str,
        incarnation: u64,
        tls: Option<(Arc<ServerConfig>, Arc<DialerTls>)>,
    ) -> Self {
        let reserved = ReservedPort::loopback();
        let node = Self::start_at(reserved.address(), name, incarnation, tls).await;
        Self { _reserved: Some(reserved), ..node }
    }

    async fn start_at(
        addr: SocketAddr,
        name: &str,
        incarnation: u64,
        tls: Option<(Arc<ServerConfig>, Arc<DialerTls>)>,
    ) -> Self {
        let (server_tls, client_tls) = tls.unzip();
        let identity = Identity::new("blue", name, b"secret").unwrap();
        identity.set_incarnation(incarnation);
        let counters = Arc::<LinkCounters>::default();
        let dialer = Dialer::new(Arc::clone(&identity), client_tls, Arc::clone(&counters));
        let detector = Arc::new(Detector::start(dialer.clone()).unwrap());
        let observed = Arc::clone(&detector);
        let meets = dialer.clone();
        let links =
            Links::new(dialer, Arc::new(move |peer: &PeerId, state| observed.on_link_change(peer, state)));
        let nudged = Arc::clone(&links);
        let services = Services {
            edge_handler: None,
            tunnel_handler: None,
            call_handler: Some(Arc::<TestHandler>::default() as Arc<dyn Handler>),
            pipe_handler: None,
            on_connected: Some(Arc::new(move |peer: &PeerId, at| {
                meets.record_address(&peer.name, at);
                nudged.reconnect_now(&peer.name);
            })),
            heartbeat_connections: Some(detector.connection_sender()),
        };
        let port = Port::new(Arc::clone(&identity), services, server_tls, counters);
        port.serve(TcpListener::bind(addr).await.unwrap());
        Self { identity, port, links, detector, addr, _reserved: None }
    }

    pub fn peer(&self) -> Peer {
        let id = self.identity.id();
        Peer::new(&id.name, id.incarnation, &self.addr.to_string())
    }

    pub fn set_peers(&self, peers: &[Peer]) {
        self.detector.set_peers(peers);
        self.links.set_peers(peers);
    }

    pub fn suspicion_of(&self, incarnation: u64) -> Option<SuspicionReason> {
        self.detector.suspects().borrow().get(&incarnation).map(|(_, reason)| *reason)
    }

    pub fn suspects_nobody(&self) -> bool {
        self.detector.suspects().borrow().is_empty()
    }

    pub async fn wait_for_heartbeats(&self, more: u64) {
        let before = self.detector.stats().beats_received;
        wait_until("heartbeats arrive", || self.detector.stats().beats_received >= before + more).await;
    }

    /// Closes all sockets, like a killed process.
    pub async fn kill(&self) {
        self.port.stop().await;
        self.links.stop().await;
        self.detector.stop();
    }
}

/// A node in a child process, which is killed on drop.
pub struct ChildNode {
    child: Child,
    output_lines: Arc<Mutex<Vec<String>>>,
    pub peer: Peer,
    _reserved: ReservedPort,
}

impl ChildNode {
    /// Starts the node `name` in a child process, with `peer` as its only peer.
    pub fn start(name: &str, incarnation: u64, peer: &Peer) -> Self {
        let reserved = ReservedPort::loopback();
        let at = reserved.address();
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["watched::process", "--exact", "--ignored", "--nocapture"])
            .env(
                "LINK_TEST_NODE",
                format!("{name} {incarnation} {} {} {} {at}", peer.name, peer.incarnation, peer.addr),
            )
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map_while(Result::ok);
        let address = |line: String| Some(line.split_once("listening on ")?.1.to_owned());
        let addr = lines.find_map(address).expect("the child should print its address");
        let output_lines = Arc::<Mutex<Vec<String>>>::default();
        let into = Arc::clone(&output_lines);
        let reader = std::thread::Builder::new();
        reader.spawn(move || lines.for_each(|line| into.lock().push(line))).unwrap();
        Self { child, output_lines, peer: Peer::new(name, incarnation, &addr), _reserved: reserved }
    }

    /// The suspicions that the child has printed.
    pub fn suspicions(&self) -> Vec<String> {
        self.output_lines.lock().clone()
    }

    pub fn signal(&self, signal: &str) {
        // The shell's builtin, because a minimal system has no `kill` program.
        let status = Command::new("sh").args(["-c", &format!("kill {signal} {}", self.child.id())]).status();
        assert!(status.unwrap().success());
    }
}

impl Drop for ChildNode {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The entry point of the child that [`ChildNode`] starts. It exits when its parent does.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "started by other tests"]
async fn process() {
    let Ok(setting) = std::env::var("LINK_TEST_NODE") else { return };
    let words: Vec<&str> = setting.split(' ').collect();
    let node =
        DetectorNode::start_at(words[5].parse().unwrap(), words[0], words[1].parse().unwrap(), None).await;
    node.set_peers(&[Peer::new(words[2], words[3].parse().unwrap(), words[4])]);
    println!("listening on {}", node.addr);
    let mut verdicts = node.detector.suspects();
    let mut telling = tokio::task::JoinSet::new();
    telling.spawn(async move {
        while verdicts.changed().await.is_ok() {
            println!("suspects {:?}", verdicts.borrow_and_update().values().collect::<Vec<_>>());
        }
    });
    let parent = std::thread::Builder::new();
    let parent = parent.spawn(|| std::io::copy(&mut std::io::stdin(), &mut std::io::sink())).unwrap();
    until_ended(parent).await;
}

async fn until_ended(thread: std::thread::JoinHandle<std::io::Result<u64>>) {
    while !thread.is_finished() {
        let _ =
            tokio::time::timeout(std::time::Duration::from_millis(50), std::future::pending::<()>()).await;
    }
}
