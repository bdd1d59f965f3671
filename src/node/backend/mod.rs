//! Builds the backend of a process: a node's store, shards, router and API, or an edge's cluster view and
//! customer API. The `assembly` module binds and serves the listeners.

pub mod cassandra;
mod cluster;
mod edge_process;
mod embedded;
mod erasure;
mod export;
mod figures;
pub(super) mod files;
mod knowledge;
#[cfg(test)]
mod maps;
mod pods;
mod privacy;
mod replica;
pub(super) mod restore;
mod sample;
pub(super) mod unprepared;
mod watch;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_api::http::address::Proxies;
use holdfast_api::policy::{Permission, permits};
use holdfast_api::staff::admin;
use holdfast_api::{AuditLine, auth};
use holdfast_audit::AuditLog;
use holdfast_base::limits;
use holdfast_config::center::version::{Provenance, VersionSource};
use holdfast_core::shard::membership::Isolated;
use holdfast_indexer::Indexer;
use holdfast_outbound::decisions::DecisionLog;
use holdfast_outbound::files::sweep::Sweeper;
use holdfast_outbound::outbound::Outbound;
use holdfast_outbound::outbound::digest::DigestJob;
use holdfast_shard_api::api::{ApplyError, RequestError, StaffRouter, Wait};
use holdfast_statistics::maintenance::{MaintenanceTask, ServiceLevelMetrics};
use holdfast_store::metrics;
use holdfast_store::runtime::Runtime;
use holdfast_store::store::rows::{Pending, Rows};

use super::assembly::{Build, Built, Peering, Within};
use super::cli::demo::{self, Initial};
use super::config::{Create, Millis, Role, Settings, StoreKind};
use super::encryption::Keys;
use super::lifecycle::Lifecycle;
use super::logs;
use super::ops::{self, Admit, ClusterAdmin, Person};

/// Builds a node on the configured store.
struct NodeBuilder {
    /// Used if the store has no configuration.
    initial: Initial,
}

/// The builder for `role`. A node applies `initial` if its store has no configuration.
#[must_use]
pub fn build(role: Role, initial: Initial) -> Box<dyn Build> {
    match role {
        Role::Node => Box::new(NodeBuilder { initial }),
        Role::Edge => Box::new(edge_process::Outside),
    }
}

/// Running shards on an open store, with the steps to shut both down.
struct Running {
    router: Arc<dyn StaffRouter>,
    outside: Arc<Outbound>,
    /// Direct store access, for data outside journals.
    rows: Arc<dyn Rows>,
    /// `None` unless the store is encrypted.
    keys: Option<Keys>,
    decisions: Option<DecisionLog>,
    cluster: Option<Arc<dyn ClusterAdmin>>,
    /// Whether this node is partitioned from its cluster. `None` on the embedded store.
    isolated: Option<Isolated>,
    relay: Option<cluster::peers::LinkedRelay>,
    stop: Stop,
    close: Box<dyn FnOnce() -> Wait<()> + Send>,
}

/// Stops the shards within a deadline.
type Stop = Box<dyn FnOnce(Duration) -> Wait<()> + Send>;

impl Build for NodeBuilder {
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        (lifecycle, peer): (Lifecycle, Peering),
    ) -> Wait<anyhow::Result<Built>> {
        let settings = settings.clone();
        Box::pin(async move {
            let running = match settings.store.kind {
                // The embedded store has no peers, so the peer socket is not served.
                StoreKind::Embedded => embedded::start(&settings, &runtime, &lifecycle).await?,
                StoreKind::Cassandra => cassandra::start(&settings, &runtime, (&lifecycle, peer)).await?,
            };
            initialize(running.router.as_ref(), &runtime, self.initial).await?;
            let restored = (running.router.journals().status(), running.decisions.clone());
            let built = built(&settings, runtime.clone(), running)?;
            restore::finish(&settings.node.name, restored, &*runtime, &lifecycle).await?;
            Ok(built)
        })
    }
}

