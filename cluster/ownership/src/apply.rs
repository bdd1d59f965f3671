//! The map's state machine (rules 1 and 2). It is deterministic and handles any sequence of commands without
//! panicking, so all nodes derive the same map from the same log.

use std::collections::VecDeque;

use super::command::{Command, Join, Outcome, Reason, Rejection};
use super::map::{IncarnationInfo, Map, Node, ShardOwnership, State};
use super::spread::{least_loaded, shard_counts};
use super::words::{Epoch, Incarnation, NodeName, Shard};
use crate::limits;

/// Applies the command at log position `index`.
///
/// # Errors
/// Returns the reason if the command is rejected. The map is then unchanged.
pub fn apply(map: &mut Map, command: &Command, index: u64) -> Result<Outcome, Rejection> {
    if let Command::Found { generation, shards } = command {
        return bootstrap(map, *generation, *shards);
    }
    if !map.is_bootstrapped() {
        return Err(Rejection::NotFounded);
    }
    match command {
        Command::Found { .. } => Err(Rejection::AlreadyFounded),
        Command::Join(request) => join(map, request, Incarnation(index)),
        Command::Evict { incarnation, reason } => apply_eviction(map, *incarnation, *reason),
        Command::Release { shard, epoch, by, to } => {
            Ok(release(map, *shard, ShardOwnership { owner: Some(*by), epoch: *epoch }, *to))
        }
        Command::Fenced { incarnation } => mark_fenced(map, *incarnation),
        Command::Drain { incarnation } => drain(map, *incarnation),
        Command::SetLevel { level } => set_level(map, *level),
        Command::Forget { node } => forget(map, node),
        Command::Later { .. } => Ok(Outcome::Unchanged),
    }
}

fn bootstrap(map: &mut Map, generation: u32, shards: u16) -> Result<Outcome, Rejection> {
    if map.is_bootstrapped() {
        let same = map.generation == generation && map.shard_count() == shards;
        return if same { Ok(Outcome::Unchanged) } else { Err(Rejection::AlreadyFounded) };
    }
    let is_valid =
        (1..=limits::GENERATION_MAX).contains(&generation) && (1..=limits::SHARDS_MAX).contains(&shards);
    if !is_valid {
        return Err(Rejection::Malformed);
    }
    map.generation = generation;
    map.shards = vec![ShardOwnership { owner: None, epoch: Epoch::new(generation, 0) }; usize::from(shards)];
    Ok(Outcome::Done)
}

fn join(map: &mut Map, join: &Join, incarnation: Incarnation) -> Result<Outcome, Rejection> {
    let joins = map.nodes.get(&join.node).map(|node| node.joins.clone()).unwrap_or_default();
    if let Some((_, given)) = joins.iter().find(|(nonce, _)| *nonce == join.nonce) {
        return Ok(Outcome::Joined(*given));
    }
    check_join(map, join, incarnation)?;
    if let Some(former) = map.nodes.get(&join.node).map(|node| node.incarnation) {
        evict(map, former, Reason::Rejoined);
    }
    map.newest = incarnation;
    map.incarnations
        .insert(incarnation, IncarnationInfo { node: join.node.clone(), state: State::Up, ended: None });
    map.nodes.insert(join.node.clone(), node_of(join, incarnation, joins));
    assign_unowned_shards(map);
    Ok(Outcome::Joined(incarnation))
}

fn check_join(map: &Map, join: &Join, incarnation: Incarnation) -> Result<(), Rejection> {
    let is_valid = join.node.is_well_formed()
        && join.addresses.is_well_formed()
        && join.zone.len() <= limits::NAME_BYTES_MAX
        && incarnation > map.newest;
    if !is_valid {
        return Err(Rejection::Malformed);
    }
    if join.level < map.level {
        return Err(Rejection::LevelNotAnnounced);
    }
    let has_room = map.nodes.contains_key(&join.node) || map.nodes.len() < limits::NODES_MAX;
    if has_room && map.incarnations.len() < limits::INCARNATIONS_MAX { Ok(()) } else { Err(Rejection::Full) }
}

fn node_of(join: &Join, incarnation: Incarnation, mut joins: VecDeque<(super::Nonce, Incarnation)>) -> Node {
    joins.push_back((join.nonce, incarnation));
    if joins.len() > limits::RECENT_JOINS_MAX {
        joins.pop_front();
    }
    let (addresses, zone, level) = (join.addresses.clone(), join.zone.clone(), join.level);
    Node { incarnation, addresses, zone, level, joins }
}

fn apply_eviction(map: &mut Map, incarnation: Incarnation, reason: Reason) -> Result<Outcome, Rejection> {
    match map.state(incarnation) {
        None => Err(Rejection::UnknownIncarnation),
        Some(State::Deposed | State::Gone) => Ok(Outcome::Unchanged),
        Some(State::Up | State::Draining) => {
            evict(map, incarnation, reason);
            Ok(Outcome::Done)
        }
    }
}

