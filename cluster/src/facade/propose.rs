//! Forwards proposals to the leader, and retries until the outcome is known or the deadline passes.

use std::time::Duration;

use tokio::time::{Instant, timeout_at};

use super::Cluster;
use super::status::ProposalCounters;
use crate::limits;
use crate::ownership::{Command, Outcome, Rejection};
use crate::raft::{Attempt, LeaderReply, LeaderRequest};
use crate::transport::Peer;

/// Why a proposal was not confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    #[error("rejected: {0}")]
    Rejected(#[from] Rejection),
    /// It may be applied, now or later. Proposing it again is safe.
    #[error("the outcome is unknown")]
    Unknown,
    /// No leader was reached in time. Nothing was sent.
    #[error("no leader was reached; nothing was proposed")]
    NoLeader,
    /// This node has too many pending proposals. Nothing was sent.
    #[error("too many pending proposals; nothing was proposed")]
    Busy,
}

/// The state of a request at its deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TimedOut {
    /// No leader received it.
    Unsent,
    /// A leader may have executed it.
    Unknown,
}

impl Cluster {
    /// Proposes a command, and waits until its effect is visible in this node's [`Cluster::map`].
    ///
    /// Commands are idempotent, and are retried while their outcome is unknown. If an earlier attempt already
    /// applied a shard release, the result is [`Outcome::Unchanged`]; the map then shows the new owner.
    ///
    /// # Errors
    /// The command was rejected, or this node did not apply it within `wait`.
    pub async fn propose(&self, command: Command, wait: Duration) -> Result<Outcome, ProposeError> {
        let Ok(_permit) = self.permits.proposals.try_acquire() else {
            ProposalCounters::increment(&self.counters.busy);
            return Err(ProposeError::Busy);
        };
        let stop = &self.core.net().stop;
        let proposing = self.propose_until(command, deadline(wait));
        let outcome = stop.run_until_cancelled(proposing).await.unwrap_or(Err(ProposeError::Unknown));
        self.counters.count(&outcome);
        outcome
    }

    async fn propose_until(&self, command: Command, until: Instant) -> Result<Outcome, ProposeError> {
        match self.request_leader(LeaderRequest::Propose(command), until).await {
            Ok(LeaderReply::Proposed { index, reply }) => {
                self.wait_for_applied(index, until).await?;
                reply.map_err(ProposeError::Rejected)
            }
            Ok(_) | Err(TimedOut::Unknown) => Err(ProposeError::Unknown),
            Err(TimedOut::Unsent) => Err(ProposeError::NoLeader),
        }
    }

    async fn wait_for_applied(&self, index: u64, until: Instant) -> Result<(), ProposeError> {
        let mut changed = self.watch_applied();
        match timeout_at(until, changed.wait_for(|applied| *applied >= index)).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) | Err(_) => Err(ProposeError::Unknown),
        }
    }

    /// Sends a request to the leader, retrying until there is a definite result.
    pub(super) async fn request_leader(
        &self,
        request: LeaderRequest,
        until: Instant,
    ) -> Result<LeaderReply, TimedOut> {
        let mut sent = false;
        // Redirects are limited, because members that disagree about the leader would cause a busy loop.
        let (mut hint, mut followed) = (None, 0);
        while Instant::now() < until {
            let leader = hint.take().or_else(|| self.core.leader());
            let Some((id, peer)) = leader else {
                self.wait_before_retry(until).await;
                continue;
            };
            match self.attempt_request(id, &peer, request.clone(), until).await {
                Attempt::LeaderReply(LeaderReply::Elsewhere(Some(other)))
                    if other.0 != id && followed < limits::IMMEDIATE_REDIRECTS_MAX =>
                {
                    followed += 1;
                    hint = Some(other);
                }
                Attempt::LeaderReply(LeaderReply::Unknown) => sent = true,
                Attempt::LeaderReply(LeaderReply::Elsewhere(_)) | Attempt::NotSent(_) => {}
                Attempt::LeaderReply(reply) => return Ok(reply),
            }
            if hint.is_none() {
                followed = 0;
                self.wait_before_retry(until).await;
            }
        }
        Err(if sent { TimedOut::Unknown } else { TimedOut::Unsent })
    }

    /// Makes one attempt. It is abandoned if the leader changes, because the old one may be hung.
    async fn attempt_request(&self, id: u64, peer: &Peer, request: LeaderRequest, until: Instant) -> Attempt {
        let known = self.core.leader().map_or(id, |(known, _)| known);
        let trying = async {
            if id == self.core.member_id() {
                return Attempt::LeaderReply(self.core.handle_locally(request).await);
            }
            self.core.send_to(Some(id), peer, request).await
        };
        tokio::select! {
            tried = timeout_at(until, trying) => tried.unwrap_or(Attempt::LeaderReply(LeaderReply::Unknown)),
            () = self.core.wait_for_other_leader([id, known]) => Attempt::LeaderReply(LeaderReply::Unknown),
        }
    }

    /// Waits for the retry interval, or until the leader changes.
    async fn wait_before_retry(&self, until: Instant) {
        let soon = until.min(deadline(limits::PROPOSAL_RETRY_DELAY));
        let now = self.core.leader().map_or(0, |(id, _)| id);
        let _ = timeout_at(soon, self.core.wait_for_other_leader([now, now])).await;
    }
}

pub(super) fn deadline(wait: Duration) -> Instant {
    Instant::now() + wait
}
