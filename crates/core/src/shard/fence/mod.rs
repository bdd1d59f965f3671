//! Protocol rule 10: one fence check serves all events of this incarnation, in all shards, whose storing was known before it was
//! sent. Workers say what they need; one task looks for all of them, at most a few fence checks in flight, and starts over after
//! an error. Never publishes anything and never answers a sender.
//!
//! A store that answers a look at once (the embedded one) is asked by the worker itself, and nobody waits for a task.

mod order;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};
use std::task::{Context, Poll};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::stream::{FuturesUnordered, StreamExt};

pub use order::CheckPace;

use self::order::{CheckOrder, Next};
use crate::runtime::{Runtime, mpsc, watch};
use crate::store::rows::{FenceKey, FenceState, Pending, ReadError, Rows};

/// The fence checks of one incarnation, for all its workers.
#[derive(Clone)]
pub struct FenceChecks {
    rows: Arc<dyn Rows>,
    of: FenceKey,
    /// Whether the store answers a fence check while it is asked.
    at_once: bool,
    numbers: Arc<Numbers>,
    bell: mpsc::Sender<()>,
    clean: watch::Receiver<u64>,
    fenced: Arc<watch::Sender<bool>>,
}

/// What workers and the fence task tell each other without waiting.
#[derive(Debug, Default)]
struct Numbers {
    /// The last fence check that has begun; raised before that fence check is sent.
    begun: AtomicU64,
    /// The highest number that any worker needs.
    wanted: AtomicU64,
}

/// A fence check under way, with its number and when it began.
type Flight = Pending<(u64, u64, Result<FenceState, ReadError>)>;

/// The task that fence checks.
struct FenceTask {
    runtime: Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    of: FenceKey,
    order: CheckOrder,
    numbers: Arc<Numbers>,
    bell: mpsc::Receiver<()>,
    clean: watch::Sender<u64>,
    fenced: Arc<watch::Sender<bool>>,
    flights: FuturesUnordered<Flight>,
    sleep: Option<(u64, Pending<()>)>,
}

impl FenceChecks {
    /// Starts to look for an incarnation.
    #[must_use]
    pub fn start(runtime: &Arc<dyn Runtime>, rows: Arc<dyn Rows>, of: FenceKey, pace: CheckPace) -> Self {
        let at_once = matches!(rows.check_fence(of).now_or_never(), Some(Ok(_)));
        let (clean, cleaned) = watch::channel(0);
        let (bell, rung) = mpsc::channel(1);
        let fenced = Arc::new(watch::channel(false).0);
        let numbers = Arc::<Numbers>::default();
        let looker = FenceTask {
            runtime: runtime.clone(),
            rows: rows.clone(),
            of,
            order: CheckOrder::new(pace),
            numbers: numbers.clone(),
            bell: rung,
            clean,
            fenced: fenced.clone(),
            flights: FuturesUnordered::new(),
            sleep: None,
        };
        runtime.spawn(Box::pin(looker.run()));
        Self { rows, of, at_once, numbers, bell, clean: cleaned, fenced }
    }

    /// A fence check that begins and ends now, if the store can do that.
    #[must_use]
    pub fn now(&self) -> Option<FenceState> {
        if !self.at_once {
            return None;
        }
        let look = self.rows.check_fence(self.of).now_or_never()?.ok()?;
        crate::metrics::shard().looks.inc();
        if look == FenceState::Fenced {
            self.fenced.send_replace(true);
        }
        Some(look)
    }

    /// Asks for a fence check that begins after now; the number that it has at least.
    #[must_use]
    pub fn request(&self) -> u64 {
        // Check n is sent after `begun` became n. So a fence check above the number that is read here is sent after this read.
        let need = CheckOrder::need(self.numbers.begun.load(SeqCst));
        self.numbers.wanted.fetch_max(need, SeqCst);
        // A bell that is full rings already, and what is wanted is read after it was heard.
        let _ = self.bell.try_send(());
        need
    }

