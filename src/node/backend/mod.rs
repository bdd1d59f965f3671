//! The inside of a process: of a node store, shards, door and edges, put together; of an edge what it has heard and a
//! customer's door. Never serves and never listens: the assembly does.

pub mod cassandra;
mod cluster;
mod edge_process;
mod embedded;
mod erasure;
mod export;
mod figures;
mod files;
mod knowledge;
#[cfg(test)]
mod maps;
mod pods;
mod privacy;
pub(super) mod restore;
mod sample;
pub(super) mod unprepared;
mod watch;

use std::sync::Arc;
use std::time::Duration;

use super::assembly::{Build, Built, Peering, Within};
use super::cli::demo::{self, Initial};
use super::config::{Create, Millis, Role, Settings, StoreKind};
use super::lifecycle::Lifecycle;
use super::logs;
use super::ops::{self, Admit, ClusterAdmin, Person};
use crate::center::version::{Provenance, VersionSource};
use crate::decisions::DecisionLog;
use crate::edge::http::address::Proxies;
use crate::edge::policy::{Permission, permits};
use crate::edge::{self, AuditLine, auth};
use crate::files::sweep::Sweeper;
use crate::limits;
use crate::outbound::Outbound;
use crate::runtime::Runtime;
use crate::shard::api::{ApplyError, RequestError, StaffRouter, Wait};
use crate::shard::membership::Isolated;
use crate::store::rows::{Pending, Rows};
use anyhow::Context as _;
use holdfast_audit::AuditLog;
use holdfast_indexer::Indexer;
use holdfast_statistics::maintenance::{MaintenanceTask, ServiceLevelMetrics};

/// Builds a node on the store of its settings.
struct Inside {
    /// The contact center to begin with, if the store has none.
    initial: Initial,
}

/// The builder of this release; `initial` is the contact center to begin with, if the store of a node has none.
#[must_use]
pub fn build(role: Role, initial: Initial) -> Box<dyn Build> {
    match role {
        Role::Node => Box::new(Inside { initial }),
        Role::Edge => Box::new(edge_process::Outside),
    }
}

/// Shards that run on an open store, how they end, and how that store is closed.
struct Running {
    router: Arc<dyn StaffRouter>,
    outside: Arc<Outbound>,
    /// The store, for what is no conversation.
    rows: Arc<dyn Rows>,
    decisions: Option<DecisionLog>,
    cluster: Option<Arc<dyn ClusterAdmin>>,
    /// Whether others cannot be reached from here, where there are others.
    isolated: Option<Isolated>,
    relay: Option<cluster::peers::LinkedRelay>,
    stop: Stop,
    close: Box<dyn FnOnce() -> Wait<()> + Send>,
}

/// Ends the shards within a deadline.
type Stop = Box<dyn FnOnce(Duration) -> Wait<()> + Send>;

impl Build for Inside {
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        (life, peer): (Lifecycle, Peering),
    ) -> Wait<anyhow::Result<Built>> {
        let settings = settings.clone();
        Box::pin(async move {
            let running = match settings.store.kind {
                // A store of one process has no peers; the port is closed.
                StoreKind::Embedded => embedded::start(&settings, &runtime, &life).await?,
                StoreKind::Cassandra => cassandra::start(&settings, &runtime, (&life, peer)).await?,
            };
            initialize(running.router.as_ref(), &runtime, self.initial).await?;
            let restored = (running.router.journals().status(), running.decisions.clone());
            let built = built(&settings, runtime.clone(), running)?;
            restore::finish(&settings.node.name, restored, &*runtime, &life).await?;
            Ok(built)
        })
    }
}

