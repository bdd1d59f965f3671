//! Checks that every implementation of the replicated map must pass: Raft in one process, Raft over TCP, and
//! the simulation's log. Each check injects faults under load, and compares the acknowledged proposals with
//! the final map. A failure panics with the details needed to reproduce it.

mod checks;
mod history;

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, timeout, timeout_at};

pub use checks::{bootstrapped, calm, cut_off, idempotent, leader_killed, restarted, storm};

use crate::ownership::{Answer, Command, Epoch, Incarnation, Join, NodeName, Shard};
use crate::transport::BoxFuture;
use crate::{Cluster, ProposeError, View};

/// The timeout of every wait in a check. It is generous, because test machines are busy.
pub const WAIT: Duration = Duration::from_secs(20);

/// One member of a group that replicates the map.
pub trait Agreement: Send + Sync {
    /// As [`Cluster::propose`].
    fn propose(&self, command: Command, wait: Duration) -> BoxFuture<'_, Result<Answer, ProposeError>>;

    /// As [`Cluster::map`].
    fn map(&self) -> Arc<View>;

    /// As [`Cluster::changed`].
    fn changed(&self) -> watch::Receiver<u64>;
}

impl Agreement for Cluster {
    fn propose(&self, command: Command, wait: Duration) -> BoxFuture<'_, Result<Answer, ProposeError>> {
        Box::pin(Cluster::propose(self, command, wait))
    }

    fn map(&self) -> Arc<View> {
        Cluster::map(self)
    }

    fn changed(&self) -> watch::Receiver<u64> {
        Cluster::changed(self)
    }
}

/// The test fixture: a bootstrapped group whose members are all voters.
pub trait Fixture: Send + Sync {
    /// How many members there are, running or not.
    fn size(&self) -> usize;

    /// The member at this index, or `None` if it is not running.
    fn member(&self, at: usize) -> Option<Arc<dyn Agreement>>;

    /// The leader, as far as the members know.
    fn leader(&self) -> Option<usize>;

    /// Stops a member abruptly.
    fn kill(&self, at: usize) -> BoxFuture<'_, ()>;

    /// Restarts a member from its disk.
    fn start(&self, at: usize) -> BoxFuture<'_, ()>;

    /// Whether this fixture supports network partitions.
    fn can_cut(&self) -> bool;

    /// Isolates a member by silently dropping its traffic.
    fn cut_off(&self, at: usize);

    /// Ends all partitions.
    fn heal(&self);
}

/// The node name of the member at this index.
#[must_use]
pub fn name_of(at: usize) -> NodeName {
    NodeName(format!("n{at}"))
}

/// The join command of the member at this index.
#[must_use]
pub fn join_of(at: usize, nonce: u128) -> Command {
    let (addresses, zone) = (crate::ownership::Addresses::default(), String::new());
    let nonce = crate::ownership::Nonce(nonce);
    Command::Join(Join { node: name_of(at), addresses, zone, level: 1, nonce })
}

/// Retries a proposal until it succeeds. Panics after `WAIT`.
pub async fn insist(fixture: &dyn Fixture, at: usize, command: &Command) -> Answer {
    let until = Instant::now() + WAIT;
    loop {
        let member = fixture.member(at).expect("the member should be running");
        match member.propose(command.clone(), WAIT / 4).await {
            Ok(answer) => return answer,
            Err(error) => assert!(Instant::now() < until, "member {at}: {command}: {error}"),
        }
    }
}

/// Waits for a leader, and returns its index.
pub async fn led(fixture: &dyn Fixture) -> usize {
    let until = Instant::now() + WAIT;
    loop {
        if let Some(leader) = fixture.leader() {
            return leader;
        }
        assert!(Instant::now() < until, "no leader was elected in time");
        a_moment().await;
    }
}

/// Waits until all running members have applied the same index, checks that their maps are equal, and returns
/// that view.
pub async fn settled(fixture: &dyn Fixture) -> Arc<View> {
    let until = Instant::now() + WAIT;
    loop {
        let members: Vec<_> = (0..fixture.size()).filter_map(|at| fixture.member(at)).collect();
        let views: Vec<Arc<View>> = members.iter().map(|member| member.map()).collect();
        let newest = views.iter().max_by_key(|view| view.applied).expect("a member should be running");
        let Some(behind) = views.iter().position(|view| view.applied < newest.applied) else {
            assert!(views.iter().all(|view| view.map == newest.map), "the maps differ at {}", newest.applied);
            return newest.clone();
        };
        let mut changed = members[behind].changed();
        let arrived = timeout_at(until, changed.wait_for(|applied| *applied >= newest.applied)).await;
        assert!(
            matches!(arrived, Ok(Ok(_))),
            "a member has applied only {} of {} entries",
            views[behind].applied,
            newest.applied
        );
    }
}

/// Sleeps for one polling interval.
pub async fn a_moment() {
    let _ = timeout(Duration::from_millis(5), std::future::pending::<()>()).await;
}

/// A shard's owner and epoch.
fn held(view: &View, shard: Shard) -> (Option<Incarnation>, Epoch) {
    let holding = view.map.holding(shard).expect("the shard should exist");
    (holding.owner, holding.epoch)
}
