//! The handles of all metrics. [`table`] declares the metrics, and the ops listener exports them. Labeled
//! series are looked up once and kept, so an update on a hot path takes about two nanoseconds. Labels must
//! never contain chat text, userdata, a person's name or a token.

mod backlog;
mod canary;
mod cassandra;
mod cluster;
mod contacts;
mod copied;
mod drills;
mod files;
mod health;
mod held;
mod knowledge;
mod messaging;
mod page;
mod privacy;
mod reports;
mod restore;
mod sites;
pub mod table;
#[cfg(test)]
mod tests;

use std::sync::LazyLock;

pub use backlog::BacklogEntry;
pub use canary::Canary;
pub use cassandra::Cassandra;
pub use cluster::Cluster;
pub use contacts::Contacts;
pub use copied::CopiedHistogram;
pub use drills::Drills;
pub use files::Files;
pub use health::Health;
pub use held::{ApiMetrics, Listeners, Offers, Process, Shard, Store};
pub use knowledge::Knowledge;
pub use messaging::Messaging;
pub use page::reference_page;
use parking_lot::Mutex;
pub use privacy::Privacy;
/// Re-exported for code that updates a gauge from several places.
pub use prometheus::IntGauge;
use prometheus::{Encoder, IntCounter, Registry, TextEncoder};
pub use reports::Reports;
pub use restore::Restore;
pub use sites::Sites;

struct AllMetrics {
    registry: Registry,
    api: ApiMetrics,
    shard: Shard,
    store: Store,
    cassandra: Cassandra,
    cluster: Cluster,
    drills: Drills,
    listeners: Listeners,
    files: Files,
    contacts: Contacts,
    messaging: Messaging,
    knowledge: Knowledge,
    reports: Reports,
    privacy: Privacy,
    restore: Restore,
    sites: Sites,
    health: Health,
    process: Process,
    config_stale_seconds: IntGauge,
    store_reads: IntCounter,
}

static ALL: LazyLock<AllMetrics> = LazyLock::new(|| {
    let registry = Registry::new();
    #[cfg(target_os = "linux")]
    registry
        .register(Box::new(prometheus::process_collector::ProcessCollector::for_self()))
        .expect("the process collector is registered once");
    AllMetrics {
        api: ApiMetrics::register(&registry),
        shard: Shard::register(&registry),
        store: Store::register(&registry),
        cassandra: Cassandra::register(&registry),
        cluster: Cluster::register(&registry),
        drills: Drills::register(&registry),
        listeners: Listeners::register(&registry),
        files: Files::register(&registry),
        contacts: Contacts::register(&registry),
        messaging: Messaging::register(&registry),
        knowledge: Knowledge::register(&registry),
        reports: Reports::register(&registry),
        privacy: Privacy::register(&registry),
        restore: Restore::register(&registry),
        sites: Sites::register(&registry),
        health: Health::register(&registry),
        process: Process::register(&registry),
        config_stale_seconds: held::gauge(&registry, table::CONFIG_BEHIND),
        store_reads: held::counter(&registry, table::STORE_READS),
        registry,
    }
});

/// A callback that copies externally kept counters before each scrape.
type ScrapeHook = Box<dyn Fn() + Send>;

static SCRAPE_HOOKS: Mutex<Vec<ScrapeHook>> = Mutex::new(Vec::new());

/// Counts one request and records its latency. `surface` names the API, and `outcome` is `ok`, `refused`,
/// `busy`, `unknown` or `failed`.
pub fn record_request(surface: &'static str, outcome: &'static str, seconds: f64) {
    ALL.api.requests.with_label_values(&[surface, outcome]).inc();
    ALL.api.request_seconds.with_label_values(&[surface]).observe(seconds);
}

/// Counts one act of a client and records its latency. `outcome` has the same values as in [`record_request`].
pub fn record_act(outcome: &'static str, seconds: f64) {
    ALL.api.send_seconds.with_label_values(&[outcome, ""]).observe(seconds);
}

/// Like [`record_act`], for a drill's message.
pub fn record_drill_act(outcome: &'static str, seconds: f64) {
    ALL.api.send_seconds.with_label_values(&[outcome, "true"]).observe(seconds);
}

