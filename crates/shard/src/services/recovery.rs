//! Limits the concurrency of background reads after a takeover, so that client requests are served first.
//! There are few permits while the node or its store is busy. There are more while no requests arrive, or
//! while additional reads do not raise the latency, as with a distant store. A large takeover gets many
//! permits, because its timers wait for these reads, and the store combines concurrent reads into cheaper
//! requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use futures_util::future::OptionFuture;
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// The maximum number of journals that a node holds in memory at once for wake-ups. A limit is needed because
/// all retries are overdue at the same time after downtime.
pub const WOKEN_AT_ONCE: usize = 256;

/// Milliseconds from the start of a failover in which only journals with waiting requests are read.
const SENDERS_FIRST: u64 = 60;

/// A takeover counts as large once this many listed journals are unread, and stays so until all are read.
const LARGE_FROM: usize = 256;

/// The fewest permits in a large takeover. More would delay senders, and gain little for timers.
const LARGE_PERMITS: usize = 12;

/// Milliseconds after [`SENDERS_FIRST`] before a large takeover gets [`LARGE_PERMITS`]. Until then, the node
/// is still closing the failed node's streams.
const LARGE_AFTER: u64 = 250;

/// The number of sequential store reads needed to open a journal. Reading a list takes one.
const READS_PER_JOURNAL: u64 = 3;

/// The fewest permits in a cluster that spans sites, where a read mostly waits for the network. With only two
/// permits, reading the lists of 43 shards takes over 20 round trips.
const FEWEST_ACROSS_SITES: usize = 16;

/// A node's recovery permits, shared by all its shards.
pub struct RecoveryQueue {
    gate: Arc<Semaphore>,
    marks: Arc<Semaphore>,
    repeats: Arc<Semaphore>,
    woken: Arc<Semaphore>,
    width: Mutex<RecoveryWidth>,
    unread: Arc<AtomicUsize>,
    /// The monotonic time until which a recent request keeps the number of permits low.
    few_until: AtomicU64,
    /// Until when no permit is given out, by the monotonic clock.
    deferred_until: AtomicU64,
    runtime: Arc<dyn Runtime>,
}

/// Permission for one background read. Dropping it releases the permit.
#[derive(Debug)]
pub struct RecoveryPermit(OwnedSemaphorePermit);

/// Counts a journal in the `recovering` gauge until it is dropped.
#[derive(Debug)]
pub struct PendingRecovery(Arc<AtomicUsize>);

impl Drop for PendingRecovery {
    fn drop(&mut self) {
        holdfast_metrics::shard().recovering.dec();
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl RecoveryQueue {
    /// Creates a queue with the minimum number of permits.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        let width = RecoveryWidth::new(runtime.processors());
        let gate = Arc::new(Semaphore::new(width.now));
        let marks = Arc::new(Semaphore::new(limits::MARKS_AT_ONCE));
        let repeats = Arc::new(Semaphore::new(limits::READ_AGAIN_AT_ONCE));
        let woken = Arc::new(Semaphore::new(WOKEN_AT_ONCE));
        publish_permits(width.now);
        let width = Mutex::new(width);
        let few_until = AtomicU64::new(0);
        let deferred_until = AtomicU64::new(0);
        let unread = Arc::default();
        Arc::new(Self { gate, marks, repeats, woken, width, unread, few_until, deferred_until, runtime })
    }

    /// Raises the minimum number of permits, for a cluster that spans sites.
    pub(crate) fn widen_for_sites(&self) {
        let mut width = self.width.lock();
        width.fewest = width.fewest.max(FEWEST_ACROSS_SITES);
        width.now = width.now.max(width.fewest);
    }

    /// Records a request. This temporarily limits the permits, so that background reads do not delay
    /// requests.
    pub fn asked(&self) {
        let nanos = limits::ASKED_WITHIN * 1_000_000;
        self.few_until.store(self.runtime.monotonic() + nanos, Ordering::Relaxed);
    }

    fn is_asked(&self) -> bool {
        self.runtime.monotonic() < self.few_until.load(Ordering::Relaxed)
    }

    /// Called when a failover begins. On a node with traffic, delays background reads so that the requests
    /// that waited for the failover go first.
    pub fn defer(&self) {
        if self.is_asked() {
            self.deferred_until
                .store(self.runtime.monotonic() + SENDERS_FIRST * 1_000_000, Ordering::Relaxed);
        }
    }

    fn deferral(&self) -> OptionFuture<BoxFuture<()>> {
        let left = self.deferred_until.load(Ordering::Relaxed).saturating_sub(self.runtime.monotonic());
        (left > 0).then(|| self.runtime.sleep(Duration::from_nanos(left))).into()
    }

    /// Waits for a permit.
    pub fn next(&self) -> impl Future<Output = Option<RecoveryPermit>> + Send + 'static {
        self.fit(&mut self.width.lock());
        let gate = self.gate.clone();
        let deferral = self.deferral();
        async move {
            deferral.await;
            gate.acquire_owned().await.ok().map(RecoveryPermit)
        }
    }

