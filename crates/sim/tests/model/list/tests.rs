//! The list model passes within its bounds, and fails under each mutation. The *mark* is the stored position
//! at which reads of the active list start.

use super::{Break, ListModel};
use crate::search::{assert_fails, assert_holds, is_huge, is_large};

const FOUND: &[&str] = &["P6 the session is found"];

fn list_model(owners: u8, writes: usize, with_positions: bool) -> ListModel {
    ListModel { with_positions, ..ListModel::single_row(owners, writes) }
}

fn assert_break_fails(name: &str, with_positions: bool, rule: Break) {
    let size = if with_positions { 4 } else { 5 };
    let model = ListModel { breaks: vec![rule], ..list_model(3, size, with_positions) };
    assert_fails(&format!("list {name}"), model, FOUND);
}

#[test]
fn rules_hold_with_a_single_row() {
    assert_holds("list 2 owners, 6 writes each", list_model(2, 6, false));
    assert_holds("list 3 owners, 2 writes each", list_model(3, 2, false));
    if is_large() {
        assert_holds("list 3 owners, 3 writes each", list_model(3, 3, false));
    }
    if is_huge() {
        assert_holds("list 3 owners, 4 writes each", list_model(3, 4, false));
    }
}

#[test]
fn rules_hold_with_positions_and_a_mark() {
    assert_holds("list with positions, 2 owners, 4 writes each", list_model(2, 4, true));
    if is_large() {
        assert_holds("list with positions, 3 owners, 2 writes each", list_model(3, 2, true));
    }
    if is_huge() {
        assert_holds("list with positions, 3 owners, 3 writes each", list_model(3, 3, true));
    }
}

#[test]
fn an_owner_relies_on_the_row_of_the_owner_before() {
    assert_break_fails("owner relies on its predecessor's row", false, Break::RelyOnPredecessor);
}

#[test]
fn an_ack_does_not_wait_for_the_row() {
    assert_break_fails("acknowledged before the row is stored", false, Break::AckBeforeRow);
    assert_break_fails("acknowledged before the row is stored, with positions", true, Break::AckBeforeRow);
}

#[test]
fn timestamps_come_from_clocks() {
    assert_break_fails("clock timestamps", false, Break::ClockStamps);
}

#[test]
fn a_counter_per_session() {
    assert_break_fails("counter restarts at unload", false, Break::CounterPerSession);
}

#[test]
fn the_last_delete_is_sent_early() {
    assert_break_fails("last delete before the last event", false, Break::LastDeleteEarly);
    assert_break_fails("last delete before the last event, with positions", true, Break::LastDeleteEarly);
}

#[test]
fn rows_are_deleted_without_a_fence_check() {
    assert_break_fails("delete without a fence check", false, Break::DeleteWithoutCheck);
    assert_break_fails("delete without a fence check, with positions", true, Break::DeleteWithoutCheck);
}

#[test]
fn a_mark_passes_live_rows() {
    assert_break_fails("reads start after rows in flight", true, Break::MarkPassesOwn);
    assert_break_fails("mark advances past earlier owners' rows", true, Break::MarkPassesFound);
    assert_break_fails("mark advances before the list is read", true, Break::MarkUnread);
}
