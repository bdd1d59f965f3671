//! Tests the watchdog's timing on a simulated clock. `web/client/src/watchdog.test.ts` has the same cases.

use crate::load::link::watchdog::Action::{GiveUp, OpenSecond, Ping};
use crate::load::link::watchdog::{Action, FrameKind, Watchdog};

const MICROS_PER_MS: u64 = 1_000;
const IDLE_US: u64 = 1_500 * MICROS_PER_MS;

/// Runs the watchdog up to `until` without any incoming frame, and returns its actions with their times.
/// Times are in milliseconds.
fn actions_in_silence(watchdog: &mut Watchdog, until: u64) -> Vec<(u64, Action)> {
    let mut actions = Vec::new();
    while watchdog.due_at(IDLE_US) < until * MICROS_PER_MS && !matches!(actions.last(), Some((_, GiveUp))) {
        let now = watchdog.due_at(IDLE_US);
        assert_eq!(watchdog.poll(IDLE_US, now - 1), None);
        actions.extend(watchdog.poll(IDLE_US, now).map(|action| (now / MICROS_PER_MS, action)));
    }
    actions
}

/// The actions between a write at `at` and its acknowledgement.
fn round_trip(watchdog: &mut Watchdog, at: u64, duration_ms: u64) -> Vec<(u64, Action)> {
    watchdog.on_written(at * MICROS_PER_MS);
    let actions = actions_in_silence(watchdog, at + duration_ms);
    watchdog.on_received(FrameKind::Response, (at + duration_ms) * MICROS_PER_MS);
    actions
}

#[test]
fn a_hung_node_gets_a_ping_and_then_second_connections_with_backoff() {
    let mut watchdog = Watchdog::new(0.0);
    watchdog.on_written(0);
    let seconds = [400, 600, 1_000, 1_800].map(|at| (at, OpenSecond));
    assert_eq!(
        actions_in_silence(&mut watchdog, 60_000),
        [&[(200, Ping)], &seconds[..], &[(3_400, GiveUp)]].concat()
    );
}

#[test]
fn a_listener_pings_after_the_idle_time() {
    assert_eq!(actions_in_silence(&mut Watchdog::new(0.0), 1_800), [(1_500, Ping), (1_700, OpenSecond)]);
}

#[test]
fn jitter_adds_up_to_a_quarter() {
    assert_eq!(round_trip(&mut Watchdog::new(1.0), 0, 600), [(250, Ping), (500, OpenSecond)]);
}

#[test]
fn a_write_behind_an_acknowledged_one_is_still_watched() {
    let mut watchdog = Watchdog::new(0.0);
    watchdog.on_written(0);
    assert_eq!(round_trip(&mut watchdog, 0, 10), []);
    assert_eq!(actions_in_silence(&mut watchdog, 500), [(210, Ping), (410, OpenSecond)]);
}

#[test]
fn a_slow_store_causes_only_pings_and_does_not_lengthen_the_delay() {
    let mut watchdog = Watchdog::new(0.0);
    watchdog.on_written(0);
    for at in (200..30_000).step_by(1_501) {
        assert_eq!(actions_in_silence(&mut watchdog, at + 1), [(at, Ping)]);
        watchdog.on_received(FrameKind::Pong, (at + 1) * MICROS_PER_MS);
    }
    watchdog.on_received(FrameKind::Response, 30_000 * MICROS_PER_MS);
    assert_eq!(round_trip(&mut watchdog, 31_000, 300), [(31_200, Ping)]);
}

#[test]
fn a_node_that_accepts_connections_but_never_responds_is_retried_with_backoff() {
    let (mut watchdog, mut moves) = (Watchdog::new(0.0), vec![0]);
    for _ in 0..7 {
        let now = moves[moves.len() - 1] * MICROS_PER_MS;
        watchdog.on_connected(now, now);
        watchdog.on_written(now);
        assert_eq!(watchdog.poll(IDLE_US, watchdog.due_at(IDLE_US)), Some(Ping));
        let at = watchdog.due_at(IDLE_US);
        assert_eq!(watchdog.poll(IDLE_US, at), Some(OpenSecond));
        moves.push(at / MICROS_PER_MS);
    }
    assert_eq!(moves, [0, 400, 1_200, 2_800, 6_000, 12_400, 20_400, 28_400]);
}

#[test]
fn the_delay_adapts_to_a_slow_network_and_back() {
    let mut watchdog = Watchdog::new(0.0);
    assert_eq!(round_trip(&mut watchdog, 0, 900), [(200, Ping), (400, OpenSecond), (600, OpenSecond)]);
    for at in (1..30).map(|n| n * 1_000) {
        assert_eq!(round_trip(&mut watchdog, at, 900), []);
    }
    for at in (30..50).map(|n| n * 1_000) {
        assert_eq!(round_trip(&mut watchdog, at, 10), []);
    }
    assert_eq!(round_trip(&mut watchdog, 50_000, 300), [(50_200, Ping)]);
}

#[test]
fn the_delay_has_a_ceiling() {
    let mut watchdog = Watchdog::new(0.0);
    (0..10).for_each(|_| watchdog.on_connected(0, 60_000 * MICROS_PER_MS));
    assert_eq!(round_trip(&mut watchdog, 60_000, 9_000), [(64_000, Ping), (68_000, OpenSecond)]);
}

#[test]
fn a_flapping_connection_stays_within_the_budget() {
    let mut watchdog = Watchdog::new(0.0);
    let mut seconds = 0;
    for at in (0..60).map(|n| n * 1_000) {
        seconds +=
            round_trip(&mut watchdog, at, 700).iter().filter(|(_, action)| *action == OpenSecond).count();
        // Fast responses in between keep the delay short.
        (0..20).for_each(|n| assert_eq!(round_trip(&mut watchdog, at + 700 + n, 1), []));
    }
    assert_eq!(seconds, 4 + 11);
}
