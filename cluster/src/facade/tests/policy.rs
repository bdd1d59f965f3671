//! The choice of voters and of the next leader.

use std::collections::BTreeSet;
use std::time::Duration;

use proptest::prelude::*;

use super::super::policy::{
    LeaderView, VoterChange, next_change, successor_at_stop, successor_of_substitute,
};
use crate::Config;
use crate::ownership::{Addresses, Command, Join, Map, NodeName, Nonce, Reason, apply};
use crate::raft::Member;
use crate::transport::Peer;

/// A cluster whose leader is member 1.
struct Fixture {
    members: Vec<Member>,
    map: Map,
    index: u64,
    lost: BTreeSet<u64>,
    config: Config,
}

impl Fixture {
    fn new(target_voters: usize) -> Self {
        let mut map = Map::default();
        apply(&mut map, &Command::Found { generation: 1, shards: 4 }, 1).unwrap();
        Self {
            members: Vec::new(),
            map,
            index: 1,
            lost: BTreeSet::new(),
            config: Config { target_voters, ..Config::new("", "") },
        }
    }

    /// Adds a member that is up and in sync.
    fn with_member(mut self, id: u64, name: &str, is_voter: bool, zone: &str) -> Self {
        self.index += 1;
        let (node, addresses, nonce) = (NodeName::from(name), Addresses::default(), Nonce(self.index.into()));
        let join = Join { node, addresses, zone: zone.to_owned(), level: 1, nonce };
        apply(&mut self.map, &Command::Join(join), self.index).unwrap();
        let peer = Peer { name: Some(NodeName::from(name)), address: name.to_owned() };
        self.members.push(Member { id, peer, is_voter, lag: Some(0), last_ack_age: Some(Duration::ZERO) });
        self
    }

    fn voter(self, id: u64, name: &str) -> Self {
        self.with_member(id, name, true, "")
    }

    fn learner(self, id: u64, name: &str) -> Self {
        self.with_member(id, name, false, "")
    }

    fn lost(mut self, id: u64) -> Self {
        self.lost.insert(id);
        self
    }

    fn lag(mut self, id: u64, lag: Option<u64>) -> Self {
        self.members.iter_mut().filter(|member| member.id == id).for_each(|member| member.lag = lag);
        self
    }

    fn down(mut self, name: &str) -> Self {
        let incarnation = self.map.nodes()[&NodeName::from(name)].incarnation;
        self.index += 1;
        apply(&mut self.map, &Command::Evict { incarnation, reason: Reason::Silent }, self.index).unwrap();
        self
    }

    fn silent(mut self, id: u64) -> Self {
        self.members.iter_mut().find(|member| member.id == id).unwrap().last_ack_age =
            Some(Duration::from_secs(1));
        self
    }

    fn draining(mut self, name: &str) -> Self {
        let incarnation = self.map.nodes()[&NodeName::from(name)].incarnation;
        self.index += 1;
        apply(&mut self.map, &Command::Drain { incarnation }, self.index).unwrap();
        self
    }

    fn preferred_voters(mut self, names: &[&str]) -> Self {
        self.config.preferred_voters = names.iter().map(|name| NodeName::from(*name)).collect();
        self
    }

    fn leader_view(&self) -> LeaderView<'_> {
        let Self { members, map, lost, config, .. } = self;
        LeaderView { members, map, lost_voters: lost, config, leader_id: 1 }
    }

    fn next(&self) -> Option<VoterChange> {
        next_change(&self.leader_view())
    }
}

fn change(voters: &[u64], drop_others: bool) -> Option<VoterChange> {
    Some(VoterChange { voters: voters.iter().copied().collect(), removes_former_voters: drop_others })
}

#[test]
fn one_voter_stays_alone_until_two_can_join_it() {
    let cluster = Fixture::new(3).voter(1, "a").learner(2, "b");
    assert_eq!(cluster.next(), None);
    assert_eq!(cluster.learner(3, "c").next(), change(&[1, 2, 3], false));
}

#[test]
fn voters_grow_to_the_configured_number() {
    let full = |target_voters| {
        let voters = Fixture::new(target_voters).voter(1, "a").voter(2, "b").voter(3, "c");
        voters.learner(4, "d").learner(5, "e").learner(6, "f")
    };
    assert_eq!(full(3).next(), None);
    assert_eq!(full(5).next(), change(&[1, 2, 3, 4, 5], false));
}

