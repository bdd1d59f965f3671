//! Scenario tests of each command.

use super::super::{Command, Epoch, Incarnation, NodeName, Outcome, Rejection, Shard, State, surplus_shards};
use super::{Log, join};
use crate::limits;

#[test]
fn commands_are_rejected_before_the_bootstrap() {
    assert_eq!(Log::default().append(&join("a", 1)), Err(Rejection::NotFounded));
}

#[test]
fn the_bootstrap_is_idempotent_and_cannot_be_changed() {
    let mut log = Log::bootstrapped(8);
    assert_eq!(log.append(&Command::Found { generation: 7, shards: 8 }), Ok(Outcome::Unchanged));
    assert_eq!(log.append(&Command::Found { generation: 8, shards: 8 }), Err(Rejection::AlreadyFounded));
    assert_eq!(log.append(&Command::Found { generation: 7, shards: 9 }), Err(Rejection::AlreadyFounded));
}

#[test]
fn an_incarnation_is_the_index_of_its_entry() {
    let mut log = Log::bootstrapped(8);
    assert_eq!(log.join("a"), Incarnation(2));
    assert_eq!(log.join("b"), Incarnation(3));
}

#[test]
fn a_join_takes_only_unowned_shards() {
    let mut log = Log::bootstrapped(8);
    log.join("a");
    log.join("b");
    assert_eq!(log.shard_counts(), [8, 0]);
}

#[test]
fn a_retried_join_returns_its_incarnation_even_after_a_later_join() {
    let mut log = Log::bootstrapped(8);
    assert_eq!(log.append(&join("a", 1)), Ok(Outcome::Joined(Incarnation(2))));
    assert_eq!(log.append(&join("a", 2)), Ok(Outcome::Joined(Incarnation(3))));
    let before = log.map.clone();
    assert_eq!(log.append(&join("a", 1)), Ok(Outcome::Joined(Incarnation(2))));
    assert_eq!(log.map, before);
}

#[test]
fn a_rejoin_evicts_the_previous_incarnation_and_takes_unowned_shards() {
    let mut log = Log::bootstrapped(8);
    let former = log.join("a");
    let newer = log.join("a");
    assert_eq!(log.map.state(former), Some(State::Deposed));
    assert_eq!(log.map.owned_by(newer).count(), 8);
}

#[test]
fn the_shards_of_a_restarted_node_go_to_the_others() {
    let mut log = Log::bootstrapped(8);
    log.join("a");
    let b = log.join("b");
    log.join("a");
    assert_eq!(log.map.owned_by(b).count(), 8);
}

#[test]
fn shards_stay_unowned_until_a_node_joins() {
    let mut log = Log::bootstrapped(8);
    let a = log.join("a");
    assert_eq!(log.evict(a), Ok(Outcome::Done));
    assert_eq!(log.evict(a), Ok(Outcome::Unchanged));
    assert!(log.map.shards().all(|(_, holding)| holding.owner.is_none()));
    let b = log.join("b");
    assert_eq!(log.map.owned_by(b).count(), 8);
}

#[test]
fn a_release_requires_the_current_owner_and_epoch() {
    let mut log = Log::bootstrapped(8);
    let (a, b) = (log.join("a"), log.join("b"));
    let epoch = log.map.ownership(Shard(3)).unwrap().epoch;
    let release = |by, epoch| Command::Release { shard: Shard(3), epoch, by, to: Some(b) };
    assert_eq!(log.append(&release(b, epoch)), Ok(Outcome::Unchanged));
    assert_eq!(log.append(&release(a, epoch.next().unwrap())), Ok(Outcome::Unchanged));
    let next = epoch.next().unwrap();
    assert_eq!(log.append(&release(a, epoch)), Ok(Outcome::Released { to: Some(b), epoch: next }));
    assert_eq!(log.append(&release(a, epoch)), Ok(Outcome::Unchanged));
}

#[test]
fn a_release_to_oneself_raises_the_epoch() {
    let mut log = Log::bootstrapped(1);
    let a = log.join("a");
    let epoch = log.map.ownership(Shard(0)).unwrap().epoch.next().unwrap();
    assert_eq!(log.release(Shard(0), Some(a)), Ok(Outcome::Released { to: Some(a), epoch }));
}

#[test]
fn a_draining_owner_gets_nothing_back_while_another_is_up() {
    let mut log = Log::bootstrapped(4);
    let a = log.join("a");
    assert_eq!(log.append(&Command::Drain { incarnation: a }), Ok(Outcome::Done));
    assert!(matches!(log.release(Shard(0), None), Ok(Outcome::Released { to, .. }) if to == Some(a)));
    let b = log.join("b");
    assert_eq!(surplus_shards(&log.map, a).len(), 4);
    assert!(matches!(log.release(Shard(0), Some(a)), Ok(Outcome::Released { to, .. }) if to == Some(b)));
    assert_eq!(log.rebalance(), 3);
    assert_eq!(log.shard_counts(), [0, 4]);
}

