//! Starts a node on Cassandra: waits for a connection, runs the preflight checks and joins the cluster.
//! Startup fails only on errors that a retry cannot fix.

use std::sync::Arc;
use std::time::Duration;

use anyhow::bail;
use holdfast_base::limits;
use holdfast_cassandra::options::{Credentials, Options, Tls};
use holdfast_cassandra::preflight::checks::QUORUM_CODE;
use holdfast_cassandra::preflight::racks::Placement;
use holdfast_cassandra::preflight::{self, ClusterConfig, Facts, Severity};
use holdfast_cassandra::{Cassandra, SessionCheck, schema};
use holdfast_encryption::rows::RowCipher;
use holdfast_runtime::{Backoff, Runtime};
use holdfast_shard::fence::CheckPace;
use holdfast_store::rows::BoxFuture;
use parking_lot::Mutex;
use scylla::client::session::Session;

use super::watch::{self, LastFindings};
use super::{RunningShards, cluster, figures, restore};
use crate::assembly::PeerSocket;
use crate::encryption::{OpenStore, StoreKeys, open_for_node};
use crate::lifecycle::Lifecycle;
use crate::ops::drill::store::FaultyStore;
use crate::settings::Settings;

/// The limit on write requests in flight when the cluster spans sites. It is higher because each request
/// spends most of its time on the network.
const WRITE_REQUESTS_ACROSS_SITES: usize = 32;

/// What the settings expect of Cassandra's racks.
pub(crate) fn placement(settings: &Settings) -> Placement {
    let rack = settings.store.cassandra.rack.as_deref().or(settings.site());
    Placement { preferred_rack: rack.map(str::to_owned), has_sites: settings.site().is_some() }
}

/// The connection options from the settings.
#[must_use]
pub fn options(settings: &Settings) -> Options {
    let cassandra = &settings.store.cassandra;
    let datacenter = cassandra.datacenter.clone().unwrap_or_default();
    let user = cassandra.username.clone().zip(settings.cassandra_password.clone());
    let identity = cassandra.tls_certificate.clone().zip(cassandra.tls_key.clone());
    let tls = cassandra.tls_ca.clone().map(|ca_file| Tls {
        ca_file,
        identity,
        skip_host_name_check: !cassandra.tls_verify_host,
    });
    let mut options = Options::new(cassandra.contact_points.0.clone(), &cassandra.keyspace, &datacenter);
    options.credentials = user.map(|(user, password)| Credentials { user, password });
    options.tls = tls;
    options.rack = placement(settings).preferred_rack;
    if settings.site().is_some() {
        options.total_writes_max = WRITE_REQUESTS_ACROSS_SITES;
    }
    options.connections_per_node = cassandra.connections;
    options.min_write_interval = Duration::from_millis(cassandra.write_pace_ms);
    options.request_timeout = Duration::from_millis(cassandra.timeout_ms);
    options.speculate_after = Duration::from_millis(cassandra.speculative_ms);
    options
}

/// What the preflight checks expect of the Cassandra cluster.
#[must_use]
pub fn cluster_config(settings: &Settings) -> ClusterConfig {
    let cassandra = &settings.store.cassandra;
    ClusterConfig {
        datacenter: cassandra.datacenter.clone().unwrap_or_default(),
        keyspace: cassandra.keyspace.clone(),
        shards: limits::DEFAULT_SHARD_COUNT,
        contact_points: cassandra.contact_points.0.clone(),
        allow_unsynced_commitlog: cassandra.allow_unsynced_commitlog,
    }
}

/// Why the preflight checks did not pass.
enum PreflightError {
    Permanent(anyhow::Error),
    Transient(String),
}

/// Waits for Cassandra, then bootstraps or joins the cluster of nodes.
pub(super) async fn start(
    settings: &Settings,
    runtime: &Arc<dyn Runtime>,
    lifecycle: &Lifecycle,
    peer: PeerSocket,
) -> anyhow::Result<RunningShards> {
    let schema_gate = SchemaGate::default();
    let check = schema_gate.check(&settings.store.cassandra.keyspace);
    let store = Cassandra::open(runtime.clone(), options(settings), check);
    let stats = store.stats();
    holdfast_metrics::before_scrape(move || figures::record_cassandra(&stats));
    let starting = Startup { settings, runtime, store: &store, last_findings: LastFindings::default() };
    // The first round of checks runs before any write. The checks of an encrypted cluster row need the key,
    // so they run later.
    let mut facts = starting.wait_for_preflight(&schema_gate, lifecycle, None).await?;
    let OpenStore { rows: direct, keys } = open_for_node(settings, store.clone(), runtime, lifecycle).await?;
    let cipher = keys.as_ref().map(StoreKeys::cipher);
    if cipher.is_some() {
        facts = starting.wait_for_preflight(&schema_gate, lifecycle, cipher.as_ref()).await?;
    }
    let cassandra = &settings.store.cassandra;
    // Space fence checks at least as far apart as writes. Otherwise, every shard with rows in one write
    // request would start its own check.
    let interval_min = Duration::from_millis(cassandra.look_pace_ms.max(cassandra.write_pace_ms));
    let fence_checks = CheckPace { interval_min, in_flight_max: cassandra.looks_in_flight };
    let rows = FaultyStore::wrap_if_enabled(direct.clone(), runtime.clone(), settings.node.drills);
    let (rows, decisions) = restore::with_decision_log(settings, runtime, rows, lifecycle).await?;
    let join_timeout = Duration::from_millis(limits::JOIN_TIMEOUT_MS);
    let inputs = cluster::Inputs {
        settings,
        runtime,
        rows: rows.clone(),
        lifecycle,
        peer,
        fence_checks,
        join_timeout,
    };
    let member = cluster::start(inputs).await?;
    watch::record_replication(&*direct, &facts).await;
    let watching = watch::repeat_checks(
        Arc::downgrade(&store),
        cipher,
        runtime.clone(),
        facts.config,
        placement(settings),
        starting.last_findings,
    );
    runtime.spawn(Box::pin(watching));
    let cluster::Member { router, outbound, admin, stop, relay, isolated } = member;
    let close = Box::new(move || close(store));
    Ok(RunningShards {
        router,
        outbound,
        rows,
        keys,
        decisions,
        rewriter: None,
        cluster: Some(admin),
        isolated: Some(isolated),
        relay: Some(relay),
        stop,
        close,
    })
}

