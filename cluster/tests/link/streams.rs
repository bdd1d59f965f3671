//! Streams: ordering, flow control and termination.

use std::sync::atomic::Ordering;

use bytes::Bytes;
use futures_util::StreamExt as _;
use holdfast_cluster::link::{NotSent, StreamEvent, Subscription, limits};

use super::support::{
    COUNTED_STREAM, ECHO, Node, SILENT_STREAM, TIMEOUT, calls_to, wait_until, with_timeout,
};

fn stream_request(items: u32, size: u32) -> Bytes {
    [items.to_be_bytes(), size.to_be_bytes()].concat().into()
}

async fn next_item(stream: &mut Subscription) -> u32 {
    match with_timeout(stream.recv()).await {
        StreamEvent::Item(item) => u32::from_be_bytes(item[..4].try_into().unwrap()),
        other => panic!("expected an item, got {other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn items_arrive_in_order_and_the_end_has_its_code() {
    let b = Node::start("b").await;
    let mut stream = calls_to(&b).await.open_stream(COUNTED_STREAM, stream_request(5000, 100)).unwrap();
    for number in 0..5000 {
        assert_eq!(next_item(&mut stream).await, number);
    }
    assert_eq!(with_timeout(stream.recv()).await, StreamEvent::End(u16::MAX));
    assert_eq!(
        with_timeout(stream.recv()).await,
        StreamEvent::End(u16::MAX),
        "later calls return the same end"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn large_items_pass_one_after_the_other() {
    let b = Node::start("b").await;
    let size = u32::try_from(limits::BODY_BYTES_MAX).unwrap();
    let stream = calls_to(&b).await.open_stream(COUNTED_STREAM, stream_request(20, size)).unwrap();
    let items: Vec<Bytes> = with_timeout(stream.into_stream().collect()).await;
    assert_eq!(items.len(), 20);
    assert!(items.iter().all(|item| item.len() == limits::BODY_BYTES_MAX));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_slow_reader_blocks_only_its_own_producer() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let mut slow = calls.open_stream(COUNTED_STREAM, stream_request(2000, 100)).unwrap();
    let pushed = || b.handler.items_sent.load(Ordering::SeqCst);
    wait_until("the credit is used up", || pushed() == limits::STREAM_WINDOW_ITEMS as usize).await;
    let mut large = calls.open_stream(COUNTED_STREAM, stream_request(2000, 64 * 1024)).unwrap();
    let most = limits::STREAM_WINDOW_ITEMS as usize + limits::STREAM_WINDOW_BYTES as usize / (64 * 1024);
    wait_until("the other stream's credit is used up", || pushed() == most).await;
    // Calls on the same connection are not blocked.
    for number in 0..100_u32 {
        let body = Bytes::from(number.to_string());
        assert_eq!(calls.call(ECHO, body.clone(), TIMEOUT).await, Ok(body));
    }
    assert_eq!(pushed(), most);
    for number in 0..2000 {
        assert_eq!((next_item(&mut slow).await, next_item(&mut large).await), (number, number));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn dropping_a_reader_cancels_its_producer() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    for method in [SILENT_STREAM, COUNTED_STREAM] {
        let before = b.handler.handlers_ended.load(Ordering::SeqCst);
        let stream = calls.open_stream(method, stream_request(1_000_000, 100)).unwrap();
        wait_until("the producer starts", || b.handler.handlers_started.load(Ordering::SeqCst) == before + 1)
            .await;
        drop(stream);
        wait_until("the producer ends", || b.handler.handlers_ended.load(Ordering::SeqCst) == before + 1)
            .await;
    }
    assert_eq!(calls.call(ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stream_is_reset_when_its_link_dies() {
    let b = Node::start("b").await;
    let mut stream = calls_to(&b).await.open_stream(SILENT_STREAM, Bytes::new()).unwrap();
    let (pushed, ()) = with_timeout(async {
        tokio::join!(stream.recv(), async {
            wait_until("the producer starts", || b.handler.handlers_started.load(Ordering::SeqCst) == 1)
                .await;
            b.port.stop().await;
        })
    })
    .await;
    assert_eq!(pushed, StreamEvent::Reset);
}

#[tokio::test(flavor = "multi_thread")]
async fn all_producers_of_a_closed_link_end() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let streams: Vec<_> = (0..200).map(|_| calls.open_stream(SILENT_STREAM, Bytes::new()).unwrap()).collect();
    wait_until("all producers start", || b.handler.handlers_started.load(Ordering::SeqCst) == streams.len())
        .await;
    calls.close();
    wait_until("all producers end", || b.handler.handlers_ended.load(Ordering::SeqCst) == streams.len())
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn open_streams_are_limited() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let mut streams: Vec<Subscription> = Vec::new();
    while streams.len() < limits::STREAMS_PER_PEER {
        match calls.open_stream(SILENT_STREAM, Bytes::new()) {
            Ok(stream) => streams.push(stream),
            // The outbox has its own limit, and may be full for a moment.
            Err(error) => assert_eq!(error, NotSent::Busy),
        }
        tokio::task::yield_now().await;
    }
    assert_eq!(calls.open_stream(SILENT_STREAM, Bytes::new()).unwrap_err(), NotSent::Busy);
    wait_until("all producers start", || {
        b.handler.handlers_started.load(Ordering::SeqCst) == limits::STREAMS_PER_PEER
    })
    .await;
    drop(streams);
    wait_until("all producers end", || {
        b.handler.handlers_ended.load(Ordering::SeqCst) == limits::STREAMS_PER_PEER
    })
    .await;
    let mut stream = calls.open_stream(COUNTED_STREAM, stream_request(1, 4)).unwrap();
    assert_eq!(next_item(&mut stream).await, 0);
}