#[test]
fn two_voters_are_joined_by_one() {
    let cluster = Fixture::new(3).voter(1, "a").voter(2, "b").learner(3, "c").learner(4, "d");
    assert_eq!(cluster.next(), change(&[1, 2, 3], false));
}

#[test]
fn a_lost_voter_is_replaced_and_becomes_a_learner() {
    let cluster = Fixture::new(3).voter(1, "a").voter(2, "b").voter(3, "c").learner(4, "d").lost(3);
    assert_eq!(cluster.next(), change(&[1, 2, 4], false));
}

#[test]
fn a_lost_voter_stays_without_a_replacement() {
    let cluster = Fixture::new(3).voter(1, "a").voter(2, "b").voter(3, "c").lost(3);
    assert_eq!(cluster.next(), None);
}

#[test]
fn one_vote_moves_at_a_time() {
    let cluster = Fixture::new(5).voter(1, "a").voter(2, "b").voter(3, "c").voter(4, "d").voter(5, "e");
    let cluster = cluster.learner(6, "f").learner(7, "g").lost(4).lost(5);
    assert_eq!(cluster.next(), change(&[1, 2, 3, 5, 6], false));
}

#[test]
fn the_leader_never_removes_itself() {
    let cluster = Fixture::new(3).voter(1, "a").voter(2, "b").voter(3, "c").learner(4, "d").lost(1);
    assert_eq!(cluster.next(), None);
}

#[test]
fn a_voter_that_rejoins_with_an_empty_disk_replaces_its_old_member() {
    let cluster = Fixture::new(3).voter(1, "a").voter(2, "b").voter(3, "c").learner(9, "c");
    assert_eq!(cluster.next(), change(&[1, 2, 9], true));
}

#[test]
fn a_learner_that_is_down_or_behind_is_not_promoted() {
    let cluster = || Fixture::new(3).voter(1, "a").voter(2, "b").learner(3, "c");
    assert_eq!(cluster().next(), change(&[1, 2, 3], false));
    assert_eq!(cluster().down("c").next(), None);
    assert_eq!(cluster().lag(3, Some(crate::limits::PROMOTION_LAG_MAX + 1)).next(), None);
    assert_eq!(cluster().lag(3, None).next(), None);
}

#[test]
fn zones_without_a_voter_come_first() {
    let cluster = Fixture::new(3).with_member(1, "a", true, "east").with_member(2, "b", true, "west");
    let cluster = cluster.with_member(3, "c", false, "east").with_member(4, "d", false, "north");
    assert_eq!(cluster.next(), change(&[1, 2, 4], false));
}

#[test]
fn the_electorate_is_promoted_first() {
    let cluster = Fixture::new(3).voter(1, "n0").learner(2, "a").learner(3, "n1").learner(4, "n2");
    assert_eq!(cluster.next(), change(&[1, 2, 3], false), "without an electorate, voters are chosen by name");
    assert_eq!(cluster.preferred_voters(&["n0", "n1", "n2"]).next(), change(&[1, 3, 4], false));
}

#[test]
fn a_substitute_votes_until_the_preferred_voter_returns() {
    let cluster = || Fixture::new(3).voter(1, "n0").voter(2, "n1").preferred_voters(&["n0", "n1", "n2"]);
    assert_eq!(cluster().voter(3, "n2").learner(4, "a").lost(3).next(), change(&[1, 2, 4], false));
    let back = cluster().learner(3, "n2").voter(4, "a");
    assert_eq!(back.next(), change(&[1, 2, 3], false));
    assert_eq!(back.down("n2").next(), None, "a node that is down must not become a voter again");
}

#[test]
fn a_substitute_transfers_leadership_to_a_preferred_voter() {
    let cluster = || Fixture::new(3).voter(1, "a").voter(2, "n0").voter(3, "n1").learner(4, "n2");
    let chosen = cluster().preferred_voters(&["n0", "n1", "n2"]);
    assert_eq!(chosen.next(), None, "the leader must not remove itself");
    assert_eq!(successor_of_substitute(&chosen.leader_view()), Some(&NodeName::from("n0")));
    assert_eq!(successor_of_substitute(&chosen.down("n0").leader_view()), Some(&NodeName::from("n1")));
    assert_eq!(successor_of_substitute(&cluster().leader_view()), None);
}

