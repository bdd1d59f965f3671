//! Brings a node into its cluster: it resumes from its Raft log, joins through the seed addresses, or
//! bootstraps a new generation (protocol trace F8). A node with seeds bootstraps only with `cluster.found =
//! "once"`.
//!
//! The store's cluster row decides which node bootstraps. A bootstrapping node claims a generation, fences
//! all earlier ones and initializes its Raft log. It then marks the generation as finished in the row, and
//! only after that admits other nodes.
//!
//! A generation whose bootstrap is unfinished therefore has no other members. A node that finds the row
//! unchanged after a full join attempt claims the next generation. If several nodes compete, only one
//! finishes its bootstrap. Once a bootstrap has finished, nodes with empty directories wait to join that
//! cluster.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_base::limits;
use holdfast_cluster::transport::Peer;
use holdfast_cluster::{Cluster, Config, JoinError, OpenError};
use holdfast_runtime::{Backoff, Runtime};
use holdfast_shard::generation::{self, GenerationError};
use holdfast_shard::{ClusterNode, NodeIdentity, Ports, StartError, start_cluster_node};
use holdfast_store::cluster_rows::ClusterRow as Row;
use holdfast_store::rows::Rows;

use super::transport::{InboundPipes, RaftTransport};
use crate::lifecycle::Lifecycle;
use crate::settings::{BootstrapPolicy, Settings};
use crate::startup::unprepared::check_before_bootstrap;

/// Retries of the configuration read at startup, which take about a minute. They are bounded because a
/// configuration that cannot be decoded gives the same error as an unavailable store.
const CONFIG_READ_RETRIES: u32 = 15;

pub(super) struct ClusterRowView {
    /// The row as last read or written.
    pub row: Row,
    pub is_claimed_here: bool,
}

pub(super) struct RaftInputs<'a> {
    pub directory: PathBuf,
    pub config: Config,
    pub transport: Arc<RaftTransport>,
    pub pipes: &'a InboundPipes,
}

impl RaftInputs<'_> {
    async fn open(&self) -> Result<Cluster, OpenError> {
        let directory = self.directory.clone();
        let config = self.config.clone();
        let transport = self.transport.clone();
        self.pipes.raft_thread().run(async move { Cluster::open(&directory, config, transport).await }).await
    }
}

/// The inputs for joining or bootstrapping.
pub(super) struct Bootstrap<'a> {
    pub settings: &'a Settings,
    /// The advertised peer address.
    pub peer_address: &'a str,
    pub lifecycle: &'a Lifecycle,
    pub runtime: &'a Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    /// The timeout of a join attempt, which is also the time a bootstrapping node has to finish.
    pub base_join_timeout: Duration,
}

