//! Shard balancing. It only recommends releases, because a shard must not leave an active owner without that
//! owner's consent (trace F5).

use std::collections::BTreeMap;

use super::map::{Map, State};
use super::words::{Incarnation, Shard};

/// The number of shards of each incarnation that is up.
pub(super) fn shard_counts(map: &Map) -> BTreeMap<Incarnation, usize> {
    let mut loads: BTreeMap<Incarnation, usize> = map.in_state(State::Up).map(|at| (at, 0)).collect();
    for (_, ownership) in map.shards() {
        if let Some(load) = ownership.owner.and_then(|owner| loads.get_mut(&owner)) {
            *load += 1;
        }
    }
    loads
}

/// The least loaded incarnation; the oldest wins a tie.
pub(super) fn least_loaded(loads: &BTreeMap<Incarnation, usize>) -> Option<Incarnation> {
    loads.iter().min_by_key(|(at, load)| (**load, **at)).map(|(at, _)| *at)
}

/// The shards that `incarnation` should release, with their recipients, to balance the cluster with few
/// moves. A draining owner releases all of its shards. Owners that see the same map get consistent plans.
#[must_use]
pub fn surplus_shards(map: &Map, incarnation: Incarnation) -> Vec<(Shard, Incarnation)> {
    let mut deficits = deficits(map);
    let mut plan = Vec::new();
    for (donor, mut spare) in surpluses(map) {
        let shards: Vec<Shard> = map.owned_by(donor).map(|(shard, _)| shard).collect();
        // Release the highest shards first, so that recomputing the plan midway keeps the same shards in
        // place.
        for shard in shards.into_iter().rev() {
            let Some(recipient) = (spare > 0).then(|| largest_deficit(&deficits)).flatten() else { break };
            spare -= 1;
            deficits.entry(recipient).and_modify(|deficit| *deficit -= 1);
            if donor == incarnation {
                plan.push((shard, recipient));
            }
        }
    }
    plan
}

/// The incarnation furthest below its target; the oldest wins a tie.
fn largest_deficit(deficits: &BTreeMap<Incarnation, usize>) -> Option<Incarnation> {
    let first = |best: Option<(Incarnation, usize)>, (at, deficit): (&Incarnation, &usize)| match best {
        Some((_, most)) if most >= *deficit => best,
        _ => Some((*at, *deficit)),
    };
    deficits.iter().fold(None, first).filter(|(_, deficit)| *deficit > 0).map(|(at, _)| at)
}

/// The target number of shards for each incarnation that is up. If the shards do not divide evenly, the most
/// loaded incarnations keep one extra each.
fn target_shard_counts(map: &Map) -> BTreeMap<Incarnation, usize> {
    let loads = shard_counts(map);
    let owned = map.shards().filter(|(_, ownership)| ownership.owner.is_some()).count();
    let mut order: Vec<(usize, Incarnation)> = loads.iter().map(|(at, load)| (*load, *at)).collect();
    order.sort_by_key(|(load, at)| (std::cmp::Reverse(*load), *at));
    let (each, remainder) = (owned / order.len().max(1), owned % order.len().max(1));
    let share = |(rank, (_, at)): (usize, (usize, Incarnation))| (at, each + usize::from(rank < remainder));
    order.into_iter().enumerate().map(share).collect()
}

fn deficits(map: &Map) -> BTreeMap<Incarnation, usize> {
    let loads = shard_counts(map);
    target_shard_counts(map).into_iter().map(|(at, share)| (at, share.saturating_sub(loads[&at]))).collect()
}

fn surpluses(map: &Map) -> BTreeMap<Incarnation, usize> {
    let targets = target_shard_counts(map);
    let spare = |at| map.owned_by(at).count().saturating_sub(targets.get(&at).copied().unwrap_or(0));
    let owners = map.in_state(State::Up).chain(map.in_state(State::Draining));
    owners.map(|at| (at, spare(at))).collect()
}
