//! Handles the requests that need the leader: proposals, membership changes and leadership transfers.
//! `facade::policy` decides who should vote.

use std::collections::{BTreeMap, BTreeSet};

use openraft::ChangeMembers;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ChangeMembershipError, ClientWriteError, ForwardToLeader, RaftError};
use tokio::time::timeout;

use super::core::{Core, Member};
use super::pipes::{LeaderReply, LeaderRequest};
use super::types::Types;
use crate::limits;
use crate::ownership::{Command, NodeName};
use crate::transport::Peer;

impl Core {
    /// Handles a request on this member. A follower responds with a redirect.
    pub async fn handle_locally(&self, request: LeaderRequest) -> LeaderReply {
        timeout(limits::LEADER_REQUEST_TIMEOUT, self.dispatch(request)).await.unwrap_or(LeaderReply::Unknown)
    }

    async fn dispatch(&self, request: LeaderRequest) -> LeaderReply {
        match request {
            LeaderRequest::Propose(command) => self.propose(command).await,
            LeaderRequest::Admit { member, peer } => self.admit(member, peer).await,
            LeaderRequest::Promote(name) => self.promote(&name).await,
            LeaderRequest::Remove(name) => self.remove(&name).await,
            LeaderRequest::Transfer(name) => self.transfer(&name).await,
        }
    }

    async fn propose(&self, command: Command) -> LeaderReply {
        if let Command::Join(join) = &command {
            self.reset_backoff(&join.node).await;
        }
        match self.raft().client_write(command).await {
            Ok(written) => match written.data.0 {
                Some(reply) => LeaderReply::Proposed { index: written.log_id.index, reply },
                None => LeaderReply::Unknown,
            },
            Err(error) => error_reply(error),
        }
    }

    /// Resumes replication to a restarted node. The node is assigned shards as soon as its join is committed,
    /// and the conversations in those shards pause until the node has applied the join.
    async fn reset_backoff(&self, name: &NodeName) {
        for member in self.members().iter().filter(|member| member.peer.name.as_ref() == Some(name)) {
            // This fails only if Raft has stopped, in which case the proposal that follows fails too.
            let _ = self.raft().trigger().reset_backoff([member.id]).await;
        }
    }

    async fn admit(&self, member: u64, peer: Peer) -> LeaderReply {
        let _guard = self.lock_membership().await;
        let members = self.members();
        let known = members.iter().find(|at| at.id == member);
        let written = match known {
            Some(known) if known.peer == peer => self.raft().write_blank().await.map(drop),
            Some(_) => {
                let moved = ChangeMembers::SetNodes(BTreeMap::from([(member, peer.clone())]));
                self.raft().change_membership(moved, true).await.map(drop)
            }
            None => self.raft().add_learner(member, peer.clone(), false).await.map(drop),
        };
        if let Err(error) = written {
            return error_reply(error);
        }
        // The member is evidently reachable, so replication to it can resume immediately.
        let _ = self.raft().trigger().reset_backoff([member]).await;
        // A learner with the same name but a different id is left over from before the joining node's disk
        // was wiped.
        let same = |at: &&Member| at.peer.name == peer.name && at.id != member && !at.is_voter;
        let former: BTreeSet<u64> = members.iter().filter(same).map(|at| at.id).collect();
        if !former.is_empty() {
            let _ = self.raft().change_membership(ChangeMembers::RemoveNodes(former), true).await;
        }
        match self.cluster_id() {
            Some(cluster) => LeaderReply::Admitted { cluster },
            None => LeaderReply::Elsewhere(None),
        }
    }

    async fn promote(&self, name: &NodeName) -> LeaderReply {
        let _guard = self.lock_membership().await;
        let members = self.members();
        let named: Vec<&Member> = members.iter().filter(|at| at.peer.name.as_ref() == Some(name)).collect();
        match named.iter().find(|at| !at.is_voter) {
            Some(learner) => {
                let voters = ChangeMembers::AddVoterIds(BTreeSet::from([learner.id]));
                self.raft()
                    .change_membership(voters, true)
                    .await
                    .map_or_else(error_reply, |_| LeaderReply::Done)
            }
            None if named.is_empty() => LeaderReply::Impossible(format!("{name} is not a member")),
            None => self.confirm_membership().await,
        }
    }

