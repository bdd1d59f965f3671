//! How a node comes into its cluster: it goes on as the member that it was, joins through the nodes that it is told of, or
//! founds a cluster with a generation of its own (protocol trace F8). Never founds where it was told to join, unless it is the
//! first of nodes that found one together, once.
//!
//! The cluster's row decides. A founder takes a generation, fences all before it, and begins the log of the agreement on its own
//! disk; only then does it finish the generation in the row, and only after that does it let anybody in. So a generation that
//! was begun only is nobody's: whoever finds it unchanged after a whole try to join takes the next one in its place, and one of
//! all founders finishes. A generation that is finished has a cluster, and nodes with empty directories wait for that.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_cluster::transport::Peer;
use holdfast_cluster::{Cluster, Config, JoinError, OpenError};

use super::super::super::config::{Found, Settings};
use super::super::super::lifecycle::Lifecycle;
use super::transport::{Linked, Pipes};
use crate::limits;
use crate::node::backend::unprepared::check_before_bootstrap;
use crate::runtime::Runtime;
use crate::shard::generation::{self, GenerationError};
use crate::shard::{Many, NodeIdentity, Ports, StartError, start_many};
use crate::store::codec::cluster::Cluster as Row;
use crate::store::rows::Rows;

/// Retries of the configuration read at startup, which take about a minute. They are bounded because a
/// configuration that cannot be decoded gives the same error as an unavailable store.
const CONFIG_RETRIES: u32 = 15;

/// What the store knows of the cluster.
pub(super) struct Stored {
    /// The cluster's row.
    pub row: Row,
    /// Whether its newest generation was begun just now, by this node.
    pub taken: bool,
}

/// Where its member of the agreement is opened.
pub(super) struct Log<'a> {
    pub directory: PathBuf,
    pub config: Config,
    pub transport: Arc<Linked>,
    pub pipes: &'a Pipes,
}

impl Log<'_> {
    async fn open(&self) -> Result<Cluster, OpenError> {
        let (directory, config) = (self.directory.clone(), self.config.clone());
        let transport = self.transport.clone();
        self.pipes.apart().run(async move { Cluster::open(&directory, config, transport).await }).await
    }
}

/// What a node comes into its cluster with.
pub(super) struct Founding<'a> {
    pub settings: &'a Settings,
    /// Where others reach it.
    pub address: &'a str,
    pub life: &'a Lifecycle,
    pub runtime: &'a Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    /// How long a try to join takes, and the first founder is waited for.
    pub within: Duration,
}

