//! A Raft member: openraft with its log, state machine, network and identity. `facade::policy` chooses the
//! voters.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use openraft::async_runtime::WatchReceiver;
use openraft::{Config, Instant as _, SnapshotPolicy};
use parking_lot::Mutex;
use tokio::time::{MissedTickBehavior, interval};

use super::machine::{PublishedMap, StateMachine};
use super::pipes::{
    CallError, Factory, Greeting, LeaderReply, LeaderRequest, Net, Purpose, Request, Response,
};
use super::storage::Storage;
use super::types::Raft;
use crate::facade::Timing;
use crate::limits;
use crate::log::{DirLock, Identity, OpenError, Wal, random_u64};
use crate::transport::{Lane, Peer, Transport};

const SPARE_REOPEN_INTERVAL: Duration = Duration::from_millis(500);

/// A member of the Raft group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// A random id, generated when the member's directory is initialized.
    pub id: u64,
    pub peer: Peer,
    pub is_voter: bool,
    /// How many entries it is behind. Only the leader knows this.
    pub lag: Option<u64>,
    /// The age of the last request that it acknowledged. Only the leader knows this.
    pub last_ack_age: Option<Duration>,
}

/// This member.
pub struct Core {
    raft: Raft,
    net: Arc<Net>,
    published: Arc<PublishedMap>,
    member_id: u64,
    peer: Peer,
    dir: PathBuf,
    identity: Mutex<Identity>,
    membership_lock: tokio::sync::Mutex<()>,
}

impl std::fmt::Debug for Core {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Core").field("me", &self.member_id).field("peer", &self.peer).finish_non_exhaustive()
    }
}

/// The result of a request to another member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Attempt {
    LeaderReply(LeaderReply),
    /// Nothing was sent, for this reason.
    NotSent(String),
}

fn raft_config(timing: &Timing) -> Result<Arc<Config>, OpenError> {
    let millis = |wait: Duration| u64::try_from(wait.as_millis()).unwrap_or(u64::MAX);
    let config = Config {
        cluster_name: "holdfast".to_owned(),
        heartbeat_interval: millis(timing.heartbeat_interval),
        election_timeout_min: millis(timing.election_min),
        election_timeout_max: millis(timing.election_max),
        enable_pre_vote: Some(true),
        // A restarted leader would start an election without a pre-vote, and could displace its successor.
        enable_leader_restore: Some(false),
        backoff: Some(limits::RECONNECT_BACKOFF.to_owned()),
        install_snapshot_timeout: millis(limits::SNAPSHOT_TIMEOUT),
        max_payload_entries: limits::ENTRIES_PER_APPEND,
        snapshot_policy: SnapshotPolicy::LogsSinceLast(timing.entries_per_snapshot),
        max_in_snapshot_log_to_keep: timing.entries_per_snapshot / 5,
        api_channel_size: Some(limits::RAFT_CHANNEL_CAPACITY),
        notification_channel_size: Some(limits::RAFT_CHANNEL_CAPACITY),
        state_machine_channel_size: Some(limits::RAFT_CHANNEL_CAPACITY),
        ..Config::default()
    };
    config.validate().map(Arc::new).map_err(|error| OpenError::Raft(error.to_string()))
}

impl Core {
    /// Opens the member stored in a directory, or creates one if the directory is empty.
    pub async fn open(
        dir: PathBuf,
        peer: Peer,
        timing: &Timing,
        transport: Arc<dyn Transport>,
    ) -> Result<Arc<Self>, OpenError> {
        let lock = DirLock::acquire(&dir)?;
        let identity = Identity::open(&dir)?;
        let (wal, found) = Wal::open(lock)?;
        let raft_error = |error: &dyn std::fmt::Display| OpenError::Raft(error.to_string());
        let storage = Storage::new(wal, &found).map_err(|error| raft_error(&error))?;
        let published = Arc::new(PublishedMap::default());
        let machine = StateMachine::new(&dir, published.clone());
        let net = Net::new(transport, identity.cluster);
        let factory = Factory(net.clone());
        let raft = Raft::new(identity.member, raft_config(timing)?, factory, storage, machine).await;
        let raft = raft.map_err(|error| raft_error(&error))?;
        // Until openraft has handled one request, its metrics list no members, whatever the log holds.
        raft.is_initialized().await.map_err(|error| raft_error(&error))?;
        let failure = net.stop.clone().run_until_cancelled_owned(super::watching::log_failure(raft.clone()));
        net.tasks.spawn_on(failure, &net.runtime);
        let (member_id, identity, membership_lock) =
            (identity.member, Mutex::new(identity), tokio::sync::Mutex::default());
        let core = Arc::new(Self { raft, net, published, member_id, peer, dir, identity, membership_lock });
        let maintaining = core.net.stop.clone().run_until_cancelled_owned(core.clone().maintain_spares());
        core.net.tasks.spawn_on(maintaining, &core.net.runtime);
        Ok(core)
    }

    /// Keeps connections open between voters, so that a change of leader does not have to wait for a
    /// handshake.
    async fn maintain_spares(self: Arc<Self>) {
        let mut ticks = interval(SPARE_REOPEN_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            let members = self.members();
            let is_voter = members.iter().any(|member| member.is_voter && member.id == self.member_id);
            for other in
                members.iter().filter(|member| is_voter && member.is_voter && member.id != self.member_id)
            {
                self.net.prepare_failover(other.id, &other.peer);
            }
            self.net.spares.close_idle();
        }
    }