/// Members `n1`, `n2` and so on, voters first. Each character is a member's zone, or `-` for none.
fn with_zones(target_voters: usize, voters: &str, learners: &str) -> Fixture {
    let members = voters.chars().map(|zone| (zone, true)).chain(learners.chars().map(|zone| (zone, false)));
    members.zip(1..).fold(Fixture::new(target_voters), |cluster, ((zone, is_voter), id)| {
        cluster.with_member(id, &format!("n{id}"), is_voter, zone.to_string().trim_matches('-'))
    })
}

#[test]
fn two_new_voters_come_from_different_zones() {
    assert_eq!(with_zones(3, "a", "bbc").next(), change(&[1, 2, 4], false));
    assert_eq!(with_zones(5, "abc", "aab").next(), change(&[1, 2, 3, 4, 6], false));
    assert_eq!(with_zones(3, "a", "bb").next(), change(&[1, 2, 3], false), "there is no third zone");
}

#[test]
fn a_replacement_keeps_the_spread() {
    assert_eq!(with_zones(3, "abc", "ac").lost(3).next(), change(&[1, 2, 5], false));
    assert_eq!(
        with_zones(3, "abc", "").with_member(4, "m", false, "a").with_member(9, "n3", false, "c").next(),
        change(&[1, 2, 9], true)
    );
    assert_eq!(with_zones(3, "abc", "c").preferred_voters(&["n1", "n4"]).next(), change(&[1, 2, 4], false));
}

#[test]
fn rebalancing_waits_until_all_participants_respond() {
    assert_eq!(with_zones(3, "aab", "c").next(), change(&[1, 3, 4], false));
    assert_eq!(with_zones(3, "aab", "c").silent(3).next(), None);
    assert_eq!(with_zones(3, "aab", "c").silent(4).next(), None);
}

#[test]
fn rebalancing_respects_the_electorate_manual_voters_and_unknown_zones() {
    assert_eq!(with_zones(3, "aab", "c").preferred_voters(&["n1", "n2", "n3"]).next(), None);
    assert_eq!(with_zones(3, "aabb", "c").next(), None);
    assert_eq!(with_zones(3, "aab", "-").next(), None);
    assert_eq!(with_zones(3, "---", "c").next(), None);
}

#[test]
fn a_stopping_leader_chooses_a_live_and_up_to_date_voter() {
    let three = || with_zones(3, "---", "-");
    let chosen = |cluster: Fixture| successor_at_stop(&cluster.leader_view()).map(ToString::to_string);
    assert_eq!(chosen(three()).unwrap(), "n2");
    assert_eq!(chosen(three().down("n2")).unwrap(), "n3");
    assert_eq!(chosen(three().silent(2)).unwrap(), "n3");
    assert_eq!(chosen(three().lag(2, Some(1))).unwrap(), "n3");
    assert_eq!(chosen(three().draining("n2").lag(3, Some(1))).unwrap(), "n3");
    assert_eq!(chosen(three().silent(2).draining("n3")).unwrap(), "n3");
    assert_eq!(chosen(three().silent(2).down("n2").silent(3).down("n3")), None);
}

#[test]
fn a_substitute_keeps_leading_while_no_preferred_voter_responds() {
    let cluster = with_zones(3, "---", "").preferred_voters(&["n2"]).silent(2);
    assert_eq!(successor_of_substitute(&cluster.leader_view()), None);
}

proptest! {
    #[test]
    fn the_voters_converge_on_an_even_spread(voters in "[a-d]{1,3}", learners in "[a-d]{4,6}", five: bool) {
        let mut cluster = with_zones(if five { 5 } else { 3 }, &voters, &learners);
        for _ in 0..6 {
            let Some(change) = cluster.next() else { break };
            prop_assert!(change.voters.contains(&1));
            cluster.members.iter_mut().for_each(|member| member.is_voter = change.voters.contains(&member.id));
        }
        prop_assert_eq!(cluster.next(), None);
        let zones = voters.chars().chain(learners.chars()).zip(&cluster.members);
        let (voters, learners): (Vec<_>, Vec<_>) = zones.partition(|(_, member)| member.is_voter);
        prop_assert_eq!(voters.len(), cluster.config.target_voters);
        let votes = |zone: char| voters.iter().filter(|(other, _)| *other == zone).count();
        let most = ('a'..='d').map(votes).max().unwrap();
        prop_assert!(learners.iter().all(|(zone, _)| votes(*zone) + 1 >= most));
    }
}
