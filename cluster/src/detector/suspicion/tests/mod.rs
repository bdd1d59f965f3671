//! Scenario and property tests of the detector, on a simulated clock.

mod zones;

use proptest::prelude::*;

use super::*;

const BEAT_MS: u64 = 50;
const TICK_MS: u64 = 20;

fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

fn peer(number: u64) -> PeerId {
    PeerId::new(&format!("node-{number}"), number)
}

/// A detector and its peers, on a clock of milliseconds.
struct Simulation {
    detector: DetectorState,
    peers: Vec<PeerId>,
    now: u64,
    suspected: Vec<(u64, u64, SuspicionReason)>,
    withdrawn: Vec<u64>,
}

impl Simulation {
    fn with_peers(peers: u64) -> Self {
        let peers: Vec<PeerId> = (1..=peers).map(peer).collect();
        let mut detector = DetectorState::new();
        detector.set_peers(&peers, ms(0));
        Self { detector, peers, now: 0, suspected: Vec::new(), withdrawn: Vec::new() }
    }

    fn record(&mut self, findings: impl IntoIterator<Item = Finding>) {
        for finding in findings {
            match finding {
                Finding::Evict { peer, reason } => self.suspected.push((self.now, peer.incarnation, reason)),
                Finding::Withdraw { peer } => self.withdrawn.push(peer.incarnation),
            }
        }
    }

    fn beat(&mut self, peer: &PeerId) {
        let found = self.detector.on_heartbeat(peer, ms(self.now));
        self.record(found);
    }

    fn link(&mut self, number: u64, state: LinkState) {
        let found = self.detector.on_link_change(&peer(number), state, ms(self.now));
        self.record(found);
    }

    /// Advances the clock, with heartbeats from the peers that `beats` selects.
    fn advance(&mut self, millis: u64, beats: impl Fn(u64) -> bool) {
        let end = self.now + millis;
        while self.now < end {
            self.now += 10;
            if self.now.is_multiple_of(BEAT_MS) {
                for peer in self.peers.clone().iter().filter(|peer| beats(peer.incarnation)) {
                    self.beat(peer);
                }
            }
            if self.now.is_multiple_of(TICK_MS) {
                let found = self.detector.tick(ms(self.now));
                self.record(found);
            }
        }
    }
}

#[test]
fn only_retransmissions_from_most_peers_count_as_lost_packets() {
    // Each round omits one of ten heartbeats of some peers, and then delivers `extra` ones at once.
    let loss_after = |lossy: u64, extra: usize, is_stalled: bool| {
        let mut world = Simulation::with_peers(2);
        for _ in 0..10 {
            world.advance(400, |_| true);
            if is_stalled {
                world.now += 50;
            } else {
                world.advance(50, |peer| peer > lossy);
            }
            world.advance(50, |_| true);
            (1..=lossy).for_each(|number| (0..extra).for_each(|_| world.beat(&peer(number))));
        }
        [0, 5_000].map(|later| world.detector.loss_percent(ms(world.now + later)))
    };
    assert_eq!(loss_after(2, 1, false), [10, 0]);
    assert_eq!(loss_after(1, 1, false), [0, 0], "one peer loses the packets");
    assert_eq!(loss_after(2, 0, false), [0, 0], "the senders are late");
    assert_eq!(loss_after(2, 1, true), [0, 0], "this node is late");
}

#[test]
fn peers_that_send_heartbeats_are_not_suspected() {
    let mut world = Simulation::with_peers(5);
    world.advance(60_000, |_| true);
    assert_eq!(world.suspected, []);
    assert_eq!(world.detector.longest_timeout(), limits::HEARTBEAT_TIMEOUT_MIN);
}

#[test]
fn a_silent_peer_is_suspected_at_the_timeout() {
    let mut world = Simulation::with_peers(3);
    world.advance(10_000, |_| true);
    world.advance(3_000, |number| number != 2);
    let [(at, 2, SuspicionReason::TimedOut)] = world.suspected[..] else { panic!("{:?}", world.suspected) };
    assert!((10_500..=10_540).contains(&at), "suspected at {at}, silent since 10000");
    assert_eq!(world.detector.suspects()[&2], (peer(2), SuspicionReason::TimedOut));
}

