//! Chooses the voters and the next leader: pure functions, and the leader's task that applies their results
//! one at a time.
//!
//! Candidates are ranked first by whether they are preferred nodes ([`Config::preferred_voters`]), and then by how
//! evenly they would spread the voters across zones. A voter that is not a preferred node is a *substitute*.
//! A voter is only ever removed in exchange for another, and the leader never removes itself.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tokio::time::{Instant, MissedTickBehavior, interval};

use super::{Cluster, Config, MembershipError};
use crate::limits;
use crate::ownership::{Map, Node, NodeName, State};
use crate::raft::{LeaderReply, Member};

/// A change of the voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterChange {
    pub voters: BTreeSet<u64>,
    /// Whether a former voter leaves the membership, instead of becoming a learner.
    pub removes_former_voters: bool,
}

/// The leader's view of the cluster.
#[derive(Debug)]
pub struct LeaderView<'a> {
    pub members: &'a [Member],
    pub map: &'a Map,
    /// Voters that have been down for [`Config::replace_voter_after`].
    pub lost_voters: &'a BTreeSet<u64>,
    pub config: &'a Config,
    pub leader_id: u64,
}

fn node<'a>(map: &'a Map, member: &Member) -> Option<&'a Node> {
    map.nodes().get(member.peer.name.as_ref()?)
}

fn is_down(map: &Map, member: &Member) -> bool {
    node(map, member).is_some_and(|node| !map.state(node.incarnation).is_some_and(State::can_own_shards))
}

fn is_caught_up(member: &Member) -> bool {
    member.lag.is_some_and(|lag| lag <= limits::PROMOTION_LAG_MAX)
}

impl<'a> LeaderView<'a> {
    fn voters(&self) -> BTreeSet<u64> {
        self.members.iter().filter(|member| member.is_voter).map(|member| member.id).collect()
    }

