//! Mutations of ownership and of the limit on unpublished events (rules 1, 4, 9 and 13).

use super::super::config::{Break, JournalModel};
use super::super::properties::CLAIM_FITS_WINDOW;
use super::{assert_loses_events, assert_violates};

#[test]
fn a_released_owner_finishes() {
    let model = JournalModel::basic(2, 1).with(|m| m.with_handover = true);
    assert_loses_events("owner acknowledges after its release", model, &[Break::ReleaseThenFinish]);
}

#[test]
fn a_shard_is_moved_from_a_live_owner() {
    let model = JournalModel::basic(2, 1).with(|m| m.with_handover = true);
    assert_loses_events("moved from a live owner", model, &[Break::MovedLive]);
}

#[test]
fn a_worker_restarts_in_its_epoch() {
    assert_loses_events(
        "worker restarted within its epoch",
        JournalModel::basic(2, 2),
        &[Break::RestartInEpoch],
    );
}

#[test]
fn adopted_rows_do_not_count_in_the_window() {
    let model = JournalModel::basic(3, 2).with(|m| m.unpublished_max = Some(1));
    assert_violates(
        "adopted rows not counted in the window",
        model,
        &[Break::AdoptedNotCounted],
        &[CLAIM_FITS_WINDOW],
    );
}

#[test]
#[cfg_attr(debug_assertions, ignore = "takes minutes without --release")]
fn fences_are_taken_from_an_outdated_map() {
    let model = JournalModel::basic(3, 1).with(|m| m.node_count = 3);
    assert_loses_events("fences taken from an outdated ownership map", model, &[Break::StaleMap]);
}

#[test]
#[cfg_attr(debug_assertions, ignore = "takes minutes without --release")]
fn a_fence_is_reported_before_it_is_stored() {
    let model = JournalModel::basic(2, 1).with(|m| m.node_count = 3);
    assert_loses_events("fence reported before it is stored", model, &[Break::FencedEarly]);
}
