//! The metrics of the API, shard workers, the embedded store, listeners and the process. This module also has
//! the functions that register the metrics declared in [`crate::table`].

use std::time::Duration;

use prometheus::core::Collector;
use prometheus::{
    Counter, Histogram, HistogramOpts, HistogramVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Opts,
    Registry,
};

use crate::table::{self, Kind, LATENCY_BUCKETS_SECS, Metric, WAIT_BUCKETS_SECS};

/// The API's metrics, which are updated through [`crate::record_request`], [`crate::record_act`],
/// [`crate::count_shed`] and [`crate::add_open_sockets`].
#[derive(Debug)]
pub struct ApiMetrics {
    pub(super) requests: IntCounterVec,
    pub(super) request_seconds: HistogramVec,
    pub(super) send_seconds: HistogramVec,
    pub(super) shed: IntCounterVec,
    pub(super) sockets: IntGaugeVec,
}

/// The metrics of shard workers.
#[derive(Debug)]
pub struct Shard {
    /// Changes that were acknowledged to their sender.
    pub sends_acknowledged: IntCounter,
    /// Sessions in memory.
    pub sessions_active: IntGauge,
    /// Sessions whose state machine failed.
    pub sessions_quarantined: IntGauge,
    pub sessions_loaded: IntCounter,
    pub newer_release_events: IntCounter,
    /// Journals that are waiting to be opened after a change of owner.
    pub recovering_journals: IntGauge,
    pub recovery_concurrency: IntGauge,
    /// The time from sending a batch until its outcome is known, in seconds.
    pub store_write_seconds: Histogram,
    pub unknown_write_outcomes: IntCounter,
    pub fence_checks: IntCounter,
    pub fence_checks_failed: IntCounter,
    /// The latency of fence checks that found no fence, in seconds.
    pub fence_check_seconds: Histogram,
    /// How often a journal's stored events were published after a successful fence check. One check can cover
    /// many journals, and each journal is counted.
    pub fence_checked_journals: IntCounter,
    pub timers_fired_total: IntCounter,
    /// Actions that ended, by name and outcome.
    pub actions: IntCounterVec,
    pub parked: IntCounter,
    pub unparked: IntCounterVec,
    pub follow_ups: IntGaugeVec,
    pub offers_total: Offers,
    /// Invitations of colleagues, by mode and result.
    pub consults_total: IntCounterVec,
    pub queue_waiting: IntGaugeVec,
    /// The time that sessions waited in a queue, by queue and outcome.
    pub queue_wait: HistogramVec,
    /// Emails and left messages that are waiting for an agent, by queue. A "left message" is a message that a
    /// customer leaves for a later reply.
    pub queue_messages: IntGaugeVec,
    /// Emails and left messages that have finished waiting, by queue and outcome.
    pub message_waits: IntCounterVec,
    /// Live customers who have finished waiting, by queue and result.
    pub live_waits: IntCounterVec,
    pub external_request_seconds: HistogramVec,
    /// Flow steps that were entered, by flow and step name.
    pub flow_steps: IntCounterVec,
    /// Templates that failed at run time, by source.
    pub template_failures: IntCounterVec,
    /// Shards whose workers run here.
    pub shards_owned: IntGauge,
    /// How many of this node's incarnations (periods of cluster membership) have ended, by reason.
    pub incarnations_ended: IntCounterVec,
}

/// Offers to agents, by outcome.
#[derive(Debug)]
pub struct Offers {
    pub accepted: IntCounter,
    pub declined: IntCounter,
    /// The agent did not respond in time.
    pub expired: IntCounter,
    /// The session ended or withdrew its request.
    pub withdrawn: IntCounter,
}

/// The metrics of the embedded store. A [`before_scrape`](crate::before_scrape) callback copies their values
/// from the store.
#[derive(Debug)]
pub struct Store {
    pub commits: IntCounter,
    pub rows_written: IntCounter,
    pub bytes_written: IntCounter,
    pub commit_seconds: Counter,
    /// Flushes of the write-ahead log to the database.
    pub checkpoints: IntCounter,
    pub checkpoint_seconds: Counter,
    pub rejected_disk_full: IntCounter,
    pub rejected_queue_full: IntCounter,
    /// Times that the database was reopened after an error.
    pub reopenings: IntCounter,
    pub queue_depth: IntGauge,
    pub free_bytes: IntGauge,
    /// Whether new input is rejected.
    pub is_full: IntGauge,
}