    /// The voters except the leader.
    fn followers(&self) -> impl Iterator<Item = &'a Member> {
        self.members.iter().filter(|member| member.is_voter && member.id != self.leader_id)
    }

    /// The learners that may become voters.
    fn candidates(&self) -> impl Iterator<Item = &'a Member> {
        self.members.iter().filter(|member| !member.is_voter && is_caught_up(member) && self.is_up(member))
    }

    fn zone(&self, member: &Member) -> Option<&'a str> {
        node(self.map, member).map(|node| node.zone.as_str()).filter(|zone| !zone.is_empty())
    }

    fn is_up(&self, member: &Member) -> bool {
        node(self.map, member).is_some_and(|node| self.map.state(node.incarnation) == Some(State::Up))
    }

    /// Whether the member is caught up and has responded recently. This uses Raft's own traffic, because the
    /// map shows a failed node as up until it is evicted.
    fn is_in_sync(&self, member: &Member) -> bool {
        is_caught_up(member)
            && member.last_ack_age.is_some_and(|silence| silence <= self.config.timing.election_max)
    }

    fn is_preferred(&self, member: &Member) -> bool {
        let electorate = &self.config.preferred_voters;
        electorate.is_empty() || member.peer.name.as_ref().is_some_and(|name| electorate.contains(name))
    }

    /// Whether the voter's node has rejoined with an empty disk, so that this member will never respond again.
    fn is_superseded(&self, voter: &Member) -> bool {
        let name = &voter.peer.name;
        name.is_some() && self.members.iter().any(|member| !member.is_voter && member.peer.name == *name)
    }

    fn same_zone_pairs(&self, voters: &BTreeSet<u64>) -> usize {
        let mut counts = BTreeMap::<_, usize>::new();
        let is_counted =
            |member: &&Member| voters.contains(&member.id) && !self.lost_voters.contains(&member.id);
        for member in self.members.iter().filter(is_counted) {
            *counts.entry(self.zone(member)).or_default() += 1;
        }
        counts.values().map(|count| count * (count - 1) / 2).sum()
    }

    /// Picks the best candidate for promotion, and returns the resulting set of voters. Each option pairs a
    /// candidate with the voters that it would join.
    fn best_promotion(
        &self,
        options: impl Iterator<Item = (&'a Member, BTreeSet<u64>)>,
    ) -> Option<BTreeSet<u64>> {
        let ranked = options.map(|(new, mut voters)| {
            voters.insert(new.id);
            let rank = (
                !self.is_preferred(new),
                self.same_zone_pairs(&voters),
                self.zone(new).is_none(),
                &new.peer.name,
            );
            (rank, voters)
        });
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, voters)| voters)
    }

    /// The voters after the best allowed exchange of a follower for a candidate.
    fn best_swap(&self, is_allowed: impl Fn(&Member, &Member) -> bool) -> Option<BTreeSet<u64>> {
        let pairs = self.followers().flat_map(|old| self.candidates().map(move |new| (old, new)));
        self.best_promotion(pairs.filter(|(old, new)| is_allowed(old, new)).map(|(old, new)| {
            let mut remaining = self.voters();
            remaining.remove(&old.id);
            (new, remaining)
        }))
    }

    /// Adds voters until their count reaches the next odd number. An even count would not tolerate more
    /// failures.
    fn grown_voters(&self) -> Option<BTreeSet<u64>> {
        let mut voters = self.voters();
        let missing = if voters.len().is_multiple_of(2) { 1 } else { 2 };
        if voters.len() + missing > self.config.target_voters {
            return None;
        }
        for _ in 0..missing {
            let unused = self.candidates().filter(|new| !voters.contains(&new.id));
            voters = self.best_promotion(unused.map(|new| (new, voters.clone())))?;
        }
        Some(voters)
    }

    /// Replaces a voter with a learner from a zone that has fewer voters. This is not urgent, so it waits
    /// until all voters respond.
    fn rebalanced_voters(&self) -> Option<BTreeSet<u64>> {
        let voters = self.voters();
        let has_manual_voters = voters.len() > self.config.target_voters;
        if has_manual_voters || !self.followers().all(|follower| self.is_in_sync(follower)) {
            return None;
        }
        let swapped = self.best_swap(|old, new| {
            self.zone(old).is_some()
                && self.zone(new).is_some()
                && self.is_preferred(old) == self.is_preferred(new)
                && self.is_in_sync(new)
        })?;
        (self.same_zone_pairs(&swapped) < self.same_zone_pairs(&voters)).then_some(swapped)
    }

    fn best_leader(&self, is_eligible: impl Fn(&Member) -> bool) -> Option<&'a NodeName> {
        let best = self.followers().filter(|voter| is_eligible(voter)).min_by_key(|&voter| {
            // Prefer a node that is up to one that is draining, which will probably stop soon.
            let health = (!self.is_in_sync(voter), is_down(self.map, voter), !self.is_up(voter));
            let (lag, silence) = (voter.lag.unwrap_or(u64::MAX), voter.last_ack_age.unwrap_or(Duration::MAX));
            (health, lag, !self.is_preferred(voter), silence)
        });
        best?.peer.name.as_ref()
    }
}

/// The next change of the voters, if one is due.
#[must_use]
pub fn next_change(leader_view: &LeaderView<'_>) -> Option<VoterChange> {
    if let Some(voters) = leader_view.best_swap(|old, _| leader_view.is_superseded(old)) {
        return Some(VoterChange { voters, removes_former_voters: true });
    }
    let voters = leader_view
        .best_swap(|old, _| leader_view.lost_voters.contains(&old.id))
        .or_else(|| {
            leader_view.best_swap(|old, new| !leader_view.is_preferred(old) && leader_view.is_preferred(new))
        })
        .or_else(|| leader_view.grown_voters())
        .or_else(|| leader_view.rebalanced_voters())?;
    Some(VoterChange { voters, removes_former_voters: false })
}

/// Chooses the next leader if the current one is a substitute. A substitute must give up leadership before it
/// can be replaced as a voter.
#[must_use]
pub fn successor_of_substitute<'a>(leader_view: &LeaderView<'a>) -> Option<&'a NodeName> {
    leader_view.members.iter().find(|member| {
        member.id == leader_view.leader_id && member.is_voter && !leader_view.is_preferred(member)
    })?;
    leader_view.best_leader(|voter| {
        leader_view.is_preferred(voter) && leader_view.is_up(voter) && leader_view.is_in_sync(voter)
    })
}

