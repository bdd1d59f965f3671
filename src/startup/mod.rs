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
mod initial;
mod knowledge;
#[cfg(test)]
mod maps;
mod pods;
mod privacy;
mod replica;
pub(super) mod restore;
mod rewrite;
mod sample;
mod search;
pub(super) mod unprepared;
pub(super) mod upgrade;
mod watch;

use std::sync::Arc;
use std::time::Duration;

use holdfast_api::http::address::TrustedProxies;
use holdfast_api::policy::request::Origin;
use holdfast_api::policy::{self, Permission, authenticate_token, require_permission};
use holdfast_api::routes::{RouteState, admin};
use holdfast_api::{AuditLine, auth};
use holdfast_audit::{AuditLog, Class, Event, Outcome};
use holdfast_config::center::Center;
use holdfast_decision_log::DecisionLog;
use holdfast_files::sweep::Sweeper;
use holdfast_integrations::Outbound;
use holdfast_integrations::digest::DigestJob;
use holdfast_metrics::before_scrape;
use holdfast_runtime::Runtime;
use holdfast_shard::membership::IsolationReceiver;
use holdfast_shard_api::StaffRouter;
use holdfast_statistics::maintenance::{MaintenanceTask, ServiceLevelMetrics};
use holdfast_store::rows::{BoxFuture, Rows};

use crate::assembly::{BackendBuilder, BuiltBackend, InternalInterfaces, PeerSocket};
use crate::cli::demo::InitialData;
use crate::encryption::StoreKeys;
use crate::lifecycle::Lifecycle;
use crate::logs;
use crate::ops::{self, Authenticator, Caller, ClusterAdmin};
use crate::settings::{CreationLimits, Role, Settings, StoreKind};

struct NodeBuilder {
    initial: InitialData,
}

/// The builder for `role`.
#[must_use]
pub fn builder_for(role: Role, initial: InitialData) -> Box<dyn BackendBuilder> {
    match role {
        Role::Node => Box::new(NodeBuilder { initial }),
        Role::Edge => Box::new(edge_process::EdgeBuilder),
    }
}

/// Running shards on an open store, with the steps to shut both down.
struct RunningShards {
    router: Arc<dyn StaffRouter>,
    outbound: Arc<Outbound>,
    /// Direct store access, for data outside journals.
    rows: Arc<dyn Rows>,
    /// `None` unless the store is encrypted.
    keys: Option<StoreKeys>,
    decisions: DecisionLog,
    /// `None` on Cassandra.
    rewriter: Option<rewrite::Rewriter>,
    cluster: Option<Arc<dyn ClusterAdmin>>,
    /// Whether this node is partitioned from its cluster. `None` on the embedded store.
    isolated: Option<IsolationReceiver>,
    relay: Option<cluster::peers::LinkedRelay>,
    stop: StopShards,
    close: Box<dyn FnOnce() -> BoxFuture<()> + Send>,
}

/// Stops the shards within a deadline.
type StopShards = Box<dyn FnOnce(Duration) -> BoxFuture<()> + Send>;

impl BackendBuilder for NodeBuilder {
    fn build(
        self: Box<Self>,
        settings: &Settings,
        runtime: Arc<dyn Runtime>,
        (lifecycle, peer): (Lifecycle, PeerSocket),
    ) -> BoxFuture<anyhow::Result<BuiltBackend>> {
        let settings = settings.clone();
        Box::pin(async move {
            let running = match settings.store.kind {
                // The embedded store has no peers, so the peer socket is not served.
                StoreKind::Embedded => embedded::start(&settings, &runtime, &lifecycle).await?,
                StoreKind::Cassandra => cassandra::start(&settings, &runtime, &lifecycle, peer).await?,
            };
            let (router, before) = (running.router.clone(), running.router.center());
            if before.version > 0 {
                // A changed `--center` file is a decision too.
                running.decisions.open_for_router(&router);
            }
            initial::initialize(&*router, &*runtime, settings.store.kind, self.initial).await?;
            let (status, decisions) = (running.router.journals().status(), running.decisions.clone());
            let built = build_backend(&settings, runtime.clone(), running)?;
            if let Some(log) = built.internal.as_ref().and_then(|internal| internal.ops.audit_log.as_ref()) {
                open_audit_log(log, &settings, [&before, &router.center()]).await;
            }
            restore::wait_for_replay(&settings.node.name, status, decisions, &*runtime, &lifecycle).await;
            Ok(built)
        })
    }
}