/// The metrics of the listeners.
#[derive(Debug)]
pub struct Listeners {
    pub open_connections: IntGaugeVec,
    pub accepted_connections: IntCounterVec,
    pub tls_failures: IntCounterVec,
    pub certificate_expiry: IntGaugeVec,
}

/// The metrics of the process.
#[derive(Debug)]
pub struct Process {
    pub is_ready: IntGauge,
    pub config_version: IntGauge,
}

pub(super) fn opts(metric: Metric) -> Opts {
    Opts::new(metric.name, metric.help)
}

fn histogram_opts(metric: Metric) -> HistogramOpts {
    let bounds = if metric.kind == Kind::WaitHistogram {
        WAIT_BUCKETS_SECS.to_vec()
    } else {
        LATENCY_BUCKETS_SECS.to_vec()
    };
    HistogramOpts::new(metric.name, metric.help).buckets(bounds)
}

pub(super) fn register_collector<C: Collector + Clone + 'static>(
    registry: &Registry,
    created: prometheus::Result<C>,
) -> C {
    let collector = created.expect("names and labels of the table are valid");
    registry.register(Box::new(collector.clone())).expect("each metric of the table is registered once");
    collector
}

pub(super) fn counter(registry: &Registry, metric: Metric) -> IntCounter {
    register_collector(registry, IntCounter::with_opts(opts(metric)))
}

pub(super) fn counters(registry: &Registry, metric: Metric) -> IntCounterVec {
    register_collector(registry, IntCounterVec::new(opts(metric), metric.labels))
}

pub(super) fn gauge(registry: &Registry, metric: Metric) -> IntGauge {
    register_collector(registry, IntGauge::with_opts(opts(metric)))
}

pub(super) fn gauges(registry: &Registry, metric: Metric) -> IntGaugeVec {
    register_collector(registry, IntGaugeVec::new(opts(metric), metric.labels))
}

pub(super) fn histogram(registry: &Registry, metric: Metric) -> Histogram {
    register_collector(registry, Histogram::with_opts(histogram_opts(metric)))
}

pub(super) fn histograms(registry: &Registry, metric: Metric) -> HistogramVec {
    register_collector(registry, HistogramVec::new(histogram_opts(metric), metric.labels))
}

impl ApiMetrics {
    pub(super) fn register(registry: &Registry) -> Self {
        let send_seconds = histograms(registry, table::SEND_SECONDS);
        for outcome in ["ok", "refused", "busy", "unknown", "failed"] {
            send_seconds.with_label_values(&[outcome, ""]);
        }
        let shed = counters(registry, table::SHED);
        // `increase` misses the first burst of a series that did not exist before.
        for reason in ["overload_new", "overload_running", "store", "shard_queue", "session_queue"] {
            shed.with_label_values(&[reason]);
        }
        Self {
            requests: counters(registry, table::REQUESTS),
            request_seconds: histograms(registry, table::REQUEST_SECONDS),
            send_seconds,
            shed,
            sockets: gauges(registry, table::SOCKETS),
        }
    }
}

impl Shard {
    pub(super) fn register(registry: &Registry) -> Self {
        let template_failures = counters(registry, table::TEMPLATE_FAILURES);
        for source in ["flow", "response"] {
            template_failures.with_label_values(&[source]);
        }
        let unparked = counters(registry, table::UNPARKED);
        for reason in ["message", "due", "pull", "staff"] {
            unparked.with_label_values(&[reason]);
        }
        let incarnations_ended = counters(registry, table::INCARNATIONS_ENDED);
        for reason in ["cut", "deposed", "fenced", "failed", "stopped"] {
            incarnations_ended.with_label_values(&[reason]);
        }
        Self {
            sends_acknowledged: counter(registry, table::SENDS_ACKNOWLEDGED),
            sessions_active: gauge(registry, table::SESSIONS_ACTIVE),
            sessions_quarantined: gauge(registry, table::SESSIONS_QUARANTINED),
            sessions_loaded: counter(registry, table::OPENED),
            newer_release_events: counter(registry, table::EVENTS_LATER),
            recovering_journals: gauge(registry, table::RECOVERING),
            recovery_concurrency: gauge(registry, table::RECOVERY_TURNS),
            store_write_seconds: histogram(registry, table::STORE_WRITE_SECONDS),
            unknown_write_outcomes: counter(registry, table::STORE_UNKNOWN),
            fence_checks: counter(registry, table::FENCE_CHECKS),
            fence_checks_failed: counter(registry, table::FENCE_CHECKS_FAILED),
            fence_check_seconds: histogram(registry, table::FENCE_CHECK_SECONDS),
            fence_checked_journals: counter(registry, table::FENCE_CHECKS_SHARED),
            timers_fired_total: counter(registry, table::TIMERS_FIRED),
            actions: counters(registry, table::ACTIONS),
            parked: counter(registry, table::PARKED),
            unparked,
            follow_ups: gauges(registry, table::FOLLOW_UPS),
            offers_total: Offers::register(registry),
            consults_total: counters(registry, table::CONSULTS),
            queue_waiting: gauges(registry, table::QUEUE_WAITING),
            queue_wait: histograms(registry, table::QUEUE_WAIT),
            queue_messages: gauges(registry, table::QUEUE_MESSAGES),
            message_waits: counters(registry, table::MESSAGE_WAITS),
            live_waits: counters(registry, table::LIVE_WAITS),
            external_request_seconds: histograms(registry, table::OUTSIDE_SECONDS),
            flow_steps: counters(registry, table::FLOW_STEPS),
            template_failures,
            shards_owned: gauge(registry, table::SHARDS_OWNED),
            incarnations_ended,
        }
    }
}

