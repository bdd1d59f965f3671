//! Protocol violations after a successful handshake, from either side.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::{SinkExt as _, StreamExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::timeout;

use super::client::CallClient;
use super::frames::{FrameEncoder, Head, OutgoingFrame, decode};
use super::outbox::{EnqueueError, Outbox};
use super::pending::PendingRequests;
use super::*;
use crate::link::counters::LinkCounters;
use crate::link::hello::{Identity, handshake_as_acceptor};
use crate::link::limits;
use crate::link::wire::{Connection, Socket, unauthenticated_wire};
use crate::link::{Addressee, ConnectionKind, Dialer, Port, Services};

const TIMEOUT: Duration = Duration::from_secs(20);

struct SilentHandler;

impl Handler for SilentHandler {
    fn call(&self, _from: PeerId, _method: u16, _body: Bytes) -> BoxFuture<'_, Result<Bytes, CallRejection>> {
        Box::pin(std::future::pending())
    }

    fn stream(&self, _from: PeerId, _method: u16, _body: Bytes, _push: StreamSender) -> BoxFuture<'_, u16> {
        Box::pin(std::future::pending())
    }
}

fn identity(name: &str) -> Arc<Identity> {
    Identity::new("blue", name, b"secret").unwrap()
}

fn dialer() -> Dialer {
    Dialer::new(identity("a"), None, Arc::default())
}

fn frame(head: Head, body: &'static [u8]) -> Bytes {
    let mut bytes = bytes::BytesMut::new();
    let message = OutgoingFrame { head, body: Bytes::from_static(body), _byte_permit: None };
    tokio_util::codec::Encoder::encode(&mut FrameEncoder, message, &mut bytes).unwrap();
    bytes.freeze().slice(4..)
}

/// A real port, and an authenticated connection for sending raw frames to it.
async fn raw_dialer() -> (Arc<Port>, Arc<LinkCounters>, Connection) {
    let counters = Arc::<LinkCounters>::default();
    let services = Services { call_handler: Some(Arc::new(SilentHandler)), ..Services::default() };
    let port = Port::new(identity("b"), services, None, Arc::clone(&counters));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addr = listener.local_addr().unwrap().to_string();
    port.serve(listener);
    let connection = dialer().dial(&addr, Addressee::Any, ConnectionKind::Calls).await.unwrap();
    (port, counters, connection)
}

/// A real client, and the raw server end of its connection.
async fn raw_acceptor() -> (CallClient, Arc<LinkCounters>, Connection) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addr = listener.local_addr().unwrap().to_string();
    let accept = async {
        let (stream, _): (TcpStream, _) = listener.accept().await.unwrap();
        let io = tokio_util::either::Either::Left(Socket::new(stream).unwrap());
        handshake_as_acceptor(unauthenticated_wire(io), &identity("b"), |_| true).await.unwrap()
    };
    let dialer = dialer();
    let (dialed, accepted) = tokio::join!(dialer.dial(&addr, Addressee::Any, ConnectionKind::Calls), accept);
    let calls = CallClient::start(dialed.unwrap(), dialer.counters()).unwrap();
    (calls, Arc::clone(dialer.counters()), accepted)
}