/// The next leader when the current one stops. Trying any voter that may be alive is better than waiting for
/// an election timeout.
#[must_use]
pub fn successor_at_stop<'a>(leader_view: &LeaderView<'a>) -> Option<&'a NodeName> {
    leader_view.best_leader(|voter| leader_view.is_in_sync(voter) || !is_down(leader_view.map, voter))
}

/// When the leader first saw each voter down.
#[derive(Debug, Default)]
struct DownSince(BTreeMap<u64, Instant>);

impl DownSince {
    /// Records the voters that are down now, and returns those that have been down for `grace_period`.
    fn lost_voters(&mut self, members: &[Member], map: &Map, grace_period: Duration) -> BTreeSet<u64> {
        let now = Instant::now();
        let down = members.iter().filter(|member| member.is_voter && is_down(map, member));
        self.0 = down.map(|voter| (voter.id, self.0.get(&voter.id).copied().unwrap_or(now))).collect();
        let overdue = self.0.iter().filter(|(_, since)| now.duration_since(**since) >= grace_period);
        overdue.map(|(id, _)| *id).collect()
    }
}

impl Cluster {
    /// Transfers leadership to a live, up-to-date voter. Call it before [`Cluster::stop`], so that the others
    /// need not wait for an election timeout. Does nothing on a follower, or if all other voters are down.
    ///
    /// # Errors
    /// The chosen voter did not become the leader within `wait`.
    pub async fn hand_over_leadership(&self, wait: Duration) -> Result<(), MembershipError> {
        let (members, view, lost) = (self.core.members(), self.map(), BTreeSet::new());
        match successor_at_stop(&self.leader_view(&members, &view.map, &lost)) {
            Some(node) if self.is_leader() => self.transfer_leader(node, wait).await,
            Some(_) | None => Ok(()),
        }
    }

    /// Starts the task that applies the policy whenever this member is the leader.
    pub(super) fn run_policy(&self) {
        let (cluster, net) = (self.clone(), self.core.net());
        let applying = async move { cluster.policy_loop().await };
        net.tasks.spawn(net.stop.clone().run_until_cancelled_owned(applying));
    }

    fn is_leader(&self) -> bool {
        self.core.leader().is_some_and(|(id, _)| id == self.core.member_id())
    }

    fn leader_view<'a>(
        &'a self,
        members: &'a [Member],
        map: &'a Map,
        lost: &'a BTreeSet<u64>,
    ) -> LeaderView<'a> {
        LeaderView { members, map, lost_voters: lost, config: &self.config, leader_id: self.core.member_id() }
    }

    async fn policy_loop(&self) {
        let mut ticks = interval(limits::VOTER_REVIEW_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut down = DownSince::default();
        loop {
            ticks.tick().await;
            if self.is_leader() {
                self.apply_policy(&mut down).await;
            } else {
                down = DownSince::default();
            }
        }
    }

    async fn apply_policy(&self, down: &mut DownSince) {
        if let Some((voters, reply)) = self.core.finish_voter_change().await {
            return log_failed_change(&voters, &reply);
        }
        let (members, view) = (self.core.members(), self.map());
        let lost = down.lost_voters(&members, &view.map, self.config.replace_voter_after);
        let leader_view = self.leader_view(&members, &view.map, &lost);
        if let Some(change) = next_change(&leader_view) {
            let reply = self.core.set_voters(change.voters.clone(), change.removes_former_voters).await;
            log_failed_change(&change.voters, &reply);
        } else if let Some(node) = successor_of_substitute(&leader_view)
            && let Err(error) = self.transfer_leader(node, limits::VOTER_REVIEW_INTERVAL).await
        {
            tracing::warn!(%error, %node, "the leadership transfer failed; retrying");
        }
    }
}

fn log_failed_change(voters: &BTreeSet<u64>, reply: &LeaderReply) {
    if *reply != LeaderReply::Done {
        tracing::warn!(told = ?reply, ?voters, "the voters could not be changed; retrying");
    }
}
