//! Calls: multiplexing, limits, cancellation and the classification of errors.

use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use holdfast_cluster::link::{CallError, CallRejection, NotSent, UnknownOutcome, limits};

use super::support::{
    CALLER_ID, ECHO, GATED, HANG, HUGE, Node, PANIC, REJECT, TIMEOUT, calls_to, wait_until, with_timeout,
};

#[tokio::test(flavor = "multi_thread")]
async fn a_call_returns_the_response_of_its_peer() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    assert_eq!(calls.peer().to_string(), "b#7");
    assert_eq!(calls.call(ECHO, "hello".into(), TIMEOUT).await, Ok("hello".into()));
    assert_eq!(calls.call(ECHO, Bytes::new(), TIMEOUT).await, Ok(Bytes::new()));
    assert_eq!(calls.call(CALLER_ID, Bytes::new(), TIMEOUT).await, Ok("a#3".into()));
    let refused = CallRejection { code: REJECT, body: "why".into() };
    assert_eq!(calls.call(REJECT, "why".into(), TIMEOUT).await, Err(CallError::Rejected(refused)));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_largest_body_passes_and_a_larger_one_is_not_sent() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let largest = Bytes::from(vec![5; limits::BODY_BYTES_MAX]);
    assert_eq!(calls.call(ECHO, largest.clone(), TIMEOUT).await, Ok(largest));
    let larger = Bytes::from(vec![5; limits::BODY_BYTES_MAX + 1]);
    assert_eq!(calls.call(ECHO, larger, TIMEOUT).await, Err(NotSent::TooLarge.into()));
    assert_eq!(calls.call(HUGE, Bytes::new(), TIMEOUT).await, Err(UnknownOutcome::HandlerFailed.into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_slow_call_does_not_delay_those_behind_it() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let gated = calls.call(GATED, "slow".into(), TIMEOUT);
    let others = async {
        wait_until("the slow call has started", || b.handler.handlers_started.load(Ordering::SeqCst) == 1)
            .await;
        for number in 0..100_u32 {
            let body = Bytes::copy_from_slice(&number.to_be_bytes());
            assert_eq!(calls.call(ECHO, body.clone(), TIMEOUT).await, Ok(body));
        }
        b.handler.gate.notify_one();
    };
    let (slow, ()) = with_timeout(async { tokio::join!(gated, others) }).await;
    assert_eq!(slow, Ok("slow".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_deadline_that_passes_leaves_the_outcome_unknown_and_ends_the_handler() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let outcome = calls.call(HANG, Bytes::new(), Duration::from_millis(30)).await;
    assert_eq!(outcome, Err(UnknownOutcome::Deadline.into()));
    wait_until("the handler ended", || b.handler.handlers_ended.load(Ordering::SeqCst) == 1).await;
    assert_eq!(calls.call(ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_call_that_is_dropped_is_cancelled_at_the_peer() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let asked = tokio::time::timeout(TIMEOUT, async {
        tokio::select! {
            _never = calls.call(HANG, Bytes::new(), TIMEOUT) => panic!("the call should never complete"),
            () = wait_until("the call starts", || b.handler.handlers_started.load(Ordering::SeqCst) == 1) => {}
        }
    });
    asked.await.unwrap();
    wait_until("the handler ended", || b.handler.handlers_ended.load(Ordering::SeqCst) == 1).await;
    assert_eq!(b.figures().calls_given_up, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_handler_that_panics_fails_its_own_call_only() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    assert_eq!(calls.call(PANIC, Bytes::new(), TIMEOUT).await, Err(UnknownOutcome::HandlerFailed.into()));
    assert_eq!(calls.call(ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_link_that_dies_leaves_its_calls_unknown_and_later_ones_unsent() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let (hanging, ()) = tokio::join!(calls.call(HANG, Bytes::new(), TIMEOUT), async {
        wait_until("the call starts", || b.handler.handlers_started.load(Ordering::SeqCst) == 1).await;
        b.port.stop().await;
    });
    assert_eq!(hanging, Err(UnknownOutcome::LinkLost.into()));
    assert_eq!(
        b.handler.handlers_ended.load(Ordering::SeqCst),
        1,
        "stopping waits for the canceled handlers"
    );
    with_timeout(calls.closed()).await;
    assert_eq!(calls.call(ECHO, Bytes::new(), TIMEOUT).await, Err(NotSent::NoLink.into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn dropping_the_last_handle_closes_the_connection_and_cancels_its_calls() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let other = calls.clone();
    let asked = tokio::select! {
        _never = other.call(HANG, Bytes::new(), TIMEOUT) => false,
        () = wait_until("the call starts", || b.handler.handlers_started.load(Ordering::SeqCst) == 1) => true,
    };
    assert!(asked);
    drop((calls, other));
    wait_until("the handler ended", || b.handler.handlers_ended.load(Ordering::SeqCst) == 1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_call_beyond_the_in_flight_limit_fails_immediately() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let mut hanging = tokio::task::JoinSet::new();
    for _ in 0..limits::CALLS_IN_FLIGHT_MAX {
        let calls = calls.clone();
        hanging.spawn(async move { calls.call(HANG, Bytes::new(), TIMEOUT).await });
    }
    wait_until("all calls start", || {
        b.handler.handlers_started.load(Ordering::SeqCst) == limits::CALLS_IN_FLIGHT_MAX
    })
    .await;
    assert_eq!(calls.call(ECHO, Bytes::new(), TIMEOUT).await, Err(NotSent::Busy.into()));
    // Canceled calls no longer count against the limit.
    hanging.shutdown().await;
    wait_until("all calls end", || {
        b.handler.handlers_ended.load(Ordering::SeqCst) == limits::CALLS_IN_FLIGHT_MAX
    })
    .await;
    assert_eq!(calls.call(ECHO, "on".into(), TIMEOUT).await, Ok("on".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_busy_peer_rejects_a_call_without_starting_it() {
    let b = Node::start("b").await;
    let peers = limits::CONCURRENT_CALLS_MAX / limits::CALLS_IN_FLIGHT_MAX;
    let mut hanging = tokio::task::JoinSet::new();
    for _ in 0..peers {
        let calls = calls_to(&b).await;
        for _ in 0..limits::CALLS_IN_FLIGHT_MAX {
            let calls = calls.clone();
            hanging.spawn(async move { calls.call(HANG, Bytes::new(), TIMEOUT).await });
        }
    }
    wait_until("all calls start", || {
        b.handler.handlers_started.load(Ordering::SeqCst) == limits::CONCURRENT_CALLS_MAX
    })
    .await;
    let one_more = calls_to(&b).await;
    assert_eq!(one_more.call(ECHO, Bytes::new(), TIMEOUT).await, Err(NotSent::PeerBusy.into()));
    assert_eq!(b.handler.handlers_started.load(Ordering::SeqCst), limits::CONCURRENT_CALLS_MAX);
    hanging.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_callers_get_their_own_responses() {
    let b = Node::start("b").await;
    let calls = calls_to(&b).await;
    let mut callers = tokio::task::JoinSet::new();
    for caller in 0..64_u32 {
        let calls = calls.clone();
        callers.spawn(async move {
            for number in 0..50_u32 {
                let body = Bytes::from([caller.to_be_bytes(), number.to_be_bytes()].concat());
                assert_eq!(calls.call(ECHO, body.clone(), TIMEOUT).await, Ok(body));
            }
        });
    }
    with_timeout(callers.join_all()).await;
    assert_eq!(b.figures().calls_handled, 64 * 50);
}
