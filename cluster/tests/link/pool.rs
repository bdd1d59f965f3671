//! The pool: connecting, reconnecting and reporting link states.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_cluster::link::{
    CallError, ConnectError, DialError, LinkState, Links, NotSent, Peer, PeerId, PipeLane, UnknownOutcome,
    limits,
};
use parking_lot::Mutex;

use super::support::{CALLER_ID, ECHO, HANG, Node, TIMEOUT, dialer, wait_until, with_timeout};

type ObservedStates = Arc<Mutex<Vec<(PeerId, LinkState)>>>;

fn links() -> (Arc<Links>, ObservedStates) {
    let observed = ObservedStates::default();
    let into = Arc::clone(&observed);
    let observer = Arc::new(move |peer: &PeerId, state| into.lock().push((peer.clone(), state)));
    (Links::new(dialer("a"), observer), observed)
}

fn peer(node: &Node) -> Peer {
    Peer::new("b", 7, &node.addr.to_string())
}

fn states(observed: &ObservedStates) -> Vec<LinkState> {
    observed.lock().iter().map(|(_, state)| *state).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_link_comes_up_and_carries_calls_and_pipes() {
    let b = Node::start("b").await;
    let (links, observed) = links();
    links.set_peers(&[peer(&b), Peer::new("a", 3, "127.0.0.1:1")]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    assert_eq!(links.call("b", ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
    assert_eq!(links.call("b", CALLER_ID, Bytes::new(), TIMEOUT).await, Ok("a#3".into()));
    let mut pipe = links.open_pipe("b", PipeLane::Ask).await.unwrap();
    pipe.send("x".into()).await.unwrap();
    assert_eq!(with_timeout(pipe.recv()).await.unwrap(), "Ask x");
    assert_eq!(states(&observed), [LinkState::Connected]);
    assert_eq!(
        links.states(),
        [(PeerId::new("b", 7), LinkState::Connected)],
        "the node has no link to itself"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unknown_peer_has_no_link() {
    let (links, _told) = links();
    assert_eq!(links.call("b", ECHO, Bytes::new(), TIMEOUT).await, Err(NotSent::NoLink.into()));
    assert_eq!(links.open_stream("b", ECHO, Bytes::new()).unwrap_err(), NotSent::NoLink);
    assert!(matches!(links.open_pipe("b", PipeLane::Ask).await, Err(ConnectError::UnknownPeer)));
    assert!(!links.wait_until_up("b").await);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dead_peer_is_detected_within_milliseconds_and_reconnected_later() {
    let b = Node::start("b").await;
    let (links, observed) = links();
    links.set_peers(&[peer(&b)]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    // Only a link that has been stable is reopened without backoff.
    wait_until("the link is stable", {
        let began = tokio::time::Instant::now();
        move || began.elapsed() > limits::STABLE_LINK_UPTIME
    })
    .await;
    let (hanging, ()) = tokio::join!(links.call("b", HANG, Bytes::new(), TIMEOUT), async {
        wait_until("the call starts", || {
            b.handler.handlers_started.load(std::sync::atomic::Ordering::SeqCst) == 1
        })
        .await;
        b.port.stop().await;
    });
    let died = tokio::time::Instant::now();
    assert_eq!(hanging, Err(CallError::Unknown(UnknownOutcome::LinkLost)));
    wait_until("the port is known to be closed", || states(&observed).contains(&LinkState::PortClosed)).await;
    println!("known to be closed after {:?}", died.elapsed());
    assert_eq!(states(&observed), [LinkState::Connected, LinkState::Resetting, LinkState::PortClosed]);
    // Another process at the same address.
    let _again = b.restart().await;
    assert!(with_timeout(links.wait_until_up("b")).await);
    assert_eq!(links.call("b", ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_nudge_ends_the_wait_for_a_peer_that_is_back() {
    let b = Node::start("b").await;
    b.port.stop().await;
    let (links, observed) = links();
    links.set_peers(&[peer(&b)]);
    wait_until("the closed port is detected", || states(&observed) == [LinkState::PortClosed]).await;
    // Lets the backoff grow.
    let began = tokio::time::Instant::now();
    wait_until("the backoff has grown", || began.elapsed() > limits::RECONNECT_BACKOFF_MAX).await;
    let _again = b.restart().await;
    let back = tokio::time::Instant::now();
    wait_until("the link is up", || {
        links.reconnect_now("b");
        states(&observed) == [LinkState::PortClosed, LinkState::Connected]
    })
    .await;
    println!("the link was up {:?} after the peer restarted", back.elapsed());
    assert!(back.elapsed() < limits::RECONNECT_BACKOFF_MAX / 4);
    links.reconnect_now("b");
    links.reconnect_now("nobody");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_rejected_handshake_is_retried_with_backoff() {
    let b = Node::start_with("b", "another secret", true).await;
    let (links, observed) = links();
    links.set_peers(&[peer(&b)]);
    wait_until("the handshake is rejected", || states(&observed) == [LinkState::HelloRejected]).await;
    for _ in 0..100 {
        let connected = links.open_pipe("b", PipeLane::Append).await;
        assert!(matches!(connected, Err(ConnectError::Dial(DialError::BackingOff { .. }))), "{connected:?}");
    }
    assert_eq!(b.figures().refused_secret, 1);
    wait_until("the handshake is retried", || b.figures().refused_secret == 2).await;
    // `reconnect_now` reconnects without waiting for the backoff.
    links.reconnect_now("b");
    wait_until("the handshake is retried", || b.figures().refused_secret == 3).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_removed_peer_loses_its_link_and_a_new_incarnation_keeps_it() {
    let b = Node::start("b").await;
    let (links, observed) = links();
    links.set_peers(&[peer(&b)]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    let next = Peer { incarnation: 8, ..peer(&b) };
    links.set_peers(std::slice::from_ref(&next));
    assert_eq!(links.states(), [(PeerId::new("b", 8), LinkState::Connected)]);
    assert_eq!(
        *observed.lock(),
        [(PeerId::new("b", 7), LinkState::Connected), (PeerId::new("b", 8), LinkState::Connected)]
    );
    let calls = links.call("b", HANG, Bytes::new(), TIMEOUT);
    let (outcome, ()) = with_timeout(async {
        tokio::join!(calls, async {
            wait_until("the call starts", || {
                b.handler.handlers_started.load(std::sync::atomic::Ordering::SeqCst) == 1
            })
            .await;
            links.set_peers(&[]);
        })
    })
    .await;
    assert_eq!(outcome, Err(UnknownOutcome::LinkLost.into()));
    assert_eq!(b.figures().welcomed, 1, "both incarnations should share one connection");
    assert_eq!(links.call("b", ECHO, Bytes::new(), TIMEOUT).await, Err(NotSent::NoLink.into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stop_closes_every_link() {
    let b = Node::start("b").await;
    let (links, _told) = links();
    links.set_peers(&[peer(&b)]);
    assert!(with_timeout(links.wait_until_up("b")).await);
    with_timeout(links.stop()).await;
    assert!(links.states().is_empty());
    assert!(tokio::time::timeout(Duration::from_secs(5), links.wait_until_up("b")).await.is_ok_and(|up| !up));
}