fn built(settings: &Settings, runtime: Arc<dyn Runtime>, running: Running) -> anyhow::Result<Built> {
    let deadline = settings.stop.deadline.duration();
    let strangers = strangers(settings);
    let Running { router, outside, rows, decisions, cluster, isolated, relay, stop, close } = running;
    let holds = Arc::new(edge::staff::admin::privacy::privacy(&*router));
    let files = files::open(settings, &runtime, rows.clone(), holds)?;
    let indexer = settings.search.index.then(|| start_indexer(settings, &*router));
    router.support_erasure(erasure::ports(&settings.node.name, files.clone(), indexer.clone()));
    let signer =
        auth::token::Signer::new(&router.secret()).rotating(router.journals().status(), runtime.clone());
    if let Some(files) = &files {
        runtime.spawn(Box::pin(Sweeper::new(files.clone(), router.clone(), runtime.clone()).run()));
    }
    let audit_log = start_audit_log(settings, &*router);
    let statistics = MaintenanceTask::new(router.journals());
    privacy::start(&*router, statistics.finalizer(), audit_log.clone());
    router.maintain(Arc::new(statistics));
    router.maintain(Arc::new(ServiceLevelMetrics::new(router.journals())));
    let scraped = Arc::downgrade(&router);
    crate::metrics::before_scrape(move || scraped.upgrade().iter().for_each(|it| figures::follow_ups(&**it)));
    export::start(settings, &*router)?;
    let shared = edge::ApiState::new((router.clone(), signer), runtime, Arc::new(audit), strangers, files);
    shared.audit_log.get_or_init(|| audit_log.clone());
    restore::connect(settings, decisions, &shared, &router, &outside);
    configure_console(settings, &shared.console);
    if let Some(indexer) = indexer {
        shared.indexes.set_local(indexer);
    }
    let channels = edge::channels::start(&shared, router.clone(), rows);
    outside.connect(&channels);
    channels.start_binds();
    router.maintain(channels.mailbox_job());
    shared.knowledge.get_or_init(|| knowledge::start(&*router, &outside));
    shared.outbound.get_or_init(|| outside.clone());
    let health =
        edge::staff::admin::integrations::publish(outside, router.journals(), settings.node.name.clone());
    shared.runtime.spawn(Box::pin(health));
    if let Some(isolated) = isolated.clone() {
        shared.watch_isolation(isolated);
    }
    if let Some(relay) = relay {
        relay.connect(&shared);
    }
    Ok(Built {
        public: edge::public(shared.clone()),
        within: Some(Within {
            staff: edge::staff(shared.clone(), router.clone(), &settings.listen.staff.frame_ancestors.0),
            ops: ops::Inside {
                admin_api: edge::admin(shared.clone(), router.clone()),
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

fn configure_console(settings: &Settings, console: &edge::staff::admin::config::Console) {
    let listen = &settings.listen;
    console.set_mode(settings.admin.console);
    console.set_listeners(edge::staff::admin::config::Listeners {
        public: listen.public.address,
        public_tls: listen.public.tls_certificate.is_some(),
        staff_port: listen.staff.address.port(),
    });
}

fn start_audit_log(settings: &Settings, router: &dyn StaffRouter) -> AuditLog {
    let source = router.journals();
    let (rows, runtime) = (source.rows(), source.runtime());
    let is_enabled = move || source.center().level >= edge::staff::admin::LEVEL;
    AuditLog::start(rows, runtime, &settings.node.name, is_enabled)
}

/// An unusable directory does not stop the node: the indexer logs the error and retries.
fn start_indexer(settings: &Settings, router: &dyn StaffRouter) -> Indexer {
    let options = holdfast_indexer::Options {
        directory: settings.search_directory(),
        max_age: settings.search.max_age.map(Millis::duration),
        reserve: settings.store.reserve.0,
        secret: router.secret(),
    };
    let indexer = Indexer::start(options, router.journals());
    router.filter_records_with(Arc::new(indexer.clone()));
    indexer
}

/// How many sessions strangers may create, and who says where they come from.
fn strangers(settings: &Settings) -> (auth::creations::Bounds, Proxies) {
    let Create { per_address, per_node } = settings.create;
    (auth::creations::Bounds { per_address, per_node }, Proxies::new(settings.listen.proxies.0.clone()))
}

/// Fills a store that has no configuration yet.
async fn initialize(
    router: &dyn StaffRouter,
    runtime: &Arc<dyn Runtime>,
    initial: Initial,
) -> anyhow::Result<()> {
    match initial {
        Initial::Center(text) => begin_with(router, runtime, text).await,
        Initial::Sample(options) => {
            let Some(text) = sample::fill(&options, router, &**runtime).await? else { return Ok(()) };
            begin_with(router, runtime, Some(text)).await?;
            begin_responses(router).await?;
            knowledge::fill_demo(router).await
        }
    }
}

/// Puts the first contact center in force. A store that is busy with its own start may leave that unanswered for a while.
async fn begin_with(
    router: &dyn StaffRouter,
    runtime: &Arc<dyn Runtime>,
    initial: Option<String>,
) -> anyhow::Result<()> {
    let Some(text) = initial else { return Ok(()) };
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
            Ok(_) => {
                if text == demo::CENTER {
                    begin_responses(router).await?;
                    knowledge::fill_demo(router).await?;
                }
                break;
            }
            // Another node, which was started at the same time, was faster; or this one, when it heard no answer.
            Err(ApplyError::Conflict { .. }) => break,
            Err(ApplyError::Request(error @ RequestError::Unknown)) => {
                tracing::warn!(%error, "the initial configuration may not be stored yet; retrying");
                runtime.sleep(Duration::from_millis(limits::START_AGAIN_MS.0)).await;
            }
            Err(error) => return Err(error).context("the initial contact center configuration"),
        }
    }
    Ok(())
}

/// The demo's standard responses. They are a help, not a part of its contact center: a node that was started at the same time may have
/// been faster, and a store that is busy is no reason to stop.
async fn begin_responses(router: &dyn StaffRouter) -> anyhow::Result<()> {
    match router.apply_responses(0, demo::RESPONSES.to_owned()).await {
        Ok(_) | Err(ApplyError::Conflict { .. } | ApplyError::Request(_)) => Ok(()),
        Err(error) => Err(error).context("the demo's standard responses"),
    }
}

/// Clients without a socket are told first, while they can still be answered.
fn part(edges: Arc<edge::ApiState>) -> Box<dyn FnOnce() -> Pending<()> + Send> {
    Box::new(move || Box::pin(async move { edges.part().await }))
}

/// Clients are told to come back before the workers end, so that what they asked is still answered.
fn drain(edges: Arc<edge::ApiState>, stop: Stop, deadline: Duration) -> Pending<()> {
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

/// Ready means: this node can take input, which it can as long as it is up. A store that is full or lost refuses sends and
/// leaves everything else to be answered, so the node stays ready: no other one could do better. Where it lost its shards to
/// nodes that it cannot reach, another one does.
fn ready(isolated: Option<&Isolated>) -> Result<(), String> {
    if isolated.is_some_and(|isolated| *isolated.borrow()) {
        return Err(
            "partitioned from the other nodes, which took over its shards; it rejoins when they are \
             reachable"
                .into(),
        );
    }
    Ok(())
}

fn audit(line: AuditLine) {
    let outcome = if line.allowed { "done" } else { "refused" };
    logs::audit(&line.who, line.what, &line.whom, outcome);
}

/// Admins, by the tokens and keys that the edges verify.
struct Admins {
    shared: Arc<edge::ApiState>,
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