/// Records the time from the start of a takeover to the end of a phase.
pub fn record_takeover(phase: &str, seconds: f64) {
    ALL.cluster.takeover_seconds.with_label_values(&[phase, ""]).observe(seconds);
}

/// Like [`record_takeover`], during a drill.
pub fn record_drill_takeover(phase: &str, seconds: f64) {
    ALL.cluster.takeover_seconds.with_label_values(&[phase, "true"]).observe(seconds);
}

/// Counts a request that was rejected because of a limit.
pub fn count_shed(reason: &'static str) {
    ALL.api.shed.with_label_values(&[reason]).inc();
}

/// Adds `delta` to the number of open WebSocket connections on one API (`surface`).
pub fn add_open_sockets(surface: &'static str, delta: i64) {
    ALL.api.sockets.with_label_values(&[surface]).add(delta);
}

/// How long polling for configuration changes has been failing, in seconds.
pub fn config_stale_seconds() -> &'static IntGauge {
    &ALL.config_stale_seconds
}

/// The counter of reads from the embedded store.
#[must_use]
pub fn store_reads() -> &'static IntCounter {
    &ALL.store_reads
}

/// The metrics of shard workers.
#[must_use]
pub fn shard() -> &'static Shard {
    &ALL.shard
}

/// The metrics of the embedded store.
#[must_use]
pub fn store() -> &'static Store {
    &ALL.store
}

/// The metrics of the Cassandra store and its preflight checks.
#[must_use]
pub fn cassandra() -> &'static Cassandra {
    &ALL.cassandra
}

/// The metrics of Raft, the failure detector and the peer links.
#[must_use]
pub fn cluster() -> &'static Cluster {
    &ALL.cluster
}

/// The verdicts of drills.
#[must_use]
pub fn drills() -> &'static Drills {
    &ALL.drills
}

/// The metrics of the listeners.
#[must_use]
pub fn listeners() -> &'static Listeners {
    &ALL.listeners
}

/// The metrics of the contact directory.
#[must_use]
pub fn contacts() -> &'static Contacts {
    &ALL.contacts
}

/// The metrics of messaging channels and deliveries.
#[must_use]
pub fn messaging() -> &'static Messaging {
    &ALL.messaging
}

/// The metrics of statistics, search and exports.
#[must_use]
pub fn reports() -> &'static Reports {
    &ALL.reports
}

/// The metrics of erasure, retention and the audit log.
#[must_use]
pub fn privacy() -> &'static Privacy {
    &ALL.privacy
}

/// The delays by which a node compares itself with its peers.
#[must_use]
pub fn health() -> &'static Health {
    &ALL.health
}

/// The metrics of zones and sites.
#[must_use]
pub fn sites() -> &'static Sites {
    &ALL.sites
}

/// The metrics of backups, restores and the decision log.
#[must_use]
pub fn restore() -> &'static Restore {
    &ALL.restore
}

/// The metrics of knowledge articles and language models.
#[must_use]
pub fn knowledge() -> &'static Knowledge {
    &ALL.knowledge
}

/// The metrics of uploaded files.
#[must_use]
pub fn files() -> &'static Files {
    &ALL.files
}

/// The metrics of the process.
#[must_use]
pub fn process() -> &'static Process {
    &ALL.process
}

/// Registers the callback `hook`, which runs before each scrape. Use such a callback for values that are
/// counted elsewhere, such as in the store.
pub fn before_scrape(hook: impl Fn() + Send + 'static) {
    SCRAPE_HOOKS.lock().push(Box::new(hook));
}

/// Increases `counter` to match a running total (`total`) that the caller keeps.
pub fn raise_to(counter: &prometheus::IntCounter, total: u64) {
    counter.inc_by(total.saturating_sub(counter.get()));
}

/// All metrics in the Prometheus text format.
#[must_use]
pub fn scrape() -> Vec<u8> {
    for hook in SCRAPE_HOOKS.lock().iter() {
        hook();
    }
    let mut text = Vec::with_capacity(32 << 10);
    let written = TextEncoder::new().encode(&ALL.registry.gather(), &mut text);
    written.expect("text of registered metrics can be written to memory");
    // Remove empty `drill` labels. Prometheus ignores an empty label, but the label would break scripts that
    // match the exported text.
    String::from_utf8_lossy(&text).replace("{drill=\"\",", "{").into_bytes()
}
