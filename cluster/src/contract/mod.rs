//! Checks that every implementation of the replicated map must pass: Raft in one process, Raft over TCP, and
//! the simulation's log. Each check injects faults under load, and compares the acknowledged proposals with
//! the final map. A failure panics with the details needed to reproduce it.

mod checks;
mod history;

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, timeout, timeout_at};

pub use checks::{
    join_all_members, join_is_idempotent, linearizable_without_faults, survives_full_restart,
    survives_leader_isolation, survives_leader_kill, survives_random_faults,
};

use crate::ownership::{Command, Epoch, Incarnation, Join, NodeName, Outcome, Shard};
use crate::transport::BoxFuture;
use crate::{Cluster, ProposeError, View};

/// The timeout of every wait in a check. It is generous, because test machines are busy.
pub const TIMEOUT: Duration = Duration::from_secs(20);

/// One member of a group that replicates the map.
pub trait Replica: Send + Sync {
    /// As [`Cluster::propose`].
    fn propose(&self, command: Command, time_limit: Duration)
    -> BoxFuture<'_, Result<Outcome, ProposeError>>;

    /// As [`Cluster::map`].
    fn map(&self) -> Arc<View>;

    /// As [`Cluster::watch_applied`].
    fn watch_applied(&self) -> watch::Receiver<u64>;
}

impl Replica for Cluster {
    fn propose(
        &self,
        command: Command,
        time_limit: Duration,
    ) -> BoxFuture<'_, Result<Outcome, ProposeError>> {
        Box::pin(Cluster::propose(self, command, time_limit))
    }

    fn map(&self) -> Arc<View> {
        Cluster::map(self)
    }

    fn watch_applied(&self) -> watch::Receiver<u64> {
        Cluster::watch_applied(self)
    }
}

/// The test fixture: a bootstrapped group whose members are all voters.
pub trait Fixture: Send + Sync {
    /// How many members there are, running or not.
    fn size(&self) -> usize;

    /// The member at this index, or `None` if it is not running.
    fn member(&self, index: usize) -> Option<Arc<dyn Replica>>;

    /// The leader, as far as the members know.
    fn leader(&self) -> Option<usize>;

    /// Stops a member abruptly.
    fn kill(&self, index: usize) -> BoxFuture<'_, ()>;

    /// Restarts a member from its disk.
    fn start(&self, index: usize) -> BoxFuture<'_, ()>;

    fn can_partition(&self) -> bool;

    /// Isolates a member by silently dropping its traffic.
    fn isolate(&self, index: usize);

    fn heal(&self);
}

/// The node name of the member at this index.
#[must_use]
pub fn name_of(index: usize) -> NodeName {
    NodeName(format!("n{index}"))
}

/// The join command of the member at this index.
#[must_use]
pub fn join_command(index: usize, nonce: u128) -> Command {
    let (addresses, zone) = (crate::ownership::Addresses::default(), String::new());
    let nonce = crate::ownership::Nonce(nonce);
    Command::Join(Join { node: name_of(index), addresses, zone, level: 1, nonce })
}

/// Retries a proposal until it succeeds. Panics after `TIMEOUT`.
pub async fn propose_until_ok(fixture: &dyn Fixture, index: usize, command: &Command) -> Outcome {
    let until = Instant::now() + TIMEOUT;
    loop {
        let member = fixture.member(index).expect("the member should be running");
        match member.propose(command.clone(), TIMEOUT / 4).await {
            Ok(answer) => return answer,
            Err(error) => assert!(Instant::now() < until, "member {index}: {command}: {error}"),
        }
    }
}

/// Waits for a leader, and returns its index.
pub async fn wait_for_leader(fixture: &dyn Fixture) -> usize {
    let until = Instant::now() + TIMEOUT;
    loop {
        if let Some(leader) = fixture.leader() {
            return leader;
        }
        assert!(Instant::now() < until, "no leader was elected in time");
        poll_delay().await;
    }
}

/// Waits until all running members have applied the same index, checks that their maps are equal, and returns
/// that view.
pub async fn wait_for_same_map(fixture: &dyn Fixture) -> Arc<View> {
    let until = Instant::now() + TIMEOUT;
    loop {
        let members: Vec<_> = (0..fixture.size()).filter_map(|index| fixture.member(index)).collect();
        let views: Vec<Arc<View>> = members.iter().map(|member| member.map()).collect();
        let newest = views.iter().max_by_key(|view| view.applied_index).expect("a member should be running");
        let Some(behind) = views.iter().position(|view| view.applied_index < newest.applied_index) else {
            assert!(
                views.iter().all(|view| view.map == newest.map),
                "the maps differ at {}",
                newest.applied_index
            );
            return newest.clone();
        };
        let mut changed = members[behind].watch_applied();
        let arrived = timeout_at(until, changed.wait_for(|applied| *applied >= newest.applied_index)).await;
        assert!(
            matches!(arrived, Ok(Ok(_))),
            "a member has applied only {} of {} entries",
            views[behind].applied_index,
            newest.applied_index
        );
    }
}

/// Sleeps for one polling interval.
pub async fn poll_delay() {
    let _ = timeout(Duration::from_millis(5), std::future::pending::<()>()).await;
}

fn owner_and_epoch(view: &View, shard: Shard) -> (Option<Incarnation>, Epoch) {
    let holding = view.map.ownership(shard).expect("the shard should exist");
    (holding.owner, holding.epoch)
}
