//! Decides from the ownership map whether an operation on a node is allowed, and which command performs it.
//! It does no I/O.

use holdfast_cluster::ownership::{Command, Incarnation, Map, NodeName, Reason, State};

use super::wrong_state;
use crate::ops::cluster::OperationError;

/// The command that drains a node; `None` if it is already draining.
pub(super) fn drain(map: &Map, node: &NodeName) -> Result<Option<Command>, OperationError> {
    let (incarnation, state) = latest_incarnation(map, node)?;
    match state {
        State::Draining => Ok(None),
        State::Deposed | State::Gone => {
            Err(wrong_state("the node is not up, so it has no shards to hand over"))
        }
        State::Up if map.in_state(State::Up).all(|up| up == incarnation) => {
            Err(wrong_state("no other node is up to take over its shards"))
        }
        State::Up => Ok(Some(Command::Drain { incarnation })),
    }
}

/// The command that undoes a drain; `None` if the node is not draining. A draining incarnation cannot return
/// to `Up`, so it is evicted, and the running node immediately rejoins as a new one.
pub(super) fn undrain(map: &Map, node: &NodeName) -> Result<Option<Command>, OperationError> {
    let (incarnation, state) = latest_incarnation(map, node)?;
    match state {
        State::Up => Ok(None),
        State::Deposed | State::Gone => {
            Err(wrong_state("the node is not up; start it and it will accept shards again"))
        }
        State::Draining => Ok(Some(Command::Evict { incarnation, reason: Reason::Operator })),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RemovalPlan {
    /// An incarnation that must be fenced first.
    pub incarnation_to_fence: Option<Incarnation>,
    pub remove_from_map: bool,
}

/// Plans the removal of a stopped node. A running node cannot be removed, because it would keep running
/// without receiving updates to the ownership map.
pub(super) fn remove(
    map: &Map,
    own_name: &NodeName,
    node: &NodeName,
    is_member: bool,
) -> Result<RemovalPlan, OperationError> {
    let known = latest_incarnation(map, node).ok();
    if !is_member && known.is_none() {
        return Err(OperationError::NoSuchNode);
    }
    if node == own_name || known.is_some_and(|(_, state)| state.can_own_shards()) {
        return Err(wrong_state("the node is up; stop it first so that it hands over its shards"));
    }
    let fence = known.filter(|(_, state)| *state == State::Deposed).map(|(incarnation, _)| incarnation);
    Ok(RemovalPlan { incarnation_to_fence: fence, remove_from_map: known.is_some() })
}

fn latest_incarnation(map: &Map, node: &NodeName) -> Result<(Incarnation, State), OperationError> {
    let incarnation = map.nodes().get(node).ok_or(OperationError::NoSuchNode)?.incarnation;
    Ok((incarnation, map.state(incarnation).unwrap_or(State::Gone)))
}