#[test]
fn a_closed_port_after_a_lost_link_is_suspected_immediately() {
    for (state, reason) in [
        (LinkState::PortClosed, SuspicionReason::PortClosed),
        (LinkState::Unreachable, SuspicionReason::Unreachable),
    ] {
        let mut world = Simulation::with_peers(3);
        world.link(2, LinkState::Connected);
        world.advance(1_000, |_| true);
        world.link(2, LinkState::Resetting);
        assert_eq!(world.suspected, [], "a reset alone must not cause a suspicion");
        world.link(2, state);
        assert_eq!(world.suspected, [(1_000, 2, reason)]);
        world.link(2, state);
        world.advance(5_000, |number| number != 2);
        assert_eq!(world.suspected.len(), 1, "the peer should be suspected only once");
    }
}

#[test]
fn buffered_heartbeats_of_a_killed_process_do_not_clear_it() {
    for silent_first in [false, true] {
        let mut world = Simulation::with_peers(3);
        world.link(2, LinkState::Connected);
        world.advance(1_000, |_| true);
        if silent_first {
            world.advance(1_000, |number| number != 2);
        }
        world.link(2, LinkState::PortClosed);
        world.now += 20;
        // These heartbeats were already buffered in the socket when the peer died.
        (0..3).for_each(|_| world.beat(&peer(2)));
        world.advance(5_000, |number| number != 2);
        assert_eq!((world.suspected.len(), &world.withdrawn[..]), (1, &[][..]));
        assert!(world.detector.suspects().contains_key(&2));
        // If heartbeats keep arriving, the suspicion is withdrawn even though the port is closed.
        world.advance(100, |_| true);
        assert_eq!(world.withdrawn, [2]);
    }
}

#[test]
fn a_false_alarm_refunds_its_token() {
    let mut world = Simulation::with_peers(2);
    // Without refunds, these two false alarms would empty the token bucket that limits suspicions.
    for silence in [700, 1_300] {
        world.advance(500, |_| true);
        world.advance(silence, |number| number == 1);
    }
    world.advance(500, |_| true);
    let (before, silent_since) = (world.suspected.len(), world.now);
    assert_eq!((before, world.withdrawn.len()), (2, 2));
    world.advance(1_000, |number| number == 2);
    assert_eq!(world.suspected.len(), 3, "{:?}", world.suspected);
    assert!(world.suspected[2].0 < silent_since + 600);
}

#[test]
fn an_isolated_node_rejoins_with_all_its_tokens() {
    let mut world = Simulation::with_peers(2);
    for _ in 0..3 {
        world.advance(5_000, |_| true);
        world.advance(2_000, |_| false);
        // The others have evicted this node, and it rejoins.
        world.detector.set_peers(&[], ms(world.now));
        world.detector.set_peers(&world.peers.clone(), ms(world.now));
    }
    world.advance(5_000, |_| true);
    let (suspected, silent_since) = (world.suspected.len(), world.now);
    assert_eq!(suspected, 6, "both peers should have been suspected in each round");
    world.advance(1_000, |number| number == 1);
    assert!(
        world.suspected.get(suspected).is_some_and(|(at, ..)| *at < silent_since + 600),
        "{:?}",
        world.suspected
    );
}

#[test]
fn inconclusive_link_states_cause_no_suspicion() {
    let mut world = Simulation::with_peers(3);
    world.link(1, LinkState::PortClosed);
    world.link(1, LinkState::Unreachable);
    world.link(2, LinkState::Connected);
    for state in [LinkState::Resetting, LinkState::TimedOut, LinkState::HelloRejected] {
        world.link(2, state);
    }
    world.link(77, LinkState::Connected);
    world.link(77, LinkState::PortClosed);
    world.advance(2_000, |_| true);
    assert_eq!(world.suspected, []);
}