    /// Waits for a permit to read a list's mark (its start position). There are many such permits, because
    /// concurrent reads of marks cost the store little more than a single one.
    pub async fn next_mark(&self) -> Option<OwnedSemaphorePermit> {
        self.deferral().await;
        self.marks.clone().acquire_owned().await.ok()
    }

    /// Waits until a journal whose wake-up has fired may be loaded.
    pub async fn next_woken(&self) -> Option<OwnedSemaphorePermit> {
        self.woken.clone().acquire_owned().await.ok()
    }

    /// Waits for a permit to retry a failed journal read. Without this limit, an overloaded store would
    /// receive all retries at once, and they would time out again.
    pub async fn again(&self) -> Option<OwnedSemaphorePermit> {
        self.runtime.sleep(Duration::from_millis(limits::REWRITE_AFTER)).await;
        self.repeats.clone().acquire_owned().await.ok()
    }

    /// Counts a journal as awaiting recovery until the returned guard is dropped.
    pub fn expect(&self) -> PendingRecovery {
        holdfast_metrics::shard().recovering.inc();
        self.unread.fetch_add(1, Ordering::Relaxed);
        PendingRecovery(self.unread.clone())
    }

    /// Opens a journal under a permit, and adapts the number of permits to the latency. A slow read also
    /// delays senders, so on a node with traffic the permit is then withheld for as long as the read took, up
    /// to a limit.
    pub async fn open<T>(self: &Arc<Self>, turn: RecoveryPermit, journal: impl Future<Output = T>) -> T {
        let began = self.runtime.monotonic();
        let opened = journal.await;
        let nanos = self.runtime.monotonic().saturating_sub(began);
        let queue = self.clone();
        let is_quick = self.width.lock().is_quick(nanos);
        self.after_rest(nanos, is_quick, move || queue.ended(turn, nanos));
        opened
    }

    /// Reads a shard's list under a permit, which is withheld after a slow read as in [`Self::open`].
    pub async fn list<T>(&self, permit: Option<RecoveryPermit>, list: impl Future<Output = T>) -> T {
        let began = self.runtime.monotonic();
        let read = list.await;
        let nanos = self.runtime.monotonic().saturating_sub(began);
        let is_quick = self.width.lock().is_quick(nanos.saturating_mul(READS_PER_JOURNAL));
        self.after_rest(nanos, is_quick, move || drop(permit));
        read
    }

    fn after_rest(&self, nanos: u64, is_quick: bool, release: impl FnOnce() + Send + 'static) {
        if is_quick || !self.is_asked() || self.width.lock().is_large {
            return release();
        }
        let rest = Duration::from_nanos(nanos).min(Duration::from_millis(limits::RECOVERY_PAUSE_MAX));
        let rested = self.runtime.sleep(rest);
        self.runtime.spawn(Box::pin(async move {
            rested.await;
            release();
        }));
    }

    fn ended(&self, turn: RecoveryPermit, nanos: u64) {
        let mut width = self.width.lock();
        width.learn(nanos, self.gate.available_permits() == 0);
        if width.wanted(self.is_asked()) < width.given {
            turn.0.forget();
            width.given -= 1;
        }
        self.fit(&mut width);
    }

