//! Tests how zone outages count against the eviction rate limit. With nine nodes, the limiter has two tokens.

use super::*;

/// Each character is the zone of a node, or `-` for none. The detector runs on node 0.
fn with_zones(zones: &str) -> Simulation {
    let mut world = Simulation::with_peers(8);
    let entry = |(number, zone): (usize, char)| (format!("node-{number}"), zone.to_string().replace('-', ""));
    world.detector.set_zones("node-0", zones.chars().enumerate().map(entry).collect());
    world.advance(5_000, |_| true);
    world
}

fn suspects(world: &Simulation) -> Vec<u64> {
    world.detector.suspects().into_keys().collect()
}

#[test]
fn a_lost_zone_costs_one_token() {
    let mut world = with_zones("aaabbbccc");
    world.advance(560, |number| number < 6);
    assert_eq!(suspects(&world), [6, 7, 8]);
    world.advance(1_000, |number| (3..6).contains(&number));
    assert_eq!(suspects(&world), [1, 6, 7, 8], "exactly one token was left");
}

#[test]
fn a_zones_token_outlasts_the_eviction_of_its_first_node() {
    let mut world = with_zones("aaabbbccc");
    world.advance(150, |number| number != 8);
    world.advance(400, |number| number < 6);
    assert_eq!(suspects(&world), [8]);
    world.detector.set_peers(&world.peers[..7], ms(world.now));
    world.advance(600, |number| number < 5);
    assert_eq!(suspects(&world), [5, 6, 7]);
}

#[test]
fn nodes_share_no_token_unless_their_whole_zone_is_silent() {
    for zones in ["aaaaaaaaa", "---------", "aaabbb---", "caabbbccc", "aaabbcccc"] {
        let mut world = with_zones(zones);
        world.advance(2_000, |number| number < 6);
        assert_eq!(suspects(&world), [6, 7], "{zones}");
    }
}

#[test]
fn a_returning_zone_is_refunded_one_token_and_charged_for_its_next_outage() {
    let mut world = with_zones("aaabbbccc");
    world.advance(600, |number| (2..6).contains(&number));
    assert_eq!(suspects(&world), [1, 6, 7, 8]);
    world.advance(100, |number| number != 1);
    world.advance(2_000, |number| (3..6).contains(&number));
    assert_eq!(suspects(&world), [1, 2], "node 2 timed out first and took the only token");
}

#[test]
fn a_distant_site_is_suspected_after_25_round_trips() {
    let mut world = with_zones("aaabbbccc");
    world.detector.set_peers(&[], ms(world.now));
    world.detector.set_round_trip(ms(40));
    world.detector.set_peers(&world.peers, ms(world.now));
    world.advance(1_000, |_| true);
    world.advance(1_000, |number| number < 6);
    assert!(suspects(&world).is_empty());
    world.advance(40, |number| number < 6);
    assert_eq!(suspects(&world), [6, 7, 8]);
}