fn build_backend(
    settings: &Settings,
    runtime: Arc<dyn Runtime>,
    running: RunningShards,
) -> anyhow::Result<BuiltBackend> {
    let (deadline, client_rules) = (settings.stop.deadline.duration(), limits_and_proxies(settings));
    let RunningShards {
        router, outbound, rows, keys, decisions, cluster, isolated, relay, stop, close, ..
    } = running;
    let holds = Arc::new(policy::privacy(&*router));
    let files = files::open(settings, &runtime, rows.clone(), holds, keys.as_ref())?;
    let indexer = search::start(settings, &*router, relay.as_ref(), keys.as_ref());
    router.set_erasure_ports(erasure::ports(&settings.node.name, files.clone(), indexer.clone()));
    let signer =
        auth::token::Signer::new(&router.secret()).with_rotation(router.journals().status(), runtime.clone());
    if let Some(files) = &files {
        runtime.spawn(Box::pin(Sweeper::new(files.clone(), router.clone(), runtime.clone()).run()));
    }
    let audit_log = start_audit_log(settings, &*router);
    let statistics = MaintenanceTask::new(router.journals());
    let finalizer = statistics.finalizer();
    register_jobs_and_metrics(&router, statistics);
    export::start(settings, &*router)?;
    let api =
        holdfast_api::ApiState::new(router.clone(), signer, runtime, Arc::new(audit), client_rules, files);
    api.audit_log.get_or_init(|| audit_log.clone());
    restore::start_log_and_replay(settings, decisions, &api, &router, &outbound);
    configure_console(settings, &RouteState::get_or_init(&api).console);
    if !settings.listen.pace_boards {
        tracing::warn!("listen.pace_boards = false has no effect; remove it");
    }
    if let Some(indexer) = indexer {
        api.indexes.set_local(indexer);
    }
    let channels = holdfast_api::routes::providers::start(&api, router.clone(), rows);
    outbound.attach_channels(&channels);
    channels.start_binds();
    [channels.mailbox_job(), channels.renewal_job()].into_iter().for_each(|job| router.register_job(job));
    privacy::start(&*router, finalizer, audit_log.clone(), Arc::downgrade(&channels), running.rewriter);
    router
        .register_job(Arc::new(DigestJob { router: Arc::downgrade(&router), outbound: (*outbound).clone() }));
    api.knowledge.get_or_init(|| knowledge::start(&*router, &outbound));
    api.outbound.get_or_init(|| outbound.clone());
    let health = admin::integrations::publish(outbound, router.journals(), settings.node.name.clone());
    api.runtime.spawn(Box::pin(health));
    if let Some(isolated) = isolated.clone() {
        api.watch_isolation(isolated);
    }
    if let Some(relay) = relay {
        relay.connect(&api);
    }
    let frame_ancestors = &settings.listen.staff.frame_ancestors.0;
    Ok(BuiltBackend {
        public_routes: holdfast_api::public_router(api.clone()),
        internal: Some(InternalInterfaces {
            staff_routes: holdfast_api::staff_router(api.clone(), router.clone(), frame_ancestors),
            ops: ops::AdminBackend {
                admin_api: holdfast_api::admin_router(api.clone(), router.clone()),
                audit_log: Some(audit_log),
                router,
                files: api.files.clone(),
                channels: Some(channels),
                authenticator: Arc::new(AdminAuthenticator { api: api.clone() }),
                cluster,
                drills_enabled: settings.node.drills,
            },
        }),
        readiness_check: Arc::new(move || check_ready(isolated.as_ref())),
        redirect_clients: redirect_clients(api.clone()),
        drain: Box::new(move || drain(api, stop, deadline)),
        close,
    })
}