impl Founding<'_> {
    /// The cluster's row. In a store where nobody was born yet a node that may found begins the first generation; one that is
    /// to join waits for somebody who does.
    pub async fn stored(&self) -> anyhow::Result<Stored> {
        loop {
            if let Some(row) = self.row().await? {
                return Ok(Stored { row, taken: false });
            }
            if !self.may_found() {
                self.wait_for("waiting for another node to bootstrap the cluster".to_owned());
            } else if let Some(row) = self.begin_after(None).await? {
                return Ok(Stored { row, taken: true });
            }
            self.pause().await;
        }
    }

    /// Comes into the cluster; on return the map is known.
    pub async fn enter(&self, mut stored: Stored, log: &Log<'_>) -> anyhow::Result<Cluster> {
        let pipes = log.pipes;
        loop {
            let cluster = log.open().await.context("cannot start Raft")?;
            let is_new = cluster.status().voters.is_empty();
            if is_new && !stored.taken && self.settings.cluster.join.is_empty() {
                stored = Stored { row: self.begin().await?, taken: true };
            }
            let is_in = if is_new && stored.taken {
                self.found(&cluster, &mut stored).await?
            } else {
                self.join(&cluster, &mut stored, pipes).await?
            };
            if is_in {
                pipes.serves(cluster.clone());
                return Ok(cluster);
            }
            pipes.rests();
            cluster.forget().await?;
            self.pause().await;
        }
    }

    /// Starts the shards, and retries with backoff while the configuration cannot be read.
    pub async fn start_shards(&self, ports: Ports, identity: NodeIdentity) -> Result<Many, StartError> {
        let (mut backoff, longest) = limits::START_AGAIN_MS;
        let mut retries = 0;
        loop {
            match start_many((self.runtime.clone(), self.rows.clone()), ports.clone(), identity.clone()).await
            {
                Err(error @ StartError::Config(_)) if retries < CONFIG_RETRIES => {
                    self.wait_for(error.to_string())
                }
                started => {
                    self.life.wait_for(None);
                    return started;
                }
            }
            self.runtime.sleep(Duration::from_millis(backoff)).await;
            backoff = (backoff * 2).min(longest);
            retries += 1;
        }
    }

    /// Begins the agreement, and finishes the generation. False: somebody else was faster.
    async fn found(&self, cluster: &Cluster, stored: &mut Stored) -> anyhow::Result<bool> {
        while let Err(error) = check_before_bootstrap(self.settings, &**self.runtime, &*self.rows).await {
            self.wait_for(format!("{error:#}"));
            self.runtime.sleep(Duration::from_millis(limits::START_AGAIN_MS.1)).await;
        }
        let generation = stored.row.generation;
        cluster.bootstrap(generation, limits::SHARDS, Duration::from_millis(limits::FOUND_WITHIN)).await?;
        let is_in = self.is_in_force(generation, stored).await?;
        if is_in {
            tracing::info!(generation, "this node bootstrapped the cluster");
        }
        Ok(is_in)
    }

    /// Goes on as the member that it was, or becomes one. False: this node is to begin anew, with what is stored now.
    async fn join(&self, cluster: &Cluster, stored: &mut Stored, pipes: &Pipes) -> anyhow::Result<bool> {
        let voters = cluster.status().voters;
        let votes_alone = voters == [cluster.name().clone()];
        // A founder that was cut short lets nobody in before its generation is finished.
        if !votes_alone {
            pipes.serves(cluster.clone());
        }
        // A map on disk is enough to begin with, except where a majority that never comes back may have been replaced.
        let knows_map = votes_alone || !voters.is_empty() && !self.founds_once();
        let via = self.settings.cluster.join.0.iter().filter(|address| *address != self.address);
        let via: Vec<Peer> = via.map(|address| Peer { name: None, address: address.clone() }).collect();
        let mut changed = cluster.changed();
        loop {
            let joined = tokio::select! {
                biased;
                _ = changed.wait_for(|_| cluster.map().map.is_founded()), if knows_map => Ok(()),
                joined = cluster.join(&via, self.patience(&stored.row)) => joined,
            };
            match joined {
                Ok(()) => return self.is_in_force(cluster.map().map.generation(), stored).await,
                Err(JoinError::NobodyAnswered(why)) => {
                    if let Some(is_in) = self.unanswered(cluster, stored, &why).await? {
                        return Ok(is_in);
                    }
                }
                // It was let in, and that cluster ended before its log came.
                Err(JoinError::OtherCluster) if self.founds_once() => return Ok(false),
                Err(error) => return Err(error.into()),
            }
            self.pause().await;
        }
    }

    /// What a try to join that nobody answered comes to; `None`: to another one.
    async fn unanswered(
        &self,
        cluster: &Cluster,
        stored: &mut Stored,
        why: &str,
    ) -> anyhow::Result<Option<bool>> {
        if self.takes_over(stored).await? {
            return Ok(Some(false));
        }
        let (status, view) = (cluster.status(), cluster.map());
        let is_over = if view.map.is_founded() {
            !self.is_in_force(view.map.generation(), stored).await?
        } else {
            // A founder that died before its log said of which generation it is. It let nobody in.
            status.voters == [cluster.name().clone()] && status.applied == status.last_log
        };
        if is_over {
            return Ok(Some(false));
        }
        self.wait_for(self.waits(&stored.row, why));
        Ok(None)
    }

    /// Whether the agreement of a generation is the one that the store knows; that of a founder comes to be here.
    async fn is_in_force(&self, generation: u32, stored: &mut Stored) -> anyhow::Result<bool> {
        let is_in = loop {
            if let Some(said) = self.certain(generation::is_in_force(&*self.rows, generation).await).await? {
                break said;
            }
        };
        if is_in {
            return Ok(true);
        }
        let row = self.row().await?.unwrap_or_else(|| stored.row.clone());
        // A number that was taken here is worth something while nobody has taken another.
        *stored = Stored { taken: stored.taken && row == stored.row, row };
        if self.founds_once() {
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

    /// Begins the next generation if the newest was begun only, and is as it was before this node tried to join.
    async fn takes_over(&self, stored: &mut Stored) -> anyhow::Result<bool> {
        let Some(row) = self.row().await? else { return Ok(false) };
        let is_left = self.may_found() && row.is_begun_only() && row == stored.row;
        let taken = if is_left { self.begin_after(Some(&row)).await? } else { None };
        *stored = Stored { taken: taken.is_some(), row: taken.unwrap_or(row) };
        Ok(stored.taken)
    }

    /// Longer after each founding that came to nothing, or founders on slow disks would overtake each other for ever.
    fn patience(&self, row: &Row) -> Duration {
        self.within * row.generation.saturating_sub(row.fenced_below).clamp(1, limits::FOUNDERS_WAITED_FOR)
    }

    fn waits(&self, row: &Row, why: &str) -> String {
        let generation = row.generation;
        if row.is_begun_only() {
            return format!("waiting for the node that bootstraps generation {generation}: {why}");
        }
        let lost = if self.founds_once() {
            format!(
                ". It will not bootstrap a new one. Only if the Raft directories of all nodes are \
                 permanently lost, run: holdfast cluster refound {generation}"
            )
        } else {
            String::new()
        };
        format!("waiting for its cluster, generation {generation}: {why}{lost}")
    }

    fn founds_once(&self) -> bool {
        self.settings.cluster.found == Found::Once
    }

    /// Of nodes that found together, those that were chosen to vote: the others are told of these, and would not find one more.
    fn may_found(&self) -> bool {
        let (cluster, name) = (&self.settings.cluster, &self.settings.node.name);
        let is_chosen = cluster.electorate.is_empty() || cluster.electorate.contains(name);
        cluster.join.is_empty() || (self.founds_once() && is_chosen)
    }

    /// What a first generation is given.
    fn secret(&self) -> [u8; 32] {
        let drawn = [self.runtime.random().to_be_bytes(), self.runtime.random().to_be_bytes()].concat();
        drawn.try_into().expect("twice 16 bytes are 32")
    }

    async fn row(&self) -> anyhow::Result<Option<Row>> {
        loop {
            if let Some(row) = self.certain(generation::stored(&*self.rows).await).await? {
                return Ok(row);
            }
        }
    }

    async fn begin(&self) -> anyhow::Result<Row> {
        loop {
            let begun = generation::begin(&*self.rows, limits::SHARDS, self.secret()).await;
            if let Some(row) = self.certain(begun).await? {
                return Ok(row);
            }
        }
    }

    async fn begin_after(&self, seen: Option<&Row>) -> anyhow::Result<Option<Row>> {
        let begun = generation::begin_after(&*self.rows, seen, (limits::SHARDS, self.secret())).await;
        // Without a certain answer the row says what became of it.
        Ok(self.certain(begun).await?.flatten())
    }

    /// What the store said; `None`, after a pause, if it is to be asked again.
    async fn certain<T>(&self, said: Result<T, GenerationError>) -> anyhow::Result<Option<T>> {
        match said {
            Err(error @ GenerationError::Store(_)) => {
                self.wait_for(error.to_string());
                self.pause().await;
                Ok(None)
            }
            said => Ok(Some(said?)),
        }
    }

    fn wait_for(&self, what: String) {
        if self.life.waits_for().as_ref() != Some(&what) {
            tracing::warn!(error = what, "the node has not joined its cluster yet");
        }
        self.life.wait_for(Some(what));
    }

    async fn pause(&self) {
        self.runtime.sleep(Duration::from_millis(limits::START_AGAIN_MS.0)).await;
    }
}