fn built(settings: &Settings, runtime: Arc<dyn Runtime>, running: Running) -> anyhow::Result<Built> {
    let deadline = settings.stop.deadline.duration();
    let client_rules = client_rules(settings);
    let Running { router, outside, rows, keys, decisions, cluster, isolated, relay, stop, close } = running;
    let holds = Arc::new(admin::privacy::privacy(&*router));
    let files = files::open(settings, &runtime, rows.clone(), holds, keys)?;
    let indexer = settings.search.index.then(|| start_indexer(settings, &*router, relay.as_ref()));
    router.support_erasure(erasure::ports(&settings.node.name, files.clone(), indexer.clone()));
    let signer =
        auth::token::Signer::new(&router.secret()).rotating(router.journals().status(), runtime.clone());
    if let Some(files) = &files {
        runtime.spawn(Box::pin(Sweeper::new(files.clone(), router.clone(), runtime.clone()).run()));
    }
    let audit_log = start_audit_log(settings, &*router);
    let statistics = MaintenanceTask::new(router.journals());
    let finalizer = statistics.finalizer();
    let jobs = [router.parked_copy_job(), router.absent_assignees_job()];
    jobs.into_iter().flatten().for_each(|job| router.maintain(job));
    router.maintain(Arc::new(statistics));
    router.maintain(Arc::new(ServiceLevelMetrics::new(router.journals())));
    let scraped = Arc::downgrade(&router);
    metrics::before_scrape(move || scraped.upgrade().iter().for_each(|it| figures::follow_ups(&**it)));
    export::start(settings, &*router)?;
    let shared =
        holdfast_api::ApiState::new((router.clone(), signer), runtime, Arc::new(audit), client_rules, files);
    shared.audit_log.get_or_init(|| audit_log.clone());
    restore::connect(settings, decisions, &shared, &router, &outside);
    configure_console(settings, &shared.console);
    shared.pace_boards(settings.listen.pace_boards);
    if let Some(indexer) = indexer {
        shared.indexes.set_local(indexer);
    }
    let channels = holdfast_api::channels::start(&shared, router.clone(), rows);
    outside.connect(&channels);
    channels.start_binds();
    router.maintain(channels.mailbox_job());
    privacy::start(&*router, finalizer, audit_log.clone(), Arc::downgrade(&channels));
    router.maintain(Arc::new(DigestJob { router: Arc::downgrade(&router), outbound: (*outside).clone() }));
    shared.knowledge.get_or_init(|| knowledge::start(&*router, &outside));
    shared.outbound.get_or_init(|| outside.clone());
    let health = admin::integrations::publish(outside, router.journals(), settings.node.name.clone());
    shared.runtime.spawn(Box::pin(health));
    if let Some(isolated) = isolated.clone() {
        shared.watch_isolation(isolated);
    }
    if let Some(relay) = relay {
        relay.connect(&shared);
    }
    Ok(Built {
        public: holdfast_api::public(shared.clone()),
        within: Some(Within {
            staff: holdfast_api::staff(
                shared.clone(),
                router.clone(),
                &settings.listen.staff.frame_ancestors.0,
            ),
            ops: ops::Inside {
                admin_api: holdfast_api::admin(shared.clone(), router.clone()),
                audit_log: Some(audit_log),
                router,
                files: shared.files.clone(),
                channels: Some(channels),
                admit: Arc::new(Admins { shared: shared.clone() }),
                cluster,
                drills: settings.node.drills,
            },
        }),
        check: Arc::new(move || ready(isolated.as_ref())),
        part: part(shared.clone()),
        drain: Box::new(move || drain(shared, stop, deadline)),
        close,
    })
}

fn configure_console(settings: &Settings, console: &admin::config::Console) {
    let listen = &settings.listen;
    console.set_mode(settings.admin.console);
    console.set_listeners(admin::config::Listeners {
        public: listen.public.address,
        public_tls: listen.public.tls_certificate.is_some(),
        staff_port: listen.staff.address.port(),
    });
}

fn start_audit_log(settings: &Settings, router: &dyn StaffRouter) -> AuditLog {
    let source = router.journals();
    let rows = source.rows();
    let runtime = source.runtime();
    let is_enabled = move || source.center().level >= admin::LEVEL;
    AuditLog::start(rows, runtime, &settings.node.name, is_enabled)
}

/// An unusable directory does not stop the node: the indexer logs the error and retries.
fn start_indexer(
    settings: &Settings,
    router: &dyn StaffRouter,
    relay: Option<&cluster::peers::LinkedRelay>,
) -> Indexer {
    let options = holdfast_indexer::Options {
        directory: settings.search_directory(),
        max_age: settings.search.max_age.map(Millis::duration),
        reserve: settings.store.reserve.0,
        secret: router.secret(),
    };
    let indexer = match relay.map(|relay| relay.index_peers(settings.search.voters_only)) {
        Some(peers) => Indexer::start_with_peers(options, router.journals(), peers),
        None => Indexer::start(options, router.journals()),
    };
    router.filter_records_with(Arc::new(indexer.clone()));
    indexer
}

/// The limits on anonymous session creation, and the proxies trusted to report client addresses.
fn client_rules(settings: &Settings) -> (auth::creations::Bounds, Proxies) {
    let Create { per_address, per_node } = settings.create;
    (auth::creations::Bounds { per_address, per_node }, Proxies::new(settings.listen.proxies.0.clone()))
}