    /// Waits until the membership that this member sees is committed. A retried change is already in effect
    /// while its first attempt still waits for a quorum.
    async fn confirm_membership(&self) -> LeaderReply {
        self.raft().write_blank().await.map_or_else(error_reply, |_| LeaderReply::Done)
    }

    async fn remove(&self, name: &NodeName) -> LeaderReply {
        let _guard = self.lock_membership().await;
        let members = self.members();
        let named = |votes| -> BTreeSet<u64> {
            let is_match = |at: &&Member| at.peer.name.as_ref() == Some(name) && at.is_voter == votes;
            members.iter().filter(is_match).map(|at| at.id).collect()
        };
        let (voters, learners) = (named(true), named(false));
        if voters.is_empty() && learners.is_empty() {
            return self.confirm_membership().await;
        }
        let mut done = LeaderReply::Done;
        if !voters.is_empty() {
            let changed = self.raft().change_membership(ChangeMembers::RemoveVoters(voters), false).await;
            done = changed.map_or_else(error_reply, |_| LeaderReply::Done);
        }
        if done == LeaderReply::Done && !learners.is_empty() {
            let changed = self.raft().change_membership(ChangeMembers::RemoveNodes(learners), true).await;
            done = changed.map_or_else(error_reply, |_| LeaderReply::Done);
        }
        done
    }

    async fn transfer(&self, name: &NodeName) -> LeaderReply {
        let members = self.members();
        let Some(voter) = members.iter().find(|at| at.is_voter && at.peer.name.as_ref() == Some(name)) else {
            return LeaderReply::Impossible(format!("{name} is not a voter"));
        };
        if self.leader().map(|(id, _)| id) != Some(self.member_id()) {
            return LeaderReply::Elsewhere(self.leader());
        }
        if voter.id == self.member_id() {
            return LeaderReply::Done;
        }
        self.raft()
            .trigger()
            .transfer_leader(voter.id)
            .await
            .map_or(LeaderReply::Unknown, |()| LeaderReply::Done)
    }

    /// Completes an interrupted change of the voters. Returns the new voters and the result, or `None` if no
    /// change was pending.
    ///
    /// A change of several voters takes two entries. If the leader or its lease is lost between them, openraft
    /// stays in the joint configuration, which also needs a quorum of the old voters.
    pub async fn finish_voter_change(&self) -> Option<(BTreeSet<u64>, LeaderReply)> {
        let _guard = self.lock_membership().await;
        let stored = self.raft().metrics().borrow_watched().membership_config.clone();
        let [old, new] = &stored.membership().get_joint_config()[..] else { return None };
        // A member whose node has rejoined with an empty disk must not remain as a learner.
        let is_superseded = |id: &u64| {
            let name = stored.get_node(id).map(|peer| &peer.name);
            stored.nodes().any(|(other, peer)| other != id && Some(&peer.name) == name)
        };
        let retain = !old.difference(new).any(is_superseded);
        let finished =
            self.raft().change_membership(ChangeMembers::AddVoterIds(BTreeSet::new()), retain).await;
        Some((new.clone(), finished.map_or_else(error_reply, |_| LeaderReply::Done)))
    }

    /// Replaces the voters. Former voters become learners, or are removed if `drop_others` is set.
    pub async fn set_voters(&self, voters: BTreeSet<u64>, drop_others: bool) -> LeaderReply {
        let _guard = self.lock_membership().await;
        let change = ChangeMembers::ReplaceAllVoters(voters);
        self.raft()
            .change_membership(change, !drop_others)
            .await
            .map_or_else(error_reply, |_| LeaderReply::Done)
    }
}

fn error_reply(error: RaftError<Types, ClientWriteError<Types>>) -> LeaderReply {
    match error {
        RaftError::APIError(ClientWriteError::ForwardToLeader(ForwardToLeader {
            leader_id,
            leader_node,
            ..
        })) => LeaderReply::Elsewhere(leader_id.zip(leader_node)),
        RaftError::APIError(ClientWriteError::ChangeMembershipError(reason)) => match reason {
            // Transient: the leader is new, or another change is in progress. The requester retries.
            ChangeMembershipError::InProgress(_) | ChangeMembershipError::UncommittedLeaderLog(_) => {
                LeaderReply::Elsewhere(None)
            }
            reason => LeaderReply::Impossible(reason.to_string()),
        },
        _ => LeaderReply::Unknown,
    }
}
