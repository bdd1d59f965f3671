//! Invariants that hold for any sequence of commands.

use proptest::collection::vec;
use proptest::prelude::*;

use super::super::{Command, Epoch, Incarnation, Map, NodeName, Outcome, Reason, Shard, State, apply};
use super::{Log, join};

const NODES: [&str; 4] = ["a", "b", "c", "d"];

/// An arbitrary command. The ranges are small, so that commands often affect each other.
fn command() -> impl Strategy<Value = Command> {
    let number = || (0..40_u64).prop_map(Incarnation);
    let release = (0..9_u16, 0..12_u32, number(), proptest::option::of(number())).prop_map(
        |(shard, counter, by, to)| Command::Release {
            shard: Shard(shard),
            epoch: Epoch::new(7, counter),
            by,
            to,
        },
    );
    prop_oneof![
        1 => (6..9_u32, 7..9_u16).prop_map(|(generation, shards)| Command::Found { generation, shards }),
        // These nonces differ from those that `Log::join` uses. Otherwise, the map could treat a new join as
        // a retry, and return an evicted incarnation.
        6 => (0..NODES.len(), 1000..1030_u128).prop_map(|(node, nonce)| join(NODES[node], nonce)),
        4 => number().prop_map(|incarnation| Command::Evict { incarnation, reason: Reason::Silent }),
        4 => release,
        3 => number().prop_map(|incarnation| Command::Fenced { incarnation }),
        2 => number().prop_map(|incarnation| Command::Drain { incarnation }),
        1 => (0..5_u32).prop_map(|level| Command::SetLevel { level }),
        1 => (0..NODES.len()).prop_map(|node| Command::Forget { node: NodeName::from(NODES[node]) }),
    ]
}

fn valid_release(map: &Map, pick: u64) -> Option<Command> {
    let shard = Shard(u16::try_from(pick % 8).unwrap());
    let ownership = map.ownership(shard)?;
    Some(Command::Release { shard, epoch: ownership.epoch, by: ownership.owner?, to: None })
}

/// Arbitrary commands, about a third of which are replaced by valid releases.
fn script() -> impl Strategy<Value = Vec<(Command, Option<u64>)>> {
    vec((command(), proptest::option::weighted(0.3, any::<u64>())), 1..60)
}

/// Runs a script on a bootstrapped map, passing each command to `observe` with the map before and after it.
fn run_script(script: &[(Command, Option<u64>)], mut observe: impl FnMut(&Map, &Command, &Map)) -> Log {
    let mut log = Log::bootstrapped(8);
    for (command, pick) in script {
        let command = pick.and_then(|pick| valid_release(&log.map, pick)).unwrap_or_else(|| command.clone());
        let before = log.map.clone();
        let _ = log.append(&command);
        observe(&before, &command, &log.map);
    }
    log
}

fn load_range(map: &Map) -> Option<(usize, usize)> {
    let loads: Vec<usize> = map.in_state(State::Up).map(|at| map.owned_by(at).count()).collect();
    loads.iter().min().copied().zip(loads.iter().max().copied())
}

