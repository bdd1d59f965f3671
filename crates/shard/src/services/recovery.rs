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
pub const WOKEN_JOURNALS_MAX: usize = 256;

/// Milliseconds from the start of a failover in which only journals with waiting requests are read.
const REQUESTS_FIRST_MS: u64 = 60;

/// A takeover counts as large once this many listed journals are unread, and stays so until all are read.
const LARGE_TAKEOVER_JOURNALS: usize = 256;

/// The fewest permits in a large takeover. More would delay senders, and gain little for timers.
const LARGE_TAKEOVER_PERMITS: usize = 12;

/// Milliseconds after [`REQUESTS_FIRST_MS`] before a large takeover gets [`LARGE_TAKEOVER_PERMITS`]. Until then, the node
/// is still closing the failed node's streams.
const LARGE_TAKEOVER_DELAY_MS: u64 = 250;

/// The number of sequential store reads needed to open a journal. Reading a list takes one.
const READS_PER_JOURNAL: u64 = 3;

/// The fewest permits in a cluster that spans sites, where a read mostly waits for the network. With only two
/// permits, reading the lists of 43 shards takes over 20 round trips.
const MULTI_SITE_PERMITS_MIN: usize = 16;

/// A node's recovery permits, shared by all its shards.
pub struct RecoveryQueue {
    read_permits: Arc<Semaphore>,
    mark_permits: Arc<Semaphore>,
    retry_permits: Arc<Semaphore>,
    wake_up_permits: Arc<Semaphore>,
    concurrency: Mutex<AdaptiveLimit>,
    unread_journals: Arc<AtomicUsize>,
    /// The monotonic time until which a recent request keeps the number of permits low.
    throttled_until: AtomicU64,
    /// Until when no permit is given out, by the monotonic clock.
    deferred_until: AtomicU64,
    runtime: Arc<dyn Runtime>,
}

/// Permission for one background read. Dropping it releases the permit.
#[derive(Debug)]
pub struct RecoveryPermit(OwnedSemaphorePermit);

/// Counts a journal in the `recovering_journals` gauge until it is dropped.
#[derive(Debug)]
pub struct PendingRecovery(Arc<AtomicUsize>);