#[test]
fn a_link_that_was_up_before_the_map_listed_the_peer_counts() {
    let mut world = Simulation::with_peers(1);
    world.link(9, LinkState::Connected);
    world.detector.set_peers(&[peer(1), peer(9)], ms(0));
    world.link(9, LinkState::PortClosed);
    assert_eq!(world.suspected, [(0, 9, SuspicionReason::PortClosed)]);
}

#[test]
fn a_node_that_watches_again_remembers_whose_link_is_up() {
    let mut world = Simulation::with_peers(2);
    world.link(2, LinkState::Connected);
    world.advance(1_000, |_| true);
    // This node was evicted, and rejoins.
    world.detector.set_peers(&[], ms(world.now));
    world.detector.set_peers(&[peer(1), peer(2)], ms(world.now));
    world.link(2, LinkState::PortClosed);
    assert_eq!(world.suspected, [(1_000, 2, SuspicionReason::PortClosed)]);
}

#[test]
fn the_first_heartbeat_has_a_longer_timeout() {
    let mut world = Simulation::with_peers(2);
    world.advance(10_000, |number| number == 1);
    let [(at, 2, SuspicionReason::NoHeartbeat)] = world.suspected[..] else {
        panic!("{:?}", world.suspected)
    };
    assert!((3_000..=3_040).contains(&at), "{at}");
}

#[test]
fn a_false_alarm_is_withdrawn_and_doubles_the_timeout() {
    let mut world = Simulation::with_peers(2);
    world.advance(5_000, |_| true);
    world.advance(1_000, |number| number == 1);
    assert_eq!(world.suspected.len(), 1);
    world.advance(20_000, |_| true);
    assert_eq!(world.withdrawn, [2]);
    assert!(world.detector.suspects().is_empty());
    let silent_since = world.now;
    world.advance(2_000, |number| number == 1);
    let waited = world.suspected[1].0 - silent_since;
    assert!((1_000..=1_040).contains(&waited), "{waited}");
}

#[test]
fn a_gap_that_caused_a_suspicion_is_not_sampled() {
    let mut world = Simulation::with_peers(2);
    world.advance(300, |_| true);
    world.advance(3_000, |number| number == 1);
    world.advance(100, |_| true);
    assert_eq!((world.suspected.len(), &world.withdrawn[..]), (1, &[2][..]));
    assert_eq!(world.detector.longest_timeout(), limits::HEARTBEAT_TIMEOUT_MIN * 2);
}

#[test]
fn heartbeats_after_an_eviction_double_the_next_incarnations_timeout() {
    let mut world = Simulation::with_peers(2);
    world.advance(5_000, |_| true);
    world.advance(1_000, |number| number == 1);
    // The evicted incarnation keeps sending heartbeats, and then the node rejoins.
    world.detector.set_peers(&[peer(1)], ms(world.now));
    world.beat(&peer(2));
    world.beat(&peer(2));
    let rejoined = PeerId::new("node-2", 3);
    world.detector.set_peers(&[peer(1), rejoined.clone()], ms(world.now));
    world.peers[1] = rejoined;
    world.advance(20_000, |_| true);
    assert_eq!(
        world.detector.longest_timeout(),
        limits::HEARTBEAT_TIMEOUT_MIN * 2,
        "several heartbeats count as one false alarm"
    );
    world.advance(limits::FALSE_ALARM_TTL.as_millis() as u64, |_| true);
    assert_eq!(
        world.detector.longest_timeout(),
        limits::HEARTBEAT_TIMEOUT_MIN,
        "the false alarm has expired"
    );
}

