//! Raft, links and heartbeats over mutual TLS, with certificate files for each node. Covers certificate
//! rotation, and the errors for missing or untrusted certificates.

use std::net::SocketAddr;
use std::path::Path;

use holdfast_cluster::link::{ConnectionKind, DialError, HelloError, LinkState, Peer, TlsFault};
use holdfast_cluster::ownership::{Command, Nonce};
use holdfast_cluster::transport;
use holdfast_runtime::SystemRuntime;
use tempfile::TempDir;

use super::*;
use crate::listeners::ReloadableTls as _;
use crate::settings::PeerTls;

const TIMEOUT: Duration = Duration::from_secs(20);

struct TestCa(holdfast_testkit::tls::Authority);

impl TestCa {
    fn new() -> Self {
        Self(holdfast_testkit::tls::Authority::generate().expect("the CA should be generated"))
    }

    /// Writes a node's key, certificate and trusted CAs.
    fn issue(&self, folder: &Path, trusted: &[&Self]) {
        let issued = self.0.issue(&["127.0.0.1"]).expect("the CA should issue a certificate");
        let write =
            |name: &str, text: String| std::fs::write(folder.join(name), text).expect("a writable file");
        write("key.pem", issued.signing_key.serialize_pem());
        write("node.pem", issued.cert.pem());
        write("ca.pem", trusted.iter().map(|authority| authority.0.certificate.pem()).collect());
    }
}

/// A member without a store and shards.
struct TestMember {
    network: PeerNetwork,
    cluster: Cluster,
    tls: Option<Arc<MutualTls>>,
    address: SocketAddr,
    folder: TempDir,
}

fn settings(name: &str) -> Settings {
    let mut settings = Settings::default();
    settings.node.name = name.to_owned();
    settings
}

impl TestMember {
    async fn start(name: &str, authority: Option<&TestCa>) -> Self {
        let folder = TempDir::new().expect("a temporary directory");
        let tls = authority.map(|authority| {
            authority.issue(folder.path(), &[authority]);
            let file = |name: &str| folder.path().join(name);
            let files = PeerTls {
                certificate: file("node.pem"),
                key: file("key.pem"),
                ca: file("ca.pem"),
                expected_name: None,
            };
            Arc::new(MutualTls::open(files).expect("the TLS files should be valid"))
        });
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port should be free");
        let address = socket.local_addr().expect("the socket should be bound");
        let raft_thread = RaftThread::start(&*SystemRuntime::start()).expect("the Raft thread should start");
        let network = build_network(&settings(name), raft_thread, &[7; 32], tls.as_deref())
            .expect("the peer network should start");
        network.port.serve(socket);
        let config = holdfast_cluster::Config::new(name, &address.to_string());
        let linked = Arc::new(RaftTransport::new(network.dialer.clone(), SystemRuntime::start()));
        let cluster = Cluster::open(&folder.path().join("raft"), config, linked)
            .await
            .expect("the Raft log should open");
        network.pipes.start_serving(cluster.clone());
        Self { network, cluster, tls, address, folder }
    }

    async fn join(&self, other: &Self) -> Result<(), holdfast_cluster::JoinError> {
        let via = [transport::Peer { name: None, address: other.address.to_string() }];
        self.cluster.join(&via, Duration::from_secs(10)).await
    }

    fn set_peers(&self, others: &[&Self]) {
        let peers = others.iter().map(|other| {
            let id = other.network.identity.id();
            Peer::new(&id.name, id.incarnation, &other.address.to_string())
        });
        self.network.links.set_peers(&peers.collect::<Vec<_>>());
    }

    fn is_linked(&self) -> bool {
        let states = self.network.links.states();
        !states.is_empty() && states.iter().all(|(_, state)| *state == LinkState::Connected)
    }

    async fn commit_change(&self, nonce: u128) {
        let me = own_join_command(&settings(&self.cluster.name().0), self.address.to_string());
        let command = Command::Join(Join { nonce: Nonce(nonce), ..me });
        self.cluster.propose(command, TIMEOUT).await.expect("the proposal should be committed");
    }

    fn has_finished_handshakes(&self) -> bool {
        let it = self.network.dialer.counters().figures();
        it.accepted == it.welcomed + it.broken_hellos + it.refused_named + it.refused_tls
    }

