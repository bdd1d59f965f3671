//! Mutations of ownership and of the limit on unpublished events (rules 1, 4, 9 and 13).

use super::super::config::{Break, Journal};
use super::super::properties::BOUNDED;
use super::{assert_loses_events, assert_violates};

#[test]
fn a_released_owner_finishes() {
    let model = Journal::of(2, 1).with(|m| m.handover = true);
    assert_loses_events("owner acknowledges after its release", model, &[Break::ReleaseThenFinish]);
}

#[test]
fn a_shard_is_moved_from_a_live_owner() {
    let model = Journal::of(2, 1).with(|m| m.handover = true);
    assert_loses_events("moved from a live owner", model, &[Break::MovedLive]);
}

#[test]
fn a_worker_restarts_in_its_epoch() {
    assert_loses_events("worker restarted within its epoch", Journal::of(2, 2), &[Break::RestartInEpoch]);
}

#[test]
fn adopted_rows_do_not_count_in_the_window() {
    let model = Journal::of(3, 2).with(|m| m.window = Some(1));
    assert_violates("adopted rows not counted in the window", model, &[Break::AdoptedNotCounted], &[BOUNDED]);
}

#[test]
#[cfg_attr(debug_assertions, ignore = "takes minutes without --release")]
fn fences_are_taken_from_an_outdated_map() {
    let model = Journal::of(3, 1).with(|m| m.nodes = 3);
    assert_loses_events("fences taken from an outdated ownership map", model, &[Break::OldMap]);
}

#[test]
#[cfg_attr(debug_assertions, ignore = "takes minutes without --release")]
fn a_fence_is_reported_before_it_is_stored() {
    let model = Journal::of(2, 1).with(|m| m.nodes = 3);
    assert_loses_events("fence reported before it is stored", model, &[Break::FencedEarly]);
}
