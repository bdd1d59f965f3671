//! Without certificates, connections are encrypted with a key derived from the secret. Only a peer of release
//! 0.6.0 gets clear text, and only until encryption is required.

use std::sync::Arc;

use aws_lc_rs::hmac;
use bytes::Bytes;
use holdfast_cluster::link::{
    CallClient, ConnectionKind, DialError, Dialer, HelloError, HelloRejection, Identity, Links, Peer,
    PipeLane, Port, Services, Tunnel,
};
use holdfast_testkit::relay::Relay;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

use super::support::{ECHO, Echo, TIMEOUT, TestHandler, dialer, to, with_timeout};

const TEXT: &str = "my card number is 4111 1111 1111 1111";

async fn start_echo_node() -> (Arc<Identity>, String) {
    let identity = Identity::with_edges("blue", "b", b"secret", b"of edges").unwrap();
    let services = Services {
        call_handler: Some(Arc::<TestHandler>::default()),
        edge_handler: Some(Arc::<TestHandler>::default()),
        pipe_handler: Some(Arc::new(Echo)),
        tunnel_handler: Some(Arc::new(|tunnel: Tunnel| {
            Box::pin(async move {
                let (mut reading, mut writing) = tokio::io::split(tunnel);
                let _ = tokio::io::copy(&mut reading, &mut writing).await;
            })
        })),
        ..Services::default()
    };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    Port::new(identity.clone(), services, None, Arc::default()).serve(listener);
    (identity, address)
}

#[tokio::test(flavor = "multi_thread")]
async fn calls_pipes_and_the_tunnels_of_edges_are_unreadable() {
    let (_, address) = start_echo_node().await;
    let relay = Relay::start().unwrap();
    relay.forward_to(&address);
    let via = relay.address().to_string();

    let a = dialer("a");
    let calls = CallClient::start(a.dial(&via, to("b"), ConnectionKind::Calls).await.unwrap(), a.counters());
    assert_eq!(calls.unwrap().call(ECHO, TEXT.into(), TIMEOUT).await, Ok(TEXT.into()));
    let mut pipe = a.open_pipe(&via, to("b"), PipeLane::Append).await.unwrap();
    pipe.send(TEXT.into()).await.unwrap();
    assert!(with_timeout(pipe.recv()).await.unwrap().ends_with(TEXT.as_bytes()));

    let edge = Dialer::new(Identity::for_edge("blue", "dmz", b"of edges").unwrap(), None, Arc::default());
    let links = Links::new(edge, Arc::new(|_, _| {}));
    links.set_peers(&[Peer::new("b", 0, &via)]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    assert_eq!(links.call("b", ECHO, TEXT.into(), TIMEOUT).await, Ok(TEXT.into()));
    let mut tunnel = links.open_tunnel("b").await.unwrap();
    tunnel.write_all(TEXT.as_bytes()).await.unwrap();
    tunnel.flush().await.unwrap();
    with_timeout(tunnel.read_exact(&mut [0; TEXT.len()])).await.unwrap();

    assert!(relay.saw("blue"), "the relay must record the handshakes");
    assert!(!relay.saw(TEXT) && !relay.saw("secret") && !relay.saw("of edges"));
}

async fn write_frame(stream: &mut TcpStream, frame: &[u8]) {
    stream.write_u32(frame.len().try_into().unwrap()).await.unwrap();
    stream.write_all(frame).await.unwrap();
}

async fn read_frame(stream: &mut TcpStream) -> Vec<u8> {
    let mut frame = vec![0; with_timeout(stream.read_u32()).await.unwrap() as usize];
    stream.read_exact(&mut frame).await.unwrap();
    frame
}

fn proof(transcript: &[&[u8]]) -> Vec<u8> {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, b"secret"), &transcript.concat()).as_ref().to_vec()
}

/// Opens a pipe as release 0.6.0 does. Returns whether the node accepted it.
async fn dial_as_old_release(address: &str) -> (TcpStream, bool) {
    let mut stream = TcpStream::connect(address).await.unwrap();
    let challenge = read_frame(&mut stream).await;
    // Version 1, a nonce, the cluster, the dialer and its incarnation, any addressee, and the append pipe.
    let request = [&[1][..], &[9; 32], b"\x04blue\x01a\x03\x00\x02\x00"].concat();
    let proof = proof(&[b"\x14holdfast peer dialer", &challenge, &request, &[0]]);
    write_frame(&mut stream, &[request, proof].concat()).await;
    let is_accepted = read_frame(&mut stream).await.starts_with(b"\x01\x01b\x00\x00");
    (stream, is_accepted)
}

#[tokio::test(flavor = "multi_thread")]
async fn an_old_dialer_is_served_until_encryption_is_required() {
    let (identity, address) = start_echo_node().await;
    let (mut old, is_accepted) = dial_as_old_release(&address).await;
    assert!(is_accepted);
    write_frame(&mut old, b"x").await;
    assert_eq!(read_frame(&mut old).await, b"Append x");
    let mut new = dialer("a").open_pipe(&address, to("b"), PipeLane::Append).await.unwrap();

    identity.require_encryption();
    assert_eq!(with_timeout(old.read(&mut [0])).await.unwrap(), 0, "the open connection must end");
    assert!(!dial_as_old_release(&address).await.1);
    new.send("y".into()).await.unwrap();
    assert_eq!(with_timeout(new.recv()).await.unwrap(), Bytes::from("Append y"));
}

/// Accepts one connection as release 0.6.0 does.
async fn accept_as_old_release(listener: &TcpListener) -> TcpStream {
    let (mut stream, _) = listener.accept().await.unwrap();
    let challenge = [&b"HFP2\x01\x01"[..], &[9; 32]].concat();
    write_frame(&mut stream, &challenge).await;
    let introduction = read_frame(&mut stream).await;
    let request = &introduction[..introduction.len() - 32];
    let verdict: &[u8] = if request[0] == 1 { b"\x01b\x07\x00" } else { b"\x01b\x07\x01\x00" };
    let proof = proof(&[b"\x16holdfast peer acceptor", &challenge, request, &[1], verdict]);
    write_frame(&mut stream, &[&[1], verdict, &proof].concat()).await;
    stream
}

#[tokio::test(flavor = "multi_thread")]
async fn an_old_node_is_dialed_until_encryption_is_required() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (address, a) = (listener.local_addr().unwrap().to_string(), dialer("a"));
    let dial = || a.open_pipe(&address, to("b"), PipeLane::Append);
    let (pipe, mut old) = tokio::join!(dial(), accept_as_old_release(&listener));
    pipe.unwrap().send("x".into()).await.unwrap();
    assert_eq!(read_frame(&mut old).await, b"x");

    a.identity().require_encryption();
    let (pipe, _old) = tokio::join!(dial(), accept_as_old_release(&listener));
    assert!(matches!(pipe, Err(DialError::Hello(HelloError::Rejected(HelloRejection::Version)))), "{pipe:?}");
}