    /// Waits until a need is served; gives the highest number that is. Never ends when the incarnation is fenced.
    pub fn answered(&self, need: u64) -> impl Future<Output = u64> + Send + 'static {
        let mut clean = self.clean.clone();
        async move {
            let served = clean.wait_for(|clean| *clean >= need).await.map(|clean| *clean);
            match served {
                Ok(clean) => clean,
                Err(_) => std::future::pending().await,
            }
        }
    }

    /// Completes after a clean fence check that begins now, and never if the incarnation is fenced.
    pub fn confirm(&self) -> Pending<()> {
        if self.now() == Some(FenceState::Clean) {
            return Box::pin(std::future::ready(()));
        }
        Box::pin(self.answered(self.request()).map(drop))
    }

    /// Ends the incarnation: whoever waits for a fence check waits in vain, as when its fence was found.
    pub fn end(&self) {
        self.fenced.send_replace(true);
    }

    /// Waits until somebody finds that the incarnation is fenced: then everything of it ends.
    pub fn fenced(&self) -> impl Future<Output = ()> + Send + 'static {
        let mut fenced = self.fenced.subscribe();
        async move {
            // Without anybody left who could find a fence there is nothing left to end.
            let gone = fenced.wait_for(|fenced| *fenced).await.is_err();
            if gone {
                std::future::pending::<()>().await;
            }
        }
    }
}

/// What the fence task waited for.
enum Heard {
    Bell,
    Answer(u64, u64, Result<FenceState, ReadError>),
    Time,
    /// Nobody is left who could need a fence check.
    Silence,
}

impl FenceTask {
    async fn run(mut self) {
        loop {
            self.order.want(self.numbers.wanted.load(SeqCst));
            self.begin();
            match self.heard().await {
                Heard::Bell | Heard::Time => {}
                Heard::Answer(number, began, answer) => {
                    if self.answered(number, began, answer) == FenceState::Fenced {
                        tracing::error!("fence found: this node was evicted and stops serving its shards");
                        self.fenced.send_replace(true);
                        return;
                    }
                }
                Heard::Silence => return,
            }
        }
    }

    /// Begins every fence check that may begin now.
    fn begin(&mut self) {
        loop {
            let now = self.runtime.monotonic();
            match self.order.next(now) {
                Next::Begin(number) => {
                    self.numbers.begun.store(self.order.begun(), SeqCst);
                    let look = self.rows.check_fence(self.of);
                    self.flights.push(Box::pin(async move { (number, now, look.await) }));
                }
                Next::Wait(at) if self.sleep.as_ref().is_some_and(|(until, _)| *until == at) => return,
                Next::Wait(at) => {
                    let sleep = self.runtime.sleep(Duration::from_nanos(at.saturating_sub(now)));
                    self.sleep = Some((at, sleep));
                    return;
                }
                Next::Rest => {
                    self.sleep = None;
                    return;
                }
            }
        }
    }

    fn heard(&mut self) -> impl Future<Output = Heard> + '_ {
        std::future::poll_fn(|cx: &mut Context<'_>| {
            if let Poll::Ready(Some((number, began, answer))) = self.flights.poll_next_unpin(cx) {
                return Poll::Ready(Heard::Answer(number, began, answer));
            }
            match self.bell.poll_recv(cx) {
                Poll::Ready(Some(())) => return Poll::Ready(Heard::Bell),
                Poll::Ready(None) => return Poll::Ready(Heard::Silence),
                Poll::Pending => {}
            }
            match self.sleep.as_mut().map(|(_, sleep)| sleep.as_mut().poll(cx)) {
                Some(Poll::Ready(())) => {
                    self.sleep = None;
                    Poll::Ready(Heard::Time)
                }
                _ => Poll::Pending,
            }
        })
    }

    /// An error is no answer; whoever it was for gets another fence check.
    fn answered(&mut self, number: u64, began: u64, answer: Result<FenceState, ReadError>) -> FenceState {
        let now = self.runtime.monotonic();
        let took = now.saturating_sub(began);
        let metrics = crate::metrics::shard();
        metrics.looks.inc();
        match answer {
            Ok(FenceState::Fenced) => return FenceState::Fenced,
            Ok(FenceState::Clean) => {
                metrics.look_seconds.observe(Duration::from_nanos(took).as_secs_f64());
                self.order.was_clean(number, took);
                self.clean.send_replace(self.order.clean());
            }
            Err(error) => {
                tracing::debug!(error = %error, "fence check failed; retrying");
                metrics.looks_failed.inc();
                self.order.gave_no_answer(number, now);
            }
        }
        FenceState::Clean
    }
}