impl Drop for PendingRecovery {
    fn drop(&mut self) {
        holdfast_metrics::shard().recovering_journals.dec();
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl RecoveryQueue {
    /// Creates a queue with the minimum number of permits.
    #[must_use]
    pub fn new(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        let concurrency = AdaptiveLimit::new(runtime.processors());
        let read_permits = Arc::new(Semaphore::new(concurrency.limit));
        let mark_permits = Arc::new(Semaphore::new(limits::CONCURRENT_MARK_READS));
        let retry_permits = Arc::new(Semaphore::new(limits::CONCURRENT_READ_RETRIES));
        let wake_up_permits = Arc::new(Semaphore::new(WOKEN_JOURNALS_MAX));
        publish_permits(concurrency.limit);
        let concurrency = Mutex::new(concurrency);
        let throttled_until = AtomicU64::new(0);
        let deferred_until = AtomicU64::new(0);
        let unread_journals = Arc::default();
        Arc::new(Self {
            read_permits,
            mark_permits,
            retry_permits,
            wake_up_permits,
            concurrency,
            unread_journals,
            throttled_until,
            deferred_until,
            runtime,
        })
    }

    /// Raises the minimum number of permits, for a cluster that spans sites.
    pub(crate) fn widen_for_sites(&self) {
        let mut concurrency = self.concurrency.lock();
        concurrency.min_permits = concurrency.min_permits.max(MULTI_SITE_PERMITS_MIN);
        concurrency.limit = concurrency.limit.max(concurrency.min_permits);
    }

    /// Records a request. This temporarily limits the permits, so that background reads do not delay
    /// requests.
    pub fn record_request(&self) {
        let nanos = limits::RECENT_REQUEST_WINDOW_MS * 1_000_000;
        self.throttled_until.store(self.runtime.monotonic_nanos() + nanos, Ordering::Relaxed);
    }

    fn has_recent_request(&self) -> bool {
        self.runtime.monotonic_nanos() < self.throttled_until.load(Ordering::Relaxed)
    }

    /// Called when a failover begins. On a node with traffic, delays background reads so that the requests
    /// that waited for the failover go first.
    pub fn defer(&self) {
        if self.has_recent_request() {
            self.deferred_until
                .store(self.runtime.monotonic_nanos() + REQUESTS_FIRST_MS * 1_000_000, Ordering::Relaxed);
        }
    }

    fn deferral(&self) -> OptionFuture<BoxFuture<()>> {
        let left = self.deferred_until.load(Ordering::Relaxed).saturating_sub(self.runtime.monotonic_nanos());
        (left > 0).then(|| self.runtime.sleep(Duration::from_nanos(left))).into()
    }

    /// Waits for a permit.
    pub fn read_permit(&self) -> impl Future<Output = Option<RecoveryPermit>> + Send + 'static {
        self.adjust_permits(&mut self.concurrency.lock());
        let read_permits = self.read_permits.clone();
        let deferral = self.deferral();
        async move {
            deferral.await;
            read_permits.acquire_owned().await.ok().map(RecoveryPermit)
        }
    }

    /// Waits for a permit to read a list's mark (its start position). There are many such permits, because
    /// concurrent reads of marks cost the store little more than a single one.
    pub async fn mark_permit(&self) -> Option<OwnedSemaphorePermit> {
        self.deferral().await;
        self.mark_permits.clone().acquire_owned().await.ok()
    }

    /// Waits until a journal whose wake-up has fired may be loaded.
    pub async fn wake_up_permit(&self) -> Option<OwnedSemaphorePermit> {
        self.wake_up_permits.clone().acquire_owned().await.ok()
    }

    /// Waits for a permit to retry a failed journal read. Without this limit, an overloaded store would
    /// receive all retries at once, and they would time out again.
    pub async fn retry_permit(&self) -> Option<OwnedSemaphorePermit> {
        self.runtime.sleep(Duration::from_millis(limits::WRITE_BACKOFF_MS)).await;
        self.retry_permits.clone().acquire_owned().await.ok()
    }

    /// Counts a journal as awaiting recovery until the returned guard is dropped.
    pub fn count_pending(&self) -> PendingRecovery {
        holdfast_metrics::shard().recovering_journals.inc();
        self.unread_journals.fetch_add(1, Ordering::Relaxed);
        PendingRecovery(self.unread_journals.clone())
    }

    /// Opens a journal under a permit, and adapts the number of permits to the latency. A slow read also
    /// delays senders, so on a node with traffic the permit is then withheld for as long as the read took, up
    /// to a limit.
    pub async fn open_journal<T>(
        self: &Arc<Self>,
        permit: RecoveryPermit,
        journal: impl Future<Output = T>,
    ) -> T {
        let began = self.runtime.monotonic_nanos();
        let opened = journal.await;
        let nanos = self.runtime.monotonic_nanos().saturating_sub(began);
        let queue = self.clone();
        let is_quick = self.concurrency.lock().is_near_baseline(nanos);
        self.release_after_pause(nanos, is_quick, move || queue.on_read_done(permit, nanos));
        opened
    }

    /// Reads a shard's list under a permit, which is withheld after a slow read as in [`Self::open_journal`].
    pub async fn read_list<T>(&self, permit: Option<RecoveryPermit>, list: impl Future<Output = T>) -> T {
        let began = self.runtime.monotonic_nanos();
        let read = list.await;
        let nanos = self.runtime.monotonic_nanos().saturating_sub(began);
        let is_quick = self.concurrency.lock().is_near_baseline(nanos.saturating_mul(READS_PER_JOURNAL));
        self.release_after_pause(nanos, is_quick, move || drop(permit));
        read
    }

    fn release_after_pause(&self, nanos: u64, is_quick: bool, release: impl FnOnce() + Send + 'static) {
        if is_quick || !self.has_recent_request() || self.concurrency.lock().is_large_takeover {
            return release();
        }
        let rest = Duration::from_nanos(nanos).min(Duration::from_millis(limits::RECOVERY_PAUSE_MAX_MS));
        let rested = self.runtime.sleep(rest);
        self.runtime.spawn(Box::pin(async move {
            rested.await;
            release();
        }));
    }

    fn on_read_done(&self, permit: RecoveryPermit, nanos: u64) {
        let mut concurrency = self.concurrency.lock();
        concurrency.record_read(nanos, self.read_permits.available_permits() == 0);
        if concurrency.target_permits(self.has_recent_request()) < concurrency.permits {
            permit.0.forget();
            concurrency.permits -= 1;
        }
        self.adjust_permits(&mut concurrency);
    }

    /// Adjusts the number of permits to the target. Only free permits can be removed.
    fn adjust_permits(&self, concurrency: &mut AdaptiveLimit) {
        let unread = self.unread_journals.load(Ordering::Relaxed);
        let widens_at = self.deferred_until.load(Ordering::Relaxed) + LARGE_TAKEOVER_DELAY_MS * 1_000_000;
        let least = if concurrency.is_large_takeover { 1 } else { LARGE_TAKEOVER_JOURNALS };
        concurrency.is_large_takeover = unread >= least && self.runtime.monotonic_nanos() >= widens_at;
        let wanted = concurrency.target_permits(self.has_recent_request());
        if wanted > concurrency.permits {
            self.read_permits.add_permits(wanted - concurrency.permits);
            concurrency.permits = wanted;
        } else {
            concurrency.permits -= self.read_permits.forget_permits(concurrency.permits - wanted);
        }
        publish_permits(concurrency.permits);
    }
}

fn publish_permits(permits: usize) {
    holdfast_metrics::shard().recovery_concurrency.set(i64::try_from(permits).unwrap_or(i64::MAX));
}

struct AdaptiveLimit {
    /// The number of existing permits, free or taken.
    permits: usize,
    /// The limit derived from recent latencies.
    limit: usize,
    min_permits: usize,
    fastest_read_ns: u64,
    /// Consecutive fast reads since the last change. An increase requires several, because other work also
    /// needs the CPU and the store.
    fast_streak: u32,
    is_large_takeover: bool,
}

impl AdaptiveLimit {
    fn new(processors: usize) -> Self {
        let (least, most) = limits::RECOVERY_READS_PER_NODE.into_inner();
        let min_permits = processors.saturating_mul(limits::RECOVERY_READS_PER_CPU).clamp(least, most);
        Self {
            permits: min_permits,
            limit: min_permits,
            min_permits,
            fastest_read_ns: u64::MAX,
            fast_streak: 0,
            is_large_takeover: false,
        }
    }

