//! Mutations of rule 9: duplicate detection with retries and a bounded window of ids.

use super::super::config::{Break, JournalModel};
use super::super::properties::{ACKED_UNCHANGED, NO_DUPLICATES};
use super::assert_violates;

fn with_small_window(owners: u8, messages: usize) -> JournalModel {
    JournalModel::basic(owners, messages).with(|m| (m.id_window, m.unpublished_max) = (Some(1), Some(1)))
}

#[test]
fn only_own_events_are_searched() {
    assert_violates(
        "adopted events are not searched",
        JournalModel::basic(3, 2),
        &[Break::NoIdSearch],
        &[NO_DUPLICATES],
    );
}

#[test]
fn an_id_outside_the_window_counts_as_new() {
    assert_violates(
        "older events are not searched",
        with_small_window(2, 2),
        &[Break::NoPaging],
        &[NO_DUPLICATES],
    );
}

#[test]
fn a_retry_carries_a_new_after() {
    assert_violates(
        "retry with a newer after-seq",
        with_small_window(2, 2),
        &[Break::AfterRenewed],
        &[NO_DUPLICATES],
    );
}

#[test]
fn an_owner_that_is_behind_the_sender_accepts() {
    assert_violates(
        "overstated after-seq accepted",
        with_small_window(2, 2),
        &[Break::StaleAccepts],
        &[NO_DUPLICATES],
    );
}

#[test]
fn the_duplicate_search_matches_ghosts() {
    assert_violates(
        "duplicate search matches ghosts",
        with_small_window(2, 3),
        &[Break::PagingOffChain],
        &[ACKED_UNCHANGED],
    );
}
