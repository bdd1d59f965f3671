//! Views of Raft's state (the leader, log progress and fatal errors), early elections and shutdown.

use openraft::Instant;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::Fatal;
use openraft::raft::TransferLeaderRequest;

use super::core::Core;
use super::types::Raft;
use crate::facade::Status;
use crate::transport::Peer;

/// Logs the error that stops Raft. openraft logs it too, but in a module that the log filter excludes as too
/// noisy.
pub(super) async fn log_failure(raft: Raft) {
    let mut metrics = raft.metrics();
    // This task ends when Raft drops the channel's sender, so it must not keep Raft alive.
    drop(raft);
    while metrics.changed().await.is_ok() {
        let state = metrics.borrow_watched().running_state.clone();
        match state {
            Ok(()) => {}
            Err(Fatal::Stopped) => return,
            Err(error) => return tracing::error!(%error, "Raft has stopped on this node; restart it"),
        }
    }
}

impl Core {
    /// Waits until the leader satisfies `predicate`.
    pub async fn wait_for_leader(&self, predicate: impl Fn(&Peer) -> bool) {
        let mut metrics = self.raft().metrics();
        loop {
            if self.leader().is_some_and(|(_, peer)| predicate(&peer)) {
                return;
            }
            if metrics.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Waits for a leader that is not in `former`.
    pub async fn wait_for_other_leader(&self, former: [u64; 2]) {
        let mut metrics = self.raft().metrics();
        loop {
            if self.leader().is_some_and(|(id, _)| !former.contains(&id)) {
                return;
            }
            if metrics.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Starts an election without waiting for the leader's lease, by acting as the target of a leadership
    /// transfer. This is safe because no read depends on a lease; a leader that is still alive just steps
    /// down. Does nothing unless this member is a voter that follows a leader.
    pub async fn elect_now(&self) {
        let metrics = self.raft().metrics().borrow_watched().clone();
        let votes = metrics.membership_config.voter_ids().any(|id| id == self.member_id());
        let another = metrics.current_leader.is_some_and(|id| id != self.member_id());
        if votes && another {
            let handed = TransferLeaderRequest::new(metrics.vote, self.member_id(), metrics.local_committed);
            let _ = self.raft().handle_transfer_leader(handed).await;
        }
    }

    /// The part of the status that only openraft knows.
    pub fn status(&self) -> Status {
        let metrics = self.raft().metrics().borrow_watched().clone();
        let silent = metrics.last_quorum_acked.as_ref().map(|at| at.elapsed().as_millis());
        let voters = metrics.membership_config.get_joint_config();
        // A change of one voter skips the joint configuration.
        let changing = voters.len() > 1 || voters != metrics.committed_membership_config.get_joint_config();
        Status {
            member_id: self.member_id(),
            term: metrics.current_term,
            is_changing_voters: changing,
            last_log_index: metrics.last_log_index.unwrap_or(0),
            committed_index: metrics.local_committed.map_or(0, |at| at.index),
            snapshot_index: metrics.snapshot.map_or(0, |at| at.index),
            quorum_silent_ms: silent.map(|millis| u64::try_from(millis).unwrap_or(u64::MAX)),
            fatal_error: metrics.running_state.err().map(|error| error.to_string()),
            ..Status::default()
        }
    }

    /// Stops Raft, waits for its tasks, and closes its connections.
    pub async fn stop(&self) {
        self.net().stop.cancel();
        let _ = self.raft().shutdown().await;
        self.net().tasks.close();
        self.net().tasks.wait().await;
        self.net().spares.close_all();
    }
}