#[test]
fn a_hang_that_outlasts_the_longest_timeout_does_not_delay_the_next_eviction() {
    for is_evicted in [false, true] {
        let mut world = Simulation::with_peers(2);
        world.advance(5_000, |_| true);
        world.advance(1_000, |number| number == 1);
        if is_evicted {
            world.detector.set_peers(&[peer(1)], ms(world.now));
        }
        world.advance(9_000, |number| number == 1);
        world.beat(&peer(2));
        world.peers[1] = PeerId::new("node-2", 3);
        world.detector.set_peers(&world.peers, ms(world.now));
        world.advance(1_000, |_| true);
        assert_eq!(world.suspected.len(), 1);
        assert_eq!(world.detector.longest_timeout(), limits::HEARTBEAT_TIMEOUT_MIN, "evicted: {is_evicted}");
    }
}

#[test]
fn a_restarted_process_starts_without_history() {
    let mut world = Simulation::with_peers(2);
    world.link(2, LinkState::Connected);
    world.advance(5_000, |_| true);
    world.link(2, LinkState::PortClosed);
    // Until the new process learns of its eviction, its heartbeats name the old incarnation.
    world.detector.set_peers(&[peer(1)], ms(world.now));
    world.advance(1_000, |number| number == 1);
    world.beat(&peer(2));
    let rejoined = PeerId::new("node-2", 3);
    world.detector.set_peers(&[peer(1), rejoined.clone()], ms(world.now));
    world.peers[1] = rejoined;
    world.advance(5_000, |_| true);
    assert_eq!(world.suspected.len(), 1);
    assert_eq!(world.detector.longest_timeout(), limits::HEARTBEAT_TIMEOUT_MIN);
}

#[test]
fn suspicions_by_timeout_are_rate_limited() {
    let mut world = Simulation::with_peers(30);
    (1..=30).for_each(|number| world.link(number, LinkState::Connected));
    world.advance(5_000, |_| true);
    world.advance(2_000, |number| number > 25);
    assert_eq!(world.suspected.len(), 10, "the budget should cover a third of the 30 peers");
    // Suspicions caused by a link failure are not rate-limited.
    (11..=20).for_each(|number| world.link(number, LinkState::Unreachable));
    assert_eq!(world.suspected.len(), 20);
    world.advance(30_000, |number| number > 25);
    assert_eq!(world.suspected.len(), 25, "the others should be suspected as the budget refills");
}

#[test]
fn a_hang_after_flapping_is_suspected_within_the_longest_timeout() {
    let mut world = Simulation::with_peers(2);
    for _ in 0..12 {
        world.advance(2_000, |_| true);
        world.advance(3_000, |number| number == 1);
    }
    world.advance(100, |_| true);
    world.advance(4_040, |number| number == 1);
    assert!(world.detector.suspects().contains_key(&2), "{:?}", world.detector.longest_timeout());
}

#[test]
fn an_empty_budget_delays_no_suspicion_beyond_the_longest_timeout() {
    let mut world = Simulation::with_peers(6);
    world.advance(1_000, |_| true);
    world.advance(3_900, |number| number > 3);
    assert_eq!(world.suspected.len(), 2);
    world.advance(140, |number| number > 3);
    assert_eq!(world.suspected.len(), 3);
}

#[test]
fn irregular_heartbeats_lengthen_the_timeout() {
    let mut world = Simulation::with_peers(1);
    for _ in 0..300 {
        world.advance(250, |_| false);
        world.beat(&peer(1));
    }
    assert_eq!(world.suspected, []);
    let silent_since = world.now;
    world.advance(5_000, |_| false);
    let waited = world.suspected[0].0 - silent_since;
    assert!((2_000..=2_040).contains(&waited), "expected a timeout of 8 x 250 ms, got {waited}");
}

#[test]
fn the_longest_gap_and_stall_are_reported_once() {
    let mut world = Simulation::with_peers(1);
    world.advance(1_000, |_| true);
    world.advance(300, |_| false);
    world.beat(&peer(1));
    assert_eq!(world.detector.take_longest_gap_and_stall(), (ms(300), ms(0)));
    world.now += 1_000;
    world.beat(&peer(1));
    let (gap, stall) = world.detector.take_longest_gap_and_stall();
    assert_eq!((gap, stall), (limits::TICK_INTERVAL, ms(1_000) - limits::TICK_INTERVAL));
    assert_eq!(world.detector.take_longest_gap_and_stall(), (ms(0), ms(0)));
}