    /// Adjusts the number of permits to the target. Only free permits can be removed.
    fn fit(&self, width: &mut RecoveryWidth) {
        let unread = self.unread.load(Ordering::Relaxed);
        let widens_at = self.deferred_until.load(Ordering::Relaxed) + LARGE_AFTER * 1_000_000;
        let least = if width.is_large { 1 } else { LARGE_FROM };
        width.is_large = unread >= least && self.runtime.monotonic() >= widens_at;
        let wanted = width.wanted(self.is_asked());
        if wanted > width.given {
            self.gate.add_permits(wanted - width.given);
            width.given = wanted;
        } else {
            width.given -= self.gate.forget_permits(width.given - wanted);
        }
        publish_permits(width.given);
    }
}

fn publish_permits(turns: usize) {
    holdfast_metrics::shard().recovery_turns.set(i64::try_from(turns).unwrap_or(i64::MAX));
}

/// The adaptive concurrency limit.
struct RecoveryWidth {
    /// The number of existing permits, free or taken.
    given: usize,
    /// The limit derived from recent latencies.
    now: usize,
    fewest: usize,
    /// The latency of the fastest journal read, in nanoseconds. It is the baseline without contention.
    quickest: u64,
    /// Consecutive fast reads since the last change. An increase requires several, because other work also
    /// needs the CPU and the store.
    earned: u32,
    /// Whether a large takeover is in progress.
    is_large: bool,
}

impl RecoveryWidth {
    fn new(processors: usize) -> Self {
        let (least, most) = limits::RECOVERIES_IN_ALL.into_inner();
        let fewest = processors.saturating_mul(limits::RECOVERIES).clamp(least, most);
        Self { given: fewest, now: fewest, fewest, quickest: u64::MAX, earned: 0, is_large: false }
    }

    /// The target number of permits. `is_asked` is true if the node has recently received a request.
    fn wanted(&self, is_asked: bool) -> usize {
        match (self.is_large, is_asked) {
            (true, true) => self.now.max(LARGE_PERMITS),
            (false, true) => self.now,
            (_, false) => self.now.max(limits::RECOVERIES_UNASKED),
        }
    }

    /// Whether a latency of `nanos` is close to the baseline.
    fn is_quick(&self, nanos: u64) -> bool {
        nanos / limits::RECOVERY_SLOWED < self.quickest
    }

    /// Adapts the limit to a journal read that took `nanos`. `in_use` is true if all permits were taken.
    fn learn(&mut self, nanos: u64, in_use: bool) {
        self.quickest = self.quickest.min(nanos.max(1));
        let is_quick = self.is_quick(nanos);
        self.earned = if in_use && is_quick { self.earned + 1 } else { 0 };
        self.now = match (in_use, is_quick) {
            (false, _) => self.fewest,
            (true, true) if self.earned < limits::RECOVERY_EARNED => self.now,
            (true, true) => (self.now + 1).min(*limits::RECOVERIES_IN_ALL.end()),
            (true, false) => (self.now - 1).max(self.fewest),
        };
        self.earned %= limits::RECOVERY_EARNED;
    }
}

#[cfg(test)]
mod tests {
    use std::cmp::Reverse;
    use std::collections::BinaryHeap;

    use super::*;

    /// Simulates opening journals. `takes` maps the number of concurrent reads to a latency in nanoseconds.
    /// Returns the total time and the final number of permits.
    fn opened(journals: usize, takes: impl Fn(u64) -> u64) -> (u64, usize) {
        let mut width = RecoveryWidth::new(2);
        let mut waiting = journals;
        let mut now = 0;
        let mut under_way = BinaryHeap::new();
        let mut last = width.now;
        loop {
            while waiting > 0 && under_way.len() < width.now {
                waiting -= 1;
                let took = takes(under_way.len() as u64 + 1);
                under_way.push(Reverse((now + took, took)));
            }
            let Some(Reverse((ended, took))) = under_way.pop() else { return (now, last) };
            now = ended;
            if waiting > 0 {
                width.learn(took, true);
                last = width.now;
            }
        }
    }

    #[test]
    fn thousands_of_journals_open_in_a_second_despite_store_latency() {
        let (nanos, turns) = opened(2_000, |_| 15_000_000);
        assert!(nanos < 1_000_000_000, "it took {nanos} ns with {turns} turns at last");
    }