#[test]
fn a_fence_report_is_idempotent_and_requires_an_eviction() {
    let mut log = Log::bootstrapped(4);
    let a = log.join("a");
    let fenced = Command::Fenced { incarnation: a };
    assert_eq!(log.append(&fenced), Err(Rejection::NotDeposed));
    assert_eq!(
        log.append(&Command::Fenced { incarnation: Incarnation(99) }),
        Err(Rejection::UnknownIncarnation)
    );
    log.evict(a).unwrap();
    assert_eq!(log.map.unfenced().collect::<Vec<_>>(), [a]);
    assert_eq!(log.append(&fenced), Ok(Outcome::Done));
    assert_eq!(log.append(&fenced), Ok(Outcome::Unchanged));
    assert_eq!(log.map.unfenced().count(), 0);
}

#[test]
fn a_pruned_incarnation_is_gone() {
    let mut log = Log::bootstrapped(4);
    let first = log.join("a");
    for _ in 0..limits::GONE_INCARNATIONS_MAX + 2 {
        let former = log.map.nodes()[&NodeName::from("a")].incarnation;
        log.join("a");
        log.append(&Command::Fenced { incarnation: former }).unwrap();
    }
    assert!(!log.map.incarnations().contains_key(&first));
    assert_eq!(log.map.state(first), Some(State::Gone));
    assert_eq!(log.map.incarnations().len(), limits::GONE_INCARNATIONS_MAX + 1);
}

#[test]
fn the_level_is_raised_once_all_announce_it_and_never_lowered() {
    let mut log = Log::bootstrapped(4);
    log.join("a");
    assert_eq!(log.append(&Command::SetLevel { level: 4 }), Err(Rejection::LevelNotAnnounced));
    assert_eq!(log.append(&Command::SetLevel { level: 3 }), Ok(Outcome::Done));
    assert_eq!(log.append(&Command::SetLevel { level: 3 }), Ok(Outcome::Unchanged));
    assert_eq!(log.append(&Command::SetLevel { level: 2 }), Err(Rejection::LevelLowered));
}

#[test]
fn a_node_is_forgotten_once_it_is_gone() {
    let mut log = Log::bootstrapped(4);
    let a = log.join("a");
    let forget = Command::Forget { node: NodeName::from("a") };
    assert_eq!(log.append(&forget), Err(Rejection::NotGone));
    log.evict(a).unwrap();
    assert_eq!(log.append(&forget), Err(Rejection::NotGone));
    log.append(&Command::Fenced { incarnation: a }).unwrap();
    assert_eq!(log.append(&forget), Ok(Outcome::Done));
    assert_eq!(log.append(&forget), Ok(Outcome::Unchanged));
}

#[test]
fn a_command_of_a_later_release_is_ignored() {
    let mut log = Log::bootstrapped(4);
    log.join("a");
    let before = log.map.clone();
    assert_eq!(log.append(&Command::Later { kind: 9, body: vec![1] }), Ok(Outcome::Unchanged));
    assert_eq!(log.map, before);
}

#[test]
fn no_epoch_is_used_twice_when_they_run_out() {
    let mut log = Log::bootstrapped(1);
    let a = log.join("a");
    log.map.shards[0].epoch = Epoch::new(7, limits::EPOCH_COUNTER_MAX);
    let last = log.map.shards[0].epoch;
    assert_eq!(log.release(Shard(0), Some(a)), Ok(Outcome::Released { to: None, epoch: last }));
}

#[test]
fn shares_become_even_and_most_shards_stay() {
    let mut log = Log::bootstrapped(256);
    log.join("a");
    log.join("b");
    log.join("c");
    assert_eq!(log.rebalance(), 170);
    assert_eq!(log.shard_counts(), [86, 85, 85]);
    let d = log.join("d");
    assert_eq!(log.rebalance(), 64);
    assert_eq!(log.map.owned_by(d).count(), 64);
    assert_eq!(log.rebalance(), 0);
}

#[test]
fn an_owner_may_follow_its_whole_plan_at_once() {
    let mut log = Log::bootstrapped(256);
    let (a, b, c) = (log.join("a"), log.join("b"), log.join("c"));
    let plan = surplus_shards(&log.map, a);
    assert_eq!(plan.len(), 170);
    for (shard, to) in plan {
        log.release(shard, Some(to)).unwrap();
    }
    assert_eq!(log.shard_counts(), [86, 85, 85]);
    assert!([a, b, c].into_iter().all(|at| surplus_shards(&log.map, at).is_empty()));
}
