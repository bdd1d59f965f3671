//! Copies the stores' own counters into the metrics before each scrape.

use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use holdfast_cassandra::stats::{Fault, Kind, Requests, Stats as OfCassandra};
use holdfast_shard_api::StaffRouter;
use holdfast_store::rows::embedded::Stats;

fn signed(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// Copies the embedded store's counters.
pub(super) fn embedded(stats: &Stats) {
    let store = holdfast_metrics::store();
    for (counter, total) in [
        (&store.commits, &stats.commits),
        (&store.rows, &stats.rows),
        (&store.bytes, &stats.bytes),
        (&store.checkpoints, &stats.checkpoints),
        (&store.refused_full, &stats.refused_full),
        (&store.refused_busy, &stats.refused_busy),
        (&store.reopened, &stats.reopened),
        (holdfast_metrics::store_reads(), &stats.reads),
    ] {
        holdfast_metrics::Store::catch_up(counter, total.load(Relaxed));
    }
    holdfast_metrics::Store::catch_up_micros(&store.commit_seconds, stats.commit_micros.load(Relaxed));
    holdfast_metrics::Store::catch_up_micros(
        &store.checkpoint_seconds,
        stats.checkpoint_micros.load(Relaxed),
    );
    store.queue_depth.set(signed(stats.queue_depth.load(Relaxed)));
    store.free_bytes.set(signed(stats.free_bytes.load(Relaxed)));
    store.full.set(i64::from(stats.full.load(Relaxed)));
}

/// Copies the number of follow-ups of each unit, and triggers a recount for the next scrape.
pub(super) fn follow_ups(router: &dyn StaffRouter) {
    let gauge = &holdfast_metrics::shard().follow_ups;
    let center = router.center();
    gauge.reset();
    if !router.runs_housekeeping() {
        return;
    }
    for unit in center.units.keys() {
        if let Some(count) = router.latest_follow_up_count(std::slice::from_ref(unit)) {
            gauge.with_label_values(&[unit]).set(count.into());
        }
    }
}

/// Copies the Cassandra adapter's counters.
pub(super) fn cassandra(stats: &OfCassandra) {
    let to = holdfast_metrics::cassandra();
    for kind in Kind::ALL {
        requests(kind.name(), stats.of(kind));
    }
    for (counter, total) in [
        (&to.retries, &stats.retries),
        (&to.speculated, &stats.speculated),
        (&to.batches, &stats.batches),
        (&to.rows, &stats.rows),
        (&to.bytes, &stats.bytes),
        (&to.merged, &stats.merged),
        (&to.read_together, &stats.read_together),
        (&to.rows_read, &stats.rows_read),
        (&to.halved, &stats.halved),
        (&to.refused, &stats.refused_busy),
        (&to.connects, &stats.connects),
        (&to.connect_failures, &stats.connect_failures),
        (&to.circuit_opened, &stats.circuit_opened),
    ] {
        holdfast_metrics::catch_up(counter, total.load(Relaxed));
    }
    to.queued.set(stats.queued.load(Relaxed));
    to.held_bytes.set(stats.held_bytes.load(Relaxed));
    to.connections.set(stats.connections.load(Relaxed));
    to.connected.set(i64::from(stats.connected.load(Relaxed)));
    to.circuit_open.set(i64::from(stats.circuit_open.load(Relaxed)));
}

/// Copies the counters of one request kind. Each successful request is in exactly one latency bucket.
fn requests(kind: &'static str, requests: &Requests) {
    let to = holdfast_metrics::cassandra();
    let read = |counts: &[AtomicU64]| counts.iter().map(|count| count.load(Relaxed)).collect::<Vec<u64>>();
    let buckets = read(&requests.buckets);
    to.requests(kind, "ok", buckets.iter().sum());
    for (fault, count) in Fault::ALL.into_iter().zip(read(&requests.faults)) {
        to.requests(kind, fault.name(), count);
    }
    to.in_flight.with_label_values(&[kind]).set(requests.in_flight.load(Relaxed));
    let seconds = Duration::from_micros(requests.micros.load(Relaxed)).as_secs_f64();
    to.seconds.copy(kind, buckets, seconds);
}

#[cfg(test)]
mod tests {
    use holdfast_cassandra::stats::LATENCY_BUCKETS_MICROS;
    use holdfast_metrics::table::SECONDS;

    #[test]
    fn store_latency_buckets_match_metric_buckets() {
        let micros = LATENCY_BUCKETS_MICROS.iter().map(|micros| *micros as f64 / 1e6);
        assert_eq!(micros.collect::<Vec<f64>>(), SECONDS);
    }
}
