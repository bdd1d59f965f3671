//! Starts and stops a node's shards. A single node takes a generation, reads the configuration, and starts a
//! worker for every shard.

pub mod cluster;
pub mod edge;
mod gather;
mod poll;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use holdfast_base::limits;
use holdfast_config_store::accounts::revocations;
use holdfast_config_store::centers::Centers;
use holdfast_config_store::levels::Levels;
use holdfast_config_store::secrets::{self, SecretDirectory};
use holdfast_config_store::{responses, versions};
use holdfast_runtime::Runtime;
use holdfast_shard_api::StaffRouter;
use holdfast_shard_api::access::Access;
use holdfast_shard_api::outbound::{NoOutbound, OutboundPort};
use holdfast_shard_api::overview::Overviews;
use holdfast_store::contacts::Hasher;
use holdfast_store::journal::Epoch;
use holdfast_store::rows::{FenceKey, ReadError, Rows};
use holdfast_store::status::StatusCell;

use crate::fence::{CheckPace, FenceChecks};
use crate::generation::{self, GenerationError};
use crate::restore::RebasedStore;
use crate::router::single_node::SingleNodeRouter;
use crate::services::NodeServices;
use crate::services::local::{LocalShards, NoRemoteShards, RemoteShards};
use crate::services::overload::Overload;
use crate::services::recovery::RecoveryQueue;
use crate::start::gather::poll_overview;
use crate::takeovers::TakeoverLog;
use crate::worker::ExitReason;
use crate::worker::workers::ShardWorkers;

/// The incarnation number of a single node. It is constant, because each start takes a new generation.
const INCARNATION: u64 = 1;

/// The running shards of a node.
pub struct Shards {
    pub router: Arc<dyn StaffRouter>,
    #[cfg(test)]
    pub(crate) overload: Overload,
    pub count: u16,
    pub generation: u32,
    workers: Arc<ShardWorkers>,
    /// Lets a test make a list busy without thousands of conversations.
    #[cfg(test)]
    pub(super) list_writer: Arc<holdfast_store::monthly::ListWriter>,
}

/// Why the shards could not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error(transparent)]
    Generation(#[from] GenerationError),
    #[error("the configuration in the store cannot be read: {0}")]
    Config(ReadError),
}

/// How shards are run.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// The number of shards, which must match the number in the store.
    pub shards: u16,
    pub fence_check_pace: CheckPace,
}

/// Starts all shards in a new generation, with the default rate limit of fence checks.
///
/// # Errors
/// A store operation failed or has an unknown outcome, or the store has a different number of shards.
pub async fn start(
    runtime: Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    shards: u16,
) -> Result<Shards, StartError> {
    let options = Options { shards, fence_check_pace: CheckPace::default() };
    start_with(runtime, rows, options, Arc::new(NoOutbound), LocalSettings::default()).await
}

/// The process settings that complete the configuration on one node.
#[derive(Clone, Debug, Default)]
pub struct LocalSettings {
    /// Where `file:NAME` references are resolved.
    pub secret_directory: Option<PathBuf>,
    /// Applies if the configuration has no `[messaging]`.
    pub public_url: Option<String>,
}

