//! Tests which fence check satisfies which request. The scheduler is tested alone, and the task is tested
//! with a mock store.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::FutureExt;
use holdfast_runtime::{Runtime, SystemRuntime, mpsc, oneshot};
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, Rows, Slice, SwapOutcome, Table, WriteError,
    WriteRejection,
};

use super::order::{CheckSchedule, NextAction};
use super::{CheckPace, FenceChecks};

const FENCE_KEY: FenceKey = FenceKey { generation: 1, number: 1 };

fn pace(in_flight: usize, interval_nanos: u64) -> CheckPace {
    CheckPace { in_flight_max: in_flight, interval_min: Duration::from_nanos(interval_nanos) }
}

#[test]
fn a_check_does_not_cover_a_later_request() {
    let mut order = CheckSchedule::new(pace(1, 0));
    let early = CheckSchedule::needed_after(order.last_begun());
    order.request(early);
    assert_eq!(order.next_action(0), NextAction::Begin(1));
    let late = CheckSchedule::needed_after(order.last_begun());
    order.request(late);
    order.record_clean(1, 10);
    assert!(early <= order.highest_clean(), "a check covers requests made before it began");
    assert!(late > order.highest_clean(), "a check does not cover requests made after it began");
    assert_eq!(order.next_action(20), NextAction::Begin(2), "the late request needs a second check");
    order.record_clean(2, 10);
    assert!(late <= order.highest_clean());
    assert_eq!(order.next_action(40), NextAction::Idle, "all requests are satisfied");
}

#[test]
fn one_check_covers_all_earlier_requests() {
    let mut order = CheckSchedule::new(pace(1, 0));
    for _ in 0..1_000 {
        order.request(CheckSchedule::needed_after(order.last_begun()));
    }
    assert_eq!(order.next_action(0), NextAction::Begin(1));
    order.record_clean(1, 10);
    assert_eq!(order.next_action(20), NextAction::Idle);
}

#[test]
fn checks_in_flight_are_limited_and_spread_over_their_latency() {
    let mut order = CheckSchedule::new(pace(2, 0));
    order.request(1);
    assert_eq!(order.next_action(0), NextAction::Begin(1));
    order.record_clean(1, 100);
    order.request(2);
    assert_eq!(order.next_action(200), NextAction::Begin(2));
    order.request(3);
    assert_eq!(order.next_action(210), NextAction::WaitUntil(250), "checks start half a latency apart");
    assert_eq!(order.next_action(250), NextAction::Begin(3));
    order.request(4);
    assert_eq!(order.next_action(10_000), NextAction::Idle, "at most two checks may be in flight");
    order.record_clean(3, 100);
    assert_eq!(order.next_action(10_000), NextAction::Begin(4), "a slow check does not block the next one");
    order.record_clean(2, 9_900);
    assert_eq!(order.highest_clean(), 3, "a late result does not lower the highest clean number");
}

#[test]
fn checks_keep_the_minimum_interval() {
    let mut order = CheckSchedule::new(pace(4, 1_000));
    order.request(1);
    assert_eq!(order.next_action(5), NextAction::Begin(1));
    order.record_clean(1, 10);
    order.request(2);
    assert_eq!(order.next_action(20), NextAction::WaitUntil(1_005));
    assert_eq!(order.next_action(1_005), NextAction::Begin(2));
}

#[test]
fn an_error_is_not_clean_and_is_retried_with_backoff() {
    let mut order = CheckSchedule::new(pace(1, 0));
    order.request(1);
    let mut now = 0;
    let mut waits = Vec::new();
    for number in 1..=9 {
        assert_eq!(order.next_action(now), NextAction::Begin(number));
        order.record_failure(number, now);
        assert_eq!(order.highest_clean(), 0);
        let NextAction::WaitUntil(at) = order.next_action(now) else { panic!("expected a backoff") };
        waits.push((at - now) / 1_000_000);
        now = at;
    }
    assert_eq!(waits, [50, 100, 200, 400, 800, 1_600, 2_000, 2_000, 2_000]);
    assert_eq!(order.next_action(now), NextAction::Begin(10));
    order.record_clean(10, 5);
    assert_eq!((order.highest_clean(), order.next_action(now)), (10, NextAction::Idle));
}

#[test]
fn a_later_check_in_flight_covers_the_requests_of_a_failed_one() {
    let mut order = CheckSchedule::new(pace(2, 0));
    order.request(1);
    assert_eq!(order.next_action(0), NextAction::Begin(1));
    order.request(2);
    assert_eq!(order.next_action(0), NextAction::Begin(2));
    order.record_failure(1, 10);
    assert_eq!(order.next_action(10), NextAction::Idle, "the second check satisfies both requests");
    order.record_clean(2, 10);
    assert_eq!((order.highest_clean(), order.next_action(20)), (2, NextAction::Idle));
}