proptest! {
    #[test]
    fn a_change_of_owner_raises_the_epoch_and_nothing_lowers_it(script in script()) {
        run_script(&script, |before, command, after| {
            for ((shard, was), (_, is)) in before.shards().zip(after.shards()) {
                assert!(is.epoch >= was.epoch, "{command} lowered the epoch of {shard}");
                assert!(is.owner == was.owner || is.epoch > was.epoch, "{command}: {shard} kept its epoch");
                assert_eq!(is.epoch.generation(), 7);
            }
        });
    }

    #[test]
    fn every_owner_is_up_or_draining(script in script()) {
        run_script(&script, |_, command, after| {
            for (shard, holding) in after.shards() {
                let state = holding.owner.map(|owner| after.state(owner).unwrap());
                assert!(state.is_none_or(State::can_own_shards), "after {command}, the owner of {shard} is {state:?}");
            }
        });
    }

    #[test]
    fn a_shard_leaves_an_active_owner_only_by_its_release(script in script()) {
        run_script(&script, |before, command, after| {
            for ((shard, was), (_, is)) in before.shards().zip(after.shards()) {
                let Some(owner) = was.owner.filter(|_| was != is) else { continue };
                let released = matches!(command, Command::Release { shard: of, epoch, by, .. }
                    if (*of, *epoch, *by) == (shard, was.epoch, owner));
                let ended = !after.state(owner).unwrap().can_own_shards();
                assert!(released || ended, "{command} moved {shard} without a release or eviction");
            }
        });
    }

    #[test]
    fn an_incarnation_never_moves_back_and_its_number_is_never_reused(script in script()) {
        let mut given = std::collections::BTreeSet::new();
        run_script(&script, |before, command, after| {
            for at in 1..=before.newest.0 {
                let (was, is) = (before.state(Incarnation(at)), after.state(Incarnation(at)));
                assert!(is >= was, "{at} went from {was:?} to {is:?} by {command}");
            }
            assert!(after.newest == before.newest || given.insert(after.newest));
        });
    }

    #[test]
    fn shards_are_unowned_only_while_no_node_is_up(script in script()) {
        let mut log = Log::bootstrapped(8);
        log.join("a");
        for (command, _) in &script {
            let _ = log.append(command);
            let orphans = log.map.shards().filter(|(_, holding)| holding.owner.is_none()).count();
            let up = log.map.in_state(State::Up).count();
            prop_assert!(orphans == 0 || up == 0, "{command}: {} unowned shards, {up} nodes up", orphans);
        }
    }

    #[test]
    fn an_eviction_keeps_a_balanced_map_balanced(script in script(), pick in any::<usize>()) {
        let mut log = run_script(&script, |_, _, _| ());
        log.join("a");
        log.rebalance();
        let incarnations: Vec<Incarnation> = log.map.in_state(State::Up).collect();
        log.evict(incarnations[pick % incarnations.len()]).unwrap();
        if let Some((least, most)) = load_range(&log.map) {
            prop_assert!(most - least <= 1, "{:?}", log.shard_counts());
        }
    }

    #[test]
    fn releasing_the_surplus_balances_the_map_without_extra_moves(script in script()) {
        let mut log = run_script(&script, |_, _, _| ());
        log.join("a");
        let share = 8 / log.map.in_state(State::Up).count();
        let over: usize = log.map.in_state(State::Up).map(|at| log.map.owned_by(at).count().saturating_sub(share)).sum();
        let leaving: usize = log.map.in_state(State::Draining).map(|at| log.map.owned_by(at).count()).sum();
        let moved = log.rebalance();
        let (least, most) = load_range(&log.map).unwrap();
        prop_assert!(most - least <= 1 && moved <= over + leaving, "{:?} after {moved}", log.shard_counts());
    }

    #[test]
    fn the_same_commands_give_the_same_map(script in script()) {
        prop_assert_eq!(run_script(&script, |_, _, _| ()).map, run_script(&script, |_, _, _| ()).map);
    }

    #[test]
    fn commands_are_idempotent(script in script()) {
        run_script(&script, |before, command, after| {
            let mut again = after.clone();
            let answer = apply(&mut again, command, before.newest.0.max(after.newest.0) + 1000);
            // `Forget` drops a node's nonces, so a retried join after it starts a new incarnation.
            if before.newest != after.newest || !matches!(command, Command::Join(_)) {
                assert_eq!(&again, after, "a retry of {command} changed the map: {answer:?}");
            }
        });
    }

    #[test]
    fn a_rejected_command_changes_nothing(script in script()) {
        let mut log = Log::bootstrapped(8);
        for (command, _) in &script {
            let before = log.map.clone();
            let answer = log.append(command);
            let unchanged = matches!(answer, Err(_) | Ok(Outcome::Unchanged));
            prop_assert!(!unchanged || log.map == before, "{command}: {answer:?}");
        }
    }

    #[test]
    fn the_map_round_trips(script in script()) {
        let map = run_script(&script, |_, _, _| ()).map;
        let bytes = postcard::to_vec(&map).unwrap();
        prop_assert_eq!(postcard::from_bytes::<Map>(&bytes).unwrap(), map);
    }
}
