//! Edges authenticate with their own secret, and reach only their own handler.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_cluster::link::{
    Addressee, ConnectionKind, DialError, Dialer, Handler, HelloError, HelloRejection, Identity,
    LinkCounters, LinkFigures, Links, Peer, Port, Services,
};
use tokio::net::TcpListener;

use super::support::{CALLER_ID, TIMEOUT, TestHandler, dialer, to, wait_until, with_timeout};

/// A node with separate handlers for nodes and edges.
struct Node {
    port: Arc<Port>,
    addr: String,
    node_handler: Arc<TestHandler>,
    edge_handler: Arc<TestHandler>,
    counters: Arc<LinkCounters>,
}

impl Node {
    async fn start(serves_edges: bool) -> Self {
        let identity = Identity::with_edges("blue", "b", b"secret", b"of edges").unwrap();
        let (node_handler, edge_handler) = (Arc::<TestHandler>::default(), Arc::<TestHandler>::default());
        let services = Services {
            call_handler: Some(node_handler.clone() as Arc<dyn Handler>),
            edge_handler: serves_edges.then(|| edge_handler.clone() as Arc<dyn Handler>),
            ..Services::default()
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let (addr, counters) = (listener.local_addr().unwrap().to_string(), Arc::<LinkCounters>::default());
        let port = Port::new(identity, services, None, counters.clone());
        port.serve(listener);
        Self { port, addr, node_handler, edge_handler, counters }
    }

    fn figures(&self) -> LinkFigures {
        self.counters.figures()
    }
}

fn edge(secret: &str) -> Dialer {
    Dialer::new(Identity::for_edge("blue", "dmz", secret.as_bytes()).unwrap(), None, Arc::default())
}

async fn handshake_error(node: &Node, dialer: &Dialer, lane: ConnectionKind) -> HelloError {
    match dialer.dial(&node.addr, Addressee::Any, lane).await {
        Err(DialError::Hello(error)) => error,
        other => panic!("expected a failed handshake, got {other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_edge_is_served_by_the_edge_handler() {
    let node = Node::start(true).await;
    let links = Links::new(edge("of edges"), Arc::new(|_, _| {}));
    links.set_peers(&[Peer::new("b", 0, &node.addr)]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    assert_eq!(links.call("b", CALLER_ID, Bytes::new(), TIMEOUT).await, Ok("dmz#0".into()));
    let begun = |work: &TestHandler| work.handlers_started.load(std::sync::atomic::Ordering::SeqCst);
    assert_eq!((begun(&node.edge_handler), begun(&node.node_handler)), (1, 0));
    let again = edge("of edges").dial(&node.addr, to("b"), ConnectionKind::Edge).await.unwrap();
    wait_until("both handshakes succeed", || node.figures().welcomed == 2).await;
    assert_eq!(node.port.edge_count(), 1, "an edge with two connections should be counted once");
    links.stop().await;
    drop(again);
    wait_until("the port counts no edges", || node.port.edge_count() == 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn edge_and_node_secrets_are_not_interchangeable() {
    let node = Node::start(true).await;
    for lane in [ConnectionKind::Calls, ConnectionKind::Beats] {
        assert!(matches!(handshake_error(&node, &edge("of edges"), lane).await, HelloError::NoKey));
    }
    // A client that presents the edge secret as the cluster secret.
    let thief = Dialer::new(Identity::new("blue", "dmz", b"of edges").unwrap(), None, Arc::default());
    assert!(matches!(handshake_error(&node, &thief, ConnectionKind::Calls).await, HelloError::ProofRejected));
    assert!(matches!(
        handshake_error(&node, &edge("guess"), ConnectionKind::Edge).await,
        HelloError::ProofRejected
    ));
    assert!(matches!(handshake_error(&node, &dialer("a"), ConnectionKind::Edge).await, HelloError::NoKey));
    wait_until("both wrong secrets are counted", || node.figures().refused_secret == 2).await;
    assert_eq!(node.figures().welcomed, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_without_an_edge_handler_rejects_edges() {
    let node = Node::start(false).await;
    let error = handshake_error(&node, &edge("of edges"), ConnectionKind::Edge).await;
    assert!(matches!(error, HelloError::Rejected(HelloRejection::Lane)), "{error:?}");
    assert!(dialer("a").dial(&node.addr, to("b"), ConnectionKind::Calls).await.is_ok());
}
