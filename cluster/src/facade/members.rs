//! Raft membership: joining, promotion, removal and leadership transfer. This is separate from joining the
//! ownership map, which requires a `Command::Join`.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::{Instant, timeout_at};

use super::Cluster;
use super::propose::{TimedOut, deadline};
use crate::limits;
use crate::log::OpenError;
use crate::ownership::NodeName;
use crate::raft::{Attempt, LeaderReply, LeaderRequest, Member};
use crate::transport::Peer;

/// Why a node did not become a member.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    #[error(transparent)]
    Storage(#[from] OpenError),
    #[error("no seed node admitted this node in time: {0}")]
    NobodyAnswered(String),
    /// The directory holds the log of another cluster.
    #[error("this node's directory belongs to another cluster")]
    OtherCluster,
}

/// Why a membership change was not confirmed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MembershipError {
    #[error("{0}")]
    Rejected(String),
    /// The change may have been applied.
    #[error("the outcome is unknown")]
    Unknown,
    #[error("no leader was reached; nothing was changed")]
    NoLeader,
}

impl Cluster {
    /// Joins the cluster of the seed nodes `seeds`, or updates this member's address, and waits for the map.
    ///
    /// Call it at every start; it is idempotent. An existing member also tries the members that it knows,
    /// because the seeds may be gone. `seeds` is empty for a single node. Use stable host names: if all
    /// addresses change at once, members find each other only if the transport can locate them by name.
    ///
    /// # Errors
    /// No node admitted this one within `wait`, or it belongs to another cluster.
    pub async fn join(&self, seeds: &[Peer], wait: Duration) -> Result<(), JoinError> {
        let until = deadline(wait);
        let peer = Peer { name: Some(self.config.name.clone()), address: self.config.peer_address.clone() };
        let admit = LeaderRequest::Admit { member: self.core.member_id(), peer };
        let cluster = self.request_admission(seeds, &admit, until).await?;
        if !self.core.assign_cluster(cluster)? {
            return Err(JoinError::OtherCluster);
        }
        let mut changed = self.watch_applied();
        let known = changed.wait_for(|_| self.map().map.is_bootstrapped());
        let late = |_| JoinError::NobodyAnswered("the ownership map was not received".to_owned());
        timeout_at(until, known).await.map_err(late)?.map(drop).map_err(stopped_error)
    }

    /// Tries each seed node and known member in turn until one admits this member. Returns the cluster's id.
    async fn request_admission(
        &self,
        seeds: &[Peer],
        admit: &LeaderRequest,
        until: Instant,
    ) -> Result<u128, JoinError> {
        let contacts = self.contacts(seeds);
        let mut errors = BTreeMap::new();
        while Instant::now() < until {
            for peer in &contacts {
                match self.request_admission_from(peer, admit, until).await {
                    Ok(cluster) => return Ok(cluster),
                    // An earlier error is more informative than the final timeout.
                    Err(reason) if Instant::now() < until || !errors.contains_key(&peer.address) => {
                        errors.insert(&peer.address, reason);
                    }
                    Err(_) => {}
                }
            }
            if seeds.is_empty()
                && let LeaderReply::Admitted { cluster } = self.core.handle_locally(admit.clone()).await
            {
                return Ok(cluster);
            }
            let soon = until.min(deadline(limits::JOIN_RETRY_DELAY));
            let _ = timeout_at(soon, std::future::pending::<()>()).await;
        }
        let errors: Vec<String> =
            errors.iter().map(|(address, reason)| format!("{address}: {reason}")).collect();
        let nobody = || "there are no seed nodes".to_owned();
        Err(JoinError::NobodyAnswered(if errors.is_empty() { nobody() } else { errors.join("; ") }))
    }

    fn contacts(&self, seeds: &[Peer]) -> Vec<Peer> {
        let mut contacts = seeds.to_vec();
        for Member { peer, .. } in self.core.members() {
            let is_new = contacts.iter().all(|known| known.address != peer.address);
            if is_new && peer.address != self.config.peer_address {
                contacts.push(peer);
            }
        }
        contacts
    }