/// A store that passes each fence check to the test for a response.
struct ManualStore(mpsc::Sender<oneshot::Sender<Result<FenceState, ReadError>>>);

impl Rows for ManualStore {
    fn input_rejection(&self) -> Option<WriteRejection> {
        None
    }

    fn write(&self, _: Batch) -> BoxFuture<Result<(), WriteError>> {
        unreachable!("the fence task never writes")
    }

    fn read(&self, _: Slice) -> BoxFuture<Result<Page, ReadError>> {
        unreachable!("the fence task reads only fences")
    }

    fn check_fence(&self, _: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let (answer, answered) = oneshot::channel();
        let asks = self.0.clone();
        Box::pin(async move {
            asks.send(answer).await.expect("the test should be receiving fence checks");
            answered.await.expect("the test should respond to the fence check")
        })
    }

    fn fence(&self, _: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        unreachable!("the fence task never stores a fence")
    }

    fn compare_and_set(
        &self,
        _: Table,
        _: (Bytes, Bytes),
        _: Option<Bytes>,
        _: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        unreachable!("the fence task never uses compare-and-set")
    }
}

type PendingChecks = mpsc::Receiver<oneshot::Sender<Result<FenceState, ReadError>>>;

/// The next fence check, if one begins within ten seconds.
async fn next_check(checks: &mut PendingChecks) -> oneshot::Sender<Result<FenceState, ReadError>> {
    let check = tokio::time::timeout(Duration::from_secs(10), checks.recv()).await;
    check.expect("a fence check should begin").expect("the fence task should be running")
}

fn fence_checks(in_flight: usize) -> (FenceChecks, PendingChecks) {
    let (asks, mut checks) = mpsc::channel(8);
    let runtime: Arc<dyn Runtime> = SystemRuntime::start();
    let fence_checks =
        FenceChecks::start(&runtime, Arc::new(ManualStore(asks)), FENCE_KEY, pace(in_flight, 0));
    // `start` sends one fence check to detect whether the store responds synchronously. Discard it.
    drop(checks.try_recv());
    (fence_checks, checks)
}

#[tokio::test]
async fn a_waiter_is_not_released_by_a_check_that_was_already_sent() {
    let (fence_checks, mut checks) = fence_checks(1);
    assert_eq!(fence_checks.check_now(), None, "this store does not respond synchronously");
    let early = fence_checks.wait_for_clean(fence_checks.request());
    let first = next_check(&mut checks).await;
    let mut late = Box::pin(fence_checks.wait_for_clean(fence_checks.request()));
    let mut later = Box::pin(fence_checks.wait_for_clean(fence_checks.request()));
    first.send(Ok(FenceState::Clean)).unwrap();
    early.await;
    let second = next_check(&mut checks).await;
    assert!((&mut late).now_or_never().is_none(), "the first check was sent before this request");
    second.send(Ok(FenceState::Clean)).unwrap();
    late.await;
    assert!((&mut later).now_or_never().is_some(), "one check satisfies all earlier requests");
    tokio::task::yield_now().await;
    assert!(checks.try_recv().is_err(), "no third check is needed");
}

#[tokio::test]
async fn a_failed_check_releases_no_waiter_and_is_retried() {
    let (fence_checks, mut checks) = fence_checks(1);
    let mut served = Box::pin(fence_checks.wait_for_clean(fence_checks.request()));
    next_check(&mut checks).await.send(Err(ReadError("lost".into()))).unwrap();
    let again = next_check(&mut checks).await;
    assert!((&mut served).now_or_never().is_none());
    again.send(Ok(FenceState::Clean)).unwrap();
    served.await;
}

#[tokio::test]
async fn a_fence_notifies_all_workers_and_releases_no_waiter() {
    let (fence_checks, mut checks) = fence_checks(2);
    let mut served = Box::pin(fence_checks.wait_for_clean(fence_checks.request()));
    let one = fence_checks.wait_for_fence();
    let other = fence_checks.clone().wait_for_fence();
    next_check(&mut checks).await.send(Ok(FenceState::Fenced)).unwrap();
    one.await;
    other.await;
    assert!((&mut served).now_or_never().is_none(), "a waiter gets no result once the fence is found");
    let _ = fence_checks.request();
    tokio::task::yield_now().await;
    assert!(checks.try_recv().is_err(), "no further check is sent");
}
