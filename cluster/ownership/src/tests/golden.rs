//! Golden tests of the stored format of commands and the map.

use std::collections::BTreeMap;

use super::super::{Addresses, Command, Epoch, Incarnation, Join, Map, NodeName, Nonce, Reason, Shard};
use super::{Log, join};
use crate::golden::check;

const GOLDEN: &str = include_str!("../../../tests/golden/ownership-1.txt");

fn commands() -> Vec<(&'static str, Command)> {
    let incarnation = Incarnation(300);
    let addresses = Addresses {
        peer: "h:7000".to_owned(),
        listeners: BTreeMap::from([("public".to_owned(), "h:8080".to_owned())]),
    };
    let (node, zone) = (NodeName::from("n1"), "east".to_owned());
    let (shard, epoch) = (Shard(255), Epoch::new(7, 9));
    vec![
        ("found", Command::Found { generation: 7, shards: 256 }),
        (
            "join",
            Command::Join(Join { node: node.clone(), addresses, zone, level: 2, nonce: Nonce(u128::MAX) }),
        ),
        ("depose", Command::Evict { incarnation, reason: Reason::Operator }),
        ("release", Command::Release { shard, epoch, by: incarnation, to: None }),
        ("release to", Command::Release { shard, epoch, by: incarnation, to: Some(Incarnation(301)) }),
        ("fenced", Command::Fenced { incarnation }),
        ("drain", Command::Drain { incarnation }),
        ("level", Command::SetLevel { level: 3 }),
        ("forget", Command::Forget { node }),
        ("of a later release", Command::Later { kind: 300, body: vec![1, 2] }),
    ]
}

fn populated_map() -> Map {
    let mut log = Log::bootstrapped(3);
    let a = log.join("a");
    log.join("b");
    log.append(&Command::SetLevel { level: 2 }).unwrap();
    log.rebalance();
    log.evict(a).unwrap();
    log.append(&join("a", 77)).unwrap();
    log.append(&Command::Fenced { incarnation: a }).unwrap();
    log.map
}

#[test]
fn commands_keep_their_stored_format() {
    commands().iter().for_each(|(name, command)| check(GOLDEN, name, command));
}

#[test]
fn the_map_keeps_its_stored_format() {
    check(GOLDEN, "map", &populated_map());
}
