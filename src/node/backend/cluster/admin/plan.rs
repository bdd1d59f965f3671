//! Whether something may be done to a node now, and by which command. Pure: it reads the map and changes nothing.

use holdfast_cluster::ownership::{Command, Incarnation, Map, NodeName, Reason, State};

use super::not_now;
use crate::node::ops::cluster::Unable;

/// Sets a node aside; none when it is already.
pub(super) fn drain(map: &Map, node: &NodeName) -> Result<Option<Command>, Unable> {
    let (incarnation, state) = latest_incarnation(map, node)?;
    match state {
        State::Draining => Ok(None),
        State::Deposed | State::Gone => Err(not_now("the node is not up, so it has no shards to hand over")),
        State::Up if map.in_state(State::Up).all(|up| up == incarnation) => {
            Err(not_now("no other node is up to take over its shards"))
        }
        State::Up => Ok(Some(Command::Drain { incarnation })),
    }
}

/// Takes a node back; none when it is not set aside. An incarnation that drains has no way back, so the node begins another one: the
/// map ends this one, and the node, which lives, joins again at once.
pub(super) fn undrain(map: &Map, node: &NodeName) -> Result<Option<Command>, Unable> {
    let (incarnation, state) = latest_incarnation(map, node)?;
    match state {
        State::Up => Ok(None),
        State::Deposed | State::Gone => {
            Err(not_now("the node is not up; start it and it will accept shards again"))
        }
        State::Draining => Ok(Some(Command::Depose { incarnation, reason: Reason::Operator })),
    }
}

/// What removing a node takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Removal {
    /// An incarnation that must be fenced before.
    pub fence: Option<Incarnation>,
    /// Whether the map knows the node and shall forget it.
    pub forget: bool,
}

/// Removes a node that is gone: one that lives would go on without a map.
pub(super) fn remove(
    map: &Map,
    (me, node): (&NodeName, &NodeName),
    is_member: bool,
) -> Result<Removal, Unable> {
    let known = latest_incarnation(map, node).ok();
    if !is_member && known.is_none() {
        return Err(Unable::NoSuchNode);
    }
    if node == me || known.is_some_and(|(_, state)| state.owns()) {
        return Err(not_now("the node is up; stop it first so that it hands over its shards"));
    }
    let fence = known.filter(|(_, state)| *state == State::Deposed).map(|(incarnation, _)| incarnation);
    Ok(Removal { fence, forget: known.is_some() })
}

/// A node's newest life and how far it has come.
fn latest_incarnation(map: &Map, node: &NodeName) -> Result<(Incarnation, State), Unable> {
    let incarnation = map.nodes().get(node).ok_or(Unable::NoSuchNode)?.incarnation;
    Ok((incarnation, map.state(incarnation).unwrap_or(State::Gone)))
}