impl Bootstrap<'_> {
    /// Reads the cluster row. If there is none, claims the first generation if allowed, or waits for another
    /// node to do so.
    pub async fn read_or_claim_row(&self) -> anyhow::Result<ClusterRowView> {
        loop {
            if let Some(row) = self.read_row().await? {
                return Ok(ClusterRowView { row, is_claimed_here: false });
            }
            if !self.may_bootstrap() {
                self.report_waiting("waiting for another node to bootstrap the cluster".to_owned());
            } else if let Some(row) = self.claim_generation_after(None).await? {
                return Ok(ClusterRowView { row, is_claimed_here: true });
            }
            self.pause().await;
        }
    }

    /// Joins or bootstraps the cluster. Returns once the ownership map is known.
    pub async fn join_or_bootstrap(
        &self,
        mut stored: ClusterRowView,
        raft: &RaftInputs<'_>,
    ) -> anyhow::Result<Cluster> {
        let pipes = raft.pipes;
        loop {
            let cluster = raft.open().await.context("cannot start Raft")?;
            let is_new = cluster.status().voters.is_empty();
            if is_new && !stored.is_claimed_here && self.settings.cluster.join.is_empty() {
                stored = ClusterRowView { row: self.claim_generation().await?, is_claimed_here: true };
            }
            let is_member = if is_new && stored.is_claimed_here {
                self.bootstrap(&cluster, &mut stored).await?
            } else {
                self.join(&cluster, &mut stored, pipes).await?
            };
            if is_member {
                pipes.start_serving(cluster.clone());
                return Ok(cluster);
            }
            pipes.stop_serving();
            cluster.stop_and_delete().await?;
            self.pause().await;
        }
    }

    /// Starts the shards, and retries with backoff while the configuration cannot be read.
    pub async fn start_shards(
        &self,
        ports: Ports,
        identity: NodeIdentity,
    ) -> Result<ClusterNode, StartError> {
        let mut backoff = Backoff::STARTUP;
        let mut retries = 0;
        loop {
            match start_cluster_node(self.runtime.clone(), self.rows.clone(), ports.clone(), identity.clone())
                .await
            {
                Err(error @ StartError::Config(_)) if retries < CONFIG_READ_RETRIES => {
                    self.report_waiting(error.to_string())
                }
                started => {
                    self.lifecycle.set_waiting_for(None);
                    return started;
                }
            }
            self.runtime.sleep(backoff.next_delay()).await;
            retries += 1;
        }
    }

    /// Initializes Raft and finishes the generation. Returns `false` if another node has superseded it.
    async fn bootstrap(&self, cluster: &Cluster, stored: &mut ClusterRowView) -> anyhow::Result<bool> {
        while let Err(error) = check_before_bootstrap(self.settings, &**self.runtime, &*self.rows).await {
            self.report_waiting(format!("{error:#}"));
            self.runtime.sleep(Duration::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.1)).await;
        }
        let generation = stored.row.generation;
        cluster
            .bootstrap(
                generation,
                limits::DEFAULT_SHARD_COUNT,
                Duration::from_millis(limits::BOOTSTRAP_TIMEOUT_MS),
            )
            .await?;
        let is_member = self.confirm_generation(generation, stored).await?;
        if is_member {
            tracing::info!(generation, "this node bootstrapped the cluster");
        }
        Ok(is_member)
    }

    /// Resumes membership or joins. Returns `false` if the node must start over with the updated `stored`.
    async fn join(
        &self,
        cluster: &Cluster,
        stored: &mut ClusterRowView,
        pipes: &InboundPipes,
    ) -> anyhow::Result<bool> {
        let voters = cluster.status().voters;
        let votes_alone = voters == [cluster.name().clone()];
        // If this node is the only voter, its bootstrap may have been interrupted. It must admit no peers
        // until the generation is marked as finished.
        if !votes_alone {
            pipes.start_serving(cluster.clone());
        }
        // The map on disk is enough to start, unless the cluster may have been replaced after losing its
        // majority.
        let knows_map = votes_alone || !voters.is_empty() && !self.bootstraps_once();
        let seeds = self.settings.cluster.join.0.iter().filter(|address| *address != self.peer_address);
        let seeds: Vec<Peer> = seeds.map(|address| Peer { name: None, address: address.clone() }).collect();
        let mut changed = cluster.watch_applied();
        loop {
            let joined = tokio::select! {
                biased;
                _ = changed.wait_for(|_| cluster.map().map.is_bootstrapped()), if knows_map => Ok(()),
                joined = cluster.join(&seeds, self.join_timeout(&stored.row)) => joined,
            };
            match joined {
                Ok(()) => return self.confirm_generation(cluster.map().map.generation(), stored).await,
                Err(JoinError::NobodyAnswered(reason)) => {
                    if let Some(is_member) = self.handle_join_timeout(cluster, stored, &reason).await? {
                        return Ok(is_member);
                    }
                }
                // A cluster admitted this node, but was replaced before the node received the Raft log.
                Err(JoinError::OtherCluster) if self.bootstraps_once() => return Ok(false),
                Err(error) => return Err(error.into()),
            }
            self.pause().await;
        }
    }

    /// Handles a join attempt that got no response. Returns `None` to try again.
    async fn handle_join_timeout(
        &self,
        cluster: &Cluster,
        stored: &mut ClusterRowView,
        reason: &str,
    ) -> anyhow::Result<Option<bool>> {
        if self.preempt_stalled_bootstrap(stored).await? {
            return Ok(Some(false));
        }
        let status = cluster.status();
        let view = cluster.map();
        let is_obsolete = if view.map.is_bootstrapped() {
            !self.confirm_generation(view.map.generation(), stored).await?
        } else {
            // Detects that this node crashed during a bootstrap, before it wrote the generation to the Raft
            // log. No peer was admitted, so the log can be discarded.
            status.voters == [cluster.name().clone()] && status.applied_index == status.last_log_index
        };
        if is_obsolete {
            return Ok(Some(false));
        }
        self.report_waiting(self.waiting_message(&stored.row, reason));
        Ok(None)
    }

    /// Whether `generation` is current in the store. Also marks a newly bootstrapped generation as finished.
    async fn confirm_generation(&self, generation: u32, stored: &mut ClusterRowView) -> anyhow::Result<bool> {
        let is_member = loop {
            if let Some(is_current) =
                self.pause_on_store_error(generation::is_active(&*self.rows, generation).await).await?
            {
                break is_current;
            }
        };
        if is_member {
            return Ok(true);
        }
        let row = self.read_row().await?.unwrap_or_else(|| stored.row.clone());
        // This node's claim remains valid only while the row is unchanged.
        *stored = ClusterRowView { is_claimed_here: stored.is_claimed_here && row == stored.row, row };
        if self.bootstraps_once() {
            tracing::warn!(generation, "discarding the Raft log of an obsolete generation");
            return Ok(false);
        }
        bail!(
            "this node's Raft log belongs to generation {generation}, which generation {} has fenced: \
             another cluster was bootstrapped on this store. Empty {} and start the node with --join and \
             the address of a running node",
            stored.row.generation,
            self.settings.store.directory.join("raft").display()
        );
    }

    /// Claims the next generation if the latest is unfinished and did not change during the join attempt.
    async fn preempt_stalled_bootstrap(&self, stored: &mut ClusterRowView) -> anyhow::Result<bool> {
        let Some(row) = self.read_row().await? else { return Ok(false) };
        let is_abandoned = self.may_bootstrap() && row.is_fencing_pending() && row == stored.row;
        let taken = if is_abandoned { self.claim_generation_after(Some(&row)).await? } else { None };
        *stored = ClusterRowView { is_claimed_here: taken.is_some(), row: taken.unwrap_or(row) };
        Ok(stored.is_claimed_here)
    }

    /// The timeout of a join attempt, which grows with each failed bootstrap. Otherwise nodes with slow disks
    /// could preempt each other forever.
    fn join_timeout(&self, row: &Row) -> Duration {
        self.base_join_timeout
            * row.generation.saturating_sub(row.fenced_below).clamp(1, limits::JOIN_TIMEOUT_FACTOR_MAX)
    }

    fn waiting_message(&self, row: &Row, reason: &str) -> String {
        let generation = row.generation;
        if row.is_fencing_pending() {
            return format!("waiting for the node that bootstraps generation {generation}: {reason}");
        }
        let lost = if self.bootstraps_once() {
            format!(
                ". It will not bootstrap a new one. Only if the Raft directories of all nodes are \
                 permanently lost, run: holdfast cluster refound {generation}"
            )
        } else {
            String::new()
        };
        format!("waiting for its cluster, generation {generation}: {reason}{lost}")
    }

    fn bootstraps_once(&self) -> bool {
        self.settings.cluster.found == BootstrapPolicy::Once
    }

    /// Whether this node may bootstrap. A node with seed addresses may do so only if it is a designated
    /// voter. Seed addresses point only to designated voters, so joining nodes could not discover a cluster
    /// bootstrapped by any other node.
    fn may_bootstrap(&self) -> bool {
        let cluster = &self.settings.cluster;
        let name = &self.settings.node.name;
        let is_chosen = cluster.electorate.is_empty() || cluster.electorate.contains(name);
        cluster.join.is_empty() || (self.bootstraps_once() && is_chosen)
    }

    /// A random cluster secret for the first generation.
    fn random_secret(&self) -> [u8; 32] {
        let drawn = [self.runtime.random().to_be_bytes(), self.runtime.random().to_be_bytes()].concat();
        drawn.try_into().expect("two u128 values make 32 bytes")
    }

    async fn read_row(&self) -> anyhow::Result<Option<Row>> {
        loop {
            if let Some(row) = self.pause_on_store_error(generation::read_cluster(&*self.rows).await).await? {
                return Ok(row);
            }
        }
    }

    async fn claim_generation(&self) -> anyhow::Result<Row> {
        loop {
            let begun =
                generation::begin(&*self.rows, limits::DEFAULT_SHARD_COUNT, self.random_secret()).await;
            if let Some(row) = self.pause_on_store_error(begun).await? {
                return Ok(row);
            }
        }
    }

    async fn claim_generation_after(&self, seen: Option<&Row>) -> anyhow::Result<Option<Row>> {
        let begun =
            generation::begin_after(&*self.rows, seen, limits::DEFAULT_SHARD_COUNT, self.random_secret())
                .await;
        // After an unknown outcome, the caller rereads the row.
        Ok(self.pause_on_store_error(begun).await?.flatten())
    }

    /// Turns a store error into a pause and `None`, so that the caller retries.
    async fn pause_on_store_error<T>(&self, result: Result<T, GenerationError>) -> anyhow::Result<Option<T>> {
        match result {
            Err(error @ GenerationError::Store(_)) => {
                self.report_waiting(error.to_string());
                self.pause().await;
                Ok(None)
            }
            result => Ok(Some(result?)),
        }
    }

    fn report_waiting(&self, reason: String) {
        if self.lifecycle.waiting_for().as_ref() != Some(&reason) {
            tracing::warn!(error = reason, "the node has not joined its cluster yet");
        }
        self.lifecycle.set_waiting_for(Some(reason));
    }

    async fn pause(&self) {
        self.runtime.sleep(Duration::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.0)).await;
    }
}