struct Startup<'a> {
    settings: &'a Settings,
    runtime: &'a Arc<dyn Runtime>,
    store: &'a Arc<Cassandra>,
    last_findings: LastFindings,
}

impl Startup<'_> {
    /// Repeats the preflight checks until they pass or fail permanently.
    async fn wait_for_preflight(
        &self,
        schema_gate: &SchemaGate,
        lifecycle: &Lifecycle,
        cipher: Option<&RowCipher>,
    ) -> anyhow::Result<Facts> {
        let mut backoff = Backoff::STARTUP;
        loop {
            self.wait_until_reachable(schema_gate, lifecycle).await?;
            match self.run_preflight(cipher).await {
                Ok(facts) => return Ok(facts),
                Err(PreflightError::Permanent(error)) => return Err(error),
                Err(PreflightError::Transient(error)) => {
                    tracing::warn!(%error, "the store is not ready; retrying");
                    lifecycle.set_waiting_for(Some(error));
                }
            }
            self.runtime.sleep(backoff.next_delay()).await;
        }
    }

    /// Waits until Cassandra is reachable. Fails if its schema is unusable.
    async fn wait_until_reachable(
        &self,
        schema_gate: &SchemaGate,
        lifecycle: &Lifecycle,
    ) -> anyhow::Result<()> {
        loop {
            let pause = self.runtime.sleep(Duration::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.0));
            tokio::select! {
                () = self.store.wait_until_available() => return Ok(()),
                () = pause => {}
            }
            if let Some(reason) = schema_gate.rejection_reason() {
                bail!(reason);
            }
            lifecycle.set_waiting_for(
                self.store.unavailable_reason().map(|trouble| format!("waiting for Cassandra: {trouble}")),
            );
        }
    }

    async fn run_preflight(&self, cipher: Option<&RowCipher>) -> Result<Facts, PreflightError> {
        let session = self
            .store
            .session()
            .ok_or_else(|| PreflightError::Transient("not connected to Cassandra".into()))?;
        let checked = preflight::check(&session, self.runtime, cluster_config(self.settings), cipher).await;
        let (facts, mut findings) = checked.map_err(|error| PreflightError::Transient(error.to_string()))?;
        findings.push(placement(self.settings).check(&session, &facts));
        watch::log_findings(&self.last_findings, &findings);
        let fatal = findings.iter().filter(|finding| finding.severity == Severity::Refuse);
        // A lost quorum may recover by itself. Every other failure needs an operator.
        let fatal: Vec<String> =
            fatal.filter(|finding| finding.code != QUORUM_CODE).map(ToString::to_string).collect();
        if !fatal.is_empty() {
            let text = format!("the store failed its startup checks\n{}", fatal.join("\n"));
            return Err(PreflightError::Permanent(anyhow::anyhow!(text)));
        }
        if let Some(error) = facts.read_errors.first() {
            return Err(PreflightError::Transient(error.clone()));
        }
        Ok(facts)
    }
}

/// Why the schema is unusable, according to the latest check.
#[derive(Clone, Debug, Default)]
struct SchemaGate(Arc<Mutex<Option<String>>>);

impl SchemaGate {
    fn rejection_reason(&self) -> Option<String> {
        self.0.lock().clone()
    }

    /// The schema check that every new driver session must pass.
    fn check(&self, keyspace: &str) -> SessionCheck {
        let schema_gate = self.clone();
        let keyspace = keyspace.to_owned();
        Arc::new(move |session| Box::pin(schema_gate.clone().check_schema(session, keyspace.clone())))
    }

    async fn check_schema(self, session: Arc<Session>, keyspace: String) -> Result<(), String> {
        let status = schema::status(&session, &keyspace).await.map_err(|error| error.to_string())?;
        if status.is_usable() {
            *self.0.lock() = None;
            return Ok(());
        }
        let reason = format!("keyspace {keyspace}: {status}");
        *self.0.lock() = Some(reason.clone());
        Err(reason)
    }
}

/// There is nothing to wait for, because in-flight requests ended with the shards.
fn close(store: Arc<Cassandra>) -> BoxFuture<()> {
    store.close();
    Box::pin(std::future::ready(()))
}