    /// The target number of permits. `has_recent_request` is true if the node has recently received a
    /// request.
    fn target_permits(&self, has_recent_request: bool) -> usize {
        match (self.is_large_takeover, has_recent_request) {
            (true, true) => self.limit.max(LARGE_TAKEOVER_PERMITS),
            (false, true) => self.limit,
            (_, false) => self.limit.max(limits::IDLE_RECOVERY_READS_MIN),
        }
    }

    fn is_near_baseline(&self, nanos: u64) -> bool {
        nanos / limits::RECOVERY_SLOW_READ_FACTOR < self.fastest_read_ns
    }

    /// Adapts the limit to a journal read that took `nanos`. `is_saturated` is true if all permits were
    /// taken.
    fn record_read(&mut self, nanos: u64, is_saturated: bool) {
        self.fastest_read_ns = self.fastest_read_ns.min(nanos.max(1));
        let is_quick = self.is_near_baseline(nanos);
        self.fast_streak = if is_saturated && is_quick { self.fast_streak + 1 } else { 0 };
        self.limit = match (is_saturated, is_quick) {
            (false, _) => self.min_permits,
            (true, true) if self.fast_streak < limits::RECOVERY_FAST_READS_PER_STEP => self.limit,
            (true, true) => (self.limit + 1).min(*limits::RECOVERY_READS_PER_NODE.end()),
            (true, false) => (self.limit - 1).max(self.min_permits),
        };
        self.fast_streak %= limits::RECOVERY_FAST_READS_PER_STEP;
    }
}

#[cfg(test)]
mod tests {
    use std::cmp::Reverse;
    use std::collections::BinaryHeap;

    use super::*;

    /// Simulates opening journals. `takes` maps the number of concurrent reads to a latency in nanoseconds.
    /// Returns the total time and the final number of permits.
    fn simulate_recovery(journals: usize, takes: impl Fn(u64) -> u64) -> (u64, usize) {
        let mut concurrency = AdaptiveLimit::new(2);
        let mut waiting = journals;
        let mut now = 0;
        let mut under_way = BinaryHeap::new();
        let mut last = concurrency.limit;
        loop {
            while waiting > 0 && under_way.len() < concurrency.limit {
                waiting -= 1;
                let took = takes(under_way.len() as u64 + 1);
                under_way.push(Reverse((now + took, took)));
            }
            let Some(Reverse((ended, took))) = under_way.pop() else { return (now, last) };
            now = ended;
            if waiting > 0 {
                concurrency.record_read(took, true);
                last = concurrency.limit;
            }
        }
    }

