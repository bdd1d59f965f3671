//! Mutations of adoption and the claim (rules 6 to 8).

use super::super::config::{Break, JournalModel, MessageKind, ReadOrder};
use super::super::properties::{DECISIONS_ATOMIC, NO_DUPLICATES, PUBLISHED_ADOPTED};
use super::{assert_loses_events, assert_violates, model_with_kinds};
use crate::search::is_large;

#[test]
fn only_the_last_owner_is_fenced_and_the_epoch_start_is_deferred() {
    let broken = [Break::FenceLastOnly, Break::LazyEpochStart];
    for (name, model) in [("3x2", JournalModel::basic(3, 2)), ("4x1", JournalModel::basic(4, 1))] {
        let model = model.with(|m| (m.with_read_repair, m.rewrites_adopted) = (true, false));
        assert_loses_events(&format!("last owner fenced only, epoch start deferred, {name}"), model, &broken);
    }
}

#[test]
fn no_epoch_starts_are_written() {
    assert_violates(
        "no epoch start",
        JournalModel::basic(3, 2),
        &[Break::NoEpochStart],
        &[NO_DUPLICATES, PUBLISHED_ADOPTED],
    );
}

#[test]
fn the_epoch_start_is_deferred_to_the_first_new_event() {
    if is_large() {
        assert_loses_events(
            "epoch start deferred, rewriting",
            JournalModel::basic(4, 1),
            &[Break::LazyEpochStart],
        );
        let repair =
            JournalModel::basic(4, 1).with(|m| (m.with_read_repair, m.rewrites_adopted) = (true, false));
        assert_loses_events("epoch start deferred, read repair", repair, &[Break::LazyEpochStart]);
    }
}

#[test]
fn publishing_does_not_wait_for_the_epoch_start() {
    assert_loses_events("epoch start not awaited", JournalModel::basic(3, 2), &[Break::HeadsNotAwaited]);
    let other = JournalModel::basic(3, 2).with(|m| m.read_order = ReadOrder::JournalFirst);
    assert_loses_events("epoch start not awaited, segments first", other, &[Break::HeadsNotAwaited]);
}

#[test]
fn publishing_does_not_wait_for_the_rewritten_rows() {
    assert_loses_events("rewritten rows not awaited", JournalModel::basic(3, 1), &[Break::JournalNotAwaited]);
    let other = JournalModel::basic(3, 1).with(|m| m.read_order = ReadOrder::JournalFirst);
    assert_loses_events("rewritten rows not awaited, segments first", other, &[Break::JournalNotAwaited]);
}

#[test]
fn neither_rewriting_nor_read_repair() {
    assert_loses_events(
        "neither rewriting nor read repair",
        JournalModel::basic(3, 1).with(|m| m.rewrites_adopted = false),
        &[],
    );
}

#[test]
fn a_torn_decision_is_adopted() {
    assert_violates(
        "torn decision adopted",
        model_with_kinds(2, &[MessageKind::Double]),
        &[Break::TornAdopted],
        &[DECISIONS_ATOMIC],
    );
}

#[test]
fn half_a_decision_is_published() {
    assert_violates(
        "half a decision published",
        model_with_kinds(2, &[MessageKind::Double]),
        &[Break::HalfPublished],
        &[DECISIONS_ATOMIC],
    );
    assert_violates(
        "half a decision published and lost",
        model_with_kinds(2, &[MessageKind::Double]),
        &[Break::HalfPublished],
        &[PUBLISHED_ADOPTED],
    );
}

#[test]
fn a_torn_tail_is_dropped_though_it_was_published() {
    let model = model_with_kinds(2, &[MessageKind::Single, MessageKind::Double]);
    let broken = [Break::HalfPublished, Break::TornDroppedAnywhere];
    assert_violates("torn tail dropped below the watermark", model, &broken, &[PUBLISHED_ADOPTED]);
}