    #[test]
    fn there_are_few_permits_while_reads_slow_each_other_down() {
        let (_, turns) = opened(2_000, |at_once| at_once * 2_000_000);
        assert_eq!(turns, RecoveryWidth::new(2).fewest);
    }

    #[test]
    fn a_permit_rests_after_a_slow_read_but_only_while_there_are_senders() {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let queue = RecoveryQueue::new(holdfast_runtime::SystemRuntime::start());
            // Every read is slower than this.
            queue.width.lock().quickest = 0;
            queue.list(queue.next().await, async {}).await;
            assert_eq!(queue.gate.available_permits(), limits::RECOVERIES_UNASKED);
            queue.few_until.store(u64::MAX, Ordering::Relaxed);
            let fewest = queue.width.lock().fewest;
            queue.list(queue.next().await, async {}).await;
            assert_eq!(queue.gate.available_permits(), fewest - 1);
            queue.open(queue.next().await.unwrap(), async {}).await;
            assert_eq!(queue.gate.available_permits(), fewest - 2);
            while queue.gate.available_permits() < fewest {
                tokio::task::yield_now().await;
            }
        });
    }

    #[test]
    fn a_failover_defers_recovery_only_while_there_are_senders() {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let queue = RecoveryQueue::new(holdfast_runtime::SystemRuntime::start());
            queue.defer();
            assert_eq!(queue.deferred_until.load(Ordering::Relaxed), 0);
            queue.few_until.store(u64::MAX, Ordering::Relaxed);
            let began = queue.runtime.monotonic();
            queue.defer();
            assert!(queue.next().await.is_some());
            assert!(queue.runtime.monotonic() - began >= SENDERS_FIRST * 1_000_000);
        });
    }

    #[test]
    fn there_are_many_permits_until_a_client_request_arrives() {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let turns = RecoveryQueue::new(holdfast_runtime::SystemRuntime::start());
            let turn = turns.next().await.unwrap();
            assert_eq!(turns.gate.available_permits(), limits::RECOVERIES_UNASKED - 1);
            turns.asked();
            assert!(turns.few_until.load(Ordering::Relaxed) > 0, "there are few for a while");
            turns.few_until.store(u64::MAX, Ordering::Relaxed);
            turns.open(turn, async {}).await;
            let fewest = turns.width.lock().fewest;
            assert_eq!(turns.gate.available_permits(), fewest);
            turns.few_until.store(0, Ordering::Relaxed);
            drop(turns.next());
            assert_eq!(turns.gate.available_permits(), limits::RECOVERIES_UNASKED);
            turns.asked();
            drop(turns.next());
            assert_eq!(turns.gate.available_permits(), fewest, "from the first on");
        });
    }

    #[tokio::test(start_paused = true)]
    async fn a_large_takeover_has_many_permits_after_the_first_senders_and_until_its_end() {
        let queue =
            RecoveryQueue::new(holdfast_runtime::paused::Clock::starting(holdfast_base::types::Time(1_000)));
        let permits = || {
            drop(queue.next());
            queue.gate.available_permits()
        };
        queue.few_until.store(u64::MAX, Ordering::Relaxed);
        let few = permits();
        queue.defer();
        let mut unread: Vec<_> = (0..LARGE_FROM).map(|_| queue.expect()).collect();
        assert_eq!(permits(), few);
        queue.runtime.sleep(Duration::from_millis(SENDERS_FIRST + LARGE_AFTER)).await;
        for (left, expected) in [(LARGE_FROM, LARGE_PERMITS), (1, LARGE_PERMITS), (0, few)] {
            unread.truncate(left);
            assert_eq!(permits(), expected, "with {} unread", unread.len());
        }
    }

    #[test]
    fn the_permits_shrink_again_when_no_read_is_waiting() {
        let mut width = RecoveryWidth::new(2);
        (0..5 * limits::RECOVERY_EARNED).for_each(|_| width.learn(5, true));
        assert_eq!(width.now, width.fewest + 5);
        width.learn(5, false);
        assert_eq!(width.now, width.fewest);
    }
}
