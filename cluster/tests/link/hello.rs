//! The handshake: which peers are accepted, and what a rejected one learns.

use std::time::Duration;

use holdfast_cluster::link::{
    Addressee, ConnectionKind, DialError, HelloError, HelloRejection, PipeLane, limits,
};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

use super::support::{Node, dialer, dialer_of, to, wait_until, with_timeout};

async fn rejection(
    node: &Node,
    dialer: &holdfast_cluster::link::Dialer,
    to: Addressee,
    lane: ConnectionKind,
) -> HelloError {
    match dialer.dial(&node.addr.to_string(), to, lane).await {
        Err(DialError::Hello(error)) => error,
        other => panic!("expected a failed handshake, got {other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_handshake_with_the_same_secret_identifies_the_peer() {
    let b = Node::start("b").await;
    let connection = dialer("a").dial(&b.addr.to_string(), to("b"), ConnectionKind::Calls).await.unwrap();
    assert_eq!(connection.peer().to_string(), "b#7");
    let any = dialer("new").dial(&b.addr.to_string(), Addressee::Any, ConnectionKind::Calls).await.unwrap();
    assert_eq!(any.peer().to_string(), "b#7");
    wait_until("both handshakes are counted", || b.figures().welcomed == 2).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_wrong_secret_is_rejected_without_revealing_the_node() {
    let b = Node::start("b").await;
    let stranger = dialer_of("blue", "a", "guess");
    let error = rejection(&b, &stranger, to("b"), ConnectionKind::Calls).await;
    assert!(matches!(error, HelloError::ProofRejected) && error.is_rejection(), "{error:?}");
    wait_until("the failed handshake is counted", || b.figures().refused_secret == 1).await;
    assert_eq!(b.figures().welcomed, 0);
    assert_eq!(stranger.counters().figures().hellos_refused, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_wrong_cluster_node_or_connection_kind_gets_a_specific_error() {
    let b = Node::start_with("b", "secret", false).await;
    let of = |error| match error {
        HelloError::Rejected(rejection) => rejection,
        other => panic!("{other:?}"),
    };
    let green = dialer_of("green", "a", "secret");
    assert_eq!(of(rejection(&b, &green, to("b"), ConnectionKind::Calls).await), HelloRejection::Cluster);
    let a = dialer("a");
    assert_eq!(of(rejection(&b, &a, to("c"), ConnectionKind::Calls).await), HelloRejection::Addressee);
    assert_eq!(
        of(rejection(&b, &a, to("b"), ConnectionKind::Pipe(PipeLane::Ask)).await),
        HelloRejection::Lane
    );
    assert_eq!(of(rejection(&b, &a, to("b"), ConnectionKind::Beats).await), HelloRejection::Lane);
    assert_eq!(
        of(rejection(&b, &dialer("b"), Addressee::Any, ConnectionKind::Calls).await),
        HelloRejection::Itself
    );
    wait_until("all rejections are counted", || b.figures().refused_named == 5).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_without_the_secret_is_rejected() {
    // An impostor can imitate everything that the real node sends, except the proof.
    let b = Node::start_with("b", "another secret", true).await;
    let error = rejection(&b, &dialer("a"), to("b"), ConnectionKind::Calls).await;
    assert!(matches!(error, HelloError::ProofRejected));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addr = listener.local_addr().unwrap().to_string();
    let impostor = async {
        let (mut socket, _) = listener.accept().await.unwrap();
        let mut challenge = vec![0, 0, 0, 38];
        challenge.extend_from_slice(b"HFP2\x01\x01");
        challenge.extend_from_slice(&[9; 32]);
        socket.write_all(&challenge).await.unwrap();
        let length = socket.read_u32().await.unwrap();
        socket.read_exact(&mut vec![0; length as usize]).await.unwrap();
        // An accepting verdict from `b`, incarnation 7, with a made-up proof.
        let mut answer = vec![0, 0, 0, 37, 1, 1, b'b', 7, 0];
        answer.extend_from_slice(&[1; 32]);
        socket.write_all(&answer).await.unwrap();
    };
    let a = dialer("a");
    let (dialed, ()) = tokio::join!(a.dial(&addr, to("b"), ConnectionKind::Calls), impostor);
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::InvalidAcceptorProof))), "{dialed:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_reflected_challenge_is_rejected() {
    let b = Node::start("b").await;
    // Sends one connection's challenge as the introduction on another.
    let mut one = TcpStream::connect(b.addr).await.unwrap();
    let mut two = TcpStream::connect(b.addr).await.unwrap();
    let mut challenge = vec![0; 42];
    one.read_exact(&mut challenge).await.unwrap();
    two.write_all(&challenge).await.unwrap();
    let mut rest = Vec::new();
    with_timeout(two.read_to_end(&mut rest)).await.unwrap();
    assert_eq!(rest.len(), 42, "the port should send only its challenge");
    wait_until("the failed handshake is counted", || b.figures().broken_hellos == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn garbage_and_silence_are_closed_and_counted() {
    let b = Node::start("b").await;
    let mut web = TcpStream::connect(b.addr).await.unwrap();
    web.write_all(b"GET / HTTP/1.1\r\n\r\n").await.unwrap();
    let mut answer = Vec::new();
    let _ = with_timeout(web.read_to_end(&mut answer)).await;
    assert!(answer.len() <= 42);
    let began = tokio::time::Instant::now();
    let mut silent = TcpStream::connect(b.addr).await.unwrap();
    with_timeout(silent.read_to_end(&mut answer)).await.unwrap();
    assert!(began.elapsed() >= limits::HELLO_TIMEOUT - Duration::from_millis(100));
    wait_until("both handshakes are counted", || b.figures().broken_hellos == 2).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unauthenticated_connections_are_limited_and_release_their_permits() {
    let b = Node::start("b").await;
    let mut strangers = Vec::new();
    for _ in 0..limits::UNAUTHENTICATED_MAX + 5 {
        strangers.push(TcpStream::connect(b.addr).await.unwrap());
    }
    wait_until("five excess connections are closed", || b.figures().crowded_out == 5).await;
    drop(strangers);
    wait_until("the other connections close", || {
        b.figures().broken_hellos == limits::UNAUTHENTICATED_MAX as u64
    })
    .await;
    dialer("a").dial(&b.addr.to_string(), to("b"), ConnectionKind::Calls).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_closed_port_and_a_foreign_server_are_told_apart() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addr = listener.local_addr().unwrap().to_string();
    let foreign = async {
        let (mut socket, _) = listener.accept().await.unwrap();
        socket.write_all(b"SSH-2.0-something\r\n").await.unwrap();
        socket
    };
    let a = dialer("a");
    let (dialed, _socket) = tokio::join!(a.dial(&addr, to("b"), ConnectionKind::Calls), foreign);
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::WrongProtocol))), "{dialed:?}");
    let closed = holdfast_testkit::ports::ReservedPort::loopback();
    let dialed = dialer("a").dial(&closed.address().to_string(), to("b"), ConnectionKind::Calls).await;
    assert!(matches!(dialed, Err(DialError::PortClosed)), "{dialed:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_handshake_with_a_silent_server_times_out() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addr = listener.local_addr().unwrap().to_string();
    let dialed = with_timeout(dialer("a").dial(&addr, to("b"), ConnectionKind::Calls)).await;
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::TimedOut))), "{dialed:?}");
}

/// A pod restarts with a new address, while DNS still returns the old one.
#[tokio::test(flavor = "multi_thread")]
async fn a_peer_is_dialed_at_its_last_known_address_and_then_by_name() {
    let b = Node::start("b").await;
    let a = dialer("a");
    let (port, nowhere) = (b.addr.port(), "127.0.0.99".parse().unwrap());
    let moved = format!("b.invalid:{port}");
    assert!(a.dial(&moved, to("b"), ConnectionKind::Calls).await.is_err());
    a.record_address(&"b".into(), b.addr.ip());
    assert!(a.dial(&moved, to("b"), ConnectionKind::Calls).await.is_ok());
    a.record_address(&"b".into(), nowhere);
    assert!(a.dial(&format!("localhost:{port}"), to("b"), ConnectionKind::Calls).await.is_ok());
}