fn register_jobs_and_metrics(router: &Arc<dyn StaffRouter>, statistics: MaintenanceTask) {
    let jobs = [router.parked_copy_job(), router.absent_assignees_job(), Some(router.assignment_job())];
    jobs.into_iter().flatten().for_each(|job| router.register_job(job));
    router.register_job(Arc::new(statistics));
    router.register_job(Arc::new(ServiceLevelMetrics::new(router.journals())));
    let scraped = Arc::downgrade(router);
    before_scrape(move || scraped.upgrade().iter().for_each(|it| figures::record_follow_ups(&**it)));
}

fn configure_console(settings: &Settings, console: &admin::config::Console) {
    let listen = &settings.listen;
    console.set_mode(settings.admin.console);
    console.set_listeners(admin::config::Listeners {
        public_addr: listen.public.address,
        public_tls: listen.public.tls_certificate.is_some(),
        staff_port: listen.staff.address.port(),
    });
}

fn start_audit_log(settings: &Settings, router: &dyn StaffRouter) -> AuditLog {
    let source = router.journals();
    let rows = source.rows();
    let runtime = source.runtime();
    AuditLog::start(rows, runtime, &settings.node.name)
}

/// Also records what changed `--center` files did to the accounts.
async fn open_audit_log(log: &AuditLog, settings: &Settings, [before, now]: [&Center; 2]) {
    if before.version > 0 && now.version > before.version {
        let event = Event::new("system", admin::audit::ACCOUNT_CHANGE_ACTION);
        let events = admin::audit::account_changes(&event, before, now);
        events.iter().for_each(|event| log.record(Class::Change, event, Outcome::Done));
    }
    // A container may get a new name at each start.
    log.mark_running(if settings.store.kind == StoreKind::Embedded { "" } else { &settings.node.name }).await;
}

/// The limits on anonymous session creation, and the proxies trusted to report client addresses.
fn limits_and_proxies(settings: &Settings) -> (auth::creations::CreationsPerMinute, TrustedProxies) {
    let CreationLimits { per_address, per_node } = settings.create;
    (
        auth::creations::CreationsPerMinute { per_address, per_node },
        TrustedProxies::new(settings.listen.proxies.0.clone()),
    )
}

/// The first shutdown step: tells HTTP clients to use another node, while this one can still respond to them.
fn redirect_clients(api: Arc<holdfast_api::ApiState>) -> Box<dyn FnOnce() -> BoxFuture<()> + Send> {
    Box::new(move || Box::pin(async move { api.drain_requests().await }))
}

/// Tells clients to reconnect before the workers stop, so that pending requests still get responses.
fn drain(api: Arc<holdfast_api::ApiState>, stop: StopShards, deadline: Duration) -> BoxFuture<()> {
    Box::pin(async move {
        api.drain_sockets().await;
        if let Some(channels) = api.channels.get() {
            channels.unbind().await;
        }
        futures_util::future::join(api.indexes.stop(), stop(deadline)).await;
        if let Some(log) = api.decisions.get() {
            log.flush().await;
        }
        if let Some(log) = api.audit_log.get() {
            log.close().await;
        }
    })
}

/// A node is unready only while other nodes serve its shards because it is partitioned or slow. It stays ready
/// when the store is full or unreachable, because only writes fail and no other node would do better.
fn check_ready(isolated: Option<&IsolationReceiver>) -> Result<(), String> {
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
    let outcome = if line.is_allowed { "done" } else { "refused" };
    logs::audit(&line.actor, line.action, &line.object, outcome);
}

/// Authenticates admins with the same tokens and keys as the staff API.
struct AdminAuthenticator {
    api: Arc<holdfast_api::ApiState>,
}

impl Authenticator for AdminAuthenticator {
    fn authenticate(&self, bearer: &str) -> Option<Caller> {
        let staff = authenticate_token(bearer, &self.api).ok()?;
        let admin = require_permission(&self.api, &staff, Permission::Administer).is_ok();
        Some(Caller { name: staff.audit_name(), is_admin: admin })
    }

    fn origin(&self, request: &axum::http::request::Parts) -> Origin {
        Origin::from_parts(request, &self.api)
    }
}