proptest! {
    /// Heartbeats are buffered while this node is stalled. When it resumes, it may read them either before or
    /// after its first tick.
    #[test]
    fn a_stalled_node_suspects_no_peer(
        stalls in prop::collection::vec((0_u64..3_000, 41_u64..60_000, any::<bool>(), 0_usize..20), 1..20),
    ) {
        let mut world = Simulation::with_peers(4);
        world.advance(2_000, |_| true);
        for (quiet, stall, tick_first, queued) in stalls {
            world.advance(quiet, |_| true);
            world.now += stall;
            if tick_first {
                let found = world.detector.tick(ms(world.now));
                world.record(found);
            }
            for peer in world.peers.clone() {
                // After a long stall, the socket holds at least one buffered heartbeat.
                (0..queued.max(usize::from(stall > 500))).for_each(|_| world.beat(&peer));
            }
            world.now = world.now.next_multiple_of(10);
            world.advance(100, |_| true);
        }
        prop_assert_eq!(&world.suspected, &[]);
    }

    #[test]
    fn heartbeats_delayed_by_load_cause_no_suspicion(
        gaps in prop::collection::vec(1_u64..=49, 1..200),
    ) {
        let mut world = Simulation::with_peers(3);
        for gap in gaps {
            world.advance(gap * 10, |_| false);
            for peer in world.peers.clone() {
                world.beat(&peer);
            }
        }
        prop_assert_eq!(&world.suspected, &[]);
    }

    #[test]
    fn the_reported_timeout_is_exact(
        gaps in prop::collection::vec(1_u64..=40, 1..300),
    ) {
        let mut world = Simulation::with_peers(1);
        for gap in &gaps {
            world.advance(gap * 10, |_| false);
            world.beat(&peer(1));
        }
        let (silent_since, bound) = (world.now, world.detector.longest_timeout().as_millis() as u64);
        world.advance(bound + 100, |_| false);
        prop_assert_eq!(world.suspected.len(), 1);
        let waited = world.suspected[0].0 - silent_since;
        prop_assert!(waited > bound && waited <= bound + 2 * TICK_MS, "{} of {}", waited, bound);
    }

    #[test]
    fn simultaneous_timeouts_stay_within_the_budget(peers in 1_u64..60) {
        let mut world = Simulation::with_peers(peers);
        world.advance(1_000, |_| true);
        world.advance(3_000, |_| false);
        let most = (peers as usize / limits::EVICTION_BUDGET_DIVISOR).max(limits::EVICTION_BUDGET_MIN).min(peers as usize);
        prop_assert!(world.suspected.len() >= most && world.suspected.len() <= most + 1 + most / 20, "{}", world.suspected.len());
    }

    /// No sequence of inputs panics or suspects an unwatched incarnation.
    #[test]
    fn inputs_may_arrive_in_any_order(
        inputs in prop::collection::vec((0_u8..6, 0_u64..6, 0_u64..2_000), 0..300),
    ) {
        let mut world = Simulation::with_peers(3);
        for (kind, number, step) in inputs {
            world.now = if kind == 5 { world.now.saturating_sub(step) } else { world.now + step };
            match kind {
                0 => world.beat(&peer(number)),
                1 => world.link(number, LinkState::Connected),
                2 => world.link(number, LinkState::PortClosed),
                3 => world.detector.set_peers(&[peer(number), peer(0), peer(number + 1)], ms(world.now)),
                _ => {
                    let found = world.detector.tick(ms(world.now));
                    world.record(found);
                }
            }
            prop_assert!(!world.detector.suspects().contains_key(&0));
            prop_assert!(world.detector.suspects().keys().all(|key| world.detector.peers.contains_key(key)));
        }
    }
}