impl Shard {
    /// Exports a queue's series at zero, so that Prometheus sees the first recorded wait as an increase.
    pub fn declare_queue(&self, queue: &str) {
        for outcome in ["answered", "abandoned"] {
            self.queue_wait.with_label_values(&[queue, outcome]);
            self.message_waits.with_label_values(&[queue, outcome]);
        }
        self.queue_wait.with_label_values(&[queue, "deferred"]);
        for result in ["in_time", "missed"] {
            self.live_waits.with_label_values(&[queue, result]);
        }
    }
}

impl Offers {
    fn register(registry: &Registry) -> Self {
        let all = counters(registry, table::OFFERS);
        let outcome = |name: &str| all.with_label_values(&[name]);
        Self {
            accepted: outcome("accepted"),
            declined: outcome("declined"),
            expired: outcome("expired"),
            withdrawn: outcome("withdrawn"),
        }
    }
}

impl Store {
    pub(super) fn register(registry: &Registry) -> Self {
        let refused = counters(registry, table::STORE_REFUSED);
        Self {
            commits: counter(registry, table::STORE_COMMITS),
            rows_written: counter(registry, table::STORE_ROWS),
            bytes_written: counter(registry, table::STORE_BYTES),
            commit_seconds: register_collector(
                registry,
                Counter::with_opts(opts(table::STORE_COMMIT_SECONDS)),
            ),
            checkpoints: counter(registry, table::STORE_CHECKPOINTS),
            checkpoint_seconds: register_collector(
                registry,
                Counter::with_opts(opts(table::STORE_CHECKPOINT_SECONDS)),
            ),
            rejected_disk_full: refused.with_label_values(&["full"]),
            rejected_queue_full: refused.with_label_values(&["busy"]),
            reopenings: counter(registry, table::STORE_REOPENED),
            queue_depth: gauge(registry, table::STORE_QUEUE),
            free_bytes: gauge(registry, table::STORE_FREE),
            is_full: gauge(registry, table::STORE_FULL),
        }
    }

    /// Increases `counter` to `total`, the store's own running total.
    pub fn raise_to(counter: &IntCounter, total: u64) {
        counter.inc_by(total.saturating_sub(counter.get()));
    }

    /// Like [`Self::raise_to`], for a counter of seconds whose `total` is given in microseconds.
    pub fn raise_to_micros(counter: &Counter, total: u64) {
        let seconds = Duration::from_micros(total).as_secs_f64();
        counter.inc_by((seconds - counter.get()).max(0.0));
    }
}

impl Listeners {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            open_connections: gauges(registry, table::CONNECTIONS),
            accepted_connections: counters(registry, table::CONNECTIONS_TOTAL),
            tls_failures: counters(registry, table::TLS_FAILURES),
            certificate_expiry: gauges(registry, table::CERTIFICATE_ENDS),
        }
    }
}

impl Process {
    pub(super) fn register(registry: &Registry) -> Self {
        gauges(registry, table::BUILD).with_label_values(&[env!("CARGO_PKG_VERSION")]).set(1);
        Self {
            is_ready: gauge(registry, table::READY),
            config_version: gauge(registry, table::CONFIG_VERSION),
        }
    }
}