    #[test]
    fn thousands_of_journals_open_in_a_second_despite_store_latency() {
        let (nanos, permits) = simulate_recovery(2_000, |_| 15_000_000);
        assert!(nanos < 1_000_000_000, "it took {nanos} ns with {permits} turns at last");
    }

    #[test]
    fn there_are_few_permits_while_reads_slow_each_other_down() {
        let (_, permits) = simulate_recovery(2_000, |at_once| at_once * 2_000_000);
        assert_eq!(permits, AdaptiveLimit::new(2).min_permits);
    }

    #[test]
    fn a_permit_rests_after_a_slow_read_but_only_while_there_are_senders() {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let queue = RecoveryQueue::new(holdfast_runtime::SystemRuntime::start());
            // Every read is slower than this.
            queue.concurrency.lock().fastest_read_ns = 0;
            queue.read_list(queue.read_permit().await, async {}).await;
            assert_eq!(queue.read_permits.available_permits(), limits::IDLE_RECOVERY_READS_MIN);
            queue.throttled_until.store(u64::MAX, Ordering::Relaxed);
            let min_permits = queue.concurrency.lock().min_permits;
            queue.read_list(queue.read_permit().await, async {}).await;
            assert_eq!(queue.read_permits.available_permits(), min_permits - 1);
            queue.open_journal(queue.read_permit().await.unwrap(), async {}).await;
            assert_eq!(queue.read_permits.available_permits(), min_permits - 2);
            while queue.read_permits.available_permits() < min_permits {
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
            queue.throttled_until.store(u64::MAX, Ordering::Relaxed);
            let began = queue.runtime.monotonic_nanos();
            queue.defer();
            assert!(queue.read_permit().await.is_some());
            assert!(queue.runtime.monotonic_nanos() - began >= REQUESTS_FIRST_MS * 1_000_000);
        });
    }

    #[test]
    fn there_are_many_permits_until_a_client_request_arrives() {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(async {
            let permits = RecoveryQueue::new(holdfast_runtime::SystemRuntime::start());
            let permit = permits.read_permit().await.unwrap();
            assert_eq!(permits.read_permits.available_permits(), limits::IDLE_RECOVERY_READS_MIN - 1);
            permits.record_request();
            assert!(permits.throttled_until.load(Ordering::Relaxed) > 0, "there are few for a while");
            permits.throttled_until.store(u64::MAX, Ordering::Relaxed);
            permits.open_journal(permit, async {}).await;
            let min_permits = permits.concurrency.lock().min_permits;
            assert_eq!(permits.read_permits.available_permits(), min_permits);
            permits.throttled_until.store(0, Ordering::Relaxed);
            drop(permits.read_permit());
            assert_eq!(permits.read_permits.available_permits(), limits::IDLE_RECOVERY_READS_MIN);
            permits.record_request();
            drop(permits.read_permit());
            assert_eq!(permits.read_permits.available_permits(), min_permits, "from the first on");
        });
    }

    #[tokio::test(start_paused = true)]
    async fn a_large_takeover_has_many_permits_after_the_first_senders_and_until_its_end() {
        let queue = RecoveryQueue::new(holdfast_runtime::paused::PausedClock::starting_at(
            holdfast_base::types::Time(1_000),
        ));
        let permits = || {
            drop(queue.read_permit());
            queue.read_permits.available_permits()
        };
        queue.throttled_until.store(u64::MAX, Ordering::Relaxed);
        let few = permits();
        queue.defer();
        let mut unread: Vec<_> = (0..LARGE_TAKEOVER_JOURNALS).map(|_| queue.count_pending()).collect();
        assert_eq!(permits(), few);
        queue.runtime.sleep(Duration::from_millis(REQUESTS_FIRST_MS + LARGE_TAKEOVER_DELAY_MS)).await;
        for (left, expected) in
            [(LARGE_TAKEOVER_JOURNALS, LARGE_TAKEOVER_PERMITS), (1, LARGE_TAKEOVER_PERMITS), (0, few)]
        {
            unread.truncate(left);
            assert_eq!(permits(), expected, "with {} unread", unread.len());
        }
    }

    #[test]
    fn the_permits_shrink_again_when_no_read_is_waiting() {
        let mut concurrency = AdaptiveLimit::new(2);
        (0..5 * limits::RECOVERY_FAST_READS_PER_STEP).for_each(|_| concurrency.record_read(5, true));
        assert_eq!(concurrency.limit, concurrency.min_permits + 5);
        concurrency.record_read(5, false);
        assert_eq!(concurrency.limit, concurrency.min_permits);
    }
}
