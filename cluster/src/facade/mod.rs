//! The crate's entry point: [`Cluster`] provides the ownership map and accepts proposals to change it. It
//! exposes no openraft type, and never reports an unknown outcome as a failure.

pub mod config;
mod members;
mod policy;
mod propose;
mod status;

#[cfg(test)]
mod tests;

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, timeout};

pub use config::{Config, Timing};
pub use members::{JoinError, MembershipError};
pub use propose::ProposeError;
pub use status::Status;

use crate::limits;
use crate::log::{DirLock, OpenError};
use crate::ownership::{Command, NodeName, View};
use crate::raft::{Core, serve};
use crate::transport::{Peer, Pipe, Transport};

/// A handle to this node's Raft member. The member runs until [`Cluster::stop`], even if all handles are
/// dropped.
#[derive(Clone, Debug)]
pub struct Cluster {
    core: Arc<Core>,
    config: Arc<Config>,
    permits: Arc<Permits>,
    counters: Arc<status::ProposalCounters>,
}

/// Limits concurrent proposals and incoming pipes.
#[derive(Debug)]
struct Permits {
    proposals: Semaphore,
    pipes: Arc<Semaphore>,
}

/// Why a bootstrap failed.
#[derive(Debug, thiserror::Error)]
pub enum BootstrapError {
    #[error(transparent)]
    Storage(#[from] OpenError),
    #[error("this node already belongs to a cluster")]
    AlreadyMember,
    /// The first command was not confirmed.
    #[error(transparent)]
    Propose(#[from] ProposeError),
}

impl Cluster {
    /// Opens the member stored in `dir`, or creates one if the directory is empty. An existing member resumes
    /// immediately; a new one is idle until it bootstraps or joins a cluster.
    ///
    /// # Errors
    /// The directory is in use, or its log is damaged.
    pub async fn open(dir: &Path, config: Config, transport: Arc<dyn Transport>) -> Result<Self, OpenError> {
        let peer = Peer { name: Some(config.name.clone()), address: config.peer_address.clone() };
        let core = Core::open(dir.to_owned(), peer, &config.timing, transport).await?;
        let proposals = Semaphore::new(limits::PENDING_PROPOSALS_MAX);
        let permits =
            Arc::new(Permits { proposals, pipes: Arc::new(Semaphore::new(limits::INCOMING_PIPES_MAX)) });
        let cluster = Self { core, config: Arc::new(config), permits, counters: Arc::default() };
        cluster.run_policy();
        Ok(cluster)
    }

    /// Creates a cluster with this node as its only member, or completes an interrupted bootstrap with this
    /// generation.
    ///
    /// # Errors
    /// The node already belongs to a cluster, or the first command was not confirmed within `wait`.
    pub async fn bootstrap(
        &self,
        generation: u32,
        shards: u16,
        wait: Duration,
    ) -> Result<(), BootstrapError> {
        if !self.core.initialize().await?
            && (self.core.members().len() > 1 || self.map().map.is_bootstrapped())
        {
            return Err(BootstrapError::AlreadyMember);
        }
        self.propose(Command::Found { generation, shards }, wait).await?;
        Ok(())
    }

    /// This member's latest map, which may lag behind the leader's.
    #[must_use]
    pub fn map(&self) -> Arc<View> {
        self.core.published_map().view()
    }

    /// Subscribes to the index of the last applied entry.
    #[must_use]
    pub fn watch_applied(&self) -> watch::Receiver<u64> {
        self.core.published_map().watch_applied()
    }

    /// This node's name.
    #[must_use]
    pub fn name(&self) -> &NodeName {
        &self.config.name
    }

    /// Serves an incoming Raft connection (a pipe) until it fails or the member stops. A pipe beyond the
    /// limit is closed immediately.
    ///
    /// `from` is the authenticated sender, if known. While that node is evicted, it may not evict others: an
    /// isolated node suspects all its peers, and its proposals can arrive after the partition heals.
    pub fn serve(
        &self,
        from: Option<NodeName>,
        pipe: Box<dyn Pipe>,
    ) -> impl Future<Output = ()> + Send + use<> {
        let permit = self.permits.pipes.clone().try_acquire_owned();
        let core = self.core.clone();
        self.core.net().tasks.track_future(async move {
            match permit {
                Ok(_permit) => serve(core, from, pipe).await,
                Err(_) => tracing::warn!("a Raft connection was rejected: too many are open"),
            }
        })
    }

    /// Stops the member with all its tasks and connections. Its directory is kept.
    pub async fn stop(&self) {
        self.core.stop().await;
    }

    /// Stops the member and deletes its directory, for example because its cluster no longer exists. Opening
    /// the directory again creates a new member. Drop all other handles first.
    ///
    /// # Errors
    /// The disk failed, or the directory is still locked.
    pub async fn stop_and_delete(self) -> Result<(), OpenError> {
        self.stop().await;
        let dir = self.core.dir().to_owned();
        drop(self);
        let until = Instant::now() + limits::UNLOCK_TIMEOUT;
        loop {
            match DirLock::acquire(&dir) {
                // The log's writer thread holds the lock slightly longer than the member runs.
                Err(OpenError::InUse(_)) if Instant::now() < until => retry_pause().await,
                taken => return taken?.delete_dir(),
            }
        }
    }
}

async fn retry_pause() {
    let _ = timeout(limits::PROPOSAL_RETRY_DELAY, std::future::pending::<()>()).await;
}
