//! When a node withdraws and returns, on a simulated clock.

use proptest::prelude::*;

use super::*;

const SLOW_FROM: Duration = Duration::from_millis(100);

fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

fn peer(store_ms: u32) -> Peer {
    Peer { is_up: true, report: Some(HealthReport { store_ms, ..HealthReport::default() }) }
}

#[derive(Default)]
struct Node {
    health: Health,
    now: Duration,
}

impl Node {
    fn probe(&mut self, stall: u64, store: u64, peers: &[Peer]) -> ServingState {
        self.now += ms(250 + stall + store);
        self.health.record_probe(Probe { timer_delay: ms(stall), store_latency: ms(store) }, self.now);
        self.health.compare_with_peers(peers, SLOW_FROM, self.now)
    }

    /// The seconds until the node has this standing, unless that takes over two minutes.
    fn seconds_until(&mut self, state: ServingState, store: u64, peers: &[Peer]) -> Option<u64> {
        let began = self.now;
        while self.now < began + ms(120_000) {
            if self.probe(0, store, peers) == state {
                return Some((self.now - began).as_secs());
            }
        }
        None
    }
}

#[test]
fn an_outlier_withdraws_and_each_relapse_doubles_its_probation() {
    let (mut node, peers) = (Node::default(), [peer(2), peer(3)]);
    for probation in [10, 20, 40] {
        assert_eq!(node.seconds_until(ServingState::Withdrawn, 300, &peers), Some(3));
        assert_eq!(node.seconds_until(ServingState::Returning, 300, &peers), None);
        assert_eq!(node.seconds_until(ServingState::Returning, 2, &peers), Some(probation));
        node.health.record_incarnation_end(false, node.now);
    }
    node.now += RELAPSE_WITHIN;
    node.seconds_until(ServingState::Withdrawn, 300, &peers);
    assert_eq!(node.seconds_until(ServingState::Returning, 2, &peers), Some(10));
}

#[test]
fn a_node_withdraws_if_it_alone_loses_packets() {
    for (own, others, seconds) in [(10, 1, Some(1)), (2, 0, None), (10, 8, None)] {
        let report = Some(HealthReport { loss_percent: others, ..HealthReport::default() });
        let mut node = Node::default();
        node.health.record_loss(own);
        assert_eq!(
            node.seconds_until(ServingState::Withdrawn, 2, &[Peer { is_up: true, report }; 2]),
            seconds
        );
    }
}

#[test]
fn a_node_stays_unless_it_alone_is_slow_and_the_others_can_take_over() {
    let withdrawing = Some(HealthReport { is_withdrawing: true, ..HealthReport::default() });
    for (why, store, peers) in [
        ("the delay is too small to matter", 90, vec![peer(1), peer(1)]),
        ("all are slow", 300, vec![peer(250), peer(350)]),
        ("most are slow", 300, vec![peer(2), peer(300)]),
        ("one peer is left", 300, vec![peer(2)]),
        ("a peer drains", 300, vec![peer(2), Peer { is_up: false, ..peer(2) }]),
        ("a peer is silent", 300, vec![peer(2), peer(2), Peer { is_up: true, report: None }]),
        ("a peer withdraws", 300, vec![peer(2), peer(2), Peer { is_up: true, report: withdrawing }]),
    ] {
        assert_eq!(Node::default().seconds_until(ServingState::Withdrawn, store, &peers), None, "{why}");
    }
}

#[test]
fn a_slow_node_returns_at_once_if_no_other_is_up() {
    let mut node = Node::default();
    node.seconds_until(ServingState::Withdrawn, 300, &[peer(2), peer(2)]);
    assert_eq!(node.probe(0, 300, &[]), ServingState::Returning);
}

#[test]
fn a_second_hang_withdraws_a_node_until_it_is_steady() {
    let (mut node, peers) = (Node::default(), [peer(2), peer(2)]);
    node.probe(3_000, 2, &peers);
    node.health.record_incarnation_end(false, node.now);
    assert_eq!(node.probe(0, 2, &peers), ServingState::Serving, "a hang and its eviction are one incident");
    node.probe(3_000, 2, &peers);
    for _ in 0..20 {
        assert_eq!(node.probe(0, 2, &peers), ServingState::Withdrawn);
        node.probe(3_000, 2, &peers);
    }
    assert_eq!(node.seconds_until(ServingState::Returning, 2, &peers), Some(10));
}

proptest! {
    /// Three slow nodes among many fast ones ask their peers and decide, in any interleaving.
    #[test]
    fn at_most_one_node_is_withdrawn(turns in prop::collection::vec(0_usize..3, 0..200)) {
        let mut nodes: [Node; 3] = Default::default();
        let mut responses: [Vec<Peer>; 3] = Default::default();
        for turn in turns {
            let asked = (0..3).filter(|other| *other != turn).nth(responses[turn].len());
            if let Some(other) = asked.map(|other| &nodes[other]) {
                responses[turn].push(Peer { is_up: true, report: Some(other.health.report(other.now)) });
            } else {
                let peers = [std::mem::take(&mut responses[turn]), vec![peer(2); 4]].concat();
                nodes[turn].probe(0, 300, &peers);
            }
            prop_assert!(nodes.iter().filter(|node| node.health.is_withdrawn()).count() <= 1);
        }
    }
}
