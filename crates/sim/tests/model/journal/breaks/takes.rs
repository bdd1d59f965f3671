//! Mutations of adoption and the claim (rules 6 to 8).

use super::super::config::{Break, Journal, Kind, Order};
use super::super::properties::{DECIDED, KEPT, ONCE};
use super::{assert_loses_events, assert_violates, kinds};
use crate::search::large;

#[test]
fn only_the_last_owner_is_fenced_and_the_epoch_start_is_deferred() {
    let broken = [Break::FenceLastOnly, Break::LazyCut];
    for (name, model) in [("3x2", Journal::of(3, 2)), ("4x1", Journal::of(4, 1))] {
        let model = model.with(|m| (m.repair, m.rewrite) = (true, false));
        assert_loses_events(&format!("last owner fenced only, epoch start deferred, {name}"), model, &broken);
    }
}

#[test]
fn no_epoch_starts_are_written() {
    assert_violates("no epoch start", Journal::of(3, 2), &[Break::NoCut], &[ONCE, KEPT]);
}

#[test]
fn the_epoch_start_is_deferred_to_the_first_new_event() {
    if large() {
        assert_loses_events("epoch start deferred, rewriting", Journal::of(4, 1), &[Break::LazyCut]);
        let repair = Journal::of(4, 1).with(|m| (m.repair, m.rewrite) = (true, false));
        assert_loses_events("epoch start deferred, read repair", repair, &[Break::LazyCut]);
    }
}

#[test]
fn publishing_does_not_wait_for_the_epoch_start() {
    assert_loses_events("epoch start not awaited", Journal::of(3, 2), &[Break::HeadsNotAwaited]);
    let other = Journal::of(3, 2).with(|m| m.order = Order::JournalFirst);
    assert_loses_events("epoch start not awaited, segments first", other, &[Break::HeadsNotAwaited]);
}

#[test]
fn publishing_does_not_wait_for_the_rewritten_rows() {
    assert_loses_events("rewritten rows not awaited", Journal::of(3, 1), &[Break::JournalNotAwaited]);
    let other = Journal::of(3, 1).with(|m| m.order = Order::JournalFirst);
    assert_loses_events("rewritten rows not awaited, segments first", other, &[Break::JournalNotAwaited]);
}

#[test]
fn neither_rewriting_nor_read_repair() {
    assert_loses_events(
        "neither rewriting nor read repair",
        Journal::of(3, 1).with(|m| m.rewrite = false),
        &[],
    );
}

#[test]
fn a_torn_decision_is_adopted() {
    assert_violates("torn decision adopted", kinds(2, &[Kind::Double]), &[Break::TornAdopted], &[DECIDED]);
}

#[test]
fn half_a_decision_is_published() {
    assert_violates(
        "half a decision published",
        kinds(2, &[Kind::Double]),
        &[Break::HalfPublished],
        &[DECIDED],
    );
    assert_violates(
        "half a decision published and lost",
        kinds(2, &[Kind::Double]),
        &[Break::HalfPublished],
        &[KEPT],
    );
}

#[test]
fn a_torn_tail_is_dropped_though_it_was_published() {
    let model = kinds(2, &[Kind::Single, Kind::Double]);
    let broken = [Break::HalfPublished, Break::TornDroppedAnywhere];
    assert_violates("torn tail dropped below the watermark", model, &broken, &[KEPT]);
}