async fn wait_for_close(mut connection: Connection) {
    let all = async { while let Some(Ok(_)) = connection.wire.next().await {} };
    timeout(TIMEOUT, all).await.expect("the other side should close the connection");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_acceptor_disconnects_on_an_invalid_frame() {
    let call = frame(Head::Call { id: 1, method: 1, left_ms: 60_000 }, b"");
    let open = frame(Head::Open { id: 1, method: 1, items: 1, bytes: 1 }, b"");
    for frames in [
        vec![frame(Head::Reply { id: 1 }, b"")],
        vec![frame(Head::End { id: 1, code: 1 }, b"")],
        vec![call.clone(), call],
        vec![open.clone(), open],
        vec![Bytes::from_static(&[250, 250])],
        vec![Bytes::new()],
    ] {
        let (_port, counters, mut connection) = raw_dialer().await;
        for frame in &frames {
            connection.wire.send(frame.clone()).await.unwrap();
        }
        wait_for_close(connection).await;
        assert_eq!(counters.figures().protocol_errors, 1, "{frames:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_frame_that_is_too_long_closes_the_connection_before_it_is_read() {
    let (_port, counters, mut connection) = raw_dialer().await;
    let codec = connection.wire.codec_mut();
    codec.set_max_frame_length(limits::FRAME_BYTES_MAX + 1);
    // The send may fail, because the peer disconnects in the middle of the frame.
    let _ = connection.wire.send(Bytes::from(vec![0; limits::FRAME_BYTES_MAX + 1])).await;
    wait_for_close(connection).await;
    assert_eq!(counters.figures().protocol_errors, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_acceptor_enforces_the_deadline() {
    let (_port, counters, mut connection) = raw_dialer().await;
    connection.wire.send(frame(Head::Call { id: 1, method: 1, left_ms: 20 }, b"")).await.unwrap();
    let given_up = async {
        while counters.figures().calls_given_up == 0 {
            let _ = timeout(Duration::from_millis(1), std::future::pending::<()>()).await;
        }
    };
    timeout(TIMEOUT, given_up).await.expect("the call should end without being canceled");
}

#[tokio::test(flavor = "multi_thread")]
async fn cancellations_and_credit_for_unknown_ids_are_ignored() {
    let (_port, counters, mut connection) = raw_dialer().await;
    for head in [Head::Cancel { id: 9 }, Head::Credit { id: 9, items: u32::MAX, bytes: u32::MAX }] {
        connection.wire.send(frame(head, b"")).await.unwrap();
    }
    connection.wire.send(frame(Head::Open { id: 1, method: 1, items: 1, bytes: 1 }, b"")).await.unwrap();
    for _ in 0..3 {
        let most = Head::Credit { id: 1, items: u32::MAX, bytes: u32::MAX };
        connection.wire.send(frame(most, b"")).await.unwrap();
    }
    connection.wire.send(frame(Head::Reply { id: 1 }, b"")).await.unwrap();
    wait_for_close(connection).await;
    assert_eq!(counters.figures().protocol_errors, 1, "only the last frame violates the protocol");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dialer_disconnects_on_an_invalid_frame() {
    let (calls, counters, mut connection) = raw_acceptor().await;
    let respond = async {
        let asked = connection.wire.next().await.unwrap().unwrap();
        assert!(matches!(decode(asked), Some((Head::Call { id: 1, .. }, _))));
        connection.wire.send(frame(Head::Cancel { id: 1 }, b"")).await.unwrap();
    };
    let (outcome, ()) = tokio::join!(calls.call(1, Bytes::new(), TIMEOUT), respond);
    assert_eq!(outcome, Err(UnknownOutcome::LinkLost.into()));
    assert_eq!(counters.figures().protocol_errors, 1);
    wait_for_close(connection).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dialer_rejects_items_beyond_their_credit() {
    let (calls, counters, mut connection) = raw_acceptor().await;
    let mut stream = calls.open_stream(1, Bytes::new()).unwrap();
    for _ in 0..=limits::STREAM_WINDOW_ITEMS {
        connection.wire.send(frame(Head::Item { id: 1 }, b"x")).await.unwrap();
    }
    wait_for_close(connection).await;
    assert_eq!(counters.figures().protocol_errors, 1);
    for _ in 0..limits::STREAM_WINDOW_ITEMS {
        assert_eq!(
            stream.recv().await,
            StreamEvent::Item("x".into()),
            "items within the credit are still delivered"
        );
    }
    assert_eq!(stream.recv().await, StreamEvent::Reset);
}

#[tokio::test(flavor = "multi_thread")]
async fn responses_with_unknown_ids_are_ignored() {
    let (calls, counters, mut connection) = raw_acceptor().await;
    for head in [
        Head::Reply { id: 7 },
        Head::Rejected { id: 7, code: 1 },
        Head::Busy { id: 7 },
        Head::Failed { id: 7 },
        Head::Item { id: 7 },
        Head::End { id: 7, code: 1 },
    ] {
        connection.wire.send(frame(head, b"")).await.unwrap();
    }
    let answer = async {
        let _asked = connection.wire.next().await;
        connection.wire.send(frame(Head::Reply { id: 1 }, b"on")).await.unwrap();
    };
    let (outcome, ()) = tokio::join!(calls.call(1, Bytes::new(), TIMEOUT), answer);
    assert_eq!(outcome, Ok("on".into()));
    assert_eq!(counters.figures().protocol_errors, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn only_abandoned_calls_are_canceled_and_only_once() {
    let (calls, _counters, mut connection) = raw_acceptor().await;
    let answer = async {
        let _asked = connection.wire.next().await;
        connection.wire.send(frame(Head::Reply { id: 1 }, b"")).await.unwrap();
    };
    let (outcome, ()) = tokio::join!(calls.call(1, Bytes::new(), TIMEOUT), answer);
    assert_eq!(outcome, Ok(Bytes::new()));
    let outcome = calls.call(1, Bytes::new(), Duration::from_millis(1)).await;
    assert_eq!(outcome, Err(UnknownOutcome::Deadline.into()));
    let mut next = async || connection.wire.next().await.and_then(Result::ok).and_then(decode);
    assert!(matches!(next().await, Some((Head::Call { id: 2, .. }, _))));
    assert!(matches!(next().await, Some((Head::Cancel { id: 2 }, _))));
    drop(calls);
    assert_eq!(next().await, None);
}

#[tokio::test]
async fn an_outbox_is_bounded_in_frames_and_in_bytes() {
    let (outbox, mut waiting) = Outbox::new();
    let head = Head::Reply { id: 1 };
    let frames = (0..).take_while(|_| outbox.try_send(head, Bytes::new()) == Ok(())).count();
    assert_eq!(frames, limits::OUTBOX_FRAMES);
    while waiting.try_recv().is_ok() {}
    let body = Bytes::from(vec![0; limits::BODY_BYTES_MAX]);
    let bodies = (0..).take_while(|_| outbox.try_send(head, body.clone()) == Ok(())).count();
    assert_eq!(bodies, limits::OUTBOX_BYTES / limits::BODY_BYTES_MAX);
    assert_eq!(outbox.try_send(head, body.clone()), Err(EnqueueError::Full));
    assert_eq!(outbox.try_send(head, Bytes::new()), Ok(()), "a frame without a body still fits");
    drop(waiting);
    assert_eq!(outbox.try_send(head, Bytes::new()), Err(EnqueueError::Closed));
}

#[test]
fn deferred_cancellations_are_returned_once() {
    let pending = PendingRequests::default();
    pending.cancel_later(3);
    pending.cancel_later(4);
    assert_eq!(pending.take_deferred_cancels(), [Head::Cancel { id: 3 }, Head::Cancel { id: 4 }]);
    assert_eq!(pending.take_deferred_cancels(), []);
}