    async fn request_admission_from(
        &self,
        peer: &Peer,
        admit: &LeaderRequest,
        until: Instant,
    ) -> Result<u128, String> {
        let (mut to, mut at) = (None, peer.clone());
        // More than one redirect is needed only if the leader changes meanwhile.
        for _ in 0..limits::IMMEDIATE_REDIRECTS_MAX {
            let tried = timeout_at(until, self.request_admission_at(to, &at, admit.clone())).await;
            match tried {
                Ok(Attempt::LeaderReply(LeaderReply::Admitted { cluster })) => return Ok(cluster),
                Ok(Attempt::LeaderReply(LeaderReply::Elsewhere(Some((id, leader))))) => {
                    (to, at) = (Some(id), leader)
                }
                Ok(Attempt::LeaderReply(LeaderReply::Elsewhere(None))) => {
                    return Err("it knows no leader".to_owned());
                }
                Ok(Attempt::NotSent(reason)) => return Err(format!("it is unreachable: {reason}")),
                Ok(Attempt::LeaderReply(LeaderReply::Unknown)) => {
                    return Err("it gave no definite response".to_owned());
                }
                Ok(Attempt::LeaderReply(reply)) => return Err(format!("{reply:?}")),
                Err(_) => return Err("it timed out".to_owned()),
            }
        }
        Err("the leader keeps changing".to_owned())
    }

    /// Sends the request to a member, or handles it locally if the redirect named this one.
    async fn request_admission_at(&self, to: Option<u64>, at: &Peer, admit: LeaderRequest) -> Attempt {
        if to == Some(self.core.member_id()) {
            return Attempt::LeaderReply(self.core.handle_locally(admit).await);
        }
        self.core.send_to(to, at, admit).await
    }

    /// Makes a node a voter.
    ///
    /// # Errors
    /// The node is not a member, or the outcome is not known within `wait`.
    pub async fn promote(&self, node: &NodeName, wait: Duration) -> Result<(), MembershipError> {
        self.change_membership(LeaderRequest::Promote(node.clone()), wait).await
    }

    /// Removes a node from the membership. It may join again.
    ///
    /// # Errors
    /// It is the last voter, or the outcome is not known within `wait`.
    pub async fn remove(&self, node: &NodeName, wait: Duration) -> Result<(), MembershipError> {
        self.change_membership(LeaderRequest::Remove(node.clone()), wait).await
    }

    /// Transfers leadership to `node`, and waits until this member sees it as the leader.
    ///
    /// # Errors
    /// The node is not a voter, or does not become the leader within `wait`.
    pub async fn transfer_leader(&self, node: &NodeName, wait: Duration) -> Result<(), MembershipError> {
        let until = deadline(wait);
        self.change_membership(LeaderRequest::Transfer(node.clone()), wait).await?;
        let leads = self.core.wait_for_leader(|peer| peer.name.as_ref() == Some(node));
        timeout_at(until, leads).await.map_err(|_| MembershipError::Unknown)
    }

    /// Starts an election without waiting for the election timeout. Call it when the link to the leader is
    /// reset. Does nothing on the leader or on a learner.
    pub async fn elect_now(&self) {
        self.core.elect_now().await;
    }

    async fn change_membership(&self, request: LeaderRequest, wait: Duration) -> Result<(), MembershipError> {
        match self.request_leader(request, deadline(wait)).await {
            Ok(LeaderReply::Done) => Ok(()),
            Ok(LeaderReply::Impossible(reason)) => Err(MembershipError::Rejected(reason)),
            Ok(_) | Err(TimedOut::Unknown) => Err(MembershipError::Unknown),
            Err(TimedOut::Unsent) => Err(MembershipError::NoLeader),
        }
    }
}

fn stopped_error(_: tokio::sync::watch::error::RecvError) -> JoinError {
    JoinError::NobodyAnswered("this member has stopped".to_owned())
}
