//! Fence checks (rule 10). One check covers all writes of this incarnation, in all shards, that were known to
//! be stored before it was sent. Workers request checks, and one task batches them, limits how many are in
//! flight, and retries errors.
//!
//! If the store responds synchronously, as the embedded one does, a worker checks directly and skips the
//! task.

mod order;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::SeqCst;
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::stream::{FuturesUnordered, StreamExt};
use holdfast_runtime::{Runtime, mpsc, watch};
use holdfast_store::rows::{BoxFuture, FenceKey, FenceState, ReadError, Rows};
pub use order::CheckPace;

use self::order::{CheckSchedule, NextAction};

/// A handle to one incarnation's fence checks, shared by its workers.
#[derive(Clone)]
pub struct FenceChecks {
    rows: Arc<dyn Rows>,
    fence_key: FenceKey,
    /// Whether the store completes a fence check synchronously.
    is_synchronous: bool,
    numbers: Arc<CheckNumbers>,
    wake: mpsc::Sender<()>,
    highest_clean: watch::Receiver<u64>,
    fenced: Arc<watch::Sender<bool>>,
}

/// Check numbers that the workers and the task share without locking.
#[derive(Debug, Default)]
struct CheckNumbers {
    /// The number of the latest check. It is raised before that check is sent.
    last_begun: AtomicU64,
    highest_needed: AtomicU64,
}

/// A check in flight. It yields its number, start time and result.
type CheckInFlight = BoxFuture<(u64, u64, Result<FenceState, ReadError>)>;

struct FenceTask {
    runtime: Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    fence_key: FenceKey,
    schedule: CheckSchedule,
    numbers: Arc<CheckNumbers>,
    wake: mpsc::Receiver<()>,
    highest_clean: watch::Sender<u64>,
    fenced: Arc<watch::Sender<bool>>,
    in_flight: FuturesUnordered<CheckInFlight>,
    sleep: Option<(u64, BoxFuture<()>)>,
}

impl FenceChecks {
    /// Starts the task for the incarnation `fence_key`.
    #[must_use]
    pub fn start(
        runtime: &Arc<dyn Runtime>,
        rows: Arc<dyn Rows>,
        fence_key: FenceKey,
        pace: CheckPace,
    ) -> Self {
        let is_synchronous = matches!(rows.check_fence(fence_key).now_or_never(), Some(Ok(_)));
        let (highest_clean, cleaned) = watch::channel(0);
        let (wake, woken) = mpsc::channel(1);
        let fenced = Arc::new(watch::channel(false).0);
        let numbers = Arc::<CheckNumbers>::default();
        let task = FenceTask {
            runtime: runtime.clone(),
            rows: rows.clone(),
            fence_key,
            schedule: CheckSchedule::new(pace),
            numbers: numbers.clone(),
            wake: woken,
            highest_clean,
            fenced: fenced.clone(),
            in_flight: FuturesUnordered::new(),
            sleep: None,
        };
        runtime.spawn(Box::pin(task.run()));
        Self { rows, fence_key, is_synchronous, numbers, wake, highest_clean: cleaned, fenced }
    }

    /// Checks the fence synchronously, or returns `None` if the store cannot do that.
    #[must_use]
    pub fn check_now(&self) -> Option<FenceState> {
        if !self.is_synchronous {
            return None;
        }
        let check = self.rows.check_fence(self.fence_key).now_or_never()?.ok()?;
        holdfast_metrics::shard().fence_checks.inc();
        if check == FenceState::Fenced {
            self.fenced.send_replace(true);
        }
        Some(check)
    }

    /// Requests a check that begins after this call. Returns the lowest check number that qualifies.
    #[must_use]
    pub fn request(&self) -> u64 {
        // Check n is sent only after `last_begun` is set to n. Any check with a number above the value read
        // here is therefore sent after this read.
        let needed_check = CheckSchedule::needed_after(self.numbers.last_begun.load(SeqCst));
        self.numbers.highest_needed.fetch_max(needed_check, SeqCst);
        // If the channel is full, a wake-up is already pending, and the task reads `highest_needed` after
        // receiving it.
        let _ = self.wake.try_send(());
        needed_check
    }