/// Evicts an incarnation if it is still active, and reassigns its shards.
fn evict(map: &mut Map, incarnation: Incarnation, reason: Reason) {
    let Some(info) = map.incarnations.get_mut(&incarnation).filter(|info| info.state.can_own_shards()) else {
        return;
    };
    info.state = State::Deposed;
    info.ended = Some(reason);
    let lost: Vec<Shard> = map.owned_by(incarnation).map(|(shard, _)| shard).collect();
    assign_shards(map, &lost);
}

fn assign_unowned_shards(map: &mut Map) {
    let orphans: Vec<Shard> =
        map.shards().filter(|(_, ownership)| ownership.owner.is_none()).map(|(shard, _)| shard).collect();
    assign_shards(map, &orphans);
}

fn assign_shards(map: &mut Map, shards: &[Shard]) {
    let mut loads = shard_counts(map);
    for shard in shards {
        let next_owner = least_loaded(&loads);
        set_owner(map, *shard, next_owner);
        if let Some(load) = next_owner.and_then(|at| loads.get_mut(&at)) {
            *load += 1;
        }
    }
}

/// Changes a shard's owner and raises its epoch (rule 1). Epochs are never reused, so a shard whose counter
/// is exhausted stays unowned until the next generation.
fn set_owner(map: &mut Map, shard: Shard, to: Option<Incarnation>) {
    let Some(ownership) = map.shards.get_mut(usize::from(shard.0)) else { return };
    *ownership = match ownership.epoch.next() {
        Some(epoch) => ShardOwnership { owner: to, epoch },
        None => ShardOwnership { owner: None, epoch: ownership.epoch },
    };
}

fn release(map: &mut Map, shard: Shard, sender: ShardOwnership, to: Option<Incarnation>) -> Outcome {
    if sender.owner.is_none() || map.ownership(shard) != Some(sender) {
        return Outcome::Unchanged;
    }
    let requested = to.filter(|at| map.state(*at) == Some(State::Up));
    // A draining owner keeps the shard, in a new epoch, only if no other node is up.
    let next_owner =
        requested.or_else(|| least_loaded(&shard_counts_without(map, sender.owner))).or(sender.owner);
    set_owner(map, shard, next_owner);
    let now = map.ownership(shard).unwrap_or_default();
    Outcome::Released { to: now.owner, epoch: now.epoch }
}

fn shard_counts_without(
    map: &Map,
    releasing: Option<Incarnation>,
) -> std::collections::BTreeMap<Incarnation, usize> {
    let mut loads = shard_counts(map);
    if let Some(load) = releasing.and_then(|at| loads.get_mut(&at)) {
        *load = load.saturating_sub(1);
    }
    loads
}

fn mark_fenced(map: &mut Map, incarnation: Incarnation) -> Result<Outcome, Rejection> {
    match map.state(incarnation) {
        None => Err(Rejection::UnknownIncarnation),
        Some(State::Up | State::Draining) => Err(Rejection::NotDeposed),
        Some(State::Gone) => Ok(Outcome::Unchanged),
        Some(State::Deposed) => {
            map.incarnations.entry(incarnation).and_modify(|info| info.state = State::Gone);
            prune(map);
            Ok(Outcome::Done)
        }
    }
}

/// Drops the oldest fenced incarnations. `Map::state` still reports them as gone.
fn prune(map: &mut Map) {
    let gone: Vec<Incarnation> = map.in_state(State::Gone).collect();
    let excess = gone.len().saturating_sub(limits::GONE_INCARNATIONS_MAX);
    for incarnation in &gone[..excess] {
        map.incarnations.remove(incarnation);
    }
}

fn drain(map: &mut Map, incarnation: Incarnation) -> Result<Outcome, Rejection> {
    match map.state(incarnation) {
        None => Err(Rejection::UnknownIncarnation),
        Some(State::Draining | State::Deposed | State::Gone) => Ok(Outcome::Unchanged),
        Some(State::Up) => {
            map.incarnations.entry(incarnation).and_modify(|info| info.state = State::Draining);
            Ok(Outcome::Done)
        }
    }
}

fn set_level(map: &mut Map, level: u32) -> Result<Outcome, Rejection> {
    if level <= map.level {
        return if level == map.level { Ok(Outcome::Unchanged) } else { Err(Rejection::LevelLowered) };
    }
    // A node that is down may return with its old release, so it counts until it is removed with `Forget`.
    if map.nodes.is_empty() || map.nodes.values().any(|node| node.level < level) {
        return Err(Rejection::LevelNotAnnounced);
    }
    map.level = level;
    Ok(Outcome::Done)
}

fn forget(map: &mut Map, name: &NodeName) -> Result<Outcome, Rejection> {
    let Some(node) = map.nodes.get(name) else { return Ok(Outcome::Unchanged) };
    if map.state(node.incarnation) != Some(State::Gone) {
        return Err(Rejection::NotGone);
    }
    map.nodes.remove(name);
    Ok(Outcome::Done)
}