    /// openraft's handle, for use within `raft`.
    pub fn raft(&self) -> &Raft {
        &self.raft
    }

    /// The connections to other members.
    pub fn net(&self) -> &Arc<Net> {
        &self.net
    }

    /// The published ownership map.
    pub fn published_map(&self) -> &PublishedMap {
        &self.published
    }

    /// Its directory.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// This member's id.
    pub fn member_id(&self) -> u64 {
        self.member_id
    }

    /// Whether a greeting (a connection's first frame) is addressed to this member. A leader's greeting must
    /// contain this member's random id, which the leader can only have learned from this member. A member
    /// that has not joined a cluster yet adopts the cluster that such a greeting names.
    pub fn is_addressed_by(&self, greeting: &Greeting) -> bool {
        let ours = self.cluster_id();
        let named = greeting.to == Some(self.member_id);
        match (greeting.purpose, greeting.cluster) {
            (Purpose::Calls, None) => named || greeting.to.is_none(),
            (Purpose::Calls, theirs) => {
                (named || greeting.to.is_none()) && (ours.is_none() || ours == theirs)
            }
            (Purpose::Appends | Purpose::Snapshot, None) => false,
            (Purpose::Appends | Purpose::Snapshot, Some(theirs)) => {
                named && self.assign_cluster(theirs).is_ok_and(|ours| ours)
            }
        }
    }

    /// Durably assigns this member to a cluster. Returns false if it belongs to another.
    pub fn assign_cluster(&self, cluster: u128) -> Result<bool, OpenError> {
        let mut identity = self.identity.lock();
        if let Some(ours) = identity.cluster {
            return Ok(ours == cluster);
        }
        let belonging = Identity { cluster: Some(cluster), ..*identity };
        let io = |source| OpenError::Io { path: self.dir.clone(), source };
        belonging.save(&self.dir).map_err(io)?;
        *identity = belonging;
        *self.net.cluster_id.write() = Some(cluster);
        Ok(true)
    }

    /// Starts a log with this member as the only voter. Returns false if a log exists.
    pub async fn initialize(&self) -> Result<bool, OpenError> {
        let raft_error = |error: &dyn std::fmt::Display| OpenError::Raft(error.to_string());
        if self.raft.is_initialized().await.map_err(|error| raft_error(&error))? {
            return Ok(false);
        }
        let cluster = (u128::from(random_u64()) << 64) | u128::from(random_u64());
        if self.cluster_id().is_none() {
            self.assign_cluster(cluster)?;
        }
        let alone = BTreeMap::from([(self.member_id, self.peer.clone())]);
        self.raft.initialize(alone).await.map_err(|error| raft_error(&error))?;
        Ok(true)
    }

    /// The cluster that this member belongs to.
    pub fn cluster_id(&self) -> Option<u128> {
        self.identity.lock().cluster
    }

    /// The lock to hold during a membership change.
    pub async fn lock_membership(&self) -> tokio::sync::MutexGuard<'_, ()> {
        self.membership_lock.lock().await
    }

    /// Sends a request to another member.
    pub async fn send_to(&self, to: Option<u64>, peer: &Peer, request: LeaderRequest) -> Attempt {
        match self.net.caller(to, peer, Lane::Ask).call(Request::Ask(request)).await {
            Ok(Response::Leader(reply)) => Attempt::LeaderReply(reply),
            Ok(Response::Stopped) => Attempt::NotSent("it is stopping".to_owned()),
            Err(CallError::NotSent(reason)) => Attempt::NotSent(reason),
            Ok(Response::Vote(_) | Response::Transfer) | Err(CallError::OutcomeUnknown(_)) => {
                Attempt::LeaderReply(LeaderReply::Unknown)
            }
        }
    }

    /// All members that this one knows.
    pub fn members(&self) -> Vec<Member> {
        let metrics = self.raft.metrics().borrow_watched().clone();
        let membership = metrics.membership_config.clone();
        let voters: BTreeSet<u64> = membership.voter_ids().collect();
        let last = metrics.last_log_index.unwrap_or(0);
        let lag = |id: u64| {
            let matched = metrics.replication.as_ref()?.get(&id)?;
            Some(last.saturating_sub(matched.as_ref().map_or(0, |at| at.index)))
        };
        let silence = |id: u64| Some(metrics.heartbeat.as_ref()?.get(&id)?.as_ref()?.elapsed());
        let member = |(id, peer): (&u64, &Peer)| Member {
            id: *id,
            peer: peer.clone(),
            is_voter: voters.contains(id),
            lag: lag(*id),
            last_ack_age: silence(*id),
        };
        membership.nodes().map(member).collect()
    }

    /// The leader, as far as this member knows.
    pub fn leader(&self) -> Option<(u64, Peer)> {
        let metrics = self.raft.metrics().borrow_watched().clone();
        let id = metrics.current_leader?;
        metrics.membership_config.get_node(&id).map(|peer| (id, peer.clone()))
    }
}
