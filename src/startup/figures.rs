//! Copies the stores' own counters into the metrics before each scrape.

use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use holdfast_cassandra::stats::{Fault, RequestKind, RequestStats, Stats as OfCassandra};
use holdfast_shard_api::StaffRouter;
use holdfast_store::rows::embedded::Stats;

fn to_i64(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

pub(super) fn record_embedded(stats: &Stats) {
    let store = holdfast_metrics::store();
    for (counter, total) in [
        (&store.commits, &stats.commits),
        (&store.rows_written, &stats.rows),
        (&store.bytes_written, &stats.bytes),
        (&store.checkpoints, &stats.checkpoints),
        (&store.rejected_disk_full, &stats.rejected_full),
        (&store.rejected_queue_full, &stats.rejected_busy),
        (&store.reopenings, &stats.reopens),
        (holdfast_metrics::store_reads(), &stats.reads),
    ] {
        holdfast_metrics::Store::raise_to(counter, total.load(Relaxed));
    }
    holdfast_metrics::Store::raise_to_micros(&store.commit_seconds, stats.commit_micros.load(Relaxed));
    holdfast_metrics::Store::raise_to_micros(
        &store.checkpoint_seconds,
        stats.checkpoint_micros.load(Relaxed),
    );
    store.queue_depth.set(to_i64(stats.queue_depth.load(Relaxed)));
    store.free_bytes.set(to_i64(stats.free_bytes.load(Relaxed)));
    store.is_full.set(i64::from(stats.is_full.load(Relaxed)));
}

/// Copies the number of follow-ups of each unit, and triggers a recount for the next scrape.
pub(super) fn record_follow_ups(router: &dyn StaffRouter) {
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

pub(super) fn record_cassandra(stats: &OfCassandra) {
    let metrics = holdfast_metrics::cassandra();
    for kind in RequestKind::ALL {
        record_requests(kind.name(), stats.for_kind(kind));
    }
    for (counter, total) in [
        (&metrics.retries, &stats.retries),
        (&metrics.speculative_requests, &stats.speculative_requests),
        (&metrics.batches, &stats.multi_row_requests),
        (&metrics.rows_written, &stats.rows_written),
        (&metrics.bytes_written, &stats.bytes_written),
        (&metrics.merged_row_groups, &stats.merged_groups),
        (&metrics.merged_reads, &stats.combined_reads),
        (&metrics.rows_read, &stats.rows_read),
        (&metrics.split_range_reads, &stats.split_ranges),
        (&metrics.rejected_batches, &stats.rejected_batches),
        (&metrics.connects, &stats.connects),
        (&metrics.connect_failures, &stats.connect_failures),
        (&metrics.circuit_openings, &stats.circuit_openings),
    ] {
        holdfast_metrics::raise_to(counter, total.load(Relaxed));
    }
    metrics.queued_row_groups.set(stats.queued_groups.load(Relaxed));
    metrics.pending_bytes.set(stats.pending_bytes.load(Relaxed));
    metrics.connections.set(stats.connections.load(Relaxed));
    metrics.is_connected.set(i64::from(stats.is_connected.load(Relaxed)));
    metrics.is_circuit_open.set(i64::from(stats.circuit_open.load(Relaxed)));
}

/// Copies the counters of one request kind. Each successful request is in exactly one latency bucket.
fn record_requests(kind: &'static str, requests: &RequestStats) {
    let metrics = holdfast_metrics::cassandra();
    let read = |counts: &[AtomicU64]| counts.iter().map(|count| count.load(Relaxed)).collect::<Vec<u64>>();
    let buckets = read(&requests.latency_buckets);
    metrics.set_requests(kind, "ok", buckets.iter().sum());
    for (fault, count) in Fault::ALL.into_iter().zip(read(&requests.faults)) {
        metrics.set_requests(kind, fault.name(), count);
    }
    metrics.in_flight.with_label_values(&[kind]).set(requests.in_flight.load(Relaxed));
    let seconds = Duration::from_micros(requests.latency_sum_micros.load(Relaxed)).as_secs_f64();
    metrics.latency_seconds.set_counts(kind, buckets, seconds);
}

#[cfg(test)]
mod tests {
    use holdfast_cassandra::stats::LATENCY_BUCKETS_MICROS;
    use holdfast_metrics::table::LATENCY_BUCKETS_SECS;

    #[test]
    fn store_latency_buckets_match_metric_buckets() {
        let micros = LATENCY_BUCKETS_MICROS.iter().map(|micros| *micros as f64 / 1e6);
        assert_eq!(micros.collect::<Vec<f64>>(), LATENCY_BUCKETS_SECS);
    }
}