/// Like [`start`], with access to external systems and with local settings.
///
/// # Errors
/// As for [`start`].
pub async fn start_with(
    runtime: Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    options: Options,
    outbound: Arc<dyn OutboundPort>,
    local: LocalSettings,
) -> Result<Shards, StartError> {
    let shards = options.shards;
    let secret = [runtime.random().to_be_bytes(), runtime.random().to_be_bytes()].concat();
    let secret: [u8; 32] = secret.try_into().expect("twice 16 bytes are 32");
    let cluster = generation::start_generation(&*rows, shards, secret).await?;
    let ports = (runtime.clone(), rows.clone());
    let remote = Arc::new(NoRemoteShards);
    let services = create_services(ports, (shards, cluster.secret), remote, local).await?;
    let services = NodeServices { outbound, ..services };
    #[cfg(test)]
    let list_writer = services.list_writer.clone();
    let incarnation = FenceKey { generation: cluster.generation, number: INCARNATION };
    let fence_checks = FenceChecks::start(&runtime, rows, incarnation, options.fence_check_pace);
    let (workers, mut worker_exits) = ShardWorkers::new(&services, fence_checks);
    let epoch = Epoch::new(cluster.generation, 1);
    for shard in 0..shards {
        workers.start(shard, epoch);
    }
    holdfast_metrics::shard().shards_owned.set(i64::from(shards));
    let node = runtime.clone();
    let running = Arc::downgrade(&workers);
    runtime.spawn(Box::pin(async move {
        while let Some(ended) = worker_exits.recv().await {
            match ended.reason {
                Some(ExitReason::Stopped) => {}
                Some(ExitReason::EpochExhausted) => {
                    running.upgrade().iter().for_each(|workers| workers.restart_in_next_epoch(&ended))
                }
                Some(ExitReason::Evicted) => node.terminate("the node was evicted"),
                None => node.terminate("a shard worker failed"),
            }
        }
    }));
    runtime.spawn(Box::pin(poll_overview(services.clone(), None)));
    tracing::info!(generation = cluster.generation, shards, "starting shards");
    Ok(Shards {
        #[cfg(test)]
        overload: services.overload.clone(),
        router: Arc::new(SingleNodeRouter::new(services)),
        count: shards,
        generation: cluster.generation,
        workers,
        #[cfg(test)]
        list_writer,
    })
}

/// Reads the configuration, and creates the node-wide services.
///
/// # Errors
/// When the configuration cannot be read.
pub async fn create_services(
    (runtime, rows): (Arc<dyn Runtime>, Arc<dyn Rows>),
    (shards, secret): (u16, [u8; 32]),
    remote: Arc<dyn RemoteShards>,
    local: LocalSettings,
) -> Result<NodeServices, StartError> {
    let centers = Arc::new(Centers::new(SecretDirectory::new(local.secret_directory, &runtime)));
    centers.set_default_public_url(local.public_url);
    versions::load(&*rows, &*runtime, &centers).await.map_err(StartError::Config)?;
    responses::load(&*rows, &centers).await.map_err(StartError::Config)?;
    let access = Arc::new(Access::default());
    revocations::reload(&*rows, &access).await.map_err(StartError::Config)?;
    let status = StatusCell::default();
    status.load(&*rows).await.map_err(StartError::Config)?;
    let rows: Arc<dyn Rows> = match status.get().timestamp_base {
        Some(base) => Arc::new(RebasedStore { rows, base }),
        None => rows,
    };
    secrets::watch(&centers);
    let local_shards = LocalShards::new(shards, remote);
    let takeover_log = TakeoverLog::new(runtime.clone());
    let recovery = RecoveryQueue::new(runtime.clone());
    let overviews = Overviews::new(shards);
    let levels = Levels::single(runtime.clone());
    Ok(NodeServices {
        overload: Overload::new(runtime.clone()),
        runtime,
        rows,
        local_shards,
        centers,
        access,
        revisions: None,
        status,
        levels,
        queue_stats: Arc::default(),
        overviews,
        takeover_log,
        health: Arc::default(),
        recovery,
        outbound: Arc::new(NoOutbound),
        hasher: Hasher::new(&secret),
        list_writer: Arc::default(),
        first_month: Arc::default(),
        record_filter: Arc::default(),
        page_reads: Arc::default(),
        list_cache: Arc::default(),
        cluster_secret: secret,
        maintenance_jobs: Default::default(),
        erasure_ports: Arc::default(),
    })
}

impl Shards {
    /// Stops the workers once they have nothing in flight, or when the deadline has passed.
    pub async fn stop(self, deadline: Duration) {
        let timeout = deadline.min(Duration::from_millis(limits::WORKER_STOP_TIMEOUT_MS));
        join_all((0..self.count).map(|shard| self.workers.stop(shard, timeout))).await;
    }
}