    async fn stop(self) {
        self.network.detector.stop();
        self.network.links.stop().await;
        self.network.port.stop().await;
        self.cluster.stop().await;
    }
}

#[expect(clippy::disallowed_methods, reason = "the test polls in real time")]
async fn until(description: &str, condition: impl Fn() -> bool) {
    let waited = tokio::time::timeout(TIMEOUT, async {
        while !condition() {
            tokio::time::sleep(Duration::from_millis(2)).await;
        }
    });
    assert!(waited.await.is_ok(), "timed out waiting until {description}");
}

async fn start_three(authority: &TestCa) -> [TestMember; 3] {
    let [a, b, c] = ["a", "b", "c"].map(|name| TestMember::start(name, Some(authority)));
    let a = a.await;
    let b = b.await;
    let c = c.await;
    a.cluster.bootstrap(1, 8, TIMEOUT).await.expect("the bootstrap should succeed");
    for joins in [&b, &c] {
        joins.join(&a).await.expect("the node should join");
    }
    a.set_peers(&[&b, &c]);
    b.set_peers(&[&a, &c]);
    c.set_peers(&[&a, &b]);
    [a, b, c]
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_keeps_working_during_ca_rotation() {
    let old = TestCa::new();
    let new = TestCa::new();
    let nodes = start_three(&old).await;
    for node in &nodes {
        until("all links are up", || node.is_linked()).await;
    }
    nodes[0].commit_change(1).await;
    // Rotate in three steps: trust both CAs, switch to certificates from the new one, then remove the old
    // one.
    for (issuer, trusted) in [(&old, vec![&old, &new]), (&new, vec![&old, &new]), (&new, vec![&new])] {
        // Raft connects in the background, and a handshake that spans two steps is rightly rejected.
        until("no handshake is in progress", || nodes.iter().all(TestMember::has_finished_handshakes)).await;
        for node in &nodes {
            issuer.issue(node.folder.path(), &trusted);
            assert!(node.tls.as_ref().expect("TLS is enabled").reload().expect("the files should be valid"));
        }
        for (number, node) in nodes.iter().enumerate() {
            node.commit_change(number as u128 + 10).await;
        }
    }
    // Reconnect, so that every link depends on the new authority alone.
    for node in &nodes {
        assert_eq!(node.network.dialer.counters().figures().refused_tls, 0);
        node.set_peers(&[]);
    }
    let [a, b, c] = &nodes;
    a.set_peers(&[b, c]);
    b.set_peers(&[a, c]);
    c.set_peers(&[a, b]);
    for node in &nodes {
        until("all links are up again", || node.is_linked()).await;
    }
    nodes[1].commit_change(99).await;
    for node in nodes {
        node.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn join_without_trusted_certificate_fails_with_reason() {
    let authority = TestCa::new();
    let founder = TestMember::start("a", Some(&authority)).await;
    founder.cluster.bootstrap(1, 8, TIMEOUT).await.expect("the bootstrap should succeed");
    let plain = TestMember::start("b", None).await;
    let foreign = TestMember::start("c", Some(&TestCa::new())).await;
    let (without_tls, untrusted) = tokio::join!(plain.join(&founder), foreign.join(&founder));
    let why = without_tls.expect_err("a node without a certificate is rejected").to_string();
    assert!(why.contains("the other node has a certificate and this one does not"), "{why}");
    let why = untrusted.expect_err("an untrusted node is rejected").to_string();
    assert!(why.contains("not signed by a CA in this node's tls_ca"), "{why}");
    until("node a rejects both", || founder.network.dialer.counters().figures().refused_tls >= 2).await;
    // The reverse: a node with TLS that dials one without.
    let addr = plain.address.to_string();
    let dialed = founder
        .network
        .dialer
        .dial(&addr, holdfast_cluster::link::Addressee::Any, ConnectionKind::Calls)
        .await;
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::Tls(TlsFault::PeerLacksTls)))), "{dialed:?}");
    assert_eq!(founder.cluster.status().voters.len(), 1);
    for node in [founder, plain, foreign] {
        node.stop().await;
    }
}
