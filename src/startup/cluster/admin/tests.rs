//! Tests of the admin plans and the cluster report.

use std::collections::BTreeMap;

use holdfast_base::types::Time;
use holdfast_cluster::Status;
use holdfast_cluster::ownership::{
    Addresses, Command, Incarnation, Join, Map, NodeName, Nonce, Outcome, Reason, Shard, apply,
};

use super::{plan, report};
use crate::ops::cluster::OperationError;

/// A map that `a`, `b` and `c` joined in that order, and the index of its last log entry.
struct Fixture(Map, u64);

impl Fixture {
    fn new() -> Self {
        let mut fixture = Self(Map::default(), 0);
        fixture.apply(Command::Found { generation: 1, shards: 4 });
        for name in ["a", "b", "c"] {
            fixture.join(name);
        }
        fixture
    }

    fn apply(&mut self, command: Command) -> Outcome {
        self.1 += 1;
        apply(&mut self.0, &command, self.1).expect("the command applies")
    }

    fn join(&mut self, name: &str) {
        let addresses = Addresses::default();
        let nonce = Nonce(u128::from(self.1));
        self.apply(Command::Join(Join { node: name.into(), addresses, zone: "z".into(), level: 1, nonce }));
    }

    fn incarnation(&self, name: &str) -> Incarnation {
        self.0.nodes()[&NodeName::from(name)].incarnation
    }

    fn evict(&mut self, name: &str) {
        let incarnation = self.incarnation(name);
        self.apply(Command::Evict { incarnation, reason: Reason::Silent });
    }

    fn fence(&mut self, name: &str) {
        let incarnation = self.incarnation(name);
        self.apply(Command::Fenced { incarnation });
    }
}

fn is_rejected<T: std::fmt::Debug>(plan: Result<T, OperationError>) -> bool {
    matches!(plan, Err(OperationError::WrongState(_)))
}

#[test]
fn a_node_is_drained_once_and_only_while_another_is_up() {
    let mut fixture = Fixture::new();
    let b = NodeName::from("b");
    let planned = plan::drain(&fixture.0, &b)
        .expect("the plan should be accepted")
        .expect("the plan should have a command");
    assert_eq!(planned, Command::Drain { incarnation: fixture.incarnation("b") });
    fixture.apply(planned);
    assert_eq!(plan::drain(&fixture.0, &b), Ok(None));
    fixture.evict("c");
    assert!(is_rejected(plan::drain(&fixture.0, &"a".into())), "no node could take its shards");
    assert!(is_rejected(plan::drain(&fixture.0, &"c".into())), "an evicted node cannot be drained");
    assert_eq!(plan::drain(&fixture.0, &"d".into()), Err(OperationError::NoSuchNode));
}

#[test]
fn an_undrained_node_rejoins_as_a_new_incarnation() {
    let mut fixture = Fixture::new();
    let b = NodeName::from("b");
    assert_eq!(plan::undrain(&fixture.0, &b), Ok(None));
    let drained = fixture.incarnation("b");
    fixture.apply(Command::Drain { incarnation: drained });
    let planned = plan::undrain(&fixture.0, &b)
        .expect("the plan should be accepted")
        .expect("the plan should have a command");
    assert_eq!(planned, Command::Evict { incarnation: drained, reason: Reason::Operator });
    fixture.apply(planned);
    assert!(is_rejected(plan::undrain(&fixture.0, &b)), "an evicted node cannot be undrained");
    fixture.join("b");
    assert_eq!(plan::undrain(&fixture.0, &b), Ok(None));
    assert!(plan::drain(&fixture.0, &b).is_ok_and(|planned| planned.is_some()));
}

#[test]
fn only_a_stopped_node_can_be_removed() {
    let mut fixture = Fixture::new();
    let a = NodeName::from("a");
    let c = NodeName::from("c");
    assert!(is_rejected(plan::remove(&fixture.0, &a, &c, true)), "a running node cannot be removed");
    let incarnation = fixture.incarnation("c");
    fixture.apply(Command::Drain { incarnation });
    assert!(is_rejected(plan::remove(&fixture.0, &a, &c, true)), "a draining node cannot be removed");
    fixture.evict("c");
    let removal = plan::remove(&fixture.0, &a, &c, true).expect("the plan should be accepted");
    assert_eq!((removal.incarnation_to_fence, removal.remove_from_map), (Some(incarnation), true));
    fixture.fence("c");
    let removal = plan::remove(&fixture.0, &a, &c, false).expect("the plan should be accepted");
    assert_eq!((removal.incarnation_to_fence, removal.remove_from_map), (None, true));
    assert!(is_rejected(plan::remove(&fixture.0, &a, &a, true)), "a node cannot remove itself");
    assert_eq!(plan::remove(&fixture.0, &a, &"d".into(), false), Err(OperationError::NoSuchNode));
    let removal = plan::remove(&fixture.0, &a, &"d".into(), true)
        .expect("a Raft member that is not in the map should be removable");
    assert_eq!((removal.incarnation_to_fence, removal.remove_from_map), (None, false));
}

#[test]
fn the_report_reflects_the_map_and_raft_status() {
    let mut fixture = Fixture::new();
    let shard = fixture.0.ownership(Shard(3)).expect("shard 3 should exist");
    let by = fixture.incarnation("a");
    let to = fixture.incarnation("b");
    fixture.apply(Command::Release { shard: Shard(3), epoch: shard.epoch, by, to: Some(to) });
    fixture.evict("c");
    let status = Status {
        term: 5,
        leader: Some("a".into()),
        voters: vec!["a".into(), "b".into()],
        learners: vec!["d".into()],
        lag: BTreeMap::from([("b".into(), 2)]),
        ..Status::default()
    };
    let links = BTreeMap::from([("b".to_owned(), "connected")]);
    let view = report::NodeView {
        node: &"a".into(),
        at: Time(7),
        map: &fixture.0,
        status,
        connected_edges: 0,
        links,
    };
    let report = report::build(view, &[]);
    let nodes: Vec<_> = report
        .nodes
        .iter()
        .map(|node| (node.name.as_str(), node.state.as_str(), node.votes, node.leads, node.shards, node.lag))
        .collect();
    assert_eq!(
        nodes,
        [
            ("a", "up", true, true, 3, None),
            ("b", "up", true, false, 1, Some(2)),
            ("c", "deposed", false, false, 0, None),
            ("d", "joining", false, false, 0, None),
        ]
    );
    assert_eq!(report.nodes[2].ended.as_deref(), Some("silent"));
    assert_eq!(report.nodes[1].link.as_deref(), Some("connected"));
    assert!(report.nodes[3].learns && report.nodes[0].zone == "z");
    let owners: Vec<_> = report.shards.iter().map(|shard| shard.owner.as_deref()).collect();
    assert_eq!(owners, [Some("a"), Some("a"), Some("a"), Some("b")]);
    assert_eq!((report.shards[3].epoch.as_str(), report.raft.term, report.at), ("1.2", 5, 7));
}