/// Fills a store that has no configuration yet.
async fn initialize(
    router: &dyn StaffRouter,
    runtime: &Arc<dyn Runtime>,
    initial: Initial,
) -> anyhow::Result<()> {
    let (is_demo, has_inbox, text) = match initial {
        Initial::Center(text) => (text.as_deref() == Some(demo::CENTER), false, text),
        Initial::Sample(options) => {
            (true, options.sample_inbox, sample::center(&options, router, &**runtime).await?)
        }
    };
    if apply_initial_center(router, runtime, text).await? && is_demo {
        apply_demo_responses(router).await?;
        knowledge::fill_demo(router).await?;
        if has_inbox {
            holdfast_sample::fill_inbox(router).await.context("cannot generate the sample inbox")?;
        }
    }
    Ok(())
}

/// Applies the initial configuration if the store has none, and returns whether it did. Retries unknown
/// outcomes, which occur while the store is starting.
async fn apply_initial_center(
    router: &dyn StaffRouter,
    runtime: &Arc<dyn Runtime>,
    initial: Option<String>,
) -> anyhow::Result<bool> {
    let Some(text) = initial else { return Ok(false) };
    let is_left_from_demo =
        |hash: &str| !hash.is_empty() && demo::CENTER.contains(hash) && !text.contains(hash);
    if router.center().agents.values().any(|agent| is_left_from_demo(&agent.password)) {
        tracing::warn!(
            "the store has agents with the demo's public password, and --center is ignored because the store \
             already has a configuration; run `holdfast apply`, or start with an empty store"
        );
    }
    if let Ok(Some((version, active))) = router.center_text(None).await
        && active != text
    {
        tracing::info!(
            version,
            "the initial configuration is ignored, because the store has a different one; change it in the \
             console or with `holdfast apply`"
        );
    }
    while router.center().version == 0 {
        let seed = Provenance { source: VersionSource::Seed, ..Provenance::default() };
        match router.apply_center_as(0, text.clone(), seed).await {
            Ok(_) => return Ok(true),
            // Another node was first, or an earlier attempt with an unknown outcome succeeded.
            Err(ApplyError::Conflict { .. }) => break,
            Err(ApplyError::Request(error @ RequestError::Unknown)) => {
                tracing::warn!(%error, "the initial configuration may not be stored yet; retrying");
                runtime.sleep(Duration::from_millis(limits::START_AGAIN_MS.0)).await;
            }
            Err(error) => return Err(error).context("the initial contact center configuration"),
        }
    }
    Ok(false)
}

/// Stores the demo's standard responses. They are optional, so a conflict or a busy store does not fail
/// startup.
async fn apply_demo_responses(router: &dyn StaffRouter) -> anyhow::Result<()> {
    match router.apply_responses(0, demo::RESPONSES.to_owned()).await {
        Ok(_) | Err(ApplyError::Conflict { .. } | ApplyError::Request(_)) => Ok(()),
        Err(error) => Err(error).context("the demo's standard responses"),
    }
}

/// The first shutdown step: tells HTTP clients to use another node, while this one can still respond to them.
fn part(edges: Arc<holdfast_api::ApiState>) -> Box<dyn FnOnce() -> Pending<()> + Send> {
    Box::new(move || Box::pin(async move { edges.part().await }))
}

/// Tells clients to reconnect before the workers stop, so that pending requests still get responses.
fn drain(edges: Arc<holdfast_api::ApiState>, stop: Stop, deadline: Duration) -> Pending<()> {
    Box::pin(async move {
        edges.close().await;
        if let Some(channels) = edges.channels.get() {
            channels.unbind().await;
        }
        futures_util::future::join(edges.indexes.stop(), stop(deadline)).await;
        if let Some(log) = edges.decisions.get() {
            log.flush().await;
        }
        if let Some(log) = edges.audit_log.get() {
            log.close().await;
        }
    })
}

/// A node is unready only while other nodes serve its shards because it is partitioned or slow. It stays ready
/// when the store is full or unreachable, because only writes fail and no other node would do better.
fn ready(isolated: Option<&Isolated>) -> Result<(), String> {
    if isolated.is_some_and(|isolated| *isolated.borrow()) {
        return Err(
            "partitioned from the other nodes or much slower than they are, so they took over its shards; it \
             returns by itself"
                .into(),
        );
    }
    Ok(())
}

fn audit(line: AuditLine) {
    let outcome = if line.allowed { "done" } else { "refused" };
    logs::audit(&line.who, line.what, &line.whom, outcome);
}

/// Authenticates admins with the same tokens and keys as the staff API.
struct Admins {
    shared: Arc<holdfast_api::ApiState>,
}

impl Admit for Admins {
    fn admit(&self, bearer: &str) -> Option<Person> {
        let staff = auth::callers::by_token(bearer, &self.shared).ok()?;
        let admin = permits(&self.shared, &staff, Permission::Administer).is_ok();
        Some(Person { name: staff.name(), admin })
    }

    fn origin(&self, request: &axum::http::request::Parts) -> auth::callers::Origin {
        auth::callers::Origin::of(request, &self.shared)
    }
}