    /// Waits for a clean check numbered `needed_check` or higher, and returns the highest clean number. Never
    /// completes if the fence is found first.
    pub fn wait_for_clean(&self, needed_check: u64) -> impl Future<Output = u64> + Send + 'static {
        let mut clean = self.highest_clean.clone();
        async move {
            let served = clean.wait_for(|clean| *clean >= needed_check).await.map(|clean| *clean);
            match served {
                Ok(clean) => clean,
                Err(_) => std::future::pending().await,
            }
        }
    }

    /// Completes after a clean fence check that begins now. Never completes if the incarnation is fenced.
    pub fn confirm(&self) -> BoxFuture<()> {
        if self.check_now() == Some(FenceState::Clean) {
            return Box::pin(std::future::ready(()));
        }
        Box::pin(self.wait_for_clean(self.request()).map(drop))
    }

    /// Signals the end of the incarnation, as if its fence had been found.
    pub fn end_incarnation(&self) {
        self.fenced.send_replace(true);
    }

    /// Waits until the fence is found or `end_incarnation` is called. All workers must then stop (rule 11).
    pub fn wait_for_fence(&self) -> impl Future<Output = ()> + Send + 'static {
        let mut fenced = self.fenced.subscribe();
        async move {
            // If all senders are dropped, no fence can be reported any more.
            let gone = fenced.wait_for(|fenced| *fenced).await.is_err();
            if gone {
                std::future::pending::<()>().await;
            }
        }
    }
}

/// What woke the task.
enum Event {
    Requested,
    Completed(u64, u64, Result<FenceState, ReadError>),
    TimerFired,
    HandlesDropped,
}

impl FenceTask {
    async fn run(mut self) {
        loop {
            self.schedule.request(self.numbers.highest_needed.load(SeqCst));
            self.send_due_checks();
            match self.next_event().await {
                Event::Requested | Event::TimerFired => {}
                Event::Completed(number, started_ns, result) => {
                    if self.record_result(number, started_ns, result) == FenceState::Fenced {
                        tracing::error!("fence found: this node was evicted and stops serving its shards");
                        self.fenced.send_replace(true);
                        return;
                    }
                }
                Event::HandlesDropped => return,
            }
        }
    }

    /// Sends the checks that are due, and sets a timer for the next.
    fn send_due_checks(&mut self) {
        loop {
            let now = self.runtime.monotonic_nanos();
            match self.schedule.next_action(now) {
                NextAction::Begin(number) => {
                    self.numbers.last_begun.store(self.schedule.last_begun(), SeqCst);
                    let check = self.rows.check_fence(self.fence_key);
                    self.in_flight.push(Box::pin(async move { (number, now, check.await) }));
                }
                NextAction::WaitUntil(at) if self.sleep.as_ref().is_some_and(|(until, _)| *until == at) => {
                    return;
                }
                NextAction::WaitUntil(at) => {
                    let sleep = self.runtime.sleep(Duration::from_nanos(at.saturating_sub(now)));
                    self.sleep = Some((at, sleep));
                    return;
                }
                NextAction::Idle => {
                    self.sleep = None;
                    return;
                }
            }
        }
    }

    fn next_event(&mut self) -> impl Future<Output = Event> + '_ {
        std::future::poll_fn(|cx: &mut Context<'_>| {
            if let Poll::Ready(Some((number, started_ns, result))) = self.in_flight.poll_next_unpin(cx) {
                return Poll::Ready(Event::Completed(number, started_ns, result));
            }
            match self.wake.poll_recv(cx) {
                Poll::Ready(Some(())) => return Poll::Ready(Event::Requested),
                Poll::Ready(None) => return Poll::Ready(Event::HandlesDropped),
                Poll::Pending => {}
            }
            match self.sleep.as_mut().map(|(_, sleep)| sleep.as_mut().poll(cx)) {
                Some(Poll::Ready(())) => {
                    self.sleep = None;
                    Poll::Ready(Event::TimerFired)
                }
                _ => Poll::Pending,
            }
        })
    }

    /// Records a check's result. A failed check satisfies no request and is retried. In that case, this
    /// function returns `Clean` only to keep the task running.
    fn record_result(
        &mut self,
        number: u64,
        started_ns: u64,
        result: Result<FenceState, ReadError>,
    ) -> FenceState {
        let now = self.runtime.monotonic_nanos();
        let took = now.saturating_sub(started_ns);
        let metrics = holdfast_metrics::shard();
        metrics.fence_checks.inc();
        match result {
            Ok(FenceState::Fenced) => return FenceState::Fenced,
            Ok(FenceState::Clean) => {
                metrics.fence_check_seconds.observe(Duration::from_nanos(took).as_secs_f64());
                self.schedule.record_clean(number, took);
                self.highest_clean.send_replace(self.schedule.highest_clean());
            }
            Err(error) => {
                tracing::debug!(error = %error, "fence check failed; retrying");
                metrics.fence_checks_failed.inc();
                self.schedule.record_failure(number, now);
            }
        }
        FenceState::Clean
    }
}
